// Words a diagnosis as the cause in the answer to "why?".
import { groupBy } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { skewText } from '../story/statements/fate-statements';
import { mergeFailureText } from '../story/statements/response-statements';
import { MAX_NAMED_VERSIONS, type Named, quorumText, versionsText, writeText } from '../story/statements/terms';
import { agree, nodesText } from '../story/statements/wording';
import { timeSpanText } from '../text/units';
import type { Answer, Lag, MissReason, Row, Rules, Write } from './answer';
import { type Diagnosis, type DiagnosisTable, diagnose, lookUp, nodesBehind, nodesStopped } from './diagnosis';
import { badlyLinkedNode, endOfCopy, has, LOSSES } from './obstacles';

type Nodes = readonly NodeId[];

const NO_DIAGNOSIS = 'No diagnosis: the trace does not show the mechanism.';

export const diagnosisText = (diagnosis: Diagnosis | undefined, answer: Answer): string =>
  diagnosis ? `${lookUp(TEXTS, diagnosis, answer).replace(/^the /, 'The ')}.${unmergedText(answer)}` : NO_DIAGNOSIS;

function unmergedText({ unmerged }: Answer): string {
  if (unmerged === undefined) return '';

  const { removed } = unmerged;
  const item = removed ? `the item ${removed}` : 'the value';
  const why = removed === undefined ? mergeFailureText(unmerged) : `one side removed ${item} and the other edited it`;
  return ` The merge gave up on the siblings, because ${why}.`;
}

const operationText = (version: Named): string =>
  version.digest === undefined ? 'the delete' : `the put of ${version.text}`;

const mergeName = (functionName: string | undefined): string =>
  functionName === undefined ? 'The built-in merge' : `The merge function${functionName && ` “${functionName}”`}`;

const MAX_ITEMS = 3;

export const itemsText = (items: readonly string[]): string =>
  joinWithAnd([
    ...items.slice(0, MAX_ITEMS).map((item) => `“${item}”`),
    ...(items.length > MAX_ITEMS ? [`${items.length - MAX_ITEMS} more`] : []),
  ]);

const ABSENCES: Partial<Record<MissReason, string>> = {
  down: ' while down',
  paused: ' while paused',
  cut: ' while cut off',
};

/** REQUIRES: the lags have the same reason, and their hints the same state. */
function lagText(lags: readonly Lag[], { hintedHandoff }: Rules): string {
  const [{ because, hint }] = lags as [Lag];
  const nodes = lags.map(({ node }) => node);
  const holders = [...new Set(lags.flatMap(({ holder }) => holder ?? []))].sort();
  const miss = `${nodesText(nodes)} missed the write${ABSENCES[because] ?? ''}`;
  const hints = agree(nodes, 'its hint', 'their hints');
  const unrepaired = `and nothing had repaired ${agree(nodes, 'it', 'them')}`;

  if (hint === 'pending') return `${miss}, and ${hints} ${agree(nodes, 'was', 'were')} still on ${nodesText(holders)}.`;
  if (hint === 'expired') return `${miss}, ${hints} expired, ${unrepaired}.`;
  return `${miss}, ${hint === 'never-made' && hintedHandoff ? 'no hint was made, ' : ''}${unrepaired}.`;
}

/** Says why the replicas that served a stale read were still behind, before the reason why they were enough. */
function afterLags({ lags, rules }: Answer, text: string): string {
  const groups = groupBy(lags, ({ because, hint }) => `${ABSENCES[because]} ${hint}`);
  return [...[...groups.values()].map((group) => lagText(group, rules)), text].join(' ');
}

function smallQuorumsText({ r, w }: Diagnosis<'small-quorums'>, answer: Answer): string {
  const sizes = `The quorums need not overlap: R + W ≤ N (${r} + ${w} ≤ ${answer.rules.n})`;
  const nodes = answer.allowedBy.flatMap((gap) =>
    gap.kind === 'fallback-counted' && gap.towards === 'read' ? gap.nodes : [],
  );
  if (nodes.length === 0) return afterLags(answer, sizes);

  return afterLags(answer, `The read counted ${fallbacksText(nodes)}, which did not have the write. ${sizes}`);
}

