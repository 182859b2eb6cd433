// The stage with its narration, caption and player. Every layout of the page and the embed show a run through this.
import { Play } from 'lucide-react';
import type { ReactNode } from 'react';
import { prefetchedComponent } from '../browser/lazy-component';
import { Button } from '../components/button';
import { ErrorBoundary } from '../components/error-boundary';
import { useActions } from '../context/lab-context';
import { isRecording, useReplay } from '../playback/rerun-playback';
import { Player } from '../player/player';
import { useShows } from '../screen/use-screen';
import { shownRun, useRuns } from '../state/runs';
import { TitleFrame } from './title-frame';

export const Narration = prefetchedComponent(async () => (await import('../story/narration')).Narration);
const RecordingLength = prefetchedComponent(async () => (await import('../sharing/recording-text')).RecordingLength);
const FloatingCards = prefetchedComponent(async () => (await import('../side-column/floating-cards')).FloatingCards);

/** The recipient of a shared run cannot use its author's actions. */
const WITHOUT_DISABLED_CONTROLS = '[&_[data-controls]_:disabled]:hidden [&_[data-controls]:disabled]:hidden';

interface NarratedStageProps {
  /** A row with the `StagePanel` and whatever stands beside it, or takes its place. */
  readonly children: ReactNode;
  /** Goes between that row and the player. */
  readonly below?: ReactNode;
  /** More buttons for the player. */
  readonly controls?: ReactNode;
}

export function NarratedStage({ children, below, controls }: NarratedStageProps) {
  const hasTitle = useReplay() === 'title';
  const isShared = useReplay(isRecording);
  const hasCards = useShows('floating-cards');

  return (
    <div className="relative flex min-h-0 min-w-0 flex-1 flex-col">
      <div className="contents" inert={hasTitle}>
        <div className={`flex min-h-0 flex-1 ${isShared ? WITHOUT_DISABLED_CONTROLS : ''}`}>{children}</div>
        <ErrorBoundary name="The details panel" look="bar">
          {hasCards && !hasTitle && <FloatingCards />}
        </ErrorBoundary>
        {below}
      </div>
      <div className={`contents ${hasTitle ? 'invisible' : ''}`}>
        <ErrorBoundary name="The player" look="bar">
          <Player controls={controls} />
        </ErrorBoundary>
      </div>
      {hasTitle && <TitleCard />}
      <ErrorBoundary name="The narration" look="bar">
        <Narration />
      </ErrorBoundary>
    </div>
  );
}

function TitleCard() {
  const name = useRuns((runs) => shownRun(runs)?.name);
  const { togglePlay } = useActions();

  return (
    <TitleFrame name={name} note={<RecordingLength />} hasPicture>
      <Button look="primary" className="h-12! px-6! text-lg" onClick={() => void togglePlay()}>
        <Play aria-hidden size="1.125rem" /> Play
      </Button>
    </TitleFrame>
  );
}
