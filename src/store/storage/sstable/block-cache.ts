// An LRU cache of verified blocks, bounded in bytes (leveldb util/cache.cc). Scans bypass it, because a long scan would
// evict everything else.
import type { BlockReader } from './block-reader';

export class BlockCache {
  /** The cached blocks, least recently used first. */
  private readonly blocks = new Map<string, BlockReader>();
  private usedBytes = 0;
  private readonly lookups = { hits: 0, misses: 0 };

  constructor(private readonly limitBytes: number) {}

  get stats(): { bytes: number; limitBytes: number; hits: number; misses: number } {
    return { bytes: this.usedBytes, limitBytes: this.limitBytes, ...this.lookups };
  }

  get(table: number, blockIndex: number): BlockReader | undefined {
    const name = cacheKey(table, blockIndex);
    const block = this.blocks.get(name);
    this.lookups[block ? 'hits' : 'misses']++;
    if (!block) return undefined;
    this.blocks.delete(name);
    this.blocks.set(name, block);
    return block;
  }

  /** Caches a block, evicting the least recently used ones if needed. REQUIRES: its checksum has been verified. */
  add(table: number, blockIndex: number, block: BlockReader): void {
    if (block.sizeBytes > this.limitBytes) return;
    this.remove(cacheKey(table, blockIndex));
    this.blocks.set(cacheKey(table, blockIndex), block);
    this.usedBytes += block.sizeBytes;
    for (const oldest of this.blocks.keys()) {
      if (this.usedBytes <= this.limitBytes) break;
      this.remove(oldest);
    }
  }

  evictTable(table: number, blocks: number): void {
    for (let blockIndex = 0; blockIndex < blocks; blockIndex++) this.remove(cacheKey(table, blockIndex));
  }

  private remove(name: string): void {
    this.usedBytes -= this.blocks.get(name)?.sizeBytes ?? 0;
    this.blocks.delete(name);
  }
}

const cacheKey = (table: number, blockIndex: number): string => `${table} ${blockIndex}`;
