// Pointer handling for the network: hover previews an action, click performs it, and drag cuts links, encircles
// nodes, or moves a card to another side of a partition.

import { type MouseEvent, type PointerEvent, useEffect, useEffectEvent, useRef, useState } from 'react';
import type { NodeId } from '#base/ids.ts';
import { useActions } from '#laboratory/context/lab-context.tsx';
import { useAllows } from '#laboratory/screen/use-screen.ts';
import { pointerPosition } from '../../common/canvas';
import type { Side } from '../../picture/geometry/node-groups';
import { distance, type Point } from '../../picture/geometry/ring-geometry';
import type { LinkMenu } from '../links/link-context-menu';
import type { ShownLink } from '../scene/link-lines';
import { isSameTarget, linkAt, type Target } from './pointer-targets';
import { interpretStroke, type Stroke } from './stroke';

interface Press {
  readonly pointer: number;
  readonly from: Point;
  readonly target: Target | undefined;
  readonly lasso: boolean;
  /** A press on one of a card's buttons can only begin a drag. */
  readonly isOnControl: boolean;
  /** Whether this is the second press of a double click. */
  again: boolean;
}

/** A card that is being dragged. `to` is set while it is over another side than its own. */
export interface CardDrag {
  readonly node: NodeId;
  readonly at: Point;
  readonly to: Side | undefined;
}

type Hovered = { readonly target: Target; readonly at: Point; readonly oneWay: boolean } | undefined;

export interface NetworkGestureActions {
  readonly links: readonly ShownLink[];
  /** The undrawn links that a stroke cuts too. */
  readonly dormantLinks?: readonly ShownLink[];
  /** The centre of each node. */
  readonly points: ReadonlyMap<NodeId, Point>;
  /** False while viewing history, which disables cutting and healing. */
  readonly canCut: boolean;
  targetAt(point: Point, oneWay: boolean): Target | undefined;
  /** The side of a partition that is drawn at a point, if any. */
  sideAt(point: Point): Side | undefined;
  /** A click on anything but a node. */
  click(target: Target | undefined): void;
  openMenu(node: NodeId): void;
  hover?(target: Target | undefined): void;
}

const DRAG_THRESHOLD_PX = 6;
const STEP = 4;

/** React also passes up the events of the buttons' menus, which are elsewhere in the document. */
const isInPicture = ({ target, currentTarget }: MouseEvent<HTMLElement>): boolean =>
  target instanceof Node && currentTarget.contains(target);

/** Buttons act by themselves. */
const isOnControl = (event: MouseEvent<HTMLElement>): boolean =>
  !isInPicture(event) || (event.target instanceof Element && event.target.closest('button') !== null);

/** A drag that starts on a node or on the hash ring cuts nothing. */
const canStartStroke = (target: Target | undefined): boolean =>
  target === undefined || target.kind === 'link' || target.kind === 'message';

/** A link can be cut, healed or moved under a pointer that is still, which changes what a click would do. */
function withCurrentLink(hovered: Hovered, links: readonly ShownLink[]): Hovered {
  if (hovered?.target.kind !== 'link') return hovered;

  const target = linkAt(links, hovered.at, hovered.oneWay);
  return target && { ...hovered, target };
}

/** Calls `cancel` when Escape is pressed while `isActive`. */
function useEscape(isActive: boolean, cancel: () => void): void {
  const onKey = useEffectEvent(({ key }: KeyboardEvent) => key === 'Escape' && cancel());
  useEffect(() => {
    if (!isActive) return;
    const listener = (event: KeyboardEvent) => onKey(event);
    window.addEventListener('keydown', listener);
    return () => window.removeEventListener('keydown', listener);
  }, [isActive]);
}

