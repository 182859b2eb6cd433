// Follows which keys a flipped bit can have destroyed: those in the key range of its SSTable. The trace does not say
// which block of the table has the bit.
import { compareBytes, concatBytes, utf8 } from '#base/bytes.ts';
import { getOrInsert } from '#base/collections.ts';
import type { LabEvent } from '../../trace/events/event';

type KeyRange = readonly [smallest: Uint8Array, largest: Uint8Array];

export class FlippedTables {
  /** By node: the numbers of the flipped tables. */
  readonly #numbers = new Map<string, Set<number>>();
  readonly #ranges = new Map<string, readonly KeyRange[]>();

  apply(event: LabEvent): void {
    if (event.kind === 'BitFlipped' && event.file.endsWith('.ldb'))
      getOrInsert(this.#numbers, event.subject, () => new Set()).add(Number.parseInt(event.file, 10));

    if (event.kind === 'DiskWiped') {
      this.#numbers.delete(event.subject);
      this.#ranges.delete(event.subject);
    }

    // A flip stops the node, so it lists its tables again before it can read one.
    const numbers = this.#numbers.get(event.node);
    if (event.kind === 'EngineRecovered' && numbers !== undefined) {
      const flipped = event.tables.filter(({ table }) => numbers.has(table));
      this.#ranges.set(
        event.node,
        flipped.map(({ smallest, largest }) => [bytesOfPrintable(smallest), bytesOfPrintable(largest)]),
      );
    }
  }

  /** Returns a test for whether a flipped table of the node can hold a record, or undefined if it has no such table. */
  recordTestOf(node: string): ((record: string) => boolean) | undefined {
    const ranges = this.#ranges.get(node) ?? [];
    if (ranges.length === 0) return undefined;

    return (record) => {
      const bytes = utf8(record);
      return ranges.some(
        ([smallest, largest]) => compareBytes(smallest, bytes) <= 0 && compareBytes(bytes, largest) <= 0,
      );
    };
  }
}

/** Returns the name under which the storage engine keeps a replica or a hint (docs/formats.md). */
export const recordNameOf = (key: string, hintFor?: string): string =>
  hintFor === undefined ? `d/${key}` : `h/${hintFor}/${key}`;

/** Events show a record's name with hex escapes for backslashes and unprintable bytes. */
const bytesOfPrintable = (text: string): Uint8Array =>
  concatBytes(
    text
      .split(/\\x([0-9a-f]{2})/)
      .map((part, i) => (i % 2 === 0 ? utf8(part) : Uint8Array.of(Number.parseInt(part, 16)))),
  );
