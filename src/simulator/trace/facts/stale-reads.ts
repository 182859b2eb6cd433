// What a stale read missed, and the settings that let its quorum miss that of the write.

import type { NodeId } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import type { QuorumLevel } from '#store/protocol/quorum-levels.ts';
import { covers, versionId } from '../events/causality';
import type { FactView, RequestRecord, RequestView, VersionNode } from '../views/views';
import { answeredInTime, hasUntracedLoad } from './replicas';
import { fateOfVersion, type WriteFate } from './write-fate';

/** R + W ≤ N, a quorum within one datacenter, or fallbacks that counted towards the read or the write. */
export type QuorumGap =
  | { readonly kind: 'small-quorums'; readonly r: number; readonly w: number; readonly n: number }
  | { readonly kind: 'local-quorum'; readonly dc: string; readonly towards: 'read' | 'write' }
  | { readonly kind: 'fallback-counted'; readonly nodes: readonly NodeId[]; readonly towards: 'read' | 'write' };

/** Returns the newest acknowledged write that a read missed. Undefined if it missed none, or the view has evicted it. */
export const missedVersionOf = (view: FactView, { key, missed }: RequestView): VersionNode | undefined =>
  missed && view.versions.get(key)?.versions.get(versionId(missed.dot));

/** Whether the read returned a write made after `missed`, so that its result is incomplete rather than old. */
export const returnsLaterWrite = (view: FactView, { key, siblings = [] }: RequestView, missed: VersionNode): boolean =>
  siblings.some(({ dot }) => {
    const returned = view.versions.get(key)?.versions.get(versionId(dot));
    return returned?.request !== undefined && !returned.late && returned.mintedAt > missed.mintedAt;
  });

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
  if (hasUntracedLoad(view, read.key)) return undefined; // the trace does not know who holds a version

  const fate = read.wentBack && fateOfVersion(view, read.key, versionId(read.wentBack.dot));
  if (fate === undefined || fate.holders.length === 0) return undefined;
  return readersOf(read).some((node) => fate.holders.includes(node)) ? undefined : fate;
}

/** The nodes that responded to a read before it returned. */
export const readersOf = (read: RequestView): readonly NodeId[] =>
  read.replicas.flatMap((replica) => (answeredInTime(read, replica) ? replica.node : []));

/** Whether a read missed a delete but is right to return no value, because that delete replaced every earlier write. */
export function missesOnlyTombstone(view: FactView, { key = '', missed, end }: RequestRecord): boolean {
  const versions = view.versions.get(key)?.versions;
  const tombstone = missed && versions?.get(versionId(missed.dot));
  if (!tombstone || tombstone.value || end?.kind !== 'RequestAnswered' || end.siblings?.some(({ value }) => value))
    return false;

  return [...(versions?.values() ?? [])].every(
    ({ value, dot, mintedAt }) => value === undefined || mintedAt > end.at || covers(tombstone.context, dot),
  );
}

interface QuorumSize {
  readonly needed: number;
  readonly level: QuorumLevel | undefined;
  /** The datacenter of the request's entry node. */
  readonly dc: string | undefined;
}

/** Whether two quorums of home replicas always share a node. Two majorities of one datacenter do even if R + W ≤ N. */
function mustOverlap(n: number, read: QuorumSize, write: QuorumSize): boolean {
  const local = [read, write].filter(({ level }) => level !== 'each_quorum');
  const isInOneDatacenter = local.every(({ level, dc }) => level === 'local_quorum' && dc && dc === local[0]?.dc);
  return read.needed + write.needed > n || isInOneDatacenter;
}

export function quorumGaps(view: FactView, read: RequestView, write: RequestView): readonly QuorumGap[] {
  const { n = 0, consistency } = view.cluster.settings ?? {};
  if (consistency !== 'ap') return [];

  const sides = (['write', 'read'] as const).map((towards) => {
    const { quorum, needed, via, counted, preference, replicas } = { read, write }[towards];
    const level = quorum?.r ?? quorum?.w;
    const dc = level === 'local_quorum' ? view.nodes.get(via as NodeId)?.dc : undefined;
    const reached = replicas.filter(({ node, state }) => state === 'acknowledged' && preference.includes(node)).length;
    return { towards, needed, level, dc, reached, nodes: counted.filter((node) => !preference.includes(node)) };
  });
  const local = sides.flatMap(({ dc, towards }): QuorumGap | [] => (dc ? { kind: 'local-quorum', dc, towards } : []));
  // If both used fallbacks, the request that reached fewer home replicas is the better explanation.
  const sloppy = sides
    .toSorted((a, b) => a.reached - b.reached)
    .flatMap(({ nodes, towards }): QuorumGap | [] =>
      nodes.length > 0 ? { kind: 'fallback-counted', nodes, towards } : [],
    );

  const [written, readFrom] = sides;
  if (read.all || (written && readFrom && mustOverlap(n, readFrom, written))) return sloppy;
  return local.length > 0
    ? [...local, ...sloppy]
    : [{ kind: 'small-quorums', r: read.needed, w: write.needed, n }, ...sloppy];
}
