// Follows the caption and the user's choices. It decides the view, and the key, the request and the figure that the whole
// screen shows.
import { shallow } from 'zustand/shallow';
import type { RequestId } from '../../base/ids';
import { isLoadRequest } from '../../base/load-request-ids';
import { parseMechanism, parseStage } from '../../base/view-names';
import { keyStateOf } from '../../trace/facts/replicas';
import { keyHeadlineText } from '../../trace/headlines/key-headline';
import { type Beat, keyNamedBy } from '../../trace/story/beat';
import { isBadNews } from '../../trace/story/step-kinds';
import { viewAt } from '../state/view-at';
import { figureOfCaption } from './figure';
import type { Effect } from './messages';
import type { Caption, Choices, Focus, Following, Now, Subject } from './playback';
import { subjectIn } from './subject';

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
export function release(focus: Focus, fields: readonly (keyof Subject)[]): Focus {
  const kept = Object.entries(focus.named).filter(([field]) => !fields.some((each) => each === field));
  return kept.length < Object.keys(focus.named).length ? { ...focus, named: Object.fromEntries(kept) } : focus;
}

/** Shows a key that the user has selected or typed, until their next request or move through the story. */
function chooseKey(focus: Focus, key: string, { trace }: Now): Focus {
  const { range, pair, ...kept } = focus.named;
  // If the key was on display without being named, the caption has no change to report.
  const isOnDisplay = focus.named.key === undefined && key === focus.subject?.key;
  const keyAtCaption = isOnDisplay ? key : focus.keyAtCaption;
  return { ...focus, named: { ...kept, key }, choice: { key, index: trace.length }, keyAtCaption, recalled: undefined };
}

export function follow(before: Focus, caption: Caption, following: Following, now: Now) {
  const seen = seenIn(caption, following, now);
  const last = before.seen ?? seen;
  const effects: Effect[] = [];
  // Slides are drawn behind their dialog, and leave the page as they found it.
  if (seen.isSharing) return { focus: { ...before, seen }, effects };

  let focus = noteChoices({ ...before, seen }, last, following, now);
  const hasOtherView = seen.stage !== last.stage;
  if (hasOtherView) focus = release(focus, ['node', 'peer', 'range', 'pair']);

  const hasOtherFigure = seen.keptFigure !== last.keptFigure;
  const leavesRecording =
    ((hasOtherView || hasOtherFigure) && !seen.isLive) ||
    (seen.merkle !== last.merkle && seen.merkle?.round !== undefined);
  if (leavesRecording) effects.push({ kind: 'LeaveRecording' });

  // A branch inherits its parent's selection, which may be the key of a write that the branch lacks.
  if (before.seen === undefined && !following.isBranch && seen.key !== undefined)
    focus = chooseKey(focus, seen.key, now);

  // What the user selects together with a moment takes precedence over that moment's caption.
  const isNew = before.seen === undefined || seen.captionId !== last.captionId || seen.isLive !== last.isLive;
  const opensRequest = hasOtherView && now.story?.views.rulesOf(seen.stage).pictureOf === 'request';
  const keepsChoice = hasSelected(seen, last) || (opensRequest && seen.request !== undefined) || seen.isExplaining;
  if (isNew && !keepsChoice) {
    const source = leavesRecording ? { ...following, recordedView: undefined } : following;
    const { stage, keptFigure, named } = pictureOf(focus, caption, source, seen.isLive && last.isLive, now);
    const choice = seen.isLive || isSharedMoment(following, now) ? focus.choice : undefined;
    focus = { ...focus, named, choice, recalled: undefined, seen: { ...seen, stage, keptFigure } };
    if (stage !== seen.stage || keptFigure !== seen.keptFigure) effects.push({ kind: 'OpenView', stage, keptFigure });
  } else if (isNew || hasOtherView || seen.request !== last.request) focus = recall(focus, caption, seen, now);

  if (isNew) focus = { ...focus, keyAtCaption: focus.named.key };
  return { focus: withFigure(withSubject(focus, caption, now), caption, now), effects };
}

/** Completes what has been named. The cluster can change the result without a new caption or choice. */
export function withSubject(focus: Focus, { current }: Caption, now: Now): Focus {
  const { named, recalled, seen, subject: previous } = focus;
  if (seen === undefined || seen.isSharing) return focus;

  const view = viewAt(now, now.page.position);
  const captionKey = (current && keyNamedBy(current)) ?? focus.keyAtCaption;
  const otherKey = recalled === undefined && named.key !== captionKey ? named.key : undefined;
  const keyCaption = otherKey === undefined ? undefined : keyHeadlineText(view, otherKey);

  const caption = recalled === undefined && otherKey === undefined ? current : undefined;
  const formKey = seen.stage === 'ring' ? seen.formKey : undefined;
  const sources = { key: named.key, caption, selectedRequest: seen.request, formKey, previous };
  const subject = { ...named, ...subjectIn(view, sources) };
  const isSame = shallow(subject, previous);
  if (isSame && keyCaption === focus.keyCaption) return focus;
  return { ...focus, subject: isSame ? previous : subject, keyCaption };
}

/** A key that takes the caption's place shows its conflict, or else where it belongs. */
function withFigure(focus: Focus, { current }: Caption, now: Now): Focus {
  const { seen, keyCaption, named } = focus;
  if (seen?.isFigureHeld) return focus;
  if (keyCaption === undefined) return { ...focus, figure: figureOfCaption(current, now.story?.beats ?? []) };

  const { siblings } = keyStateOf(viewAt(now, now.page.position), named.key ?? '');
  return { ...focus, figure: siblings.length > 1 ? 'versions' : 'ring' };
}

