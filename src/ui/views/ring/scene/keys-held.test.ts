import { expect, it } from 'vitest';
import { create } from '../../../../lab/node-lab';
import { nodesOfDatacenter } from '../../../../trace/facts/datacenters';
import { foldOf } from '../../../../trace/testing/plain-view';
import { node, sibling, stored, TraceBuilder } from '../../../../trace/testing/trace-builder';
import { keysLackedByRegion, listStoredKeys } from './keys-held';

it('listStoredKeys lists keys stored in replicas or hints, and counts siblings that exist only in a hint', () => {
  const trace = new TraceBuilder()
    .by('n1', stored('reaped', 'n1:1', [sibling('n1:1')]))
    .by('n1', stored('torn', 'n1:1', [sibling('n1:1', 'left')]))
    .by('n1', stored('whole', 'n1:1', [sibling('n1:1', 'v')]))
    .by('n1', { kind: 'TombstoneReaped', key: 'reaped', dots: [], because: 'confirmed' });
  expect(listStoredKeys(foldOf(trace.events))).toEqual([
    { key: 'torn', siblings: false },
    { key: 'whole', siblings: false },
  ]);
  trace
    .by('n4', {
      kind: 'VersionMinted',
      request: 'r1' as never,
      key: 'torn',
      dot: { actor: 'n4+1', counter: 1 },
      context: [],
      clock: [{ actor: 'n4+1', counter: 1, timeMs: 0 }],
      value: undefined,
      writtenMs: 0,
      replaced: [],
    })
    .by('n4', { kind: 'HintStored', key: 'torn', owner: node('n1'), siblings: [sibling('n4+1:1', 'right')], held: 1 });
  expect(listStoredKeys(foldOf(trace.events))[0]).toEqual({ key: 'torn', siblings: true });
});

it('counts the keys whose latest writes a region lacks, until they arrive', { tags: 'long' }, async () => {
  const dcs = ['us', 'eu'];
  const nodes = dcs.flatMap((dc) => [1, 2].map((i) => ({ id: `${dc}${i}`, dc })));
  const lab = await create({ nodes, replicasPerDc: { us: 2, eu: 2 }, r: 1, w: 1 }, { seed: 1 });
  const lacked = async (afterMs: number) => {
    await lab.runFor(afterMs);
    const view = lab.trace.latest();
    const regions = dcs.map((name) => ({ name, shortName: name, nodes: nodesOfDatacenter(view, name) }));
    return Object.fromEntries(keysLackedByRegion(view, regions));
  };

  for (const key of ['a', 'b', 'c']) await lab.client('phone').put(key, 1, { via: 'us1' });
  expect(await lacked(1000)).toEqual({});

  await lab.partition([['eu1', 'eu2']]);
  for (const key of ['a', 'd']) await lab.client('phone').put(key, 2, { via: 'us1' });
  await lab.put('b', 3, { via: 'eu1' });
  expect(await lacked(1000)).toEqual({ us: 1, eu: 2 });

  await lab.heal();
  expect(await lacked(60_000)).toEqual({});
  await lab.close();
});
