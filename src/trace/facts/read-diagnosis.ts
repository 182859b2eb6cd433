// Why a read missed an acknowledged write. A cause is given only if the trace proves it.

import type { NodeId } from '../../base/ids';
import { covers, versionId } from '../events/causality';
import type { FactView, KeyView, ReplicaView, RequestView, VersionNode } from '../views/views';
import { fateOfVersion, KeyFates, type WriteFate } from './write-fate';

type Cause =
  /** No node had the write any more, so no quorum could have returned it. */
  | { readonly kind: 'lost'; readonly fate: WriteFate }
  /** These nodes had acknowledged the write, and responded without it. */
  | { readonly kind: 'forgotten'; readonly nodes: readonly NodeId[] }
  /** These fallbacks had acknowledged the write, and then delivered and deleted their hints. */
  | { readonly kind: 'hints-delivered'; readonly nodes: readonly NodeId[]; readonly hasOnlyFallbacks: boolean }
  /** The read waited for every node, but these did not respond. */
  | { readonly kind: 'silent'; readonly nodes: readonly NodeId[] }
  /** The key's home replicas changed between the write and the read. */
  | { readonly kind: 'ring-changed' }
  /** The quorums would have overlapped, but these fallbacks counted towards one of them. */
  | { readonly kind: 'read-fallback' | 'write-fallback'; readonly fallbacks: readonly ReplicaView[] }
  /** R + W ≤ N. */
  | { readonly kind: 'small-quorums'; readonly w: number; readonly n: number; readonly isPerRequest: boolean };

export interface ReadDiagnosis {
  /** The newest acknowledged write that the read missed. Undefined if the view has evicted it. */
  readonly missed: VersionNode | undefined;
  /** The read returned a write made after `missed`, so its result is incomplete rather than old. */
  readonly isConcurrent: boolean;
  readonly cause: Cause | undefined;
}

/** Returns undefined unless the read returned without a write that had been acknowledged before it began. */
export function diagnoseRead(view: FactView, read: RequestView): ReadDiagnosis | undefined {
  if (read.outcome !== 'ok' || read.missed === undefined) return undefined;
  const versions = view.versions.get(read.key)?.versions;
  const missed = versions?.get(versionId(read.missed.dot));
  const isConcurrent = (read.siblings ?? []).some(({ dot }) => {
    const returned = versions?.get(versionId(dot));
    return returned?.request !== undefined && missed !== undefined && returned.mintedAt > missed.mintedAt;
  });
  return { missed, isConcurrent, cause: missed && findCause(view, read, missed) };
}

/** Whether `read` is the first to return this version, whose client was told that the outcome is unknown. */
export function revealsUnknownWrite({ requests }: FactView, read: RequestView, version: VersionNode): boolean {
  if (version.request === undefined || requests.recent.get(version.request)?.outcome !== 'unknown') return false;
  return ![...requests.recent.values()].some(
    ({ request, op, key, siblings = [] }) =>
      op === 'get' &&
      key === read.key &&
      request !== read.request &&
      siblings.some(({ dot }) => versionId(dot) === version.id),
  );
}

/** Returns the id of a version that the `earlier` read returned and `read` missed. An unacknowledged write can cause this. */
export function versionMissedSince(earlier: RequestView, read: RequestView, key: KeyView): string | undefined {
  // After a tombstone purge, clock truncation or discarded write, even a fresh read's context may not cover every
  // version read earlier.
  if (key.notes.some(({ kind }) => kind === 'reaped' || kind === 'truncated' || kind === 'overruled')) return undefined;
  const dot = earlier.siblings?.find((sibling) => !covers(read.context, sibling.dot))?.dot;
  return dot && versionId(dot);
}

/**
 * Returns the fate of a version that an earlier read returned and `read` missed, if it is still current and none of
 * the responders has it.
 */
