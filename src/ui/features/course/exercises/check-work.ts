// Checks an exercise against the current trace. If the goal is met, replays the same commands on many seeds to rule out
// luck.

import { checkAttemptLimits, checkGoal, countCommands, type StudentWork } from '../../../../course/grading/attempt';
import { isPassed } from '../../../../course/grading/grading';
import { gradeInWorker } from '../../../../course/grading/grading-client';
import type { ObservableLab } from '../../../../lab/api/lab-api';
import { withChunkRetry } from '../../../browser/chunk-retry';
import { showError } from '../../../browser/toast';
import { activeExercise, changeExercise } from '../../../session/commands';
import type { Check, OpenExercise } from '../../../session/open-exercise';
import { markExerciseSolved } from '../../../state/course-progress';
import { labOf, waitUntilNoRunOpening } from '../../../state/runs';
import { saveSolution } from './saved-work';

export function captureStudentWork(lab: ObservableLab, { task, choice, variant, begins }: OpenExercise): StudentWork {
  const commands = lab.commandLog().filter(({ at }) => at >= begins);
  return { task, choice, variant, commands, until: lab.now() };
}

let grading: AbortController | undefined;

/** Checks whether the open exercise is solved. If a restart is in progress, waits for it and checks the new attempt. */
export async function checkExercise(): Promise<void> {
  const link = activeExercise()?.task.link;
  await waitUntilNoRunOpening();
  const open = activeExercise();
  const lab = open && labOf(open.run);
  if (open !== undefined && lab !== undefined && open.task.link === link)
    await checkAndGradeAttempt(lab, open).catch(showError);
}

/** Reruns a check that is in the 'waiting' state whenever a request completes. */
export function recheckAfterResponses(lab: ObservableLab, run: string): void {
  lab.on('events', (events) => {
    const open = activeExercise();
    if (open?.run === run && open.check?.is === 'waiting' && events.some(({ kind }) => kind === 'RequestAnswered'))
      void checkAndGradeAttempt(lab, open).catch(showError);
  });
}

/** The student's latest request without a response. While the cluster is paused, it may not be in the trace yet. */
function pendingRequest(lab: ObservableLab, { commands }: StudentWork) {
  const { recent } = lab.trace.latest().requests;
  const sent = commands.flatMap(({ command }) => (command.kind === 'Request' ? command.request : []));
  return sent.findLast(({ request }, i) => {
    const outcome = recent.get(request)?.outcome;
    return outcome === 'running' || (outcome === undefined && i === sent.length - 1);
  });
}

/**
 * Checks the goal against the trace. If it is met, grades the attempt on other seeds. May reject with `grading-failed`.
 */
async function checkAndGradeAttempt(lab: ObservableLab, open: OpenExercise): Promise<void> {
  const { run, task } = open;
  grading?.abort();
  const work = captureStudentWork(lab, open);
  const finding = checkAttemptLimits(work) ?? checkGoal(lab.trace, work);
  if (!finding.holds) {
    const pending = pendingRequest(lab, work);
    const check: Check = pending
      ? { is: 'waiting', op: pending.op, key: pending.key }
      : { is: 'missed', finding, work };
    changeExercise(run, { check });
    return;
  }
  grading = new AbortController();
  const { signal } = grading;
  const reportProgress = (tried: number): void => {
    if (!signal.aborted) changeExercise(run, { check: { is: 'grading', finding, tried } });
  };
  reportProgress(0);
  try {
    const grade = await withChunkRetry(() => gradeInWorker(work, signal, ({ tried }) => reportProgress(tried)), {
      signal,
    });
    if (grade === undefined) return;
    if (isPassed(grade)) await saveSolution({ work, grade }); // save before the card says "Solved"
    changeExercise(run, { check: { is: 'graded', finding, grade, work } });
    if (isPassed(grade)) markExerciseSolved(task.exercise.name, { commands: countCommands(work) });
  } catch (thrown) {
    changeExercise(run, { check: undefined });
    throw thrown;
  }
}
