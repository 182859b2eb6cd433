// The layers of the main picture, and the gestures on them.

import { useCallback, useEffect, useRef, useState } from 'react';
import { omitUndefined } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { prefetchedComponent } from '../../browser/lazy-component';
import { useQuietView } from '../../context/lab-context';
import { NEUTRAL_VERSIONS } from '../../format/version-colours';
import { useScreen } from '../../screen/use-screen';
import { setKey } from '../../state/selected-key';
import { useUiStore } from '../../state/ui-store';
import { usePointAt } from '../common/pointed-node';
import { lightUpPointedVersions } from '../common/pointed-version';
import { useTheme } from '../common/use-theme';
import { sideAt } from '../picture/geometry/node-groups';
import { NodeCard } from './cards/node-card';
import { type LayerProps, useNetwork } from './cards/use-network';
import { type Target, targetAt } from './controls/pointer-targets';
import { useNetworkGestures } from './controls/use-network-gestures';
import { CrossFade } from './cross-fade';
import { hasNodeColours } from './layout/network-mode';
import { NetworkDrawing } from './network-drawing';

const EnlargedRing = prefetchedComponent(async () => (await import('../ring/enlarged-ring')).EnlargedRing);
const GestureStroke = prefetchedComponent(async () => (await import('./network-overlays')).GestureStroke);
const DraggedCard = prefetchedComponent(async () => (await import('./network-overlays')).DraggedCard);
const LinkContextMenu = prefetchedComponent(async () => (await import('./links/link-context-menu')).LinkContextMenu);
const NetworkTooltip = prefetchedComponent(async () => (await import('./controls/network-tooltip')).NetworkTooltip);
const NodeContextMenu = prefetchedComponent(async () => (await import('./controls/node-context-menu')).NodeContextMenu);
const NetworkAnnotations = prefetchedComponent(async () => (await import('./network-annotations')).NetworkAnnotations);

interface NetworkLayersProps extends Omit<LayerProps, 'network'> {
  /** False if the caller draws the title and the toolbar. */
  readonly hasHeader?: boolean;
}