export function useNetworkGestures(given: NetworkGestureActions) {
  const { links, dormantLinks = [], points, canCut, targetAt, sideAt, click, openMenu, hover } = given;
  const actions = useActions();
  const [hovered, setHovered] = useState<Hovered>();
  const [stroke, setStroke] = useState<Stroke>();
  const [drag, setDrag] = useState<CardDrag>();
  const [linkMenu, setLinkMenu] = useState<LinkMenu>();
  const mayCut = useAllows('cut') && canCut;
  const press = useRef<Press | undefined>(undefined);
  const interpret = (drawn: Stroke) => interpretStroke(drawn, [...links, ...dormantLinks], points);
  const meaning = stroke && interpret(stroke);

  const applyClick = (target: Target | undefined) => {
    if (target?.kind === 'node') return openMenu(target.node);

    click(target);
    if (target?.kind !== 'link' || !canCut) return;
    const { act, from, to } = target.intent;
    if (act === 'heal') void actions.healLink(from, to);
    else void actions.cutLink(from, to, act === 'cut-one-way');
  };

  /** The last moves of a quick drag may not have been rendered, so the stroke is completed to where it ends. */
  const applyStroke = ({ path, lasso }: Stroke, end: Point) => {
    const action = interpret({ path: [...path, end], lasso });
    if (action.kind === 'lasso' && action.inside.length > 0) void actions.partition([action.inside]);
    if (action.kind === 'knife' && action.links.length > 0)
      void actions.cutLinks(action.links.map(({ from, to }) => [from, to]));
  };

  const updateHover = (next: Hovered) => {
    if (!isSameTarget(hovered?.target, next?.target)) setHovered(next);
    hover?.(next?.target);
  };

  const endGesture = () => {
    press.current = undefined;
    setStroke(undefined);
    setDrag(undefined);
  };
  useEscape(stroke !== undefined || drag !== undefined, endGesture);

  const hoverAt = (at: Point, event: PointerEvent<HTMLElement>) => {
    const oneWay = event.altKey || event.shiftKey;
    const target = targetAt(at, oneWay);
    if (!isOnControl(event)) return updateHover(target && { target, at, oneWay });

    // A card's name and values have their own tooltips, and still point at their node.
    setHovered(undefined);
    hover?.(target?.kind === 'node' ? target : undefined);
  };

  const extendStroke = (start: Press, at: Point, event: PointerEvent<HTMLElement>) => {
    const last = stroke?.path.at(-1) ?? start.from;
    const moved = Math.hypot(at.x - last.x, at.y - last.y);
    if (stroke === undefined && (moved < DRAG_THRESHOLD_PX || !canStartStroke(start.target) || !canCut)) return;
    if (moved < STEP) return;
    if (stroke === undefined) event.currentTarget.setPointerCapture(event.pointerId);
    updateHover(undefined);
    setStroke({ path: [...(stroke?.path ?? [start.from]), at], lasso: start.lasso });
  };

  const otherSideAt = (node: NodeId, at: Point) => (sideAt(at)?.nodes.includes(node) ? undefined : sideAt(at));

  const dragCard = (node: NodeId, { from }: Press, at: Point, event: PointerEvent<HTMLElement>) => {
    if (drag === undefined && (distance(from, at) < DRAG_THRESHOLD_PX || !mayCut || !sideAt(from))) return;
    if (drag === undefined) event.currentTarget.setPointerCapture(event.pointerId);
    updateHover(undefined);
    setDrag({ node, at, to: otherSideAt(node, at) });
  };

  const dropCard = (node: NodeId, at: Point) => {
    const [peer] = otherSideAt(node, at)?.nodes ?? [];
    if (peer !== undefined) void actions.moveToSide(node, peer);
  };

  return {
    drag,
    linkMenu: linkMenu && { ...linkMenu, onClose: () => setLinkMenu(undefined) },
    hovered: withCurrentLink(hovered, links),
    meaning,
    stroke,
    handlers: {
      onPointerDown: (event: PointerEvent<HTMLElement>) => {
        if (event.button !== 0 || press.current !== undefined || !isInPicture(event)) return;
        const from = pointerPosition(event);
        const target = targetAt(from, event.altKey || event.shiftKey);
        if (isOnControl(event) && target?.kind !== 'node') return;
        // The click that closes a link's menu must not cut a link.
        if (linkMenu !== undefined) return;

        const { pointerId: pointer, shiftKey: lasso } = event;
        press.current = { pointer, from, target, lasso, isOnControl: isOnControl(event), again: false };
      },
      onMouseDown: ({ detail }: MouseEvent<HTMLElement>) => {
        if (press.current !== undefined) press.current.again = detail > 1;
      },
      onPointerMove: (event: PointerEvent<HTMLElement>) => {
        const at = pointerPosition(event);
        // A button that was released outside the picture has sent no event.
        if (event.buttons === 0 && press.current?.pointer === event.pointerId) endGesture();

        const start = press.current;
        if (start === undefined) return linkMenu ? undefined : hoverAt(at, event);
        if (start.pointer !== event.pointerId) return;
        if (start.target?.kind === 'node') dragCard(start.target.node, start, at, event);
        else extendStroke(start, at, event);
      },
      onPointerUp: (event: PointerEvent<HTMLElement>) => {
        const start = press.current;
        if (start === undefined || start.pointer !== event.pointerId) return;
        const at = pointerPosition(event);
        const isClick = !start.isOnControl && distance(start.from, at) < DRAG_THRESHOLD_PX;
        if (drag !== undefined) dropCard(drag.node, at);
        else if (stroke !== undefined) applyStroke(stroke, at);
        // Ignore the second click of a double click on a link, because it would undo the cut.
        else if (isClick && (!start.again || start.target?.kind !== 'link')) applyClick(start.target);
        endGesture();
        updateHover(undefined);
      },
      onContextMenu: (event: MouseEvent<HTMLElement>) => {
        const at = pointerPosition(event);
        const target = targetAt(at, false);
        // A message that passes under the pointer must not hide its link.
        const link = target?.kind === 'message' ? linkAt(links, at, false) : target;
        if (!isInPicture(event) || !(target?.kind === 'node' || (link?.kind === 'link' && mayCut))) return;

        event.preventDefault();
        endGesture();
        updateHover(undefined);
        if (target?.kind === 'node') openMenu(target.node);
        else if (link?.kind === 'link') setLinkMenu({ from: link.link.from, to: link.link.to, at });
      },
      onPointerLeave: () => updateHover(undefined),
      onPointerCancel: endGesture,
    },
  };
}
