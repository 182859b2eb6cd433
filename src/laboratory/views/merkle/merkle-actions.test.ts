import { afterEach, expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { actionBefore } from '../../state/action-history';
import { useRuns } from '../../state/runs';
import { addKeys, repairNow, replicaToMiss } from './merkle-actions';

afterEach(() => useRuns.setState({ mainLab: undefined })); // test files share their modules

const N1 = nodeId('n1');
const N2 = nodeId('n2');
const N3 = nodeId('n3');

it('heals only the pair’s link and repairs at the same lab time, as one action', async () => {
  const lab = await create({ nodes: 3 });
  useRuns.setState({ mainLab: lab });
  await lab.partition([['n3']]);
  await lab.put('cart', 'pen', { via: 'n1' });
  await lab.runFor(1000);

  const at = lab.now();
  await repairNow(lab, [N1, N3]);
  await lab.runFor(300);
  expect(lab.commandLog().slice(actionBefore(lab)?.from)).toMatchObject([
    { at, command: { kind: 'Heal' } },
    { at, command: { kind: 'Repair' } },
  ]);
  expect(lab.view('versions').get('cart')?.holders.get(N3)?.cause).toBe('anti-entropy');
  expect(lab.view('links').cut.size).toBe(2);
  await lab.close();
});

it('never offers to cut off the coordinator of the next write, and notices a replica that is already down', async () => {
  const lab = await create();
  const targetVia = (entry: string) => replicaToMiss(lab.trace.latest(), [N3, N1, N2], nodeId(entry));
  expect(['n1', 'n3', 'n5'].map((entry) => targetVia(entry)?.node)).toEqual(['n3', 'n2', 'n2']);

  await lab.kill('n2');
  expect(targetVia('n1')).toEqual({ node: 'n2', isCutOff: true });
  await lab.close();
});

it('inspects the keys of every occupied bucket', async () => {
  const lab = await create({ nodes: 3 });
  const keys = Array.from({ length: 20 }, (_, i) => `key ${i}`);
  await Promise.all(keys.map((key) => lab.put(key, 1, { w: 3 })));

  const { result } = await lab.inspect({ kind: 'Merkle', changes: [], nodes: [N1, N2] });
  expect(result.comparison?.listed.flatMap((bucket) => bucket.keys.map(({ key }) => key)).sort()).toEqual(keys.sort());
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
