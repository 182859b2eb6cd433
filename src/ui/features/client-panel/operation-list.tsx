// Lists recent requests and their outcomes, newest first.

import { useEffect, useRef, useState } from 'react';
import { prefetchedComponent } from '../../browser/lazy-component';
import { useSize } from '../../browser/use-size';
import { useView } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import { useIsLowProjector } from '../../state/use-screen';

const OperationRow = prefetchedComponent(async () => (await import('./operation-row')).OperationRow);

const MAX_ROWS = 40;
/** The minimum height of a row, in px. */
const MIN_ROW_HEIGHT = 50;
/** The row count is rounded up to a multiple of this, so small resizes do not change it. */
const ROW_BATCH = 8;

export function OperationList() {
  const { view } = useView();
  const canAct = useCanAct();
  const [list, size] = useSize<HTMLElement>();
  const isScrolled = useRef(false);
  // Moving the playhead re-renders every row, so render only the visible rows until the user scrolls.
  const [all, setAll] = useState(false);
  const rowLimit = all
    ? MAX_ROWS
    : Math.min(MAX_ROWS, ROW_BATCH * Math.ceil(((size?.height ?? 0) + 1) / (ROW_BATCH * MIN_ROW_HEIGHT)));
  const recent = [...view.requests.recent.values()].slice(-rowLimit).reverse();
  const newest = recent[0]?.request;
  // Scroll to the top to show a new request. Skip this if already there, because `scrollTo` forces a page layout.
  useEffect(() => {
    if (newest !== undefined && isScrolled.current) list.current?.scrollTo({ top: 0 });
  }, [newest, list]);
  // An audience cannot scroll, so on a projector the newest request takes the room that it needs from the node list.
  const isCramped = useIsLowProjector();
  const [newestHeight, setNewestHeight] = useState(0);
  useEffect(() => {
    if (isCramped) setNewestHeight(list.current?.querySelector('li')?.offsetHeight ?? 0);
  });
  return (
    <section
      ref={list}
      aria-label="Recent operations"
      style={isCramped && newestHeight > 0 ? { minHeight: `min(${newestHeight + 1}px, 48%)` } : undefined}
      onScroll={({ currentTarget }) => {
        isScrolled.current = currentTarget.scrollTop > 0;
        setAll(isScrolled.current);
      }}
      className="min-h-24 flex-1 overflow-auto border-t border-line px-3.5 max-sm:max-h-64 max-sm:flex-none"
    >
      {recent.length === 0 ? (
        <p className="py-3 text-ink-2">
          No requests {view.cluster.firstSession > 1 ? 'since the reload' : 'yet'}.
          {canAct && ' Put a value, or load the sample data from the Cluster menu.'}
        </p>
      ) : (
        <ol>
          {recent.map((request) => (
            <OperationRow key={request.request} request={request} />
          ))}
        </ol>
      )}
    </section>
  );
}
