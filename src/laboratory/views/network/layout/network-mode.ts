// Decides the Overview's mode and divides its stage, as a pure function of the cluster's shape and the stage's size.
import { isLargeCluster } from '#base/cluster-size.ts';
import type { NodeId } from '#base/ids.ts';
import type { Ring } from '#simulator/lab/settings/ring-queries.ts';
import type { NodeGroup } from '../../picture/geometry/node-groups';
import type { NetworkLayout } from './network-layout';
import { layoutInsideRing } from './placement-layout';
import { layoutRegions, MAX_REGIONS } from './region-layout';
import { layoutStage, type StageLayout, type StageRequest } from './stage-layout';

export type NetworkMode =
  /** Only the nodes and their clients. */
  | 'network'
  /** One panel for each region. A partition cuts the links between the panels. */
  | 'regions'
  /** The ring of the Overview's figure, enlarged, beside the nodes. */
  | 'walk'
  /** A ring in the nodes' colours beside the nodes. */
  | 'placement'
  /** A ring in the nodes' colours around the nodes, each of which is at its only token. */
  | 'tokens'
  /** A heat map, because there are too many nodes to draw. */
  | 'heat';

export const hasRing = (mode: NetworkMode): boolean => mode !== 'network' && mode !== 'regions';
export const hasBand = (mode: NetworkMode): boolean => hasRing(mode) && mode !== 'walk';
export const hasNodeColours = (mode: NetworkMode): boolean => mode === 'placement' || mode === 'tokens';

export const hasShrinkButton = (frame: { mode: NetworkMode; canShrink: boolean; isCompact: boolean }): boolean =>
  hasRing(frame.mode) && frame.canShrink && !frame.isCompact;

const MAX_NAMED_TOKENS = 24;

/** Empty if there are too many tokens to label, or under `modulo` placement, which has slots instead. */
export const tokensToLabel = ({
  ring: { tokens, slotOf },
  mode,
}: {
  readonly ring: Ring;
  readonly mode: NetworkMode;
}) => (hasNodeColours(mode) && slotOf === undefined && tokens.length <= MAX_NAMED_TOKENS ? tokens : []);

export interface ModeLayout {
  readonly mode: NetworkMode;
  readonly stage: StageLayout;
  /** The nodes' places in the modes `regions` and `tokens`. */
  readonly fixed: NetworkLayout | undefined;
}

export interface ClusterShape {
  readonly nodes: readonly NodeId[];
  /** Empty unless there are several. */
  readonly datacenters: readonly NodeGroup[];
  /** The angle of each node's token, if each has only one. */
  readonly angles: ReadonlyMap<NodeId, number> | undefined;
  /** Whether a large ring is that of the figure, and not a band in the nodes' colours. */
  readonly isWalk?: boolean;
}

const MAX_NODES_INSIDE_RING = 8;

/** Returns the first mode that suits the wanted `request.ring` and fits. */
export function layOutMode(request: StageRequest, cluster: ClusterShape): ModeLayout {
  const { datacenters, angles, isWalk } = cluster;
  const { ring, isCompact } = request;

  if (ring === 'large' && !isWalk && angles !== undefined && angles.size <= MAX_NODES_INSIDE_RING) {
    const stage = layoutStage({ ...request, ring: 'around' });
    const fixed = layoutInsideRing(stage.ring, angles, stage, isCompact);
    if (fixed !== undefined) return { mode: 'tokens', stage, fixed };
  }

  if (ring !== 'large' && datacenters.length > 1 && datacenters.length <= MAX_REGIONS) {
    const stage = layoutStage({ ...request, ring: 'none' });
    const nodes = datacenters.flatMap((group) => group.nodes);
    const fixed = layoutRegions({ ...stage, area: stage.network, nodes, groups: datacenters, isCompact });
    if (fixed !== undefined) return { mode: 'regions', stage, fixed };
  }

  const stage = layoutStage(isCompact ? { ...request, ring: 'none' } : request);
  if (ring === 'large' && isLargeCluster(cluster.nodes.length)) return { mode: 'heat', stage, fixed: undefined };
  if (stage.ring.outer === 0) return { mode: 'network', stage, fixed: undefined };
  return { mode: isWalk ? 'walk' : 'placement', stage, fixed: undefined };
}
