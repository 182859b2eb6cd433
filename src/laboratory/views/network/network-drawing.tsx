// The SVG layer beneath the cards: the hash ring, the groups' panels and the links. Re-renders when the view updates.

import type { NodeId } from '#base/ids.ts';
import { prefetchedComponent } from '../../browser/lazy-component';
import { useUiStore } from '../../state/ui-store';
import { RingBand } from './band/ring-band';
import type { LayerProps } from './cards/use-network';
import type { Target } from './controls/pointer-targets';
import type { StrokeAction } from './controls/stroke';
import { hasBand, hasRing } from './layout/network-mode';
import { NetworkLinks } from './links/network-links';
import { ringSummary } from './scene/node-status';

const TokenMarks = prefetchedComponent(async () => (await import('./band/token-marks')).TokenMarks);
const MovingRanges = prefetchedComponent(async () => (await import('./network-overlays')).MovingRanges);
const JoinRanges = prefetchedComponent(async () => (await import('./network-overlays')).JoinRanges);
const JoinWalk = prefetchedComponent(async () => (await import('./band/join-walk')).JoinWalk);
const NetworkSuspicions = prefetchedComponent(async () => (await import('./network-overlays')).NetworkSuspicions);
const KeyDots = prefetchedComponent(async () => (await import('./band/key-dots')).KeyDots);
const GroupPanels = prefetchedComponent(async () => (await import('./nodes/node-groups')).GroupPanels);
const PartitionRegions = prefetchedComponent(async () => (await import('./labels/partition-marks')).PartitionRegions);
const QuorumOutlines = prefetchedComponent(async () => (await import('./nodes/node-groups')).QuorumOutlines);
const TransferLines = prefetchedComponent(async () => (await import('./messages/transfer-lines')).TransferLines);
const HeatSummary = prefetchedComponent(async () => (await import('./band/heat-summary')).HeatSummary);
const HeatBand = prefetchedComponent(async () => (await import('./band/heat-band')).HeatBand);

interface NetworkDrawingProps extends LayerProps {
  readonly target: Target | undefined;
  readonly meaning: StrokeAction | undefined;
}

export function NetworkDrawing(props: NetworkDrawingProps) {
  const { frame, scene, network, view, target, meaning } = props;
  const { layout } = frame;
  const { partition, panels } = network;
  const { name, isNamed } = scene.selectedKey ?? {};

  return (
    <svg
      role="img"
      aria-label={ringSummary(view, frame, hasRing(frame.mode), isNamed ? name : undefined)}
      width={layout.width}
      height={layout.height}
      className="absolute inset-0 block"
    >
      {partition && <PartitionRegions partition={partition} />}
      {!partition && panels.length > 0 && <GroupPanels panels={panels} />}
      {scene.quorums.length > 0 && (
        <QuorumOutlines quorums={scene.quorums} boxes={network.boxes} fontPx={network.fontPx} />
      )}
      {hasBand(frame.mode) && <HashRing {...props} />}
      <NetworkLinks
        links={[...network.links, ...(meaning?.links.filter(({ isDormant }) => isDormant) ?? [])]}
        hovered={target?.kind === 'link' ? target.link.id : undefined}
        intent={target?.kind === 'link' ? target.intent : undefined}
        threatened={new Set((meaning?.links ?? []).map((link) => link.id))}
        scale={frame.scale}
      />
      {frame.join && <JoinWalk {...{ frame, scene, view }} />}
      {scene.transfers === 'arrows' && <TransferLines {...{ view, frame, scene, network }} />}
      <NetworkSuspicions suspicions={network.suspicions} />
    </svg>
  );
}

/** A hovered node's ranges stand out. */
function HashRing({ frame, scene: { heat, dots, joined, shows }, network, view, target }: NetworkDrawingProps) {
  const { layout, nodes, arcs, indexOf } = frame;
  const hidesOwners = !shows.owners;
  const selectedNode = useUiStore((ui) => ui.selectedNode);
  const isLive = (node: NodeId) => view.nodes.get(node)?.state === 'live';
  const hoveredNode = target?.kind === 'node' ? target.node : undefined;
  const marked = hoveredNode ?? selectedNode;

  return (
    <g>
      {heat === undefined ? (
        // The band recedes behind the ranges that move.
        <g opacity={!frame.join && frame.moves.length > 0 && target === undefined ? 0.45 : undefined}>
          <RingBand
            {...{ layout, arcs, nodes }}
            faded={nodes.filter((node) => !isLive(node)).join(' ')}
            highlighted={hidesOwners ? undefined : (hoveredNode ?? (frame.join ? undefined : joined))}
            indexOf={hidesOwners || frame.join ? undefined : indexOf}
          />
        </g>
      ) : (
        <>
          <HeatBand
            {...{ layout, heat, arcs, marked }}
            hovered={target?.kind === 'slice' ? target.slice.index : undefined}
          />
          <HeatSummary {...{ frame, network, view, heat, marked }} />
        </>
      )}
      {frame.join ? <JoinRanges frame={frame} /> : <MovingRanges frame={frame} view={view} />}
      <TokenMarks frame={frame} marked={hidesOwners || heat !== undefined ? undefined : hoveredNode} />
      <KeyDots indexOf={indexOf} dots={dots} hovered={target?.kind === 'key' ? target.key : undefined} />
    </g>
  );
}
