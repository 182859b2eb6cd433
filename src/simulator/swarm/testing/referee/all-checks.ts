// The check of every kind of statement. The compiler rejects a kind that has none.
import type { CheckReason } from '#simulator/checks/trace-model/check-reasons.ts';
import type { SummaryStatement } from '#simulator/lab/guarantees/summary-statements.ts';
import type { Anomaly } from '#simulator/trace/story/anomaly-text.ts';
import type { Statement } from '#simulator/trace/story/statements/statement.ts';
import { MEMBERSHIP_CHECKS, RING_CHECKS } from './cluster-checks';
import { COUNTED_CHECKS } from './counted-checks';
import { FATE_CHECKS } from './fate-checks';
import { FAULT_CHECKS, STORAGE_CHECKS } from './fault-checks';
import type { Checks } from './moment';
import { OPERATOR_CHECKS } from './operator-checks';
import { REPAIR_CHECKS } from './repair-checks';
import { REASON_CHECKS, SUMMARY_CHECKS } from './report-checks';
import { REQUEST_CHECKS } from './request-checks';
import { labelClaims, RESPONSE_CHECKS } from './response-checks';
import { TRAFFIC_CHECKS } from './traffic-checks';
import { answerClaims, type DiagnosedAnswer } from './why-checks';

/** An answer to "why?", and the label on a request's line in the Story. */
type Shown =
  | ({ readonly kind: 'why' } & DiagnosedAnswer)
  | { readonly kind: 'label'; readonly is: Anomaly['kind']; readonly label: string };

export type Said = Statement | CheckReason | SummaryStatement | Shown;

export const CHECKS: Checks<Said> = {
  ...REQUEST_CHECKS,
  ...RESPONSE_CHECKS,
  ...FAULT_CHECKS,
  ...STORAGE_CHECKS,
  ...FATE_CHECKS,
  ...OPERATOR_CHECKS,
  ...REPAIR_CHECKS,
  ...MEMBERSHIP_CHECKS,
  ...RING_CHECKS,
  ...TRAFFIC_CHECKS,
  ...REASON_CHECKS,
  ...SUMMARY_CHECKS,
  ...COUNTED_CHECKS,
  why: answerClaims,
  label: labelClaims,
};

export const STATEMENT_KINDS: readonly string[] = Object.keys(CHECKS);
