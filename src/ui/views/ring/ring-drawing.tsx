// The SVG layer beneath the cards: the hash ring, the groups' panels and the links. Re-renders when the view updates.

import type { NodeId } from '../../../base/ids';
import type { ClusterView } from '../../../trace/views/views';
import { prefetchedComponent } from '../../browser/lazy-component';
import { nodeColour } from '../../format/node-colours';
import { useScreen } from '../../session/use-screen';
import { useUiStore } from '../../state/ui-store';
import { RingBand } from './band/ring-band';
import { TokenMarks } from './band/token-marks';
import type { Stroke, StrokeAction } from './controls/ring-stroke';
import type { Target } from './controls/ring-targets';
import { bandPath } from './geometry/band-path';
import { RingLinks } from './links/ring-links';
import { ringDescription } from './scene/node-status';
import type { SuspicionLine } from './scene/suspicion-lines';
import type { Network } from './scene/use-network';
import type { RingFrame } from './scene/use-ring-frame';
import type { RingScene } from './scene/use-ring-scene';

const KeyDots = prefetchedComponent(async () => (await import('./band/key-dots')).KeyDots);
const GroupPanels = prefetchedComponent(async () => (await import('./nodes/node-groups')).GroupPanels);
const QuorumOutlines = prefetchedComponent(async () => (await import('./nodes/node-groups')).QuorumOutlines);
const SelectedKey = prefetchedComponent(async () => (await import('./band/selected-key')).SelectedKey);
const TransferLines = prefetchedComponent(async () => (await import('./messages/transfer-lines')).TransferLines);
const HeatSummary = prefetchedComponent(async () => (await import('./band/heat-summary')).HeatSummary);
const HeatBand = prefetchedComponent(async () => (await import('./band/heat-band')).HeatBand);

interface RingDrawingProps {
  readonly frame: RingFrame;
  readonly scene: RingScene;
  readonly network: Network;
  readonly view: ClusterView;
  readonly target: Target | undefined;
  readonly meaning: StrokeAction | undefined;
}

export function RingDrawing(props: RingDrawingProps) {
  const { frame, scene, network, view, target, meaning } = props;
  const { layout, nodes } = frame;

  return (
    <svg
      role="img"
      aria-label={ringDescription(view, nodes, frame.hasBand)}
      width={layout.width}
      height={layout.height}
      className="absolute inset-0 block"
    >
      {network.panels.length > 0 && <GroupPanels panels={network.panels} gaps={network.paths.gaps} />}
      {scene.quorums.length > 0 && (
        <QuorumOutlines quorums={scene.quorums} boxes={network.boxes} fontPx={network.fontPx} />
      )}
      {frame.hasBand && <HashRing {...props} />}
      <RingLinks
        links={network.links}
        hovered={target?.kind === 'link' ? target.link.id : undefined}
        intent={target?.kind === 'link' ? target.intent : undefined}
        threatened={new Set((meaning?.links ?? []).map((link) => link.id))}
        scale={frame.scale}
      />
      {scene.transfers === 'arrows' && <TransferLines view={view} frame={frame} boxes={network.boxes} />}
      <RingSuspicions suspicions={network.suspicions} />
    </svg>
  );
}

