// Drives counterexample minimisation for the page and the CLI, with progress, a time budget and cancellation.
import { countOf } from '#base/text/count-of.ts';

export interface Counterexample {
  /** Diagram rows of the operations, in ascending order. */
  readonly rows: readonly number[];
  readonly operations: number;
  /** True once the conflicting operations are known. Until then, `rows` marks only the first invalid operation. */
  readonly isConflict: boolean;
}

export interface Minimisation extends Counterexample {
  readonly state: 'running' | 'finished' | 'cancelled' | 'out-of-time';
  readonly attempts: number;
}

interface MinimisationOptions {
  readonly signal: AbortSignal;
  readonly budgetSeconds: number;
  readonly onProgress: (progress: Minimisation) => void;
}

export const DEFAULT_BUDGET_SECONDS = 10;

/** Returns the smallest counterexample found. `step` must yield to the event loop, and return undefined at the end. */
export async function runMinimisation(
  step: () => Promise<Counterexample | undefined>,
  { signal, budgetSeconds, onProgress }: MinimisationOptions,
): Promise<Minimisation> {
  const deadline = budgetSeconds === 0 ? AbortSignal.abort() : AbortSignal.timeout(budgetSeconds * 1000);
  let progress: Minimisation = { rows: [], operations: 0, isConflict: false, state: 'running', attempts: 0 };
  for (let next = await step(); next !== undefined; next = await step()) {
    progress = { ...next, state: 'running', attempts: progress.attempts + 1 };
    if (signal.aborted || deadline.aborted) return { ...progress, state: signal.aborted ? 'cancelled' : 'out-of-time' };
    onProgress(progress);
  }
  return { ...progress, state: 'finished' };
}

const STOP_REASONS = {
  finished: '',
  cancelled: 'Minimisation was cancelled. ',
  'out-of-time': 'Minimisation ran out of time. ',
} as const;

export function describeMinimisation({ state, attempts, operations, isConflict }: Minimisation): string {
  const size = countOf(operations, 'operation');
  if (state === 'running')
    return `Minimising the counterexample: attempt ${attempts}${isConflict ? `, ${size} left` : ''}…`;
  return (
    STOP_REASONS[state] +
    (isConflict ? `The counterexample has ${size}.` : 'Only the first invalid operation is marked.')
  );
}
