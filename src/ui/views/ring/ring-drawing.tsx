// The ring's SVG layer: everything except labels and in-flight messages. Re-renders when the view updates.

import { type MouseEventHandler, useId } from 'react';
import type { NodeId } from '../../../base/ids';
import type { ClusterView } from '../../../trace/views/views';
import { prefetchedComponent } from '../../browser/lazy-component';
import { nodeColour } from '../../format/node-colours';
import { useScreen } from '../../session/use-screen';
import { useUiStore } from '../../state/ui-store';
import { useTheme } from '../common/use-theme';
import { NodePatterns } from './band/node-patterns';
import { RingBand } from './band/ring-band';
import { TokenMarks } from './band/token-marks';
import type { Stroke, StrokeAction } from './controls/ring-stroke';
import type { Target } from './controls/ring-targets';
import type { RingGestures } from './controls/use-ring-gestures';
import { bandPath } from './geometry/band-path';
import { type Box, boxesOverlap } from './geometry/label-placement';
import { RingLinks } from './links/ring-links';
import { outerNameBox, RingNode } from './nodes/ring-node';
import { nodeStatus, ringDescription } from './scene/node-status';
import type { SuspicionLine } from './scene/suspicion-lines';
import { type RingFrame, type RingScene, useLessonStepScene } from './scene/use-ring-scene';

const KeyDots = prefetchedComponent(async () => (await import('./band/key-dots')).KeyDots);
const NodeRegions = prefetchedComponent(async () => (await import('./nodes/node-regions')).NodeRegions);
const QuorumOutlines = prefetchedComponent(async () => (await import('./nodes/node-regions')).QuorumOutlines);
const SelectedKey = prefetchedComponent(async () => (await import('./band/selected-key')).SelectedKey);
const TransferLines = prefetchedComponent(async () => (await import('./messages/transfer-lines')).TransferLines);
const HeatSummary = prefetchedComponent(async () => (await import('./band/heat-summary')).HeatSummary);
const HeatBand = prefetchedComponent(async () => (await import('./band/heat-band')).HeatBand);

interface RingDrawingProps {
  readonly frame: RingFrame;
  readonly scene: RingScene;
  readonly view: ClusterView;
  readonly target: Target | undefined;
  readonly stroke: Stroke | undefined;
  readonly meaning: StrokeAction | undefined;
  readonly handlers: RingGestures['handlers'] & { readonly onDoubleClick: MouseEventHandler };
}

export function RingDrawing({ frame, scene, view, target, stroke, meaning, handlers }: RingDrawingProps) {
  const { layout, nodes } = frame;
  const { heat } = scene;
  const patterns = useId();
  const { scale } = useTheme();
  const selectedNode = useUiStore((ui) => ui.selectedNode);

  const isLive = (node: NodeId) => view.nodes.get(node)?.state === 'live';
  const hoveredNode = target?.kind === 'node' ? target.node : undefined;
  const marked = hoveredNode ?? selectedNode;
  const step = useLessonStepScene();
  // The band recedes while the story is about something else, or about only the ranges that move.
  const isBandFaded =
    scene.active.size > 0 &&
    (scene.beat?.topic !== 'ring' || frame.moves.length > 0) &&
    step === undefined &&
    target?.kind !== 'range' &&
    !hoveredNode;
  const threatened = new Set((meaning?.links ?? []).map((link) => link.id));

  return (
    <svg
      role="img"
      aria-label={ringDescription(view, nodes, frame.hasBand)}
      width={layout.width}
      height={layout.height}
      className="absolute inset-0 block cursor-crosshair"
      style={{ touchAction: 'pinch-zoom' }}
      {...handlers}
    >
      <NodePatterns id={patterns} />
      {frame.groups.length > 0 && <NodeRegions frame={frame} />}
      {scene.quorums.length > 0 && <QuorumOutlines frame={frame} quorums={scene.quorums} />}
      {!frame.hasBand && frame.isAtTokens && nodes.length > 2 && (
        <circle
          cx={layout.centre.x}
          cy={layout.centre.y}
          r={layout.orbit}
          fill="none"
          stroke="var(--raised)"
          strokeWidth="12"
        />
      )}
      {!frame.hasBand ? null : heat === undefined ? (
        <g opacity={isBandFaded ? 0.45 : undefined}>
          <RingBand
            layout={layout}
            arcs={frame.arcs}
            nodes={nodes}
            indexOf={frame.indexOf}
            faded={nodes.filter((node) => !isLive(node)).join(' ')}
            highlighted={hoveredNode ?? scene.joined}
            isGrey={step?.hide?.includes('owners') === true}
          />
        </g>
      ) : (
        <HeatBand
          layout={layout}
          heat={heat}
          arcs={frame.arcs}
          marked={marked}
          hovered={target?.kind === 'slice' ? target.slice.index : undefined}
        />
      )}
      {frame.hasBand && <MovingRanges frame={frame} view={view} />}
      <TokenMarks frame={frame} />
      <KeyDots indexOf={frame.indexOf} dots={scene.dots} hovered={target?.kind === 'key' ? target.key : undefined} />
      <RingLinks
        links={scene.links}
        hovered={target?.kind === 'link' ? target.link.id : undefined}
        intent={target?.kind === 'link' ? target.intent : undefined}
        threatened={threatened}
        tinted={frame.sides.length > 0}
        scale={scale}
      />
      {scene.transfers === 'arrows' && <TransferLines view={view} frame={frame} scale={scale} />}
      <RingSuspicions suspicions={scene.suspicions} />
      {heat === undefined ? (
        <RingNodes patterns={patterns} frame={frame} scene={scene} view={view} hoveredNode={hoveredNode} />
      ) : (
        <HeatSummary frame={frame} view={view} heat={heat} marked={marked} scale={scale} />
      )}
      {scene.selectedKey?.marks !== undefined && (
        <SelectedKey
          layout={layout}
          marks={scene.selectedKey.marks}
          name={scene.selectedKey.name}
          token={scene.selectedKey.token}
          replicaCount={frame.copies}
          indexOf={frame.indexOf}
          isLive={isLive}
          scale={scale}
        />
      )}
      {stroke !== undefined && <GestureStroke stroke={stroke} loop={meaning?.kind === 'lasso'} />}
    </svg>
  );
}

