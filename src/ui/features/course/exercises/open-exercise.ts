// Starts an exercise in its own run, with the exercise's settings and only its allowed actions, and autosaves it.

import { forbiddenReason } from '../../../../course/exercises/allowed-actions';
import { buildAttemptRun, buildSetupRun, type StartedTask, type StudentWork } from '../../../../course/grading/attempt';
import type { Task } from '../../../../course/grading/task';
import type { ObservableLab } from '../../../../lab/api/lab-api';
import { activeExercise, changeExercise } from '../../../session/commands';
import type { OpenExercise } from '../../../session/open-exercise';
import { dispatch } from '../../../session/store';
import { selectKeyAndFillForm } from '../../../state/clients';
import { labOf, openRuns, showRun, useRuns } from '../../../state/runs';
import { useUiStore } from '../../../state/ui-store';
import { applyAssignedHintPolicy } from '../../teaching/assignments/hint-policy';
import { captureStudentWork, recheckAfterResponses } from './check-work';
import { loadAttempt, loadSolution, saveAttempt } from './saved-work';

/** Switches to the exercise if it is already open; otherwise replays the saved attempt. Settles like `openRun`. */
export async function openExercise(linked: Task): Promise<boolean> {
  const task = applyAssignedHintPolicy(linked);
  const open = activeExercise();
  const lab = open?.task.link === task.link ? labOf(open.run) : undefined;
  if (open === undefined || lab === undefined) return openAttempt(task, () => loadAttempt(task));
  showRun(open.run);
  saveWork(lab, open); // copy the attempt into the new browser history entry
  return true;
}

/** Replaces the attempt with an empty one. Hints that were revealed stay revealed. */
export async function restartExercise(
  { task, run, hints }: OpenExercise,
  choice: number,
  variant: number,
): Promise<void> {
  changeExercise(run, { pendingChoice: choice, check: undefined });
  try {
    await openAttempt(task, async () => ({ work: { task, choice, variant }, hints }));
  } finally {
    if (useRuns.getState().opening?.activity !== 'exercise') changeExercise(run, { pendingChoice: undefined });
  }
}

interface Attempt {
  readonly work: StartedTask | StudentWork;
  readonly hints: number;
}

/** Opens the exercise and replays the attempt that `load` returns, or only the setup if it returns undefined. */
function openAttempt(task: Task, load: () => Promise<Attempt | undefined>): Promise<boolean> {
  return openRuns(task.exercise.title, { activity: 'exercise' }, async (replay) => {
    const [attempt, solution] = await Promise.all([load(), loadSolution(task)]);
    const work = attempt?.work ?? { task, choice: 0, variant: 1 };
    const setup = buildSetupRun(work);
    const { lab } = await replay(buildAttemptRun({ commands: [], until: setup.until, ...work }, setup.seed), {
      route: `#${task.link}`,
      refusalOf: (command) => forbiddenReason(task.exercise.actions, command),
    });
    await lab.speed('auto');
    await lab.play();
    const before = activeExercise(); // may include a hint revealed during the restart
    const hints = Math.max(attempt?.hints ?? 0, before?.task.link === task.link ? before.hints : 0);
    const onShow = (run: string): void => {
      const open: OpenExercise = {
        task,
        choice: work.choice,
        variant: work.variant,
        run,
        begins: setup.until,
        hints,
        solution,
        check: undefined,
        pendingChoice: undefined,
        isNew: true,
      };
      dispatch({ kind: 'ExerciseOpened', exercise: open });
      useUiStore.getState().choose({ stage: task.exercise.show?.stage ?? 'ring' });
      if (task.personal?.key !== undefined) selectKeyAndFillForm(task.personal.key);
      // If no attempt was loaded, do not save yet: that could overwrite a stored attempt that failed to parse.
      if (attempt !== undefined) saveWork(lab, open);
      autosaveWork(lab, run);
      recheckAfterResponses(lab, run);
    };
    return { onShow };
  });
}

/** Saves the attempt after each new command. */
function autosaveWork(lab: ObservableLab, run: string): void {
  let saved = lab.commandLog().length;
  const save = (): void => {
    const open = activeExercise();
    const { length } = lab.commandLog();
    if (open?.run !== run || length === saved) return;
    saved = length;
    saveWork(lab, open);
  };
  lab.on('events', save);
  lab.on('status', save);
}

export const saveWork = (lab: ObservableLab, open: OpenExercise): void =>
  saveAttempt(captureStudentWork(lab, open), open.hints);
