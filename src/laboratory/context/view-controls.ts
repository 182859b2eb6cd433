// The controls that a view offers on behalf of a feature. The page passes them in, because views do not import features.

import { type ComponentType, createContext, useContext } from 'react';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { TrafficMark } from '#simulator/trace/views/views.ts';

export interface ViewControls {
  readonly TrafficButton: ComponentType<{ readonly size?: 'small'; readonly className?: string }>;
  readonly TrafficControls: ComponentType;
  readonly GuaranteeSlot: ComponentType;
  /** Replays one request of the traffic on the ring. `beats` are the request's own. */
  watchRequest(lab: ObservableLab, mark: TrafficMark, beats: readonly Beat[]): void;
  /** Opens Compare with a design for each consistency level. */
  compareLevels(): void;
  /** Opens these versions of a key in a product that debugs merges. Without it, the views have no such button. */
  debugVersions?(lab: ObservableLab, key: string, ids: readonly string[]): void;
  openDynamoExample(): void;
}

export const ViewControlsContext = createContext<ViewControls | undefined>(undefined);

export function useViewControls(): ViewControls {
  const controls = useContext(ViewControlsContext);
  if (controls === undefined) throw new Error('broken invariant: a view was rendered outside ViewControlsContext');
  return controls;
}
