// Checks an exercise against the current trace. If the goal is met, replays the same commands on many seeds to rule out
// luck.

import { labTime, usFromMs } from '#base/ids.ts';
import { thrownMessage } from '#base/lab-error.ts';
import { withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { showError } from '#laboratory/browser/toast.ts';
import { labOf } from '#laboratory/state/runs.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { isRepairPending } from '#simulator/trace/facts/pending-repair.ts';
import { isUnderWay } from '#simulator/trace/facts/request-progress.ts';
import type { GoalResult } from '../../exercises/exercise';
import { checkAttemptLimits, checkGoal, countCommands, type StudentWork } from '../../grading/attempt';
import { isPassed } from '../../grading/grading';
import { gradeInWorker } from '../../grading/grading-client';
import { activeExercise, changeExercise } from '../session/commands';
import type { Check, OpenExercise, Solution } from '../session/open-exercise';
import { pendingText } from './pending-text';
import { solutionSaver } from './saved-work';

export function captureStudentWork(lab: ObservableLab, { task, choice, variant, begins }: OpenExercise): StudentWork {
  const commands = lab.commandLog().filter(({ at }) => at >= begins);
  return { task, choice, variant, commands, until: lab.now() };
}

let grading: AbortController | undefined;

/** Drops the verdict on commands that are no longer those of the attempt. A solution that was saved stays. */
export function forgetVerdict(run: string): void {
  grading?.abort();
  changeExercise(run, { check: undefined });
}

/** Repeats a check that has failed to run. */
export function retryCheck(): void {
  const open = activeExercise();
  const lab = open && labOf(open.run);
  if (open !== undefined && lab !== undefined) void checkAttempt(lab, open).catch(showError);
}

const MIN_FOLLOW_INTERVAL_MS = 300;
/** A goal over a long trace gets at most this share of the page's time. */
const FOLLOW_SHARE = 0.05;

/** Keeps the verdict up to date with the cluster, and so starts the grading once the goal is met. */
export function followCluster(lab: ObservableLab, run: string): void {
  let isScheduled = false;
  let intervalMs = 0;
  /** A check that has failed to run is not repeated until the student sends another command, or asks for it. */
  let failedCommands: number | undefined;

  const update = (): void => {
    isScheduled = false;
    const open = activeExercise();
    const commands = lab.commandLog().length;
    if (open?.run !== run || open.pendingChoice !== undefined || commands === failedCommands) return;
    if (labOf(run) !== lab || open.check?.is === 'grading' || isGradeCurrent(lab, open)) return;

    const startedMs = performance.now();
    checkAttempt(lab, open).catch(() => {
      failedCommands = commands; // the verdict shows the error
    });
    intervalMs = Math.max(MIN_FOLLOW_INTERVAL_MS, (performance.now() - startedMs) / FOLLOW_SHARE);
  };
  const schedule = (): void => {
    if (!isScheduled) setTimeout(update, intervalMs);
    isScheduled = true;
  };

  lab.on('events', schedule);
  lab.on('status', ({ transport }) => transport === 'paused' && schedule());
  schedule();
}

/** A solved attempt stays solved. One that depends on timing is checked again after the next command. */
function isGradeCurrent(lab: ObservableLab, open: OpenExercise): boolean {
  const { check } = open;
  if (check?.is !== 'graded') return false;
  return isPassed(check.grade) || captureStudentWork(lab, open).commands.length === check.work.commands.length;
}

/** The student's latest request that is not over. While the cluster is paused, it may not be in the trace yet. */
function pendingRequest(lab: ObservableLab, { commands }: StudentWork) {
  const view = lab.trace.latest();
  const sent = commands.flatMap(({ command }) => (command.kind === 'Request' ? command.request : []));
  return sent.findLast(({ request }, i) => {
    const known = view.requests.recent.get(request);
    if (known === undefined) return i === sent.length - 1;
    return known.outcome === 'running' || isUnderWay(view, known, lab.now());
  });
}

/** The time by which the commands must have had their effect. */
const dueTimeOf = ({ commands, task }: StudentWork): number =>
  (commands.at(-1)?.at ?? 0) + usFromMs(task.exercise.takesMs ?? 0);

/** Returns the verdict on an attempt that is not ready to be graded. */
function unfinishedVerdict(lab: ObservableLab, work: StudentWork, finding: GoalResult): Check | undefined {
  // A limit on the cost of a repair holds at first, whatever the repair will cost in the end.
  const last = work.commands.at(-1)?.command;
  if (finding.holds && last?.kind === 'Wipe' && work.until < dueTimeOf(work))
    return { is: 'waiting', reason: `Anti-entropy may still be rebuilding ${last.node}.` };
  if (finding.holds) return undefined;

  const pending = pendingRequest(lab, work);
  if (pending !== undefined) return { is: 'waiting', reason: pendingText(pending, lab.trace.latest()) };
  if (countCommands(work) === 0) return { is: 'untouched', finding };
  return { is: 'missed', finding, isRepairing: isRepairPending(lab.trace.latest(), lab.now()) };
}

/** Checks the goal against the trace, and grades the attempt if it is met. May reject with `grading-failed`. */
async function checkAttempt(lab: ObservableLab, open: OpenExercise): Promise<void> {
  const work = captureStudentWork(lab, open);
  const finding = checkAttemptLimits(work) ?? checkGoal(lab.trace, work);
  const check = unfinishedVerdict(lab, work, finding);
  if (check !== undefined) {
    if (JSON.stringify(check) !== JSON.stringify(open.check)) changeExercise(open.run, { check });
    return;
  }

  // The Gossip view follows one node, which must be the one that the verdict names.
  if (open.task.exercise.show?.stage === 'gossip') useUiStore.getState().select({ selectedNode: finding.node });

  // The goal has only just been met, and other seeds may need longer.
  await gradeAttempt(open, { ...work, until: labTime(Math.max(work.until, dueTimeOf(work))) }, finding);
}

async function gradeAttempt({ run, task, check }: OpenExercise, work: StudentWork, finding: GoalResult): Promise<void> {
  grading?.abort();
  grading = new AbortController();
  const { signal } = grading;
  const saveSolution = solutionSaver(task);

  // A success that depended on timing is not announced again after each command. Its verdict stays meanwhile.
  const isRepeated = check?.is === 'graded' && check.finding.says === finding.says;
  const reportProgress = (tried: number): void => {
    if (!signal.aborted)
      changeExercise(run, { check: isRepeated ? { ...check, work } : { is: 'grading', finding, tried } });
  };
  reportProgress(0);
  try {
    const grade = await withChunkRetry(() => gradeInWorker(work, signal, ({ tried }) => reportProgress(tried)), {
      signal,
    });
    if (grade === undefined) return;
    if (isPassed(grade)) {
      await saveSolution({ work, grade }); // save before the card says "Solved"
      keepIfShortest(run, { work, grade });
    }
    if (!signal.aborted) changeExercise(run, { check: { is: 'graded', finding, grade, work } });
  } catch (thrown) {
    changeExercise(run, { check: { is: 'failed', reason: thrownMessage(thrown) } });
    throw thrown;
  }
}

function keepIfShortest(run: string, solution: Solution): void {
  const best = activeExercise()?.solution;
  if (best === undefined || countCommands(solution.work) <= countCommands(best.work)) changeExercise(run, { solution });
}
