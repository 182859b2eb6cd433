// Turns the beats of a run into its captions. Several stories can be in progress at once, such as two clients' puts in a
// recorded run. A caption then names the story that it is about.
import { getOrInsert } from '#base/collections.ts';
import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import type { TraceLog } from '#simulator/trace/log/trace-log.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';
import { keyMoments } from '#simulator/trace/story/key-moments.ts';
import { putValueIn } from '#simulator/trace/story/moment-text.ts';
import type { Statement } from '#simulator/trace/story/statements/statement.ts';
import { agree, clientText, nodesText } from '#simulator/trace/story/statements/wording.ts';
import type { RequestView } from '#simulator/trace/views/views.ts';
import { rulesOf } from '../views/view-table';
import { withHintDepartures } from './hint-departures';
import { TOPIC_TITLES } from './story-lines';

export type Depth = 'key-moments' | 'every-step';

type Requests = ReadonlyMap<RequestId, RequestView>;

/** `view` is the view on the stage. The result is in the order of lab time. */
export function captionsOf(
  beats: readonly Beat[],
  requests: Requests,
  view?: string,
  depth: Depth = 'key-moments',
  /** For a picture that plays. A hint then also gets a caption when it leaves. */
  trace?: TraceLog,
): readonly CaptionedBeat[] {
  const { mechanism } = rulesOf(view);
  const brief = mechanism === 'gossip' ? beats : withBriefDetection(beats);
  const steps = mechanism === 'anti-entropy' && depth === 'key-moments' ? withBriefWipes(brief) : brief;
  const byHand = [...requests.values()].filter(({ request }) => !isLoadRequest(request));
  if (depth === 'every-step') return withStoryNames(withoutAsides(steps, requests, byHand), requests, byHand);

  const moments = withoutCrashesOfWipes(keyMoments(steps, requests, mechanism));
  return withStoryNames(trace ? withHintDepartures(moments, steps, trace) : moments, requests, byHand);
}

/**
 * Narrates traffic by its totals, and leaves out the examples of all keys but the selected one. A period's caption
 * omits lost writes, so a loss keeps its caption, without its key.
 */
export function withTrafficTotals(
  beats: readonly CaptionedBeat[],
  selectedKey: string | undefined,
): readonly CaptionedBeat[] {
  return beats.flatMap((beat, position) => {
    // Live, only the last caption of an instant is seen, and that should be the totals.
    if (beat.kind === 'load-ended' && beats[position - 1]?.kind === 'traffic-period') return [];
    if (beat.topic !== 'traffic' || beat.key === undefined || beat.key === selectedKey) return beat;
    if (beat.statement.kind !== 'traffic-lost') return [];

    const fate = beat.statement.holders.length === 0 ? 'is lost' : 'has been discarded by a replica';
    return { ...beat, key: undefined, request: undefined, text: `An acknowledged write of the traffic ${fate}.` };
  });
}

/** A wipe is a crash, the loss of the disk and a restart, all in one instant. */
const isWipeFrom = (beats: readonly Beat[], start: number): boolean =>
  ['node-crashed', 'disk-wiped', 'node-restarted'].every((kind, i) => {
    const [first, beat] = [beats[start], beats[start + i]];
    return beat?.kind === kind && beat.at === first?.at && beat.nodes[0] === first.nodes[0];
  });

/** A picture that plays never shows a wiped node as down. */
const withoutCrashesOfWipes = (beats: readonly CaptionedBeat[]): readonly CaptionedBeat[] =>
  beats.filter((_, i) => !isWipeFrom(beats, i));

/** In the Merkle view, the user waits for the repair. */
function withBriefWipes(beats: readonly Beat[]): readonly Beat[] {
  return beats.flatMap((beat, i) => {
    if (isWipeFrom(beats, i) || isWipeFrom(beats, i - 1)) return [];
    if (!isWipeFrom(beats, i - 2)) return beat;
    return { ...beat, kind: 'disk-wiped', tone: 'failure', text: `${beat.nodes[0]} restarts with a wiped disk.` };
  });
}

/** Keeps one verdict for each fault, and one recovery for each repair. */
export function withBriefDetection(beats: readonly Beat[]): readonly Beat[] {
  const markedDown = new Set<NodeId | undefined>();
  let hasVerdict = false;
  let hasRecovery = false;

  const kept = beats.filter(({ kind, topic, tone, nodes: [, subject] }) => {
    if (topic === 'fault') {
      hasRecovery = false;
      hasVerdict &&= tone === 'success'; // a verdict that follows the repair is still about the same fault
    } else if (kind === 'marked-down') {
      markedDown.add(subject);
      if (hasVerdict) return false;
      hasVerdict = true;
      hasRecovery = false;
    } else if (kind === 'seen-up') {
      if (!markedDown.delete(subject) || hasRecovery) return false;
      hasVerdict = false;
      hasRecovery = true;
    }
    return kind !== 'node-suspected' && kind !== 'suspicion-confirmed';
  });
  return kept.map(withoutSuspicion);
}

