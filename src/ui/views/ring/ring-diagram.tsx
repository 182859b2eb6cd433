// The main picture: the network, in which each node is a card with its data, beside the clients and the hash ring.

import { useCallback, useContext, useEffect, useState } from 'react';
import { omitUndefined } from '../../../base/collections';
import type { NodeId } from '../../../base/ids';
import { prefetchedComponent } from '../../browser/lazy-component';
import { type Size, useSize } from '../../browser/use-size';
import { useActions, useView } from '../../context/lab-context';
import { useScreen, useShows } from '../../session/use-screen';
import { selectKeyAndFillForm } from '../../state/clients';
import { useUiStore } from '../../state/ui-store';
import { useTheme } from '../common/use-theme';
import { NodeCard } from './cards/node-card';
import { useNetwork } from './cards/use-network';
import { interpretStroke, type Stroke } from './controls/ring-stroke';
import type { Target } from './controls/ring-targets';
import { useRingGestures } from './controls/use-ring-gestures';
import { RingDrawing } from './ring-drawing';
import { MovableTokenContext } from './scene/movable-token';
import { useRingFrame } from './scene/use-ring-frame';
import { useRingScene } from './scene/use-ring-scene';

const MessageCanvas = prefetchedComponent(async () => (await import('./messages/message-canvas')).MessageCanvas);
const GestureStroke = prefetchedComponent(async () => (await import('./ring-overlays')).GestureStroke);
const RingTooltip = prefetchedComponent(async () => (await import('./controls/ring-tooltip')).RingTooltip);
const NodeContextMenu = prefetchedComponent(async () => (await import('./controls/node-context-menu')).NodeContextMenu);
const RingAnnotations = prefetchedComponent(async () => (await import('./ring-annotations')).RingAnnotations);

/** `compact` draws the small picture beside another view, with tiles for nodes and no labels. */
export function RingDiagram({ compact = false }: { readonly compact?: boolean }) {
  const [container, size] = useSize<HTMLDivElement>();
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
        {size !== undefined && <RingLayers size={size} isCompact={compact} />}
      </div>
    </div>
  );
}

function RingLayers({ size, isCompact }: { readonly size: Size; readonly isCompact: boolean }) {
  const { view, live } = useView();
  const theme = useTheme();
  const actions = useActions();
  const selectedMessage = useUiStore((ui) => ui.selectedMessage);
  const hasMessages = useShows('ring-details');
  const lesson = useScreen(({ guide }) => guide);
  const hidden = useScreen((screen) => screen.hidden);
  const stepStart = hidden.includes('message') ? Number.POSITIVE_INFINITY : lesson?.story.steps[lesson.step]?.from;
  const [menuNode, setMenuNode] = useState<NodeId>();
  const closeMenu = useCallback(() => setMenuNode(undefined), []);
  const [hoveredNode, setHoveredNode] = useState<NodeId>();
  const selectedNode = useUiStore((ui) => ui.selectedNode);

  // The user's choice lasts until a ring change begins or ends, or the lesson moves on.
  const occasion = `${view.ring.change === undefined} ${lesson?.step}`;
  const [choice, setChoice] = useState<{ readonly occasion: string; readonly isEnlarged: boolean }>();
  if (choice !== undefined && choice.occasion !== occasion && (lesson !== undefined || !choice.isEnlarged))
    setChoice(undefined);
  const enlarge = (isEnlarged: boolean) => setChoice({ occasion, isEnlarged });

  const frame = useRingFrame(size, view, isCompact, choice?.isEnlarged);
  const scene = useRingScene(frame, view);
  // A tile must not become a card, and move, while its menu is open.
  const network = useNetwork(
    frame,
    scene,
    view,
    selectedNode === menuNode ? undefined : selectedNode,
    hoveredNode ?? selectedNode,
  );
  const { layout, isPlacement } = frame;
  const { boxes, points, links } = network;

  const click = (target: Target | undefined) => {
    setMenuNode(live && target?.kind === 'node' ? target.node : undefined);
    if (target?.kind === 'ring') enlarge(true);
    selectTarget(target);
    if (target?.kind !== 'link' || !live) return;
    const { act, from, to } = target.intent;
    if (act === 'heal') void actions.healLink(from, to);
    else void actions.cutLink(from, to, act === 'cut-one-way');
  };
  const drawn = (stroke: Stroke) => {
    const meaning = interpretStroke(stroke, links, points);
    if (meaning.kind === 'lasso' && meaning.inside.length > 0) void actions.partition([meaning.inside]);
    if (meaning.kind === 'knife' && meaning.links.length > 0)
      void actions.cutLinks(meaning.links.map(({ from, to }) => [from, to]));
  };
  const gestures = useRingGestures({
    scene: { ...scene, ...network, layout, isPlacement, tokens: frame.ring.tokens },
    canDraw: live,
    click,
    hover: (next) => setHoveredNode(next?.kind === 'node' ? next.node : undefined),
    drawn,
  });
  const target = gestures.hovered?.target;

  const meaning = gestures.stroke === undefined ? undefined : interpretStroke(gestures.stroke, links, points);
  const tooltip =
    meaning?.tooltip ??
    (target === undefined || menuNode !== undefined || (target.kind === 'link' && lesson !== undefined && !live)
      ? undefined
      : target);
  const tooltipAt = gestures.stroke?.path.at(-1) ?? gestures.hovered?.at;
  return (
    <>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the cards' buttons and the node list serve the keyboard */}
      <div
        {...gestures.handlers}
        className="absolute inset-0 cursor-crosshair touch-pinch-zoom"
        onDoubleClick={() => {
          if (menuNode === undefined) return;
          closeMenu();
          void actions.toggleNode(menuNode);
        }}
      >
        <RingDrawing {...{ frame, scene, network, view, target, meaning }} />
        <section aria-label="Nodes" className="pointer-events-none absolute inset-0 z-1">
          <ul>
            {network.nodes.map((content) => (
              <NodeCard key={content.node} content={content} controls={scene.controls} />
            ))}
          </ul>
        </section>
      </div>
      <RingAnnotations {...{ frame, scene, network, view }} onEnlarge={enlarge} />
      {gestures.stroke !== undefined && <GestureStroke stroke={gestures.stroke} loop={meaning?.kind === 'lasso'} />}
      {hasMessages && (
        <MessageCanvas
          view={view}
          frame={frame}
          scene={scene}
          network={network}
          theme={theme}
          selected={selectedMessage}
          stepStart={lesson?.phase === 'playing' ? undefined : stepStart}
          hovered={target?.kind === 'message' ? target.flight.id : undefined}
        />
      )}
      {tooltip !== undefined && tooltipAt !== undefined && (
        <RingTooltip about={tooltip} at={tooltipAt} layout={layout} boxes={boxes} scale={theme.scale} />
      )}
      {menuNode !== undefined && live && (
        <NodeContextMenu
          key={menuNode}
          node={menuNode}
          state={view.nodes.get(menuNode)?.state ?? 'dead'}
          paused={view.nodes.get(menuNode)?.paused === true}
          cutOff={[...view.links.cut.values()].some(({ from, to }) => from === menuNode || to === menuNode)}
          layout={layout}
          boxes={boxes}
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
    case 'ring':
    case 'link':
      return;
  }
}
