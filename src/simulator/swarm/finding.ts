// A violation found by a swarm run.
import { rulesText } from '../checks/check-registry';

export { CHECK_NAMES } from '../checks/check-registry';

export interface Finding {
  readonly check: string;
  /** The violated rules, such as `rule 26`; undefined if no specific rule applies. */
  readonly rules: string | undefined;
  readonly atUs: number;
  readonly message: string;
}

export const newFinding = (check: string, atUs: number, message: string): Finding => ({
  check,
  rules: rulesText(check),
  atUs,
  message,
});
