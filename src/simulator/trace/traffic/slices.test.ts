import { expect, it } from 'vitest';
import { labTime, nodeId, requestId } from '#base/ids.ts';
import { addTotals, NO_COUNTS, NO_TOTALS } from './outcomes';
import { addToSeries, MAX_MARKS, MAX_SLICES, type Series } from './slices';

const emptySeries = (): Series => ({ slices: [], markCount: 0, backlog: { hints: 0, differing: 0 } });

function addRequest(series: Series, at: number, request: string, response: 'ok' | 'stale' = 'ok'): void {
  const mark = {
    request: requestId(request),
    op: 'get',
    key: 'k',
    via: nodeId('n1'),
    at: labTime(at),
    latencyUs: 9,
    attempts: 1,
    node: 'lab',
    isTimedOut: false,
    response,
  } as const;
  addToSeries(series, at, { counts: { ...NO_COUNTS, requests: 1 }, latencies: [[9, 1]] }, mark);
}

it('a long run keeps its totals and its newest marks within the limits', () => {
  const series = emptySeries();
  for (let i = 0; i < 20_000; i++) addRequest(series, i * 50_000, `load1/n1/${i}`);

  const marks = series.slices.flatMap((slice) => slice.marks);
  expect(series.slices.length).toBeLessThanOrEqual(MAX_SLICES);
  expect(marks.length).toBeLessThanOrEqual(MAX_MARKS);
  expect(marks).toHaveLength(series.markCount);
  expect(marks.at(-1)?.request).toBe('load1/n1/19999');
  expect(series.slices.reduce(addTotals, NO_TOTALS)).toMatchObject({
    counts: { requests: 20_000 },
    latencies: [[9, 20_000]],
  });
});

it('a crowded slice still marks anomalies and hand-made requests', () => {
  const series = emptySeries();
  for (let i = 0; i < 1000; i++) addRequest(series, i, `load1/n1/${i}`);
  addRequest(series, 1000, 'load1/n2/1', 'stale');
  addRequest(series, 1001, 'r1');

  const marked = series.slices.flatMap(({ marks }) => marks.map(({ request }) => request));
  expect(marked.length).toBeLessThan(200);
  expect(marked.slice(-2)).toEqual(['load1/n2/1', 'r1']);
});
