// Exports a trace for Perfetto and chrome://tracing. Nodes are processes, requests are slices on their entry node,
// messages are flows and faults are instant events. Timestamps are lab time in µs.

import { getOrInsert } from '#base/collections.ts';
import type { LabEvent } from '../../trace/events/event';
import { classOf } from '../../trace/events/event-class';
import { responsePreviews, type TracedRequest } from '../../trace/events/traced-requests';
import { collectOperations } from '../../trace/projections/client-operations';
import { describeEvent } from '../../trace/text/describe-event';
import { MESSAGE_NAMES } from '../../trace/text/message-names';

/** An entry of the Trace Event Format. */
interface Entry {
  readonly ph: string;
  readonly pid: number;
  readonly name: string;
  readonly ts?: number;
  readonly [field: string]: unknown;
}

const MAIN_THREAD = 1;

export function exportPerfetto(events: readonly LabEvent[]): string {
  const numbers = new Map<string, number>();
  const pidOf = (node: string): number => getOrInsert(numbers, node, () => numbers.size + 1);
  const end = events.at(-1)?.at ?? 0;
  const slices = collectOperations(events).flatMap((traced) => requestSlice(traced, pidOf(traced.received.node), end));
  const others = [
    ...events.flatMap((event) => faultEntries(event, pidOf(event.node))),
    ...messageEntries(events, pidOf),
  ];
  const names = [...numbers].map(
    ([node, pid]): Entry => ({ ph: 'M', pid, name: 'process_name', args: { name: node } }),
  );
  return JSON.stringify({ displayTimeUnit: 'ms', traceEvents: [...names, ...slices, ...others] });
}

/** Returns the slice for a request. Each request gets its own track, because the requests of a node may overlap. */
function requestSlice(traced: TracedRequest, pid: number, end: number): readonly Entry[] {
  const { received, answered } = traced;
  const { request, op, key, client, value, at } = received;
  const shared = { pid, tid: MAIN_THREAD, cat: 'request', id: request, name: `${op} ${key}` };
  const response = {
    outcome: answered?.outcome ?? 'running',
    reason: answered?.reason,
    values: responsePreviews(traced),
  };
  return [
    { ...shared, ph: 'b', ts: at, args: { request, client, value: value?.preview } },
    { ...shared, ph: 'e', ts: answered?.at ?? end, args: response },
  ];
}

/** Returns a slice for each send and delivery, and a flow for each delivery. A duplicated message has several flows. */
function messageEntries(events: readonly LabEvent[], pidOf: (node: string) => number): readonly Entry[] {
  const sends = new Map<string, Entry>();
  const threads = new Map<string, number>();
  const entries: Entry[] = [];
  for (const event of events) {
    if (event.kind !== 'MessageSent' && event.kind !== 'MessageDelivered') continue;
    // Perfetto attaches a flow (arrow) to the slice around it on the same thread, so simultaneous messages need
    // separate threads.
    const moment = `${event.node} ${event.at}`;
    const tid = (threads.get(moment) ?? MAIN_THREAD) + 1;
    threads.set(moment, tid);
    const slice = {
      ph: 'X',
      pid: pidOf(event.node),
      tid,
      ts: event.at,
      cat: 'message',
      name: MESSAGE_NAMES[event.type],
    };
    // The flow id must be a number. Perfetto parses a string id as hexadecimal and drops the flow if that fails.
    const id = entries.push({ ...slice, dur: 1, args: { message: event.id } });
    const send = sends.get(event.id);
    if (event.kind === 'MessageSent') sends.set(event.id, slice);
    else if (send !== undefined) entries.push({ ...send, ph: 's', id }, { ...slice, ph: 'f', bp: 'e', id });
  }
  return entries;
}

function faultEntries(event: LabEvent, pid: number): readonly Entry[] {
  if (classOf(event) !== 'fault') return [];
  return [{ ph: 'i', pid, tid: MAIN_THREAD, ts: event.at, s: 'g', cat: 'fault', name: describeEvent(event) }];
}
