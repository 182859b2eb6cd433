// Finds what a report should have said and did not, and where its verdicts or exports leave the clients' view.
import type { CheckReport } from '#simulator/lab/guarantees/check-report.ts';
import type { TracedRequest } from '#simulator/trace/events/traced-requests.ts';
import type { Operation, Version } from './client-history';
import type { Claims, Moment } from './moment';
import { isLate, returnedBy } from './response-checks';
import { atEndOf } from './traffic-checks';

/** Whether every version is of a write whose client had stopped waiting for it before `write` was first sent. */
const areAllOlder = (versions: readonly Version[], write: Operation): boolean =>
  versions.length > 0 &&
  versions.every(({ operation }) => operation.outcome === 'ok' && operation.endedAt < write.sentAt);

/** An acknowledged write of which no disk knows, or which has given way to writes that ended before it began. */
function isLost(write: Version, m: Moment): boolean {
  const nodes = m.nodes.filter((node) => !m.isGone(node));
  const isPurged = m.events('TombstoneReaped', write.created.at).some(({ key }) => key === m.key);
  const isUnread = nodes.some((node) => m.is(node, 'down') && m.commands('ImportDisk', 0).length > 0);
  if (isPurged || isUnread || write.operation.versions.some((version) => m.holders(version).length > 0)) return false;

  const stored = m.versions.filter((version) => m.holders(version).length > 0);
  const isOrdered = m.settings.consistency === 'cp' || m.settings.conflicts === 'last-write-wins';
  // A register may have given it up for a write with an unknown outcome, which can take effect at any time.
  const mayHaveReplacedIt = (other: Version) =>
    m.settings.consistency === 'cp' &&
    other.operation.outcome === 'unknown' &&
    other.created.dot.counter > write.created.dot.counter;
  if (isOrdered)
    return stored.length === 0 || (areAllOlder(stored, write.operation) && !m.versions.some(mayHaveReplacedIt));
  const isSeen = write.operation.versions.some((version) => nodes.some((node) => m.hasSeen(node, version)));
  return !isSeen && m.events('ClockTruncated', 0).length === 0;
}

/** A read that shows only writes which ended before one began that an earlier read had shown. */
function wentBackwards(read: Operation, end: Moment): boolean {
  const m = atEndOf(read, end);
  const earlier = m.operations.filter(
    ({ op, key, endedAt, oneWayUs }) => op === 'get' && key === m.key && endedAt + oneWayUs < read.sentAt,
  );
  const seen = earlier.flatMap((each) => returnedBy(each, m));
  const returned = returnedBy(read, m);

  // To a client, one tombstone is the same as another.
  const hasValue = ({ created }: Version) => created.value !== undefined;
  return seen
    .filter((version) => hasValue(version) || returned.some(hasValue))
    .some(({ operation }) => operation.outcome === 'ok' && areAllOlder(returned, operation));
}

export function silenceClaims(
  { statements, verdicts }: CheckReport,
  exported: readonly TracedRequest[],
  m: Moment,
): Claims {
  const losses = statements.flatMap((statement) => (statement.kind === 'writes-lost' ? statement.writes : []));
  const reads = statements.flatMap((statement) => (statement.kind === 'reads-miss' ? statement.reads : []));
  const late = statements.flatMap((statement) => (statement.kind === 'attempts-late' ? statement.attempts : []));
  const resurrected = statements.flatMap((statement) =>
    statement.kind === 'values-resurrected' ? statement.keys : [],
  );

  const keys = [...m.truth.clients.versions.keys()].map((key) => m.with({ key }));
  const lostKeys = keys.filter((each) => each.acknowledged.some((write) => isLost(write, each)));
  const backward = m.operations.filter((read) => read.op === 'get' && read.outcome === 'ok' && wentBackwards(read, m));
  const isStated = (read: Operation) =>
    reads.some(({ request }) => m.with({ request }).operation === read) ||
    losses.some(({ key }) => key === read.key) ||
    resurrected.includes(read.key ?? '');

  // A history that shows only values cannot tell an old tombstone from that of a later delete.
  const mayShowADelete = (read: Operation) =>
    returnedBy(read, atEndOf(read, m)).every(({ created }) => created.value === undefined) &&
    m.operations.filter(({ op, key, sentAt }) => op === 'delete' && key === read.key && sentAt < read.endedAt).length >
      1;

  const verdictOf = (name: string) => verdicts.find(({ check }) => check === name);
  const acknowledged = m.operations.filter(({ op, outcome }) => op !== 'get' && outcome === 'ok');
  const isAsTheClientSawIt = ({ received, answered }: TracedRequest) => {
    const { operation } = m.with({ request: received.request });
    return received.at === operation?.sentAt && answered?.outcome === operation.outcome;
  };

  return {
    statesLostWrites: lostKeys.every(({ key }) => losses.some((loss) => loss.key === key)),
    statesLateAttempts: keys.flatMap(({ versions }) => versions.filter(isLate)).length <= late.length,
    statesBackwardReads: backward.every(isStated),
    isNotCalledLinearizable: backward.every(mayShowADelete) || verdictOf('linearizability')?.ok === false,
    isNotCalledDurable:
      m.settings.conflicts !== 'last-write-wins' ||
      !losses.some(({ fate }) => fate === 'discarded') ||
      m.events('LabOpened', 0).length > 1 ||
      verdictOf('acknowledged-writes-kept')?.ok === false,
    countsOnlyAcknowledgedWrites: (verdictOf('acknowledged-writes-kept')?.examined ?? 0) <= acknowledged.length,
    countsEachRequestOnce: (verdictOf('availability')?.examined ?? 0) <= m.operations.length,
    exportsTheClientsView: exported.every(isAsTheClientSawIt),
  };
}
