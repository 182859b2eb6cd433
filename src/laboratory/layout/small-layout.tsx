// The laboratory, an exercise or a finished lesson in a small window. A narrow window stacks the card, the stage and a
// form of one row. A low one, such as a phone held sideways, puts the card and the form beside the stage, as a lesson does.

import { prefetchedComponent } from '../browser/lazy-component';
import { QuickForm } from '../client-panel/request-form';
import { ErrorBoundary } from '../components/error-boundary';
import { useViewSelector } from '../context/lab-context';
import { useScreenSlots } from '../context/screen-slots';
import { useNarration } from '../context/use-narration';
import { WelcomeCard } from '../help/welcome-card';
import { useReplay } from '../playback/rerun-playback';
import { useScreen, useShows } from '../screen/use-screen';
import { SideColumn } from '../side-column/side-column';
import { NetworkDiagram } from '../views/network-diagram';
import { HistoryBanner } from './lab-layout';
import { NarratedStage } from './narrated-stage';
import { StagePanel } from './stage-panel';

const ResolveBar = prefetchedComponent(async () => (await import('../client-panel/resolve-bar')).ResolveBar);

export function SmallLayout() {
  const { Card, FaultControls } = useScreenSlots();
  const isLow = useScreen((screen) => screen.isLow);
  const isStage = useShows('stage');
  const hasCard = useShows('course-card');
  const hasWelcome = useShows('stage-welcome');
  const hasSmallNetwork = useShows('small-ring');
  const hasFaults = useShows('fault-controls');
  const hasQuickForm = useShows('quick-form');
  // The Overview has Resolve beside the client, and a bar that came and went would move its nodes.
  const isOverview = useNarration((story) => story.stage === 'ring');
  const hasTitle = useReplay() === 'title';
  const live = useViewSelector((shown) => shown.live);

  const form = (
    <ErrorBoundary name="The client form" look="bar">
      {live ? hasQuickForm && <QuickForm /> : <HistoryBanner />}
      {live && hasQuickForm && !isOverview && <ResolveBar />}
    </ErrorBoundary>
  );
  // Below a card, the stage of a narrow window is as low as that of a low one.
  const stage = (
    <div className={`flex min-w-0 flex-1 flex-col ${isLow || hasCard ? 'low-stage' : ''}`}>
      <div className="min-h-0 flex-1">{isStage ? <StagePanel /> : <SideColumn />}</div>
      <ErrorBoundary name="The exercise’s controls" look="bar">
        {hasFaults && FaultControls && <FaultControls />}
      </ErrorBoundary>
    </div>
  );

  if (isLow)
    return (
      <div className="flex h-full pb-[env(safe-area-inset-bottom)]">
        <NarratedStage>
          {!hasTitle && (
            <div
              className={`flex shrink-0 flex-col border-r border-line bg-panel ${hasCard ? 'w-[min(42%,24rem)]' : 'w-[clamp(16rem,33%,24rem)]'}`}
            >
              {Card && <Card className="low-lesson min-h-0 flex-1" />}
              {hasWelcome && <WelcomeCard compact />}
              {!hasCard && !hasWelcome && (
                <div className="min-h-0 flex-1">
                  <SideColumn />
                </div>
              )}
              {form}
            </div>
          )}
          {stage}
        </NarratedStage>
      </div>
    );

  const below = (
    <>
      {hasSmallNetwork && (
        <section aria-label="Ring" className="h-[min(12rem,21vh)] shrink-0 border-t border-line [container-type:size]">
          <NetworkDiagram compact />
        </section>
      )}
      {form}
    </>
  );

  return (
    <div className="flex h-full flex-col pb-[env(safe-area-inset-bottom)]">
      {Card && <Card className="max-h-[35%] border-b has-[[aria-label=Exercise]]:max-h-[42%] border-line" />}
      {hasWelcome && <WelcomeCard compact />}
      <NarratedStage below={below}>{stage}</NarratedStage>
    </div>
  );
}