/** Beside the network, the ring is grey, so that colours there mean versions. A hovered node's ranges stand out. */
function HashRing({ frame, scene: { heat, dots, joined, selectedKey }, network, view, target }: RingDrawingProps) {
  const { layout, nodes, arcs, indexOf, isPlacement } = frame;
  const hidesOwners = useScreen(({ hidden }) => hidden.includes('owners'));
  const selectedNode = useUiStore((ui) => ui.selectedNode);
  const isLive = (node: NodeId) => view.nodes.get(node)?.state === 'live';
  const hoveredNode = target?.kind === 'node' ? target.node : undefined;
  const marked = hoveredNode ?? selectedNode;

  return (
    <g className={isPlacement ? undefined : 'cursor-zoom-in'}>
      {heat === undefined ? (
        // The band recedes behind the ranges that move.
        <g opacity={isPlacement && frame.moves.length > 0 && target === undefined ? 0.45 : undefined}>
          <RingBand
            {...{ layout, arcs, nodes, indexOf }}
            faded={nodes.filter((node) => !isLive(node)).join(' ')}
            highlighted={hidesOwners ? undefined : (hoveredNode ?? joined)}
            isGrey={hidesOwners || !isPlacement}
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
      <MovingRanges frame={frame} view={view} />
      <TokenMarks frame={frame} />
      <KeyDots indexOf={indexOf} dots={dots} hovered={target?.kind === 'key' ? target.key : undefined} />
      {selectedKey?.marks !== undefined && (
        <SelectedKey
          {...{ layout, isLive, isPlacement }}
          marks={selectedKey.marks}
          name={selectedKey.name}
          token={selectedKey.token}
          replicaCount={frame.copies}
        />
      )}
    </g>
  );
}

/** The line that the user is dragging, above the cards. */
export function GestureStroke({ stroke, loop }: { readonly stroke: Stroke; readonly loop: boolean }) {
  const d = stroke.path.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${x} ${y}`).join('');
  return (
    <svg aria-hidden className="pointer-events-none absolute inset-0 z-2 size-full">
      <path
        d={loop ? `${d}Z` : d}
        fill={loop ? 'color-mix(in srgb, var(--accent) 10%, transparent)' : 'none'}
        stroke={loop ? 'var(--accent)' : 'var(--bad)'}
        strokeWidth="2"
        strokeLinecap="round"
        strokeLinejoin="round"
        strokeDasharray={loop ? '6 5' : undefined}
      />
    </svg>
  );
}

const THICK = 7;
const GAP = 2;

/** Draws the ranges that a ring change moves, in the new owner's colour. They are dashed until streaming completes. */
function MovingRanges({ frame: { layout, moves, indexOf }, view }: Pick<RingDrawingProps, 'frame' | 'view'>) {
  const rim = layout.inner - GAP;
  return (
    <g transform={`translate(${layout.centre.x} ${layout.centre.y})`}>
      {moves.map((move) => {
        const arrived = view.transfers.get(`${move.from} ${move.to}`)?.state === 'complete';
        return (
          <path
            key={`${move.start}`}
            data-moves={`${move.from}>${move.to}`}
            d={bandPath(rim - THICK, rim, move)}
            fill={arrived ? nodeColour(indexOf(move.to)) : 'var(--stage)'}
            stroke={nodeColour(indexOf(move.to))}
            strokeWidth="1.4"
            strokeDasharray={arrived ? undefined : '3 2'}
          >
            <title>{`${move.from} → ${move.to}: ${arrived ? 'streamed' : 'moves'}`}</title>
          </path>
        );
      })}
    </g>
  );
}

/** Draws an arrow from each observer to the node it suspects (dotted) or has marked down (dashed). */
function RingSuspicions({ suspicions }: { readonly suspicions: readonly SuspicionLine[] }) {
  return (
    <g fill="none" stroke="var(--ink-2)" strokeWidth="1.8" strokeLinecap="round" pointerEvents="none">
      {suspicions.map(({ believer, subject, kind, a, b }) => (
        <g
          key={`${believer} ${subject}`}
          data-doubt={`${believer}>${subject}`}
          data-kind={kind}
          stroke={kind === 'down' ? 'var(--bad)' : undefined}
        >
          <path d={`M${a.x} ${a.y}L${b.x} ${b.y}`} strokeDasharray={kind === 'down' ? '6 5' : '0.1 5'} />
          <path d={arrowheadPath(a, b)} strokeLinejoin="round" />
        </g>
      ))}
    </g>
  );
}

const HEAD = 7;

function arrowheadPath(a: SuspicionLine['a'], b: SuspicionLine['b']): string {
  const angle = Math.atan2(b.y - a.y, b.x - a.x);
  const arrowheadPoint = (turn: number) =>
    `${b.x - HEAD * Math.cos(angle + turn)} ${b.y - HEAD * Math.sin(angle + turn)}`;
  return `M${arrowheadPoint(0.5)}L${b.x} ${b.y}L${arrowheadPoint(-0.5)}`;
}
