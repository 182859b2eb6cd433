// Periodic snapshots of the cluster view, so that seeking in the trace replays events only from the nearest snapshot.
import { copyState, countStateEntries, type FoldState, initialState } from '../projections/cluster-fold';

/** The view state after the first `index` events. */
export interface Checkpoint {
  readonly index: number;
  readonly state: FoldState;
}

/** Applies the event with this index to the state. */
export type ApplyAt = (state: FoldState, index: number) => void;

export interface CheckpointLimits {
  /** Initial number of events between checkpoints. */
  readonly spacing: number;
  readonly count: number;
  /** Bounds memory use: the maximum number of map and array entries in all checkpoints together. */
  readonly weight: number;
  /** Spacing and maximum number of the extra, closely spaced checkpoints that speed up stepping backwards. */
  readonly trailSpacing: number;
  readonly trailCount: number;
}

export const CHECKPOINT_LIMITS: CheckpointLimits = {
  spacing: 1_000,
  count: 256,
  weight: 1_000_000,
  trailSpacing: 250,
  trailCount: 64,
};

export class Checkpoints {
  /** The state just before the oldest retained event. */
  base: Checkpoint;
  /** Checkpoints after the base, at multiples of `spacing`, in ascending order. */
  private kept: { readonly checkpoint: Checkpoint; readonly weight: number }[] = [];
  private spacing: number;
  private weight = 0;

  /** `initial` is the state before the first event. It is never changed. */
  constructor(
    readonly limits: CheckpointLimits,
    initial: FoldState = initialState(),
  ) {
    this.base = { index: 0, state: initial };
    this.spacing = limits.spacing;
  }

  /** Returns the last checkpoint at or before `index`, or the base. Copy its state before changing it. */
  nearest(index: number): Checkpoint {
    return this.kept.findLast(({ checkpoint }) => checkpoint.index <= index)?.checkpoint ?? this.base;
  }

  /** Stores a checkpoint if one is due at `index`. Called after every applied event. */
  saveIfDue(index: number, state: FoldState): void {
    if (index % this.spacing !== 0 || index <= (this.kept.at(-1)?.checkpoint.index ?? this.base.index)) return;
    const weight = countStateEntries(state);
    this.kept.push({ checkpoint: { index, state: copyState(state) }, weight });
    this.weight += weight;
    while (this.kept.length > 1 && (this.kept.length > this.limits.count || this.weight > this.limits.weight)) {
      this.thinCheckpoints();
    }
  }

  /** Moves the base forward to `target`, so that the events before it can be dropped. */
  rebase(target: number, applyAt: ApplyAt): void {
    const start = this.nearest(target);
    const state = copyState(start.state);
    for (let index = start.index; index < target; index++) applyAt(state, index);
    this.base = { index: target, state };
    this.keepOnly((index) => index > target);
  }

  private thinCheckpoints(): void {
    this.spacing *= 2;
    this.keepOnly((index) => index % this.spacing === 0);
  }

  private keepOnly(wanted: (index: number) => boolean): void {
    this.kept = this.kept.filter(({ checkpoint }) => wanted(checkpoint.index));
    this.weight = this.kept.reduce((sum, one) => sum + one.weight, 0);
  }
}
