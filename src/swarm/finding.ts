// A violation found by the swarm, with the time at which it occurred.
import { rulesText } from '../checks/check-registry';

export interface Finding {
  /** The check that found the violation. */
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
