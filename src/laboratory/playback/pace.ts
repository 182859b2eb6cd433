// Decides how fast a running clock goes: slowly enough for each caption, and quickly while an action waits.

import { isAutoSpeed, messageSecondsOf } from '#simulator/lab/playback/replay-pace.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { changesFaults } from '#simulator/trace/facts/faults.ts';
import { MAX_REPAIR_US } from '#simulator/trace/facts/pending-repair.ts';
import { hasTraffic, isUnderWay, requestsUnderWay } from '#simulator/trace/facts/request-progress.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';
import { unreadBeats } from './caption';
import { followMessages, shareOfTime } from './caption-time';
import { type Narration, NOT_FOLLOWING, type Now, type Pace, type Playback, type Wait } from './playback';

/** Events that start no beat, so playback need not stop for them. Gossip starts beats only in its own view. */
const QUIET_KINDS = [
  'MessageSent',
  'MessageDelivered',
  'LogAppended',
  'ReadServed',
  'AntiEntropyStarted',
  'UtilisationReported',
] as const;
const QUIET_AND_GOSSIP_KINDS = [...QUIET_KINDS, 'HeartbeatRaised', 'MembershipMerged'] as const;
const FOLLOWED_TOPICS: readonly Beat['topic'][] = ['request', 'hint', 'read-repair'];

/** In a larger cluster, stopping after single events would slow playback too much. */
const MAX_NODES_WITH_STOPS = 12;
/** More unanswered requests than this are a crowd, for which the clock does not slow. */
const MAX_PACED_REQUESTS = 3;
/** For this long after a fault or its repair, its effects are awaited at `QUIET_PACE`. */
const AFTERMATH_US = 15_000_000;
const QUIET_PACE = 1;
/** The pace while a request has only its deadline left to wait for. */
const DEADLINE_PACE = 0.4;
/** A fault that has stood for this long no longer speeds up the clock. */
const SETTLED_US = 120_000_000;
/** The wall-clock time in which a hurrying lab covers a request's timeout, or the longest wait for a repair. */
const HURRY_MS = { request: 100, repair: 750 };
/** The clock stands still, at most for this long, while an action waits for a call that takes no lab time. */
const MAX_CALL_MS = 2000;
/** Extends a hold, so that the lab cannot run on before the page's next decision reaches it. */
const HOLD_MARGIN_MS = 300;

const passingKinds = ({ page, story }: Now): readonly LabEvent['kind'][] =>
  story?.views.rulesOf(page.stage).mechanism === 'gossip' ? QUIET_KINDS : QUIET_AND_GOSSIP_KINDS;

export const markSeen = (pace: Pace, { trace }: Now): Pace => ({
  ...pace,
  seen: { at: trace.lastAt, length: trace.length },
});

export function noteEvents({ pace, queue }: Playback, events: readonly LabEvent[], now: Now): Pace {
  const isByUser = queue.actions.some(({ id }) => id !== undefined);
  let { faultAt, programRequests } = pace;
  for (const event of events) {
    if (changesFaults(event)) faultAt = event.at;
    else if (event.kind === 'RequestReceived' && !isByUser)
      programRequests = [...programRequests.slice(-1), event.request];
  }

  const passes = passingKinds(now);
  const noted = { ...pace, faultAt, programRequests };
  return events.every(({ kind }) => passes.includes(kind)) ? noted : markSeen(noted, now);
}

/** Whether the clock waits for the captions. A program's awaited calls and crowds of requests are not slowed. */
export function isPaced({ programRequests }: Pace, { status, trace, page, story }: Now): boolean {
  if (story === undefined || page.position !== 'live' || page.isTabHidden || page.isCovered) return false;
  if (!isAutoSpeed(status.speed) || status.transport === 'on-demand' || page.isInOtherTab) return false;

  const view = trace.latest();
  if (hasTraffic(view)) return false;
  const unanswered = requestsUnderWay(view, status.now).filter(({ outcome }) => outcome === 'running');
  return (
    unanswered.length <= MAX_PACED_REQUESTS && !unanswered.some(({ request }) => programRequests.includes(request))
  );
}

export function followBeat(pace: Pace, beat: CaptionedBeat, { trace, status }: Now): Pace {
  return { ...pace, follow: followMessages(beat, trace, messageSecondsOf(status.speed)) ?? pace.follow };
}

