// Words the answer to "why?", for the terminal and the page. Rows that say the same are joined.
import { firstAttemptOf } from '#base/attempts.ts';
import { groupBy } from '#base/collections.ts';
import type { LabTime, NodeId } from '#base/ids.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { skewText } from '../story/statements/fate-statements';
import { quorumText, versionsText, writeText } from '../story/statements/terms';
import { agree, clientText, nodesText, shortReason } from '../story/statements/wording';
import { OUTCOME_WORDS } from '../text/outcome-words';
import { countText, momentText, percentText, timeSpanText } from '../text/units';
import type { Answer, Clause, Load, RequestSummary, Row, Write } from './answer';
import { fatedWrites, hasAnomaly, subjectOf } from './answer';
import { clauseText, REJECTIONS } from './clause-text';
import { diagnose } from './diagnosis';
import { diagnosisText, itemsText } from './diagnosis-text';
import { has } from './obstacles';
import { waitSentences } from './wait-text';

export interface Sentence {
  readonly text: string;
  readonly at: LabTime;
  /** The part of `text` that gives the time, if it has one. */
  readonly time?: string;
  readonly tone: 'data' | 'fault' | 'neutral' | 'plain';
}

export interface RowText {
  readonly nodes: readonly NodeId[];
  /** Their datacenter, and their role if they are not home replicas. */
  readonly role: string;
  readonly reply: string;
  /** The request needed a response of these nodes, and got none or a rejection. */
  readonly hasFailed: boolean;
  readonly when: string;
  readonly sentences: readonly Sentence[];
}

export interface AnswerText {
  readonly headline: string;
  /** A request's quorum, entry node, start and duration. */
  readonly facts: string;
  /** The headline as a sentence, without the names that identify the request. */
  readonly outcome: string;
  /** What follows `outcome`: the cause or, if nothing went wrong with a request, what it waited for. */
  readonly opening: string;
  /** The diagnosis. Empty if nothing went wrong. */
  readonly gist: string;
  /** Identifies the request or key, with its numbers and times. */
  readonly reference: string;
  /** The writes that the rows refer to, and the loads that were running. */
  readonly writes: readonly Sentence[];
  readonly rows: readonly RowText[];
  readonly gap: string | undefined;
}

const NOT_AWAITED = 'not awaited';

/** A request ends as soon as its outcome is certain. The silence of a node that nothing held up is then no fault. */
function wasNotAwaited({ contact }: Row, request: RequestSummary | undefined): boolean {
  const { outcome, reported } = request ?? {};
  const { is, because } = contact ?? {};
  if (outcome === 'ok') return is !== 'lost' && because !== 'down' && because !== 'paused';
  if (reported?.reasonData?.code.startsWith('node-down-during')) return false;
  return (outcome === 'failed' || outcome === 'unknown') && is !== 'lost' && because === undefined;
}

function replyText(row: Row, request: RequestSummary | undefined): string {
  const { reply } = row;
  switch (reply.is) {
    case 'read':
    case 'held':
      if (reply.versions === undefined) return 'a version';
      return reply.versions.length === 0 ? 'no value' : versionsText(reply.versions);
    case 'silent':
      return wasNotAwaited(row, request) ? NOT_AWAITED : 'no response';
    case 'rejected':
      return reply.because ? 'rejected' : 'rejected the request';
    default:
      return reply.is.replace('-', ' ');
  }
}

/** Undefined for a home replica, unless it is one only in an outdated ring. */
function placeText(row: Row): string | undefined {
  if (row.standsInFor !== undefined && !row.isHome) return `fallback for ${row.standsInFor}`;
  if (has(row, 'removed')) return 'former member';
  if (row.isHome) return undefined;
  if (has(row, 'hinted')) return 'fallback';
  if (has(row, 'new-owner')) return 'new owner';
  return has(row, 'joined') ? 'new member' : 'not a home replica';
}

function roleText(row: Row): string {
  const { dc, capacity, isCoordinator } = row;
  return [dc, capacity && `capacity ${capacity}`, isCoordinator && 'coordinator', placeText(row)]
    .filter(Boolean)
    .join(', ');
}

/** Explains a reply that no event of its row explains. */
function replyNote(row: Row, { request, writes }: Answer): string | undefined {
  const { node, isHome, standsInFor, reply, clauses } = row;
  if (reply.is === 'not-asked' && isHome && clauses.length === 0)
    return 'A home replica, but the request never got this far.';
  if (reply.is === 'acknowledged' && !isHome && standsInFor === undefined) {
    const counted = writes.find((write) => write.request === request?.request)?.acknowledgedBy;
    return counted?.includes(node) === false ? 'The acknowledgement did not count towards W.' : undefined;
  }
  if (reply.is === 'rejected' && reply.because) {
    const isExplained = clauses.some((clause) => clause.kind === 'hint-ended' && clause.how === 'rejected');
    return isExplained ? undefined : `Rejected the request (${REJECTIONS[reply.because]}).`;
  }
  const isEmpty = reply.is === 'read' && reply.versions?.length === 0 && clauses.length === 0;
  return standsInFor && isEmpty ? 'A fallback has only hints, and none is for this key.' : undefined;
}

