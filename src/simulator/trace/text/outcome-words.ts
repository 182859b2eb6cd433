// The short words for how a request ended, so that every view uses the same ones.
import type { Outcome } from '../events/event';

/** `label` stands alone. `verb` follows "the put". */
export const OUTCOME_WORDS = {
  ok: { label: 'ok', verb: 'succeeds' },
  failed: { label: 'failed', verb: 'fails' },
  unknown: { label: 'outcome unknown', verb: 'has an unknown outcome' },
} as const satisfies Record<Outcome, object>;