export function findBackwardRead(view: FactView, read: RequestView): WriteFate | undefined {
  if (read.op !== 'get' || read.outcome !== 'ok') return undefined;
  const fates = new KeyFates(view, read.key);
  const isEarlierRead = ({ op, key, answeredAt }: RequestView): boolean =>
    op === 'get' && key === read.key && answeredAt !== undefined && answeredAt <= read.startedAt;
  const wasReturned = ({ id }: VersionNode): boolean =>
    [...view.requests.recent.values()].some(
      (other) => isEarlierRead(other) && other.siblings?.some(({ dot }) => versionId(dot) === id),
    );

  return fates.state.siblings
    .filter((version) => version.purge === undefined && !covers(read.context, version.dot) && wasReturned(version))
    .map((version) => fates.of(version))
    .find((fate) => respondersOf(read).every(({ node }) => fate?.holders.includes(node) === false));
}

/** Whether the replica's response arrived before the client got its own. */
export const answeredInTime = ({ answeredAt, startedAt }: RequestView, { state, ms }: ReplicaView): boolean =>
  state === 'acknowledged' && ms !== undefined && answeredAt !== undefined && ms <= (answeredAt - startedAt) / 1000;

export const respondersOf = (request: RequestView): readonly ReplicaView[] =>
  request.replicas.filter((replica) => answeredInTime(request, replica));

function findCause(view: FactView, read: RequestView, missed: VersionNode): Cause | undefined {
  const fate = fateOfVersion(view, read.key, missed.id, read.answeredAt);
  const isBeforeRead = (at: number | undefined) => at !== undefined && at <= (read.answeredAt ?? 0);
  if (fate?.kind === 'lost' && isBeforeRead(fate.loss?.at ?? 0)) return { kind: 'lost', fate };
  if (fate?.kind === 'discarded' && fate.holders.length === 0 && isBeforeRead(missed.removal?.at))
    return { kind: 'lost', fate };

  const responders = respondersOf(read);
  const formerHolders = responders.map(({ node }) => node).filter((node) => missed.acknowledged?.by.includes(node));
  const forgotten = formerHolders.filter((node) => !missed.deliveredBy?.includes(node));
  if (forgotten.length > 0) return { kind: 'forgotten', nodes: forgotten };
  if (formerHolders.length > 0) {
    const hasOnlyFallbacks = responders.every(({ role }) => role === 'fallback');
    return { kind: 'hints-delivered', nodes: formerHolders, hasOnlyFallbacks };
  }

  const silent = read.replicas.filter((replica) => !responders.includes(replica)).map(({ node }) => node);
  if (read.all && silent.length > 0) return { kind: 'silent', nodes: silent };

  const write = missed.request && view.requests.recent.get(missed.request);
  const n = view.cluster.settings?.n;
  if (write === undefined || n === undefined) return undefined;
  if (read.needed + write.needed <= n && !needSameDatacenter(view, read, write))
    return { kind: 'small-quorums', w: write.needed, n, isPerRequest: (read.quorum ?? write.quorum) !== undefined };
  for (const [kind, request] of [
    ['read-fallback', read],
    ['write-fallback', write],
  ] as const) {
    const fallbacks = respondersOf(request).filter(({ role }) => role === 'fallback');
    if (fallbacks.length > 0) return { kind, fallbacks };
  }
  return write.preference.some((node) => !read.preference.includes(node)) ? { kind: 'ring-changed' } : undefined;
}

/** Whether both requests need a majority of one datacenter. If so, their quorums overlap even if R + W ≤ N. */
function needSameDatacenter({ nodes }: FactView, read: RequestView, write: RequestView): boolean {
  const [a, b] = [read, write].map(({ quorum, via }) => {
    const levels = Object.values(quorum ?? {});
    if (levels.includes('each_quorum')) return true;
    return levels.includes('local_quorum') ? nodes.get(via as NodeId)?.dc : undefined;
  });
  return a !== undefined && b !== undefined && (a === true || b === true || a === b);
}
