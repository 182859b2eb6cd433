// Follows the caption: decides what it puts on display in place of the selection, and in which view.
import { shallow } from 'zustand/shallow';
import { parseMechanism, parseStage } from '../../base/view-names';
import { hasTraffic } from '../../trace/facts/request-progress';
import type { Subject } from '../state/story-store';
import { figureOfCaption } from './figure';
import type { Effect } from './messages';
import type { Caption, Choices, Focus, Following, Now } from './playback';

const seenIn = ({ current }: Caption, { choices }: Following, { page }: Now): NonNullable<Focus['seen']> => ({
  ...choices,
  keptFigure: choices.keptFigure,
  stage: page.stage,
  captionId: current?.id,
  isLive: page.position === 'live',
});

/** Whether `follow` has anything to do. */
export const isOutdated = (focus: Focus, caption: Caption, following: Following, now: Now): boolean =>
  !shallow(focus.seen, seenIn(caption, following, now));

/** Lets the user's new choice take the place of the caption's, until the next caption. */
export function release(focus: Focus, fields: readonly (keyof Subject)[], { trace }: Now): Focus {
  const kept = Object.entries(focus.subject).filter(([field]) => !fields.some((each) => each === field));
  const subject = kept.length < Object.keys(focus.subject).length ? Object.fromEntries(kept) : focus.subject;
  return { ...focus, subject, ...(fields.includes('key') && { typedKey: undefined, selectedAt: trace.length }) };
}

export function follow(before: Focus, caption: Caption, following: Following, now: Now) {
  const seen = seenIn(caption, following, now);
  const last = before.seen ?? seen;
  const effects: Effect[] = [];
  // Slides are drawn behind their dialog, and leave the page as they found it.
  if (seen.isSharing) return { focus: { ...before, seen }, effects };

  let focus = noteChoices({ ...before, seen }, last, following, now);
  const hasOtherView = seen.stage !== last.stage;
  if (hasOtherView) focus = release(focus, ['node', 'peer', 'range', 'pair', 'request'], now);

  const hasOtherFigure = seen.keptFigure !== last.keptFigure;
  const leavesRecording =
    ((hasOtherView || hasOtherFigure) && !seen.isLive) ||
    (seen.merkle !== last.merkle && seen.merkle?.round !== undefined);
  if (leavesRecording) effects.push({ kind: 'LeaveRecording' });

  // A branch inherits its parent's selection, which may be the key of a write that the branch lacks.
  if (before.seen === undefined ? !following.isBranch : seen.isLive && !last.isLive)
    focus = { ...focus, selectedAt: now.trace.length };

  // What the user selects together with a moment takes precedence over that moment's caption.
  const isNew = before.seen === undefined || seen.captionId !== last.captionId || seen.isLive !== last.isLive;
  const opensRequest = hasOtherView && now.story?.views.rulesOf(seen.stage).pictureOf === 'request';
  if (isNew && !hasSelected(seen, last) && !opensRequest && !seen.isExplaining) {
    const source = leavesRecording ? { ...following, recordedView: undefined } : following;
    const { stage, keptFigure, ...shown } = pictureOf(focus, caption, source, seen.isLive && last.isLive, now);
    focus = { ...focus, ...shown, recalled: undefined, seen: { ...seen, stage, keptFigure } };
    if (stage !== seen.stage || keptFigure !== seen.keptFigure) effects.push({ kind: 'OpenView', stage, keptFigure });
  } else if (isNew || hasOtherView || seen.request !== last.request)
    focus = { ...focus, recalled: recall(caption, seen, now) };

  return { focus: withFigure(focus, caption, now), effects };
}

/** A typed key that has no version yet can show only where it belongs. */
export function withFigure(focus: Focus, { current }: Caption, { story, trace }: Now): Focus {
  if (focus.seen?.isFigureHeld) return focus;

  const isNewKey = focus.typedKey !== undefined && !trace.latest().versions.has(focus.typedKey);
  return { ...focus, figure: isNewKey ? 'ring' : figureOfCaption(current, story?.beats ?? []) };
}

const hasSelected = (choices: Choices, last: Choices): boolean =>
  choices.key !== last.key || (choices.request ?? last.request) !== last.request;

function noteChoices(before: Focus, last: Choices, { choices, followsKeys }: Following, now: Now): Focus {
  const isChosen = (view: 'gossip' | 'merkle') => choices[view] !== last[view] && choices[view] !== undefined;

  let focus = before;
  if (followsKeys && choices.formKey !== last.formKey) focus = { ...focus, waitingKey: choices.formKey };
  if (choices.node !== last.node || isChosen('gossip')) focus = release(focus, ['node', 'peer'], now);
  if (isChosen('merkle')) focus = release(focus, ['range', 'pair'], now);
  if (!hasSelected(choices, last)) return focus;
  return { ...release(focus, ['key', 'range', 'pair', 'request'], now), waitingKey: undefined };
}

/** `staysLive` is false after a jump. */
function pictureOf(focus: Focus, { current }: Caption, following: Following, staysLive: boolean, now: Now) {
  const { choices, shared, followsKeys } = following;
  const { position, stage } = now.page;
  const beats = now.story?.beats ?? [];
  const isLive = position === 'live';
  const caption = isLive ? current : (current ?? beats[0]);

  const isSharedMoment = !isLive && position.at === shared?.at && position.playing !== true;
  const isRecorded = shared !== undefined && !staysLive && !isSharedMoment;
  const recorded = caption !== undefined && isRecorded ? following.recordedView?.(caption) : undefined;
  const view = { ...(recorded ?? { stage, node: choices.node }), isRecorded };

  // Without a selection, each view finds a key by itself. A program that drives the clock keeps the selection.
  const isOwn = isLive ? now.status.transport !== 'on-demand' && !hasTraffic(now.trace.latest()) : !isSharedMoment;
  const takesKey = followsKeys && (isRecorded || (isOwn && choices.key !== undefined));
  const from = isLive && !isRecorded ? focus.selectedAt : Number.NEGATIVE_INFINITY;
  const named = takesKey ? beats.filter(({ index }) => index > from) : [];

  const { key, ...rest } = (caption && now.story?.views.subjectOfCaption(caption, named, view)) ?? {};
  const subject = named.length > 0 && key !== undefined && (caption?.index ?? 0) > from ? { key, ...rest } : rest;
  return {
    stage: parseStage(view.stage) ?? 'ring',
    keptFigure: recorded === undefined ? choices.keptFigure : parseMechanism(recorded.figure),
    subject: shallow(subject, focus.subject) ? focus.subject : subject,
    typedKey: caption?.key === undefined && isLive ? focus.typedKey : undefined,
  };
}

/** A view of one request gets the last caption of the selected request back. */
function recall({ current }: Caption, { request }: Choices, { page, story }: Now): Focus['recalled'] {
  if (story?.views.rulesOf(page.stage).pictureOf !== 'request' || request === undefined || request === current?.request)
    return undefined;

  return { caption: story?.beats.findLast((beat) => beat.request === request && beat.index <= (current?.index ?? 0)) };
}

/** A typed key appears once no request is being narrated. Returns when that is, or undefined if it is not yet known. */
export function typedKeyDueMs({ waitingKey }: Focus, { current, readAtMs }: Caption, now: Now): number | undefined {
  if (waitingKey === undefined || now.page.position !== 'live') return undefined;

  const request = current?.request && now.trace.latest().requests.recent.get(current.request);
  if (!request) return now.ms;
  return request.outcome === 'running' || now.story?.beats.at(-1)?.id !== current?.id ? undefined : readAtMs;
}
