// Nodes with a limited service rate: throughput, load shedding, and growth as the cure.

import { describe, expect, it } from 'vitest';
import { isOverload } from '#base/reasons.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { captureRun, parseRun, serialiseRun } from '#simulator/lab/runs/run-file.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import { type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';
import { eventsOf, extendedPreferenceList, membersOf, violationsOf } from '../testing/queries';

const RATE = 20;

/** Returns the successful requests per second. Half of the operations read and then write, which is two requests. */
async function throughput(config: SettingsInput, requestsPerSecond: number): Promise<number> {
  const lab = await create({ serviceRate: RATE, ...config }, { seed: 1 });
  const { ok } = await lab.load({
    perSecond: requestsPerSecond / 1.5,
    reads: 0.5,
    keys: 1000,
    durationMs: 10_000,
    trace: 'counts',
  });
  await lab.close();
  return ok / 10;
}

describe('throughput (rule 47)', { tags: 'long' }, () => {
  it.each([
    ['ap', 3],
    ['ap', 12],
    ['cp', 5],
    ['ca', 8],
  ] as const)('%s on %i nodes approaches nodes × serviceRate / N and survives overload', async (consistency, nodes) => {
    const ideal = (nodes * RATE) / 3;

    const saturated = await throughput({ consistency, nodes }, 1.2 * ideal);
    const overloaded = await throughput({ consistency, nodes }, 2.4 * ideal);

    expect(saturated).toBeGreaterThan(0.7 * ideal);
    expect(overloaded).toBeGreaterThan(0.8 * saturated);
    expect(overloaded).toBeLessThan(1.15 * ideal);
  });

  it.each([1, 1000])('is shared between puts and gets on %i keys', async (keys) => {
    const lab = await create({ nodes: 8, serviceRate: 10 }, { seed: 1 });
    await lab.load({ perSecond: keys === 1 ? 20 : 45, reads: 0.5, keys, durationMs: 12_000, trace: 'all' });

    for (const op of ['get', 'put']) {
      const responses = eventsOf(lab, 'RequestAnswered').filter((response) => response.op === op);
      const served = responses.filter(({ outcome }) => outcome === 'ok');
      expect(served.length / responses.length, op).toBeGreaterThan(0.2);
    }
    await lab.close();
  });

  it('grows with capacity', async () => {
    const nodes = ['a', 'b', 'c'].map((id) => ({ id, capacity: 3 }));
    expect((await throughput({ nodes }, 6 * RATE)) / RATE).toBeCloseTo(3, 0);
  });

  /** Adds six nodes to three overloaded ones, under traffic. Returns the share of requests that still fail. */
  async function failuresAfterGrowth(keys: number): Promise<number> {
    const lab = await create({ nodes: 3, serviceRate: RATE }, { seed: 1 });
    const failuresSince = (from: number): number => {
      const responses = eventsOf(lab, 'RequestAnswered', from);
      return responses.filter(({ outcome }) => outcome !== 'ok').length / responses.length;
    };

    const load = lab.load({ perSecond: 24, reads: 0.7, keys, durationMs: 18_000, failover: true, trace: 'all' });
    await lab.runFor(5000);
    expect(failuresSince(0)).toBeGreaterThan(0.15);

    for (let i = 0; i < 6; i++) await lab.addNode();
    await lab.runFor(3000);
    expect(membersOf(lab)).toHaveLength(9);

    await load;
    const failures = failuresSince(8_000_000);
    await lab.close();
    return failures;
  }

  it('recovers when nodes join, unless one key is hot', async () => {
    expect(await failuresAfterGrowth(1000)).toBeLessThan(0.02);
    expect(await failuresAfterGrowth(1)).toBeGreaterThan(0.2);
  });
});

