// Finds deleted values that reappear after their tombstone was purged, which `grace-only` permits (rule 28). A node
// emits `KeyResurrected` only once per purge, so later resurrections are derived from the versions that nodes store.
import { getOrInsert } from '#base/collections.ts';
import type { LabTime } from '#base/ids.ts';
import type { Dot, LabEvent } from '../../trace/events/event';
import { deletedByPurgedTombstoneTest, keyHistories, withUntracedPurges } from './key-history';

export interface Resurrection {
  readonly at: LabTime;
  readonly key: string;
  readonly dots: readonly Dot[];
  /** When the tombstone was purged. */
  readonly purgedAt: number;
}

/** Returns resurrections in time order. Always empty unless `grace-only` is set. */
export function findResurrections(events: readonly LabEvent[]): readonly Resurrection[] {
  const opened = events.find((event) => event.kind === 'LabOpened' && event.settings.tombstoneReap === 'grace-only');
  if (opened?.kind !== 'LabOpened') return [];
  const { settings } = opened;
  const histories = keyHistories(events, settings);
  const resurrections: Resurrection[] = [];
  /** By node and key: for each purged tombstone, a test for whether it deleted a given version. */
  const purged = new Map<string, { readonly at: LabTime; readonly deleted: (dot: Dot) => boolean }[]>();
  for (const event of withUntracedPurges(events, histories, settings)) {
    if (event.kind === 'KeyResurrected') {
      // The report alone proves nothing: a purged tombstone must really have deleted the version.
      const dots = event.dots.filter(deletedByPurgedTombstoneTest(settings, histories.get(event.key)));
      if (dots.length > 0) resurrections.push({ at: event.at, key: event.key, dots, purgedAt: event.reapedAt });
    } else if (event.kind === 'TombstoneReaped' && event.because === 'grace-only') {
      const history = histories.get(event.key);
      const ofThis = history && { ...history, reaped: [...event.dots] };
      getOrInsert(purged, `${event.node} ${event.key}`, () => []).push({
        at: event.at,
        deleted: deletedByPurgedTombstoneTest(settings, ofThis),
      });
    } else if (event.kind === 'VersionStored') {
      const tests = purged.get(`${event.node} ${event.key}`);
      if (tests === undefined) continue;
      const old = event.siblings.filter(({ dot }) => tests.some(({ deleted }) => deleted(dot)));
      // Reappearing tombstones alone are not a resurrection: at least one reappearing version must have a value.
      const purge = tests.findLast(({ deleted }) => old.some(({ dot, value }) => value !== undefined && deleted(dot)));
      if (purge !== undefined)
        resurrections.push({ at: event.at, key: event.key, dots: old.map(({ dot }) => dot), purgedAt: purge.at });
      // Once a register has moved past the tombstone, it must never regress.
      else if (settings.consistency === 'cp') purged.delete(`${event.node} ${event.key}`);
    }
  }
  return resurrections;
}
