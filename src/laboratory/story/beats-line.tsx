// A story line for a fault or a finding, and the parts that it shares with a request's line.

import { type ReactNode, useState } from 'react';
import type { Beat } from '#simulator/trace/story/beat.ts';
import { ignoreDoubleClick } from '../browser/single-click';
import { useActions } from '../context/lab-context';
import { clockText } from '../format/numbers';
import { lineTitle } from './line-titles';
import type { ShownLine } from './story-model';

export const LINE_CLASS =
  'group/line rounded-lg data-current:bg-accent-soft data-later:text-ink-2 not-data-current:has-[>[aria-expanded=true]]:bg-raised';
export const NOTE_CLASS = 'pr-2 pb-2 pl-6 text-xs leading-[1.4] text-ink-2 wrap-anywhere';

interface BeatsLineProps {
  readonly line: ShownLine;
  /** The id of the caption's beat, if it is on this line. */
  readonly currentId: number | undefined;
}

export function BeatsLine({ line: { beats, steps, mark, isLater }, currentId }: BeatsLineProps) {
  const [isOpen, setOpen] = useState(false);
  const { goToBeat } = useActions();
  // A single step would only repeat the title.
  const onlyStep = steps.length > 1 ? undefined : (steps[0] ?? beats[0]);
  const title = lineTitle(beats);
  const note = beats.find(({ id }) => id === currentId)?.detail;

  return (
    <li
      data-current={currentId === undefined ? undefined : ''}
      data-later={isLater ? '' : undefined}
      className={LINE_CLASS}
    >
      <LineHeading
        mark={mark}
        isOpen={onlyStep ? undefined : isOpen}
        onClick={() => (onlyStep ? goToBeat(onlyStep) : setOpen(!isOpen))}
      >
        <span className="truncate" title={beats.length === 1 ? beats[0]?.text : title}>
          {title}
        </span>
      </LineHeading>
      {isOpen ? <StepList steps={steps} currentId={currentId} /> : note && <p className={NOTE_CLASS}>{note}</p>}
    </li>
  );
}

interface LineHeadingProps {
  readonly mark: string;
  /** Undefined for a line that does not unfold. */
  readonly isOpen: boolean | undefined;
  readonly onClick: () => void;
  readonly children: ReactNode;
}

export function LineHeading({ mark, isOpen, onClick, children }: LineHeadingProps) {
  return (
    <button
      type="button"
      aria-expanded={isOpen}
      onClick={ignoreDoubleClick(onClick)}
      className="flex min-h-7 w-full items-center gap-2 rounded-lg px-2 text-left -outline-offset-2 group-data-current/line:font-semibold hover:bg-ink/5"
    >
      <span
        data-line-mark=""
        className="size-2 shrink-0 rounded-full forced-color-adjust-none group-data-later/line:opacity-40"
        style={{ background: mark }}
      />
      {children}
    </button>
  );
}

/** Every step of an opened line, as a link to its moment. */
export function StepList({
  steps,
  currentId,
}: {
  readonly steps: readonly Beat[];
  readonly currentId: number | undefined;
}) {
  const { goToBeat } = useActions();

  return (
    <div className="pb-1.5 pl-[0.6875rem] empty:hidden">
      {steps.map((step) => (
        <button
          key={step.id}
          type="button"
          data-beat={step.kind}
          aria-current={step.id === currentId ? 'step' : undefined}
          title={`Go to ${clockText(step.at)}`}
          onClick={ignoreDoubleClick(() => goToBeat(step))}
          className="block min-h-6 w-full border-l-2 border-ink/10 py-1 pr-2 pl-[0.6875rem] text-left text-xs text-ink-2 -outline-offset-2 wrap-anywhere hover:text-ink hover:underline aria-[current]:border-accent aria-[current]:text-ink"
        >
          {step.text}
          {step.kind === 'traffic-period' && step.detail && ` ${step.detail}`}
        </button>
      ))}
    </div>
  );
}
