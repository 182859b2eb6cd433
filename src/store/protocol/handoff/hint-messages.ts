// Messages for hint delivery (rule 26).
import type { Clock } from '../versions/clock';
import type { VersionSet } from '../versions/version-set';

export type HintMessage = DeliverHint | AcknowledgeHint;

export interface DeliverHint {
  readonly kind: 'DeliverHint';
  readonly key: string;
  readonly set: VersionSet;
}

export interface AcknowledgeHint {
  readonly kind: 'AcknowledgeHint';
  readonly key: string;
  /** The receiver's untruncated clock after the merge. The hint is deleted only if this clock covers it. */
  readonly clock: Clock;
}
