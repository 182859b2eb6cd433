// Lets the user accept, follow and cancel work that may take long, such as playing a script.
import { meterLabTime } from '#base/time-meter.ts';
import { labTimeReachedText, longWorkWarning, type Work } from './replay-work';

/** The user's hold on work that may take long. */
export interface WorkControl {
  readonly signal: AbortSignal;
  /** Resolves when the user has accepted the warning. */
  readonly confirm: (warning: string) => Promise<void>;
  /** Receives the share that is done, from 0 to 1. For long work, `reached` gives the lab time in words. */
  readonly report: (done: number, reached?: string) => void;
}

/** The part of a `WorkControl` that a worker gets. */
export type Watchers = [confirm?: WorkControl['confirm'] | undefined, report?: WorkControl['report'] | undefined];

const PROGRESS_STEP = 0.04;

/** Asks before long work, and reports the progress of `play`. `what` is a noun, such as "script". */
export async function watched<Result>(
  what: string,
  work: Work,
  [confirm, report]: Watchers,
  play: () => Promise<Result>,
): Promise<Result> {
  const warning = longWorkWarning(what, work);
  if (warning !== undefined) await confirm?.(warning);

  let reported: { done: number; reached?: string | undefined } = { done: 0 };
  const stop = meterLabTime((ms) => {
    const done = ms / work.labMs;
    const reached = warning && labTimeReachedText(ms, work.labMs);
    if ((done < reported.done + PROGRESS_STEP && reached === reported.reached) || done > 1) return;
    reported = { done, reached };
    report?.(done, reached);
  });
  return play().finally(stop);
}
