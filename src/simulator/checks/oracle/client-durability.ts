// Checks, as a client would, that acknowledged writes survive (rules 9, 10, 28). The only inputs are requests, their
// coordinators, responses and injected faults. Each key's writes are compared with its last complete read: any get in
// `ca`, or a get with `all` that every node answered in a cluster free of faults. For `cp`, see linearizability.ts.
// Under last-write-wins, a reported purge makes the check stricter: its delete no longer excuses a later write's loss.
import { getOrInsert, groupBy } from '#base/collections.ts';
import type { NodeId, RequestId } from '#base/ids.ts';
import { versionId } from '../../trace/events/causality';
import type { Clock, EventOf, ResponseEvent, Settings, SiblingSummary } from '../../trace/events/event';
import type { TracedRequest } from '../../trace/events/traced-requests';
import { valueLabel } from '../../trace/text/value-label';
import { exemptionFields, GRACE_ONLY_PURGE } from '../trace-model/check-reasons';
import { deletesPurgedBefore } from '../trace-model/earlier-purges';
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
  /** Returns the puts that may have created a version. */
  readonly sourcesOf: (version: SiblingSummary) => readonly Write[];
}

/** Returns what the read shows to be wrong with an acknowledged write, or undefined. */
type WriteTest = (write: Write) => string | undefined;

