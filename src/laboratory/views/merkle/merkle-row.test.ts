// The Merkle row reads only the trace, and the figure reads the nodes. They must come to the same result.
import { expect, it } from 'vitest';
import { labTime } from '#base/ids.ts';
import { pick, randomStream } from '#base/random.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { replicaDifferences } from '#simulator/trace/headlines/replica-differences.ts';

const MODES = [{}, { consistency: 'cp' }, { conflicts: 'last-write-wins' }, { versioning: 'plain' }] as const;

it.each(MODES)(
  'the trace shows a difference exactly if Merkle roots differ, with %j',
  { tags: 'long' },
  async (mode) => {
    const random = randomStream(1, 'replica differences');
    const lab = await create({ ...mode, tombstoneGraceMs: 5000 }, { seed: 1 });
    const nodes = lab.config.nodes.map(({ id }) => id);
    const key = () => pick(random, ['a', 'b', 'c']);
    const put = () => lab.client(pick(random, ['phone', 'laptop'])).put(key(), random.integer(0, 9));
    const actions: readonly (() => Promise<unknown>)[] = [
      put,
      put,
      () => lab.client('phone').get(key()),
      () => lab.client('phone').delete(key()),
      () => lab.partition([random.sample(nodes, 2)]),
      () => lab.heal(),
      () => lab.wipe(pick(random, nodes)),
      () => lab.runFor(8000),
    ];

    const seen = new Set<string>();
    for (let step = 0; step < 150; step++) {
      await pick(random, actions)();
      await lab.runFor(100);
      const { result } = await lab.inspect({ kind: 'Merkle', changes: [], nodes });
      const { kind } = replicaDifferences(lab.trace.latest());
      expect(kind === 'differ' || kind === 'writing', `step ${step}`).toBe(result.differingCount > 0);
      seen.add(kind);
    }
    expect([...seen]).toEqual(expect.arrayContaining(['agree', 'differ']));
    await lab.close();
  },
);

it('tells a write on its way from one that a replica has missed, and says when the trace cannot tell', async () => {
  const lab = await create({ nodes: 3 }, { seed: 1 });
  const found = () => replicaDifferences(lab.trace.latest());
  await lab.setLink('n1', 'n3', { latency: 80 });
  await lab.put('cart', 'pen', { via: 'n1' });
  const meanwhile = lab.trace.copyAtIndex(lab.trace.indexAfter(labTime(50_000)));
  expect(replicaDifferences(meanwhile)).toEqual({ kind: 'writing' });

  await lab.kill('n3');
  await lab.put('cart', 'ink', { via: 'n1' });
  expect(found()).toEqual({ kind: 'differ', keys: ['cart'], obstacle: { kind: 'down', node: 'n3' } });

  await lab.load({ durationMs: 100, trace: 'counts' });
  expect(found()).toEqual({ kind: 'untraced' });
  await lab.close();
});

it('waits for the heal only if nothing can reach the replica, and knows a write that waits in hints', async () => {
  const lab = await create({}, { seed: 1 });
  const found = () => replicaDifferences(lab.trace.latest());
  await lab.partition([['n2', 'n5']]);
  await lab.runFor(10_000);
  await lab.put('cart:alice', 'pen', { via: 'n2' }); // it belongs on n1, n3 and n4
  expect(found()).toEqual({ kind: 'hinted', keys: ['cart:alice'] });

  await lab.heal();
  await lab.runFor(10_000);
  await lab.cut('n1', 'n3');
  const from = lab.now();
  await lab.put('cart:alice', 'ink', { via: 'n1' });
  const obstacles = lab.events({ kind: 'VersionStored', from }).map(({ at }) => replicaDifferences(lab.trace.at(at)));
  expect(obstacles).toContainEqual({ kind: 'differ', keys: ['cart:alice'], obstacle: undefined });
  expect(obstacles).not.toContainEqual(expect.objectContaining({ obstacle: { kind: 'cut' } }));

  await lab.runFor(10_000);
  await lab.partition([['n3']]);
  await lab.put('cart:alice', 'cup', { via: 'n1' });
  expect(found()).toEqual({ kind: 'differ', keys: ['cart:alice'], obstacle: { kind: 'cut' } });
  await lab.close();
});
