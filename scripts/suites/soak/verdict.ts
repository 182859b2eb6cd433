// Decides whether the guarantees held in a soak test.
import { failedVerdicts, requiredVerdicts } from '#simulator/checks/check-registry.ts';
import { GUARANTEE_CHECKS, type GuaranteeState } from '#simulator/checks/guarantee-status.ts';
import { runFromTrace } from '#simulator/checks/trace-model/run.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';

/** These are not violations. But a soak test destroys no data and waits for repair, so it must reach a verdict. */
const UNEXPECTED_STATES: readonly GuaranteeState['state'][] = ['lost', 'not-yet', 'undecided', 'not-checked'];

/**
 * Returns the failure messages. A violation is what fails `--check`, so a finding that a stated exception covers is
 * not one. `guarantees` are the states of the guarantees after `events`.
 */
export function guaranteeFailures(events: readonly LabEvent[], guarantees: readonly GuaranteeState[]): string[] {
  const violated = failedVerdicts(requiredVerdicts(runFromTrace(events), GUARANTEE_CHECKS));
  const unexpected = guarantees.filter(({ state }) => UNEXPECTED_STATES.includes(state));

  return [
    ...violated.map(({ check, violations }) => `${check}: ${violations[0]?.message}`),
    ...unexpected.map(({ name, state, because }) => `${name}: ${because ?? state}`),
  ];
}
