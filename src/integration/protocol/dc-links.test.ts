// Tests datacenters at unequal distances, and large clusters with datacenters (rule 43).
import { describe, expect, it } from 'vitest';
import type { ObservableLab, OperationResult } from '#simulator/lab/api/lab-api.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { captureRun, parseRun, serialiseRun } from '#simulator/lab/runs/run-file.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import { type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';
import { eventsOf, violationsOf } from '../testing/queries';

const REGIONS = ['us', 'eu', 'asia'] as const;
const LOCAL_MS = 2;
const fixed = (ms: number) => ({ minMs: ms, maxMs: ms });

const DC_LINKS = [
  { between: ['us', 'eu'], latency: fixed(40) },
  { between: ['asia', 'us'], latency: fixed(90) },
  { between: ['eu', 'asia'], latency: fixed(110) },
] as const;

const nodesPerRegion = (count: number) =>
  REGIONS.flatMap((dc) => Array.from({ length: count }, (_, i) => ({ id: `${dc}${i + 1}`, dc })));

/** Every node is a home replica of every key, and disks take almost no time, so only the links decide a latency. */
const WORLD = {
  nodes: nodesPerRegion(3),
  replicasPerDc: { us: 3, eu: 3, asia: 3 },
  link: { latency: fixed(LOCAL_MS) },
  dcLinks: DC_LINKS,
  disk: fixed(0.001),
  replicaTimeoutMs: 300,
} satisfies SettingsInput;

function oneWayMs(a: string, b: string): number {
  const link = DC_LINKS.find(({ between }) => between.toSorted().join() === [a, b].sort().join());
  return link?.latency.maxMs ?? LOCAL_MS;
}

/** A request waits for the slowest of the nearest replicas that meet its level. */
function expectedLatenciesMs(region: string) {
  const roundTrips = (dcs: readonly string[]): number[] =>
    WORLD.nodes
      .filter(({ dc }) => dcs.includes(dc))
      .map(({ id, dc }) => (id === `${region}1` ? 0 : 2 * oneWayMs(region, dc)))
      .sort((a, b) => a - b);
  const majorityMs = (dcs: readonly string[]): number => Number(roundTrips(dcs)[Math.floor((3 * dcs.length) / 2)]);

  return {
    one: Math.min(...roundTrips(REGIONS)),
    local_quorum: majorityMs([region]),
    quorum: majorityMs(REGIONS),
    each_quorum: Math.max(...REGIONS.map((dc) => majorityMs([dc]))),
    all: Math.max(...roundTrips(REGIONS)),
  };
}

const latencyMs = (lab: ObservableLab, { request, at }: OperationResult): number =>
  (at - Number(lab.view('requests').recent.get(request)?.startedAt)) / 1000;

/** Returns the distinct one-way latencies of the messages sent so far from one node to another. */
const latenciesBetween = (lab: ObservableLab, from: string, to: string, since = 0): number[] => [
  ...new Set(
    eventsOf(lab, 'MessageSent', since)
      .filter((event) => event.node === from && event.to === to)
      .map(({ at, due }) => (due - at) / 1000),
  ),
];

