// Hooks through which a user's function (the `customFunction` setting) replaces one of the protocol's algorithms.
import type { NodeId } from '#base/ids.ts';
import type { CoordinatedRequest } from './coordinator/coordinated-request';
import type { ComparedNode } from './repair/comparison';
import type { RequestPlan } from './ring/preference';
import type { VersionSet } from './versions/version-set';
import type { Versioning } from './versions/versioning';

/** Each method may return undefined, in which case the built-in algorithm decides. */
export interface Overrides {
  readonly versioning?: Versioning;
  plan?(key: string): RequestPlan | undefined;
  readRepairTargets?(request: CoordinatedRequest, merged: VersionSet): readonly NodeId[] | undefined;
  /** Returns the indexes to compare on the next level or, at the leaves, the buckets to exchange. */
  merkleDiff?(nodes: readonly ComparedNode[], level: number): readonly number[] | undefined;
}