/** A verdict's own sentence refers to the suspicion before it, which has no caption here. */
function withoutSuspicion(beat: Beat): Beat {
  if (beat.statement.kind !== 'marked-down') return beat;

  const { node, of, confirmers } = beat.statement;
  const witnesses = [...new Set([node, ...confirmers])];
  const silence = `${nodesText(witnesses)} no longer ${agree(witnesses, 'hears', 'hear')} from ${of}`;
  return { ...beat, text: `${silence}, so ${node} marks ${of} as down.` };
}

/** Steps that the next caption of their own story, or the picture, makes up for. */
const MINOR_STEPS: readonly Statement['kind'][] = [
  'read-sent',
  'write-acknowledged',
  'message-lost',
  'read-repair-sent',
  'hint-deleted',
  'log-replayed',
  'stream-started',
  'keys-sent',
];

/** Drops the beats that change no outcome, where they would interrupt another story, and repeated explanations. */
function withoutAsides(beats: readonly Beat[], requests: Requests, byHand: readonly RequestView[]): readonly Beat[] {
  const kept: Beat[] = [];
  const explained = new Set<string>();

  const isAside = ({ kind, statement, at, key, request }: Beat, previous: Beat): boolean => {
    if (kind === 'hint-retried' || kind === 'read-repair-stored') return isAnyRunning(byHand, at);
    if (statement.kind === 'siblings-explained') {
      const conflict = `${statement.later.id} ${statement.unseen.id} ${key}`;
      if (explained.has(conflict)) return true;
      explained.add(conflict);
    }
    if (previous.request === request) return false;

    const interrupted = previous.request && requests.get(previous.request);
    const isOwnResponse = statement.kind === 'read-answered' && statement.replica === statement.node;
    const isMinor = isOwnResponse || MINOR_STEPS.includes(statement.kind);
    if (isMinor && interrupted && isAnyRunning([interrupted], at)) return true;

    const { op, answeredAt = at } = (request && requests.get(request)) ?? {};
    return answeredAt < at && (kind === 'timed-out' || (kind === 'message-lost' && op === 'get'));
  };

  for (const beat of beats) if (!isAside(beat, kept.at(-1) ?? beat)) kept.push(beat);
  return kept;
}

const isAnyRunning = (requests: readonly RequestView[], at: LabTime): boolean =>
  requests.some(({ startedAt, answeredAt }) => startedAt < at && (answeredAt ?? at + 1) > at);

/** The sentences of these beats name their story themselves. */
const SELF_NAMING: readonly Statement['kind'][] = [
  'request-sent',
  'request-failed',
  'request-unknown',
  'write-interrupted',
  'write-replaces',
  'routine-write',
  'replica-repaired',
  'siblings-explained',
  'conflict-accepted',
  'changes-dropped',
  'place-searched',
  'tables-out-of-range',
];

/** A name depends only on what has happened by its beat, so that a replay has the captions of the live run. */
function withStoryNames(
  beats: readonly CaptionedBeat[],
  requests: Requests,
  byHand: readonly RequestView[],
): CaptionedBeat[] {
  const overlapping = new Map<RequestView, readonly RequestView[]>();
  const begun = new Set<RequestId>();
  const putValues = new Map<RequestId, string>();
  let uninterrupted: RequestId | undefined;

  const requestName = ({ at, kind }: Beat, own: RequestView): string | undefined => {
    const others = getOrInsert(overlapping, own, () =>
      byHand.filter((other) => other !== own && (other.closedAt ?? Number.POSITIVE_INFINITY) > own.startedAt),
    ).filter(({ startedAt }) => startedAt < at);
    if (others.length === 0 && uninterrupted === own.request) return undefined;

    const { client, op, startedAt } = own;
    const value = putValues.get(own.request);
    const isEarlier = others.some((other) => other.client === client && other.op === op && other.startedAt > startedAt);
    const hasValue = value !== undefined && (isEarlier || kind === 'write-succeeded');
    const what = hasValue ? `${op} of ${value}` : `${isEarlier ? 'earlier ' : ''}${op}`;
    return `${client === undefined ? 'The client' : clientText(client)}’s ${what}`;
  };

  return beats.map((beat) => {
    const { request, topic, kind, at } = beat;
    const own = request && requests.get(request);
    const value = putValueIn((beat.parts ?? [beat]).map(({ statement }) => statement));
    if (request !== undefined && value !== undefined) putValues.set(request, value);
    if (request !== undefined && !begun.has(request)) {
      begun.add(request);
      uninterrupted = request;
    } else if (request !== uninterrupted && (request !== undefined || !REQUEST_TOPICS.includes(topic)))
      uninterrupted = undefined;

    if (SELF_NAMING.includes(beat.statement.kind) || beat.form === 'sent' || beat.form === 'outcome') return beat;
    if (own !== undefined) return { ...beat, story: requestName(beat, own) };
    return kind === 'marked-down' || isAnyRunning(byHand, at) ? { ...beat, story: TOPIC_TITLES[topic] } : beat;
  });
}

/** A beat of these topics continues a request's story even if it names no request. */
const REQUEST_TOPICS: readonly Beat['topic'][] = ['request', 'read-repair'];
