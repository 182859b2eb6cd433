// Grades one result file by replaying it. Jobs and their outcomes are plain data, so they can be posted to workers.

import type { LabTime } from '#base/ids.ts';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { randomStream } from '#base/random.ts';
import { formatOf } from '#base/text/parse-file.ts';
import { prepareReplay } from '#simulator/lab/runs/replay-sync.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { gradeCode } from '../coding/check';
import { parseCodeResult } from '../coding/code-result';
import { buildCodingRun } from '../coding/fault-runs';
import { findCodingExercise } from '../content/coding/index';
import { choicesText, type DesignJob, validateDesignTask } from '../design/design-task';
import { limitResultTexts, taskSeeds, verdictText } from '../design/design-verdict';
import { judgeDesign } from '../design/judge-design';
import { buildAttemptRun, checkAttemptLimits, countCommands, passesWithSeed } from './attempt';
import { canStillPass, GRADED_SEEDS, type Grade, gradeAcrossSeeds, isPassed } from './grading';
import { parseResultFile, type Result } from './result-file';
import { commandsFingerprint, timingFingerprint } from './similarity';
import { settingsOf } from './task';

const SAMPLED_SEEDS = 10;
const SEEDS = Array.from({ length: GRADED_SEEDS }, (_, i) => i + 1);

export interface GradingJob {
  /** The text of a result file, or of `designJobText`. */
  readonly text: string;
  /**
   * Determines a random sample of the grading seeds, so students must not be able to predict it. A file that claims a
   * pass is accepted if it passes on that sample. If undefined, all seeds are replayed.
   */
  readonly sampleKey?: string | undefined;
  /** A flag rather than the text's format, which an uploaded file could imitate. */
  readonly isDesign?: boolean;
}

export interface Outcome {
  /** `ungraded`: the worker was stopped, so the verdict is unknown. */
  readonly status: 'solved' | 'failed' | 'ungraded';
  readonly reason: string;
  /** Replaces `reason` in the student's comment: a failed design's broken limits, with their causes. */
  readonly comment?: string | undefined;
  /** A seed whose run shows the failure. */
  readonly seed?: number | undefined;
  /** The lab time in that run which the reason describes. */
  readonly at?: LabTime | undefined;
  /** How many seeds passed, such as `38 of 40`; absent if nothing could be replayed. */
  readonly held?: string;
  readonly claimed?: string;
  /** Details from the result file. Absent if the file is invalid. */
  readonly about?: {
    readonly student: string;
    readonly exercise: string;
    readonly changed?: string;
    readonly commands?: number;
    readonly par?: number;
  };
  readonly timingHash?: string | undefined;
  readonly commandsHash?: string | undefined;
}

/** Returns the outcomes in the order of the jobs. */
export type JobRunner = (jobs: readonly GradingJob[]) => Promise<readonly Outcome[]>;

/** An invalid result file gives a 'failed' outcome instead of throwing. */
export async function gradeJob({ text, sampleKey, isDesign }: GradingJob): Promise<Outcome> {
  if (isDesign) return gradeDesign(JSON.parse(text));

  let grading: Promise<Outcome>;
  try {
    grading =
      formatOf(text) === 'code'
        ? gradeCodeResult(readCodeResult(text))
        : gradeExerciseResult(parseResultFile(text), sampleKey);
  } catch (thrown) {
    return { status: 'failed', reason: thrownMessage(thrown) };
  }
  return await grading;
}

/** The reason gives the design and each of its figures, for a pass too, so that every report can answer an appeal. */
async function gradeDesign({ task, choices }: DesignJob): Promise<Outcome> {
  try {
    const verdict = await judgeDesign(task, choices);
    const seeds = taskSeeds(task, validateDesignTask(task));
    const design = `${choicesText(task, choices)}.`;
    const results = limitResultTexts(verdict, seeds);
    const broken = verdict.limits.flatMap(({ isMet }, i) => {
      const { example, why } = verdict.causes?.[i] ?? {};
      return isMet ? [] : [results[i], example, why?.outcome, why?.opening].filter(Boolean);
    });

    return {
      status: verdict.isPassed ? 'solved' : 'failed',
      reason: [design, verdictText(verdict), ...results].join(' '),
      comment: broken.length === 0 ? undefined : [design, ...broken].join(' '),
      seed: verdict.seed,
    };
  } catch (thrown) {
    if (!(thrown instanceof LabError)) throw thrown;
    return { status: 'failed', reason: thrown.message };
  }
}

/** Rebuilds the run that a result file records. Coding exercises ignore `seed`. Throws LabError `bad-result`. */
export function runFromResultFile(text: string, seed = 1): Run {
  if (formatOf(text) !== 'code') return buildAttemptRun(parseResultFile(text).work, seed);
  const { exercise, source } = readCodeResult(text);
  return buildCodingRun(exercise, source);
}

function readCodeResult(text: string) {
  const result = parseCodeResult(text);
  const exercise = findCodingExercise(result.exercise);
  if (exercise === undefined) throw new LabError('bad-result', `There is no coding exercise '${result.exercise}'.`);
  return { ...result, exercise };
}

async function gradeCodeResult({ student, exercise, source }: ReturnType<typeof readCodeResult>): Promise<Outcome> {
  const result = await gradeCode(exercise, source);
  return {
    status: result.isPassed ? 'solved' : 'failed',
    reason: result.isPassed ? '' : result.feedback,
    held: `${result.passed} of ${result.total}`,
    about: { student, exercise: exercise.name },
  };
}

async function gradeExerciseResult(result: Result, sampleKey: string | undefined): Promise<Outcome> {
  const { student, work } = result;
  const { link, exercise } = work.task;
  const changed = new URLSearchParams(link);
  changed.delete('exercise');
  const facts = {
    about: {
      student,
      exercise: exercise.name,
      changed: changed.toString(),
      commands: countCommands(work),
      par: exercise.par,
    },
    timingHash: timingFingerprint(work),
    commandsHash: commandsFingerprint(work),
  };
  await prepareReplay(settingsOf(exercise, work.choice));
  try {
    return { ...facts, ...replayResult(result, sampleKey) };
  } catch (thrown) {
    return { ...facts, status: 'failed', reason: `The commands cannot be replayed: ${thrownMessage(thrown)}` };
  }
}

function replayResult(result: Result, sampleKey: string | undefined): Outcome {
  const { work } = result;
  const limit = checkAttemptLimits(work);
  if (limit !== undefined) return { status: 'failed', reason: limit.says };
  if (sampleKey !== undefined && isPassed(result)) {
    const sample = randomStream(0, sampleKey).sample(SEEDS, SAMPLED_SEEDS);
    if (sample.every((seed) => passesWithSeed(work, seed)))
      return { status: 'solved', reason: '', held: `${SAMPLED_SEEDS} of ${SAMPLED_SEEDS}` };
  }
  let now: Grade = { held: 0, tried: 0, miss: undefined };
  // An assignment needs only pass or fail, so stop as soon as the attempt cannot pass.
  for (now of gradeAcrossSeeds(work)) if (work.task.assignment !== undefined && !canStillPass(now)) break;
  const held = `${now.held} of ${now.tried}`;
  if (isPassed(now)) return { status: 'solved', reason: '', held };
  return {
    status: 'failed',
    reason: now.miss?.finding.says ?? '',
    seed: now.miss?.seed,
    at: now.miss?.finding.at,
    held,
    claimed: `${result.held} of ${result.tried}`,
  };
}
