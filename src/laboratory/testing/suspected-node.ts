// A cluster at the moment when other nodes have confirmed a suspicion, but have not marked the node down yet.

import { expect } from 'vitest';
import { nodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { createLab } from './mount';

function confirmationsIn(lab: ObservableLab): number {
  const beliefs = [...lab.view('membership').values()].flatMap((row) => row.get(nodeId('n2')) ?? []);
  return Math.max(0, ...beliefs.map(({ status, confirmers }) => (status === 'suspected' ? confirmers.length : 0)));
}

/** Pauses n2, and runs until the first confirmation. */
export async function labWithSuspectedNode() {
  const lab = await createLab();
  await lab.pauseNode('n2');
  while (lab.now() < 15e6 && confirmationsIn(lab) === 0) await lab.runFor(5);

  const confirmations = confirmationsIn(lab);
  expect(confirmations).toBeGreaterThan(0);
  return { lab, confirmations };
}
