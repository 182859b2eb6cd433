import { expect, it } from 'vitest';
import { create } from '../../lab/node-lab';
import { autoPause, autoResume } from './auto-pause';

it('autoResume undoes autoPause, even in rapid succession, but does not undo the user’s own pause', async () => {
  const lab = await create();
  const transport = async () => {
    await lab.speed('auto'); // waits for earlier calls, which execute in order
    return lab.status().transport;
  };
  await lab.play();
  autoPause(lab);
  autoResume(lab);
  expect(await transport()).toBe('playing');
  autoPause(lab);
  expect(await transport()).toBe('paused');
  autoResume(lab);
  autoPause(lab);
  expect(await transport()).toBe('paused');
  autoResume(lab);
  expect(await transport()).toBe('playing');

  await lab.pause();
  autoPause(lab);
  autoResume(lab);
  expect(await transport()).toBe('paused');
  await lab.close();
});