const fallbacksText = (nodes: Nodes): string => `the ${agree(nodes, 'fallback', 'fallbacks')} ${joinWithAnd(nodes)}`;

function wrongClockText({ winner, loser, node, ms }: Diagnosis<'wrong-clock'>, { at }: Answer): string {
  const choice = `${skewText({ node, ms })}, so last-write-wins chose ${writeText(winner.version)}, the earlier write`;
  if (!(ms > 0 ? winner : loser).stamp?.isCorrected) return choice;

  const leadUs = Math.round(1000 * (winner.stamp?.ms ?? 0)) - at;
  if (leadUs <= 0) return `${choice}. The clock has been corrected since`;
  return `${choice}. The clock has been corrected, but the stored timestamp is still ${timeSpanText(leadUs)} ahead, and writes are discarded until then`;
}

function allCopiesLostText(diagnosis: Diagnosis<'all-copies-lost'>, answer: Answer): string {
  const { write, nodes } = diagnosis;
  const { version, strandedOn } = write;
  if (strandedOn.length > 0)
    return `The only ${agree(strandedOn, 'copy', 'copies')} of ${writeText(version)} ${agree(strandedOn, 'is', 'are')} on ${nodesText(strandedOn)}, which ${agree(strandedOn, 'was', 'were')} removed from the ring`;

  const how = nodes.length > 0 ? `: on ${nodesText(nodes)}, ${lossText(diagnosis, answer)}` : '';
  return `${agree(nodes, 'The only', 'Every')} copy of ${writeText(version)} was lost${how}`;
}

function earlyPurgeText({ nodes, hintHolders }: Diagnosis<'early-purge'>, { rules }: Answer): string {
  const purge = `${nodesText(nodes)} purged the tombstone after ${timeSpanText(1000 * rules.tombstoneGraceMs)}`;
  return hintHolders.length > 0
    ? `${purge}, while ${nodesText(hintHolders)} still had the deleted value as a hint`
    : `${purge}, while a copy of the deleted value remained`;
}

const were = (nodes: Nodes): string => `${nodesText(nodes)} ${agree(nodes, 'was', 'were')}`;

const NUMBERS = ['None', 'One', 'Two', 'Three', 'Four', 'Five', 'Six', 'Seven', 'Eight', 'Nine'];
const numberText = (count: number): string => NUMBERS[count] ?? `${count}`;

function stopText(nodes: Nodes, answer: Answer): string {
  const paused = nodesStopped(answer, 'paused').filter((node) => nodes.includes(node));
  if (paused.length === 0) return 'down';
  return paused.length === nodes.length ? 'paused' : 'down or paused';
}

/** Names the unreachable nodes without which a lesser problem would not have mattered. */
function meanwhileText(answer: Answer): string {
  const stopped = nodesBehind(answer, 'down', 'paused');
  const cut = nodesBehind(answer, 'cut');
  if (cut.length > 0) return `, while ${were([...stopped, ...cut])} unreachable`;
  return stopped.length > 0 ? `, while ${were(stopped)} ${stopText(stopped, answer)}` : '';
}

/** Returns the key's primary, if a write failed because that was unreachable. */
function lostPrimary({ request, rules }: Answer): string | undefined {
  const { code, args = [] } = request?.reported?.reasonData ?? {};
  const isSilent = code === 'coordinator-timeout' && rules.replication === 'primary-secondary';
  return code === 'unavailable-primary' || isSilent ? `${args[0]}` : undefined;
}

export function needText({ request, rules }: Answer): string {
  const { quorum } = request ?? {};
  if (quorum === undefined || rules.n === 1) return '';
  if (rules.consistency === 'ca') return ', and ca needs every replica';
  if (quorum.level === 'each_quorum') return ', and each_quorum needs a majority in every datacenter';

  const mayUseFallbacks =
    rules.consistency === 'ap' && rules.hintedHandoff && rules.members > rules.n && !quorum.homeLevel;
  return quorum.needed === rules.n && !mayUseFallbacks ? `, and ${quorumText(quorum)} needs every copy` : '';
}