function rangeText(values: readonly number[], format: (value: number) => string): string {
  const [low, high] = [Math.min(...values), Math.max(...values)].map(format);
  return low === high ? `${low}` : `${low}–${high}`.replace(/ (\w+)(–\S+ \1)$/, '$2');
}

const NEUTRAL = [
  'new-owner',
  'restarted',
  'resumed',
  'healed',
  'joined',
  'reachable',
  'delivered',
  'version-read',
  'written-back',
];

function toneOf(clause: Clause): Sentence['tone'] {
  if (['stored', 'hinted', 'hint-held', 'only-copy'].includes(clause.kind)) return 'data';
  return NEUTRAL.includes(subjectOf(clause)) ? 'neutral' : 'fault';
}

/** Rows are joined only if their events are this close, because the order of slower events can be the cause. */
const JOINED_US = 1_000_000;

/** A timeout that ends the request also ends the wait for the other silent nodes, so their rows say the same. */
function withOneSilence({ rows, request }: Answer): readonly Row[] {
  const isMissed = (row: Row) => row.reply.is === 'silent' && !wasNotAwaited(row, request);
  if (request?.outcome === 'ok' || !rows.some(isMissed)) return rows;
  return rows.map((row) =>
    row.reply.is === 'timed-out' && row.reply.afterUs === request?.tookUs && !wasNotAwaited(row, request)
      ? { ...row, reply: { is: 'silent' } }
      : row,
  );
}

function joinRows(answer: Answer): readonly RowText[] {
  const { request, at: endedAt } = answer;
  const rows = withOneSilence(answer);
  const hasSucceeded = request?.outcome === 'ok';
  const withoutTimes = (row: Row) => [
    roleText(row),
    replyText(row, request),
    replyNote(row, answer),
    ...row.clauses.map((each) => clauseText(each, [0])),
  ];

  const groups = [...groupBy(rows, (row) => withoutTimes(row).join()).values()].flatMap((alike) => {
    const isClose = (a: Row, b: Row) =>
      a.clauses.every(({ at }, i) => Math.abs(at - (b.clauses[i]?.at ?? at)) < JOINED_US);
    return [...groupBy(alike, (row) => alike.find((other) => isClose(row, other))).values()];
  });

  return groups.map((group) => {
    const [first] = group as [Row];
    const waits = group.flatMap(({ reply }) => ('afterUs' in reply ? reply.afterUs : []));
    const reply = replyText(first, request);
    const limit =
      request?.tookUs && !hasSucceeded && reply === 'no response' ? `within ${timeSpanText(request.tookUs)}` : '';
    const sentences = first.clauses.map((clause, i): Sentence => {
      const times = group.map(({ clauses }) => clauses[i]?.at ?? clause.at);
      const text = clauseText(clause, times);
      const earlier = i === 0 && group.some(({ hasEarlier }) => hasEarlier) ? '… ' : '';
      const at = Math.max(...times) as LabTime;
      return { text: earlier + text, at, time: momentText(at), tone: toneOf(clause) };
    });
    const isSkipped =
      !hasSucceeded && first.reply.is === 'not-asked' && first.clauses.some(({ kind }) => kind === 'peer');
    const note = replyNote(first, answer);
    if (note) sentences.push({ text: note, at: endedAt, tone: first.reply.is === 'rejected' ? 'fault' : 'neutral' });

    return {
      nodes: group.map(({ node }) => node),
      role: roleText(first),
      reply,
      hasFailed: isSkipped || (reply !== NOT_AWAITED && ['silent', 'timed-out', 'rejected'].includes(first.reply.is)),
      when: waits.length === 0 ? limit : `after ${rangeText(waits, timeSpanText)}`,
      sentences,
    };
  });
}

const FATES = { lost: 'is lost', discarded: 'was discarded', resurrected: 'is back, although it was deleted' };

const ownerText = ({ client }: Pick<Write, 'client'>): string =>
  client === undefined ? '' : `${clientText(client)}’s `;

function resultText({ acknowledgedBy, reported, isDuplicate }: Write): string {
  if (isDuplicate) return 'a duplicate of a write that succeeded';
  if (acknowledgedBy !== undefined) return `acknowledged by ${nodesText(acknowledgedBy) || 'a quorum'}`;
  return reported ? `did not succeed (${shortReason(reported)})` : 'not acknowledged to its client';
}

