import { describe, expect, it } from 'vitest';
import { MemoryMonitor } from './memory';

const MIB = 1024 * 1024;

/** The page's heap in MiB after each drop of events, in 30 minutes with 12 nodes and seed 8300001. */
const RECORDED = [
  115.8, 111.7, 115.3, 120.2, 123.9, 125.7, 128.2, 127.5, 130.2, 128.3, 129.6, 130.0, 131.4, 131.2, 132.1, 134.4, 135.9,
  136.7, 135.4, 137.1, 139.3, 137.7, 137.9, 136.3, 136.8, 138.3, 139.8, 138.2, 138.3, 137.3, 140.3, 140.7, 141.1, 140.7,
  139.7, 137.2, 138.1, 139.4, 139.8, 139.1, 139.2, 138.1, 138.0, 139.3, 140.5, 139.9, 142.0,
];

const series = (mibAt: (line: number) => number, length = 30) => Array.from({ length }, (_, line) => mibAt(line));
const STEADY = series(() => 5);

/** Returns the verdicts for these series in MiB. The other heaps in each sample grow fast, and must be ignored. */
function verdictsOf({ page = STEADY, conductor = STEADY, node = STEADY }) {
  const memory = new MemoryMonitor(['n1']);
  for (const [line, mib] of page.entries())
    memory.addPageSample([
      { name: 'page', bytes: mib * MIB },
      { name: 'conductor', bytes: line * MIB },
    ]);
  for (const [line, mib] of node.entries())
    memory.addWorkerSample([
      { name: 'page', bytes: 10 * line * MIB }, // on the rising edge of the sawtooth
      { name: 'n1', bytes: mib * MIB },
      { name: 'n2', bytes: line * MIB }, // a restarted node
      ...conductor.slice(line, line + 1).map((each) => ({ name: 'conductor', bytes: each * MIB })),
    ]);
  return memory.verdicts();
}

const statesOf = (heaps: Parameters<typeof verdictsOf>[0]) => verdictsOf(heaps).map(({ state }) => state);
const pageStateOf = (page: number[]) => statesOf({ page })[0];

describe('soak test memory check', () => {
  it('accepts a heap that grows only at first or rises and falls', () => {
    expect(statesOf({ page: series((line) => Math.min(100, 40 + 4 * line)) })).toEqual(['steady', 'steady', 'steady']);
    expect(pageStateOf(series((line) => 100 + 10 * (line % 3)))).toBe('steady');
  });

  it('tolerates a small absolute increase in a small heap', () => {
    expect(pageStateOf(series((line) => 3 + 0.05 * line))).toBe('steady');
  });

  it('reports heap growth above 10 percent in the second half of the run', () => {
    const growing = series((line) => 100 + line);
    expect(verdictsOf({ page: growing })[0]).toEqual({
      state: 'grows',
      message: 'memory of page grows by 14.0 MiB in the second half (limit 12.2)',
    });
    expect(statesOf({ conductor: growing })).toEqual(['steady', 'grows', 'steady']);
    expect(statesOf({ node: growing })).toEqual(['steady', 'steady', 'grows']);
  });

  it('accepts the page of seed 8300001 at every length that gives a verdict', () => {
    const states = RECORDED.map((_, last) => pageStateOf(RECORDED.slice(0, last + 1)));
    expect(states.slice(0, 18)).toEqual(Array(18).fill('inconclusive'));
    expect(states.slice(18)).toEqual(Array(29).fill('steady'));
  });

  it('finds a leak of 10 bytes for each event in that run', () => {
    expect(pageStateOf(RECORDED.map((mib, drop) => mib + (10 * 100_000 * drop) / MIB))).toBe('grows');
  });

  it('does not pass a heap that it never measured', () => {
    expect(statesOf({ page: [], conductor: [] })).toEqual(['inconclusive', 'inconclusive', 'steady']);
  });
});
