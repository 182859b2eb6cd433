// A lesson step that poses a generated problem. Each try has the numbers of the next seed.
import { getProblemVersion } from '../problems/kinds/index';
import { check, type Problem } from '../problems/problem';
import type { LessonProblem } from './lesson-schema';

/** `round` counts the tries from 0. Throws LabError `bad-problem` or `bad-config`. */
export function lessonProblem(posed: LessonProblem, round: number): Problem {
  const { seeds, numbers } = posed;
  const kind = getProblemVersion(posed.kind, posed.version);
  const seed = seeds[round % seeds.length] ?? 1;
  if (numbers === undefined) return kind.generated(seed, posed);
  const unknown = Object.keys(numbers).find((given) => !kind.fields.some((field) => field.name === given));
  check(unknown === undefined, `“${kind.title}” has no number '${unknown}'`);
  return kind.fromTexts({ ...kind.textsOf(seed), ...numbers }, posed);
}
