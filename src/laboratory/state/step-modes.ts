// Step modes: the playback controls step by one event, or to the next event of a chosen category.
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { classOf, severityOf } from '#simulator/trace/events/event-class.ts';
import type { TraceLog } from '#simulator/trace/log/trace-log.ts';

export type StepMode = 'event' | 'key' | 'message' | 'fault' | 'decision';

const DECISIONS: ReadonlySet<LabEvent['kind']> = new Set<LabEvent['kind']>([
  'RequestAnswered',
  'RequestRefused',
  'WriteOverruled',
  'SiblingsMerged',
  'NodeSuspected',
  'SuspicionRefuted',
  'NodeDeclaredDown',
  'RingAdopted',
  'RingChangeRefused',
  'TombstoneReaped',
  'KeyResurrected',
  'HintExpired',
]);

/** Whether a step in this mode stops at the event. The `event` mode is handled in view-at.ts. */
export function stepStopsAt(event: LabEvent, mode: Exclude<StepMode, 'event'>, key: string | undefined): boolean {
  const kind = classOf(event);
  switch (mode) {
    case 'key':
      return key !== undefined && 'key' in event && event.key === key && kind !== 'storage';
    case 'message':
      return (event.kind === 'MessageDelivered' || event.kind === 'MessageLost') && event.type !== 'Gossip';
    case 'fault':
      return kind === 'fault' || severityOf(event) === 'error';
    case 'decision':
      return DECISIONS.has(event.kind);
  }
}

/**
 * Returns the index just after the nearest event for which `ends` is true. Backwards, it skips the event just before
 * `index`, so that the playhead always moves.
 */
export function findStep(trace: TraceLog, index: number, direction: -1 | 1, ends: (event: LabEvent) => boolean) {
  for (let i = direction === 1 ? index : index - 2; i >= trace.firstIndex && i < trace.length; i += direction) {
    const event = trace.eventAt(i);
    if (event !== undefined && ends(event)) return i + 1;
  }
  return undefined;
}
