// Re-exports the event types, so that the checks and the UI need not import lower layers. Only types may be imported
// from those layers, so the LAB constant is duplicated here.
import type { LabEvent, LAB as LabName } from '../../cluster/wire/lab-event';

export type { Operation, Outcome, ReplicaState } from '#store/protocol/coordinator/outcome.ts';
export type { QuorumLevel, QuorumOptions } from '#store/protocol/quorum-levels.ts';
export type { DifferingKey } from '#store/protocol/repair/comparison.ts';
export type { RingChange } from '#store/protocol/ring/configuration.ts';
export type { Target } from '#store/protocol/ring/preference.ts';
export type { DiskLatency, NodeSettings, Settings } from '#store/protocol/settings.ts';
export type { ValueSummary } from '#store/protocol/value.ts';
export type { Clock, Dot } from '#store/protocol/versions/clock.ts';
export type { StoreCause } from '#store/protocol/versions/version-events.ts';
export type { SiblingSummary } from '#store/protocol/versions/version-set.ts';
export type { ConductorEvent, EventBody, LabEvent, MessageKind } from '../../cluster/wire/lab-event';
export type { LinkSettings } from '../../cluster/wire/link';
export type { LoadPlan } from '../../cluster/wire/load';

/** The `node` of events that the lab itself emits, such as injected faults. */
export const LAB: typeof LabName = 'lab';

export type EventOf<Kind extends LabEvent['kind']> = Extract<LabEvent, { readonly kind: Kind }>;
export type ResponseEvent = EventOf<'RequestAnswered'>;
