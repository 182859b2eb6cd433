// Opens range iterators. Each pins the memtables and tables that existed when it was opened.

import type { CorruptionError } from '../format/corruption';
import { type KeyRange, type RangeBounds, rangeOf } from '../format/key-range';
import { RangeIterator } from '../iterators/engine-iterator';
import { type EntrySource, memtableSource, tablesSource } from '../iterators/entry-source';
import type { Snapshot } from '../iterators/snapshots';
import { tablesInRange } from '../persistence/levels';
import type { Direction } from '../sstable/table-reader';
import type { StorageEvent } from '../storage-event';
import type { WritePath } from './write-path';

export interface RangeOptions extends RangeBounds {
  reverse?: boolean | undefined;
  limit?: number | undefined;
  /** The snapshot to read from. Defaults to the state at the time of the call. */
  snapshot?: Snapshot | undefined;
  /**
   * If set, corrupt blocks are skipped and reported here instead of thrown. A skipped block may hold newer versions of
   * returned keys, so confirm each value with a get.
   */
  onDamage?: ((error: CorruptionError) => void) | undefined;
}

export function openRange(
  path: Pick<WritePath, 'parts' | 'immutable'>,
  options: RangeOptions,
  onEvent: (event: StorageEvent) => void,
): RangeIterator {
  const { memtable, manifest, tables } = path.parts;
  const range = rangeOf(options);
  const views = [memtable, ...(path.immutable ? [path.immutable.memtable] : [])].map((each) => each.view());
  const levels = manifest.levels.map((level) => tablesInRange(level, range));
  const direction: Direction = options.reverse ? 'down' : 'up';
  const reportDamage = (error: CorruptionError): void => {
    onEvent(error.toEvent());
    options.onDamage?.(error);
  };
  const sources = (part: KeyRange): EntrySource[] => [
    ...views.map((view) => memtableSource(view, part, direction)),
    ...levels.flatMap((level, i) => {
      const wanted = tablesInRange(level, part);
      const runs = i === 0 ? wanted.map((table) => [table]) : [wanted];
      return runs.map((run) =>
        tablesSource(run, tables, part, direction, { onDamage: options.onDamage && reportDamage }),
      );
    }),
  ];
  return new RangeIterator({
    range,
    direction,
    sequence: options.snapshot?.sequence ?? manifest.lastSequence,
    limit: options.limit ?? Number.POSITIVE_INFINITY,
    sources,
    onEvent,
    onClose: tables.pin(levels.flat()),
  });
}