function entryDownText({ nodes, others }: Diagnosis<'entry-down'>, answer: Answer): string {
  const entry = `The client’s entry node, ${nodesText(nodes)}, was ${stopText(nodes, answer)}`;
  if (others.length === 0) return entry;
  return `${entry}, and ${were(others)} ${stopText(others, answer)}, which left too few replicas`;
}

function replicasDownText({ nodes }: Diagnosis<'replicas-down'>, answer: Answer): string {
  const { rows, rules, request } = answer;
  const state = stopText(nodes, answer);
  const primary = lostPrimary(answer);
  if (primary) return `Only the key’s primary accepts writes, and ${primary} was ${state}`;

  const effect = request?.outcome === 'ok' ? ', so only fallbacks responded' : needText(answer);
  const stopped = rows.filter(({ node }) => nodes.includes(node));
  const isOutsideRing = (row: Row) => !row.isHome && (has(row, 'new-owner') || has(row, 'removed'));
  if (stopped.some(isOutsideRing)) return `${were(nodes)} ${state}${effect}`;

  const [dc, ...otherDcs] = new Set(stopped.map((row) => row.dc));
  const local = rows.filter((row) => row.isHome && row.dc === dc);
  const replicas =
    dc && otherDcs.length === 0
      ? { total: local.length, noun: `replicas in ${dc}` }
      : { total: rules.n, noun: 'replicas' };
  const { total, noun } = stopped.every(({ isHome }) => isHome) ? replicas : { total: rules.members, noun: 'nodes' };
  if (total === 1) return `The key’s only replica${dc ? ` in ${dc}` : ''}, ${nodes[0]}, was ${state}${effect}`;

  const share = nodes.length >= total ? 'All' : `${numberText(nodes.length)} of ${numberText(total).toLowerCase()}`;
  return `${share} ${noun} ${agree(nodes, 'was', 'were')} ${state}${effect}`;
}

function newOwnerDownText({ nodes, replicas }: Diagnosis<'new-owner-down'>, answer: Answer): string {
  const state = stopText(nodes, answer);
  const rule = `During a change, ${answer.rules.consistency} needs a quorum of both the old and the new replicas`;
  if (!answer.rows.some(({ node, isHome }) => isHome && nodes.includes(node)))
    return `A ring change was moving the key to ${nodesText(nodes)}, which ${agree(nodes, 'was', 'were')} ${state}. ${rule}`;

  const share = nodes.length === replicas.length ? 'All' : numberText(nodes.length);
  const total = numberText(replicas.length).toLowerCase();
  return `${share} of the ${total} new replicas (${replicas.toSorted().join(', ')}) were ${state}. ${rule}`;
}

function oneWayCutText({ nodes, sender, direction, seesSenderUp }: Diagnosis<'one-way-cut'>, answer: Answer): string {
  const others = lostPrimary(answer) === nodes.join() ? `${nodes[0]} (the key’s primary)` : nodesText(nodes);
  const stopped = nodesBehind(answer, 'down', 'paused');
  const also = stopped.length > 0 ? `. Also, ${were(stopped)} ${stopText(stopped, answer)}` : '';
  const cut = 'A partition cut the links in one direction';
  if (direction === 'in') return `${cut}: ${sender} could hear ${others}, but its own messages were lost${also}`;

  const belief = seesSenderUp ? `, which therefore still saw it as up` : '';
  return `${cut}: ${sender} could send to ${others}${belief}, but it heard nothing back${also}`;
}

