// Decides the Ring view's mode and divides its stage, as a pure function of the cluster's shape and the stage's size.
import { isLargeCluster } from '../../../../base/cluster-size';
import type { NodeId } from '../../../../base/ids';
import type { Ring } from '../../../../lab/settings/ring-queries';
import { MAGNIFIED_HEIGHT_EM } from '../geometry/magnified-walk';
import type { NodeGroup } from '../geometry/node-groups';
import { layoutNetwork, type NetworkLayout } from './network-layout';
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
  readonly nodes: readonly NodeId[];
  /** Empty unless the network is partitioned. */
  readonly sides: readonly NodeGroup[];
  /** Empty unless there are several. */
  readonly datacenters: readonly NodeGroup[];
  /** The angle of each node's token, if each has only one. */
  readonly angles: ReadonlyMap<NodeId, number> | undefined;
}

const MAX_NODES_INSIDE_RING = 8;

/** Returns the first mode that suits the wanted `request.ring` and fits. */
export function layOutMode(request: StageRequest, cluster: ClusterShape): ModeLayout {
  const { datacenters, angles } = cluster;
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

  const stage = isCompact ? layoutStage({ ...request, ring: 'none' }) : stageWithRoomForValues(request, cluster);
  if (ring === 'large' && isLargeCluster(cluster.nodes.length)) return { mode: 'heat', stage, fixed: undefined };
  if (stage.ring.outer === 0) return { mode: 'network', stage, fixed: undefined };
  if (ring !== 'large') return { mode: 'beside', stage, fixed: undefined };
  return {
    mode: 'placement',
    stage: request.isStudied && request.hasWalk ? withRoomForWalk(stage) : stage,
    fixed: undefined,
  };
}

const MIN_RADIUS_AROUND_WALK_PX = 105;

/** On a phone, the walk does not fit inside the enlarged ring, and takes the place of the client beside it. */
function withRoomForWalk(stage: StageLayout): StageLayout {
  const {
    ring,
    clientSlots: [slot],
    fontPx,
  } = stage;
  if (slot === undefined || ring.inner >= MIN_RADIUS_AROUND_WALK_PX) return stage;

  const height = MAGNIFIED_HEIGHT_EM * fontPx;
  const width = Math.max(slot.width, ring.centre.x - ring.outer - fontPx - slot.x);
  const walk = { x: slot.x, y: slot.y + (slot.height - height) / 2, width, height };
  return { ...stage, clientSlots: [], lens: { heading: { ...walk, height: 0 }, walk, hasRing: true } };
}

/** At the default text size. */
const LOW_STAGE_PX = 340;
/** A narrower card has no room for a word such as "stale" beside its value. */
const LABELLED_CARD_EM = 8.5;
/** If not all nodes can have a card, a key's usual number of replicas should. */
const REPLICAS = 3;

/** A low stage gives up the small ring, then the clients' cards, and then the client's line, before a node's value. */
function stageWithRoomForValues(request: StageRequest, { nodes, sides, datacenters }: ClusterShape): StageLayout {
  const whole = layoutStage(request);
  const isLow = request.height < LOW_STAGE_PX * request.textScale;
  const keepsRing = request.ring === 'large' || (request.ring === 'beside' && request.needsRing);
  if (!isLow || keepsRing || request.isPair || isLargeCluster(nodes.length)) return whole;

  const reduced = (changes: Partial<StageRequest>): StageLayout => ({
    ...layoutStage({ ...request, ring: 'none', hasTitle: false, ...changes }),
    isReduced: true,
  });
  const withLine = reduced({ isMinimal: true });
  const stages = [whole, reduced({}), withLine];
  const bare = reduced({ isMinimal: true, hasClients: false });

  const groups = sides.length > 0 ? sides : datacenters;
  const hasCards = (widthEm: number, featured: readonly NodeId[]) => (stage: StageLayout) => {
    const { card, withCards } = layoutNetwork({
      ...stage,
      area: stage.network,
      nodes,
      groups,
      featured,
      isCompact: false,
    });
    return card !== undefined && card.width >= widthEm * card.fontPx && withCards.size >= featured.length;
  };

  return (
    stages.find(hasCards(LABELLED_CARD_EM, [])) ??
    [...stages, bare].find(hasCards(0, [])) ??
    [...stages, bare].find(hasCards(0, nodes.slice(0, REPLICAS))) ??
    withLine
  );
}
