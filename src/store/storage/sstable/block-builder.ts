// Builds a block of sorted entries, prefix-compressing keys between restart points (leveldb table/block_builder.cc).
import { ByteWriter } from '#base/byte-writer.ts';

const NO_KEY = new Uint8Array(0);

export class BlockBuilder {
  private readonly out = new ByteWriter(1024);
  private restarts: number[] = [0];
  private sinceRestart = 0;
  private lastKey: Uint8Array = NO_KEY;

  constructor(private readonly restartInterval: number) {}

  get isEmpty(): boolean {
    return this.out.length === 0;
  }

  /** The size in bytes that the block would have if it were finished now. */
  get sizeBytes(): number {
    return this.out.length + 4 * this.restarts.length + 4;
  }

  /** Appends an entry. REQUIRES: keys are added in order and not modified afterwards. */
  add(key: Uint8Array, value: Uint8Array): void {
    let shared = 0;
    if (this.sinceRestart < this.restartInterval) {
      shared = sharedPrefixLength(this.lastKey, key);
    } else {
      this.restarts.push(this.out.length);
      this.sinceRestart = 0;
    }
    this.out
      .varint(shared)
      .varint(key.length - shared)
      .varint(value.length)
      .rawRange(key, shared, key.length)
      .raw(value);
    this.lastKey = key;
    this.sinceRestart++;
  }

  /** Starts the next block, reusing the buffer. REQUIRES: the result of `finish` is no longer in use. */
  reset(): void {
    this.out.restart();
    this.restarts = [0];
    this.sinceRestart = 0;
    this.lastKey = NO_KEY;
  }

  /** Returns the finished block as a view, which is valid until the builder starts the next block. */
  finish(): Uint8Array {
    for (const restart of this.restarts) this.out.fixed32(restart);
    return this.out.fixed32(this.restarts.length).view();
  }
}

function sharedPrefixLength(a: Uint8Array, b: Uint8Array): number {
  const maxShared = Math.min(a.length, b.length);
  let shared = 0;
  while (shared < maxShared && a[shared] === b[shared]) shared++;
  return shared;
}
