import { expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { keyLocations } from './key-locations';

it('marks only the keys that a join moved, and not those written to the new node afterwards', async () => {
  const nodes = [
    { id: 'A', tokens: [10] },
    { id: 'B', tokens: [50] },
  ];
  const lab = await create({ nodes, n: 1, r: 1, w: 1, tokenRange: [0, 63], keyTokens: { pen: 20, ink: 40, cup: 25 } });
  for (const key of ['pen', 'ink']) await lab.put(key, 1);
  await lab.addNode({ id: 'C', tokens: [30] });
  await lab.runFor(1000);
  await lab.put('cup', 1);
  expect(keyLocations(lab.trace.latest(), lab.config)).toEqual([
    { key: 'pen', hash: '20', node: 'C', hasMoved: true },
    { key: 'ink', hash: '40', node: 'B', hasMoved: false },
    { key: 'cup', hash: '25', node: 'C', hasMoved: false },
  ]);
  await lab.close();
});