/** A context that omits an ancestor, as after a truncation, does not show what its client has seen. */
function contextText({ isBlind, omitsAncestor, unseen }: Write): string {
  if (isBlind) return 'without a context';
  return `${omitsAncestor ? 'with a context that lacks' : 'without having seen'} ${joinWithAnd(unseen.map(writeText))}`;
}

/** The quorum and failure of the headline's request are not repeated. */
function writeSentence(write: Write, { request: summary, unlisted }: Answer): Sentence {
  const asked = summary?.request;
  const { version, request, coordinator, at, quorum, acknowledgedBy, unseen, stamp, fate, storedOn } = write;
  const skew = stamp?.skewMs ? ` (${skewText({ node: coordinator, ms: stamp.skewMs })})` : '';
  const parts = [
    `${ownerText(write)}${version.digest === undefined ? `delete ${request}` : `put ${request} of ${version.text}`} at ${momentText(at)} on ${coordinator}`,
    request !== asked && quorum && quorumText(quorum),
    request !== firstAttemptOf(request) && 'a retry',
    write.isLate && 'after its client had given up',
    (unseen.length > 0 || (write.isBlind && unlisted > 0)) && contextText(write),
    stamp && `timestamp ${momentText(Math.round(1000 * stamp.ms))}${skew}`,
    (request !== asked || acknowledgedBy) && resultText(write),
  ];
  const sentences = [
    `${parts.filter(Boolean).join(', ')}.`,
    storedOn.length > 0 && `It was not rolled back, and is stored on ${nodesText(storedOn)}.`,
    fate && `It ${FATES[fate]}.`,
  ];
  return { text: sentences.filter(Boolean).join(' '), at, tone: 'plain' };
}

function rejectedSentences({ rejected, at }: Answer): readonly Sentence[] {
  if (rejected.length === 0) return [];

  const text =
    rejected.length === 1
      ? `Its only write, ${rejected[0]}, did not succeed.`
      : `None of its writes succeeded. The last was ${rejected.at(-1)}.`;
  return [{ text, at, tone: 'plain' }];
}

function loadSentence({
  load,
  perSecond,
  clients = 0,
  keys,
  prefix,
  skew,
  reads,
  timeoutMs,
  retries,
  at,
}: Load): Sentence {
  const rate = perSecond === undefined ? countText(clients, 'client') : `${perSecond} operations per second`;
  const spread = skew === 'zipf' ? `${keys} keys, of which ${prefix}1 is the hottest` : `${keys} keys`;
  const parts = [
    `${load} runs since ${momentText(at)}: ${rate} on ${keys === 1 ? `the one key ${prefix}1` : spread}`,
    `${percentText(reads)} reads`,
    timeoutMs && `a client timeout of ${timeSpanText(1000 * timeoutMs)}`,
    retries && `up to ${countText(retries, 'retry', 'retries')}`,
  ];
  return { text: `${parts.filter(Boolean).join(', ')}.`, at, tone: 'plain' };
}

/** `returned` is undefined for a write. */
function surpriseText(write: string, fate: keyof typeof FATES, returned: string | undefined): string {
  if (fate === 'resurrected' && returned === undefined) return `, but was later undone: ${write} is back`;
  if (write !== returned) return `, but ${write} ${FATES[fate]}`;
  return fate === 'resurrected' ? ', although it was deleted' : `, but another put of ${write} ${FATES[fate]}`;
}

/** A cp read that fails in its write-back counts the replicas that have the newest version, and not all responses. */
function failureText(reported: NonNullable<RequestSummary['reported']>, rows: readonly Row[]): string | undefined {
  const reason = shortReason(reported);
  const isInWriteBack = rows.some(({ clauses }) => clauses.some((clause) => subjectOf(clause) === 'not-written-back'));
  return isInWriteBack ? reason.replace('replicas answered', 'replicas confirmed the newest version') : reason;
}

