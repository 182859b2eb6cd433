// Finds the writes that rule 28 protects under last-write-wins: those made after a confirmed purge that reached a
// replica with a record of it. Nothing that the purge deleted may beat such a write.
import { getOrInsert } from '#base/collections.ts';
import type { RequestId } from '#base/ids.ts';
import type { Dot, EventOf, LabEvent } from '../../trace/events/event';
import { diskLossesIn } from './disk-losses';
import { versionKey } from './key-history';
import type { Run } from './run';

export type Creation = EventOf<'VersionMinted'>;

/** Returns each version's creation, by `versionKey`. */
export function creationsIn(events: readonly LabEvent[]): ReadonlyMap<string, Creation> {
  const creations = events.filter((event) => event.kind === 'VersionMinted');
  return new Map(creations.map((event) => [versionKey(event.key, event.dot), event]));
}

/** Returns, for each protected write, the deletes that were purged before it. */
export function deletesPurgedBefore(run: Run): ReadonlyMap<RequestId, ReadonlySet<Creation>> {
  const { events, settings, damagedAt } = run;
  const found = new Map<RequestId, Set<Creation>>();
  if (settings.conflicts !== 'last-write-wins' || settings.tombstoneReap !== 'confirmed') return found;

  const creations = creationsIn(events);
  const losses = diskLossesIn(events, settings);
  const keepsRecord = ({ node, at }: LabEvent): boolean =>
    !damagedAt.has(node) && !losses.some((loss) => loss.node === node && loss.event.at >= at);

  const purgesByReplica = new Map<string, EventOf<'TombstoneReaped'>[]>();
  for (const event of events) {
    if (!('key' in event) || event.key === undefined) continue;
    const { node, key } = event;
    const purges = getOrInsert(purgesByReplica, `${node} ${key}`, () => []);
    if (event.kind === 'TombstoneReaped' && keepsRecord(event)) purges.push(event);

    const creationsOf = (dots: readonly Dot[]) => dots.flatMap((dot) => creations.get(versionKey(key, dot)) ?? []);
    for (const write of creationsOf(arrivingDots(event))) {
      const purged = purges.flatMap(({ at, dots }) => (at < write.at ? creationsOf(dots) : []));
      for (const tombstone of purged) getOrInsert(found, write.request, () => new Set()).add(tombstone);
    }
  }
  return found;
}

/** Returns the versions that the event shows to have reached its node, whether they won there or not. */
function arrivingDots(event: LabEvent): readonly Dot[] {
  if (event.kind === 'VersionStored') return event.siblings.map(({ dot }) => dot);
  return event.kind === 'WriteOverruled' ? event.losers.map(({ dot }) => dot) : [];
}
