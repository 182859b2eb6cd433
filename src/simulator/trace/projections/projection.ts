// The Projection interface. A projection builds one view by applying the trace's events in order, like a reducer.
import type { LabEvent } from '../events/event';
import type { ClusterView } from '../views/views';

/**
 * `State` is the view's type with mutable maps and arrays. `apply` may change those collections but never mutates an
 * entry, so `copy` needs only a shallow clone of each and checkpoints can share the entries.
 */
export interface Projection<State> {
  initial(): State;
  /** `whole` is the complete view. Projections listed earlier in cluster-fold.ts have already applied this event. */
  apply(state: State, event: LabEvent, whole: ClusterView): void;
  copy(state: State): State;
  /** Number of entries in the state, as an estimate of a checkpoint's size. */
  weight(state: State): number;
}

/** A view whose fields can be assigned. */
export type Mutable<View> = { -readonly [Field in keyof View]: View[Field] };
