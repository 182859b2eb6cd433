// Why a replica rejected a request.
import type { EventOf } from '../events/event';
import type { Rejection } from '../views/views';

/** The events keep older names, which are part of the trace hash. */
export function rejectionOf(event: EventOf<'ReplicaRefused' | 'ReadRefused' | 'RequestOutdated'>): Rejection {
  if (event.kind === 'ReplicaRefused') return event.because === 'no-hint' ? 'hint-limit' : event.because;
  return event.kind === 'ReadRefused' ? 'rebuilding' : 'newer-ring';
}
