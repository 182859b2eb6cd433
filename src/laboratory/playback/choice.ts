// The user's last choice: how it is stamped, and when it ends.
import type { ChoiceChanges } from '../state/ui-store';
import { isInHistory, type Narrative, partsOnDisplay } from './narrated';
import type { Choice } from './playback';

const momentOf = ({ caption, page }: Narrative) => ({
  captionId: caption.current?.id,
  isLive: page.position === 'live',
});

/** The user keeps what is on display until the next caption, apart from what they choose in its place. */
export function choose(narrative: Narrative, changes: ChoiceChanges): Choice {
  const { story, page, choice } = narrative;
  const choices = story?.following?.choices;
  if (choices === undefined || !page.isDisplayed) return choice;

  const { stage, keptFigure, selectedKey } = { ...choices, ...changes };
  const opensView = stage !== choices.stage;
  const changesKey = selectedKey !== undefined && selectedKey !== choices.key;

  const subject = { ...partsOnDisplay(narrative, choices) };
  const request = changes.selectedRequest ?? (opensView ? choices.request : undefined);
  if (request !== undefined || selectedKey !== undefined) subject.request = request;
  if (opensView || 'selectedNode' in changes) for (const part of ['node', 'peer'] as const) delete subject[part];
  if (opensView || 'merkle' in changes || selectedKey !== undefined)
    for (const part of ['range', 'pair'] as const) delete subject[part];

  const hasOtherPicture = opensView || keptFigure !== choices.keptFigure;
  const leavesRecording = (hasOtherPicture && page.position !== 'live') || changes.merkle?.round !== undefined;
  return {
    pinned: { ...momentOf(narrative), subject, hasOtherKey: changesKey || choice.pinned?.hasOtherKey === true },
    view: leavesRecording || choice.view === 'own' ? 'own' : 'chosen',
  };
}

/** Another caption ends what was pinned, and a move through history ends the whole choice. */
export function expireChoice(narrative: Narrative, before: Narrative): Choice {
  const { choice, story } = narrative;
  const { pinned, view } = choice;
  const { isSharing, isExplaining } = story?.following?.choices ?? {};
  const moment = momentOf(narrative);
  // Slides move the playhead behind their dialog, and leave the page as they found it.
  if (isSharing && !moment.isLive) return choice;
  if (pinned?.isLive === moment.isLive && pinned.captionId === moment.captionId) return choice;

  if (pinned !== undefined && isExplaining) return { ...choice, pinned: { ...pinned, ...moment } };

  const recorded = view === 'own' ? view : 'recorded';
  if (isInHistory(narrative)) return { view: recorded };
  if (moment.isLive && before.page.position !== 'live' && !isSharing) return { view: recorded };
  return pinned === undefined ? choice : { view };
}
