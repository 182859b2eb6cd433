// The worker for kill tests. On the first message it opens two databases and reports their contents; on the second it
// writes to both, with many commits in flight, until it is killed. Its name holds its WriterSpec as JSON.
import { textOf, utf8 } from '#base/bytes.ts';
import type { DiskSession, DiskWrite, FileStore } from '../../disk/disk';
import { type Engine, openEngine } from '../../engine/engine';
import { indexedDbDisk } from '../indexeddb-disk';
import { differenceOf } from './kill-checker';
import { type Contents, LAST, type NamedWrite, paddedBytes, type Target, transactionOf } from './kill-workload';
import { startTimer } from './timers';

export interface WriterSpec {
  readonly database: string;
  readonly seed: number;
  readonly generation: number;
  readonly durability: 'strict' | 'relaxed';
  /** Maximum number of transactions per target; unlimited if omitted. */
  readonly most?: number;
}

export type WriterMessage =
  | { readonly kind: 'Opened'; readonly generation: number; readonly found: Readonly<Record<Target, Contents>> }
  | { readonly kind: 'Acknowledged'; readonly generation: number; readonly target: Target; readonly number: number }
  /** The contents changed unexpectedly, or an operation failed. */
  | { readonly kind: 'Wrong'; readonly message: string };

const IN_FLIGHT: Record<Target, number> = { disk: 8, engine: 32 };
/** Small enough that a flush or compaction occurs every few batches. */
const MEMTABLE_BYTES = 12_000;
/** A requested flush, and a requested compaction, share a commit with one batch in this many. */
const FLUSH_EVERY = 5;
const COMPACT_EVERY = 13;
/** How many times a new writer rereads the data before writing, to catch late commits from the killed one. */
const RECHECKS = 3;

const spec: WriterSpec = JSON.parse(self.name);
const { generation, seed, most = Number.POSITIVE_INFINITY } = spec;
const post = (message: WriterMessage): void => postMessage(message);

const padded = (target: Target, text: string): Uint8Array => utf8(text.padEnd(paddedBytes(target, text), '.'));

// Returns a stored value without its padding. If the padding is wrong, appends the length so that the comparison fails.
function labelOf(target: Target, bytes: Uint8Array): string {
  const text = textOf(bytes);
  const label = text.replace(/\.+$/, '');
  return text === textOf(padded(target, label)) ? label : `${label} of ${bytes.length} bytes`;
}

async function readDisk(session: DiskSession): Promise<Contents> {
  const found: Record<string, string> = {};
  for (const store of ['sst', 'wal'] as const) {
    for (let chunk = 0; chunk < 16; chunk++) {
      const [bytes] = await session.readChunks(store, 1, chunk, chunk);
      if (bytes) found[`${store} 1 ${chunk}`] = labelOf('disk', bytes);
    }
  }
  const last = await session.readMeta(LAST);
  if (last) found[LAST] = textOf(last);
  return found;
}

async function readEngine(engine: Engine): Promise<Contents> {
  const found: Record<string, string> = {};
  for (const [key, value] of await engine.scan(new Uint8Array(0))) {
    found[textOf(key)] = textOf(key) === LAST ? textOf(value) : labelOf('engine', value);
  }
  return found;
}

/** Returns the length and checksum of each of the engine's files. */
async function filesOf(engine: Engine): Promise<Contents> {
  const sum = (bytes: Uint8Array): number => bytes.reduce((total, byte) => (Math.imul(total, 31) + byte) | 0, 7);
  return Object.fromEntries(
    (await engine.exportFiles()).map(([name, bytes]) => [name, `${bytes.length} ${sum(bytes)}`]),
  );
}

const diskWriteOf = ({ name, text }: NamedWrite): DiskWrite | undefined => {
  if (name === LAST) return { kind: 'PutMeta', name, value: utf8(text ?? '') };
  const [store, file, chunk] = name.split(' ') as [FileStore, string, string];
  if (text !== undefined) {
    return { kind: 'PutChunk', store, file: Number(file), chunk: Number(chunk), value: padded('disk', text) };
  }
  // One DeleteFile removes all chunks, so only chunk 0 needs a write.
  return chunk === '0' ? { kind: 'DeleteFile', store, file: Number(file) } : undefined;
};

async function writeForEver(
  target: Target,
  commit: (writes: readonly NamedWrite[], number: number) => Promise<void>,
): Promise<void> {
  let next = 1;
  const lane = async (): Promise<void> => {
    while (next <= most) {
      const number = next++;
      await commit(transactionOf(seed, target, generation, number), number);
      post({ kind: 'Acknowledged', generation, target, number });
    }
  };
  await Promise.all(Array.from({ length: IN_FLIGHT[target] }, lane));
}

function diskOf(target: Target) {
  const { database, durability } = spec;
  return indexedDbDisk({
    name: `${database} ${target}`,
    durability,
    startTimer,
    onError: ({ code }) => post({ kind: 'Wrong', message: `${target}, generation ${generation}: ${code}` }),
  });
}

const nextMessage = (): Promise<unknown> =>
  new Promise((resolve) => addEventListener('message', resolve, { once: true }));

async function run(): Promise<void> {
  await nextMessage();
  const writeSignal = nextMessage();
  const session = await diskOf('disk').open();
  const engine = await openEngine(diskOf('engine'), { memtableBytes: MEMTABLE_BYTES, onEvent: () => undefined });
  const found = { disk: await readDisk(session), engine: await readEngine(engine) };
  const files = await filesOf(engine);
  for (let recheck = 0; recheck < RECHECKS; recheck++) {
    await session.commit([{ kind: 'PutMeta', name: 'successor', value: Uint8Array.of(recheck) }]);
    const change = differenceOf(found.disk, await readDisk(session)) ?? differenceOf(files, await filesOf(engine));
    if (change !== undefined) {
      post({ kind: 'Wrong', message: `A dead worker wrote after generation ${generation} had opened: ${change}` });
    }
  }
  post({ kind: 'Opened', generation, found });
  await writeSignal;
  await Promise.all([
    writeForEver('disk', async (writes) =>
      session.commit(writes.map(diskWriteOf).filter((write) => write !== undefined)),
    ),
    writeForEver('engine', async (writes, number) => {
      const appended = engine.append(
        writes.map(({ name, text }) => ({
          key: utf8(name),
          value: text === undefined ? undefined : name === LAST ? utf8(text) : padded('engine', text),
        })),
      );
      const flushed = number % FLUSH_EVERY === 0 && engine.flush();
      const compacted = number % COMPACT_EVERY === 0 && engine.compactAll();
      await Promise.all([appended, flushed, compacted, engine.commit()]);
    }),
  ]);
}

const causeOf = (thrown: unknown): string =>
  thrown instanceof Error && thrown.cause !== undefined ? `${thrown} (${thrown.cause})` : `${thrown}`;

run().catch((thrown: unknown) => post({ kind: 'Wrong', message: `generation ${generation}: ${causeOf(thrown)}` }));