/** Clearing the selection is no choice, and changes nothing. */
const hasSelected = (choices: Choices, last: Choices): boolean =>
  (choices.key ?? last.key) !== last.key || (choices.request ?? last.request) !== last.request;

const keyOfRequest = (id: RequestId | undefined, now: Now): string | undefined =>
  id && viewAt(now, now.page.position).requests.recent.get(id)?.key;

function noteChoices(before: Focus, last: Choices, { choices, followsKeys }: Following, now: Now): Focus {
  const isChosen = (view: 'gossip' | 'merkle') => choices[view] !== last[view] && choices[view] !== undefined;

  let focus = before;
  const { formKey, isFormFocused } = choices;
  const turnsToForm = formKey !== last.formKey || (isFormFocused && !last.isFormFocused);
  if (followsKeys && turnsToForm && formKey && now.page.position === 'live') focus = chooseKey(focus, formKey, now);
  if (choices.node !== last.node || isChosen('gossip')) focus = release(focus, ['node', 'peer']);
  if (isChosen('merkle')) focus = release(focus, ['range', 'pair']);
  if (choices.keyChoices !== last.keyChoices && choices.key !== undefined) return chooseKey(focus, choices.key, now);
  if (!hasSelected(choices, last)) return focus;

  // A mark in the plot of the traffic has its own card, and leaves the key alone.
  const { request } = choices;
  const requested = request === undefined || isLoadRequest(request) ? undefined : keyOfRequest(request, now);
  const key = choices.key === last.key ? requested : (choices.key ?? requested);
  return key === undefined ? focus : chooseKey(focus, key, now);
}

const isSharedMoment = ({ shared }: Following, { page: { position } }: Now): boolean =>
  position !== 'live' && position.at === shared?.at && position.playing !== true;

/** `staysLive` is false after a jump. */
function pictureOf({ choice }: Focus, shown: Caption, following: Following, staysLive: boolean, now: Now) {
  const { choices, shared, followsKeys } = following;
  const { position, stage } = now.page;
  const beats = now.story?.beats ?? [];
  const isLive = position === 'live';
  const caption = isLive ? shown.current : (shown.current ?? beats[0]);

  const isRecorded = shared !== undefined && !staysLive && !isSharedMoment(following, now);
  const recorded = caption !== undefined && isRecorded ? following.recordedView?.(caption) : undefined;
  const view = { ...(recorded ?? { stage, node: choices.node }), isRecorded };

  // The user's key outranks the captions that they had seen before they chose it.
  const isPast = !isLive && !isSharedMoment(following, now);
  const outranksChoice = ({ index }: Beat) =>
    choice === undefined || isRecorded || isPast || (isLive && index > choice.index);

  const earlier = followsKeys ? beats.filter(outranksChoice) : [];
  const { key, ...rest } = (caption && now.story?.views.subjectOfCaption(caption, earlier, view)) ?? {};
  const held = isLive && followsKeys && !isRecorded ? heldKey(choice, shown, choices, now) : undefined;
  const taken =
    caption !== undefined && (outranksChoice(caption) || isOvertakenBadNews(shown, choice)) ? key : undefined;
  return {
    stage: parseStage(view.stage) ?? 'ring',
    keptFigure: recorded === undefined ? choices.keptFigure : parseMechanism(recorded.figure),
    named: { ...rest, key: held ?? taken ?? choice?.key ?? choices.key },
  };
}

/** Such a caption keeps its moment, although the next action has already chosen its own key. */
const isOvertakenBadNews = ({ current, overtakenIndex }: Caption, choice: Focus['choice']): boolean =>
  current !== undefined && isBadNews(current) && Math.max(current.index, choice?.index ?? 0) <= overtakenIndex;

/**
 * Returns the key that stays on display in the live lab, whatever the caption is about: the one that the user chose, or
 * that of a request which has been sent since. While the form is in use, not even such a request takes the screen.
 */
function heldKey(choice: Focus['choice'], shown: Caption, choices: Choices, { page, story }: Now): string | undefined {
  const { current } = shown;
  // A view that narrates its own mechanism has to draw the key of each step.
  if (current === undefined || current.topic === story?.views.rulesOf(page.stage).mechanism) return undefined;
  if (choices.isFormFocused || choices.hasUnsentText) return choice?.key ?? (choices.formKey || undefined);
  if (choice === undefined || isOvertakenBadNews(shown, choice)) return undefined;

  const ofRequests = (story?.beats ?? []).filter(({ topic, index }) => topic === 'request' && index <= current.index);
  const earlier = new Set(ofRequests.filter(({ index }) => index <= choice.index).map(({ request }) => request));
  const latest = ofRequests.findLast(({ request }) => request && !earlier.has(request) && !isLoadRequest(request));
  return latest?.key ?? choice.key;
}

/** A view of one request gets the key and the last caption of the selected request back. */
function recall(focus: Focus, { current }: Caption, { request }: Choices, now: Now): Focus {
  const { page, story } = now;
  const key = story?.views.rulesOf(page.stage).pictureOf === 'request' ? keyOfRequest(request, now) : undefined;
  if (key === undefined) return { ...focus, recalled: undefined };

  const chosen = chooseKey(focus, key, now);
  if (request === current?.request) return chosen;

  const caption = story?.beats.findLast((beat) => beat.request === request && beat.index <= (current?.index ?? 0));
  return { ...chosen, recalled: { caption } };
}