interface RingNodesProps extends Pick<RingDrawingProps, 'frame' | 'scene' | 'view'> {
  readonly patterns: string;
  readonly hoveredNode: NodeId | undefined;
}

function RingNodes({ patterns, frame, scene, view, hoveredNode }: RingNodesProps) {
  const { layout, nodes, points } = frame;
  const { scale } = useTheme();
  const selectedNode = useUiStore((ui) => ui.selectedNode);
  const named = layout.size === 'dot' ? nodesWithRoomForName(frame, view, selectedNode, scale) : undefined;
  const hidden = useScreen((screen) => screen.hidden);

  const { active, request } = scene;
  const { home = [], fallbacks = [] } = scene.selectedKey?.replicas ?? {};
  const involved = new Set([
    ...home,
    ...fallbacks,
    ...(request === undefined ? [] : [request.coordinator, ...scene.parts.keys()]),
  ]);

  return nodes.map((node) => {
    const at = points.get(node) ?? layout.centre;
    const status = nodeStatus(node, view, frame.sides, hidden.includes('gossip'));
    // Any node may send keys in a ring change, although the beat names only the first.
    const isBystander =
      scene.beat !== undefined &&
      scene.transfers !== 'keys' &&
      active.size > 0 &&
      status.label === undefined &&
      !involved.has(node);
    return (
      <RingNode
        key={node}
        node={node}
        index={frame.hasBand && !hidden.includes('owners') ? frame.indexOf(node) : undefined}
        patterns={patterns}
        x={at.x}
        y={at.y}
        radius={layout.nodeRadius}
        size={layout.size}
        scale={scale}
        hasHintMark={!scene.slots.has(node) && !hidden.includes('hint') && (view.nodes.get(node)?.hintsHeld ?? 0) > 0}
        {...status}
        isNamed={named?.has(node) ?? true}
        selected={selectedNode === node}
        hovered={hoveredNode === node}
        emphasis={active.has(node) ? 'active' : isBystander ? 'faded' : undefined}
        outwardX={(at.x - layout.centre.x) / layout.orbit}
        outwardY={(at.y - layout.centre.y) / layout.orbit}
      />
    );
  });
}

/** Returns the nodes whose names can be drawn without overlap. The selected node and down nodes have priority. */
function nodesWithRoomForName(
  { layout, nodes, angles }: RingFrame,
  view: ClusterView,
  selected: NodeId | undefined,
  scale: number,
) {
  const urgent = nodes.filter((node) => node === selected || view.nodes.get(node)?.state !== 'live');
  const boxes = new Map<NodeId, Box>();
  for (const node of new Set([...urgent, ...angles.keys()])) {
    const angle = angles.get(node) ?? 0;
    const outwardX = Math.sin(angle);
    const outwardY = -Math.cos(angle);
    const box = outerNameBox({ node, radius: layout.orbit + layout.nodeRadius, scale, outwardX, outwardY });
    if (![...boxes.values()].some((other) => boxesOverlap(box, other))) boxes.set(node, box);
  }
  return boxes;
}

function GestureStroke({ stroke, loop }: { readonly stroke: Stroke; readonly loop: boolean }) {
  const d = stroke.path.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${x} ${y}`).join('');
  return (
    <path
      d={loop ? `${d}Z` : d}
      fill={loop ? 'color-mix(in srgb, var(--accent) 10%, transparent)' : 'none'}
      stroke={loop ? 'var(--accent)' : 'var(--bad)'}
      strokeWidth="2"
      strokeLinecap="round"
      strokeLinejoin="round"
      strokeDasharray={loop ? '6 5' : undefined}
      pointerEvents="none"
    />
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
    <g fill="none" stroke="var(--warn)" strokeWidth="1.8" strokeLinecap="round" pointerEvents="none">
      {suspicions.map(({ believer, subject, kind, a, b }) => (
        <g key={`${believer} ${subject}`} data-doubt={`${believer}>${subject}`} data-kind={kind}>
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
