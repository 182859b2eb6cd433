// The datacenters of a cluster, which the page calls regions.
import type { Settings } from '#simulator/trace/events/event.ts';

/** The consistency levels that a client in a region chooses between, from the nearest replicas to the farthest. */
export const REGION_LEVELS = ['local_quorum', 'quorum', 'each_quorum'] as const;

export const datacenterNames = ({ replicasPerDc = {} }: Pick<Settings, 'replicasPerDc'>): readonly string[] =>
  Object.keys(replicasPerDc);
