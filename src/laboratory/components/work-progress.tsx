// The progress of long work with its Cancel, and the question that precedes very long work.
import type { ReactNode } from 'react';
import { useAnnouncement } from '../announcer/announcer';
import { ignoreDoubleClick } from '../browser/single-click';
import { Button } from './button';

interface WorkProgressProps {
  readonly label: string;
  /** From 0 to 1. At 0 the bar pulses, so that it does not look stuck. */
  readonly done: number;
  /** Replaces the bar until the user starts the work. */
  readonly question?: { readonly warning: string; readonly start: () => void } | undefined;
  readonly onCancel?: (() => void) | undefined;
  /** The visible text. Default: the label. */
  readonly children?: ReactNode;
}

export function WorkProgress({ label, done, question, onCancel, children = label }: WorkProgressProps) {
  useAnnouncement(question?.warning, 'notice');

  return (
    <div className={`flex min-w-0 flex-1 items-center gap-3 ${question ? 'flex-wrap' : ''}`}>
      <p className={question ? 'grow basis-112 font-medium' : 'min-w-0 truncate tabular-nums'}>
        {question?.warning ?? children}
      </p>
      {question ? (
        <Button onClick={question.start}>Start anyway</Button>
      ) : (
        <progress aria-label={label} value={done || undefined} className="h-1.5 w-16 min-w-16 flex-1 accent-accent" />
      )}
      {onCancel && <Button onClick={ignoreDoubleClick(onCancel)}>Cancel</Button>}
    </div>
  );
}
