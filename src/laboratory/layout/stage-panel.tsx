// The stage is the centre of the page. It shows the chosen view.

import { Loader } from 'lucide-react';
import { STAGE_NAMES, type Stage } from '#base/view-names.ts';
import { prefetchedComponent } from '../browser/lazy-component';
import { ErrorBoundary } from '../components/error-boundary';
import { useLab } from '../context/lab-context';
import { useScreenSlots } from '../context/screen-slots';
import { useNarration } from '../context/use-narration';
import { useGuidance } from '../guidance/guidance';
import { useIsRestoring, useWillBeReplaced } from '../state/restoring';
import { useUiStore } from '../state/ui-store';
import { StageView } from '../views/stage-view';
import { OnStage } from '../views/why/why-button';
import { StageNotices } from './stage-notices';

const WatchBar = prefetchedComponent(async () => (await import('../traffic/watch-bar')).WatchBar);
const WhyView = prefetchedComponent(async () => (await import('../why/why-view')).WhyView);

/** Without the history, these views would show no requests, or renumber the versions. The Overview takes their place. */
const HISTORY_VIEWS: readonly Stage[] = ['traffic', 'messages', 'versions'];

/** If `only` is set, the stage always shows that view. */
export function StagePanel({ only }: { readonly only?: Stage }) {
  const lab = useLab();
  const isRestoring = useIsRestoring(lab);
  const chosen = useNarration((story) => only ?? story.stage);
  const stage = isRestoring && HISTORY_VIEWS.includes(chosen) ? 'ring' : chosen;
  const question = useUiStore((ui) => (only === undefined && !isRestoring ? ui.question : undefined));
  const { DiskShares } = useScreenSlots();
  const sizes = useGuidance(({ task }) => (stage === 'ring' ? task?.diskSizes : undefined));
  const view = sizes && DiskShares ? <DiskShares sizes={sizes} /> : <StageView stage={stage} />;
  const isRing = stage === 'ring' && question === undefined;

  if (useWillBeReplaced(lab))
    return (
      <p role="status" className="flex h-full flex-1 items-center justify-center gap-2 bg-stage p-4 text-ink-2">
        <Loader aria-hidden size="1rem" /> Reopening the run from before the reload…
      </p>
    );

  return (
    <div className="flex h-full min-w-0 flex-1 flex-col bg-stage">
      <section
        aria-label={STAGE_NAMES[stage]}
        data-stage={stage}
        className="flex min-h-0 flex-1 flex-col bg-stage [container-type:size]"
      >
        <ErrorBoundary name="The stage" resetKey={stage}>
          <WatchBar />
          <div className="relative flex min-h-0 flex-1 flex-col">
            <OnStage value={only === undefined}>
              {question === undefined ? view : <WhyView question={question} />}
            </OnStage>
          </div>
        </ErrorBoundary>
      </section>
      <ErrorBoundary name="The notices" look="bar" resetKey={stage}>
        <StageNotices isRing={isRing} />
      </ErrorBoundary>
    </div>
  );
}
