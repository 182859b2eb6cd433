// Tests clusters that span datacenters through the Lab API.
import { describe, expect, it } from 'vitest';
import type { ObservableLab, OperationResult } from '#simulator/lab/api/lab-api.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { captureRun, parseRun, type Run, serialiseRun } from '#simulator/lab/runs/run-file.ts';
import { decodeRunLink, encodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { runScript, validateScript } from '#simulator/lab/scripts/script.ts';
import { THREE_REGIONS, TWO_REGIONS } from '#simulator/lab/settings/region-presets.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import type { QuorumLevel } from '#store/protocol/quorum-levels.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { eventsOf, extendedPreferenceList, holdersOf, violationsOf } from '../testing/queries';
import { Sessions } from '../testing/sessions';

const EAST = ['n1', 'n2', 'n3', 'n4'];
const SMALL = { nodes: [...'aab'].map((dc, i) => ({ id: `n${i + 1}`, dc })), replicasPerDc: { a: 1, b: 1 } };

/**
 * Writes and reads at `level` through each node of the east region, and returns the number of successes and the latency
 * range. One of these nodes is not a home replica and has to forward the write.
 */
async function measure(lab: ObservableLab, level: QuorumLevel) {
  const client = lab.client('app');
  const results: OperationResult[] = [];
  for (const via of EAST)
    results.push(await client.put('k', via, { via, w: level }), await client.get('k', { via, r: level }));
  const latencies = results.map(
    ({ request, at }) => (at - Number(lab.view('requests').recent.get(request)?.startedAt)) / 1000,
  );
  return {
    ok: results.filter(({ outcome }) => outcome === 'ok').length,
    minMs: Math.min(...latencies),
    maxMs: Math.max(...latencies),
  };
}

describe('with 80 ms between regions (rules 44, 45)', () => {
  it.each([
    ['killDatacenter', 'west', 'startDatacenter', TWO_REGIONS],
    ['isolateDatacenter', 'asia', 'healDatacenter', THREE_REGIONS],
  ] as const)(
    '`local_quorum` requests stay fast and survive %s(%s); `each_quorum` requests are slow and then fail',
    { tags: 'long' },
    async (fail, dc, repair, preset) => {
      const lab = await create(preset);
      const expectLevels = async (isRegionUp: boolean) => {
        const local = await measure(lab, 'local_quorum');
        expect(local.ok).toBe(8);
        expect(local.maxMs).toBeLessThan(30);
        const each = await measure(lab, 'each_quorum');
        expect(each.ok).toBe(isRegionUp ? 8 : 0);
        if (isRegionUp) expect(each.minMs).toBeGreaterThanOrEqual(160);
      };
      await expectLevels(true);
      await lab[fail](dc);
      await expectLevels(false);
      await lab.runFor(12_000);
      await expectLevels(false);
      expect((await lab.get('k', { via: 'n1', r: 'each_quorum' })).reason).toBe(
        `unavailable: R=each_quorum: 0 of 2 required replicas in ${dc} reachable`,
      );
      await lab[repair](dc);
      await lab.runFor(6000);
      await expectLevels(true);
      await lab.whenIdle();
      expect(violationsOf(lab)).toEqual([]);
    },
  );

  it('`local_quorum` is rejected in cp mode if it is not a majority, and for primary-secondary writes', async () => {
    const strict = await create({ ...SMALL, consistency: 'cp' });
    await expect(strict.get('k', { r: 'local_quorum' })).rejects.toThrow('waits for 1 of 2 replicas');
    expect((await strict.put('k', 1, { w: 'each_quorum' })).outcome).toBe('ok');
    const primary = await create({ ...SMALL, replication: 'primary-secondary' });
    await expect(primary.put('k', 1, { w: 'local_quorum' })).rejects.toThrow('another datacenter');
  });
});

describe('replica placement across datacenters (rule 41)', () => {
  it.each(['modulo', 'consistent-hash', 'virtual-nodes', 'equal-partitions'])(
    'with %s gives each datacenter its number of replicas, on distinct racks',
    (placement) => {
      const nodes = ['ax1', 'ax2', 'ay1', 'bx1', 'bx2'].map((id) => ({ id, dc: id[0], rack: id[1] }));
      const ring = ringOf(settingsFrom({ nodes, placement, replicasPerDc: { a: 2, b: 1 } }));
      for (const arc of ring.tokens.keys())
        expect(
          ring
            .homeReplicasOf(arc, 3)
            .map((node) => node.slice(0, 2))
            .sort(),
        ).toEqual(['ax', 'ay', 'bx']);
    },
  );

  it.each([
    ['has no replicasPerDc', { replicasPerDc: undefined }],
    ['n1 has no dc', { nodes: 3 }],
    ["n3 is in 'b', which is not in replicasPerDc", { replicasPerDc: { a: 2 } }],
    ['fewer nodes (1) than replicas (2)', { replicasPerDc: { a: 1, b: 2 } }],
    ['at least one datacenter', { replicasPerDc: {} }],
    ['adds up to 2', { n: 3 }],
    ['163 ms', { interDcLink: { latency: { minMs: 80, maxMs: 80 } } }],
    ['interDcLink needs datacenters', { nodes: 3, replicasPerDc: undefined, interDcLink: {} }],
  ])('rejects invalid settings with an error that contains “%s”', (reason, change) => {
    expect(() => settingsFrom({ ...SMALL, ...change })).toThrow(reason);
  });

  it('is preserved when a node is replaced, and ring changes that would violate it are rejected', async () => {
    const lab = await create(SMALL);
    await lab.put('k', 1);
    await expect(lab.addNode()).rejects.toThrow('has no dc');
    await expect(lab.removeNode('n3')).rejects.toThrow('datacenter b would have fewer nodes');
    await expect(lab.replaceNode('n1', { dc: 'b' })).rejects.toThrow('its replacement must be there too');
    await expect(lab.killDatacenter('c')).rejects.toMatchObject({ code: 'no-such-datacenter' });
    const replacement = await lab.replaceNode('n3');
    await lab.whenIdle();
    expect(lab.view('nodes').get(replacement)?.dc).toBe('b');
    expect(holdersOf(lab, 'k')).toContain(replacement);
  });
});

it('fallbacks come only from the datacenter of the absent replica (rule 42)', async () => {
  const lab = await create(TWO_REGIONS);
  const [via = '', second = '', third = '', fallback] = extendedPreferenceList(lab, 'k').filter((node) =>
    EAST.includes(node),
  );
  await Promise.all([lab.kill(second), lab.kill(third)]);
  expect((await lab.put('k', 1, { via, w: 'local_quorum' })).outcome).toBe('ok');
  expect(eventsOf(lab, 'HintStored').map(({ node }) => node)).toEqual([fallback]);
  expect((await lab.put('k', 2, { via, w: 'local_quorum', pw: 'local_quorum' })).outcome).toBe('unknown');
});

it('links between datacenters keep their latency after setLink, a node join and a reload (rule 43)', async () => {
  const sessions = new Sessions();
  const first = await sessions.create(SMALL);
  await first.addNode({ dc: 'b' });
  await first.setLink('n1', 'n3', { duplicate: 0.1 });
  await first.whenIdle();
  await first.put('k', 1, { w: 'each_quorum' });
  await first.close();
  const second = await sessions.resume();
  await second.runFor(2000);
  const isInB = (node: string): boolean => node === 'n3' || node === 'n4';
  for (const lab of [first, second]) {
    const kinds = eventsOf(lab, 'MessageSent').map(
      ({ node, to, at, due }) =>
        `${isInB(node) === isInB(to) ? 'local' : 'remote'} ${due - at < 35_000 ? 'fast' : 'slow'}`,
    );
    expect(new Set(kinds)).toEqual(new Set(['local fast', 'remote slow']));
  }
  expect([...second.view('links').changed.keys()]).toEqual(['n1>n3', 'n3>n1']);
  const run = await captureRun(second);
  expect(await (await replay(parseRun(serialiseRun(run)))).traceHash()).toBe(run.trace);
});

it('a run with per-request quorums and datacenter faults replays from a file and from a share link', {
  tags: 'long',
}, async () => {
  const lab = await create(SMALL);
  const steps = [
    { put: ['k', 1], pw: 1, w: 'each_quorum' },
    { isolateDatacenter: 'b' },
    { get: 'k', via: 'n3', r: 'local_quorum' },
    { healDatacenter: 'b' },
    { killDatacenter: 'a' },
    { delete: 'k', via: 'n1', w: 'local_quorum' },
    { startDatacenter: 'a' },
    { addNode: { dc: 'b' } },
    { load: { clients: 1, durationMs: 100, pw: 1, pr: 1, w: 'all' } },
  ];
  const outcomes = await runScript(lab, validateScript({ steps }));
  expect(outcomes.flatMap(({ result }) => result?.outcome ?? [])).toEqual(['ok', 'ok', 'failed']);
  const run = await captureRun(lab);
  for (const copy of [parseRun(serialiseRun(run)), decodeRunLink(encodeRunLink(run)) as Run])
    expect(await (await replay(copy)).traceHash()).toBe(run.trace);
  await expect(replay({ ...run, settings: settingsFrom({ ...SMALL, consistency: 'cp' }) })).rejects.toMatchObject({
    code: 'bad-quorum',
  });
});
