// Decides the Ring view's mode and divides its stage, as a pure function of the cluster's shape and the stage's size.
import { isLargeCluster } from '../../../../base/cluster-size';
import type { NodeId } from '../../../../base/ids';
import type { Ring } from '../../../../lab/settings/ring-queries';
import type { NodeGroup } from '../geometry/node-groups';
import type { NetworkLayout } from './network-layout';
import { layoutInsideRing } from './placement-layout';
import { layoutRegions, MAX_REGIONS } from './region-layout';
import { layoutStage, type StageLayout, type StageRequest } from './stage-layout';

/** What each mode draws as its hash ring. Only a large ring answers clicks on its ranges. */
const RINGS = {
  /** Only the nodes. */
  network: 'none',
  /** One panel for each region. A partition cuts the links between the panels. */
  regions: 'none',
  /** A grey ring beside the nodes. */
  beside: 'small',
  /** A ring in the nodes' colours beside the nodes. */
  placement: 'large',
  /** A ring in the nodes' colours around the nodes, each of which is at its only token. */
  tokens: 'large',
  /** A heat map, because there are too many nodes to draw. */
  heat: 'large',
} as const;

export type RingMode = keyof typeof RINGS;

export const ringSizeIn = (mode: RingMode) => RINGS[mode];
export const hasNodeColours = (mode: RingMode): boolean => mode === 'placement' || mode === 'tokens';

const MAX_NAMED_TOKENS = 24;

/** Empty if there are too many tokens to label, or under `modulo` placement, which has slots instead. */
export const tokensToLabel = ({ ring: { tokens, slotOf }, mode }: { readonly ring: Ring; readonly mode: RingMode }) =>
  hasNodeColours(mode) && slotOf === undefined && tokens.length <= MAX_NAMED_TOKENS ? tokens : [];

export interface ModeLayout {
  readonly mode: RingMode;
  readonly stage: StageLayout;
  /** The nodes' places in the modes `regions` and `tokens`. In the others, they depend on the selected key. */
  readonly fixed: NetworkLayout | undefined;
}

export interface ClusterShape {
  readonly nodeCount: number;
  /** Empty unless there are several. */
  readonly datacenters: readonly NodeGroup[];
  /** The angle of each node's token, if each has only one. */
  readonly angles: ReadonlyMap<NodeId, number> | undefined;
}

const MAX_NODES_INSIDE_RING = 8;

/** Returns the first mode that suits the wanted `request.ring` and fits. */
export function layOutMode(request: StageRequest, { nodeCount, datacenters, angles }: ClusterShape): ModeLayout {
  const { ring, isCompact } = request;

  if (ring === 'large' && angles !== undefined && angles.size <= MAX_NODES_INSIDE_RING) {
    const stage = layoutStage({ ...request, ring: 'around' });
    const fixed = layoutInsideRing(stage.ring, angles, stage, isCompact);
    if (fixed !== undefined) return { mode: 'tokens', stage, fixed };
  }

  if (ring !== 'large' && datacenters.length > 1 && datacenters.length <= MAX_REGIONS) {
    const stage = layoutStage({ ...request, ring: 'none', hasRegions: true });
    const nodes = datacenters.flatMap((group) => group.nodes);
    const fixed = layoutRegions({ ...stage, area: stage.network, nodes, groups: datacenters, featured: [], isCompact });
    if (fixed !== undefined) return { mode: 'regions', stage, fixed };
  }

  const stage = layoutStage(isCompact ? { ...request, ring: 'none' } : request);
  if (ring === 'large' && isLargeCluster(nodeCount)) return { mode: 'heat', stage, fixed: undefined };
  if (stage.ring.outer === 0) return { mode: 'network', stage, fixed: undefined };
  return { mode: ring === 'large' ? 'placement' : 'beside', stage, fixed: undefined };
}
