// Grades an attempt over many seeds, because success on one seed may be luck.
import { loadMergeCompiler } from '#simulator/cluster/node/custom-function/load.ts';
import type { GoalResult } from '../exercises/exercise';
import { checkGoalWithSeed, type StudentWork } from './attempt';

export const GRADED_SEEDS = 40;
const MIN_PASSING_SEEDS = 38;

/** The first seed on which the same commands do not reach the goal, and why. */
export interface Miss {
  readonly seed: number;
  readonly finding: GoalResult;
}

export interface Grade {
  readonly held: number;
  readonly tried: number;
  readonly miss: Miss | undefined;
}

export const isPassed = ({ held }: Pick<Grade, 'held'>): boolean => held >= MIN_PASSING_SEEDS;

/** Whether the attempt can still pass, assuming that it succeeds on all remaining seeds. */
export const canStillPass = ({ held, tried }: Grade): boolean => tried - held <= GRADED_SEEDS - MIN_PASSING_SEEDS;

/** Loads the sandbox that runs merge functions. Await this before grading. */
export const prepareGrading = async (): Promise<void> => {
  await loadMergeCompiler();
};

/** Yields the grade so far after each seed, so the caller can report progress or stop. Call `prepareGrading` first. */
export function* gradeAcrossSeeds(work: StudentWork): Generator<Grade, Grade> {
  let now: Grade = { held: 0, tried: 0, miss: undefined };
  while (now.tried < GRADED_SEEDS) {
    const seed = now.tried + 1;
    const finding = checkGoalWithSeed(work, seed);
    now = {
      held: now.held + (finding.holds ? 1 : 0),
      tried: seed,
      miss: now.miss ?? (finding.holds ? undefined : { seed, finding }),
    };
    yield now;
  }
  return now;
}
