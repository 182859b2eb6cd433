// What keeps one node from hearing another, by the state of that node and of the link between the two.
import { defaultLink } from '#base/default-link.ts';
import type { NodeId } from '#base/ids.ts';
import type { LinkSettings, Settings } from '../events/event';
import type { Contact, FactView, Hindrance } from '../views/views';
import { isCut, isDown, isResponsive } from './faults';

/** Latencies up to these are those of a default cluster. */
export const USUAL_LINK_MS = 15;
export const USUAL_DISK_MS = 1;
/** A replica that stores a write needs up to this many disk accesses (rule 46). */
const DISK_ACCESSES = 3;

/** Whether the link can lose a message, or take half of the time that a coordinator waits for a round trip. */
export const isUnreliable = ({ loss, latency }: LinkSettings, { replicaTimeoutMs }: Settings): boolean =>
  loss > 0 || 2 * latency.maxMs >= replicaTimeoutMs;

/** Returns the settings of both directions. */
export function linksBetween({ nodes, links, cluster }: FactView, a: NodeId, b: NodeId): readonly LinkSettings[] {
  if (a === b || cluster.settings === undefined) return [];

  const unchanged = defaultLink(cluster.settings, nodes.get(a)?.dc, nodes.get(b)?.dc);
  if (links.changed.size === 0) return [unchanged, unchanged]; // building the names would slow every request's projection
  return [`${a}>${b}`, `${b}>${a}`].map((direction) => links.changed.get(direction)?.link ?? unchanged);
}

export function stopOf(view: FactView, node: NodeId): 'down' | 'paused' | undefined {
  if (isResponsive(view, node)) return undefined;
  return isDown(view, node) ? 'down' : 'paused';
}

/** Says why `from` does not hear from a node that it believes to be down. */
export function skippedContact(view: FactView, from: NodeId, node: NodeId): Contact {
  const { settings } = view.cluster;
  const faulty = linksBetween(view, from, node).filter((link) => settings && isUnreliable(link, settings));

  let because: Hindrance = 'suspected';
  if (isCut(view, from, node) || isCut(view, node, from)) because = 'cut';
  else if (faulty.some(({ loss }) => loss > 0)) because = 'lossy-link';
  else if (faulty.length > 0) because = 'slow-link';
  return { is: 'not-asked', from, because: stopOf(view, node) ?? because };
}

/** Returns what is slow enough to delay a response that `from` requests now. */
export function delayOf(view: FactView, from: NodeId, node: NodeId): Hindrance | undefined {
  const { settings } = view.cluster;
  if (settings === undefined) return undefined;

  const { maxMs } = view.nodes.get(node)?.disk ?? settings.disk;
  const diskMs = DISK_ACCESSES * maxMs;
  const roundTripMs = linksBetween(view, from, node).reduce((sum, { latency }) => sum + latency.maxMs, 0);
  if (roundTripMs > diskMs && roundTripMs + diskMs >= settings.replicaTimeoutMs) return 'slow-link';
  return maxMs > USUAL_DISK_MS ? 'slow-disk' : undefined;
}
