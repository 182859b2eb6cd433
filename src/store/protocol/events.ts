// The union of all trace events that a node emits. Events are plain JSON and are named in the past tense.

import type { Reason } from '#base/reasons.ts';
import type { RequestEvent } from './coordinator/request-events';
import type { HandoffEvent } from './handoff/hint-events';
import type { MembershipEvent } from './membership/membership-events';
import type { RingEvent } from './membership/ring-events';
import type { OperationEnded } from './operator/operation';
import type { RepairEvent } from './repair/repair-events';
import type { ServiceEvent } from './service/service-state';
import type { VersionEvent } from './versions/version-events';

/** A call of `settings.customFunction`. The argument list and the result are JSON text. */
interface CustomFunctionCalled {
  readonly kind: 'CustomFunctionCalled';
  readonly name: string;
  readonly key: string | undefined;
  readonly input: string;
  readonly output: string | undefined;
  readonly error: string | undefined;
  readonly reasonData?: Reason | undefined;
}

export type ProtocolEvent =
  | CustomFunctionCalled
  | RequestEvent
  | ServiceEvent
  | VersionEvent
  | HandoffEvent
  | RepairEvent
  | OperationEnded
  | MembershipEvent
  | RingEvent;
