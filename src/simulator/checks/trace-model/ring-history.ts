// Computes where a key belongs after the ring changes in a trace.
import type { NodeId } from '#base/ids.ts';
import { isNewerRing } from '#store/protocol/ring/configuration.ts';
import { sharedRing } from '#store/protocol/ring/shared-ring.ts';
import type { EventOf, LabEvent, RingChange, Settings } from '../../trace/events/event';

export type AdoptedRing = EventOf<'RingAdopted'>;

/** Returns the newer of the known ring and the one that `event` adopts, if it adopts one. */
export const newerRing = (known: AdoptedRing | undefined, event: LabEvent): AdoptedRing | undefined =>
  event.kind === 'RingAdopted' && (known === undefined || isNewerRing(event, known)) ? event : known;

/** Returns a function that gives a key's home replicas once the `changes` have completed. */
export function placementAfter(settings: Settings, changes: readonly RingChange[]): (key: string) => readonly NodeId[] {
  const ring = sharedRing(settings, changes);
  return (key) => ring.preference(ring.tokenOf(key), settings.n);
}
