// The sender side of a range transfer, which keeps no state. The sender sends batches only after it has adopted the
// receiver's ring change. From then on it rejects writes from coordinators that use the previous ring (rule 18), so no
// write can arrive after the scan and miss the new owner.

import type { NodeId } from '#base/ids.ts';
import type { Reason } from '#base/reasons.ts';
import { type Core, scan, send } from '../core';
import { dataKey, decodeSet, keyOfDataRecord } from '../records';
import { hasIncompleteRanges, rebuildsAfterDataLoss } from '../repair/amnesia';
import type { KeyVersions } from '../repair/purged-key';
import { purgedKeysForNewOwners, purgeRecordOf } from '../repair/purged-keys';
import { handleScanResult } from '../repair/unreadable-records';
import type { StreamRange } from './transfer-messages';

/** A batch ends once it reaches this size. */
const SCAN_BYTES = 256 * 1024;
const DATA = dataKey('');

export function onStreamRange(core: Core, from: NodeId, { since, after }: StreamRange): void {
  const hasSameChange = (): boolean => core.ringState.configuration.joint?.since === since;
  if (!hasSameChange()) {
    send(core, from, { kind: 'AdoptRing', ring: core.ringState.configuration });
    return;
  }
  scanReplicas(
    core,
    after,
    (key) => isNewOwnerOf(core, from, key),
    (batch) => {
      if (!hasSameChange()) return;
      const { counterFloor } = core;
      const unreadable = hasIncompleteRanges(core);
      // In `cp` mode the damaged records have been rebuilt, so nothing is missing and no damage is reported.
      const damage = rebuildsAfterDataLoss(core.settings) ? undefined : batch.damage;
      const sent = { ...(unreadable ? { records: [], bytes: 0, next: undefined } : batch), damage };
      const purges =
        sent.next === undefined ? purgedKeysForNewOwners(core).filter(([key]) => isNewOwnerOf(core, from, key)) : [];
      send(core, from, { kind: 'SendRange', since, after, counterFloor, unreadable, ...sent, purges });
    },
  );
}

interface ReplicaBatch {
  readonly records: readonly KeyVersions[];
  readonly bytes: number;
  /** The cursor for the next batch; undefined at the end. */
  readonly next: string | undefined;
  /** The disk error, if some of the scanned keys were unreadable. */
  readonly damage: Reason | undefined;
}

/**
 * Scans one batch of keys that sort after `after`, and passes those that match `isWanted` to `then`. Damaged blocks are
 * skipped and marked for local repair.
 */
export function scanReplicas(
  core: Core,
  after: string,
  isWanted: (key: string) => boolean,
  then: (batch: ReplicaBatch) => void,
): void {
  scan(core, { prefix: DATA, after: dataKey(after), count: core.limits.scanRecords, bytes: SCAN_BYTES }, (result) => {
    const scanned = handleScanResult(core, after, result);
    const wanted = scanned.records.filter((record) => isWanted(keyOfDataRecord(record.key)));
    then({
      records: wanted.map((record) => {
        const key = keyOfDataRecord(record.key);
        return { key, set: decodeSet(record.value), purged: purgeRecordOf(core, key) };
      }),
      bytes: wanted.reduce((sum, { value }) => sum + value.length, 0),
      next: scanned.next && keyOfDataRecord(scanned.next),
      damage: scanned.damage[0],
    });
  });
}

function isNewOwnerOf({ ring, nextRing, settings }: Core, node: NodeId, key: string): boolean {
  const token = ring.tokenOf(key);
  return (
    nextRing?.preference(token, settings.n).includes(node) === true &&
    !ring.preference(token, settings.n).includes(node)
  );
}
