import { expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { skipToRepair } from './skip-to-repair';

it.each([0, 14_321])('stops at the start of the round that repairs a range, %i ms into the run', async (waitMs) => {
  const lab = await create({ nodes: 3, hintedHandoff: false });
  await lab.runFor(waitMs);
  await lab.partition([['n3']]);
  await lab.put('cart', 'pen', { via: 'n1' });
  await lab.heal();
  const range = (await lab.inspect({ kind: 'Merkle', changes: [], nodes: [...lab.view('nodes').keys()] })).result
    .differing[0]?.range;
  expect(await skipToRepair(lab, range ?? '')).toBe('started');
  expect(lab.view('merkle').differed.size).toBe(0); // not even the roots have been compared
  await lab.runFor(300);
  expect(lab.view('merkle').repaired).toBe(1);
  expect(await skipToRepair(lab, range ?? '')).toBe('equal');
  await lab.close();
});
