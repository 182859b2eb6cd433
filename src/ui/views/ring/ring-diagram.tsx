// The interactive ring diagram: token ownership, node and link status, in-flight messages and the selected key's
// preference list.

import { useCallback, useContext, useEffect, useState } from 'react';
import { omitUndefined } from '../../../base/collections';
import type { NodeId } from '../../../base/ids';
import { shortKey } from '../../../trace/text/short-value';
import type { ClusterView } from '../../../trace/views/views';
import { frameClock } from '../../browser/frame-clock';
import { prefetchedComponent } from '../../browser/lazy-component';
import { useSize } from '../../browser/use-size';
import { useActions, useStatus, useView } from '../../context/lab-context';
import { countText } from '../../format/numbers';
import { useScreen, useShows } from '../../session/use-screen';
import { selectKeyAndFillForm } from '../../state/clients';
import { useUiStore } from '../../state/ui-store';
import { describeMessage } from '../common/message-text';
import { useTheme } from '../common/use-theme';
import { interpretStroke, type Stroke } from './controls/ring-stroke';
import type { Target } from './controls/ring-targets';
import { useRingGestures } from './controls/use-ring-gestures';
import { fadeOutDurationUs, labelPosition, type MessageSprite, spritesAt } from './messages/message-sprites';
import { RingDrawing } from './ring-drawing';
import { MovableTokenContext } from './scene/movable-token';
import { nodeStatus } from './scene/node-status';
import { type RingFrame, type RingScene, useRingFrame, useRingScene } from './scene/use-ring-scene';

const MessageCanvas = prefetchedComponent(async () => (await import('./messages/message-canvas')).MessageCanvas);
const RingTooltip = prefetchedComponent(async () => (await import('./controls/ring-tooltip')).RingTooltip);
const NodeContextMenu = prefetchedComponent(async () => (await import('./controls/node-context-menu')).NodeContextMenu);
const RingAnnotations = prefetchedComponent(async () => (await import('./ring-annotations')).RingAnnotations);

/** `compact` draws the small ring beside another view, without cards or labels. */
export function RingDiagram({ compact = false }: { readonly compact?: boolean }) {
  const [container, size] = useSize<HTMLDivElement>();
  const { view, live } = useView();
  const [hoveredNode, setHoveredNode] = useState<NodeId>();
  const selectedNode = useUiStore((ui) => ui.selectedNode);
  const { scale } = useTheme();
  const frame = useRingFrame(size, view, scale, compact);
  const scene = useRingScene(frame, view, hoveredNode ?? selectedNode);
  // Nodes, links and cards glide when a partition regroups them, but must follow a resize or a drag at once.
  const [settledSize, setSettledSize] = useState(size);
  useEffect(() => {
    const request = requestAnimationFrame(() => setSettledSize(size)); // React commits this after the frame is drawn
    return () => cancelAnimationFrame(request);
  }, [size]);
  const glides = useContext(MovableTokenContext) === undefined && size === settledSize;
  return (
    <div data-diagram="ring" className={`flex h-full min-h-0 w-full flex-col ${glides ? '' : '**:transition-none!'}`}>
      <div ref={container} data-ring="" className="relative isolate min-h-0 flex-1 overflow-hidden select-none">
        {frame !== undefined && scene !== undefined && (
          <RingLayers frame={frame} scene={scene} view={view} live={live} onHoverNode={setHoveredNode} />
        )}
      </div>
    </div>
  );
}

interface RingLayersProps {
  readonly frame: RingFrame;
  readonly scene: RingScene;
  readonly view: ClusterView;
  readonly live: boolean;
  readonly onHoverNode: (node: NodeId | undefined) => void;
}

