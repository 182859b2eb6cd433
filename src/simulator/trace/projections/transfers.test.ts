import { expect, it } from 'vitest';
import type { EventBody, RingChange } from '../events/event';
import { foldOf } from '../testing/plain-view';
import { node, TraceBuilder } from '../testing/trace-builder';

const n1 = node('n1');
const n3 = node('n3');
const n6 = node('n6');
const change: RingChange = { kind: 'add', member: { id: n6, capacity: 1, rack: undefined } };
const stream = (source: typeof n1) => ({ source, ranges: 4, share: 0.2, keys: 0 });
const ringAdopted = (epoch: number, underWay: RingChange | undefined): EventBody => ({
  kind: 'RingAdopted',
  term: 0,
  epoch,
  claimant: n1,
  changes: underWay === undefined ? [change] : [],
  change: underWay,
  queue: [],
});

it('the trace’s transfers projection drops an unfinished transfer once the ring change completes (rule 32)', () => {
  const trace = new TraceBuilder()
    .by('n1', { kind: 'RingChangeBegun', change, ownedShare: 0.2, share: 0.5, gains: [] })
    .by('n6', ringAdopted(1, change))
    .by('n6', { kind: 'RangeStreamStarted', ...stream(n1) })
    .by('n6', { kind: 'RangeStreamStarted', ...stream(n3) })
    .by('n6', { kind: 'RangeStreamEnded', source: n1, keys: 9, bytes: 900 });
  const states = () => [...foldOf(trace.events).transfers.values()].map(({ source, state }) => [source, state]);
  expect(states()).toEqual([
    ['n1', 'complete'],
    ['n3', 'running'],
  ]);
  trace.by('n1', ringAdopted(2, undefined)); // the joining node has not adopted the ring yet
  expect(states()).toHaveLength(2);
  trace.by('n6', ringAdopted(2, undefined));
  expect(states()).toEqual([['n1', 'complete']]);
});
