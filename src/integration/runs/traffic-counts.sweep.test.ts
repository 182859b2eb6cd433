// The traffic view's counts, against a count from raw events that shares no code with it.
// @module-tag long
import { describe, expect, it } from 'vitest';
import { sweep } from '#base/testing/sweep.ts';
import type { EventOf, LabEvent } from '#simulator/trace/events/event.ts';
import { TraceLog } from '#simulator/trace/log/trace-log.ts';
import { addTotals, kindOfMark, NO_TOTALS } from '#simulator/trace/traffic/outcomes.ts';
import type { TrafficView } from '#simulator/trace/views/views.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { Sessions } from '../testing/sessions';

const MODES: Record<string, SettingsInput> = {
  sloppy: {},
  strict: { hintedHandoff: false },
  'R = W = 1': { r: 1, w: 1 },
  cp: { consistency: 'cp' },
  ca: { consistency: 'ca' },
  'primary-secondary': { replication: 'primary-secondary' },
  'last-write-wins': { conflicts: 'last-write-wins' },
  merge: { conflicts: 'merge' },
  plain: { versioning: 'plain' },
  overloaded: { serviceRate: 10 },
};

type Version = EventOf<'VersionMinted'>;
const isSameDot = (a: Version['dot'], b: Version['dot']) => a.actor === b.actor && a.counter === b.counter;

/** Returns each response that reached a client, with the versions that its request created. */
function responsesIn(events: readonly LabEvent[]) {
  const relevant = events.filter(({ kind }) => kind === 'RequestAnswered' || kind === 'VersionMinted');
  return events.flatMap((sent) => {
    if (sent.kind !== 'RequestReceived') return [];
    const own = relevant.filter((event) => 'request' in event && event.request === sent.request);
    const response = own.find(({ kind, node }) => kind === 'RequestAnswered' && (node === sent.node || node === 'lab'));
    if (response?.kind !== 'RequestAnswered') return [];
    return { ...response, sentAt: sent.at, versions: own.filter((event) => event.kind === 'VersionMinted') };
  });
}

function countByHand(events: readonly LabEvent[], config: SettingsInput, from = 0, to = Number.POSITIVE_INFINITY) {
  const all = responsesIn(events);
  const versions = events.filter((event) => event.kind === 'VersionMinted');

  const includes = (read: (typeof all)[number], write: Version) => {
    const [result] = read.siblings ?? [];
    if (config.consistency === 'cp') return (result?.dot.counter ?? 0) >= write.dot.counter;
    if (config.conflicts === 'last-write-wins')
      return versions.some(
        ({ key, dot, writtenMs }) =>
          key === read.key && result && isSameDot(dot, result.dot) && writtenMs >= write.writtenMs,
      );
    return read.context.some(({ actor, counter }) => actor === write.dot.actor && counter >= write.dot.counter);
  };
  const isStale = (read: (typeof all)[number]) =>
    all.some(
      ({ op, key, outcome, at, versions: own }) =>
        op === 'put' &&
        key === read.key &&
        outcome === 'ok' &&
        at < read.sentAt &&
        !own.some((one) => includes(read, one)),
    );

  const responses = all.filter(({ at }) => at >= from && at < to);
  const ok = responses.filter(({ outcome }) => outcome === 'ok');
  const reads = ok.filter(({ op }) => op === 'get');
  return {
    requests: responses.length,
    failed: responses.length - ok.length,
    reads: reads.length,
    writes: ok.length - reads.length,
    stale: reads.filter(isStale).length,
    siblings: ok.filter(({ siblings = [], merged }) => siblings.length > 1 && !merged).length,
  };
}

/**
 * Under last-write-wins, a write is lost unless it is the newest, or a later writer read or blindly replaced it before
 * any replica discarded it. A writer may also have read it from a replica that still stores it.
 */
