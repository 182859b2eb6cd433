// Finds where each run in a side-by-side comparison diverges from the first run.

import { getOrInsert } from '../../base/collections';
import { type LabTime, labTime } from '../../base/ids';
import { Comparison, type Difference } from '../../trace/log/first-difference';
import type { TraceLog } from '../../trace/log/trace-log';
import type { RequestView } from '../../trace/views/views';
import { labOf } from './runs';

const comparisons = new WeakMap<TraceLog, WeakMap<TraceLog, Comparison>>();

/** Returns the first difference between two runs' traces. Undefined if they match so far or are the same run. */
export function firstTraceDifference(first: string, id: string): Difference | undefined {
  const [one, other] = [labOf(first)?.trace, labOf(id)?.trace];
  if (one === undefined || other === undefined || one === other) return undefined;
  const withOne = getOrInsert(comparisons, one, () => new WeakMap());
  return getOrInsert(withOne, other, () => new Comparison(one, other)).firstDifference();
}

/** Returns the earliest time at which the two runs responded differently to the same request. */
export function firstDifferingResponseAt(first: string, id: string): LabTime | undefined {
  const [one, other] = [labOf(first), labOf(id)].map((lab) => lab?.view('requests').recent);
  const times = [...(other?.values() ?? [])].flatMap((request) => {
    const baseline = one?.get(request.request);
    const differs =
      baseline !== undefined &&
      responseSignature(baseline) !== undefined &&
      responseSignature(baseline) !== responseSignature(request);
    return differs && request.answeredAt !== undefined ? [request.answeredAt] : [];
  });
  return times.length === 0 ? undefined : labTime(Math.min(...times));
}

/** Serialises the part of the response that a client can observe. Undefined while the request is pending. */
function responseSignature({ op, outcome, siblings, merged, answeredAt }: RequestView): string | undefined {
  if (answeredAt === undefined) return undefined;
  const values = merged === undefined ? siblings?.map(({ value }) => value) : [merged.value];
  return JSON.stringify([outcome, op === 'get' && outcome === 'ok' ? values : undefined]);
}
