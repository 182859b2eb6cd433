// Exports a log for ShiViz, which draws the happens-before graph. Each event has two lines: its description, then its
// node and vector clock. These clocks count events and are unrelated to the store's version clocks.
import type { MessageId } from '#base/ids.ts';
import type { LabEvent } from '../../trace/events/event';
import { severityOf } from '../../trace/events/event-class';
import { describeEvent } from '../../trace/text/describe-event';

type VectorClock = ReadonlyMap<string, number>;

/** ShiViz's file upload reads line 1 as the event pattern and line 2 as the execution delimiter. */
const HEADER = '(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})\n\n';

export function exportShiviz(events: readonly LabEvent[]): string {
  const clocks = new Map<string, VectorClock>();
  const sent = new Map<MessageId, VectorClock>();
  const lines = [HEADER];
  for (const event of events) {
    const carried = event.kind === 'MessageDelivered' ? sent.get(event.id) : undefined;
    if (!belongsInLog(event, carried)) continue;
    const { node } = event;
    const before = clocks.get(node) ?? new Map<string, number>();
    const clock = new Map([...before, [node, (before.get(node) ?? 0) + 1]]);
    for (const [other, count] of carried ?? []) if (count > (clock.get(other) ?? 0)) clock.set(other, count);
    clocks.set(node, clock);
    if (event.kind === 'MessageSent') sent.set(event.id, clock);
    lines.push(`${describeEvent(event).replace(/\s+/gu, ' ')}\n${node} ${JSON.stringify(Object.fromEntries(clock))}\n`);
  }
  return lines.join('');
}

/** Omits background events. Messages are included only if they concern a key or a request. */
function belongsInLog(event: LabEvent, carried: VectorClock | undefined): boolean {
  if (event.kind === 'MessageSent') return event.key !== undefined || event.request !== undefined;
  if (event.kind === 'MessageDelivered') return carried !== undefined;
  return severityOf(event) !== 'noise';
}
