import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type Entry, HistoryWriter } from './history-writer';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A history that, like WebKit's, throws after 100 writes within `windowMs`. */
function limitedHistory(windowMs = 10_000) {
  const entries: Entry[] = [{ hash: '', state: {} }];
  const writtenAtMs: number[] = [];
  const counts = { rejected: 0 };
  const writer = new HistoryWriter({
    read: () => entries.at(-1) as Entry,
    write(how, entry) {
      if (writtenAtMs.filter((atMs) => atMs > Date.now() - windowMs).length >= 100) {
        counts.rejected += 1;
        throw new DOMException('Too many history writes', 'SecurityError');
      }
      writtenAtMs.push(Date.now());
      entries.splice(how === 'push' ? entries.length : -1, 1, entry);
    },
  });
  /** Changes the hash every `intervalMs`, up to `#<count>`. */
  const replaceOften = (count: number, intervalMs: number): void => {
    for (let i = 1; i <= count; i++) {
      vi.advanceTimersByTime(intervalMs);
      writer.write('replace', { hash: `#${i}` });
    }
  };
  return { writer, entries, counts, replaceOften };
}

it('writes at once, and keeps the hash and the state fields that a write does not name', () => {
  const { writer, entries } = limitedHistory();
  writer.write('push', { hash: '#exercise=a', state: { view: 'gossip' } });
  writer.write('replace', { state: { hints: 1 } });
  expect(entries).toEqual([
    { hash: '', state: {} },
    { hash: '#exercise=a', state: { view: 'gossip', hints: 1 } },
  ]);
});

it('stays under WebKit’s limit while a key repeats for a minute, and then writes the last address', () => {
  const { writer, entries, counts, replaceOften } = limitedHistory();
  replaceOften(2000, 30);
  expect(writer.read().hash).toBe('#2000');
  vi.advanceTimersByTime(250);
  expect([entries, counts.rejected]).toEqual([[{ hash: '#2000', state: {} }], 0]);
  vi.runAllTimers();
  replaceOften(50, 0);
  expect(entries[0]?.hash).toBe('#50');
});

it('retries if the browser’s limit is stricter', () => {
  const { entries, counts, replaceOften } = limitedHistory(30_000);
  replaceOften(600, 30);
  vi.runAllTimers();
  expect(counts.rejected).toBeGreaterThan(0);
  expect(entries).toEqual([{ hash: '#600', state: {} }]);
});

it('still creates an entry for a delayed push, and can be flushed before a navigation', () => {
  const { writer, entries, replaceOften } = limitedHistory();
  replaceOften(50, 0);
  writer.write('push', { hash: '#stage=gossip' });
  writer.write('replace', { state: { hints: 1 } });
  expect(entries).toHaveLength(1);
  writer.flush();
  expect(entries).toEqual([
    { hash: '#50', state: {} },
    { hash: '#stage=gossip', state: { hints: 1 } },
  ]);
});

it('does not apply a delayed write to the entry that the user went back to', () => {
  const { writer, entries, replaceOften } = limitedHistory();
  writer.write('push', { hash: '#lesson=a' });
  replaceOften(60, 0);
  entries.pop();
  writer.discard();
  vi.runAllTimers();
  expect([writer.read().hash, entries]).toEqual(['', [{ hash: '', state: {} }]]);
});