function formerMemberText({ nodes }: Diagnosis<'former-member'>, { request, rows }: Answer): string {
  if (!request?.missed) return `The client’s entry node, ${nodesText(nodes)}, had been removed from the ring`;

  const lack = `lacked ${writeText(request.missed.version)}`;
  const coordinator = rows.find(({ node, isCoordinator }) => isCoordinator && nodes.includes(node));
  if (coordinator === undefined)
    return `The get still read from ${nodesText(nodes)}, which had been removed from the ring and ${lack}`;

  const ring = has(coordinator, 'restarted') ? 'restarted with' : 'still used';
  const how = has(coordinator, 'old-ring') ? `${ring} its old ring, and answered` : 'still answered';
  return `${coordinator.node} had been removed from the ring, but ${how} from its own copy, which ${lack}`;
}

function staleContextText({ write, read }: Diagnosis<'stale-context'>): string {
  const { request, missed } = read.request ?? {};
  const result = read.values.length === 0 ? 'found no value and missed' : 'missed';
  const basis = `${operationText(write.version)} was based on the stale get ${request}, which ${result} ${missed && writeText(missed.version)}`;
  const cause = diagnose(read);
  return cause ? `${basis}. Why that get was stale: ${lookUp(TEXTS, cause, read)}` : basis;
}

function partitionText({ nodes }: Diagnosis<'partition'>, answer: Answer): string {
  const primary = lostPrimary(answer);
  if (primary) return `A partition cut ${answer.request?.via} off from ${primary}, the key’s primary`;

  const stopped = nodesBehind(answer, 'down', 'paused');
  const also = stopped.length > 0 ? ` while ${were(stopped)} ${stopText(stopped, answer)}` : '';
  const cut = answer.rows.filter(({ node }) => nodes.includes(node));
  const sender = cut[0]?.contact?.from;
  const beyond = cut.flatMap((row) => (row.contact?.from === sender ? row.node : []));
  const oneWay = cut.flatMap(({ node, oneWayCut }) => (oneWayCut && beyond.includes(node) ? node : []));
  const which = oneWay.length === beyond.length ? '' : ` for ${nodesText(oneWay.sort())}`;
  const direction = oneWay.length > 0 ? ` (in one direction only${which})` : '';
  return `A partition separated ${sender} from ${nodesText(beyond.sort())}${direction}${also}${needText(answer) || ', which left it too few replicas'}`;
}

function concurrencyText({ write, other, base, loser }: Diagnosis<'concurrent-writes'>, { rows }: Answer): string {
  const wasCutOff = ({ version }: Write) =>
    rows.some(({ clauses }) =>
      clauses.some(
        (clause) => clause.kind === 'missed' && clause.because === 'cut' && clause.version.id === version.id,
      ),
    );
  const when = wasCutOff(write) && wasCutOff(other) ? ', during a partition' : '';
  const effect = loser ? ', and last-write-wins keeps only one' : '';
  if (base?.digest !== undefined && write.client !== other.client)
    return `Both clients changed ${base.text} without seeing each other’s write${when}${effect}`;

  const areDeletes = write.version.digest === undefined && other.version.digest === undefined;
  const unseen = areDeletes
    ? `the delete ${write.request} had not seen the delete ${other.request}`
    : `${operationText(write.version)} had not seen ${writeText(other.version)}`;
  const emptyRead = write.hadReadNothing ? ' (its client’s last read had found no value)' : '';
  return `${unseen}${emptyRead}${when}${effect || ', so both are kept'}`;
}

/** Says how the nodes lost their copies: "in a disk wipe". */
function lossText({ write, nodes }: Diagnosis<'copy-lost' | 'all-copies-lost'>, { rows }: Answer): string {
  const ends = rows.flatMap((row) => (nodes.includes(row.node) && endOfCopy(row, write.version)) || []);
  return [...new Set(ends.map((end) => LOSSES[end] ?? 'on removal from the ring'))].join(' or ');
}

function copyLostText(diagnosis: Diagnosis<'copy-lost'>, answer: Answer): string {
  const { write, nodes, stoppedHolder } = diagnosis;
  const loss = `${nodesText(nodes)} lost ${writeText(write.version)} ${lossText(diagnosis, answer)}`;
  return stoppedHolder
    ? `${loss}, and the only copy left was on ${stoppedHolder}, which was ${stopText([stoppedHolder], answer)}`
    : `${loss}, and responded before being repaired`;
}