describe('an overloaded node (rule 47)', () => {
  it('queues and then rejects replica reads, without timeouts or fallbacks', async () => {
    const lab = await create({ serviceRate: 10 }, { seed: 1 });
    const via = extendedPreferenceList(lab, 'k')[3];

    const reads = await Promise.all(Array.from({ length: 12 }, () => lab.get('k', { via })));
    await lab.whenIdle();

    const failed = reads.filter(({ outcome }) => outcome === 'failed');
    expect(failed.length).toBeGreaterThan(3);
    for (const { reason } of failed) expect(reason).toMatch(/^R=2: [^;]*; n\d, n\d are overloaded$/);
    expect(eventsOf(lab, 'RequestAnswered').filter(({ reasonData }) => isOverload(reasonData))).toHaveLength(
      failed.length,
    );
    expect(eventsOf(lab, 'ReplicaAnswered')).toHaveLength(3 * 5); // waits of 0 to 400 ms
    expect(eventsOf(lab, 'ReplicaTimedOut')).toEqual([]);
    expect(eventsOf(lab, 'ReplicaRefused').flatMap(({ replacement }) => replacement ?? [])).toEqual([]);
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });

  it('is still replaced if it dies with a write in its queue', async () => {
    const lab = await create({ serviceRate: 10 }, { seed: 1 });
    const [first, second, , fallback] = extendedPreferenceList(lab, 'k');
    const backlog = lab.load({ clients: 4, reads: 1, keys: 50, via: [second], durationMs: 1 });
    await lab.runFor(1);

    const put = lab.put('k', 'v', { via: first, w: 3 });
    await lab.runFor(40);
    await lab.kill(second);

    expect(await put).toMatchObject({ outcome: 'ok' });
    const timeout = eventsOf(lab, 'ReplicaTimedOut').find(({ node }) => node === first);
    expect(timeout).toMatchObject({ replica: second, replacement: fallback });
    expect(timeout?.afterUs).toBeGreaterThan(100_000);
    await backlog;
    await lab.close();
  });

  it('rejects new writes before storing them, and accepts a retry', async () => {
    const lab = await create({ nodes: 3, serviceRate: 10 }, { seed: 1 });

    const puts = await Promise.all([...'abcde'].map((key) => lab.put(key, 'v', { via: 'n1' })));

    expect(puts.map(({ outcome }) => outcome)).toEqual(['ok', 'ok', 'ok', 'ok', 'failed']);
    expect(puts[4]?.reason).toBe('n1 is overloaded, with 400 ms of work queued: retry later, or add nodes');
    expect(await lab.get('e')).toMatchObject({ outcome: 'ok', siblings: [] });
    expect(await lab.put('e', 'v', { via: 'n1' })).toMatchObject({ outcome: 'ok' });
    await lab.close();
  });

  it('is named in the story of a request that waits and of one that it rejects', async () => {
    const lab = await create({ nodes: 3, serviceRate: 5 }, { seed: 1 });

    await lab.client('a').get('k', { via: 'n1' });
    await Promise.all([...'bc'].map((client) => lab.client(client).get('k', { via: 'n1' })));

    const story = beatsOf(lab.events()).map(({ text }) => text);
    expect(story).toContainEqual(expect.stringMatching(/^n1 is busy, so the request waits 1[\d.]+ ms in its queue/));
    expect(story).toContainEqual(expect.stringMatching(/^c’s get fails: n1 is overloaded/));
    await lab.close();
  });

  it('sends a joining node its ranges ahead of the queue', async () => {
    const lab = await create({ nodes: 3, serviceRate: 10 }, { seed: 1 });
    const load = lab.load({ perSecond: 60, durationMs: 2000, trace: 'counts' });
    await lab.runFor(1000);

    await lab.addNode();
    await lab.runFor(250);

    expect(eventsOf(lab, 'RangesReceived')).toHaveLength(1);
    await load;
    await lab.close();
  });

  it('reports the same utilisation for traced and metrics-only load, and then that it is idle', {
    tags: 'long',
  }, async () => {
    const reportsFor = async (trace: 'all' | 'counts') => {
      const lab = await create({ nodes: 3, serviceRate: RATE }, { seed: 1 });
      const { refused } = await lab.load({ perSecond: 30, durationMs: 3000, trace });
      expect(lab.view('nodes').values().next().value?.service?.utilisation).toBe(1);
      await lab.runFor(5000);

      const reports = eventsOf(lab, 'UtilisationReported').map(({ seq: _, ...report }) => report);
      const total = (field: 'rejected' | 'accepted' | 'utilisation') =>
        reports.reduce((sum, report) => sum + report[field], 0);
      expect(total('rejected')).toBe(refused);
      expect(total('utilisation')).toBeCloseTo(total('accepted') / RATE, 1);
      expect(reports.at(-1)).toMatchObject({ at: 5_000_000, utilisation: 0 });
      expect(eventsOf(lab, 'VersionStored').some(({ cause }) => cause === 'replicated')).toBe(trace === 'all');
      await lab.close();
      return reports;
    };

    expect(await reportsFor('counts')).toEqual(await reportsFor('all'));
  });
});

describe('the serviceRate setting', () => {
  it('is saved and hashed only if it is set', async () => {
    const unlimited = await create({}, { seed: 1 });
    const limited = await create({ serviceRate: RATE }, { seed: 1 });
    const replayed = await replay(parseRun(serialiseRun(await captureRun(limited))));

    expect(serialiseRun(await captureRun(unlimited))).not.toContain('serviceRate');
    expect(await limited.traceHash()).not.toBe(await unlimited.traceHash());
    expect(await replayed.traceHash()).toBe(await limited.traceHash());
    for (const lab of [unlimited, limited, replayed]) await lab.close();
  });

  it.each([
    [0, 'must be at least 1'],
    [4, 'must be at least 5'],
    [7.5, 'whole number'],
    ['fast', 'or null for unlimited'],
    [100_001, 'at most 100000'],
  ])('rejects %j', (serviceRate, message) => {
    expect(() => settingsFrom({ serviceRate })).toThrow(message);
  });
});