export function checkClientDurability(run: Run): CheckResult {
  const examined: Subject[] = [];
  const violations: Violation[] = [];
  if (run.settings.consistency === 'cp') return { examined, violations };
  const isComplete = completeReadTest(run);
  const purgedBefore = deletesPurgedBefore(run);
  const confirmed = new Set(run.acknowledgements.map(({ request }) => request));
  for (const [key, requests] of groupBy([...run.requests.values()], ({ received }) => received.key)) {
    const { received: call, answered: read } = requests.findLast(isComplete) ?? {};
    if (call === undefined || read === undefined) continue;
    const writes = requests.flatMap(({ received, answered }) => {
      if (received.op === 'get' || received.at > read.at || answered?.outcome === 'failed') return [];
      return { ...received, acknowledgedAt: answered?.outcome === 'ok' ? answered.at : Number.POSITIVE_INFINITY };
    });
    const values = (read.siblings ?? []).filter(({ value }) => value !== undefined);
    const evidence = { requests, writes, read, values, sourcesOf: versionSources(run.settings, requests, writes) };
    const problemOf =
      run.settings.conflicts === 'last-write-wins'
        ? timestampTest(run, evidence, purgedBefore)
        : siblingTest(run.settings, evidence);
    // What only the stricter `confirmed` would forbid is a resurrection that `grace-only` permits.
    const resurrectionOf =
      run.settings.tombstoneReap === 'grace-only' && run.settings.conflicts !== 'last-write-wins'
        ? siblingTest({ ...run.settings, tombstoneReap: 'confirmed' }, evidence)
        : undefined;

    for (const write of writes.filter(({ acknowledgedAt }) => acknowledgedAt < call.at)) {
      const { op, request } = write;
      const subject = { at: read.at, key, request, ...(!confirmed.has(request) && ({ isUnnoticed: true } as const)) };
      const problem = problemOf(write);
      const permitted = problem === undefined ? resurrectionOf?.(write) : undefined;
      if (confirmed.has(request) || problem !== undefined) examined.push(subject);
      if (problem === undefined && permitted === undefined) continue;

      const message = `${op} ${request} of ${key} was acknowledged, but get ${read.request} ${problem ?? permitted}`;
      violations.push({ ...subject, message, ...(permitted && exemptionFields(GRACE_ONLY_PURGE)) });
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

const versionName = ({ dot, value }: SiblingSummary): string => `${versionId(dot)} ${value?.digest}`;

// Several puts may write the same value, so the value alone does not identify a version's put. That put was called
// before any response showed the version. With siblings, a put's response includes its own version, so if it shows only
// one new version with that value, no other put created it.
function versionSources(
  { conflicts }: Settings,
  requests: readonly TracedRequest[],
  writes: readonly Write[],
): KeyEvidence['sourcesOf'] {
  const shownAt = new Map<string, number>();
  const firstShownAt = (version: SiblingSummary): number =>
    shownAt.get(versionName(version)) ?? Number.POSITIVE_INFINITY;
  for (const { at = 0, siblings = [] } of requests.map(({ answered }) => ({ ...answered })))
    for (const version of siblings) shownAt.set(versionName(version), Math.min(at, firstShownAt(version)));
  const creators = new Map<string, RequestId>();
  for (const { received, answered } of conflicts === 'last-write-wins' ? [] : requests) {
    if (received.op !== 'put' || answered?.outcome !== 'ok') continue;
    const [own, ...others] = (answered.siblings ?? []).filter(
      (version) => version.value?.digest === received.value?.digest && firstShownAt(version) >= received.at,
    );
    if (own !== undefined && others.length === 0) creators.set(versionName(own), received.request);
  }
  const byDigest = groupBy(writes, ({ value }) => value?.digest);
  return (version) =>
    (version.value === undefined ? [] : (byDigest.get(version.value.digest) ?? [])).filter(
      ({ at, request }) => at <= firstShownAt(version) && (creators.get(versionName(version)) ?? request) === request,
    );
}

const contextId = (context: Clock): string => context.map(versionId).sort().join(' ');

const MAX_PREVIEW = 40;

type Valued = Pick<SiblingSummary, 'value'>;

/** Quotes values. A long one keeps what distinguishes it from the `others` in the sentence. */
function valueText(values: readonly Valued[], others: readonly Valued[] = []): string {
  const all = [...values, ...others].map(({ value }) => value);
  const quote = ({ value }: Valued) =>
    `“${value && value.preview.length <= MAX_PREVIEW ? value.preview : valueLabel(value, all, MAX_PREVIEW)}”`;
  return values.map(quote).join(', ') || 'nothing';
}

/** Returns the deletes whose tombstones may have been purged before the read returned. */
const purgeableDeletes = (settings: Settings, { writes, read }: KeyEvidence): readonly Write[] =>
  writes.filter(({ op, at }) => op === 'delete' && graceEndOf(settings, at) <= read.at);

/** True if `grace-only` permits the value to return: it was put before a delete whose grace period is over. */
function mayBeResurrected(settings: Settings, evidence: KeyEvidence, version: SiblingSummary): boolean {
  if (settings.tombstoneReap !== 'grace-only') return false;
  const putAt = evidence.sourcesOf(version)[0]?.at ?? 0;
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
  const accounted = accountedWrites(evidence, seenBy);
  // Plain and truncated clocks cause false siblings (rule 14). A clock is not truncated below its limit.
  const hasExactClock = settings.versioning === 'dotted' && actors.size < settings.clockLimit;
  return (write) => {
    if (!accounted.has(write))
      return `returned ${valueText(values, [write])}, and no surviving write had seen ${valueText([write], values)}`;
    const replaced = new Set(hasExactClock ? seenBy(write)?.map(({ dot }) => versionId(dot)) : []);
    const back = values.filter((one) => replaced.has(versionId(one.dot)) && !mayBeResurrected(settings, evidence, one));
    return back.length === 0 ? undefined : `returned ${valueText(back)}, which that ${write.op} had replaced`;
  };
}

/** Returns the deletes, the puts whose versions the read returned, and the puts that any of these replaced. */
function accountedWrites(
  { writes, values, sourcesOf }: KeyEvidence,
  seenBy: (write: Write) => readonly SiblingSummary[] | undefined,
): ReadonlySet<Write> {
  const accounted = new Set([...writes.filter(({ op }) => op === 'delete'), ...values.flatMap(sourcesOf)]);
  for (const write of accounted) {
    // A context that no response in this trace returned may cover any earlier write.
    for (const replaced of seenBy(write)?.flatMap(sourcesOf) ?? writes.filter(({ at }) => at <= write.at))
      accounted.add(replaced);
  }
  return accounted;
}

// Under last-write-wins, a write may lose only to one that could have a later timestamp. A timestamp is the
// coordinator's clock between the write's call and its acknowledgement.
function timestampTest(
  run: Run,
  evidence: KeyEvidence,
  purgedBefore: ReturnType<typeof deletesPurgedBefore>,
): WriteTest {
  const { settings, olderThanTrace, events } = run;
  const { writes, values, read, sourcesOf } = evidence;
  const offsetsDuring = clockOffsetRange(events);
  const coordinations = groupBy(
    events.filter((event) => event.kind === 'CoordinationStarted').filter(({ key }) => key === read.key),
    ({ request }) => request,
  );
  const timestampRange = ({ request, node, at, acknowledgedAt }: Write): readonly [min: number, max: number] => {
    const nodes = (coordinations.get(request) ?? [{ node }]).map((one) => one.node as NodeId);
    const until = Math.min(acknowledgedAt, read.at);
    // A second coordinator may read its clock after the acknowledgement, and backdates the timestamp.
    const { minUs, maxUs } = offsetsDuring(nodes, at, nodes.length > 1 ? read.at : until);
    return [at + minUs, until + maxUs];
  };
  const mayBeat = (winner: Write, loser: Write): boolean => timestampRange(winner)[1] >= timestampRange(loser)[0];
  const [shown] = values;
  const sources = shown === undefined ? writes.filter(({ op }) => op === 'delete') : sourcesOf(shown);
  // The timestamps of writes before a reload are unknown.
  if (olderThanTrace && sources.length === 0) return () => undefined;
  // A purge forgets the tombstone's timestamp, so any write that arrives afterwards is stored. That includes a put
  // that was acknowledged long before, if a slow link delays its first coordinator until then.
  const lastArrivalAt = ({ request, acknowledgedAt }: Write): number =>
    Math.max(acknowledgedAt, coordinations.get(request)?.findLast(({ at }) => at <= read.at)?.at ?? 0);
  const forgotten = purgeableDeletes(settings, evidence).filter(
    ({ at }) =>
      settings.tombstoneReap === 'grace-only' ||
      sources.some((source) => lastArrivalAt(source) >= graceEndOf(settings, at)),
  );
  // A retry can give a delete a second tombstone, which outlives the purge of the first.
  const wasPurged = ({ request }: Write, write: Write): boolean =>
    coordinations.get(request)?.length === 1 &&
    [...(purgedBefore.get(write.request) ?? [])].some((tombstone) => tombstone.request === request);

  return (write) => {
    const winners = [...sources, ...forgotten].filter((winner) => mayBeat(winner, write));
    if (winners.length === 0) return `returned ${valueText(values)}, which cannot have a later timestamp`;
    if (winners.some((winner) => !wasPurged(winner, write))) return undefined;
    return `returned ${valueText(values)}, although the delete with a later timestamp had already been purged`;
  };
}
