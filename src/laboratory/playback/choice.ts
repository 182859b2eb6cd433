// The user's last choice: how it is stamped, and when it ends.
import { isLoadRequest } from '#base/load-request-ids.ts';
import type { ChoiceChanges } from '../state/ui-store';
import { viewAt } from '../state/view-at';
import { captionKeyOf, isInHistory, type Narrative, namedSubject, narrated } from './narrated';
import type { Choice, Following, Now } from './playback';

const momentOf = ({ caption, page }: Narrative) => ({
  captionId: caption.current?.id,
  isLive: page.position === 'live',
});

/** The user keeps what is on display until the next caption, apart from what they choose in its place. */
export function choose(narrative: Narrative, changes: ChoiceChanges, now: Now): Choice {
  const { story, page, choice } = narrative;
  const choices = story?.following?.choices;
  if (choices === undefined || !page.isDisplayed) return choice;

  const cluster = viewAt(now, page.position);
  const { stage, keptFigure } = { ...choices, ...changes };
  const opensView = stage !== choices.stage;
  const drawsRequest = story?.views.rulesOf(stage).pictureOf === 'request';

  // A mark in the plot of the traffic has its own card, and leaves the key alone.
  const id = changes.selectedRequest ?? (opensView && drawsRequest ? choices.request : undefined);
  const request = id && (drawsRequest || !isLoadRequest(id)) ? cluster.requests.recent.get(id) : undefined;
  const followsForm = story?.following?.followsKeys && choices.formKey !== undefined && page.position === 'live';
  const key = changes.selectedKey ?? request?.key ?? ((followsForm && changes.formKey) || undefined);

  const named = namedSubject(narrative, choices);
  const subject = { ...named, ...(key !== undefined && { key, request: request?.request }) };
  if (opensView || 'selectedNode' in changes) for (const part of ['node', 'peer'] as const) delete subject[part];
  if (opensView || 'merkle' in changes || key !== undefined)
    for (const part of ['range', 'pair'] as const) delete subject[part];

  // If the key was on display without being named, the caption has no change to report.
  const wasOnDisplay = named.key === undefined && key === narrated(narrative, choices, cluster).subject.key;
  const captionKey = wasOnDisplay ? key : captionKeyOf(choice, named);
  const isInGesture = key !== undefined || choice.pinned?.isInGesture === true;

  const hasOtherPicture = opensView || keptFigure !== choices.keptFigure;
  const leavesRecording = (hasOtherPicture && page.position !== 'live') || changes.merkle?.round !== undefined;
  return {
    held: key === undefined ? choice.held : { key, index: now.trace.length },
    pinned: { ...momentOf(narrative), subject, captionKey, isInGesture },
    view: leavesRecording || choice.view === 'own' ? 'own' : 'chosen',
  };
}

/** When the narration begins, the selected key counts as chosen. */
export function firstChoice(
  { choices, isBranch }: Following,
  view: Choice['view'],
  { trace }: Pick<Now, 'trace'>,
): Choice {
  // A branch inherits its parent's selection, which may be the key of a write that the branch lacks.
  const key = isBranch ? undefined : choices.key;
  return { view, held: key === undefined ? undefined : { key, index: trace.length } };
}

/** Another caption ends what was pinned, and a move through history ends the whole choice. */
export function expireChoice(narrative: Narrative, before: Narrative): Choice {
  const { choice, story } = narrative;
  const { held, pinned, view } = choice;
  const { isSharing, isExplaining } = story?.following?.choices ?? {};
  const moment = momentOf(narrative);
  // Slides move the playhead behind their dialog, and leave the page as they found it.
  if (isSharing && !moment.isLive) return choice;
  if (pinned?.isLive === moment.isLive && pinned.captionId === moment.captionId) return choice;

  // What the user selects together with a moment takes precedence over that moment's caption.
  if (pinned !== undefined && (pinned.isInGesture || isExplaining))
    return { ...choice, pinned: { ...pinned, ...moment, captionKey: pinned.subject.key } };

  const recorded = view === 'own' ? view : 'recorded';
  if (isInHistory(narrative)) return { view: recorded };
  if (moment.isLive && before.page.position !== 'live' && !isSharing) return { held, view: recorded };
  return pinned === undefined ? choice : { held, view };
}