function lostByHand(events: readonly LabEvent[]): string[] {
  const all = responsesIn(events);
  const versions = events.filter((event) => event.kind === 'VersionMinted');
  const discards = events.filter((event) => event.kind === 'WriteOverruled');

  const dotsKnownTo = (version: Version) => {
    if (version.context.length === 0) return version.replaced;
    const sentAt = all.find(({ request }) => request === version.request)?.sentAt ?? 0;
    return all.find(({ at, key }) => at === sentAt - 1 && key === version.key)?.siblings?.map(({ dot }) => dot) ?? [];
  };
  const stores = events.filter((event) => event.kind === 'VersionStored');
  const isStoredUntil = ({ key, dot }: Version, next: Version) => {
    const before = stores.filter((store) => store.key === key && store.at < next.at);
    const lastByNode = new Map(before.map(({ node, siblings }) => [node, siblings]));
    return [...lastByNode.values()].flat().some((sibling) => isSameDot(sibling.dot, dot));
  };
  const survives = (version: Version) => {
    const later = versions.filter(({ key, writtenMs }) => key === version.key && writtenMs > version.writtenMs);
    const discard = discards.find(
      ({ key, losers }) => key === version.key && losers.some(({ dot }) => isSameDot(dot, version.dot)),
    );
    const inTime = later.filter(
      (other) =>
        discard === undefined || other.at <= discard.at || (other.context.length > 0 && isStoredUntil(version, other)),
    );
    return later.length === 0 || inTime.some((other) => dotsKnownTo(other).some((dot) => isSameDot(dot, version.dot)));
  };
  return all.flatMap(({ op, outcome, request, versions: own }) =>
    op === 'put' && outcome === 'ok' && !own.some(survives) ? request : [],
  );
}

function expectCounts({ periods, slices }: TrafficView, events: readonly LabEvent[], config: SettingsInput) {
  const byPeriod = periods.map(({ from }, i) => countByHand(events, config, from, periods[i + 1]?.from));
  expect(periods.map(({ counts }) => counts)).toMatchObject(byPeriod);

  const total = countByHand(events, config);
  const marks = slices.flatMap((slice) => slice.marks);
  const marked = (kind: string) => marks.filter(({ response }) => response === kind).length;
  expect(slices.reduce(addTotals, NO_TOTALS).counts).toMatchObject(total);
  expect([marks.length, marked('failed'), marked('stale')]).toEqual([total.requests, total.failed, total.stale]);
  return total;
}

async function expectRightCounts(config: SettingsInput, seed: number) {
  const sessions = new Sessions();
  const lab = await sessions.create({ ...config, clockLimit: 100 }, seed);
  const workload = { perSecond: 20, keys: 6, failover: true };
  const load = lab.load({ ...workload, durationMs: 12_000 });
  for (const act of [
    () => lab.kill('n3'),
    () => lab.start('n3'),
    () => lab.partition([['n1', 'n2']]),
    () => lab.heal(),
  ]) {
    await lab.runFor(2000);
    await act();
  }
  const result = await load;

  const total = expectCounts(lab.view('traffic'), lab.events(), config);
  expect(total.failed + total.stale).toBeGreaterThan(0);
  expect(result).toMatchObject({
    requests: total.requests,
    ok: total.requests - total.failed,
    staleReads: total.stale,
    siblings: total.siblings,
  });

  const lost = lab.view('traffic').slices.flatMap(({ marks }) => marks.filter((mark) => kindOfMark(mark) === 'lost'));
  const expected = config.conflicts === 'last-write-wins' ? lostByHand(lab.events()) : [];
  expect(lost.map(({ request }) => request).sort()).toEqual(expected.sort());
  expect(result.lostWrites).toBe(expected.length);

  const inPartition = 7_654_321;
  expectCounts(lab.view('traffic', inPartition), lab.events({ to: inPartition }), config);

  // The page receives only the end of a long history, with the view before it.
  const whole = new TraceLog();
  whole.append(lab.events());
  const { head, events } = structuredClone(whole.split(2000));
  const history = new TraceLog(undefined, head);
  history.append(events);
  expect(history.completeFrom).toBeGreaterThan(0);

  sessions.crash();
  const reloaded = await sessions.resume(undefined, { created: lab.opened.created, at: lab.resumeAt });
  await reloaded.load({ ...workload, durationMs: 1000 });
  reloaded.prependHistory(history);
  expectCounts(reloaded.view('traffic'), [...lab.events(), ...reloaded.events()], config);
}

describe.each(Object.entries(MODES))('traffic counts in the mode %s', { tags: 'nightly' }, (_name, config) => {
  it.each(sweep({ whole: 12, sample: 1 }))('are right live, rewound and after a reload, with seed %i', (seed) =>
    expectRightCounts(config, seed),
  );
});

it('a write that one replica discards is not lost if a client reads it from another and replaces it', () =>
  expectRightCounts({ conflicts: 'last-write-wins' }, 7520004));

it('a read is not stale if it has seen the other version of a write that had two coordinators', () =>
  expectRightCounts({ serviceRate: 10 }, 8830006));
