// A position in the trace with the view at that position. Moving forward applies events one by one. Moving back or far
// ahead restarts from the nearest checkpoint and records finer checkpoints (the trail).

import type { LabEvent } from '../events/event';
import { applyEvent, copyState, type FoldState } from '../projections/cluster-fold';
import { pushBounded } from '../views/bounded';
import type { ClusterView } from '../views/views';
import type { Checkpoint, Checkpoints } from './checkpoints';

export class Cursor {
  private index: number;
  private state: FoldState;
  /** Replaced on every move, so that consumers can detect changes by identity. */
  private view: ClusterView;
  /** Finer checkpoints since the last shared one, in ascending order. They make repeated backward steps cheap. */
  private trail: Checkpoint[] = [];

  constructor(
    private readonly checkpoints: Checkpoints,
    private readonly eventAt: (index: number) => LabEvent,
  ) {
    const start = checkpoints.nearest(0);
    this.index = start.index;
    this.state = copyState(start.state);
    this.view = { ...this.state };
  }

  /** Number of events applied. */
  get position(): number {
    return this.index;
  }

  /**
   * Returns the view after the first `target` events, valid until the next call. REQUIRES: `target` is within the
   * retained trace.
   */
  viewAt(target: number): ClusterView {
    if (target !== this.index) {
      this.moveTo(target);
      this.view = { ...this.state };
    }
    return this.view;
  }

  private moveTo(target: number): void {
    const start = this.startFor(target);
    const restored = target < this.index || start.index > this.index;
    if (restored) {
      this.index = start.index;
      this.state = copyState(start.state);
    }
    while (this.index < target) {
      applyEvent(this.state, this.eventAt(this.index));
      this.index++;
      this.checkpoints.offer(this.index, this.state);
      if (restored && this.index < target && this.index % this.checkpoints.limits.trailSpacing === 0) this.leaveTrail();
    }
  }

  // Only trail entries between the checkpoint and the target remain useful.
  private startFor(target: number): Checkpoint {
    const checkpoint = this.checkpoints.nearest(target);
    this.trail = this.trail.filter(({ index }) => checkpoint.index < index && index <= target);
    return this.trail.at(-1) ?? checkpoint;
  }

  private leaveTrail(): void {
    pushBounded(this.trail, { index: this.index, state: copyState(this.state) }, this.checkpoints.limits.trailCount);
  }
}
