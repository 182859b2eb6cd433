// Chooses what a sequence diagram shows, either the recent story or one request, and the lanes that this needs.

import { type NodeId, nodeId, type RequestId } from '#base/ids.ts';
import { sidesOf } from '#simulator/trace/facts/partition.ts';
import type { StoryEvent } from '#simulator/trace/log/story-events.ts';
import type { FactView, RequestView } from '#simulator/trace/views/views.ts';
import { durationText } from '../../format/numbers';
import { type Item, isOutage, isSpan, type Lane, lanesOf, type Sequence } from './sequence';
import { type Cited, itemsOf } from './sequence-items';

/** The story starts at most this many requests back, and has at most this many items. */
export const MAX_REQUESTS = 6;
const MAX_ITEMS = 240;
/** Faults of nodes that exchange no message get a lane only while there are fewer lanes than this. */
const MAX_IDLE_LANES = 8;

const NOTHING_CITED: Cited = { messages: new Set(), events: new Set() };

/** The lanes name their nodes' roles in the `subject`. */
export function storySequence(
  events: readonly StoryEvent[],
  view: FactView,
  cited = NOTHING_CITED,
  subject?: RequestView,
): Sequence {
  const all = itemsOf(events, view, cited);
  const starts = events.filter(({ event }) => event.kind === 'RequestReceived');
  const from = Math.max(
    starts.length > MAX_REQUESTS ? (starts.at(-MAX_REQUESTS)?.index ?? 0) : Number.NEGATIVE_INFINITY,
    all.at(-MAX_ITEMS)?.start.index ?? Number.NEGATIVE_INFINITY,
  );
  const items = all.filter((item) => item.start.index >= from || isOutageAt(item, from));
  return withLanes(items, from, view, subject);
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

/** One request for a first look: the timeouts of one moment are one note, and waits that outlast it are left out. */
export function briefSequence(events: readonly StoryEvent[], view: FactView, request: RequestView): Sequence {
  const whole = requestSequence(events, view, request);
  const { answeredAt = Number.POSITIVE_INFINITY } = request;
  const timeouts = new Set<string>();
  const items = whole.items.flatMap((item): Item | readonly [] => {
    if (item.kind === 'wait' && (item.end?.at ?? Number.MAX_VALUE) > answeredAt) return [];
    if (item.kind !== 'note') return item;
    if (item.waitedMs === undefined) return { ...item, text: item.brief ?? item.text };

    const moment = `${item.lane} ${item.start.at}`;
    if (timeouts.has(moment) || item.start.at > answeredAt) return [];
    timeouts.add(moment);
    return { ...item, text: `no response for ${durationText(item.waitedMs)}` };
  });
  return { ...whole, items };
}

/**
 * Puts the nodes on their sides of the partition that the request met, if there was one. It lasts from one change of
 * the links to the next. `viewAt` returns the cluster before a trace index.
 */
export function withSides(sequence: Sequence, request: RequestId, viewAt: (index: number) => FactView): Sequence {
  const { items, lanes } = sequence;
  const arrows = items.filter((item) => item.kind === 'arrow');
  const own = arrows.filter((arrow) => arrow.request === request);
  const index = (own.find(({ loss }) => loss?.isCut) ?? own[0])?.start.index;
  if (index === undefined) return sequence;

  const then = viewAt(index);
  const sides = sidesOf([...then.nodes.keys()], then);
  const sideOf = (lane: string) => sides.findIndex((side) => side.some((node) => node === lane));
  const changes = items.flatMap(({ kind, start }) => (kind === 'banner' ? start.index : []));
  const partition = {
    from: changes.findLast((change) => change < index) ?? Number.NEGATIVE_INFINITY,
    to: changes.find((change) => change > index) ?? Number.POSITIVE_INFINITY,
  };
  const isCrossed = arrows.some(
    ({ id, from, to, state, end }) =>
      id &&
      state === 'delivered' &&
      sideOf(from) !== sideOf(to) &&
      partition.from < end.index &&
      end.index < partition.to,
  );

  const nodes = lanes.filter(({ isClient }) => !isClient);
  const order = [...new Set([...own.flatMap(lanesOf), ...nodes.map(({ id }) => id)].map(sideOf))].filter((side) =>
    nodes.some(({ id }) => side >= 0 && sideOf(id) === side),
  );
  if (order.length < 2 || isCrossed) return sequence;

  // A client is on the side of the last node that it sent a request to before the partition ended, or else of its first.
  const nodeOf = ({ id, isClient }: Lane) => {
    const sent = isClient ? arrows.filter(({ from }) => from === id) : [];
    return (sent.findLast(({ start }) => start.index < partition.to) ?? sent[0])?.to ?? id;
  };
  const sided = lanes.map((lane) => ({ ...lane, side: Math.max(0, order.indexOf(sideOf(nodeOf(lane)))) }));
  const isOutside = ({ isClient, side }: (typeof sided)[number]) => (isClient ? (side === 0 ? -1 : 1) : 0);
  return { ...sequence, partition, lanes: sided.sort((a, b) => a.side - b.side || isOutside(a) - isOutside(b)) };
}

/** True for a crash or pause that has not ended before the trace index. */
const isOutageAt = (item: Item, index: number): boolean => isOutage(item) && (item.end?.index ?? index) >= index;

function withLanes(items: readonly Item[], from: number, view: FactView, subject: RequestView | undefined): Sequence {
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
    const role = [view.nodes.get(nodeId(id))?.dc, subject && roleOf(nodeId(id), subject, view)];
    return { id, name: id, isClient: false, role: role.filter(Boolean).join(' · ') };
  });

  // The first client is on the left and later ones are on the right, near the nodes that they involved.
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

function roleOf(node: NodeId, request: RequestView, { cluster }: FactView): string {
  const { coordinator, via, replicas, preference } = request;
  const isReplica = preference.includes(node);
  if (isReplica && cluster.settings?.replication === 'primary-secondary')
    return node === preference[0] ? 'primary' : 'secondary';
  if (node === coordinator) return 'coordinator';
  if (isReplica) return 'replica';
  const standsInFor = replicas.find((each) => each.node === node)?.standsInFor;
  return standsInFor === undefined ? (node === via ? 'entry node' : '') : `fallback for ${standsInFor}`;
}
