// The notices about the cluster on the stage. They stand in the side column, where they neither cover nor move the picture.

import { createPortal } from 'react-dom';
import { prefetchedComponent } from '../browser/lazy-component';
import { useReplay } from '../playback/rerun-playback';
import { useNoticeArea } from '../state/notice-area';
import { shownRun, useRuns } from '../state/runs';

const UntracedLoadNotice = prefetchedComponent(
  async () => (await import('../traffic/load-notices')).UntracedLoadNotice,
);
const SlowLoadNotice = prefetchedComponent(async () => (await import('../traffic/load-notices')).SlowLoadNotice);
const RingChangeCard = prefetchedComponent(async () => (await import('../membership/ring-change-card')).RingChangeCard);
const OwnershipCard = prefetchedComponent(async () => (await import('../placement/ownership-card')).OwnershipCard);
const NextAction = prefetchedComponent(async () => (await import('../player/next-action')).NextAction);
const ReplayWait = prefetchedComponent(async () => (await import('../sharing/recording-text')).ReplayWait);

/**
 * Without a side column, lasting notices take a strip below the stage. Those about waiting come and go with each
 * request, so they lie over the top bar.
 */
export function StageNotices({ isRing }: { readonly isRing: boolean }) {
  const slot = useNoticeArea((area) => area.slot);
  const hasTitle = useReplay() === 'title';
  const isIncomplete = useRuns((runs) => shownRun(runs)?.rest !== undefined);

  const lasting = (
    <>
      <SlowLoadNotice />
      {isRing && <RingChangeCard />}
      {isRing && <OwnershipCard />}
      {isRing && <UntracedLoadNotice />}
    </>
  );
  const waits = (
    <>
      {isIncomplete && !hasTitle && <ReplayWait />}
      <NextAction />
    </>
  );

  if (slot !== undefined)
    return createPortal(
      <>
        {waits}
        {lasting}
      </>,
      slot,
    );

  return (
    <>
      <div className="max-h-[35%] shrink-0 overflow-y-auto *:m-1 small:text-xs">{lasting}</div>
      <div className="pointer-events-none fixed inset-x-1 top-1 z-30 mx-auto w-fit max-w-176">{waits}</div>
    </>
  );
}
