// Chooses what a sequence diagram shows, either the recent story or one request, and the lanes that this needs.

import { type NodeId, nodeId, type RequestId } from '../../../base/ids';
import { sidesOf } from '../../../trace/facts/partition';
import type { StoryEvent } from '../../../trace/log/story-events';
import type { FactView, RequestView } from '../../../trace/views/views';
import { durationText } from '../../format/numbers';
import { type Item, isOutage, isSpan, type Lane, lanesOf, type Sequence } from './sequence';
import { type Cited, itemsOf } from './sequence-items';

/** The story starts at most this many requests back, and has at most this many items. */
export const MAX_REQUESTS = 6;
const MAX_ITEMS = 240;
/** Faults of nodes that exchange no message get a lane only while there are fewer lanes than this. */
const MAX_IDLE_LANES = 8;

const NOTHING_CITED: Cited = { messages: new Set(), events: new Set() };

export function storySequence(events: readonly StoryEvent[], view: FactView, cited = NOTHING_CITED): Sequence {
  const all = itemsOf(events, view, cited);
  const starts = events.filter(({ event }) => event.kind === 'RequestReceived');
  const from = Math.max(
    starts.length > MAX_REQUESTS ? (starts.at(-MAX_REQUESTS)?.index ?? 0) : Number.NEGATIVE_INFINITY,
    all.at(-MAX_ITEMS)?.start.index ?? Number.NEGATIVE_INFINITY,
  );
  const items = all.filter((item) => item.start.index >= from || isOutageAt(item, from));
  return withLanes(items, from, view, undefined);
}

/** With `omitsLate`, messages sent after the response are left out, as is whatever they cause. */
export function requestSequence(
  events: readonly StoryEvent[],
  view: FactView,
  request: RequestView,
  omitsLate = false,
): Sequence {
  const end = (omitsLate && request.answeredAt) || Number.POSITIVE_INFINITY;
  const early = events.filter(({ event }) => event.kind !== 'MessageSent' || event.at < end);
  const all = itemsOf(early, view, NOTHING_CITED);
  const own = all.filter((item) => item.request === request.request);
  const from = own[0]?.start.index ?? 0;
  const lastAt = Math.max(request.closedAt ?? Number.POSITIVE_INFINITY, ...own.map(({ start }) => start.at));
  const lanes = new Set([...own.flatMap(lanesOf), ...request.preference]);
  const outages = all.flatMap((item) =>
    isSpan(item) && isOutageAt(item, from) && lanes.has(item.lane) && item.start.at <= lastAt
      ? { ...item, end: item.end !== undefined && item.end.at <= lastAt ? item.end : undefined }
      : [],
  );
  return withLanes([...own, ...outages], from, view, request);
}

/**
 * One request for a first look: the timeouts of one moment are one note, those after the response are left out, and
 * the nodes stand on their sides of a partition.
 * `viewAt` returns the cluster before a trace index.
 */
export function briefSequence(
  events: readonly StoryEvent[],
  view: FactView,
  request: RequestView,
  viewAt: (index: number) => FactView,
): Sequence {
  const whole = requestSequence(events, view, request);
  const timeouts = new Set<string>();
  const items = whole.items.flatMap((item): Item | readonly [] => {
    if (item.kind !== 'note') return item;
    if (item.waitedMs === undefined) return { ...item, text: item.brief ?? item.text };

    const moment = `${item.lane} ${item.start.at}`;
    if (timeouts.has(moment) || item.start.at > (request.answeredAt ?? item.start.at)) return [];
    timeouts.add(moment);
    return { ...item, text: `no response for ${durationText(item.waitedMs)}` };
  });
  if (items.length === 0) return whole;

  const arrows = items.filter((item) => item.kind === 'arrow');
  const then = viewAt(arrows.find(({ loss }) => loss?.isCut)?.start.index ?? whole.from);
  const sides = sidesOf([...then.nodes.keys()], then);
  const sideOf = (lane: string) => sides.findIndex((side) => side.some((node) => node === lane));
  const isCrossed = arrows.some(
    ({ id, from, to, state }) => id && state === 'delivered' && sideOf(from) !== sideOf(to),
  );

  const nodes = whole.lanes.filter(({ isClient }) => !isClient);
  const order = [...new Set(nodes.map(({ id }) => sideOf(id)))];
  if (order.length < 2 || isCrossed) return { ...whole, items };

  const sided = nodes
    .map((lane) => ({ ...lane, side: order.indexOf(sideOf(lane.id)) }))
    .sort((a, b) => a.side - b.side);
  return { ...whole, items, lanes: [...whole.lanes.filter(({ isClient }) => isClient), ...sided] };
}

/** True for a crash or pause that has not ended before the trace index. */
const isOutageAt = (item: Item, index: number): boolean => isOutage(item) && (item.end?.index ?? index) >= index;

/** The first client is on the left and later ones are on the right, near the nodes that they involved. */
function withLanes(items: readonly Item[], from: number, view: FactView, only: RequestView | undefined): Sequence {
  const requestOf = (id: RequestId | undefined) => id && view.requests.recent.get(id);
  const ids = new Set<string>();
  let latest: RequestView | undefined;
  for (const item of items) {
    if (item.kind !== 'arrow' && item.request === undefined) continue;
    latest = requestOf(item.request) ?? latest;
    for (const lane of [...lanesOf(item), ...(latest?.preference ?? [])]) ids.add(lane);
  }
  for (const lane of items.flatMap(lanesOf)) if (ids.size < MAX_IDLE_LANES) ids.add(lane);
  const lanes = [...ids].map((id): Lane => {
    const [, client] = /^client (.*)$/s.exec(id) ?? [];
    if (client !== undefined) return { id, name: client, isClient: true, role: '' };
    const role = [view.nodes.get(nodeId(id))?.dc, latest && roleOf(nodeId(id), latest, view, only !== undefined)];
    return { id, name: id, isClient: false, role: role.filter(Boolean).join(' · ') };
  });
  const clients = lanes.filter(({ isClient }) => isClient);
  const nodes = lanes.filter(({ isClient }) => !isClient);
  const dcOf = ({ id }: Lane) => view.nodes.get(nodeId(id))?.dc;
  const dcs = nodes.map(dcOf);
  nodes.sort((a, b) => dcs.indexOf(dcOf(a)) - dcs.indexOf(dcOf(b)));
  return {
    lanes: [...clients.slice(0, 1), ...nodes, ...clients.slice(1)],
    items: items.filter((item) => lanesOf(item).every((lane) => ids.has(lane))),
    from,
  };
}

/** Roles that differ from request to request are named only in the diagram of one request. */
function roleOf(node: NodeId, request: RequestView, { cluster }: FactView, isOnlyRequest: boolean): string {
  const { coordinator, via, replicas, preference } = request;
  const isReplica = preference.includes(node);
  if (isReplica && cluster.settings?.replication === 'primary-secondary')
    return node === preference[0] ? 'primary' : 'secondary';
  if (isOnlyRequest && node === coordinator) return 'coordinator';
  if (isReplica || !isOnlyRequest) return isReplica ? 'replica' : '';
  const standsInFor = replicas.find((each) => each.node === node)?.standsInFor;
  return standsInFor === undefined ? (node === via ? 'entry node' : '') : `fallback for ${standsInFor}`;
}
