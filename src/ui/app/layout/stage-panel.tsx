// The stage is the centre of the page. It shows the chosen view, with notices above and below.

import type { ReactNode } from 'react';
import { prefetchedComponent } from '../../browser/lazy-component';
import { ErrorBoundary } from '../../components/error-boundary';
import { GuaranteeSlot } from '../../features/laboratory/guarantees/guarantee-slot';
import { useScreen } from '../../session/use-screen';
import { STAGE_NAMES, type Stage, useUiStore } from '../../state/ui-store';
import { StageView } from '../../views/stage-view';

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

/** If `only` is set, the stage always shows that view. */
export function StagePanel({ only }: { readonly only?: Stage }) {
  const stage = useUiStore((ui) => only ?? ui.stage);
  const isPhone = useScreen(({ size }) => size === 'phone'); // its header has the guarantees
  const isRing = stage === 'ring';
  return (
    <StageSection stage={stage}>
      <SlowLoadNotice />
      {isRing && <RingChangeCard />}
      <div className="relative flex min-h-0 flex-1 flex-col">
        <StageView stage={stage} />
        {isRing && !isPhone && <GuaranteeSlot isOverRing />}
      </div>
      {isRing && <OwnershipCard />}
      {isRing && <UntracedLoadNotice />}
    </StageSection>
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
      <ErrorBoundary name="The stage" resetKey={stage}>
        <WatchBar />
        {children ?? <StageView stage={stage} />}
      </ErrorBoundary>
    </section>
  );
}