describe('dcLinks (rule 43)', () => {
  it.each([
    ['us', 80, 180],
    ['eu', 80, 220],
    ['asia', 180, 220],
  ])('determines the latency of every level in %s', async (region, quorum, eachQuorum) => {
    const expected = expectedLatenciesMs(region);
    expect(expected).toMatchObject({ local_quorum: 4, quorum, each_quorum: eachQuorum });

    const lab = await create(WORLD);
    const via = `${region}1`;
    for (const level of ['one', 'local_quorum', 'quorum', 'each_quorum', 'all'] as const) {
      expect(latencyMs(lab, await lab.put(level, 'v', { via, w: level })), level).toBeCloseTo(expected[level], 1);
      expect(latencyMs(lab, await lab.get(level, { via, r: level })), level).toBeCloseTo(expected[level], 1);
    }

    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });

  it('leaves other pairs and omitted fields to interDcLink', async () => {
    const dcLinks = [
      { between: ['us', 'eu'], latency: 40 },
      { between: ['eu', 'asia'], loss: 1 },
    ] as const;
    const lab = await create({ ...WORLD, interDcLink: { latency: fixed(70) }, dcLinks });
    await lab.put('k', 'v', { via: 'eu1' });
    await lab.put('k', 'v', { via: 'us1' });

    expect(latenciesBetween(lab, 'eu1', 'us2')).toEqual([40]);
    expect(latenciesBetween(lab, 'us1', 'asia1')).toEqual([70]);
    expect(latenciesBetween(lab, 'eu1', 'asia1')).toEqual([70]);
    expect(new Set(eventsOf(lab, 'MessageLost').map(({ from, to }) => [from[0], to[0]].sort().join()))).toEqual(
      new Set(['a,e']),
    );
    await lab.close();
  });

  it('applies to an added node, after a restart, beside setLink, and in a saved run', { tags: 'long' }, async () => {
    const lab = await create(WORLD);
    const added = await lab.addNode({ dc: 'asia' });
    await lab.setLink('us1', 'eu1', { duplicate: 0.5 });
    await lab.whenIdle();
    await lab.kill('us1');
    await lab.start('us1');
    const restartedAt = lab.now();
    await lab.runFor(20_000);

    expect(latenciesBetween(lab, 'us1', added, restartedAt)).toEqual([90]);
    expect(latenciesBetween(lab, added, 'eu2')).toEqual([110]);
    expect(latenciesBetween(lab, 'eu2', added)).toEqual([110]);
    expect(latenciesBetween(lab, added, 'asia1')).toEqual([LOCAL_MS]);
    expect(latenciesBetween(lab, 'us1', 'eu1')).toEqual([40]);

    const run = await captureRun(lab);
    const text = serialiseRun(run);
    const again = await replay(parseRun(text));
    expect(await again.traceHash()).toEqual(run.trace);
    await Promise.all([lab.close(), again.close()]);
  });

  it.each([
    [[{ between: ['us', 'Asia'] }], "dcLinks.0 names 'Asia', which is not in replicasPerDc: use one of us, eu, asia"],
    [[{ between: ['us', 'us'] }], "dcLinks.0 names 'us' twice: name two datacenters, or set link"],
    [[DC_LINKS[0], { between: ['eu', 'us'] }], 'dcLinks.1 repeats the pair eu and us of dcLinks.0'],
    [[{ between: ['us'] }], 'dcLinks.0.between: must name two datacenters'],
    [[{ between: ['us', 'eu'], latency: '40 ms' }], 'dcLinks.0.latency: must be a number of milliseconds, or'],
    [[{ between: ['us', 'eu'], latency: 0 }], 'dcLinks.0.latency: must be at least 0.001 ms'],
    [[{ between: ['us', 'eu'], latency: { minMs: 50, maxMs: 40 } }], 'must not exceed the maximum'],
    [{ us: 40 }, 'dcLinks: must be a list such as'],
    [[{ between: ['us', 'eu'], latency: fixed(150) }], /between us and eu can take 300.003 ms.*latency in dcLinks/],
  ])('rejects %j', (dcLinks, message) => {
    expect(() => settingsFrom({ ...WORLD, dcLinks })).toThrow(message);
  });

  it('needs datacenters', () => {
    expect(() => settingsFrom({ dcLinks: DC_LINKS })).toThrow('dcLinks needs datacenters: set replicasPerDc');
  });

  it('holds a slow interDcLink against the timeout only if some pair uses it', () => {
    const slow = { ...WORLD, interDcLink: { latency: fixed(500) } };

    expect(() => settingsFrom(slow)).not.toThrow();
    expect(() => settingsFrom({ ...slow, dcLinks: DC_LINKS.slice(1) })).toThrow('lower the latency in interDcLink');
  });
});

describe('a large cluster with datacenters', () => {
  it('serves requests over the configured links (rule 43)', { tags: 'long' }, async () => {
    const lab = await create({ ...WORLD, nodes: nodesPerRegion(60) });
    const { preference } = ringOf(lab.config);
    const via = String(preference(ringOf(lab.config).tokenOf('k'), 9).find((node) => node.startsWith('asia')));

    expect(latencyMs(lab, await lab.put('k', 'v', { via, w: 'quorum' }))).toBeCloseTo(180, 1);
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });

  it('finds the home replicas that begin the extended preference list (rule 41)', () => {
    const nodes = nodesPerRegion(8).map((node, i) => ({ ...node, rack: `rack ${i % 2}` }));
    const ring = ringOf(settingsFrom({ ...WORLD, nodes, tokensPerNode: 4 }));

    for (const { token } of ring.tokens) expect(ring.preference(token, 9)).toEqual(ring.walk(token).slice(0, 9));
  });
});
