// All exercises, in course order. To add one, define it in this folder and list it here.
import { LabError } from '#base/lab-error.ts';
import { didYouMean } from '#base/text/did-you-mean.ts';
import type { Exercise } from '../../exercises/exercise';
import { FIND_THE_LIAR } from './clock-skew';
import { EXPLOSION, FALSE_ALARM, LOST_BY_THE_CLOCK } from './clocks';
import { BACK_TO_ONE, KEEP_WRITING, SAVE_THE_CART, TWO_TRUTHS } from './conflicts';
import { BRING_IT_HOME, CRASH_RECOVERY, LIVING_DEAD, ZOMBIE } from './failures';
import { ISOLATED_DATACENTERS, READ_QUORUMS, READ_THE_PAST, REFUSED, STALE_READS, STRICT_AND_STALE } from './reads';
import { ANY_ONE_MAY_DIE, CHEAP_RESCUE, EVEN_LOAD, READ_YOUR_OWN } from './tuning';

export const EXERCISES: readonly Exercise[] = [
  TWO_TRUTHS,
  BACK_TO_ONE,
  STALE_READS,
  READ_THE_PAST,
  BRING_IT_HOME,
  REFUSED,
  STRICT_AND_STALE,
  LIVING_DEAD,
  KEEP_WRITING,
  READ_QUORUMS,
  ISOLATED_DATACENTERS,
  LOST_BY_THE_CLOCK,
  EXPLOSION,
  FALSE_ALARM,
  ZOMBIE,
  EVEN_LOAD,
  ANY_ONE_MAY_DIE,
  READ_YOUR_OWN,
  CHEAP_RESCUE,
  SAVE_THE_CART,
  FIND_THE_LIAR,
  CRASH_RECOVERY,
];

/** Throws LabError `no-such-exercise` if no built-in exercise has this name. */
export function getExercise(name: string): Exercise {
  const exercise = EXERCISES.find((each) => each.name === name);
  if (exercise !== undefined) return exercise;
  const names = EXERCISES.map((each) => each.name);
  throw new LabError('no-such-exercise', `There is no exercise '${name}'${didYouMean(name, names)}.`);
}
