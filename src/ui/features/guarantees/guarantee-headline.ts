// Chooses the one thing that the guarantees indicator says.
import type { GuaranteeState } from '../../../checks/guarantee-status';

interface Headline {
  readonly state: GuaranteeState['state'];
  readonly text: string;
}

export function guaranteeHeadline(guarantees: readonly GuaranteeState[]): Headline {
  const first = (wanted: Headline['state']) => guarantees.find(({ state }) => state === wanted)?.name;
  const [broken, undecided, holds] = [first('broken'), first('undecided'), first('holds')];
  if (broken !== undefined) return { state: 'broken', text: `Violated: ${broken}` };
  if (first('lost') !== undefined) return { state: 'lost', text: 'Acknowledged data lost' };
  if (first('not-yet') !== undefined) return { state: 'not-yet', text: 'Replicas differ' };
  if (undecided !== undefined) return { state: 'undecided', text: `Inconclusive: ${undecided}` };
  if (holds === undefined) return { state: 'not-checked', text: 'Guarantees not checked' };
  return {
    state: 'holds',
    text: first('not-checked') === undefined ? 'All guarantees hold' : 'Checked guarantees hold',
  };
}
