// How the page cancels long work, such as a replay, and follows its progress.

export interface WorkControl {
  readonly signal: AbortSignal;
  /** Resolves when the user has accepted the warning. */
  readonly confirm: (warning: string) => Promise<void>;
  /** Receives the share that is done, from 0 to 1. For long work, `reached` gives the lab time in words. */
  readonly report: (done: number, reached?: string) => void;
}
