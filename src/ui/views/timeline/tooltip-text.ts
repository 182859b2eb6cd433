// Tooltip text for timeline items.

import type { Downtime } from '../../../trace/log/fault-history';
import type { Arrow, Span } from '../../../trace/log/timeline-tracks';
import { shortKey } from '../../../trace/text/short-value';
import { clockText, durationText } from '../../format/numbers';
import { describeMessage } from '../common/message-text';
import { cutText } from './cut-intervals';
import type { TimelineTarget } from './timeline-hits';

const DOWNTIME_LABELS: Partial<Record<Downtime['why'], string>> = {
  paused: 'paused',
  full: 'read-only (disk full)',
  rebuilding: 'rebuilding lost data',
  crashed: 'crashed',
};

export function timelineTooltipText(target: TimelineTarget, keys: Iterable<string>): string {
  switch (target.kind) {
    case 'arrow':
      return describeMessageArrow(target.drawn.arrow, keys);
    case 'span':
      return describeRequestBar(target.span, keys);
    case 'downtime': {
      const { node, from, to, why } = target.downtime;
      if (why === 'left') return `${node} left the cluster at ${clockText(from)}`;
      const what = DOWNTIME_LABELS[why] ?? 'down';
      return to === undefined
        ? `${node} ${what} since ${clockText(from)}`
        : `${node} ${what} for ${durationText((to - from) / 1000)}`;
    }
    case 'cut':
      return `${cutText(target.stretch.links)} from ${clockText(target.stretch.from)}`;
  }
}

function describeMessageArrow(arrow: Arrow, keys: Iterable<string>): string {
  const end =
    arrow.endedAt === undefined ? undefined : ({ at: arrow.endedAt, how: arrow.lost ?? 'delivered' } as const);
  return describeMessage({ ...arrow, end, copy: arrow.id.endsWith("'") }, keys);
}

function describeRequestBar({ op, key, node, from, to, outcome }: Span, keys: Iterable<string>): string {
  const name = shortKey(key, keys, 28).text;
  const where = node === 'lab' ? 'no live node' : node;
  return `${op} ${name} at ${where} · ${outcome}${to === undefined ? '' : ` · ${durationText((to - from) / 1000)}`}`;
}
