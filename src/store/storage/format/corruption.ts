// The error for stored bytes that differ from what was written.

import { LabError } from '#base/lab-error.ts';
import { describeReason, type Reason, type ReasonArgs, type ReasonCode, reasonFor } from '#base/reasons.ts';

/** The code of every CorruptionError, which identifies it across threads. */
export const CORRUPT = 'corrupt';

export class CorruptionError extends LabError {
  /** The table in which a range read found the corruption. */
  table: number | undefined;

  /** What is wrong, worded to follow `where` in a sentence. */
  readonly detail: string;

  constructor(
    /** The file, and the block or record in it. This text is part of the trace hash, so do not reword it. */
    readonly where: string,
    readonly fault: Reason,
  ) {
    super(CORRUPT, reasonFor('corrupt', reasonFor('damage', where, fault)));
    this.detail = describeReason(fault);
  }

  toEvent() {
    return { kind: 'CorruptionFound', where: this.where, detail: this.detail, reasonData: this.fault } as const;
  }
}

export const corruptionError = <Code extends ReasonCode>(
  where: string,
  code: Code,
  ...args: ReasonArgs<Code>
): CorruptionError => new CorruptionError(where, reasonFor(code, ...args));
