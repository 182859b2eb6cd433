// Describes load events.
import { joinWithAnd } from '#base/text/format-list.ts';
import type { LoadEvent } from '../../cluster/wire/lab-event';
import type { EventOf, LoadPlan } from '../events/event';
import { type Descriptions, quorumOptionsText } from './shared-text';
import { countText, timeSpanText } from './units';

/** Describes a load: `100 clients for 10 s`, `500 operations per second for 2 min`. */
export function describeLoadPlan(plan: LoadPlan): string {
  const { clients, perSecond, durationMs, quorum, untilStopped, timeoutMs, retries } = plan;
  const pace = clients === undefined ? `${perSecond} operations per second` : countText(clients, 'client');
  const duration = untilStopped ? 'until stopped' : `for ${timeSpanText(durationMs * 1000)}`;
  const timeout = timeoutMs === undefined ? '' : `, timeout ${timeSpanText(timeoutMs * 1000)}`;
  const attempts = retries === undefined ? '' : `, up to ${retries + 1} attempts`;
  const place = plan.dc === undefined ? '' : ` in ${joinWithAnd(plan.dc)}`;
  return `${pace}${place} ${duration}${quorumOptionsText(quorum)}${timeout}${attempts}`;
}

export const LOAD_DESCRIPTIONS: Descriptions<LoadEvent> = {
  LoadStarted: (event) =>
    `${event.load} begins: ${describeLoadPlan(event)}, ${Math.round(event.reads * 100)} % reads, ${countText(event.keys, 'key')}${samplingText(event)}`,
  LoadCounted: (event) =>
    `${event.load}: ${outcomeCountsText(event)} in the last ${timeSpanText(event.at - event.from)}`,
  LoadStalled: (event) =>
    `${event.load}: ${countText(event.unanswered, 'request')} via ${event.via} without a response`,
  RequestStalled: (event) => `${event.op ?? 'request'} ${event.request} is due, but ${event.via} is ${event.because}`,
  ClientFailedOver: (event) =>
    `the datacenter of ${event.home} is down, so ${event.op} ${event.request} travels ${timeSpanText(event.oneWayUs)} to ${event.via}`,
  ClientTimedOut: (event) =>
    `the client of ${event.op} ${event.request} gives up after ${timeSpanText(event.afterMs * 1000)} without a response from ${event.via}`,
  LoadStopped: (event) => `${event.load} is stopped: its clients send no new requests`,
  LoadEnded: (event) => `${event.load} has ended: all of its requests have finished`,
};

/** Returns a suffix that says how many of the load's requests are traced, or '' if all are. */
function samplingText({ trace }: Pick<LoadPlan, 'trace'>): string {
  if (trace === 'all') return '';
  return trace === 'counts' ? '; metrics only' : `; one request in ${trace} is traced, the rest are metrics only`;
}

function outcomeCountsText({ nodes }: EventOf<'LoadCounted'>): string {
  const totalOverNodes = (field: 'ok' | 'refused' | 'unknown' | 'lost'): number =>
    nodes.reduce((total, count) => total + count[field], 0);
  const others = (['refused', 'unknown', 'lost'] as const).flatMap((field) =>
    totalOverNodes(field) === 0 ? [] : `${totalOverNodes(field)} ${field}`,
  );
  return [`${countText(totalOverNodes('ok'), 'request')} ok`, ...others].join(', ');
}
