// What the screen says and shows, as a pure function of the story, the playhead and the user's choices. No store holds
// the result, and nothing writes it back.

import { type Mechanism, parseMechanism, parseStage, type Stage } from '#base/view-names.ts';
import type { ViewChange } from '#simulator/lab/runs/run-file.ts';
import { keyStateOf } from '#simulator/trace/facts/replicas.ts';
import { type Beat, keyNamedBy } from '#simulator/trace/story/beat.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { figureOfCaption } from './figure';
import type { Choices, Playback, Subject } from './playback';
import { subjectIn } from './subject';

const NO_BEATS: readonly CaptionedBeat[] = [];

/** The story, the playhead with its caption, and the user's last choice. */
export type Narrative = Pick<Playback, 'story' | 'page' | 'caption' | 'steppedTo' | 'choice'>;

export type Narrated = ReturnType<typeof narrated>;

/**
 * `view` is the cluster at the playhead. `previous` matters only where nothing names a request: the one that is picked
 * from the traffic then stays for as long as it can.
 */
export function narrated(narrative: Narrative, choices: Choices, view: ClusterView, previous?: Subject) {
  const { story, steppedTo } = narrative;
  const { current } = narrative.caption;
  const { stage, keptFigure } = viewOf(narrative, choices);

  const { key, request, step } = choices;
  const isReached = ({ index }: Beat) => index <= (current?.index ?? 0);

  // A view of one request gets the last caption of the selected request back.
  const hasRequest = request !== undefined && view.requests.recent.get(request)?.key === key;
  const isRecalled = hasRequest && request !== current?.request && drawsChosenRequest(narrative, choices);
  const recalled = isRecalled
    ? story?.beats.findLast((beat) => beat.request === request && isReached(beat))
    : undefined;
  const isAside = !isRecalled && isAboutOtherKey(narrative, choices);
  const caption = isRecalled || isAside ? undefined : current;

  const lastNarrated = step && story?.steps.findLast((beat) => beat.request && isReached(beat))?.request;
  const sources = { key, caption, selectedRequest: request, step, lastNarrated, previous };
  const subject: Subject = { node: choices.node, ...partsOnDisplay(narrative, choices), ...subjectIn(view, sources) };
  const showsKey = isAside || narrative.choice.pinned?.hasOtherKey === true;

  return {
    isNarrated: story !== undefined,
    beats: story?.beats ?? NO_BEATS,
    steps: story?.steps ?? NO_BEATS,
    outline: story?.outline ?? NO_BEATS,
    /** The beat at the playhead. */
    current,
    /** The beat that the stage describes. It is not `current` if that is about another key or request. */
    caption: recalled ?? caption,
    isRecalled,
    /** The beat at the playhead, if it is about another key. No picture draws it. */
    aside: isAside ? current : undefined,
    steppedTo,
    subject,
    stage,
    keptFigure,
    /** The figure that is open in the Overview unless the user keeps another. */
    figure:
      step?.figure ??
      choices.heldFigure ??
      choices.kept?.figure ??
      figureOf(narrative, showsKey ? key : undefined, view),
  };
}

/** A key that the caption is not about shows its conflict, or else where it belongs. */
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

const drawsChosenRequest = ({ story, choice: { pinned } }: Narrative, { stage, request }: Choices): boolean =>
  request !== undefined && request === pinned?.subject.request && story?.views.rulesOf(stage).pictureOf === 'request';

/** Merkle and Storage draw a range or a node, and so can show what their own captions say about any key. */
const isAboutMechanism = ({ story }: Narrative, { topic }: Beat, stage: Stage): boolean =>
  topic === story?.views.rulesOf(stage).mechanism;

/** Whether the caption is about a key that the pictures do not show. A lesson's own captions never are. */
export function isAboutOtherKey(narrative: Narrative, choices: Choices): boolean {
  const { current } = narrative.caption;
  if (current === undefined || narrative.story?.following === undefined) return false;

  const isOther = (keyNamedBy(current) ?? choices.key) !== choices.key;
  return isOther && !isAboutMechanism(narrative, current, viewOf(narrative, choices).stage);
}

/** Returns the key that a move to the playhead sets, or undefined if the key stays. */
export function keyAtPlayhead(narrative: Narrative): string | undefined {
  const { story, page } = narrative;
  const caption = pictured(narrative);
  if (caption === undefined || story?.following === undefined) return undefined;

  const { recordedKey, choices, shared } = story.following;
  const recorded = recordedKey?.(caption);
  if (recorded !== undefined) return recorded;

  // Merkle and Storage only highlight the keys of background work. A shared run has no key of the user's to keep.
  const isMechanism =
    caption.onlyIn !== undefined || isAboutMechanism(narrative, caption, viewOf(narrative, choices).stage);
  if (isMechanism && (shared === undefined || page.position === 'live')) return undefined;

  // The user may have typed a key since the last request, which a later caption without a key must not take back.
  const isLatest = page.position === 'live' && recordedViewOf(narrative) === undefined;
  return isLatest ? keyNamedBy(caption) : keyOfCaption(caption, story.beats);
}

/** Returns the node, the range or the request that the user or the caption has put on display. */
export function partsOnDisplay(narrative: Narrative, choices: Choices): Subject {
  const { story, choice } = narrative;
  const caption = pictured(narrative);
  if (story?.following === undefined) return {};
  if (choice.pinned !== undefined) return choice.pinned.subject;
  if (choices.kept !== undefined) return choices.kept.subject;
  if (caption === undefined) return {};

  const recorded = recordedViewOf(narrative);
  const isRecorded = recorded !== undefined || (story.following.shared !== undefined && isInHistory(narrative));
  const view = recorded ?? { stage: choices.stage, node: choices.node };
  return story.views.subjectOfCaption(caption, { ...view, isRecorded });
}

/** A caption that names no key, such as a crash, takes the last key before it, or else the run's first. */
export function keyOfCaption(caption: Beat, captions: readonly Beat[]): string | undefined {
  const hasKey = (each: Beat) => each.onlyIn === undefined && each.topic !== 'traffic' && keyNamedBy(each);
  const nearest = captions.findLast((each) => each.index <= caption.index && hasKey(each)) ?? captions.find(hasKey);
  return keyNamedBy(caption) ?? (nearest && keyNamedBy(nearest));
}
