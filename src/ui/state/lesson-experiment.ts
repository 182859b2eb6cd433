// Lets the user leave a lesson step for a copy of its cluster, and come back.
import { resumeLesson, shownLesson, stepRoute, updateComparison, useLessonPlayer } from './lesson-player';
import { closeRun, labOf, MAIN_RUN, setRunRoute, showRun, useRuns } from './runs';

/** Calls `branch` to fork the lesson's run at the displayed time, then plays the fork for the user to experiment in. */
export async function branchFromLesson(branch: () => Promise<void>): Promise<void> {
  const active = shownLesson();
  if (active === undefined) return;
  useRuns.setState({ compares: false });
  await branch();
  const { shown } = useRuns.getState();
  if (shown === active.run) updateComparison(); // branching was cancelled or failed
  if (shown === active.run || shown === MAIN_RUN) return;
  useLessonPlayer.setState({ experimentRun: shown });
  setRunRoute(shown, stepRoute(active)); // so that reloading the page returns to this lesson step
  const lab = labOf(shown);
  await lab?.speed('auto');
  await lab?.play();
}

/** Shows the lesson again at its current step and closes the experiment branch. */
export function returnToLesson(): void {
  const { active, experimentRun } = useLessonPlayer.getState();
  if (active === undefined) return;
  showRun(active.run);
  useLessonPlayer.setState({ experimentRun: undefined });
  if (experimentRun !== undefined) closeRun(experimentRun);
  resumeLesson();
}

useRuns.subscribe(({ runs }) => {
  const { experimentRun } = useLessonPlayer.getState();
  if (experimentRun !== undefined && !runs.some(({ id }) => id === experimentRun))
    useLessonPlayer.setState({ experimentRun: undefined });
});
