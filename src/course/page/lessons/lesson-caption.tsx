// The sentence for the movement that a lesson step is showing.

import { useEffect, useRef } from 'react';
import { announce } from '#laboratory/announcer/announcer.ts';
import { useViewSelector } from '#laboratory/context/lab-context.tsx';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { captionsToRead, type TimedCaption } from '#simulator/lab/playback/lesson-tempo.ts';
import type { ActiveLesson } from '../session/active-lesson';

const TONES: Readonly<Record<TimedCaption['tone'], string>> = {
  neutral: '',
  failure: 'text-bad',
  waiting: 'text-warn',
  success: 'text-ok',
};

interface LessonCaptionProps {
  readonly captions: readonly TimedCaption[];
  /** Whether the diagram gets the caption's room while there is no caption. */
  readonly collapses: boolean;
}

export function LessonCaption({ captions, collapses }: LessonCaptionProps) {
  const from = useUiStore(({ viewPosition }) => (viewPosition === 'live' ? undefined : viewPosition.stretch?.from));
  // When the movement ends, the step's own text takes over, and only a caption of the last instant remains.
  const caption = useViewSelector(({ at }) =>
    from === undefined
      ? captions.findLast((each) => each.at === at)
      : captionsToRead(captions, from).findLast((each) => each.at <= at),
  );
  return (
    <p
      data-caption={caption?.kind ?? ''}
      className={`flex h-[clamp(2.125rem,8vh,3.5rem)] shrink-0 items-center justify-center overflow-hidden px-3 text-center text-[clamp(0.8125rem,2.4vh,1.125rem)] leading-tight font-semibold text-balance max-sm:h-12 max-sm:text-[0.8125rem] beside-ring:absolute beside-ring:top-4 beside-ring:right-0 beside-ring:h-auto beside-ring:w-56 ${collapses ? 'empty:h-0!' : ''} ${TONES[caption?.tone ?? 'neutral']}`}
    >
      {caption?.text}
    </p>
  );
}

interface CaptionAnnouncerProps {
  readonly lesson: ActiveLesson;
  readonly captions: readonly TimedCaption[];
}

/** Announces the captions that a step plays or skips, whether or not they are shown. Autoplay has time only for results. */
export function CaptionAnnouncer({ lesson: { phase, autoplay }, captions }: CaptionAnnouncerProps) {
  const position = useUiStore(({ viewPosition }) => viewPosition);
  const reached = useViewSelector(({ at }) => {
    const playhead = position === 'live' || position.playing ? at : position.at;
    return captions.filter((caption) => caption.at <= playhead).length;
  });
  const heard = useRef<{ readonly captions: readonly TimedCaption[]; readonly count: number }>(undefined);

  useEffect(() => {
    const from = heard.current?.captions === captions ? heard.current.count : reached;
    for (const { text, isResult } of captions.slice(from, reached))
      if (isResult || !autoplay) announce(text, isResult ? 'result' : 'routine');
    heard.current = phase === 'playing' ? { captions, count: reached } : undefined;
  }, [captions, reached, phase, autoplay]);

  return null;
}
