// Gives the Gossip view the network's gestures: cutting and healing links, the lasso, changing sides and the menus.
import { useCallback, useMemo, useRef, useState } from 'react';
import type { NodeId } from '#base/ids.ts';
import { useCanAct } from '../../context/page-context';
import { useAllows, useShows } from '../../screen/use-screen';
import { useUiStore } from '../../state/ui-store';
import { useTheme } from '../common/use-theme';
import { NetworkTooltip } from '../network/controls/network-tooltip';
import { NodeContextMenu } from '../network/controls/node-context-menu';
import { linkAt, type Target } from '../network/controls/pointer-targets';
import { useNetworkGestures } from '../network/controls/use-network-gestures';
import { LinkContextMenu } from '../network/links/link-context-menu';
import { DraggedCard, GestureStroke } from '../network/network-overlays';
import { cutDirection, type ShownLink } from '../network/scene/link-lines';
import { centreOf, distanceToBox } from '../picture/geometry/label-placement';
import { sideAt } from '../picture/geometry/node-groups';
import type { Point } from '../picture/geometry/ring-geometry';
import type { Fitted } from '../picture/picture-layout';
import { useStableValue } from '../picture/use-stable-value';
import { type GossipLayout, linkPath, MAX_TABLE_COLUMNS } from './network-layout';

/** Where a curved link is sampled. */
const BEND_SHARES = [0.2, 0.4, 0.6, 0.8];

/** Returns the cards and links in px, as the pointer meets them. */
function geometryOf({ layout, scale }: Fitted<GossipLayout>, nodes: readonly NodeId[], cut: ReadonlySet<string>) {
  const scaled = ({ x, y }: Point) => ({ x: x * scale, y: y * scale });
  const boxes = new Map(
    [...layout.cards].map(([node, box]) => [
      node,
      { ...scaled(box), width: box.width * scale, height: box.height * scale },
    ]),
  );

  const linkBetween = (from: NodeId, to: NodeId): ShownLink[] => {
    const path = linkPath(layout, from, to);
    if (path === undefined) return [];

    const at = (share: number) => scaled(path.at(share));
    const line = { from, to, a: at(0), b: at(1), bends: BEND_SHARES.map(at), mark: at(0.5) };
    return [
      { ...line, id: `${from}-${to}`, cut: cutDirection({ cut }, from, to), crossesPartition: false, label: undefined },
    ];
  };

  return {
    boxes,
    points: new Map([...boxes].map(([node, box]) => [node, centreOf(box)])),
    links: nodes.flatMap((from, i) => nodes.slice(i + 1).flatMap((to) => linkBetween(from, to))),
    size: { width: layout.width * scale, height: layout.height * scale },
  };
}

/** `cut` has directions, such as `n1>n2`. The `overlays` go inside the element that has the `handlers`. */
export function useGossipGestures(fitted: Fitted<GossipLayout>, nodes: readonly NodeId[], cut: readonly string[]) {
  const { boxes, points, links, size } = useMemo(() => geometryOf(fitted, nodes, new Set(cut)), [fitted, nodes, cut]);
  const { scale } = useTheme();
  const canAct = useCanAct();
  const canCut = useAllows('cut') && canAct;
  const hasDialogs = useShows('secondary-controls');
  const layer = useRef<HTMLDivElement>(null);
  const [menu, setMenu] = useState<{ readonly node: NodeId; readonly anchor: HTMLElement }>();
  const closeMenu = useCallback(() => setMenu(undefined), []);

  const targetAt = (point: Point, oneWay: boolean): Target | undefined => {
    const [node] = [...boxes].find(([, box]) => distanceToBox(box, point) === 0) ?? [];
    if (node !== undefined) return canAct ? { kind: 'node', node } : undefined;

    // A larger cluster's working links are drawn only once a stroke crosses them.
    const clickable = links.filter((link) => link.cut !== 'no' || nodes.length <= MAX_TABLE_COLUMNS);
    return canCut ? linkAt(clickable, point, oneWay) : undefined;
  };

  const openMenu = (node: NodeId) => {
    const anchor = layer.current?.parentElement?.querySelector<HTMLElement>(`[data-node="${CSS.escape(node)}"]`);
    useUiStore.getState().select({ selectedNode: node });
    useUiStore.setState({ showsNodeDetails: false });
    if (anchor) setMenu({ node, anchor });
  };

  const { handlers, hovered, stroke, meaning, drag, linkMenu } = useNetworkGestures({
    links,
    points,
    canCut,
    targetAt,
    sideAt: ({ x, y }) => sideAt(fitted.layout.partition, { x: x / fitted.scale, y: y / fitted.scale }),
    openMenu,
    click: closeMenu,
  });
  const pointed = hovered?.target.kind === 'link' ? hovered.target : undefined;
  const aimedAt = useStableValue(meaning?.links.map(({ id }) => id) ?? (pointed ? [pointed.link.id] : []));
  const tooltip = meaning?.tooltip ?? pointed;
  const tooltipAt = stroke?.path.at(-1) ?? hovered?.at;

  const overlays = (
    <div ref={layer} className="contents">
      {stroke && <GestureStroke stroke={stroke} loop={meaning?.kind === 'lasso'} />}
      {tooltip && tooltipAt && <NetworkTooltip about={tooltip} at={tooltipAt} layout={size} {...{ boxes, scale }} />}
      {drag && <DraggedCard drag={drag} width={size.width} />}
      {linkMenu && canCut && <LinkContextMenu {...linkMenu} />}
      {menu && canAct && (
        <NodeContextMenu key={menu.node} {...menu} hasDialogs={hasDialogs} hasDetails={false} onClose={closeMenu} />
      )}
    </div>
  );
  return { handlers: { ...handlers, onDoubleClick: closeMenu }, canCut, aimedAt, overlays };
}
