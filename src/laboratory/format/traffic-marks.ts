// Names the marks of the traffic plot.
import { truncateMiddle } from '#base/text/truncate.ts';
import { kindOfMark } from '#simulator/trace/traffic/outcomes.ts';
import type { MarkKind, TrafficMark } from '#simulator/trace/views/views.ts';
import { durationText } from './numbers';

export const MARK_NAMES: Readonly<Record<MarkKind, string>> = {
  ok: 'ok',
  siblings: 'siblings',
  stale: 'stale read',
  backward: 'went backwards',
  failed: 'failed or unknown',
  unanswered: 'unanswered',
  lost: 'lost write',
};

const MAX_KEY_CHARACTERS = 24;

/** `get load:22 via n3 · 13 ms · stale read` */
export function markTitle(mark: TrafficMark): string {
  const { op = 'request', key, via, attempts, latencyUs, response, isTimedOut } = mark;
  const subject = key === undefined ? op : `${op} ${truncateMiddle(key, MAX_KEY_CHARACTERS)}`;

  const parts = [
    via === 'lab' ? subject : `${subject} via ${via}`,
    response !== 'unanswered' && durationText(latencyUs / 1000),
    attempts > 1 && `${attempts} attempts`,
    isTimedOut ? 'timed out' : MARK_NAMES[kindOfMark(mark)],
  ];
  return parts.filter(Boolean).join(' · ');
}
