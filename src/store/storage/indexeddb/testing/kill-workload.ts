// The workload for kill tests. Each transaction is a function of seed, generation and number, so a database's contents
// show exactly which transactions committed, and whether they are whole and in order.
import { randomStream } from '#base/random.ts';

/** `disk` writes raw transactions, several at a time; `engine` writes through the LSM engine. */
export const TARGETS = ['disk', 'engine'] as const;
export type Target = (typeof TARGETS)[number];

/** A database's contents, by entry name. Each value is the label of the write that stored it, without padding. */
export type Contents = Readonly<Record<string, string>>;

/** One write in a transaction. An undefined `text` deletes the entry. */
export interface NamedWrite {
  readonly name: string;
  readonly text: string | undefined;
}

/** Each transaction writes its own number under this name. */
export const LAST = 'last';

const KEYS = 48;
const SST_CHUNKS = 16;
const LOG_CHUNKS = 4;

/** Returns the writes of transaction `number` (from 1) of the writer numbered `generation`. */
export function transactionOf(seed: number, target: Target, generation: number, number: number): NamedWrite[] {
  const label = `${generation}.${number}`;
  const last = { name: LAST, text: label };
  if (target === 'disk') return [...chunksOf(label, number), last];
  const random = randomStream(seed, `batch ${label}`);
  const writes: NamedWrite[] = [];
  for (let i = random.integer(1, 5); i > 0; i--) {
    writes.push({ name: `key ${random.integer(1, KEYS)}`, text: random.chance(0.2) ? undefined : `${label}.${i}` });
  }
  return [...writes, last];
}

// Writes one table chunk and one log chunk. Every seventh transaction first deletes the log.
function chunksOf(label: string, number: number): NamedWrite[] {
  const log = Array.from({ length: LOG_CHUNKS }, (_, chunk) => `wal 1 ${chunk}`);
  return [
    { name: `sst 1 ${number % SST_CHUNKS}`, text: label },
    ...(number % 7 === 0 ? log.map((name) => ({ name, text: undefined })) : []),
    { name: `wal 1 ${number % LOG_CHUNKS}`, text: label },
  ];
}

/** Returns the size, pseudo-random but fixed per label, to which a stored label is padded. */
export const paddedBytes = (target: Target, label: string): number => {
  const random = randomStream(0, `size ${label}`);
  return target === 'disk' ? random.integer(20, 50_000) : random.integer(20, 2_500);
};

export function withWrites(contents: Contents, writes: readonly NamedWrite[]): Contents {
  const next: Record<string, string> = { ...contents };
  for (const { name, text } of writes) {
    if (text === undefined) delete next[name];
    else next[name] = text;
  }
  return next;
}
