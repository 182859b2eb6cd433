// The opening sentences of the answer to "why?". They are made from its rows and writes, and blame no setting.
import { groupBy } from '../../base/collections';
import type { NodeId } from '../../base/ids';
import { joinWithAnd } from '../../base/text/format-list';
import { skewText } from '../story/statements/fate-statements';
import { quorumGapText } from '../story/statements/response-statements';
import { type Named, quorumText, versionsText, writeText } from '../story/statements/terms';
import { agree, nodesText } from '../story/statements/wording';
import { countText, timeSpanText } from '../text/units';
import type { Rejection } from '../views/views';
import type { Answer, MissReason, RequestSummary, Row, Write } from './answer';
import { type Diagnosis, diagnose, fatedWriteOf } from './diagnosis';
import { endOfCopy, has, LOSSES, type Obstacle, obstacleOf } from './obstacles';

interface Opening {
  readonly cause?: string | undefined;
  /** The rule that applies, such as R + W ≤ N. */
  readonly arithmetic?: string | undefined;
}

export const openingOf = (answer: Answer): Opening & { readonly diagnosis: Diagnosis | undefined } => ({
  ...sentencesOf(answer),
  diagnosis: diagnose(answer),
});

function sentencesOf(answer: Answer): Opening {
  const { request, writes, values } = answer;
  if (request !== undefined && request.outcome !== 'ok') return failure(answer, request);

  const fated = fatedWriteOf(answer);
  if (fated?.fate) return { resurrected: resurrection, lost: loss, discarded: discard }[fated.fate](answer, fated);
  if (request?.missed) return staleRead(answer, request, request.missed.version);
  if (answer.restored) return restoredItems(answer.restored);

  const truncators = answer.rows.filter((row) => has(row, 'truncated'));
  const holdsSiblings = answer.rows.some(({ reply }) => reply.is === 'held' && reply.versions.length > 1);
  const hasSiblings =
    values.length > 1 || holdsSiblings || Boolean(request?.undeleted.length || request?.survivors.length);
  const duplicate = writes.find(
    (write) => (write.isDuplicate || write.isRepeated) && (hasSiblings || write.request === request?.request),
  );
  if (duplicate) {
    const cause = `A retry duplicated ${operationText(duplicate.version)}.`;
    return { cause, arithmetic: 'A write that has seen only one of the two versions leaves the other.' };
  }
  if (truncators.length > 0 && hasSiblings && diagnose(answer)?.kind !== 'concurrent-writes') {
    const returning = request?.undeleted.length ? 'a deleted value' : 'a replaced version';
    return {
      cause: unseenText(answer),
      arithmetic: `${namesOf(truncators)} truncated the key’s clock, so ${returning} can return as a false sibling.`,
    };
  }

  const hasConflict = values.length > 1 || writes.some(({ unseen }) => unseen.length > 0);
  if (request === undefined) return values.length > 1 ? conflict(answer) : emptyKey(answer);
  return hasConflict ? conflict(answer) : success(answer, request);
}

const namesOf = (rows: readonly Row[]): string => nodesText(rows.map(({ node }) => node));

export const operationText = (version: Named): string =>
  version.digest === undefined ? 'the delete' : `the put of ${version.text}`;

/** Gives the nodes with the same predicate one clause. `was` is the form of that verb for their number. */
function describeNodes(rows: readonly Row[], predicateOf: (row: Row, was: string) => string | undefined): string {
  const groups = [...groupBy(rows, (row) => predicateOf(row, 'was')).values()];
  const clauses = groups.flatMap((group) => {
    const predicate = predicateOf(group[0] as Row, agree(group, 'was', 'were'));
    return predicate === undefined ? [] : `${namesOf(group)} ${predicate}`;
  });
  return clauses.join(clauses.length > 2 ? '; ' : ', and ');
}

const rejectionTexts = (was: string): Readonly<Record<Rejection, string>> => ({
  'hint-limit': `${was} at the hint limit`,
  overloaded: `${was} overloaded`,
  'disk-full': 'had a full disk',
  rebuilding: `${was} rebuilding lost data`,
  'newer-ring': 'had a newer ring',
});

