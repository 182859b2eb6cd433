// Named groups of nodes, such as the sides of a partition.
import type { NodeId } from '#base/ids.ts';
import { isInsidePolygon } from './link-hits';
import type { Point } from './ring-geometry';

export interface NodeGroup {
  readonly name: string;
  /** Replaces the name where space is short. */
  readonly shortName: string;
  readonly nodes: readonly NodeId[];
}

export const inDifferentGroups = (groups: readonly NodeGroup[], a: NodeId, b: NodeId): boolean =>
  groups.some(({ nodes }) => nodes.includes(a) !== nodes.includes(b));

/** A side of a partition keeps its number while nodes change sides. */
export interface Side extends NodeGroup {
  readonly number: number;
}

export interface OutlinedSide {
  readonly side: Side;
  readonly outline: readonly Point[];
}

/** Returns the side whose region contains a point, if any does. */
export const sideAt = (
  partition: { readonly regions: readonly OutlinedSide[] } | undefined,
  at: Point,
): Side | undefined => partition?.regions.find(({ outline }) => isInsidePolygon(at, outline))?.side;
