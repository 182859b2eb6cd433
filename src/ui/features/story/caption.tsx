// The stage's caption: the current beat, or the event that the user has stepped to.

import type { Beat } from '../../../trace/story/beat';
import { describeEvent } from '../../../trace/text/describe-event';
import { useStoryStore } from '../../state/story-store';

const BORDERS: Readonly<Record<Beat['tone'], string>> = {
  neutral: 'border-accent',
  failure: 'border-bad',
  waiting: 'border-warn',
  success: 'border-ok',
};

/** Fills its parent, which must have a fixed height so that the diagram does not move. */
export function Caption() {
  const beat = useStoryStore((story) => story.current);
  const event = useStoryStore((story) => story.steppedTo);
  const text = event === undefined ? beat?.text : describeEvent(event);
  const border =
    text === undefined
      ? 'border-transparent'
      : `bg-panel ${event === undefined && beat ? BORDERS[beat.tone] : 'border-line'}`;
  return (
    <div
      className={`@container flex h-full items-center justify-center overflow-hidden rounded-xl border-[1.5px] px-3 ${border}`}
    >
      <p
        aria-live="polite"
        aria-atomic
        data-caption={event === undefined ? (beat?.kind ?? '') : 'event'}
        title={event === undefined ? undefined : text}
        className={`line-clamp-3 text-balance text-center leading-tight [overflow-wrap:anywhere] @lg:line-clamp-2 ${
          event === undefined ? 'text-[0.9375rem] font-semibold @lg:text-[1.0625rem] @4xl:text-xl' : 'text-sm'
        }`}
      >
        {text}
      </p>
    </div>
  );
}
