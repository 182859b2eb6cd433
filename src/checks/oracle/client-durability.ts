// Checks, as a client would, that acknowledged writes survive (rules 9, 10, 28). The only inputs are requests, responses
// and injected faults. Each key's writes are compared with its last complete read: any get in `ca`, or a get with `all`
// that every node answered while the cluster was free of faults. For `cp`, see linearizability.ts.
import { getOrInsert, groupBy } from '../../base/collections';
import { versionId } from '../../trace/events/causality';
import type { Clock, EventOf, ResponseEvent, Settings, SiblingSummary } from '../../trace/events/event';
import type { TracedRequest } from '../../trace/events/traced-requests';
import type { Run } from '../trace-model/run';
import type { CheckResult, Subject, Violation } from '../trace-model/verdict';
import { clockOffsetRange } from './clock-skew';
import { graceEndOf } from './register-exemptions';

/** A put or delete that took effect or may have. */
type Write = EventOf<'RequestReceived'> & {
  /** Infinity unless the write was acknowledged. */
  readonly acknowledgedAt: number;
};

interface KeyEvidence {
  readonly requests: readonly TracedRequest[];
  /** The writes called before the read returned. */
  readonly writes: readonly Write[];
  readonly read: ResponseEvent;
  /** The versions that the read returned, without tombstones. */
  readonly values: readonly SiblingSummary[];
}

/** Returns what the read shows to be wrong with an acknowledged write, or undefined. */
type WriteTest = (write: Write) => string | undefined;

export function checkClientDurability(run: Run): CheckResult {
  const examined: Subject[] = [];
  const violations: Violation[] = [];
  if (run.settings.consistency === 'cp') return { examined, violations };
  const isComplete = completeReadTest(run);
  for (const [key, requests] of groupBy([...run.requests.values()], ({ received }) => received.key)) {
    const { received: call, answered: read } = requests.findLast(isComplete) ?? {};
    if (call === undefined || read === undefined) continue;
    const writes = requests.flatMap(({ received, answered }) => {
      if (received.op === 'get' || received.at > read.at || answered?.outcome === 'failed') return [];
      return { ...received, acknowledgedAt: answered?.outcome === 'ok' ? answered.at : Number.POSITIVE_INFINITY };
    });
    const values = (read.siblings ?? []).filter(({ value }) => value !== undefined);
    const evidence = { requests, writes, read, values };
    const problemOf =
      run.settings.conflicts === 'last-write-wins' ? timestampTest(run, evidence) : siblingTest(run.settings, evidence);
    for (const write of writes.filter(({ acknowledgedAt }) => acknowledgedAt < call.at)) {
      const { op, request } = write;
      examined.push({ at: read.at, key, request });
      const problem = problemOf(write);
      if (problem === undefined) continue;
      const sentence = `${op} ${request} of ${key} was acknowledged, but get ${read.request} ${problem}`;
      violations.push({ at: read.at, key, request, sentence });
    }
  }
  return { examined, violations };
}

function completeReadTest({ events, settings, healedAt }: Run): (request: TracedRequest) => boolean {
  // A client's final response lists the state of each node that was asked.
  const closed = events.filter((event) => event.kind === 'RequestClosed');
  const answeredByAll = new Set(
    closed.flatMap(({ request, replicas }) => (replicas.every(({ state }) => state === 'acknowledged') ? request : [])),
  );
  return ({ received: { op, all, at, request }, answered }) =>
    op === 'get' &&
    answered?.outcome === 'ok' &&
    (settings.consistency === 'ca' || (all === true && at >= healedAt && answeredByAll.has(request)));
}

const contextId = (context: Clock): string => context.map(versionId).sort().join(' ');

const MAX_PREVIEW = 40;

const valueText = (values: readonly Pick<SiblingSummary, 'value'>[]): string =>
  values.map(({ value }) => `“${value?.preview.slice(0, MAX_PREVIEW)}”`).join(', ') || 'nothing';

/** Returns the deletes whose tombstones may have been purged before the read returned. */
const purgeableDeletes = (settings: Settings, { writes, read }: KeyEvidence): readonly Write[] =>
  writes.filter(({ op, at }) => op === 'delete' && graceEndOf(settings, at) <= read.at);

