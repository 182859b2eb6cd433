import { expect, it, vi } from 'vitest';
import { nodeId } from '../../../base/ids';
import { create } from '../../../lab/node-lab';
import type { Actions } from '../../actions/actions';
import { watchRepair } from './merkle-actions';

it.each(['n1', 'n2'])('lets the displayed pair, %s and n3, make the repair, and heals every link', async (peer) => {
  const lab = await create({ nodes: 3, hintedHandoff: false });
  await lab.partition([['n3']]);
  await lab.put('cart', 'pen', { via: 'n1' });
  const actions: Partial<Actions> = { healLink: (a, b) => lab.heal(a, b), healAll: () => lab.heal() };
  vi.spyOn(lab, 'play').mockImplementation(() => lab.runFor(300));
  const { result } = await lab.inspect({ kind: 'Merkle', changes: [], nodes: [...lab.view('nodes').keys()] });
  const pair = [nodeId(peer), nodeId('n3')] as const;
  await watchRepair(lab, actions as Actions, { range: result.differing[0]?.range ?? '', pair });
  const repairs = [...lab.view('merkle').differed.values()].filter(({ keysDiffering }) => keysDiffering > 0);
  expect(repairs.map(({ node, peer }) => [node, peer].sort())).toEqual([pair]);
  expect(lab.view('links').cut.size).toBe(0);
  await lab.close();
});
