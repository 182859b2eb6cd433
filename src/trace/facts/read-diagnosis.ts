// Why a read missed an acknowledged write. A cause is given only if the trace proves it.

import type { NodeId } from '../../base/ids';
import { isLoadRequest } from '../../base/load-request-ids';
import { versionId } from '../events/causality';
import type { FactView, ReplicaView, RequestView, VersionNode } from '../views/views';
import { isLateRepeatOver } from './overwrite';
import { answeredInTime } from './replicas';
import { fateOfVersion, type WriteFate } from './write-fate';

export type MissCause =
  /** No node had the write any more, so no quorum could have returned it. */
  | { readonly kind: 'lost'; readonly fate: WriteFate }
  /** An abandoned attempt of an older write took effect after it. */
  | { readonly kind: 'late-attempt' }
  /** These nodes had stored the write, and responded without it. */
  | { readonly kind: 'forgotten'; readonly nodes: readonly NodeId[]; readonly isWithDisk: boolean }
  /** These fallbacks had acknowledged the write, and then delivered and deleted their hints. */
  | { readonly kind: 'hints-delivered'; readonly nodes: readonly NodeId[]; readonly hasOnlyFallbacks: boolean }
  /** The read waited for every node, but these did not respond. */
  | { readonly kind: 'silent'; readonly nodes: readonly NodeId[] }
  /** The key's home replicas changed between the write and the read. */
  | { readonly kind: 'ring-changed' }
  /** The quorums would have overlapped, but these fallbacks counted towards one of them. */
  | {
      readonly kind: 'read-fallback' | 'write-fallback';
      readonly nodes: readonly NodeId[];
      readonly standsInFor: NodeId | undefined;
    }
  /** R + W ≤ N. */
  | { readonly kind: 'small-quorums'; readonly n: number; readonly isPerRequest: boolean };

export interface ReadDiagnosis {
  /** The newest acknowledged write that the read missed. Undefined if the view has evicted it. */
  readonly missed: VersionNode | undefined;
  /** The read returned a write made after `missed`, so its result is incomplete rather than old. */
  readonly isConcurrent: boolean;
  readonly cause: MissCause | undefined;
}

/** Returns undefined unless the read returned without a write that had been acknowledged before it began. */
export function diagnoseRead(view: FactView, read: RequestView): ReadDiagnosis | undefined {
  if (read.outcome !== 'ok' || read.missed === undefined) return undefined;
  const versions = view.versions.get(read.key)?.versions;
  const missed = versions?.get(versionId(read.missed.dot));
  const isConcurrent = (read.siblings ?? []).some(({ dot }) => {
    const returned = versions?.get(versionId(dot));
    return (
      returned?.request !== undefined && missed !== undefined && !returned.late && returned.mintedAt > missed.mintedAt
    );
  });
  return { missed, isConcurrent, cause: missed && findCause(view, read, missed) };
}

/** Whether `read` is the first to return this version, whose client was told that the outcome is unknown. */
export function revealsUnknownWrite({ requests }: FactView, read: RequestView, version: VersionNode): boolean {
  // A load's client may have learned the outcome from a retry.
  if (version.request === undefined || isLoadRequest(version.request)) return false;
  if (requests.recent.get(version.request)?.outcome !== 'unknown') return false;
  return ![...requests.recent.values()].some(
    ({ request, op, key, siblings = [] }) =>
      op === 'get' &&
      key === read.key &&
      request !== read.request &&
      siblings.some(({ dot }) => versionId(dot) === version.id),
  );
}

/** Returns the fate of the version that a read which went backwards missed, if none of its responders has it. */
export function findBackwardRead(view: FactView, read: RequestView): WriteFate | undefined {
  const fate = read.wentBack && fateOfVersion(view, read.key, versionId(read.wentBack.dot));
  if (fate === undefined || fate.holders.length === 0) return undefined;
  return respondersOf(read).some(({ node }) => fate.holders.includes(node)) ? undefined : fate;
}

export const respondersOf = (request: RequestView): readonly ReplicaView[] =>
  request.replicas.filter((replica) => answeredInTime(request, replica));

function findCause(view: FactView, read: RequestView, missed: VersionNode): MissCause | undefined {
  const fate = fateOfVersion(view, read.key, missed.id, read.answeredAt);
  const isBeforeRead = (at: number | undefined) => at !== undefined && at <= (read.answeredAt ?? 0);
  if (fate?.kind === 'lost' && isBeforeRead(fate.loss?.at ?? 0)) return { kind: 'lost', fate };
  if (fate?.kind === 'discarded' && fate.holders.length === 0 && isBeforeRead(missed.removal?.at))
    return { kind: 'lost', fate };
  if (fate?.kind === 'discarded' && fate.by !== undefined && isLateRepeatOver(fate.by, missed))
    return { kind: 'late-attempt' };

  const responders = respondersOf(read);
  const removalOn = (node: NodeId) =>
    missed.formerHolders?.find((former) => former.node === node && isBeforeRead(former.removal.at))?.removal;
  const formerHolders = responders
    .map(({ node }) => node)
    .filter((node) => missed.acknowledged?.by.includes(node) || removalOn(node) !== undefined);

  const forgotten = formerHolders.filter((node) => !missed.deliveredBy?.includes(node));
  if (forgotten.length > 0)
    return {
      kind: 'forgotten',
      nodes: forgotten,
      isWithDisk: forgotten.every((node) => removalOn(node)?.kind === 'DiskWiped'),
    };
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
    return { kind: 'small-quorums', n, isPerRequest: (read.quorum ?? write.quorum) !== undefined };
  for (const [kind, request] of [
    ['read-fallback', read],
    ['write-fallback', write],
  ] as const) {
    const fallbacks = respondersOf(request).filter(({ role }) => role === 'fallback');
    if (fallbacks.length > 0)
      return { kind, nodes: fallbacks.map(({ node }) => node), standsInFor: fallbacks[0]?.standsInFor };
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
