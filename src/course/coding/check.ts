// Checks a student's function on the visible examples, then in seeded fault runs.
import { shrinkFailingList } from '#base/delta-debugging.ts';
import { MAX_FUNCTION_CHARACTERS } from '#store/protocol/settings.ts';
import { describeWrongCall } from './call-text';
import type { CodingExercise } from './coding-exercise';
import { CONSEQUENCES } from './consequence';
import { SEEDS } from './fault-runs';
import { type CheckedCall, type Failure, prepareTrial, type Trial } from './trial';

export interface CodeCheck {
  readonly isPassed: boolean;
  /** The result of each example, in order. The list ends early if a call exceeds a sandbox limit. */
  readonly examples: readonly CheckedCall[];
  /** The smallest failing run found. */
  readonly failure: Failure | undefined;
}

export type CheckStage = 'examples' | 'runs' | 'shrinking';

/**
 * Runs the student's code on the examples and the fault runs. `onProgress` is called before each replay. Rejects with
 * LabError `bad-config` if the source is too long.
 */
export async function checkCode(
  exercise: CodingExercise,
  source: string,
  onProgress: (stage: CheckStage) => void = () => {},
): Promise<CodeCheck> {
  const trial = await prepareTrial(exercise, source);
  onProgress('examples');
  const examples: CheckedCall[] = [];
  for (const { args } of exercise.examples) {
    examples.push(trial.call(args));
    if (examples.at(-1)?.error?.isOverLimit) return { isPassed: false, examples, failure: undefined };
  }
  const canRun = examples.some(({ error }) => error === undefined);
  const failure = canRun ? findSmallestFailure(trial, onProgress) : undefined;
  return { isPassed: failure === undefined && examples.every(({ isCorrect }) => isCorrect), examples, failure };
}

const severity = ({ consequence }: Failure): number => -CONSEQUENCES.indexOf(consequence.kind);

/** Picks the run with the worst consequence and removes every command that is not needed to reproduce it. */
function findSmallestFailure(trial: Trial, onProgress: (stage: CheckStage) => void): Failure | undefined {
  let worst: Failure | undefined;
  for (const seed of SEEDS) {
    onProgress('runs');
    const failure = trial.run(seed);
    if (failure?.call.error?.isOverLimit) return failure; // do not shrink: a run that hits a sandbox limit is slow
    if (failure !== undefined && (worst === undefined || severity(failure) > severity(worst))) worst = failure;
  }
  if (worst === undefined) return undefined;
  let best = worst;
  for (let before: Failure | undefined; before !== best;) {
    before = best;
    shrinkFailingList(best.run.commands, (commands) => {
      onProgress('shrinking');
      const smaller = trial.run(best.run.seed, commands);
      if (smaller === undefined || severity(smaller) < severity(best)) return false;
      best = smaller;
      return true;
    });
  }
  return best;
}

export interface CodeGrade {
  readonly isPassed: boolean;
  /** The number of examples and fault runs that passed before the first failure. */
  readonly passed: number;
  readonly total: number;
  /** Describes the first failure. Empty if the code passed. */
  readonly feedback: string;
}

/** Reaches the same verdict as `checkCode`, but stops at the first failure. */
export async function gradeCode(exercise: CodingExercise, source: string): Promise<CodeGrade> {
  const { examples } = exercise;
  const total = examples.length + SEEDS.length;
  const fail = (passed: number, feedback: string): CodeGrade => ({ isPassed: false, passed, total, feedback });
  if (source.length > MAX_FUNCTION_CHARACTERS)
    return fail(0, `The code is longer than ${MAX_FUNCTION_CHARACTERS} characters.`);
  const trial = await prepareTrial(exercise, source);
  for (const [i, { title, args }] of examples.entries()) {
    const call = trial.call(args);
    if (!call.isCorrect) return fail(i, `Example "${title}": ${describeWrongCall(exercise, call)}`);
  }
  for (const [i, seed] of SEEDS.entries()) {
    const failure = trial.run(seed);
    if (failure === undefined) continue;
    const { kind, text } = failure.consequence;
    return fail(
      examples.length + i,
      `Fault run ${seed}: ${describeWrongCall(exercise, failure.call)} ${kind}: ${text}`,
    );
  }
  return { isPassed: true, passed: total, total, feedback: '' };
}
