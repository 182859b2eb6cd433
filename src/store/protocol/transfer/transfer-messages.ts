// Messages that move data after a ring change (rule 32).

import type { Reason } from '#base/reasons.ts';
import type { KeyVersions, PurgedKey, WithPurgeRecord } from '../repair/purged-key';
import type { RingVersion } from '../ring/configuration';
import type { Clock } from '../versions/clock';
import type { VersionSet } from '../versions/version-set';

export type TransferMessage = StreamRange | SendRange | ReportRangesReceived | HandOffKey | AcknowledgeHandOff;

/** A new owner requests the next batch of its ranges, starting after `after`. */
export interface StreamRange {
  readonly kind: 'StreamRange';
  /** Identifies the ring change: the ring version at which the change began. */
  readonly since: string;
  readonly after: string;
}

export interface SendRange {
  readonly kind: 'SendRange';
  readonly since: string;
  /** Echoes the request's cursor, so that stale responses can be ignored. */
  readonly after: string;
  readonly records: readonly KeyVersions[];
  readonly bytes: number;
  /** The cursor for the next batch; undefined at the end. */
  readonly next: string | undefined;
  /** `cp` mode: true if the sender has lost data. It sends no records until it has rebuilt its replicas. */
  readonly unreadable: boolean;
  /** The disk error, if some of the scanned keys were unreadable. */
  readonly damage: Reason | undefined;
  /** Last batch only: the purge records that protect against a returning removed node (purged-keys.ts). */
  readonly purges?: readonly (readonly [key: string, purge: PurgedKey])[];
  /** The highest counter that the sender has dropped from a clock. New writes must exceed it (counter-floor.ts). */
  readonly counterFloor: number;
}

/** Tells the claimant (the node that coordinates ring changes) that the sender has received its new ranges. */
export interface ReportRangesReceived {
  readonly kind: 'ReportRangesReceived';
  /** The sender's incarnation. If the sender restarts, it may have lost its disk and must report again. */
  readonly incarnation: number;
  readonly since: string;
}

/** Hands a key that the sender does not own to one of its owners. Accepted only if both have the same ring. */
export interface HandOffKey extends WithPurgeRecord {
  readonly kind: 'HandOffKey';
  readonly ring: RingVersion;
  readonly key: string;
  readonly set: VersionSet;
}

export interface AcknowledgeHandOff {
  readonly kind: 'AcknowledgeHandOff';
  readonly ring: RingVersion;
  readonly key: string;
  /** The clock of the handed-off versions, which are now durable on the owner. */
  readonly clock: Clock;
  /** The sender's incarnation. If the sender restarts, it may have lost the key with its disk. */
  readonly incarnation: number;
}
