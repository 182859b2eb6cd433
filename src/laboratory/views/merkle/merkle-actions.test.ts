import { afterEach, expect, it, vi } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { Actions } from '../../actions/actions';
import { useRuns } from '../../state/runs';
import { addKeys, nextStep, watchRepair } from './merkle-actions';

afterEach(() => useRuns.setState({ mainLab: undefined })); // test files share their modules

it.each(['n1', 'n2'])('lets the displayed pair, %s and n3, make the repair, and heals every link', async (peer) => {
  const lab = await create({ nodes: 3, hintedHandoff: false });
  useRuns.setState({ mainLab: lab }); // only the displayed lab plays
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

it('offers no repair for two replicas whose roots match, but points to the pair that differs', async () => {
  const lab = await create({ nodes: 3, hintedHandoff: false });
  await lab.partition([['n3']]);
  await lab.put('cart', 'pen', { via: 'n1' });
  const stepFor = async (peer: string) => {
    const query = { kind: 'Merkle', changes: [], nodes: [...lab.view('nodes').keys()] } as const;
    const range = (await lab.inspect(query)).result.comparison?.range;
    return nextStep((await lab.inspect({ ...query, range, pair: [nodeId('n1'), nodeId(peer)] })).result);
  };

  expect(await stepFor('n2')).toMatchObject({ kind: 'show-pair', replicas: { pair: ['n1', 'n3'] } });
  expect(await stepFor('n3')).toMatchObject({ kind: 'watch-repair', replicas: { pair: ['n1', 'n3'] } });
  await lab.close();
});

it('adds 1,000 keys to the range on display', { tags: 'long' }, async () => {
  const lab = await create();
  await lab.put('cart', 'pen', { w: 3 });
  const compare = async () =>
    (await lab.inspect({ kind: 'Merkle', changes: [], nodes: [...lab.view('nodes').keys()], key: 'cart' })).result;

  await addKeys(lab, (await compare()).comparison?.range ?? '');
  await lab.runFor(100);
  expect(await compare()).toMatchObject({ differingCount: 0, ranges: { length: 1 }, comparison: { keys: 1001 } });
  await lab.close();
});
