// The error class for expected failures, such as bad input or a failed disk. Each has a stable code and a message.

import type { ErrorCode } from './error-code';
import { describeReason, type Reason, reasonFor } from './reasons';

export class LabError extends Error {
  readonly code: ErrorCode;
  /** Set on errors that can appear in a run's trace. */
  declare readonly reasonData?: Reason;

  constructor(code: ErrorCode, message: string | Reason, options?: { cause?: unknown }) {
    super(typeof message === 'string' ? message : describeReason(message), options);
    this.name = 'LabError';
    this.code = code;
    if (typeof message !== 'string') this.reasonData = message;
  }
}

export const thrownMessage = (thrown: unknown): string => (thrown instanceof Error ? thrown.message : String(thrown));

/** Converts any thrown value to a failure reason for the trace. */
export const thrownReason = (thrown: unknown): Reason =>
  (thrown instanceof LabError && thrown.reasonData) || reasonFor('error', thrownMessage(thrown));

/** Returns the message of the error that `check` throws, or undefined if it throws none. */
export function errorMessageOf(check: () => unknown): string | undefined {
  try {
    check();
    return undefined;
  } catch (thrown) {
    return thrownMessage(thrown);
  }
}

/** Returns undefined if `act` throws a LabError. Any other error is a bug, so it propagates. */
export function tryIgnoringLabError<T>(act: () => T): T | undefined {
  try {
    return act();
  } catch (thrown) {
    if (thrown instanceof LabError) return undefined;
    throw thrown;
  }
}
