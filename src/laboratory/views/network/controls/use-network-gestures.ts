// Pointer handling for the network: hover previews an action, click performs it, and drag cuts links or encircles nodes.

import { type MouseEvent, type PointerEvent, useEffect, useRef, useState } from 'react';
import type { NodeId } from '#base/ids.ts';
import { useActions } from '#laboratory/context/lab-context.tsx';
import { pointerPosition } from '../../common/canvas';
import { distance, type Point } from '../../picture/geometry/ring-geometry';
import type { ShownLink } from '../scene/link-lines';
import { isSameTarget, linkAt, type Target } from './pointer-targets';
import { interpretStroke, type Stroke } from './stroke';

interface Press {
  readonly pointer: number;
  readonly from: Point;
  readonly target: Target | undefined;
  readonly lasso: boolean;
  /** Whether this is the second press of a double click. */
  again: boolean;
}

type Hovered = { readonly target: Target; readonly at: Point; readonly oneWay: boolean } | undefined;

export interface NetworkGestureActions {
  readonly links: readonly ShownLink[];
  /** The centre of each node. */
  readonly points: ReadonlyMap<NodeId, Point>;
  /** False while viewing history, which disables cutting and healing. */
  readonly canCut: boolean;
  targetAt(point: Point, oneWay: boolean): Target | undefined;
  /** A click on anything but a node. */
  click(target: Target | undefined): void;
  openMenu(node: NodeId): void;
  hover?(target: Target | undefined): void;
}

const DRAG_THRESHOLD_PX = 6;
const STEP = 4;

/** Buttons act by themselves. React also passes up the events of their menus, which are elsewhere in the document. */
const isOnControl = ({ target, currentTarget }: MouseEvent<HTMLElement>): boolean =>
  !(target instanceof Element) || !currentTarget.contains(target) || target.closest('button') !== null;

/** A drag that starts on a node or on the hash ring cuts nothing. */
const canStartStroke = (target: Target | undefined): boolean =>
  target === undefined || target.kind === 'link' || target.kind === 'message';

/** A link can be cut, healed or moved under a pointer that is still, which changes what a click would do. */
function withCurrentLink(hovered: Hovered, links: readonly ShownLink[]): Hovered {
  if (hovered?.target.kind !== 'link') return hovered;

  const target = linkAt(links, hovered.at, hovered.oneWay);
  return target && { ...hovered, target };
}

export function useNetworkGestures({ links, points, canCut, targetAt, click, openMenu, hover }: NetworkGestureActions) {
  const actions = useActions();
  const [hovered, setHovered] = useState<Hovered>();
  const [stroke, setStroke] = useState<Stroke>();
  const press = useRef<Press | undefined>(undefined);
  const drawing = stroke !== undefined;
  const meaning = stroke && interpretStroke(stroke, links, points);

  const applyClick = (target: Target | undefined) => {
    if (target?.kind === 'node') return openMenu(target.node);

    click(target);
    if (target?.kind !== 'link' || !canCut) return;
    const { act, from, to } = target.intent;
    if (act === 'heal') void actions.healLink(from, to);
    else void actions.cutLink(from, to, act === 'cut-one-way');
  };

  const applyStroke = () => {
    if (meaning?.kind === 'lasso' && meaning.inside.length > 0) void actions.partition([meaning.inside]);
    if (meaning?.kind === 'knife' && meaning.links.length > 0)
      void actions.cutLinks(meaning.links.map(({ from, to }) => [from, to]));
  };

  const updateHover = (next: Hovered) => {
    if (!isSameTarget(hovered?.target, next?.target)) setHovered(next);
    hover?.(next?.target);
  };

  const endGesture = () => {
    press.current = undefined;
    setStroke(undefined);
  };

  useEffect(() => {
    if (!drawing) return;
    const onKey = (event: KeyboardEvent) => {
      if (event.key !== 'Escape') return;
      press.current = undefined;
      setStroke(undefined);
    };
    window.addEventListener('keydown', onKey);
    return () => window.removeEventListener('keydown', onKey);
  }, [drawing]);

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

  return {
    hovered: withCurrentLink(hovered, links),
    meaning,
    stroke,
    handlers: {
      onPointerDown: (event: PointerEvent<HTMLElement>) => {
        if (event.button !== 0 || press.current !== undefined || isOnControl(event)) return;
        const from = pointerPosition(event);
        const target = targetAt(from, event.altKey || event.shiftKey);
        press.current = { pointer: event.pointerId, from, target, lasso: event.shiftKey, again: false };
      },
      onMouseDown: ({ detail }: MouseEvent<HTMLElement>) => {
        if (press.current !== undefined) press.current.again = detail > 1;
      },
      onPointerMove: (event: PointerEvent<HTMLElement>) => {
        const at = pointerPosition(event);
        if (press.current === undefined) hoverAt(at, event);
        else if (press.current.pointer === event.pointerId) extendStroke(press.current, at, event);
      },
      onPointerUp: (event: PointerEvent<HTMLElement>) => {
        const start = press.current;
        if (start === undefined || start.pointer !== event.pointerId) return;
        const isClick = distance(start.from, pointerPosition(event)) < DRAG_THRESHOLD_PX;
        if (stroke !== undefined) applyStroke();
        // Ignore the second click of a double click on a link, because it would undo the cut.
        else if (isClick && (!start.again || start.target?.kind !== 'link')) applyClick(start.target);
        endGesture();
        updateHover(undefined);
      },
      onContextMenu: (event: MouseEvent<HTMLElement>) => {
        const isInPicture = event.target instanceof Node && event.currentTarget.contains(event.target);
        const target = targetAt(pointerPosition(event), false);
        if (!isInPicture || target?.kind !== 'node') return;

        event.preventDefault();
        endGesture();
        openMenu(target.node);
      },
      onPointerLeave: () => updateHover(undefined),
      onPointerCancel: endGesture,
    },
  };
}
