// Finds the network’s element under the pointer. Priority: node, message, key, range, link, heat map slice.
import type { NodeId } from '#base/ids.ts';
import type { MessageView } from '#simulator/trace/views/views.ts';
import { distanceToBox } from '../../picture/geometry/label-placement';
import { nearestItem, nearestLink } from '../../picture/geometry/link-hits';
import { distance, type Point, rangeAt, type Token, TURN } from '../../picture/geometry/ring-geometry';
import type { Network } from '../cards/use-network';
import { hasNodeColours } from '../layout/network-mode';
import { type LinkIntent, linkClickAction } from '../links/link-intent';
import { type HeatSlice, sliceAt } from '../scene/heat';
import type { ShownLink } from '../scene/link-lines';
import type { NetworkFrame } from '../scene/use-network-frame';
import type { NetworkScene } from '../scene/use-network-scene';

export type Target =
  | { readonly kind: 'node'; readonly node: NodeId }
  | { readonly kind: 'message'; readonly flight: MessageView }
  | { readonly kind: 'key'; readonly key: string }
  | { readonly kind: 'range'; readonly node: NodeId; readonly range: number }
  | { readonly kind: 'link'; readonly link: ShownLink; readonly intent: LinkIntent }
  | { readonly kind: 'slice'; readonly slice: HeatSlice };

export interface Scene
  extends Pick<NetworkFrame, 'layout' | 'mode'>,
    Pick<Network, 'boxes' | 'paths' | 'links'>,
    Pick<NetworkScene, 'dots' | 'heat'> {
  readonly tokens: readonly Token[];
}

/** Half the minimum touch target size, in px. */
const HIT_RADIUS = 12;

export function targetAt(scene: Scene, point: Point, oneWay: boolean): Target | undefined {
  // A dot of the heat map is smaller than a finger.
  const node = nearestItem([...scene.boxes], ([, box]) => distanceToBox(box, point), scene.heat ? HIT_RADIUS / 2 : 1);
  if (node !== undefined) return { kind: 'node', node: node[0] };

  const sprite = nearestItem([...scene.paths.drawn.values()], ({ box }) => distanceToBox(box, point), HIT_RADIUS);
  if (sprite !== undefined) return { kind: 'message', flight: sprite.flight };

  const dot = nearestItem(scene.dots, ({ at }) => distance(at, point), HIT_RADIUS);
  if (dot !== undefined) return { kind: 'key', key: dot.key };

  const target = bandRangeAt(scene, point) ?? linkAt(scene.links, point, oneWay);
  if (target !== undefined) return target;

  const slice = scene.heat?.[sliceAt(scene.layout, point) ?? -1];
  return slice === undefined ? undefined : { kind: 'slice', slice };
}

export function linkAt(links: readonly ShownLink[], point: Point, oneWay: boolean): Target | undefined {
  const hit = nearestLink(point, links, HIT_RADIUS);
  const link = links.find((each) => each === hit?.line);
  return hit && link && { kind: 'link', link, intent: linkClickAction(hit, link.cut, oneWay) };
}

function bandRangeAt({ layout: { centre, inner, outer }, tokens, mode }: Scene, point: Point): Target | undefined {
  if (!hasNodeColours(mode)) return undefined; // no token ranges are drawn
  const dx = point.x - centre.x;
  const dy = point.y - centre.y;
  const radius = Math.hypot(dx, dy);
  if (radius < inner || radius > outer + 2) return undefined;
  const range = rangeAt(tokens, (Math.atan2(dx, -dy) + TURN) % TURN);
  const node = tokens[range]?.node;
  return node === undefined ? undefined : { kind: 'range', node, range };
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
    case 'range':
      return b.kind === 'range' && a.range === b.range;
    case 'link':
      return b.kind === 'link' && a.link.id === b.link.id && a.intent.tooltip === b.intent.tooltip;
    case 'slice':
      return b.kind === 'slice' && a.slice.index === b.slice.index;
  }
}
