import { expect, it } from 'vitest';
import { labTime, nodeId } from '#base/ids.ts';
import type { LabEvent } from '../events/event';
import { sampleSettings } from '../testing/sample-settings';
import { FaultHistory } from './fault-history';
import { TRACE_LIMITS, TraceLog } from './trace-log';

const n1 = nodeId('n1');
const n2 = nodeId('n2');
const labEvent = (at: number, body: object) => ({ at: labTime(at), node: 'lab', seq: 0, ...body }) as LabEvent;
const opened = (at: number, session: number, ...started: string[]) => [
  labEvent(at, { kind: 'LabOpened', settings: sampleSettings(2), seed: 1, session }),
  ...started.map((subject) => labEvent(at, { kind: 'NodeStarted', subject, incarnation: session, freshDisk: false })),
];

function traceOf(events: readonly LabEvent[], limit = TRACE_LIMITS.events): TraceLog {
  const trace = new TraceLog({ ...TRACE_LIMITS, events: limit });
  trace.append(events);
  return trace;
}

it('a pause and a crash that outlast a page reload are one period each', () => {
  const trace = traceOf([
    ...opened(0, 1, n1, n2),
    labEvent(10, { kind: 'NodePaused', subject: n1 }),
    labEvent(20, { kind: 'NodeKilled', subject: n2 }),
    ...opened(30, 2, n1),
    labEvent(30, { kind: 'NodePaused', subject: n1 }),
  ]);
  expect(new FaultHistory().readUntil(trace, trace.length).downtimes).toEqual([
    { node: n1, from: 10, to: undefined, why: 'paused' },
    { node: n2, from: 20, to: undefined, why: 'down' },
  ]);
});

it('a fault that began in the dropped part of the trace is still known', () => {
  const trace = traceOf(
    [
      ...opened(0, 1, n1, n2),
      labEvent(10, { kind: 'NodeKilled', subject: n2 }),
      labEvent(10, { kind: 'LinkCut', from: n1, to: n2 }),
      ...[20, 30, 40, 50].map((at) => labEvent(at, { kind: 'BitFlipped', subject: n1, file: 'log' })),
    ],
    4,
  );
  expect(trace.firstIndex).toBe(5);
  const { stopped, cuts } = new FaultHistory().readUntil(trace, trace.length);
  expect([[...stopped.keys()], cuts.map(({ from, to }) => `${from}>${to}`)]).toEqual([[n2], ['n1>n2']]);
});

it('the periods of a node join its overlapping cuts, and follow the playhead backwards', () => {
  const trace = traceOf([
    ...opened(0, 1, n1, n2),
    labEvent(10, { kind: 'LinkCut', from: n1, to: n2 }),
    labEvent(20, { kind: 'LinkCut', from: n2, to: n1 }),
    labEvent(30, { kind: 'LinkHealed', from: n1, to: n2 }),
    labEvent(40, { kind: 'LinkHealed', from: n2, to: n1 }),
  ]);
  const history = new FaultHistory();
  expect(history.readUntil(trace, trace.length).periodsOf(n1)).toEqual([{ kind: 'cut', from: 10, to: 40 }]);
  expect(history.readUntil(trace, trace.length - 1).periodsOf(n1)).toEqual([{ kind: 'cut', from: 10, to: undefined }]);
});
