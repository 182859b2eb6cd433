// A second reader of LevelDB's logs and uncompressed tables, written from doc/log_format.md and doc/table_format.md. It
// shares no code with the engine, so that tests can compare what is displayed with the bytes on disk.

export interface FileEntry {
  readonly key: string;
  readonly sequence: number;
  /** Latin-1 text; undefined for a deletion. */
  readonly value: string | undefined;
}

export interface FileBlock {
  readonly entries: readonly FileEntry[];
  /** The block's Bloom filter as a string of 0 and 1. */
  readonly bits: string;
}

class Cursor {
  offset = 0;
  constructor(readonly bytes: Buffer) {}

  take(length: number): Buffer {
    this.offset += length;
    return this.bytes.subarray(this.offset - length, this.offset);
  }

  varint(): number {
    const byte = this.take(1).readUInt8();
    return byte < 128 ? byte : byte - 128 + 128 * this.varint();
  }

  text(): string {
    return this.take(this.varint()).toString('latin1');
  }

  handle(): { offset: number; size: number } {
    return { offset: this.varint(), size: this.varint() };
  }
}

export function parseLog(file: Buffer): FileEntry[] {
  const entries: FileEntry[] = [];
  let fragments: Buffer[] = [];
  for (const log = new Cursor(file); log.offset < file.length;) {
    const left = 32_768 - (log.offset % 32_768);
    if (left < 7) log.take(left);
    const header = log.take(7);
    fragments.push(log.take(header.readUInt16LE(4)));
    if (header[6] !== 1 && header[6] !== 4) continue;
    const batch = new Cursor(Buffer.concat(fragments));
    fragments = [];
    const first = batch.take(8).readUIntLE(0, 6);
    for (let i = 0, count = batch.take(4).readUInt32LE(); i < count; i++) {
      const isValue = batch.take(1)[0] === 1;
      entries.push({ key: batch.text(), sequence: first + i, value: isValue ? batch.text() : undefined });
    }
  }
  return entries;
}

export function parseTable(file: Buffer): FileBlock[] {
  const at = ({ offset, size }: { offset: number; size: number }) => file.subarray(offset, offset + size);
  const footer = new Cursor(file.subarray(-48));
  const metaindex = pairsOf(at(footer.handle()));
  const index = pairsOf(at(footer.handle()));
  const filters = at(new Cursor(metaindex[0]?.value ?? Buffer.of()).handle());
  const offsets = filters.readUInt32LE(filters.length - 5);
  return index.map(({ value: pointer }) => {
    const handle = new Cursor(pointer).handle();
    const slot = offsets + 4 * (handle.offset >> 11);
    const filter = filters.subarray(filters.readUInt32LE(slot), filters.readUInt32LE(slot + 4) - 1);
    return {
      bits: Array.from({ length: 8 * filter.length }, (_, i) => (filter.readUInt8(i >> 3) >> (i % 8)) & 1).join(''),
      entries: pairsOf(at(handle)).map(({ key, value }) => ({
        key: key.subarray(0, -8).toString('latin1'),
        sequence: key.readUIntLE(key.length - 7, 6),
        value: key.at(-8) === 1 ? value.toString('latin1') : undefined,
      })),
    };
  });
}

function pairsOf(block: Buffer): { key: Buffer; value: Buffer }[] {
  const end = block.length - 4 * (block.readUInt32LE(block.length - 4) + 1);
  const pairs: { key: Buffer; value: Buffer }[] = [];
  for (const cursor = new Cursor(block); cursor.offset < end;) {
    const shared = cursor.varint();
    const own = cursor.varint();
    const size = cursor.varint();
    const key = Buffer.concat([pairs.at(-1)?.key.subarray(0, shared) ?? Buffer.of(), cursor.take(own)]);
    pairs.push({ key, value: cursor.take(size) });
  }
  return pairs;
}

/** The six bits that LevelDB tests for a key (util/hash.cc, util/bloom.cc). */
export function probesOf(key: string, bits: number): number[] {
  const bytes = Buffer.from(key);
  const mix = (sum: bigint, shift: bigint) => {
    const product = BigInt.asUintN(32, sum * 0xc6a4a793n);
    return product ^ (product >> shift);
  };
  let hash = 0xbc9f1d34n ^ BigInt.asUintN(32, BigInt(bytes.length) * 0xc6a4a793n);
  for (let i = 0; i < bytes.length; i += 4) {
    const length = Math.min(4, bytes.length - i);
    hash = mix(hash + BigInt(bytes.readUIntLE(i, length)), length === 4 ? 16n : 24n);
  }
  const delta = BigInt.asUintN(32, (hash >> 17n) | (hash << 15n));
  return [0n, 1n, 2n, 3n, 4n, 5n].map((i) => Number(BigInt.asUintN(32, hash + i * delta)) % bits);
}
