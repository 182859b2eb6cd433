// Finds where the story of a stale read begins, so that its rerun can be played from there.
import { type LabTime, labTime } from '../../base/ids';
import { activeFaults } from '../../trace/facts/faults';
import type { TraceLog } from '../../trace/log/trace-log';
import type { RequestView } from '../../trace/views/views';

/** Returns the time just before the write that `read` missed, or before the faults that were in force at that write. */
export function staleReadBeginsAt(trace: TraceLog, read: RequestView): LabTime {
  const write = read.missed && trace.at(read.startedAt).requests.recent.get(read.missed.request);
  const { startedAt } = write ?? read;
  const faults = activeFaults(trace.at(startedAt)).flatMap(({ since }) => since ?? []);
  return labTime(Math.max(0, faults.reduce((first, since) => Math.min(first, since), Number(startedAt)) - 1));
}
