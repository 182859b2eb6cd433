// Messages that move data after a ring change (rule 32).

import type { Reason } from '../../base/reasons';
import type { PurgedKey } from '../repair/purged-key';
import type { RingVersion } from '../ring/configuration';
import type { Clock } from '../versions/clock';
import type { VersionSet } from '../versions/version-set';

export type TransferMessage = StreamRange | SendRange | ReportRangesReceived | HandOffKey | AcknowledgeHandOff;

/** A new owner requests the next batch of its ranges, starting after `after`. */
export interface StreamRange {
  readonly kind: 'StreamRange';
  /** Identifies the ring change by the version at which it began. */
  readonly since: string;
  readonly after: string;
}

export interface SendRange {
  readonly kind: 'SendRange';
  readonly since: string;
  /** Echoes the request's cursor, so that stale responses can be ignored. */
  readonly after: string;
  readonly records: readonly { readonly key: string; readonly set: VersionSet }[];
  readonly bytes: number;
  /** The cursor for the next batch; undefined at the end. */
  readonly next: string | undefined;
  /** `cp`: the sender has lost data and sends nothing until it has rebuilt. */
  readonly unreadable: boolean;
  /** The error message if part of the scanned interval was unreadable. */
  readonly damage: Reason | undefined;
  /** In the last batch: the records of purged tombstones that none of the new ring's owners would otherwise have. */
  readonly purges?: readonly (readonly [key: string, purge: PurgedKey])[];
  /** The highest counter that the sender has dropped from a clock. New writes must exceed it (counter-floor.ts). */
  readonly counterFloor: number;
}

/** Notifies the claimant that the sender has received its ranges from enough previous owners. */
export interface ReportRangesReceived {
  readonly kind: 'ReportRangesReceived';
  /** The sender's incarnation. If the sender restarts, it may have lost its disk and must report again. */
  readonly incarnation: number;
  readonly since: string;
}

/** Sends a key that the sender does not own to an owner. The receiver accepts it only if their rings match. */
export interface HandOffKey {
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
