// Under random faults, the displayed trees must be those that the nodes exchange, and inspecting them must not change
// the run's trace.
import { expect, inject, it } from 'vitest';
import { addTime, type LabTime, type NodeId, nodeId } from '#base/ids.ts';
import { randomStream } from '#base/random.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { Inspected, MerkleQuery } from '#simulator/lab/inspection/queries.ts';
import { ReplayInspector } from '#simulator/lab/inspection/replay-inspector.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { branchOf } from '#simulator/lab/runs/branch.ts';
import { sceneOfComparison, sceneOfRound } from './merkle-scene';

const NODES = ['n1', 'n2', 'n3', 'n4'].map(nodeId);
const survey = (choice: Partial<MerkleQuery> = {}) =>
  ({ kind: 'Merkle', changes: [], nodes: NODES, ...choice }) as const;

async function runWithFaults(seed: number, afterStep: (lab: ObservableLab) => Promise<void>): Promise<ObservableLab> {
  const random = randomStream(seed, 'merkle view');
  const merkleBuckets = [4, 64, 1024][seed % 3];
  const config = { nodes: 4, merkleBuckets, memtableBytes: 1024, antiEntropyIntervalMs: 500, link: { loss: 0.03 } };
  const lab = await create({ ...config, hintedHandoff: seed % 2 === 0 }, { seed });
  const node = (): NodeId => NODES[random.integer(0, 3)] as NodeId;
  const key = (): string => `key ${random.integer(1, 30)}`;
  const faults = [
    () => lab.kill(node()),
    () => Promise.all(NODES.map((name) => lab.start(name))),
    () => lab.partition([[node()]]),
    () => lab.heal(),
    () => lab.wipe(node()),
    () => lab.flipBit(node(), 'table'),
    () => lab.startLoad({ perSecond: 40, durationMs: 400, keys: 20, trace: 'counts' }),
  ];
  for (let step = 0; step < 14; step++) {
    await Promise.allSettled([faults[random.integer(0, faults.length - 1)]?.()]);
    await Promise.all([lab.put(key(), 'x'.repeat(200)), lab.put(key(), step), lab.get(key()), lab.delete(key())]);
    await lab.runFor(random.integer(50, 600));
    await afterStep(lab);
  }
  return lab;
}

const SEEDS = inject('sweeps') === 'whole' ? [1, 2, 3, 4, 5, 6] : [6];

it.each(SEEDS)('the Merkle view shows the hashes that the nodes exchange: seed %i', { tags: 'long' }, async (seed) => {
  const taken: Inspected<ReturnType<typeof survey>>[] = [];
  const lab = await runWithFaults(seed, async (running) => {
    taken.push(await running.inspect(survey()));
    await running.inspect({ kind: 'Records', key: 'key 1', nodes: NODES });
  });
  const twin = await runWithFaults(seed, async () => undefined);
  expect(await lab.traceHash()).toBe(await twin.traceHash());

  // Find the times at which each side read its hashes: the initiator when it sent a tree level, and the peer when that
  // request or a retry arrived.
  const events = lab.events();
  const checks = events.flatMap((event, index) => {
    if (event.kind !== 'MerkleLevelCompared') return [];
    const before = events.slice(0, index);
    const sent = before.findLastIndex((other) => 'round' in other && other.round === event.round);
    const arrivals = before
      .slice(sent)
      .filter((other) => other.kind === 'MessageDelivered' && other.type === 'CompareMerkle')
      .filter((other) => other.node === event.peer && 'from' in other && other.from === event.node);
    return [{ event, times: [before[sent], ...arrivals].map((other) => other?.at as LabTime) }];
  });
  const run = await branchOf(lab, lab.now());
  const inspector = new ReplayInspector(run, { nowMs: () => 0, yieldToEventLoop: () => Promise.resolve() });
  const shown = checks.map(() => [] as (readonly [string, string] | undefined)[][]);
  const readings = checks.flatMap(({ event, times }, check) => times.map((at) => ({ event, at, check })));
  for (const { event, at, check } of readings.sort((a, b) => a.at - b.at)) {
    const pair = [nodeId(event.node), event.peer] as const;
    const replayed = await inspector.inspect(
      survey({ range: event.range, pair, nodes: pair }),
      addTime(at, 1),
      () => false,
    );
    const { comparison } = replayed?.result ?? {};
    const scene = comparison?.range === event.range ? sceneOfComparison(comparison) : undefined;
    shown[check]?.push(event.nodes.map(({ index }) => scene?.hashes.get(2 ** event.level + index)));
  }
  let differing = 0;
  for (const [check, { event }] of checks.entries()) {
    const [atSending = [], ...atArrival] = shown[check] ?? [];
    if (atSending[0] === undefined && event.nodes.some(({ mine }) => mine !== '')) {
      // The view lacks a tree only if the peer's disk is corrupt and unreadable.
      expect(lab.events({ kind: 'BitFlipped', to: event.at })).not.toEqual([]);
      continue;
    }
    expect(atSending.map((both) => both?.[0] ?? '')).toEqual(event.nodes.map(({ mine }) => mine));
    expect(atArrival.map((all) => all.map((both) => both?.[1] ?? ''))).toContainEqual(
      event.nodes.map(({ theirs }) => theirs),
    );
    differing += event.nodes.filter(({ mine, theirs }) => mine !== theirs).length;
  }
  expect(differing).toBeGreaterThan(10);

  for (const round of lab.view('merkle').differed.values()) {
    const exchanged = checks
      .filter(({ event }) => event.round === round.round)
      .flatMap(({ event }) => event.nodes.map(({ index, mine, theirs }) => [2 ** event.level + index, [mine, theirs]]));
    expect([...sceneOfRound(round, undefined).hashes]).toEqual(exchanged);
  }
  for (const { at, result } of taken) {
    expect((await inspector.inspect(survey(), at, () => false))?.result).toEqual(result);
  }
  await Promise.all([lab.close(), twin.close()]);
});

it('the Merkle tree built from a stopped node’s disk equals the one that the node held in memory', {
  tags: 'long',
}, async () => {
  const lab = await create({ nodes: 4, memtableBytes: 1024 });
  await Promise.all(Array.from({ length: 200 }, (_, i) => lab.put(`key ${i}`, 'x'.repeat(i))));
  await lab.partition([['n1']]);
  await Promise.all(Array.from({ length: 10 }, (_, i) => lab.delete(`key ${i}`, { via: 'n2' })));
  const { result } = await lab.inspect(survey());
  expect(result.differingCount).toBeGreaterThan(0);
  await Promise.all(NODES.map((node) => lab.kill(node)));
  expect((await lab.inspect(survey())).result).toEqual(result);
  await lab.close();
});
