// Describes exercises of both kinds, on a cluster and in code, for lists of links.

import { CODING_EXERCISES } from '../../content/coding';
import { EXERCISES } from '../../content/exercises';
import { offeredExerciseName } from '../../content/lessons/former-names';
import { codingRoute, exerciseRoute } from '../state/routes';

const OFFERED = EXERCISES.filter(({ name }) => offeredExerciseName(name) === name);

/** `par` is the target number of commands. Coding exercises have none. */
export const EXERCISE_LINKS = [
  ...OFFERED.map(({ name, title, line, par }) => ({ name, title, line, par, href: exerciseRoute(name) })),
  ...CODING_EXERCISES.map(({ name, title, line }) => ({ name, title, line, par: undefined, href: codingRoute(name) })),
];

export const exerciseLinks = (names: readonly string[]) =>
  names.flatMap((name) => EXERCISE_LINKS.filter((link) => link.name === name));
