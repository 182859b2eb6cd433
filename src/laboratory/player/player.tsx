// The player below the stage: playback buttons, the caption, a scrubber, and the menu of runs.

import type { ReactNode } from 'react';
import { countOf } from '#base/text/count-of.ts';
import { lazyComponent, prefetchedComponent } from '../browser/lazy-component';
import { useLab } from '../context/lab-context';
import { useNarration } from '../context/use-narration';
import { modeOf } from '../playback/clock';
import { useReplay } from '../playback/rerun-playback';
import { usePlayback } from '../playback/store';
import { RunsMenu } from '../saved-runs/runs-menu';
import { useScreen, useShows } from '../screen/use-screen';
import { useUiStore } from '../state/ui-store';
import { useWhatIf } from '../state/what-if';
import { LabClock } from './lab-clock';
import { PlaybackControls } from './playback-controls';
import { SpeedControl } from './speed-control';

const Caption = prefetchedComponent(async () => (await import('../story/caption')).Caption);
const RecordingSummary = prefetchedComponent(async () => (await import('../sharing/recording-text')).RecordingSummary);
const Scrubber = prefetchedComponent(async () => (await import('./scrubber')).Scrubber);
const EndingCaption = lazyComponent(async () => (await import('../what-if')).EndingCaption);

interface PlayerProps {
  /** An embed's own buttons. They share a row with the player's, below the caption. */
  readonly controls?: ReactNode;
}

export function Player({ controls }: PlayerProps) {
  const isPhone = useScreen(({ size }) => size === 'phone') || controls !== undefined;
  const isResting = usePlayback(useLab(), ({ clock }) => modeOf(clock) === 'rest');
  const colours = useShows('other-ending') ? 'other-ending bg-bg' : '';

  const timeRow = (
    <div
      className={`flex min-w-0 items-center ${isPhone ? 'flex-1 basis-36 gap-1' : 'gap-2 @max-lg:col-span-full @2xl:col-span-full'}`}
    >
      <div className="relative h-6 min-w-0 flex-1 pointer-coarse:h-11">
        <Scrubber />
        {isResting && <RestNotice />}
      </div>
      <span className={isPhone ? 'sr-only' : 'flex min-w-[10ch] justify-end @max-2xl:sr-only'}>
        <LabClock compact />
      </span>
      <SpeedControl compact={isPhone} />
      <RunsMenu />
    </div>
  );

  return isPhone ? (
    <section
      aria-label="Player"
      className={`flex shrink-0 flex-wrap items-center gap-x-2 border-t border-line px-2 py-0.5 ${colours}`}
    >
      <CaptionSlot className={`h-13 basis-full low:h-11 ${controls === undefined ? 'low:basis-1/2' : ''}`} />
      <PlaybackControls compact isNarrated />
      {timeRow}
      {controls}
    </section>
  ) : (
    <section
      aria-label="Player"
      className={`@container grid shrink-0 grid-cols-[auto_minmax(0,1fr)] items-center gap-x-4 border-t border-line px-3.5 pt-0.5 ${colours}`}
    >
      <PlaybackControls compact={false} isNarrated />
      <CaptionSlot className="h-12 @max-2xl:order-first @max-2xl:col-span-full" />
      {timeRow}
    </section>
  );
}

const RestNotice = () => (
  <p className="pointer-events-none absolute inset-0 flex items-center justify-center bg-panel text-center text-xs leading-none text-ink-2">
    The cluster is resting. Any input wakes it.
  </p>
);

/** The player of a page that narrates nothing, such as a comparison of runs. */
export const PlainPlayer = () => (
  <section aria-label="Player" className="flex shrink-0 items-center gap-3 border-t border-line px-3.5 py-1">
    <PlaybackControls compact={false} />
    <span className="ml-auto">
      <LabClock compact />
    </span>
    <SpeedControl compact />
  </section>
);

/** Takes the caption's room before the caption has loaded, so that the diagram does not move when it appears. */
function CaptionSlot({ className }: { readonly className: string }) {
  const hasSummary = useReplay() === 'summary';
  const isFirstScreen = useShows('welcome');
  const hasCaption = useNarration(({ current, steppedTo }) => (current ?? steppedTo) !== undefined);
  const { n } = useLab().config;
  const isLive = useUiStore((ui) => ui.viewPosition === 'live');
  const isAboutEnding = useWhatIf(({ mode, replay }) => replay?.done !== undefined || (mode.is === 'other' && isLive));

  if (isAboutEnding)
    return (
      <div className={className}>
        <EndingCaption />
      </div>
    );

  if (isFirstScreen && !hasCaption)
    return (
      <p className={`${className} content-center text-base font-semibold @2xl:text-xl`}>
        Press Put to store a value on {countOf(n, 'node')}.
      </p>
    );

  // A summary can be longer than a caption, and must not be cut.
  return (
    <div className={`${className} ${hasSummary ? 'flex h-auto! min-h-12' : ''}`}>
      {hasSummary ? <RecordingSummary /> : <Caption />}
    </div>
  );
}
