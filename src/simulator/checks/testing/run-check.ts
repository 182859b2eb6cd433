// Test helpers that build a trace and run one check on it.

import type { EventBody, Settings } from '../../trace/events/event';
import { sampleSettings } from '../../trace/testing/sample-settings';
import { answered, nodes, put, sibling, stored, TraceBuilder } from '../../trace/testing/trace-builder';
import { runFromTrace } from '../trace-model/run';
import type { Check, Violation } from '../trace-model/verdict';

export const opened = (settings: Partial<Settings> = {}, session = 1): TraceBuilder =>
  new TraceBuilder().by('lab', {
    kind: 'LabOpened',
    settings: { ...sampleSettings(5), ...settings },
    seed: 1,
    session,
  });

export const violationsIn = ({ events }: TraceBuilder, check: Check): readonly Violation[] =>
  check(runFromTrace(events)).violations;

export const violationMessages = (trace: TraceBuilder, check: Check): readonly string[] =>
  violationsIn(trace, check).map(({ message }) => message);

/** Builds a trace in which request r1 writes `a` to key `k` through n1, and the nodes in `holders` store it. */
export const written = (holders: string, settings: Partial<Settings> = {}): TraceBuilder => {
  const trace = put(opened(settings).at(1), { request: 1, at: 'n1', key: 'k', text: 'a', dot: 'n1:1', clock: 'n1:1' });
  for (const holder of nodes(holders)) trace.by(holder, stored('k', 'n1:1', [sibling('n1:1', 'a')]));
  return trace.at(2).by('n1', answered(1, 'k'));
};

export const read = (...siblings: ReturnType<typeof sibling>[]): EventBody => answered(9, 'k', { op: 'get', siblings });
