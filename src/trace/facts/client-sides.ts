// The side of a partition on which each client is. The picture draws it there, and `via auto` enters there.

import type { NodeId } from '../../base/ids';
import type { LabEvent } from '../events/event';
import type { FactView } from '../views/views';
import { isResponsive } from './faults';
import type { Sides } from './partition';

/** The part of the trace's log that finds an earlier view. */
interface History {
  indexAfter(time: number): number;
  eventAt(index: number): LabEvent | undefined;
  copyAtIndex(count: number): FactView;
}

/** Returns the view just after the cut at time `since` that completed a partition. */
export function viewAtPartition(trace: History, sides: Sides, since: number): FactView {
  const isCutBetweenSides = (event: LabEvent | undefined) =>
    event?.kind === 'LinkCut' && sides.some((side) => side.includes(event.from) !== side.includes(event.to));

  // While the clock is paused, later requests and faults have the same time.
  const first = trace.indexAfter(since - 1);
  let count = trace.indexAfter(since);
  while (count > first && !isCutBetweenSides(trace.eventAt(count - 1))) count--;
  return trace.copyAtIndex(count);
}

/**
 * Returns the index of a client's side. A partition finds a client beside its last entry node. But if two sides have W
 * running nodes, the clients of `pair` take the first and the last of them, which keeps their order in the picture.
 * Afterwards, only a client's own request moves it.
 */
export function sideOfClient(client: string, pair: readonly string[], sides: Sides, start: FactView, now: FactView) {
  const sideOf = (node: NodeId | undefined) => sides.findIndex((side) => node !== undefined && side.includes(node));
  const sideAtStart = (name: string | undefined) => sideOf(start.requests.entries.get(name ?? '')?.via);

  const entry = now.requests.entries.get(client);
  const hasEnteredSince = entry?.request !== start.requests.entries.get(client)?.request;
  if (hasEnteredSince && sideOf(entry?.via) >= 0) return sideOf(entry?.via);

  const w = start.cluster.settings?.w ?? 1;
  const able = sides.flatMap((side, i) => (side.filter((node) => isResponsive(start, node)).length >= w ? i : []));
  if (able.length < 2 || pair.length < 2 || !pair.includes(client))
    return sideAtStart(client) >= 0 ? sideAtStart(client) : (able[0] ?? 0);

  // A client that waits for a response stays with its entry node, and the other takes another side.
  const [first = -1, second = -1] = pair.map((name) => {
    const { request } = start.requests.entries.get(name) ?? {};
    return request && start.requests.recent.get(request)?.outcome === 'running' ? sideAtStart(name) : -1;
  });
  const ofFirst = first >= 0 ? first : (able.find((side) => side !== second) ?? 0);
  const ofSecond = second >= 0 ? second : (able.findLast((side) => side !== ofFirst) ?? 0);
  return client === pair[0] ? ofFirst : ofSecond;
}
