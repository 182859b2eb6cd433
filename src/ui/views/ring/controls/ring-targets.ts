// Finds the ring element under the pointer. Priority: node, message, key, badge, range, link, heat map slice.
import type { NodeId } from '../../../../base/ids';
import type { MessageView } from '../../../../trace/views/views';
import { BADGE_RADIUS } from '../geometry/key-marks';
import { nearestItem, nearestLink } from '../geometry/link-hits';
import { pointOnPath } from '../geometry/message-paths';
import { distance, type Point, rangeAt, type Token, TURN } from '../geometry/ring-geometry';
import { type LinkIntent, linkClickAction } from '../links/link-intent';
import type { MessageSprite } from '../messages/message-sprites';
import { type HeatSlice, sliceAt } from '../scene/heat';
import type { ShownLink } from '../scene/link-lines';
import type { RingFrame, RingScene } from '../scene/use-ring-scene';

export type Target =
  | { readonly kind: 'node'; readonly node: NodeId }
  | { readonly kind: 'message'; readonly flight: MessageView }
  | { readonly kind: 'key'; readonly key: string }
  /** A numbered badge of the selected key's preference list. */
  | { readonly kind: 'badge'; readonly node: NodeId; readonly rank: number }
  | { readonly kind: 'range'; readonly node: NodeId; readonly range: number }
  | { readonly kind: 'link'; readonly link: ShownLink; readonly intent: LinkIntent }
  | { readonly kind: 'slice'; readonly slice: HeatSlice };

export interface Scene
  extends Pick<RingFrame, 'layout' | 'points' | 'paths'>,
    Pick<RingScene, 'links' | 'dots' | 'heat' | 'selectedKey'> {
  readonly tokens: readonly Token[];
  readonly sprites: () => readonly MessageSprite[];
}

/** Half the minimum touch target size, in px. */
const HIT_RADIUS = 12;

export function targetAt(scene: Scene, point: Point, oneWay: boolean): Target | undefined {
  const node = nearestToPoint(
    [...scene.points],
    ([, at]) => at,
    point,
    Math.max(HIT_RADIUS, scene.layout.nodeRadius + 2),
  );
  if (node !== undefined) return { kind: 'node', node: node[0] };
  const sprite = nearestToPoint(
    scene.sprites(),
    ({ flight, along }) => pointOnPath(scene.paths, flight.from, flight.to, along),
    point,
    HIT_RADIUS,
  );
  if (sprite !== undefined) return { kind: 'message', flight: sprite.flight };
  const dot = nearestToPoint(scene.dots, ({ at }) => at, point, HIT_RADIUS);
  if (dot !== undefined) return { kind: 'key', key: dot.key };
  const onBand = keyMarkAt(scene, point) ?? bandRangeAt(scene, point);
  if (onBand !== undefined) return onBand;
  const hit = nearestLink(point, scene.links, HIT_RADIUS);
  const link = scene.links.find((each) => each === hit?.line);
  if (hit !== undefined && link !== undefined)
    return { kind: 'link', link, intent: linkClickAction(hit, link.cut, oneWay) };
  const slice = scene.heat?.[sliceAt(scene.layout, point) ?? -1];
  return slice === undefined ? undefined : { kind: 'slice', slice };
}

function keyMarkAt({ selectedKey }: Scene, point: Point): Target | undefined {
  if (selectedKey?.marks === undefined) return undefined;
  const { badges, dot } = selectedKey.marks;
  const badge = nearestToPoint(badges, ({ at }) => at, point, BADGE_RADIUS + 2);
  if (badge !== undefined) return { kind: 'badge', node: badge.node, rank: badge.rank };
  return distance(dot, point) <= HIT_RADIUS ? { kind: 'key', key: selectedKey.name } : undefined;
}

function bandRangeAt({ layout: { centre, inner, outer }, tokens, heat }: Scene, point: Point): Target | undefined {
  if (heat !== undefined || inner === outer) return undefined; // no token ranges are drawn
  const dx = point.x - centre.x;
  const dy = point.y - centre.y;
  const radius = Math.hypot(dx, dy);
  if (radius < inner || radius > outer + 2) return undefined;
  const range = rangeAt(tokens, (Math.atan2(dx, -dy) + TURN) % TURN);
  const node = tokens[range]?.node;
  return node === undefined ? undefined : { kind: 'range', node, range };
}

function nearestToPoint<Item>(
  items: readonly Item[],
  where: (item: Item) => Point | undefined,
  point: Point,
  reach: number,
) {
  const distanceTo = (at?: Point) => (at ? distance(at, point) : Number.POSITIVE_INFINITY);
  return nearestItem(items, (item) => distanceTo(where(item)), reach);
}

export function isSameTarget(a: Target | undefined, b: Target | undefined): boolean {
  if (a === undefined || b === undefined) return a === b;
  switch (a.kind) {
    case 'node':
      return b.kind === 'node' && a.node === b.node;
    case 'message':
      return b.kind === 'message' && a.flight.id === b.flight.id;
    case 'key':
      return b.kind === 'key' && a.key === b.key;
    case 'badge':
      return b.kind === 'badge' && a.node === b.node;
    case 'range':
      return b.kind === 'range' && a.range === b.range;
    case 'link':
      return b.kind === 'link' && a.link.id === b.link.id && a.intent.tooltip === b.intent.tooltip;
    case 'slice':
      return b.kind === 'slice' && a.slice.index === b.slice.index;
  }
}