function missText(because: MissReason, from: NodeId, write: string, was: string): string {
  if (because === 'in-flight') return `had not yet stored ${write}`;

  const states = {
    ...rejectionTexts(was),
    down: `${was} down`,
    paused: `${was} paused`,
    cut: `${was} cut off from ${from}`,
    dropped: 'missed a dropped message',
    skipped: `${was} believed to be down`,
    'not-replica': `${was} not among the home replicas`,
    'old-ring': `${was} left out by ${from}’s outdated ring`,
    unsent: `${was} sent no copy`,
    stopped: 'stopped',
  };
  return `${states[because]} during ${write}`;
}

/** Says why a node does not have the version, if its row shows that. */
function lackText(row: Row, version: Named, was: string): string | undefined {
  const end = endOfCopy(row, version);
  if (end === 'delivered') return 'had delivered and deleted the hint';
  if (end === 'removed') return 'left the ring';
  if (end !== undefined) return LOSSES[end] && `lost ${writeText(version)} ${LOSSES[end]}`;

  const miss = row.clauses.find((clause) => clause.kind === 'missed' && clause.version.id === version.id);
  if (miss?.kind === 'missed') return missText(miss.because, miss.from, operationText(version), was);
  return row.standsInFor && `stood in for a home replica without having ${writeText(version)}`;
}

function staleRead(answer: Answer, { quorum, missed }: RequestSummary, version: Named): Opening {
  const { rows, writes, allowedBy, rules } = answer;
  const readers = rows.filter(({ reply }) => reply.is === 'read');
  const reasons = describeNodes(
    readers,
    (row, was) => lackText(row, version, was) ?? `responded without ${writeText(version)}`,
  );
  const replaced = rows.filter(({ node }) => readers.some(({ standsInFor }) => standsInFor === node));
  const obstacles = describeNodes(replaced, (row, was) => obstacleText(row, answer, was));
  const only = readers.length < rules.n ? 'only ' : '';
  const cause =
    reasons &&
    `It heard ${only}from ${namesOf(readers)}${quorum ? ` (${quorumText(quorum)})` : ''}: ${reasons}.${obstacles && ` It used a fallback because ${obstacles}.`}`;

  if (missed?.isRight) return { cause, arithmetic: 'They had no older value to return either.' };
  if (allowedBy.length > 0) return { cause, arithmetic: `Here ${allowedBy.map(quorumGapText).join(', and ')}.` };

  const write = writes.find((each) => each.version.id === version.id);
  if (missed?.earlier && write && rules.consistency === 'ap') {
    const state = write.reported ? 'did not succeed, but was not rolled back' : 'had not been acknowledged';
    return {
      cause,
      arithmetic: `That write ${state}, and an ap read returns a value without first copying it to a quorum.`,
    };
  }

  const r = quorum?.needed ?? 0;
  const w = write?.quorum?.needed ?? 0;
  if (write?.acknowledgedBy === undefined || r + w <= rules.n) return { cause };

  const writers = rows.filter(({ node }) => write.acknowledgedBy?.includes(node));
  const outsiders = writers.filter(({ isHome }) => !isHome);
  const overlap = `R + W > N (${r} + ${w} > ${rules.n}) did not help, because`;
  if (writers.some((row) => readers.includes(row)))
    return { cause, arithmetic: `${overlap} it assumes that a replica keeps what it has acknowledged.` };
  if (outsiders.length === 0) return { cause };
  return {
    cause,
    arithmetic: `${overlap} the write counted ${namesOf(outsiders)}, which the read’s ring does not list for this key.`,
  };
}

/** Says what kept a node from serving the request, if its row shows that. */
function obstacleText(row: Row, answer: Answer, was: string): string | undefined {
  if (has(row, 'not-written-back')) return 'did not acknowledge the write-back that a cp read makes before it responds';

  const leaving = has(row, 'leaving') ? ' and not yet removed from the ring' : '';
  const texts: Readonly<Record<Obstacle, string>> = {
    ...rejectionTexts(was),
    down: `${was} down${leaving}`,
    paused: `${was} paused${leaving}`,
    cut: `${was} cut off from ${row.contact?.from}`,
    suspected: `${was} believed to be down, although reachable by then`,
    dropped: `${was} not heard because a message was dropped`,
    delayed: `${was} not heard in time because a message was delayed`,
    queued: `${was} busy with other requests`,
    'slow-disk': 'had a slow disk',
    'slow-link': `${was} behind a slow link`,
    'lossy-link': `${was} behind a lossy link`,
    late: 'did not respond in time, for a reason that the trace does not show',
  };
  const obstacle = obstacleOf(row, answer);
  return obstacle && texts[obstacle];
}

