// The stage is the centre of the page. It shows the chosen diagram, with notices above and guarantee checks below.

import { type ReactNode, useLayoutEffect } from 'react';
import { prefetchedComponent } from '../../browser/lazy-component';
import { SegmentedControl } from '../../components/segmented-control';
import { useViewSelector } from '../../context/lab-context';
import { useIsFirstScreen } from '../../context/use-first-screen';
import { GuaranteeChips } from '../../features/guarantees/guarantee-chips';
import { WelcomeCard } from '../../features/help/welcome-card';
import { HistoryBanner } from '../../features/playback/history-banner';
import { useStoryStore } from '../../state/story-store';
import { STAGE_NAMES, STAGES, type Stage, useUiStore } from '../../state/ui-store';
import { useScreen } from '../../state/use-screen';
import { StageView } from '../../views/stage-view';

const UntracedLoadNotice = prefetchedComponent(
  async () => (await import('../../features/load/load-notices')).UntracedLoadNotice,
);
const SlowLoadNotice = prefetchedComponent(
  async () => (await import('../../features/load/load-notices')).SlowLoadNotice,
);
const RingChangeCard = prefetchedComponent(
  async () => (await import('../../features/membership/ring-change-card')).RingChangeCard,
);
const OwnershipCard = prefetchedComponent(
  async () => (await import('../../features/placement/ownership-card')).OwnershipCard,
);

const Caption = prefetchedComponent(async () => (await import('../../features/story/caption')).Caption);

export const TimelineDiagram = prefetchedComponent(
  async () => (await import('../../views/timeline/timeline-diagram')).TimelineDiagram,
);

const OPTIONS = STAGES.map((value) => ({ value, label: STAGE_NAMES[value] }));

/** If `only` is set, the stage always shows that view and the view switcher is hidden. */
export function StagePanel({ only }: { readonly only?: Stage }) {
  const stage = useUiStore((ui) => only ?? ui.stage);
  const choose = useUiStore((ui) => ui.choose);
  const live = useViewSelector((shown) => shown.live);
  const isFirstScreen = useIsFirstScreen();
  const hasWelcome = useScreen() !== 'desk' && isFirstScreen;
  const hasBeat = useStoryStore((story) => story.current !== undefined || story.steppedTo !== undefined);
  const isRing = stage === 'ring';
  return (
    <StageSection stage={stage}>
      {only === undefined && (
        <div className="shrink-0 px-3.5 pt-2">
          <SegmentedControl label="View" value={stage} options={OPTIONS} onChange={(next) => choose({ stage: next })} />
        </div>
      )}
      {live ? hasWelcome && <WelcomeCard compact /> : <HistoryBanner />}
      <SlowLoadNotice />
      {isRing && <RingChangeCard />}
      <div className="flex min-h-0 flex-1 flex-col">
        <StageView stage={stage} />
      </div>
      {only === undefined && (hasBeat || !isFirstScreen) && <CaptionSlot />}
      {isRing && <OwnershipCard />}
      {isRing && <UntracedLoadNotice />}
      {isRing &&
        (isFirstScreen ? <div className="h-10 shrink-0 [@container(max-height:26rem)]:hidden" /> : <GuaranteeChips />)}
    </StageSection>
  );
}

/** Takes the caption's room before the caption has loaded, so that the diagram does not move when it appears. */
function CaptionSlot() {
  useLayoutEffect(() => {
    const count = (change: number) => useStoryStore.setState(({ captions }) => ({ captions: captions + change }));
    count(1);
    return () => count(-1);
  }, []);
  return (
    <div className="mx-3 mb-1.5 h-16 shrink-0 @xl:h-13">
      <Caption />
    </div>
  );
}

/** The stage's `<section>`. Without `children` it shows just the diagram. */
export function StageSection({ stage, children }: { readonly stage: Stage; readonly children?: ReactNode }) {
  return (
    <section
      aria-label={STAGE_NAMES[stage]}
      data-stage={stage}
      className="flex h-full min-w-0 flex-1 flex-col bg-stage [container-type:size]"
    >
      {children ?? <StageView stage={stage} />}
    </section>
  );
}
