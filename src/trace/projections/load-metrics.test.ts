import { expect, it } from 'vitest';
import type { EventBody } from '../events/event';
import { foldOf } from '../testing/plain-view';
import { ms, node, TraceBuilder } from '../testing/trace-builder';
import { recentMetrics } from './load-metrics';

const load = 'load1' as never;
const PLAN: EventBody = {
  kind: 'LoadStarted',
  load,
  clients: 2,
  perSecond: undefined,
  durationMs: 60_000,
  reads: 0.5,
  blind: false,
  keys: 10,
  prefix: 'load:',
  skew: 'uniform',
  valueBytes: 10,
  via: undefined,
  trace: 'counts',
};
const loadCounted = (from: number): EventBody => {
  const answers = { asked: 5, ok: 5, refused: 0, unknown: 0, lost: 0, siblings: 0, latencies: [] };
  return { kind: 'LoadCounted', load, from: ms(from), nodes: [{ node: node('n1'), ...answers }] };
};

it('the recent throughput of generated load drops to zero when responses stop arriving', () => {
  const trace = new TraceBuilder().by('lab', PLAN);
  for (let at = 100; at <= 2000; at += 100) trace.at(at).by('lab', loadCounted(at - 100));
  const perSecond = (nowMs: number) => {
    const view = foldOf(trace.events).loads.all.get(load);
    return view && recentMetrics(view, ms(nowMs))?.perSecond;
  };
  expect([2000, 2150, 2600, 9000].map(perSecond)).toEqual([50, 50, 25, 0]);
});
