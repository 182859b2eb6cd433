import { describe, expect, it } from 'vitest';
import { textOf, utf8 } from '#base/bytes.ts';
import { type Engine, openEngine } from '../engine/engine';
import type { StorageEvent } from '../storage-event';
import { describeDisk } from '../testing/disk-contract';
import { type DiskFault, type FaultyDisk, faultyDisk } from './faulty-disk';
import { memoryDisk } from './memory-disk';

describeDisk('faulty, without a fault', () => faultyDisk(memoryDisk()));

const SMALL_MEMTABLE = 2000;

interface Opened {
  readonly disk: FaultyDisk;
  readonly engine: Engine;
  readonly events: StorageEvent[];
}

async function opened(disk = faultyDisk(memoryDisk())): Promise<Opened> {
  const events: StorageEvent[] = [];
  const engine = await openEngine(disk, { memtableBytes: SMALL_MEMTABLE, onEvent: (event) => void events.push(event) });
  return { disk, engine, events };
}

const put = async ({ engine }: Opened, key: string, value: string): Promise<void> => {
  await engine.append([{ key: utf8(key), value: utf8(value) }]);
  await engine.commit();
};

const value = async ({ engine }: Opened, key: string): Promise<string | undefined> => {
  const found = await engine.get(utf8(key));
  return found === undefined ? undefined : textOf(found);
};

/** Returns about `bytes` characters of non-repeating text, so that swapped chunks change the value. */
const textFor = (i: number, bytes: number): string =>
  `${i} ${Array.from({ length: bytes / 10 }, (_, k) => String(i * 10_000 + k).padStart(10, 'x')).join('')}`;

/** Returns the disk of a node that was killed after enough commits to have tables and a log. */
async function filled(valueBytes = 100): Promise<FaultyDisk> {
  const one = await opened();
  for (let i = 0; i < 60; i++) await put(one, `key ${i}`, textFor(i, valueBytes));
  return one.disk;
}

const refusal = async (work: () => unknown): Promise<unknown> => {
  try {
    await work();
    return undefined;
  } catch (thrown) {
    return thrown;
  }
};

describe('a faulty disk', () => {
  it('can fail one commit without writing any of it', async () => {
    const one = await opened();
    await put(one, 'a', 'kept');
    one.disk.inject({ kind: 'FailCommit' });
    expect(await refusal(() => put(one, 'a', 'lost'))).toMatchObject({ code: 'disk-failed' });
    expect(await value(await opened(one.disk), 'a')).toBe('kept');
  });

  it.each([0, 0.3, 0.9])(
    'can tear a commit after a fraction %d of its bytes, and recovery drops the torn record (rule 37)',
    async (share) => {
      const one = await opened();
      await put(one, 'a', 'kept');
      one.disk.inject({ kind: 'TearCommit', share });
      expect(await refusal(() => put(one, 'a', 'torn'))).toMatchObject({ code: 'disk-failed' });
      const again = await opened(one.disk);
      expect(await value(again, 'a')).toBe('kept');
      await put(again, 'a', 'new');
      expect(await value(await opened(again.disk), 'a')).toBe('new');
    },
  );

  it('can fail one read and let the next succeed', async () => {
    const disk = await filled();
    disk.inject({ kind: 'FailRead' });
    expect(await refusal(() => opened(disk))).toMatchObject({ code: 'disk-failed' });
    expect(await value(await opened(disk), 'key 3')).toMatch(/^3 /);
  });

  it('can lose its connection and still keep what was committed', async () => {
    const one = await opened();
    await put(one, 'a', 'kept');
    one.disk.inject({ kind: 'Disconnect' });
    expect(await refusal(() => put(one, 'b', 'lost'))).toMatchObject({ code: 'disk-lost' });
    const again = await opened(one.disk);
    expect(await value(again, 'a')).toBe('kept');
    await put(again, 'b', 'new');
  });

  it('can reject one attempt to open it and let the next succeed', async () => {
    const disk = await filled();
    disk.inject({ kind: 'RefuseOpen' });
    expect(await refusal(() => opened(disk))).toMatchObject({ code: 'disk-blocked' });
    expect(await value(await opened(disk), 'key 3')).toMatch(/^3 /);
  });

  it('stays full until space is freed', async () => {
    const one = await opened();
    await put(one, 'a', 'kept');
    one.disk.inject({ kind: 'Full' });
    expect(await refusal(() => put(one, 'a', 'lost'))).toMatchObject({ code: 'disk-quota' });
    one.disk.inject({ kind: 'ClearFaults' });
    const again = await opened(one.disk);
    expect(await value(again, 'a')).toBe('kept');
    await put(again, 'a', 'new');
  });

  it('ignores a corruption fault if the disk has no chunk to corrupt', async () => {
    const one = await opened();
    one.disk.inject({ kind: 'Damage', store: 'sst', how: 'flipped', chunk: 0.5, offset: 0.5 });
    await put(one, 'a', 'kept');
    expect(await value(one, 'a')).toBe('kept');
  });
});

// Relative positions (0 to 1) that select which chunk of a file to damage, and which byte of that chunk.
const PLACES = [0, 0.01, 0.3, 0.5, 0.77, 0.99];
const DAMAGES = (['flipped', 'truncated', 'missing'] as const).flatMap((how) =>
  PLACES.flatMap((chunk) => PLACES.map((offset): DiskFault => ({ kind: 'Damage', store: 'sst', how, chunk, offset }))),
);

describe('reading a damaged table (rule 37)', () => {
  it.each(DAMAGES)('never returns wrong data: %j', (damage) => neverReturned(damage, 100));

  // These positions avoid a file's last chunk, which has no next chunk to swap with.
  it.each([0, 0.3, 0.5, 0.99])(
    'never returns wrong data when two adjacent chunks are swapped at relative position %d',
    { tags: 'long' },
    (chunk) => neverReturned({ kind: 'Damage', store: 'sst', how: 'swapped', chunk, offset: 0 }, 40_000),
  );
});

async function neverReturned(damage: DiskFault, valueBytes: number): Promise<void> {
  const disk = await filled(valueBytes);
  disk.inject(damage);
  let one: Opened;
  try {
    one = await opened(disk);
  } catch (thrown) {
    expect(thrown).toMatchObject({ code: 'corrupt' });
    return;
  }
  const failures: unknown[] = [];
  for (let i = 0; i < 60; i++) {
    const expected = textFor(i, valueBytes);
    failures.push(await refusal(async () => expect(await value(one, `key ${i}`)).toBe(expected)));
  }
  const seen = failures.filter((failure) => failure !== undefined);
  const isInFooter = damage.kind === 'Damage' && damage.how === 'flipped' && damage.offset > 0.9; // unused padding
  if (!isInFooter) expect(seen.length).toBeGreaterThan(0);
  for (const failure of seen) expect(failure).toMatchObject({ code: 'corrupt' });
}
