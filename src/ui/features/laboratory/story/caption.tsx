// The player's caption: the current beat, or the event that the user has stepped to.

import { historyProgress } from '../../../../lab/browser-session/restore-history';
import { describeEvent } from '../../../../trace/text/describe-event';
import { ReplayStatus } from '../../../components/replay-status';
import { useLab } from '../../../context/lab-context';
import { useIsRestoring, usePercent } from '../../../state/restoring';
import { shownCaption, useStoryStore } from '../../../state/story-store';

/** Fills its parent, which must have a fixed height so that the diagram does not move. */
export function Caption() {
  const isRestoring = useIsRestoring(useLab());
  const beat = useStoryStore((story) => (isRestoring || story.isCaptionHidden ? undefined : shownCaption(story)));
  const event = useStoryStore((story) => story.steppedTo);
  const text = event === undefined ? beat?.text : describeEvent(event);

  const percent = usePercent(historyProgress(useLab()));
  if (percent !== undefined)
    return <ReplayStatus label="Restoring the history from before the reload" percent={percent} />;

  return (
    <div className="@container flex h-full items-center overflow-hidden">
      <p
        data-caption={event === undefined ? (beat?.kind ?? '') : 'event'}
        title={event === undefined ? undefined : text}
        className={`line-clamp-3 text-balance leading-tight [overflow-wrap:anywhere] @lg:line-clamp-2 ${
          event === undefined
            ? 'text-[0.8125rem] font-semibold @md:text-[0.9375rem] @xl:text-[1.0625rem] @5xl:text-xl'
            : 'text-sm'
        }`}
      >
        {event === undefined && beat?.story !== undefined && <span className="text-ink-2">{beat.story}: </span>}
        {text}
      </p>
    </div>
  );
}
