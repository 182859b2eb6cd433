// The union of all effects that a node can request from its host.

import type { NodeId, RequestId } from '#base/ids.ts';
import type { Reason } from '#base/reasons.ts';
import type { MergedResponse, Outcome, ReplicaState } from './coordinator/outcome';
import type { ProtocolEvent } from './events';
import type { Timer } from './inputs';
import type { Message } from './messages';
import type { Clock } from './versions/clock';
import type { Sibling } from './versions/version-set';

export type Output =
  | { readonly kind: 'Send'; readonly to: NodeId; readonly message: Message }
  | StorageCommand
  | { readonly kind: 'SetTimer'; readonly afterUs: number; readonly timer: Timer }
  | { readonly kind: 'Reply'; readonly reply: ClientReply }
  | { readonly kind: 'Event'; readonly event: ProtocolEvent }
  /** The node has left the cluster and must be stopped permanently. */
  | { readonly kind: 'Leave' };

/** A storage operation on the keys of records.ts. The host responds with StorageDone, after any write is durable. */
export type StorageCommand =
  | { readonly kind: 'Read'; readonly op: number; readonly keys: readonly string[] }
  /** Reads records with `prefix` that sort after `after`, until `count` records or `bytes` bytes are reached. */
  | {
      readonly kind: 'Scan';
      readonly op: number;
      readonly prefix: string;
      readonly after: string;
      readonly count: number;
      readonly bytes: number;
    }
  | {
      readonly kind: 'Write';
      readonly op: number;
      readonly batch: readonly WriteEntry[];
      /** Outputs that the host performs only once the write is durable. They are discarded if it fails. */
      readonly release: readonly Output[];
    }
  | { readonly kind: 'Maintain'; readonly op: number; readonly task: MaintenanceTask };

/** `prepare-compaction` flushes, and completes the running compaction. `compact-all` merges all SSTables. */
export type MaintenanceTask = 'flush' | 'prepare-compaction' | 'compact-all';

/** A record to write. An undefined value deletes the record. */
export interface WriteEntry {
  readonly key: string;
  readonly value: Uint8Array | undefined;
}

/** Sent to the client when the outcome is known, and again when the request closes. */
export interface ClientReply {
  readonly request: RequestId;
  readonly outcome: Outcome;
  readonly reason: Reason | undefined;
  readonly coordinator: NodeId;
  readonly replicas: readonly ReplicaState[];
  /** The coordinator's versions after the read or write, including tombstones; undefined if there is no result. */
  readonly siblings: readonly Sibling[] | undefined;
  /** The merged value returned instead of the siblings. */
  readonly merged?: MergedResponse | undefined;
  /** Covers all siblings; empty when nothing is known of the key. */
  readonly context: Clock;
  /** True once no replica is pending. In that closing reply, `outcome` and `siblings` repeat the first response. */
  readonly closed: boolean;
}
