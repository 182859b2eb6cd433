// The stage is the centre of the page. It shows the chosen view, and lays notices over it so that it does not move.

import { Loader } from 'lucide-react';
import { STAGE_NAMES, type Stage } from '../../../base/view-names';
import { lazyComponent, prefetchedComponent } from '../../browser/lazy-component';
import { ErrorBoundary } from '../../components/error-boundary';
import { useLab } from '../../context/lab-context';
import { shownExerciseOf } from '../../session/session';
import { useSession } from '../../session/store';
import { useIsRestoring, useWillBeReplaced } from '../../state/restoring';
import { useUiStore } from '../../state/ui-store';
import { StageView } from '../../views/stage-view';
import { OnStage } from '../../views/why/why-button';

const UntracedLoadNotice = prefetchedComponent(
  async () => (await import('../../features/laboratory/traffic/load-notices')).UntracedLoadNotice,
);
const SlowLoadNotice = prefetchedComponent(
  async () => (await import('../../features/laboratory/traffic/load-notices')).SlowLoadNotice,
);
const WatchBar = prefetchedComponent(
  async () => (await import('../../features/laboratory/traffic/watch-bar')).WatchBar,
);
const RingChangeCard = prefetchedComponent(
  async () => (await import('../../features/laboratory/membership/ring-change-card')).RingChangeCard,
);
const OwnershipCard = prefetchedComponent(
  async () => (await import('../../features/laboratory/placement/ownership-card')).OwnershipCard,
);
const NextAction = prefetchedComponent(
  async () => (await import('../../features/laboratory/playback/next-action')).NextAction,
);
const DiskShares = lazyComponent(async () => (await import('../../features/course/lessons/disk-shares')).DiskShares);
const WhyView = prefetchedComponent(async () => (await import('../../features/laboratory/why/why-view')).WhyView);

/** Without the history, these views would show no requests, or renumber the versions. The ring takes their place. */
const HISTORY_VIEWS: readonly Stage[] = ['traffic', 'messages', 'versions'];

/** If `only` is set, the stage always shows that view. */
export function StagePanel({ only }: { readonly only?: Stage }) {
  const lab = useLab();
  const isRestoring = useIsRestoring(lab);
  const chosen = useUiStore((ui) => only ?? ui.stage);
  const stage = isRestoring && HISTORY_VIEWS.includes(chosen) ? 'ring' : chosen;
  const question = useUiStore((ui) => (only === undefined && !isRestoring ? ui.question : undefined));
  const exercise = useSession((session) => shownExerciseOf(session)?.task.exercise);
  const capacities = stage === 'ring' && exercise?.actions.length === 0 ? exercise.show?.capacities : undefined;
  const view = capacities === undefined ? <StageView stage={stage} /> : <DiskShares sizes={capacities} />;
  const isRing = stage === 'ring' && question === undefined;

  if (useWillBeReplaced(lab))
    return (
      <p role="status" className="flex h-full flex-1 items-center justify-center gap-2 bg-stage p-4 text-ink-2">
        <Loader aria-hidden size="1rem" /> Reopening the run from before the reload…
      </p>
    );

  return (
    <section
      aria-label={STAGE_NAMES[stage]}
      data-stage={stage}
      className="flex h-full min-w-0 flex-1 flex-col bg-stage [container-type:size]"
    >
      <ErrorBoundary name="The stage" resetKey={stage}>
        <WatchBar />
        <div className="relative flex min-h-0 flex-1 flex-col">
          <OnStage value={only === undefined}>
            {question === undefined ? view : <WhyView question={question} />}
          </OnStage>
          <div className="pointer-events-none absolute inset-x-2 bottom-1 z-10 flex flex-col items-center gap-1 *:max-w-[min(44rem,100%)]">
            <SlowLoadNotice />
            {isRing && <RingChangeCard />}
            {isRing && <OwnershipCard />}
            {isRing && <UntracedLoadNotice />}
            <NextAction />
          </div>
        </div>
      </ErrorBoundary>
    </section>
  );
}
