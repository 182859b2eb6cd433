// Draws the path of a suspicion as connected steps. A step that has happened links to its time.
import { useUiStore } from '../../state/ui-store';
import type { PathStep } from './suspicion-path';

const TONES = {
  warn: { text: 'text-warn', border: 'border-warn', fill: 'bg-warn' },
  bad: { text: 'text-bad', border: 'border-bad', fill: 'bg-bad' },
  ok: { text: 'text-ok', border: 'border-ok', fill: 'bg-ok' },
};
const STATE_WORDS = { done: 'done', active: 'in progress', skipped: 'skipped', ahead: 'not reached' };

interface SuspicionStepsProps {
  readonly steps: readonly PathStep[];
  /** `large` is a list that fills the stage. */
  readonly look: 'row' | 'list' | 'large';
}

const LOOKS = {
  row: 'grid min-h-[4.25rem] grid-cols-5 text-xs',
  list: 'text-xs',
  large: 'mx-auto grid grow py-3 text-base @2xl:text-2xl',
};

export function SuspicionSteps({ steps, look }: SuspicionStepsProps) {
  const isRow = look === 'row';
  return (
    <ol aria-label="Steps of the suspicion" className={LOOKS[look]}>
      {steps.map(({ title, caption, state, tone, at }, i) => {
        const { text, border, fill } = TONES[tone];
        const isReached = state === 'done' || state === 'active';
        const Step = at === undefined ? 'div' : 'button';
        return (
          <li key={title} data-step={state} className="flex flex-col">
            <Step
              {...(at !== undefined && {
                type: 'button',
                title: 'Go to this moment',
                onClick: () => useUiStore.getState().goTo({ at }),
              })}
              className={`flex w-full rounded-md text-left ${isRow ? 'flex-col' : 'items-center gap-[0.67em] py-0.5'} ${at === undefined ? '' : 'hover:bg-raised'}`}
            >
              <span className={`flex items-center ${isRow ? 'my-1 w-full' : ''}`}>
                <span
                  className={`size-[1em] shrink-0 rounded-full border-2 ${isReached ? border : 'border-line-strong'} ${state === 'done' ? fill : ''} ${state === 'skipped' ? 'border-dotted' : ''}`}
                />
                {isRow && i < steps.length - 1 && (
                  <span className={`mx-1 h-0.5 flex-1 ${state === 'done' ? fill : 'bg-line'}`} />
                )}
              </span>
              <span
                className={`shrink-0 font-semibold ${isRow ? '' : 'w-[7.33em]'} ${isReached ? text : 'text-ink-2'}`}
              >
                {title}
                <span className="sr-only"> ({STATE_WORDS[state]}) </span>
              </span>
              <span className="pr-1.5 leading-tight text-ink-2 wrap-anywhere">{caption}</span>
            </Step>
            {look === 'large' && i < steps.length - 1 && (
              <span
                className={`ml-[0.5em] w-1 grow -translate-x-1/2 ${steps[i + 1]?.state === 'done' ? fill : 'bg-line'}`}
              />
            )}
          </li>
        );
      })}
    </ol>
  );
}
