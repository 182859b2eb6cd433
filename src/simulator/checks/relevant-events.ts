// Selects the events that can affect the status of a guarantee.
import type { LabEvent } from '../trace/events/event';
import { classOf, severityOf } from '../trace/events/event-class';

/** Excludes most messages, heartbeats and storage engine activity, which make up about 90 % of events. */
export const affectsGuarantees = (event: LabEvent): boolean =>
  event.kind === 'AntiEntropyStarted' ||
  (event.kind === 'MessageSent' && event.type === 'ReplicatePut') ||
  (event.kind === 'MessageLost' && event.because === 'hand') ||
  (severityOf(event) !== 'noise' && classOf(event) !== 'network');
