import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { ShownView } from '../../playback/view-source';
import { useUiStore } from '../../state/ui-store';

/** Returns the number of trace events that the displayed view reflects. */
export function shownIndexOf(trace: ObservableLab['trace'], { view, at, live }: ShownView): number {
  if (live) return trace.sessionStart + view.counts.events;
  const { viewPosition } = useUiStore.getState();
  // In a comparison, the playhead's index belongs to only one of the traces.
  const index = viewPosition === 'live' ? undefined : viewPosition.index;
  const first = trace.indexAfter(at - 1);
  const last = trace.indexAfter(at);
  return index !== undefined && index >= first && index <= last ? index : last;
}
