// Starts an exercise in its own run, with the exercise's settings and only its allowed actions.

import { redirect } from '#laboratory/browser/address.ts';
import { startPlaying } from '#laboratory/playback/store.ts';
import { openRuns } from '#laboratory/state/open-run.ts';
import { labOf, useRuns } from '#laboratory/state/runs.ts';
import { setKey } from '#laboratory/state/selected-key.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { isTaskItem, studentTaskLink } from '../../assignments/assignment';
import { parseAssignmentLink } from '../../assignments/assignment-file';
import { forbiddenReason } from '../../exercises/allowed-actions';
import { buildAttemptRun, buildSetupRun } from '../../grading/attempt';
import { requireTask, type Task } from '../../grading/task';
import { applyAssignedHintPolicy } from '../assignments/hint-policy';
import { provideExerciseEffects } from '../session/effects';
import { awaitLoad } from '../session/loads';
import type { EffectOf } from '../session/messages';
import type { OpenExercise } from '../session/open-exercise';
import { dispatch } from '../session/store';
import { type Enrolment, enrolmentsIn, findEnrolment } from '../state/enrolments';
import { reportOtherStudent } from '../state/history-student';
import { assignmentRoute } from '../state/routes';
import { captureStudentWork, followCluster, forgetVerdict } from './check-work';
import { isVariantOf, loadAttempt, loadSolution, ownEnrolmentOf, saveAttempt } from './saved-work';

provideExerciseEffects({ load: loadExercise, save: saveWork });

/**
 * Switches to the exercise if it is already open; otherwise replays the saved attempt. The link of another enrolled
 * student's variant opens the signed-in student's. Settles like `openRun`.
 */
export async function openExercise(linked: Task): Promise<boolean> {
  const assignmentId = linked.assignment ?? '';
  const other = enrolmentsIn(assignmentId).find((enrolment) => isVariantOf(linked, enrolment));
  if (other === undefined || ownEnrolmentOf(linked) !== undefined) return openTask(applyAssignedHintPolicy(linked));

  const own = findEnrolment(assignmentId);
  const task = own && findVariant(own, linked.exercise.name);
  reportOtherStudent(other, own);
  if (task !== undefined) return openTask(task);

  redirect(assignmentRoute(assignmentId));
  return true;
}

const openTask = (task: Task): Promise<boolean> => awaitLoad((load) => dispatch({ kind: 'OpenExercise', load, task }));

function findVariant({ link, student }: Enrolment, name: string): Task | undefined {
  const assignment = parseAssignmentLink(link);
  const item = assignment.items.filter(isTaskItem).find((each) => each.name === name);
  return item && requireTask(studentTaskLink(assignment, item, student.id));
}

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
      if (key !== undefined) setKey(key);
      followRun(lab, run);
    };
    return { onShow };
  });
}

/** Saves and checks the attempt from now on, also in the lab with which an Undo replaces this one. */
function followRun(lab: ObservableLab, run: string): void {
  reportCommands(lab, run);
  followCluster(lab, run);

  const unsubscribe = useRuns.subscribe(() => {
    const next = labOf(run);
    if (next === lab) return;

    unsubscribe();
    if (next === undefined) return;
    forgetVerdict(run);
    dispatch({ kind: 'CommandLogged', run });
    followRun(next, run);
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