function headlineOf({
  key,
  at,
  request: summary,
  values,
  restored,
  writes,
  rows,
}: Answer): Pick<AnswerText, 'headline' | 'facts' | 'outcome' | 'reference'> {
  const result = values.length === 0 ? 'no value' : versionsText(values);
  if (summary === undefined)
    return {
      headline: `${key} has ${result} at ${momentText(at)}`,
      facts: '',
      outcome: `${key} has ${result}.`,
      reference: `At ${momentText(at)}`,
    };

  const { request, op, via, quorum, outcome, tookUs, reported, missed, survivors, undeleted } = summary;
  const { fate, version } = fatedWrites({ request: summary, writes, values })[0] ?? {};
  const { earlier: read } = missed ?? {};
  const earlier = read
    ? `, which get ${read.request}${read.via ? ` via ${read.via}` : ''} had returned at ${momentText(read.at)}`
    : '';
  const left = survivors.filter(({ digest }) => digest !== undefined);
  const survival = left.length > 0 ? `, but ${versionsText(left)} ${agree(left, 'survives', 'survive')}` : '';
  const which = undeleted.length === values.length ? 'which' : `of which ${versionsText(undeleted)}`;
  const undeletion = undeleted.length > 0 ? `, ${which} survived a delete` : undefined;
  const restoration =
    restored && `, in which the removed ${itemsText(restored.items)} ${agree(restored.items, 'is', 'are')} back`;
  const hasTombstone = summary.hasSiblings && (values.length === 1 || (survivors.length > 0 && left.length === 0));
  const surprise =
    fate && version
      ? surpriseText(writeText(version), fate, op === 'get' ? result : undefined)
      : (restoration ?? undeletion ?? (hasTombstone ? ', with a tombstone as its sibling' : survival));
  const miss = missed?.isRight
    ? ', which is right, although no responder had the tombstone'
    : missed && `, and missed ${writeText(missed.version)}`;
  const reason = reported && failureText(reported, rows);
  const ending = {
    ok: `${op === 'get' ? `returned ${result}` : 'succeeded'}${miss ?? surprise}`,
    failed: `${OUTCOME_WORDS.failed.label}: ${reason}`,
    unknown: `${OUTCOME_WORDS.unknown.verb}: ${reason}`,
    abandoned: 'had no response when its client gave up',
    unanswered: 'has had no response',
  }[outcome];

  const facts = [
    quorum && quorumText(quorum),
    via && `via ${via}`,
    `sent at ${momentText(at - tookUs)}`,
    `took ${timeSpanText(tookUs)}`,
  ]
    .filter(Boolean)
    .join(', ');
  return {
    headline: `${ownerText(summary)}${op} ${request} of ${key} ${ending}${earlier}`,
    facts,
    outcome: `The ${op} ${ending}${read ? ', which an earlier get had returned' : ''}.`,
    reference: `${ownerText(summary)}${op} ${request} of ${key} (${facts})${read ? `, after get ${read.request} at ${momentText(read.at)}` : ''}`,
  };
}

const GAPS = {
  dropped: 'The trace does not go back to every write of this key, so earlier events are missing.',
  untraced: 'A load on this key was not fully traced, so some of its writes are missing.',
};

export function answerText(answer: Answer): AnswerText {
  const { request, writes, loads } = answer;
  const gist = hasAnomaly(answer) ? diagnosisText(diagnose(answer), answer) : '';
  const waits = request?.outcome === 'ok' ? waitSentences(answer, request) : [];
  const gaps = [
    answer.unlisted > 0 && `${countText(answer.unlisted, 'earlier write is', 'earlier writes are')} not listed.`,
    answer.gap && GAPS[answer.gap],
  ];

  return {
    ...headlineOf(answer),
    opening: gist || waits.join(' '),
    gist,
    writes: [
      ...writes.map((write) => writeSentence(write, answer)),
      ...rejectedSentences(answer),
      ...loads.map(loadSentence),
    ],
    rows: joinRows(answer),
    gap: gaps.filter(Boolean).join(' ') || undefined,
  };
}

/** Words the answer to "why was it slow?", which leaves out the key's versions. */
export function latencyText(answer: Answer): AnswerText {
  if (answer.request?.outcome !== 'ok') return answerText(answer);

  const isAboutVersions = (clause: Clause) => 'version' in clause || 'versions' in clause;
  const rows = answer.rows.map((row) => ({ ...row, clauses: row.clauses.filter((each) => !isAboutVersions(each)) }));
  const [outcome = `The ${answer.request.op} succeeded.`, opening = ''] = waitSentences(answer, answer.request);
  return { ...answerText({ ...answer, rows, unlisted: 0 }), outcome, opening, writes: answer.loads.map(loadSentence) };
}

/** Pads the cells so that they form columns. */
function tableLines(cells: readonly (readonly string[])[]): readonly string[] {
  const widths = cells[0]?.map((_, column) => Math.max(...cells.map((row) => row[column]?.length ?? 0)));
  return cells.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths?.[column] ?? 0))
      .join('  ')
      .trimEnd(),
  );
}

/** Returns the answer as lines of plain text. `summary` goes under its headline, in place of the cause alone. */
export function answerLines(answer: Answer, summary?: readonly string[]): readonly string[] {
  const { outcome, opening, gist, reference, writes, rows, gap } = answerText(answer);
  const cells = rows.map(({ nodes, role, reply, when, sentences }) => [
    `${nodes.join(' ')}${role && ` (${role})`}`,
    `${reply} ${when}`.trim(),
    sentences.map(({ text }) => text).join(' '),
  ]);

  return [
    outcome,
    summary ?? (gist ? `Cause: ${gist}` : opening || []),
    '',
    `${reference}:`,
    tableLines(cells),
    writes.map(({ text }) => text),
    gap ?? [],
  ].flat();
}
