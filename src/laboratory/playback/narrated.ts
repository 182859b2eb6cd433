// What the screen says and shows, as a pure function of the story, the playhead and the user's choices. No store holds
// the result, and nothing writes it back.

import { isLoadRequest } from '#base/load-request-ids.ts';
import { type Mechanism, parseMechanism, parseStage } from '#base/view-names.ts';
import type { ViewChange } from '#simulator/lab/runs/run-file.ts';
import { keyStateOf } from '#simulator/trace/facts/replicas.ts';
import { keyHeadlineText } from '#simulator/trace/headlines/key-headline.ts';
import { type Beat, keyNamedBy } from '#simulator/trace/story/beat.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';
import { isBadNews } from '#simulator/trace/story/step-kinds.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { figureOfCaption } from './figure';
import type { Choice, Choices, Playback, Subject } from './playback';
import { subjectIn } from './subject';

const NO_BEATS: readonly CaptionedBeat[] = [];

/** The story, the playhead with its caption, and the user's last choice. */
export type Narrative = Pick<Playback, 'story' | 'page' | 'caption' | 'steppedTo' | 'choice'>;

export type Narrated = ReturnType<typeof narrated>;

/**
 * `view` is the cluster at the playhead. `previous` matters only where nothing names a key or a request: the one that is
 * picked from the traffic then stays for as long as it can.
 */
export function narrated(narrative: Narrative, choices: Choices, view: ClusterView, previous?: Subject) {
  const { story, steppedTo } = narrative;
  const { current } = narrative.caption;
  const { stage, keptFigure } = viewOf(narrative, choices);
  const named = namedSubject(narrative, choices);

  const { request, step } = choices;
  const isReached = ({ index }: Beat) => index <= (current?.index ?? 0);

  // A view of one request gets the last caption of the selected request back.
  const hasRequest = request !== undefined && view.requests.recent.has(request);
  const isRecalled = hasRequest && request !== current?.request && drawsChosenRequest(narrative, choices);
  const recalled = isRecalled
    ? story?.beats.findLast((beat) => beat.request === request && isReached(beat))
    : undefined;
  const otherKey = displacingKey(narrative, choices, named);
  const caption = isRecalled || otherKey !== undefined ? undefined : current;

  const formKey = stage === 'ring' ? choices.formKey : undefined;
  const lastNarrated = step && story?.steps.findLast((beat) => beat.request && isReached(beat))?.request;
  const sources = { key: named.key, caption, selectedRequest: request, formKey, step, lastNarrated, previous };
  const subject: Subject = { node: choices.node, ...named, ...subjectIn(view, sources) };

  return {
    isNarrated: story !== undefined,
    beats: story?.beats ?? NO_BEATS,
    steps: story?.steps ?? NO_BEATS,
    outline: story?.outline ?? NO_BEATS,
    /** The beat at the playhead. */
    current,
    /** The beat that the stage describes. It is not `current` once the user has chosen another key or request. */
    caption: recalled ?? caption,
    isRecalled,
    /** Takes the caption's place on the stage, once the user has chosen another key. */
    keyCaption: otherKey === undefined ? undefined : keyHeadlineText(view, otherKey),
    steppedTo,
    subject,
    stage,
    keptFigure,
    /** The figure that is open in the Overview unless the user keeps another. */
    figure: step?.figure ?? choices.heldFigure ?? figureOf(narrative, otherKey, view),
  };
}

/** A key that takes the caption's place shows its conflict, or else where it belongs. */
function figureOf({ story, caption }: Narrative, otherKey: string | undefined, view: ClusterView): Mechanism {
  if (otherKey === undefined) return figureOfCaption(caption.current, story?.beats ?? NO_BEATS);
  return keyStateOf(view, otherKey).siblings.length > 1 ? 'versions' : 'ring';
}

/** Before the first caption, history has that caption's picture. */
const pictured = ({ story, page, caption }: Narrative): Beat | undefined =>
  caption.current ?? (page.position === 'live' ? undefined : story?.beats[0]);

/** Whether the playhead is in history. The moment at which a run was shared does not count, and has its author's choices. */
export const isInHistory = ({ story, page: { position } }: Narrative): boolean =>
  position !== 'live' && (position.at !== story?.following?.shared?.at || position.playing === true);