/** The picture plays the messages of a request, a hint or a read repair, even if no caption describes them. */
export function followLatestStep({ pace, caption }: Playback, now: Now): Pace {
  const step = now.story?.steps.findLast(({ messages }) => messages.length > 0);
  if (step === undefined || step.at <= pace.followedAt || step.index <= caption.overtakenIndex) return pace;

  const isFollowed =
    FOLLOWED_TOPICS.includes(step.topic) &&
    step.kind !== 'hint-retried' &&
    now.story?.views.rulesOf(now.page.stage).narrates?.(step, true) !== false;
  const isRepeat = caption.current?.isRepeat; // the step is seen under this caption
  return { ...(isFollowed ? followBeat(pace, { ...step, isRepeat }, now) : pace), followedAt: step.at };
}

/** Leaves the clock at the chosen speed. */
const unpaced = ({ seen, faultAt }: Pace, { status, trace }: Now): Narration => ({
  seenAt: seen.at,
  passes: undefined,
  holdMs: 0,
  glides: true,
  follow: NOT_FOLLOWING,
  minPace: 0,
  isSettled: status.now - faultAt >= SETTLED_US && !hasTraffic(trace.latest()),
});

function withStops(pace: Pace, now: Now): Narration {
  const view = now.trace.latest();
  const hasStops = (view.cluster.settings?.nodes.length ?? 0) <= MAX_NODES_WITH_STOPS && !hasTraffic(view);
  return { ...unpaced(pace, now), passes: hasStops ? passingKinds(now) : undefined };
}

/** Returns undefined if the conductor needs no instruction. */
export function plainNarration(pace: Pace, now: Now): Narration | undefined {
  if (!isAutoSpeed(now.status.speed) || now.status.transport === 'on-demand') return undefined;

  const narration = unpaced(pace, now);
  return narration.isSettled ? { ...narration, seenAt: pace.faultAt } : undefined;
}

export function hurriedNarration(pace: Pace, { action, after }: Wait, now: Now): Narration {
  const narration = { ...withStops(pace, now), hurries: true, waitingId: action.id };
  if (after === 'repair') return { ...narration, minPace: MAX_REPAIR_US / 1000 / HURRY_MS.repair };

  // The lab may be done with a request before the call that sent it has returned.
  const view = now.trace.latest();
  const request = after.request && view.requests.recent.get(after.request);
  const isOver = request !== undefined && !isUnderWay(view, request, now.status.now);
  if (after.kind === 'change' || isOver) return { ...narration, holdMs: MAX_CALL_MS, glides: false };

  const timeoutMs = view.cluster.settings?.requestTimeoutMs ?? 0;
  return { ...narration, minPace: timeoutMs / HURRY_MS.request };
}

/** `endsInPause` is set if the clock is to stop once the caption has been read. */
export function pacedNarration(playback: Playback, endsInPause: boolean, now: Now): Narration {
  const { caption, pace } = playback;
  const narration = withStops(pace, now);
  const hasUnread = unreadBeats(caption, now).length > 0;
  const { status, trace } = now;
  const isFollowing = status.now < pace.follow.until || requestsUnderWay(trace.latest(), status.now).length > 0;

  // Without stops, a caption that held the clock would freeze an epidemic just after the moment that it describes.
  const leftMs = caption.current?.kind === 'news-spreading' ? 0 : Math.max(0, caption.readAtMs - now.ms);
  return {
    ...narration,
    holdMs: leftMs + (hasUnread || endsInPause ? HOLD_MARGIN_MS : 0),
    glides: !hasUnread,
    follow: pace.follow,
    speedUp: isFollowing ? 1 / shareOfTime(caption.current ?? {}) : 1,
    minPace: narration.passes === undefined ? 0 : quietPace(playback, now),
  };
}

/** The least pace between two beats. It is 0 if the plain `auto` speed is fast enough. */
function quietPace({ clock }: Playback, { story, status, trace }: Now): number {
  const step = story?.steps.at(-1);
  if (requestsUnderWay(trace.latest(), status.now).length > 0)
    return step?.kind === 'timed-out' && step.messages.length === 0 ? DEADLINE_PACE : 0;

  const change = story?.beats.findLast(({ topic }) => topic === 'fault' || topic === 'ring');
  const isAftermath = change !== undefined && status.now - change.at < AFTERMATH_US;
  return isAftermath && clock.stopsAfter === undefined && clock.advancesTo === undefined ? QUIET_PACE : 0;
}
