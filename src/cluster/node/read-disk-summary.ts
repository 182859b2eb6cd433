// Reads a node's metadata from its disk. An empty or corrupt disk gives an empty summary, and the node handles the
// problem at its next start.
import { textOf, utf8 } from '../../base/bytes';
import type { NodeId } from '../../base/ids';
import type { Steps } from '../../base/maybe-promise';
import { decodeStoredRing } from '../../protocol/membership/ring-state';
import { decodeNumber, INCARNATION_KEY, RING_KEY } from '../../protocol/records';
import type { Disk } from '../../storage/disk/disk';
import { inspectDisk } from '../../storage/tools/inspect-disk';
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
