// Names the marks of the traffic plot.
import { truncateMiddle } from '../../base/text/truncate';
import { kindOfMark } from '../../trace/traffic/outcomes';
import type { MarkKind, TrafficMark } from '../../trace/views/views';
import { durationText } from './numbers';

export const MARK_NAMES: Readonly<Record<MarkKind, string>> = {
  ok: 'ok',
  siblings: 'siblings',
  stale: 'stale read',
  failed: 'failed',
  lost: 'lost write',
};

const MAX_KEY_CHARACTERS = 24;

/** `get load:22 via n3 · 13 ms · stale read` */
export function markTitle(mark: TrafficMark): string {
  const { op, key, via, latencyUs } = mark;
  const request = `${op} ${truncateMiddle(key, MAX_KEY_CHARACTERS)}${via === 'lab' ? '' : ` via ${via}`}`;
  return `${request} · ${durationText(latencyUs / 1000)} · ${MARK_NAMES[kindOfMark(mark)]}`;
}
