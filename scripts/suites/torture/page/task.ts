// The torture test protocol: tasks passed in the page URL, and messages sent back over loopback HTTP.
import type { WriterMessage, WriterSpec } from '#store/storage/indexeddb/testing/kill-writer.ts';
import type { TerminateResult, TerminateSpec } from '#store/storage/indexeddb/testing/terminate-rounds.ts';
import type { ChangeName, ClusterSnapshot } from './lab-changes';

export type Task =
  | { readonly kind: 'Write'; readonly spec: WriterSpec }
  | { readonly kind: 'Terminate'; readonly spec: TerminateSpec }
  /** Drives the built page. With `again`, verifies the data written by the previous visit. */
  | { readonly kind: 'VisitLab'; readonly again: boolean }
  /** Changes the cluster, and reports before and after the change. */
  | { readonly kind: 'ChangeLab'; readonly change: ChangeName }
  /** Reports the cluster state and checks that writes still work. */
  | { readonly kind: 'LookAtLab' }
  /** Exposes a storage engine as `window.engine` for an external driver. */
  | { readonly kind: 'OfferEngine'; readonly database: string; readonly memtableBytes: number };

export type PageMessage =
  | WriterMessage
  | { readonly kind: 'Terminated'; readonly result: TerminateResult }
  | { readonly kind: 'LabVisited'; readonly steps: readonly string[] }
  | { readonly kind: 'LabChanges' }
  | { readonly kind: 'LabChanged' }
  | { readonly kind: 'LabSeen'; readonly sight: ClusterSnapshot };

export interface PageTask {
  /** Identifies the browser session. */
  readonly token: number;
  readonly task: Task;
}

export interface MessageBatch {
  readonly token: number;
  readonly messages: readonly PageMessage[];
}
