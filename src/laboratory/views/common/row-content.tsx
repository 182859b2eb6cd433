// The live part of a mechanism's row: its small drawing and its finding. They take their places in the row's grid.
import type { ReactNode } from 'react';

interface RowContentProps {
  /** One line of about 42 characters at most. */
  readonly finding: string;
  /** Set if the finding reports lost data. */
  readonly isAlarming?: boolean | undefined;
  /** The drawing, in a square of 40 units. */
  readonly children: ReactNode;
}

export function RowContent({ finding, isAlarming, children }: RowContentProps) {
  return (
    <>
      <svg aria-hidden viewBox="0 0 40 40" className="col-start-1 row-span-2 row-start-1 size-[2.85em] self-center">
        {children}
      </svg>
      <span
        data-finding=""
        title={finding}
        className={`col-start-2 row-start-2 self-start truncate ${isAlarming ? 'font-medium text-bad' : ''}`}
      >
        {finding}
      </span>
    </>
  );
}
