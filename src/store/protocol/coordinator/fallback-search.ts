// Finds reachable fallbacks when most of a large cluster is out of reach (rule 48). Trying them in turn would take
// longer than a request may, so the node pings the members in growing waves and prefers those that answer. Requests
// drive the waves: a node without clients sends none, and a ping stores nothing.

import { getOrInsert } from '#base/collections.ts';
import { type LabTime, type NodeId, usFromMs } from '#base/ids.ts';
import { type Core, send, trace } from '../core';
import { datacenterOf } from '../membership/current-ring';
import { isHealthy } from '../membership/health';
import { isSloppy } from '../quorum-kind';
import type { Sweep } from './fallback-search-state';

/** A cluster of up to this size never searches, because trying its fallbacks in turn is fast enough. */
const MAX_NODES_WITHOUT_SEARCH = 12;
/** A search begins when more nodes than this seem unreachable. */
const MAX_SILENT_NODES = 8;
const FIRST_WAVE_SIZE = 32;
const WAVE_GROWTH = 8;
/** Bounds the responders of one datacenter, all of which every wave pings again. */
const MAX_RESPONDERS = 64;
/** The `suspectAfterMs` periods for which a search's result is used. */
const SEARCH_PERIODS = 6;

export const isSearching = ({ now, fallbackSearch }: Core): boolean => now < fallbackSearch.endsAt;

/** True for this node, and for a node that has answered the current search. */
export function isResponder(core: Core, node: NodeId): boolean {
  if (node === core.self) return true;

  const sweep = core.fallbackSearch.sweeps.get(datacenterOf(core, node));
  const answeredAt = sweep?.responders.get(node);
  if (sweep === undefined || answeredAt === undefined) return false;
  return answeredAt >= sweep.lastWaveAt || isWavePending(core, sweep);
}

export function recordPeerResponse({ now, fallbackSearch }: Core): void {
  fallbackSearch.lastResponseAt = now;
  if (fallbackSearch.silent.size > 0) fallbackSearch.silent.clear();
}

/** Records a timeout of a request that still lacks its quorum and has now had `timeouts` of them. */
export function recordPeerTimeout(core: Core, node: NodeId, sentAt: LabTime, timeouts: number): void {
  if (!maySearch(core)) return;

  // A timer that fires late, after a pause, says nothing about the peer: its response may be next in line.
  const { silent, lastResponseAt } = core.fallbackSearch;
  const isPunctual = core.now - sentAt === usFromMs(core.settings.replicaTimeoutMs);
  if (isPunctual && sentAt > lastResponseAt && silent.size <= MAX_SILENT_NODES) silent.add(node);
  if (Math.max(timeouts, silent.size) > MAX_SILENT_NODES) beginSearch(core);

  // The other responders may be gone too, and trying them in turn would again take too long.
  if (isSearching(core) && node !== core.self && isResponder(core, node)) sendWave(core, datacenterOf(core, node), 0);
}

/** Call this when a request needs a fallback and no healthy one is left. Many suspicions are probably a partition. */
export function searchIfManySuspected(core: Core, timeouts: number): void {
  if (!maySearch(core)) return;

  const suspected = [...core.members.rows()].filter(({ status }) => status !== 'up');
  if (suspected.length + timeouts > MAX_SILENT_NODES) beginSearch(core);
}

const maySearch = ({ settings, ring }: Core): boolean =>
  ring.nodes.length > MAX_NODES_WITHOUT_SEARCH && isSloppy(settings);

function beginSearch(core: Core): void {
  const { fallbackSearch, settings, now } = core;
  if (!isSearching(core)) fallbackSearch.sweeps.clear();
  fallbackSearch.endsAt = now + usFromMs(SEARCH_PERIODS * settings.suspectAfterMs + settings.requestTimeoutMs);
}

/**
 * Returns the first candidate that has answered. Without one, the request tries a healthy candidate while the search
 * goes on, and a suspected one as a last resort. Only a request that `lacksQuorum` widens the search. Returns undefined
 * once all members have been pinged in vain. REQUIRES: the node is searching, and the candidates are in `dc`.
 */
export function chooseReachable(
  core: Core,
  dc: string | undefined,
  candidates: readonly NodeId[],
  lacksQuorum: boolean,
): NodeId | undefined {
  const responder = candidates.find((node) => isResponder(core, node));
  if (responder !== undefined) return responder;

  if (lacksQuorum) widenSearch(core, dc);
  const sweep = core.fallbackSearch.sweeps.get(dc);
  if (sweep?.unpinged.length === 0 && !isWavePending(core, sweep)) return undefined;

  return candidates.find((node) => isHealthy(core, node)) ?? (lacksQuorum ? candidates[0] : undefined);
}

const isWavePending = ({ now, settings }: Core, { lastWaveAt }: Sweep): boolean =>
  now - lastWaveAt < usFromMs(settings.replicaTimeoutMs);

function widenSearch(core: Core, dc: string | undefined): void {
  const { now, settings, fallbackSearch } = core;
  const sweep = getOrInsert(fallbackSearch.sweeps, dc, () => ({
    unpinged: [],
    passStartedAt: Number.NEGATIVE_INFINITY,
    waveSize: FIRST_WAVE_SIZE,
    lastWaveAt: Number.NEGATIVE_INFINITY,
    responders: new Map(),
  }));

  // All nodes ping in the same order, so that the nodes of one side choose the same fallbacks and read each other's
  // writes. A new pass finds the nodes that have become reachable since the last one.
  if (now - sweep.passStartedAt >= usFromMs(settings.suspectAfterMs)) {
    sweep.unpinged = core.ring.walk(0n).filter((node) => node !== core.self && datacenterOf(core, node) === dc);
    sweep.passStartedAt = now;
  }

  if (sweep.unpinged.length > 0) sendWave(core, dc, sweep.waveSize);
}

/** Pings the responders again and `count` further members, unless the last wave may still be answered. */
function sendWave(core: Core, dc: string | undefined, count: number): void {
  const sweep = core.fallbackSearch.sweeps.get(dc);
  if (sweep === undefined || isWavePending(core, sweep)) return;

  const { responders, unpinged } = sweep;
  for (const [node, answeredAt] of responders) if (answeredAt < sweep.lastWaveAt) responders.delete(node);

  const targets = new Set([...responders.keys(), ...unpinged.splice(0, count)]);
  sweep.lastWaveAt = core.now;
  sweep.waveSize = Math.max(sweep.waveSize, Math.min(count * WAVE_GROWTH, core.ring.nodes.length));

  trace(core, { kind: 'PingsSent', pinged: targets.size, remaining: unpinged.length, responders: responders.size });
  for (const node of targets) send(core, node, { kind: 'Ping' });
}

export function onPing(core: Core, from: NodeId): void {
  send(core, from, { kind: 'AnswerPing' });
}

export function onAnswerPing(core: Core, from: NodeId): void {
  const sweep = core.fallbackSearch.sweeps.get(datacenterOf(core, from));
  if (sweep === undefined) return;

  recordPeerResponse(core);
  const { responders, unpinged } = sweep;
  if (responders.has(from) || responders.size < MAX_RESPONDERS) responders.set(from, core.now);
  else unpinged.push(from); // so that it is found again if these responders fail
}
