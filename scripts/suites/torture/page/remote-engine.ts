// A storage engine on IndexedDB that a test drives remotely, to fill the disk and check what survives.
import { textOf, utf8 } from '#base/bytes.ts';
import { type Engine, openEngine } from '#store/storage/engine/engine.ts';
import { indexedDbDisk } from '#store/storage/indexeddb/indexeddb-disk.ts';
import { startTimer } from '#store/storage/indexeddb/testing/timers.ts';
import type { StorageEvent } from '#store/storage/storage-event.ts';

export interface FillResult {
  readonly ended: 'done' | { readonly code: string };
  /** The kinds of storage events emitted by the last write. */
  readonly lastEvents: readonly string[];
  /** Whether a compaction had started but its output was not yet durable. */
  readonly isMerging: boolean;
}

export interface FillSpec {
  readonly writes: number;
  readonly valueBytes: number;
}

const KEYS = 2_000;

export class RemoteEngine {
  #engine: Engine | undefined;
  #events: StorageEvent[] = [];
  #next = 0;
  #isMerging = false;
  /** The last acknowledged value of each key. */
  readonly #acknowledged = new Map<string, string>();

  constructor(
    private readonly name: string,
    private readonly memtableBytes: number,
  ) {}

  async open(): Promise<void> {
    await this.#engine?.close();
    const disk = indexedDbDisk({ name: this.name, startTimer, onError: () => undefined });
    const onEvent = (event: StorageEvent): void => void this.#events.push(event);
    this.#engine = await openEngine(disk, { memtableBytes: this.memtableBytes, onEvent });
  }

  /** Writes values sequentially, waiting for each acknowledgement. */
  async fill({ writes, valueBytes }: FillSpec): Promise<FillResult> {
    for (let i = 0; i < writes; i++) {
      this.#events = [];
      const n = this.#next++;
      const key = `key ${n % KEYS}`;
      const value = `${n} ${randomText(valueBytes)}`;
      const code = await errorCodeOf(async () => {
        await this.#openedEngine.append([{ key: utf8(key), value: utf8(value) }]);
        await this.#openedEngine.commit();
      });
      const lastEvents = this.#events.map(({ kind }) => kind);
      if (lastEvents.includes('CompactionStarted')) this.#isMerging = true;
      if (code !== undefined) return { ended: { code }, lastEvents, isMerging: this.#isMerging };
      if (lastEvents.includes('CompactionEnded')) this.#isMerging = false;
      this.#acknowledged.set(key, value);
    }
    return { ended: 'done', lastEvents: [], isMerging: this.#isMerging };
  }

  /** Attempts a write. Returns its error code, or undefined on success. */
  tryWrite(): Promise<string | undefined> {
    return errorCodeOf(() => this.#openedEngine.append([{ key: utf8('refused'), value: utf8('') }]));
  }

  /** Commits pending writes. Returns the error code, or undefined on success. */
  commit(): Promise<string | undefined> {
    return errorCodeOf(() => this.#openedEngine.commit());
  }

  /** Returns keys that lost their acknowledged value. A newer value is fine: a rejected write may be applied later. */
  async findLostKeys(): Promise<readonly string[]> {
    const lost: string[] = [];
    for (const [key, value] of this.#acknowledged) {
      const found = await this.#openedEngine.get(utf8(key));
      const isNewer = found !== undefined && Number.parseInt(textOf(found), 10) > Number.parseInt(value, 10);
      if (!isNewer && (found === undefined || textOf(found) !== value)) lost.push(key);
    }
    return lost;
  }

  get #openedEngine(): Engine {
    if (this.#engine === undefined) throw new Error('open the engine first');
    return this.#engine;
  }
}

// Random data, so that compression cannot remove it.
const randomText = (bytes: number): string =>
  Array.from(crypto.getRandomValues(new Uint8Array(Math.ceil(bytes / 2))), (byte) =>
    byte.toString(16).padStart(2, '0'),
  ).join('');

async function errorCodeOf(run: () => unknown): Promise<string | undefined> {
  try {
    await run();
    return undefined;
  } catch (thrown) {
    return String((thrown as { code?: unknown }).code ?? thrown);
  }
}