/** Returns the view in which the caption of a shared run was recorded, unless the user's own applies. */
export function recordedViewOf(narrative: Narrative): ViewChange | undefined {
  const caption = pictured(narrative);
  const isFollowed =
    narrative.choice.view === 'recorded' && (narrative.page.position === 'live' || isInHistory(narrative));
  return caption && isFollowed ? narrative.story?.following?.recordedView?.(caption) : undefined;
}

export type OpenStage = Pick<Choices, 'stage' | 'keptFigure'>;

export function viewOf(narrative: Narrative | undefined, { stage, keptFigure }: OpenStage): Required<OpenStage> {
  const recorded = narrative && recordedViewOf(narrative);
  if (recorded === undefined) return { stage, keptFigure };
  return { stage: parseStage(recorded.stage) ?? 'ring', keptFigure: parseMechanism(recorded.figure) };
}

/** A caption that names no key is about the one that it appeared with. */
export const captionKeyOf = ({ pinned }: Choice, named: Subject): string | undefined =>
  pinned === undefined ? named.key : pinned.captionKey;

const drawsChosenRequest = ({ story, choice: { pinned } }: Narrative, { stage, request }: Choices): boolean =>
  request !== undefined && request === pinned?.subject.request && story?.views.rulesOf(stage).pictureOf === 'request';

/** Returns the named key if it takes the place of a caption about another. */
export function displacingKey(narrative: Narrative, choices: Choices, named = namedSubject(narrative, choices)) {
  const { story, caption, choice } = narrative;
  if (story?.following === undefined || drawsChosenRequest(narrative, choices)) return undefined;

  const captionKey = (caption.current && keyNamedBy(caption.current)) ?? captionKeyOf(choice, named);
  return named.key === captionKey ? undefined : named.key;
}

/** Returns the part of the subject that the user or the caption names. */
export function namedSubject(narrative: Narrative, choices: Choices): Subject {
  const { story, choice } = narrative;
  const { held, pinned } = choice;
  if (story?.following === undefined) return { key: choices.key };
  if (pinned !== undefined) return pinned.subject;

  const caption = pictured(narrative);
  const { shared, followsKeys } = story.following;
  const recorded = recordedViewOf(narrative);
  const isRecorded = recorded !== undefined || (shared !== undefined && isInHistory(narrative));
  const view = { ...(recorded ?? { stage: choices.stage, node: choices.node }), isRecorded };

  // The user's key outranks the captions that they had seen before they chose it.
  const isLive = narrative.page.position === 'live';
  const outranksChoice = ({ index }: Beat) => held === undefined || isRecorded || (isLive && index > held.index);
  const earlier = followsKeys ? story.beats.filter(outranksChoice) : [];
  const { key, ...rest } = (caption && story.views.subjectOfCaption(caption, earlier, view)) ?? {};

  const kept = isLive && followsKeys && !isRecorded ? keptKey(narrative, choices) : undefined;
  const taken = caption !== undefined && (outranksChoice(caption) || isOvertakenBadNews(narrative)) ? key : undefined;
  return { ...rest, key: kept ?? taken ?? held?.key ?? choices.key };
}

/** Such a caption keeps its moment, although the next action has already chosen its own key. */
const isOvertakenBadNews = ({ caption: { current, overtakenIndex }, choice: { held } }: Narrative): boolean =>
  current !== undefined && isBadNews(current) && Math.max(current.index, held?.index ?? 0) <= overtakenIndex;

/**
 * Returns the key that stays on display in the live lab, whatever the caption is about: the one that the user chose, or
 * that of a request which has been sent since. While the form is in use, not even such a request takes the screen.
 */
function keptKey(narrative: Narrative, { stage, isFormInUse, formKey }: Choices): string | undefined {
  const { story } = narrative;
  const { current } = narrative.caption;
  const { held } = narrative.choice;
  // A view that narrates its own mechanism has to draw the key of each step.
  if (current === undefined || current.topic === story?.views.rulesOf(stage).mechanism) return undefined;
  if (isFormInUse) return held?.key ?? (formKey || undefined);
  if (held === undefined || isOvertakenBadNews(narrative)) return undefined;

  const ofRequests = (story?.beats ?? []).filter(({ topic, index }) => topic === 'request' && index <= current.index);
  const earlier = new Set(ofRequests.filter(({ index }) => index <= held.index).map(({ request }) => request));
  const latest = ofRequests.findLast(({ request }) => request && !earlier.has(request) && !isLoadRequest(request));
  return latest?.key ?? held.key;
}