function RingLayers({ frame, scene, view, live, onHoverNode }: RingLayersProps) {
  const { layout, points, paths } = frame;
  const theme = useTheme();
  const actions = useActions();
  const { pace } = useStatus();
  const selectedMessage = useUiStore((ui) => ui.selectedMessage);
  const hasMessages = useShows('ring-details');
  const lesson = useScreen(({ guide }) => guide);
  const hidden = useScreen((screen) => screen.hidden);
  const stepStart = hidden.includes('message') ? Number.POSITIVE_INFINITY : lesson?.story.steps[lesson.step]?.from;
  const [menuNode, setMenuNode] = useState<NodeId>();
  const closeMenu = useCallback(() => setMenuNode(undefined), []);

  const click = (target: Target | undefined) => {
    setMenuNode(live && target?.kind === 'node' ? target.node : undefined);
    selectTarget(target);
    if (target?.kind !== 'link' || !live) return;
    const { act, from, to } = target.intent;
    if (act === 'heal') void actions.healLink(from, to);
    else void actions.cutLink(from, to, act === 'cut-one-way');
  };
  const drawn = (stroke: Stroke) => {
    const meaning = interpretStroke(stroke, scene.links, points);
    if (meaning.kind === 'lasso' && meaning.inside.length > 0) void actions.partition([meaning.inside]);
    if (meaning.kind === 'knife' && meaning.links.length > 0)
      void actions.cutLinks(meaning.links.map(({ from, to }) => [from, to]));
  };
  const sprites = () => (hasMessages ? clickableMessages(view, pace) : []);
  const gestures = useRingGestures({
    scene: { ...scene, layout, points, paths, sprites, tokens: frame.ring.tokens },
    canDraw: live,
    click,
    hover: (next) => onHoverNode(next?.kind === 'node' ? next.node : undefined),
    drawn,
  });
  const target = gestures.hovered?.target;

  const meaning = gestures.stroke === undefined ? undefined : interpretStroke(gestures.stroke, scene.links, points);
  const tooltip =
    meaning?.tooltip ??
    (target === undefined || menuNode !== undefined || (target.kind === 'link' && lesson !== undefined && !live)
      ? undefined
      : ringTooltipText(target, view, live, hidden.includes('gossip')));
  const tooltipAt = gestures.stroke?.path.at(-1) ?? gestures.hovered?.at;
  return (
    <>
      <RingDrawing
        frame={frame}
        scene={scene}
        view={view}
        target={target}
        stroke={gestures.stroke}
        meaning={meaning}
        handlers={{
          ...gestures.handlers,
          onDoubleClick: () => {
            if (menuNode === undefined) return;
            setMenuNode(undefined);
            void actions.toggleNode(menuNode);
          },
        }}
      />
      <RingAnnotations frame={frame} scene={scene} view={view} scale={theme.scale} />
      {hasMessages && (
        <MessageCanvas
          view={view}
          frame={frame}
          scene={scene}
          theme={theme}
          lingerUs={fadeOutDurationUs(pace)}
          selected={selectedMessage}
          stepStart={lesson?.phase === 'playing' ? undefined : stepStart}
          hovered={target?.kind === 'message' ? target.flight.id : undefined}
        />
      )}
      {tooltip !== undefined && tooltipAt !== undefined && (
        <RingTooltip text={tooltip} at={tooltipAt} layout={layout} points={points} scale={theme.scale} />
      )}
      {menuNode !== undefined && live && (
        <NodeContextMenu
          key={menuNode}
          node={menuNode}
          state={view.nodes.get(menuNode)?.state ?? 'dead'}
          paused={view.nodes.get(menuNode)?.paused === true}
          cutOff={[...view.links.cut.values()].some(({ from, to }) => from === menuNode || to === menuNode)}
          layout={layout}
          points={points}
          scale={theme.scale}
          onClose={closeMenu}
        />
      )}
    </>
  );
}

/** Updates the page-wide selection. A click on empty space clears it. */
function selectTarget(target: Target | undefined): void {
  const { select, choose } = useUiStore.getState();
  switch (target?.kind) {
    case undefined:
      choose({ explained: undefined });
      select({ selectedNode: undefined, selectedMessage: undefined, selectedRequest: undefined });
      return;
    case 'node':
      select({ selectedNode: target.node });
      return;
    case 'key':
      selectKeyAndFillForm(target.key);
      choose({ explained: 'key' });
      return;
    case 'badge':
      choose({ explained: 'key' });
      return;
    case 'range':
      choose({ explained: target.range });
      return;
    case 'message': {
      const { id, key, request } = target.flight;
      select({ selectedMessage: id, ...omitUndefined({ selectedKey: key, selectedRequest: request }) });
      return;
    }
    case 'slice':
      if (target.slice.hottest !== undefined) selectKeyAndFillForm(target.slice.hottest);
      return;
    case 'link':
      return;
  }
}

/** Above this playback speed, in lab seconds per real second, a click selects the link beneath a message instead. */
const MAX_CLICKABLE_PACE = 0.15;

function clickableMessages(view: ClusterView, pace: number): readonly MessageSprite[] {
  if (pace > MAX_CLICKABLE_PACE) return [];
  return spritesAt(view.messages, {
    at: frameClock.now(),
    lingerUs: fadeOutDurationUs(pace),
    steps: false,
    cutSince: (from, to) => view.links.cut.get(`${from}>${to}`)?.since,
  })
    .filter((sprite) => sprite.phase !== 'arrived')
    .flatMap((sprite) =>
      sprite.flight.request === undefined ? sprite : [sprite, { ...sprite, along: labelPosition(sprite.along) }],
    );
}

function ringTooltipText(target: Target, view: ClusterView, live: boolean, hidesBeliefs: boolean): string {
  switch (target.kind) {
    case 'node':
      return nodeStatus(target.node, view, [], hidesBeliefs).description;
    case 'key':
      return shortKey(target.key, view.versions.keys(), 40).text;
    case 'badge':
      return `${target.node}: position ${target.rank} in the key’s preference list. Click for details`;
    case 'range':
      return `Range owned by ${target.node}. Click for details`;
    case 'message':
      return describeMessage(target.flight, view.versions.keys());
    case 'link':
      return live ? target.intent.tooltip : 'The past cannot be changed: go back to now';
    case 'slice': {
      const { keys, requests, hottest } = target.slice;
      const hottestText =
        hottest === undefined
          ? ''
          : ` · ${requests === 0 ? 'including' : 'most requested:'} ${shortKey(hottest, view.versions.keys()).text}`;
      return `${countText(keys, 'key')}, ${countText(requests, 'request')} recently${hottestText}`;
    }
  }
}
