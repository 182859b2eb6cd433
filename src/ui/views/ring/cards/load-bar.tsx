// A bar for the keys that a node owns. The part that exceeds its limit is red.
import type { KeyLoad } from '../scene/key-load';

interface LoadBarProps extends KeyLoad {
  readonly colour: string;
}

/** The limit's position along the bar. */
const LIMIT_PERCENT = 65;

export function LoadBar({ keys, limit, colour }: LoadBarProps) {
  const percent = Math.min(100, (LIMIT_PERCENT * keys) / limit);

  return (
    <div aria-hidden className="relative m-[0.25em] h-[1.2em] shrink-0 forced-color-adjust-none *:absolute *:inset-y-0">
      <span className="bg-bad" style={{ left: `${LIMIT_PERCENT}%`, right: `${100 - percent}%` }} />
      <span className="bg-raised outline outline-line-strong" style={{ width: `${LIMIT_PERCENT}%` }} />
      <span style={{ width: `${Math.min(percent, LIMIT_PERCENT)}%`, background: colour }} />
    </div>
  );
}