const TEXTS: DiagnosisTable<Answer, string> = {
  'entry-down': entryDownText,
  'replicas-down': replicasDownText,
  'new-owner-down': newOwnerDownText,
  'coordinator-lost': ({ nodes }) => `The write was forwarded to ${nodesText(nodes)}, not yet known to be unreachable`,
  'coordinator-paused': ({ nodes }) => `${were(nodes)} paused while coordinating the write`,
  partition: partitionText,
  'one-way-cut': oneWayCutText,
  'former-member': formerMemberText,
  'disk-full': ({ nodes }, answer) => `${nodesText(nodes)} had a full disk${meanwhileText(answer)}`,
  'hint-limit': ({ nodes }, answer) => `${nodesText(nodes)} had a full hint store${meanwhileText(answer)}`,
  overloaded: ({ nodes }, answer) => `${were(nodes)} overloaded${meanwhileText(answer)}`,
  rebuilding: ({ nodes }, answer) => `${were(nodes)} still rebuilding lost data${meanwhileText(answer)}`,
  'false-suspicion': ({ nodes }, answer) =>
    `${were(nodes)} reachable, but still believed to be down${meanwhileText(answer)}`,
  'lost-messages': ({ nodes }, answer) => {
    const node = badlyLinkedNode(answer);
    const loss = node
      ? `${node}’s links to ${nodesText(nodes)} lost messages`
      : `Messages to or from ${nodesText(nodes)} were lost`;
    return loss + (meanwhileText(answer) || needText(answer));
  },
  'slow-replicas': ({ nodes }, answer) => {
    const node = nodesBehind(answer, 'slow-disk', 'delayed', 'late').length === 0 && badlyLinkedNode(answer);
    const subject = node ? `${node}’s links to ${nodesText(nodes)} were` : `${were(nodes)} running, but`;
    return `${subject} too slow for the timeout${meanwhileText(answer) || needText(answer)}`;
  },
  'outdated-context': () => 'Another write came after the client’s read, and cp rejects an outdated context',
  'outdated-ring': () => 'The ring was changing, and the request went by an outdated version of it',

  'no-context': ({ write }) =>
    `${operationText(write.version)} had no context, so it did not replace ${write.unseen.length > MAX_NAMED_VERSIONS ? 'the earlier values' : versionsText(write.unseen)}`,
  'stale-context': staleContextText,
  'concurrent-writes': concurrencyText,
  'wrong-clock': wrongClockText,
  'plain-clocks': () => 'Plain version vectors made false siblings: a value stayed although a later writer had seen it',
  'truncated-clock': ({ nodes }) =>
    `${nodesText(nodes)} truncated the key’s vector clock at its limit, so replaced versions can look concurrent`,
  'duplicate-write': ({ write }) => `A retry duplicated ${operationText(write.version)}`,
  'merge-kept-removal': ({ functionName, items }) => `${mergeName(functionName)} kept the removed ${itemsText(items)}`,

  'small-quorums': smallQuorumsText,
  'fallback-counted': ({ nodes, towards }, answer) =>
    afterLags(answer, `The ${towards} counted ${fallbacksText(nodes)}, so the quorums did not overlap`),
  'local-quorums': ({ writtenIn, readIn }, answer) =>
    afterLags(answer, `The write’s local quorum in ${writtenIn} and the read’s in ${readIn} share no replica`),
  'unfinished-write': ({ write }) =>
    `${operationText(write.version)} ${write.reported ? 'did not succeed but was not rolled back' : 'was still in progress'}, so only some replicas had it`,
  'copy-lost': copyLostText,
  'all-copies-lost': allCopiesLostText,
  'replicas-moved': ({ write }) => `A ring change moved the key to replicas that lacked ${writeText(write.version)}`,
  'early-purge': earlyPurgeText,
  'old-backup': ({ nodes }) => `${were(nodes)} restored from a backup that is older than the delete`,
};