function failure(answer: Answer, summary: RequestSummary): Opening {
  const { quorum, reported, request } = summary;
  if (reported?.reasonData?.code === 'conflict')
    return {
      cause: 'The key has a version that the client had not read, so the client should read again and retry.',
      arithmetic: `In ${answer.rules.consistency} mode, a write whose context is out of date is rejected.`,
    };

  const obstacles = describeNodes(answer.rows, (row, was) => obstacleText(row, answer, was));
  const { storedOn = [] } = answer.writes.find((write) => write.request === request) ?? {};
  const unheard = answer.rows.filter((row) => has(row, 'ack-lost'));
  const sentences = [
    unheard.length > 0 &&
      `${namesOf(unheard)} stored it, but ${agree(unheard, 'the acknowledgement was', 'the acknowledgements were')} lost, because the coordinator was down by then.`,
    obstacles && `${quorum ? `It needed ${quorumText(quorum)}, but ` : ''}${obstacles}.`,
    storedOn.length > 0 &&
      `The client cannot know it, but the write was not rolled back: it took effect, and is stored on ${nodesText(storedOn)}.`,
  ];

  return {
    cause: sentences.filter(Boolean).join(' '),
    arithmetic: obstacles && toleranceText(answer, summary),
  };
}

function toleranceText({ rules, rows }: Answer, { quorum, op }: RequestSummary): string | undefined {
  const { n, members, consistency, hintedHandoff, replication } = rules;
  if (op !== 'get' && replication === 'primary-secondary') return 'Only the key’s primary can coordinate a write.';
  if (quorum === undefined) return undefined;
  if (quorum.homeLevel) return `P${quorum.name} counts only home replicas, of which the key has N=${n}.`;

  const hasDatacenters = new Set(rows.map(({ dc }) => dc)).size > 1;
  if (hasDatacenters && quorum.level === 'each_quorum')
    return 'That level needs a majority of the replicas in every datacenter.';
  if (hasDatacenters && quorum.level === 'local_quorum')
    return 'That level counts only replicas in the client’s datacenter.';
  if (n === 2 && quorum.needed === 2 && members === 2)
    return 'A majority of 2 replicas is both of them, so it tolerates no failure. With a third replica, it would tolerate one.';

  const spare = n - quorum.needed;
  const tolerance = `${quorumText(quorum)} tolerates ${spare === 0 ? 'no failure' : countText(spare, 'failure')}`;
  if (members <= n) return `With N=${n} and no other node to fall back on, ${tolerance}.`;
  if (consistency === 'ap' && hintedHandoff) return undefined;
  return `Only N=${n} of the ${members} nodes ${n === 1 ? 'stores' : 'store'} this key and the others cannot count, so ${tolerance}.`;
}

function loss({ rows, rules }: Answer, { version, quorum, acknowledgedBy, strandedOn }: Write): Opening {
  const reasons = describeNodes(rows, (row, was) => lackText(row, version, was));
  return {
    cause: `No copy is left${strandedOn.length > 0 ? ' in the ring' : ''}${reasons && `: ${reasons}`}.`,
    arithmetic:
      quorum &&
      acknowledgedBy &&
      `With ${quorumText(quorum)} of N=${rules.n}, the write succeeded as soon as ${nodesText(acknowledgedBy) || 'a quorum'} had it.`,
  };
}

function discard(answer: Answer, loser: Write): Opening {
  const { writes, rules } = answer;
  if (rules.conflicts !== 'last-write-wins') return { arithmetic: 'In cp mode, a key keeps only one version.' };

  const arithmetic = 'Last-write-wins keeps only the highest timestamp.';
  const earlier = writes.findLast(
    ({ at, stamp }) => at < loser.at && stamp && loser.stamp && stamp.ms > loser.stamp.ms,
  );
  if (earlier === undefined) {
    const cause = unseenText(answer, loser.version);
    return {
      cause,
      arithmetic: `${arithmetic} A context does not change which write wins.`,
    };
  }

  const skews = [earlier, loser].flatMap(({ coordinator: node, stamp }) =>
    stamp?.skewMs ? skewText({ node, ms: stamp.skewMs }) : [],
  );
  const because = skews.length > 0 ? `, because ${joinWithAnd(skews)}` : '';
  return {
    cause: `Although ${operationText(earlier.version)} came first, it has the higher timestamp${because}.`,
    arithmetic,
  };
}

