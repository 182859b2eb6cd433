// A bar for the keys that a node owns. The part that exceeds its limit is red.
import type { KeyLoad } from '../scene/key-load';

interface LoadBarProps extends KeyLoad {
  readonly colour: string;
}

/** The share of all keys that fills the bar. It is fixed, so that a bar changes only if its node's keys do. */
const FULL_SHARE = 0.5;

export function LoadBar({ keys, limit, total, colour }: LoadBarProps) {
  const full = Math.max(FULL_SHARE * total, limit);
  const percent = Math.min(100, (100 * keys) / full);
  const limitPercent = (100 * limit) / full;

  return (
    <div aria-hidden className="relative m-[0.25em] h-[1.2em] shrink-0 forced-color-adjust-none *:absolute *:inset-y-0">
      <span className="bg-bad" style={{ left: `${limitPercent}%`, right: `${100 - percent}%` }} />
      <span className="bg-raised outline outline-line-strong" style={{ width: `${limitPercent}%` }} />
      <span data-keys={keys} style={{ width: `${Math.min(percent, limitPercent)}%`, background: colour }} />
    </div>
  );
}
