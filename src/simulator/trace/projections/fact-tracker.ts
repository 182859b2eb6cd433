// The facts about replicas, requests and faults for code that reads the trace event by event. It runs the same
// projections as the trace log, so that its answers cannot differ from those of the views.
import type { LabEvent } from '../events/event';
import type { ClusterView, FactView, ViewName } from '../views/views';
import { applyToViews, copyState, type FoldState, initialState } from './cluster-fold';

const NAMES = [
  'cluster',
  'nodes',
  'links',
  'messages',
  'records',
  'requests',
  'versions',
  'hints',
  'ring',
  'transfers',
] as const;
const MESSAGES = ['messages', 'requests'] as const;

export class FactTracker<Extra extends ViewName = never> {
  private readonly state: FoldState;
  private readonly names: readonly ViewName[];

  /**
   * `start` is a view from a TraceLog, which is copied. Without it, the tracker starts before the first event. The
   * `extra` views are updated after the others.
   */
  constructor(start?: ClusterView, extra: readonly Extra[] = []) {
    this.names = [...NAMES, ...extra];
    this.state = start === undefined ? initialState() : copyState(start as FoldState);
  }

  /** The same object throughout, which `apply` modifies. */
  get view(): FactView & Pick<ClusterView, Extra> {
    return this.state;
  }

  apply(event: LabEvent): void {
    // Most events are messages. Only two views read them, and the facts need only those of requests.
    if (event.kind !== 'MessageSent' && event.kind !== 'MessageDelivered') applyToViews(this.state, event, this.names);
    else if (event.kind === 'MessageDelivered' || event.request !== undefined)
      applyToViews(this.state, event, MESSAGES);
  }
}