function resurrection(answer: Answer, { version, at }: Write): Opening {
  const { rows, writes, rules, request } = answer;
  const deletion = writes.findLast((write) => write.version.digest === undefined && write.at >= at);
  const purgers = rows.filter((row) => has(row, 'purged'));
  const cause = describeNodes(rows, (row, was) => {
    if (has(row, 'imported')) return `${was} restored from a disk image`;
    if (row.clauses.some((clause) => clause.kind === 'hinted' && clause.versions.some(({ id }) => id === version.id)))
      return `had kept ${version.text} as a hint`;
    if (deletion === undefined || purgers.includes(row)) return undefined;
    if (deletion.request !== request?.request) return lackText(row, deletion.version, was);

    const obstacle = obstacleText(row, answer, was);
    return obstacle && `${obstacle} during the delete`;
  });

  const purge = `${namesOf(purgers)} purged the tombstone after its grace period of ${timeSpanText(1000 * rules.tombstoneGraceMs)}`;
  return {
    cause: cause && `${cause}.`,
    arithmetic: purgers.length > 0 ? `${purge}, so nothing there marked ${version.text} as deleted.` : undefined,
  };
}

/** Names the last write that had not seen `version`, or any other version. */
function unseenText({ writes, rules }: Answer, version?: Named): string | undefined {
  const write = writes.findLast(({ unseen }) => unseen.some(({ id }) => id === (version?.id ?? id)));
  if (write === undefined) return undefined;

  const sent = `The client sent ${operationText(write.version)}`;
  if (write.hadReadNothing)
    return `${sent} after a read that had found no value, so its context was empty and the writes are concurrent.`;
  const isOverwrite = rules.conflicts === 'last-write-wins' && write.stamp === undefined;
  if (write.isBlind) return `${sent} without a context${isOverwrite ? '' : ', so the writes are concurrent'}.`;
  return `${sent} with a context that did not include ${joinWithAnd(write.unseen.map(writeText))}, so the writes are concurrent.`;
}

export const mergeName = (functionName: string | undefined): string =>
  functionName === undefined ? 'The built-in merge' : `The merge function${functionName && ` “${functionName}”`}`;

function restoredItems({ items, removedBy, siblings, functionName }: NonNullable<Answer['restored']>): Opening {
  const inputs = joinWithAnd(siblings.map(writeText));
  return {
    cause: `${mergeName(functionName)} combined the siblings ${inputs}, and kept ${itemsText(items)} although ${operationText(removedBy)} had removed ${agree(items, 'it', 'them')}.`,
    arithmetic:
      'A merge can tell a removal from an addition only by comparing the siblings with their common ancestor.',
  };
}

const MAX_ITEMS = 3;

export const itemsText = (items: readonly string[]): string =>
  joinWithAnd([
    ...items.slice(0, MAX_ITEMS).map((item) => `“${item}”`),
    ...(items.length > MAX_ITEMS ? [`${items.length - MAX_ITEMS} more`] : []),
  ]);

function conflict(answer: Answer): Opening {
  const { consistency, conflicts, versioning } = answer.rules;
  const policies = {
    siblings:
      versioning === 'plain'
        ? 'With plain clocks, siblings share one clock, so a write whose context is behind it replaces none of them.'
        : 'A write replaces only the versions in its context, and the others stay as siblings.',
    merge: 'A read merges concurrent writes if it can.',
    'last-write-wins': 'Last-write-wins keeps only the highest timestamp.',
  };
  const cause = unseenText(answer);
  return {
    cause,
    arithmetic: consistency === 'cp' ? 'In cp mode, a key keeps only one version.' : policies[conflicts],
  };
}

