// What orders a version among the others: its vector clock or, under last-write-wins, its timestamp.

import { clockText } from '#laboratory/format/numbers.ts';
import { vectorClockText } from '#laboratory/format/values.ts';
import { hasMisleadingClockOrder } from '#laboratory/selectors/clock-order.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { type Counters, countersText } from '../../common/clock-counters';

export const MAX_STAMP_NODES = 4;
const MAX_VERSIONS = 40;

type Stamp =
  | { readonly kind: 'timestamp'; readonly time: string }
  | { readonly kind: 'dotted'; readonly context: string; readonly dot: string }
  | ({ readonly kind: 'clock' } & Counters);

export function stampOf(view: ClusterView, { conflicts }: Settings, key: string, id: string): Stamp | undefined {
  const versions = view.versions.get(key)?.versions;
  const version = versions?.get(id);
  if (versions === undefined || version === undefined) return undefined;

  const { clock, context, dot, writtenMs } = version;
  if (conflicts === 'last-write-wins' && writtenMs !== undefined)
    return { kind: 'timestamp', time: clockText(Math.round(writtenMs * 1000)) };
  if (hasMisleadingClockOrder([...versions.values()].slice(-MAX_VERSIONS)))
    return { kind: 'dotted', context: context.length === 0 ? '' : vectorClockText(context), dot: id };

  return { kind: 'clock', nodes: [...view.nodes.keys()].slice(0, MAX_STAMP_NODES), clock, raised: dot.actor };
}

export function stampText(stamp: Stamp): string {
  if (stamp.kind === 'timestamp') return `timestamp ${stamp.time}`;
  if (stamp.kind === 'dotted') return `context ${stamp.context || 'empty'}, dot ${stamp.dot}`;
  return `vector clock ${countersText(stamp)}`;
}
