import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { create } from '../node-lab';
import type { ObservableLab } from './lab-api';

it('a program that looks up another time does not change the past that the page shows', async () => {
  const lab = (await create({}, { seed: 1 })) as ObservableLab;
  await lab.runFor(10);
  await lab.kill('n5');
  await lab.runFor(10);

  const shown = lab.trace.at(0);
  expect(lab.view('nodes', lab.now()).get(nodeId('n5'))?.state).toBe('dead');
  expect(shown.nodes.get(nodeId('n5'))?.state).toBe('live');
  await lab.close();
});