/** The nodes whose responses made a request succeed. */
function respondersOf({ rows, writes }: Answer, { op, request }: RequestSummary): readonly Row[] {
  const { acknowledgedBy } = writes.find((write) => write.request === request) ?? {};
  return rows.filter(({ node, reply }) => (op === 'get' ? reply.is === 'read' : acknowledgedBy?.includes(node)));
}

/** Says what a successful request waited for, whatever it returned. */
export function waitSentences(answer: Answer, summary: RequestSummary): readonly string[] {
  const { op, quorum } = summary;
  const waitOf = ({ reply }: Row) => ('afterUs' in reply ? reply.afterUs : 0);
  const last = respondersOf(answer, summary)
    .toSorted((a, b) => waitOf(a) - waitOf(b))
    .at(-1);
  if (quorum === undefined || last === undefined) return [`The ${op} succeeded.`];

  const need = `The ${op} needed ${quorumText(quorum)}`;
  const after = `after ${timeSpanText(waitOf(last))}`;
  const silent = answer.rows.find(({ node, reply }) => node === last.standsInFor && reply.is === 'timed-out');
  if (silent)
    return [
      `${need}, but ${silent.node} ${obstacleText(silent, answer, 'was')}.`,
      `Only when ${silent.node} had timed out did it go to the fallback ${last.node}, which responded ${after}.`,
    ];

  const wait = `${need}, and the last response came from ${last.node}${last.dc ? ` in ${last.dc}` : ''} ${after}.`;
  const busy = answer.rows.filter((row) => has(row, 'queued'));
  return busy.length > 0 ? [wait, `It was queued behind other requests on ${namesOf(busy)}.`] : [wait];
}

function success(answer: Answer, summary: RequestSummary): Opening {
  const { rows } = answer;
  const { op, quorum } = summary;
  const responders = respondersOf(answer, summary);
  if (quorum === undefined || responders.length === 0) return {};

  const obstacles = describeNodes(
    rows.filter((row) => row.isHome && !responders.includes(row)),
    (row, was) => obstacleText(row, answer, was),
  );
  const busy = responders.filter((row) => has(row, 'queued'));
  const wait = busy.length > 0 ? ` It was queued behind other requests on ${namesOf(busy)}.` : '';
  const cause = `It heard from ${namesOf(responders)} (${quorumText(quorum)})${obstacles && `, while ${obstacles}`}.${wait}${disagreementText(responders)}`;

  const nodes = responders.flatMap(({ node, standsInFor }) => (standsInFor ? node : []));
  if (nodes.length === 0 || quorum.homeLevel || responders.length > quorum.needed) return { cause };

  const towards = op === 'get' ? 'read' : 'write';
  return {
    cause,
    arithmetic: `${quorumGapText({ kind: 'fallback-counted', nodes, towards })}, and the ${towards} set no P${quorum.name}.`,
  };
}

/** Empty unless the responses to a read are known to differ. */
function disagreementText(responders: readonly Row[]): string {
  const responseOf = ({ reply }: Row) =>
    reply.is === 'read' && reply.versions && (reply.versions.length > 0 ? versionsText(reply.versions) : 'no value');
  const [first, ...others] = [...groupBy(responders.filter(responseOf), responseOf)];
  if (first === undefined || others.length === 0) return '';

  const rest = others.map(([value, rows]) => `, and ${namesOf(rows)} with ${value}`);
  return ` ${namesOf(first[1])} responded with ${first[0]}${rest.join('')}.`;
}

function emptyKey(answer: Answer): Opening {
  const { rejected, rows, rules } = answer;
  if (rejected.length === 1) return { cause: `Its only write, ${rejected[0]}, did not succeed.` };
  if (rejected.length > 1) return { cause: `None of its writes succeeded. The last was ${rejected.at(-1)}.` };

  const blockers = rows.filter((row) => has(row, 'blocks-purge'));
  if (blockers.length === 0) return {};

  const obstacles = describeNodes(blockers, (row, was) => obstacleText(row, answer, was) ?? `${was} unreachable`);
  return {
    cause: `The tombstone’s grace period of ${timeSpanText(1000 * rules.tombstoneGraceMs)} is over, but ${obstacles}.`,
    arithmetic: 'With tombstoneReap: confirmed, a purge waits for every node that might hold the old value or a hint.',
  };
}
