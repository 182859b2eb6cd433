// Chooses the one thing that the guarantees indicator says.
import type { GuaranteeState } from '../../../../checks/guarantee-status';
import type { WriteFate } from '../../../../trace/facts/write-fate';
import { countText } from '../../../format/numbers';

interface Headline {
  readonly state: GuaranteeState['state'];
  readonly text: string;
}

/**
 * A loss is named whether or not the settings guarantee anything against it. Under traffic the checks lag and replicas
 * agree only for moments, so the headline leaves the figures to the Traffic view.
 */
export function guaranteeHeadline(
  guarantees: readonly GuaranteeState[],
  losses: readonly WriteFate[],
  hasTraffic = false,
): Headline {
  const first = (wanted: Headline['state']) => guarantees.find(({ state }) => state === wanted)?.name;
  const broken = first('broken');
  const undecided = first('undecided');
  if (losses.length > 0) {
    const fate = losses.every(({ kind }) => kind === 'discarded') ? 'discarded' : 'lost';
    const writes = hasTraffic ? 'Acknowledged writes' : countText(losses.length, 'acknowledged write');
    return { state: broken ? 'broken' : 'lost', text: `${writes} ${fate}` };
  }
  if (broken !== undefined) return { state: 'broken', text: `Violated: ${broken}` };
  if (first('lost') !== undefined) return { state: 'lost', text: 'Acknowledged data was lost' };
  if (!hasTraffic && first('not-yet') !== undefined) return { state: 'not-yet', text: 'Replicas differ' };
  if (first('exempt') !== undefined) return { state: 'exempt', text: 'A guarantee did not apply' };
  if (undecided !== undefined) return { state: 'undecided', text: `Inconclusive: ${undecided}` };
  if (first('holds') === undefined) return { state: 'not-checked', text: 'Guarantees not checked' };
  if (hasTraffic) return { state: 'holds', text: 'No write lost' };
  return {
    state: 'holds',
    text: first('not-checked') === undefined ? 'All guarantees hold' : 'Checked guarantees hold',
  };
}
