import { expect, it } from 'vitest';
import { create } from '../lab/node-lab';
import { EventRecorder } from './event-recorder';

it('the recorder fails above its limit, and gives no part of the run', async () => {
  const lab = await create({ nodes: 3 });
  const recorder = new EventRecorder(({ kind }) => kind === 'RequestReceived', 1);
  recorder.follow(lab.trace);

  await lab.put('cart', 'pen');
  expect(recorder.events()).toHaveLength(1);

  await lab.get('cart');
  expect(() => recorder.events()).toThrow('more than 1 events');
  await lab.close();
});
