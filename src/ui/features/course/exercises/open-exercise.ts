// Starts an exercise in its own run, with the exercise's settings and only its allowed actions.

import { forbiddenReason } from '../../../../course/exercises/allowed-actions';
import { buildAttemptRun, buildSetupRun } from '../../../../course/grading/attempt';
import type { Task } from '../../../../course/grading/task';
import type { ObservableLab } from '../../../../lab/api/lab-api';
import { startPlaying } from '../../../playback/store';
import { provideExerciseEffects } from '../../../session/effects';
import { awaitLoad } from '../../../session/loads';
import type { EffectOf } from '../../../session/messages';
import type { OpenExercise } from '../../../session/open-exercise';
import { dispatch } from '../../../session/store';
import { selectKeyAndFillForm } from '../../../state/clients';
import { openRuns } from '../../../state/open-run';
import { labOf } from '../../../state/runs';
import { useUiStore } from '../../../state/ui-store';
import { applyAssignedHintPolicy } from '../../teaching/assignments/hint-policy';
import { captureStudentWork, followCluster } from './check-work';
import { loadAttempt, loadSolution, saveAttempt } from './saved-work';

provideExerciseEffects({ load: loadExercise, save: saveWork });

/** Switches to the exercise if it is already open; otherwise replays the saved attempt. Settles like `openRun`. */
export const openExercise = (linked: Task): Promise<boolean> =>
  awaitLoad((load) => dispatch({ kind: 'OpenExercise', load, task: applyAssignedHintPolicy(linked) }));

/** Replaces the attempt with an empty one. Hints that were revealed stay revealed. */
export const restartExercise = (choice: number, variant: number): Promise<boolean> =>
  awaitLoad((load) => dispatch({ kind: 'RestartExercise', load, choice, variant }));

function loadExercise({ task, restart }: EffectOf<'LoadExercise'>): Promise<boolean> {
  const restarted = restart && {
    work: { task, choice: restart.choice, variant: restart.variant },
    hints: restart.hints,
  };

  return openRuns(task.exercise.title, { activity: 'exercise' }, async (replay) => {
    const [attempt, solution] = await Promise.all([restarted ?? loadAttempt(task), loadSolution(task)]);
    const work = attempt?.work ?? { task, choice: 0, variant: 1 };
    const setup = buildSetupRun(work);
    const { lab } = await replay(buildAttemptRun({ commands: [], until: setup.until, ...work }, setup.seed), {
      route: `#${task.link}`,
      refusalOf: (command) => forbiddenReason(task.exercise.actions, command),
    });
    // If there are only settings to choose, a running clock would push the workload out of the picture.
    if (task.exercise.actions.length > 0 || task.exercise.needs?.length !== 0) startPlaying(lab);

    const onShow = (run: string): void => {
      const open: OpenExercise = {
        task,
        choice: work.choice,
        variant: work.variant,
        run,
        begins: setup.until,
        hints: attempt?.hints ?? 0,
        solution,
        check: undefined,
        pendingChoice: undefined,
        isNew: true,
      };
      dispatch({ kind: 'ExerciseOpened', exercise: open, hasAttempt: attempt !== undefined });

      const { choose, clients, client } = useUiStore.getState();
      choose({ stage: task.exercise.show?.stage ?? 'ring', client: clients[0] ?? client });
      const key = task.personal?.key ?? task.exercise.variation?.key;
      if (key !== undefined) selectKeyAndFillForm(key);
      reportCommands(lab, run);
      followCluster(lab, run);
    };
    return { onShow };
  });
}

function reportCommands(lab: ObservableLab, run: string): void {
  let reported = lab.commandLog().length;
  const report = (): void => {
    const { length } = lab.commandLog();
    if (length === reported) return;

    reported = length;
    dispatch({ kind: 'CommandLogged', run });
  };

  lab.on('events', report);
  lab.on('status', report);
}

function saveWork({ exercise }: EffectOf<'SaveExercise'>): void {
  const lab = labOf(exercise.run);
  if (lab !== undefined) saveAttempt(captureStudentWork(lab, exercise), exercise.hints);
}
