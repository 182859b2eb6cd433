// Serialises a view with its maps as arrays, so that comparisons include their order.

import type { LabEvent } from '../events/event';
import { applyEvent, type FoldState, initialState } from '../projections/cluster-fold';
import type { ClusterView } from '../views/views';

export const plain = (view: ClusterView): string =>
  JSON.stringify(view, (_, value: unknown) => (value instanceof Map ? [...value] : value));

export const foldOf = (events: readonly LabEvent[]): ClusterView => stateOf(events);

export function stateOf(events: readonly LabEvent[]): FoldState {
  const state = initialState();
  for (const event of events) applyEvent(state, event);
  return state;
}
