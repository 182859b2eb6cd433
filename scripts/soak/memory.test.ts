import { describe, expect, it } from 'vitest';
import { MemoryMonitor } from './memory';

const LINES = Array.from({ length: 30 }, (_, line) => line);

/** Returns the memory growth reports for a page whose heap is `mibAt(i)` MiB at sample `i`. */
function grownWith(mibAt: (line: number) => number, lines = LINES): readonly string[] {
  const memory = new MemoryMonitor(['n1']);
  for (const line of lines) {
    const bytes = mibAt(line) * 1024 * 1024;
    memory.addSample([
      { name: 'page', bytes },
      { name: 'n1', bytes: 10 },
      { name: 'n2', bytes: line }, // a restarted node, which is ignored
    ]);
  }
  return memory.describeGrowingHeaps(['page', 'a node']);
}

describe('soak test memory check', () => {
  it('accepts a heap that grows only at first or rises and falls', () => {
    expect(grownWith((line) => Math.min(100, 40 + 4 * line))).toEqual([]);
    expect(grownWith((line) => 100 + 10 * (line % 3))).toEqual([]);
  });

  it('tolerates a small absolute increase in a small heap', () => {
    expect(grownWith((line) => 3 + 0.05 * line)).toEqual([]);
  });

  it('reports heap growth above 10 percent in the second half of the run', () => {
    expect(grownWith((line) => 100 + line)).toEqual(['memory of page grows: by 14.0 MiB in the second half']);
  });

  it('reports nothing when there are too few samples', () => {
    expect(grownWith((line) => line, LINES.slice(0, 18))).toEqual([]);
  });
});