/** True if `grace-only` permits the value to return: it was put before a delete whose grace period is over. */
function mayBeResurrected(settings: Settings, evidence: KeyEvidence, { value }: SiblingSummary): boolean {
  if (settings.tombstoneReap !== 'grace-only') return false;
  const putAt = evidence.writes.find((write) => write.value?.digest === value?.digest)?.at ?? 0;
  return purgeableDeletes(settings, evidence).some(({ acknowledgedAt }) => putAt <= acknowledgedAt);
}

// With siblings, a value may be absent only if a surviving write replaced it. A write replaces the values that its
// client was shown with the context, and they must stay replaced. Contexts are compared as opaque tokens.
function siblingTest(settings: Settings, evidence: KeyEvidence): WriteTest {
  const { requests, values } = evidence;
  const shownWith = new Map<string, SiblingSummary[]>([['', []]]);
  const actors = new Set<string>();
  for (const { context = [], siblings = [] } of requests.map(({ answered }) => ({ ...answered }))) {
    if (context.length > 0) getOrInsert(shownWith, contextId(context), () => []).push(...siblings);
    for (const { actor } of context) actors.add(actor);
  }
  const seenBy = ({ context = [] }: Write) => shownWith.get(contextId(context));
  const accounted = accountedValues(evidence, seenBy);
  // Plain and truncated clocks cause false siblings (rule 14). A clock is not truncated below its limit.
  const hasExactClock = settings.versioning === 'dotted' && actors.size < settings.clockLimit;
  return (write) => {
    if (write.op === 'put' && !accounted.has(write.value?.digest))
      return `returned ${valueText(values)}, and no surviving write had seen ${valueText([write])}`;
    const replaced = new Set(hasExactClock ? seenBy(write)?.map(({ dot }) => versionId(dot)) : []);
    const back = values.filter((one) => replaced.has(versionId(one.dot)) && !mayBeResurrected(settings, evidence, one));
    return back.length === 0 ? undefined : `returned ${valueText(back)}, which that ${write.op} had replaced`;
  };
}

/** Returns the digests of the values that the read returned, and of those that they or a delete replaced. */
function accountedValues(
  { writes, values }: KeyEvidence,
  seenBy: (write: Write) => readonly SiblingSummary[] | undefined,
): ReadonlySet<string | undefined> {
  const writesOf = groupBy(writes, ({ value }) => value?.digest ?? 'tombstone');
  const accounted = new Set([undefined, ...values.map(({ value }) => value?.digest)]);
  for (const digest of accounted) {
    for (const write of writesOf.get(digest ?? 'tombstone') ?? []) {
      // A context that no response in this trace returned may cover any earlier write.
      for (const { value } of seenBy(write) ?? writes.filter(({ at }) => at <= write.at)) accounted.add(value?.digest);
    }
  }
  return accounted;
}

// Under last-write-wins, a write may lose only to one that could have a later timestamp. A timestamp is some node's
// clock between the write's call and its acknowledgement.
function timestampTest(run: Run, evidence: KeyEvidence): WriteTest {
  const { settings, olderThanTrace } = run;
  const { writes, values, read } = evidence;
  const offsetsDuring = clockOffsetRange(run.events);
  const mayBeat = (winner: Write, loser: Write): boolean => {
    const until = Math.min(winner.acknowledgedAt, read.at);
    return (
      until + offsetsDuring(winner.at, until).maxUs >= loser.at + offsetsDuring(loser.at, loser.acknowledgedAt).minUs
    );
  };
  const [shown] = values;
  const sources = writes.filter(({ value }) => value?.digest === shown?.value?.digest);
  // The timestamps of writes before a reload are unknown.
  if (olderThanTrace && sources.length === 0) return () => undefined;
  // A purge forgets the tombstone's timestamp, so any write that arrives afterwards is stored.
  const forgotten = purgeableDeletes(settings, evidence).filter(
    ({ at }) =>
      settings.tombstoneReap === 'grace-only' ||
      sources.some(({ acknowledgedAt }) => acknowledgedAt >= graceEndOf(settings, at)),
  );
  return (write) =>
    [...sources, ...forgotten].some((winner) => mayBeat(winner, write))
      ? undefined
      : `returned ${valueText(values)}, which cannot have a later timestamp`;
}
