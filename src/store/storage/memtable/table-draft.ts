// Builds an SSTable from a full memtable incrementally. Sorting and encoding 4 MiB takes as long as twenty disk
// transactions, so the work is done in pieces while waiting for commits. The pieces do not affect the output.
import { assert } from '#base/assert.ts';
import type { Compression } from '../format/compression';
import { TABLE_CHUNK_BYTES } from '../format/constants';
import { internalKey, typeOfValue } from '../format/internal-key';
import { type BuiltTable, TableBuilder } from '../sstable/table-builder';
import type { Memtable, MemtableEntry } from './memtable';

/** The build yields after this many bytes of output. */
const STEP_BYTES = 16 * 1024;

const EMPTY_VALUE = new Uint8Array(0);

export class TableDraft {
  private readonly steps: Generator<undefined, BuiltTable>;
  private built: BuiltTable | undefined;

  /** Prepares to build the table. REQUIRES: the memtable is not empty and receives no more writes. */
  constructor(memtable: Memtable, compression: Compression) {
    this.steps = buildIncrementally(memtable, compression);
  }

  /** Continues the build by roughly `bytes` bytes of output. */
  advanceByBytes(bytes: number): void {
    for (let left = bytes; left > 0 && !this.built; left -= STEP_BYTES) this.step();
  }

  finish(): BuiltTable {
    for (;;) {
      if (this.built) return this.built;
      this.step();
    }
  }

  private step(): void {
    const { done, value } = this.steps.next();
    assert(!done || value, 'a failed table draft must not be resumed');
    if (done) this.built = value;
  }
}

function* buildIncrementally(memtable: Memtable, compression: Compression): Generator<undefined, BuiltTable> {
  yield* memtable.sortIncrementally();
  const builder = new TableBuilder(compression, memtable.bytes, TABLE_CHUNK_BYTES);
  let nextStop = STEP_BYTES;
  for (const { key, newest } of memtable.view().forward()) {
    for (let entry: MemtableEntry | undefined = newest; entry; entry = entry.older) {
      builder.add(internalKey(key, entry.sequence, typeOfValue(entry.value)), entry.value ?? EMPTY_VALUE);
    }
    if (builder.sizeBytes < nextStop) continue;
    yield;
    nextStop = builder.sizeBytes + STEP_BYTES;
  }
  return builder.finish();
}
