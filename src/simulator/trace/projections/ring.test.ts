import { expect, it } from 'vitest';
import type { RingChange } from '../events/event';
import { foldOf } from '../testing/plain-view';
import { sampleSettings } from '../testing/sample-settings';
import { node, TraceBuilder } from '../testing/trace-builder';

const n1 = node('n1');
const n6 = node('n6');
const member = { id: n6, capacity: 1, rack: undefined };

it('the trace’s ring projection lists joining nodes, but not a removed node that is still running', () => {
  const trace = new TraceBuilder()
    .by('lab', { kind: 'LabOpened', settings: sampleSettings(5), seed: 1, session: 1 })
    .by('lab', { kind: 'NodeAdded', subject: n6, capacity: 1, rack: undefined, seed: n1, replaces: undefined });
  const joiningAfter = (epoch: number, changes: readonly RingChange[]) =>
    foldOf(
      trace.by('n1', { kind: 'RingAdopted', term: 0, epoch, claimant: n1, changes, change: undefined, queue: [] })
        .events,
    ).ring.joining;
  expect(foldOf(trace.events).ring.joining).toEqual(['n6']);
  expect(joiningAfter(1, [{ kind: 'add', member }])).toEqual([]);
  const removed: readonly RingChange[] = [
    { kind: 'add', member },
    { kind: 'remove', node: n6 },
  ];
  expect(joiningAfter(2, removed)).toEqual([]);
});
