// Reads a node's metadata from its disk. An empty or corrupt disk gives an empty summary, and the node handles the
// problem at its next start.
import { textOf, utf8 } from '#base/bytes.ts';
import type { NodeId } from '#base/ids.ts';
import type { Steps } from '#base/maybe-promise.ts';
import { decodeStoredRing } from '#store/protocol/membership/ring-state.ts';
import { decodeNumber, INCARNATION_KEY, RING_KEY } from '#store/protocol/records.ts';
import type { Disk } from '#store/storage/disk/disk.ts';
import { inspectDisk } from '#store/storage/tools/inspect-disk.ts';
import type { DiskSummary } from '../wire/executor';
import { decodeWatermark } from '../wire/watermark';

export const emptyDiskSummary = (node: NodeId): DiskSummary => ({
  node,
  incarnation: undefined,
  ring: undefined,
  proposals: [],
  reach: undefined,
});

/** Reads a node's incarnation, ring and watermark from its disk. REQUIRES: the node is stopped. */
export function* readDiskSummary(node: NodeId, disk: Disk): Steps<DiskSummary> {
  const { mark, entries = [] } = yield* inspectDisk(disk, utf8('m/'));
  const records = new Map(entries.map(([key, value]) => [textOf(key), value]));
  const incarnation = records.get(INCARNATION_KEY);
  const { ring, proposals } = decodeStoredRing(records.get(RING_KEY));
  return {
    node,
    incarnation: incarnation && decodeNumber(incarnation),
    ring,
    proposals,
    reach: mark && decodeWatermark(mark),
  };
}