export function NetworkLayers({ frame, scene, view, hasHeader = false }: NetworkLayersProps) {
  const { live } = useQuietView();
  const theme = useTheme();
  const isGuided = useScreen(({ guide }) => guide !== undefined);
  const hidesParts = useScreen(({ hidden }) => hidden.length > 0);
  const cards = useRef<HTMLUListElement>(null);
  const [menu, setMenu] = useState<{ readonly node: NodeId; readonly anchor: HTMLElement; readonly byKey: boolean }>();
  const menuNode = menu?.node;
  const closeMenu = useCallback(() => setMenu(undefined), []);
  const [hoveredNode, setHoveredNode] = useState<NodeId>();
  const selectedNode = useUiStore((ui) => ui.selectedNode);
  const showsDetails = useUiStore((ui) => ui.showsNodeDetails);

  const network = useNetwork(frame, scene, view, showsDetails ? selectedNode : undefined, hoveredNode ?? selectedNode);
  const { layout, mode } = frame;
  const { boxes, points, links, dormantLinks, partition } = network;

  const openMenu = (node: NodeId, byKey = false) => {
    selectTarget({ kind: 'node', node });
    // A dot of the heat map has no element. It gets a card by being selected.
    const anchor = cards.current?.children[network.nodes.findIndex((each) => each.node === node)];
    if (!live || !(anchor instanceof HTMLElement)) return;

    useUiStore.setState({ showsNodeDetails: false });
    setMenu({ node, anchor, byKey });
  };
  // The cards keep their first handler, because they render only when their contents change.
  const latestOpenMenu = useRef(openMenu);
  latestOpenMenu.current = openMenu;
  const onMenu = useCallback((node: NodeId, byKey: boolean) => latestOpenMenu.current(node, byKey), []);
  const targets = { ...scene, ...network, layout, mode, tokens: frame.ring.tokens };
  const gestures = useNetworkGestures({
    links,
    dormantLinks,
    points,
    canCut: live,
    targetAt: (point, oneWay) => targetAt(targets, point, oneWay),
    sideAt: (point) => sideAt(partition, point),
    click: (clicked) => {
      closeMenu();
      selectTarget(clicked);
    },
    openMenu,
    hover: (next) => setHoveredNode(next?.kind === 'node' ? next.node : undefined),
  });
  usePointAt(hoveredNode);
  useEffect(lightUpPointedVersions, []);
  const target = gestures.hovered?.target;

  const { meaning } = gestures;
  const tooltip =
    meaning?.tooltip ??
    (target === undefined || menuNode !== undefined || (target.kind === 'link' && isGuided && !live)
      ? undefined
      : target);
  const tooltipAt = gestures.stroke?.path.at(-1) ?? gestures.hovered?.at;
  const overlay = { layout, boxes, scale: theme.scale };

  const hasValuesInMenu = !network.hasCards && !scene.hidesUserText && !hidesParts;
  // A colour must not mean both a node and a version.
  const isNeutral = hasNodeColours(mode) && scene.shows.owners;
  return (
    <CrossFade
      arrangement={JSON.stringify([mode, frame.hosts, network.panels.map(({ group }) => group.nodes), network.hub])}
      data-mode={mode}
      data-about={scene.selectedKey?.isNamed ? scene.selectedKey.name : undefined}
      className="absolute inset-0"
      style={isNeutral ? NEUTRAL_VERSIONS : undefined}
    >
      {/* biome-ignore lint/a11y/noStaticElementInteractions: the cards' buttons and the node list serve the keyboard */}
      <div
        {...gestures.handlers}
        className="absolute inset-0 cursor-crosshair touch-pinch-zoom"
        onDoubleClick={({ target: element }) => {
          const card =
            element instanceof Element && !element.closest('[data-controls]') && element.closest('[data-node]');
          const node = card && network.nodes[[...(cards.current?.children ?? [])].indexOf(card)]?.node;
          if (!node) return;

          closeMenu();
          if (scene.controls === 'all') selectTarget({ kind: 'node', node });
        }}
      >
        <NetworkDrawing {...{ frame, scene, network, view, target, meaning }} />
        <section aria-label="Nodes" className="pointer-events-none absolute inset-0 z-1">
          <ul ref={cards} data-nodes="">
            {network.nodes.map((content) => (
              <NodeCard key={content.node} content={content} controls={scene.cardControls} onMenu={onMenu} />
            ))}
          </ul>
        </section>
      </div>
      {mode === 'walk' && <EnlargedRing {...{ frame, scene, view }} />}
      <NetworkAnnotations
        {...{ frame, scene, network, view, hasHeader }}
        theme={isNeutral ? { ...theme, versions: [] } : theme}
        hovered={target?.kind === 'message' ? target.flight.id : undefined}
      />
      {gestures.stroke !== undefined && <GestureStroke stroke={gestures.stroke} loop={meaning?.kind === 'lasso'} />}
      {gestures.drag && <DraggedCard drag={gestures.drag} width={layout.width} />}
      {gestures.linkMenu && live && <LinkContextMenu {...gestures.linkMenu} />}
      {tooltip !== undefined && tooltipAt !== undefined && (
        <NetworkTooltip about={tooltip} at={tooltipAt} {...overlay} />
      )}
      {menu !== undefined && live && (
        <NodeContextMenu
          key={menuNode}
          {...menu}
          hasDialogs={scene.controls === 'all'}
          keyName={hasValuesInMenu ? scene.selectedKey?.name : undefined}
          onClose={closeMenu}
        />
      )}
    </CrossFade>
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
      setKey(target.key);
      choose({ explained: 'key' });
      return;
    case 'range':
      choose({ explained: target.range });
      return;
    case 'message': {
      const { id, key, request } = target.flight;
      if (key !== undefined) setKey(key);
      select({ selectedMessage: id, ...omitUndefined({ selectedRequest: request }) });
      return;
    }
    case 'slice':
      if (target.slice.hottest !== undefined) setKey(target.slice.hottest);
      return;
    case 'link':
      return;
  }
}
