// The exercise card: goal, progressive hints and check result.

import { useEffect, useRef } from 'react';
import { fallbackNote } from '../../../../course/content/lessons/exercise-path';
import { describeAllowedActions } from '../../../../course/exercises/allowed-actions';
import { buildAttemptRun, buildSetupRun, countCommands } from '../../../../course/grading/attempt';
import { isPassed } from '../../../../course/grading/grading';
import { answerLetter } from '../../../../course/lessons/lesson-text';
import { navigate } from '../../../browser/address';
import { mayMoveFocus } from '../../../browser/embedding';
import { showError } from '../../../browser/toast';
import { Button } from '../../../components/button';
import { useLab, useViewSelector } from '../../../context/lab-context';
import { countText } from '../../../format/numbers';
import { changeExercise } from '../../../session/commands';
import type { OpenExercise, Solution } from '../../../session/open-exercise';
import { shownExerciseOf } from '../../../session/session';
import { useSession } from '../../../session/store';
import { useShows } from '../../../session/use-screen';
import { assignmentRoute, COURSE_ROUTE } from '../../../state/routes';
import { closeRun, openRun, useRuns } from '../../../state/runs';
import { CheckOutcome } from './check-outcome';
import { captureStudentWork, checkExercise } from './check-work';
import { HandInOrReturnLink } from './hand-in-form';
import { restartExercise } from './open-exercise';

export function ExerciseCard() {
  const open = useSession(shownExerciseOf);
  return open === undefined ? null : <OpenExerciseCard open={open} />;
}

interface OpenExerciseProps {
  readonly open: OpenExercise;
}

/** While the playhead is in the past, the card shows only the header, the goal and the check result. */
function OpenExerciseCard({ open }: OpenExerciseProps) {
  const live = useViewSelector((shown) => shown.live);
  const note = useViewSelector(({ view }) => fallbackNote(open.task.exercise.name, view));
  const card = useRef<HTMLElement>(null);
  const { run, isNew } = open;
  // Focus a newly opened exercise for keyboard and screen-reader users.
  useEffect(() => {
    if (!isNew) return;
    if (mayMoveFocus()) card.current?.focus({ preventScroll: true });
    changeExercise(run, { isNew: false });
  }, [run, isNew]);
  const isSolved = open.check?.is === 'graded' && isPassed(open.check.grade);
  return (
    <aside
      ref={card}
      aria-label="Exercise"
      tabIndex={-1}
      className="outline-none min-h-0 space-y-2 overflow-y-auto px-4 py-2.5 max-sm:px-3"
    >
      <CardHeader open={open} />
      <p>
        <span className="font-medium in-[.course-column]:mb-1 in-[.course-column]:block in-[.course-column]:text-[0.9375rem]">
          {open.task.exercise.goal}
        </span>{' '}
        {live && !isSolved && (
          <span className="text-ink-2">
            {describeAllowedActions(open.task.exercise.actions, open.task.exercise.needs)}
          </span>
        )}
      </p>
      {live && <SettingsChoices open={open} />}
      {live && !isSolved && <Hints open={open} />}
      {open.check !== undefined && <CheckOutcome open={open} check={open.check} isBrief={!live} />}
      {live && !isSolved && <ExerciseButtons open={open} />}
      {note !== undefined && <p className="text-xs text-ink-2">{note}</p>}
      {live && !isSolved && open.solution !== undefined && <SavedSolution {...open.solution} />}
    </aside>
  );
}

function CardHeader({ open }: OpenExerciseProps) {
  const hasLinks = useShows('course-links');
  const { task, run, variant, choice, pendingChoice = choice } = open;
  const { title, par } = task.exercise;
  const lab = useLab();
  const count = useViewSelector(() => countCommands(captureStudentWork(lab, open)));
  const leaveExercise = () => {
    useRuns.getState().opening?.cancel();
    closeRun(run);
    navigate(task.assignment === undefined ? COURSE_ROUTE : assignmentRoute(task.assignment));
  };
  return (
    <header className="flex flex-wrap items-baseline gap-x-3">
      <h2 className="text-[0.9375rem] font-semibold @max-xl:basis-full">{title}</h2>
      <p className="flex-1 text-ink-2">
        {countText(count, 'command')}
        {!task.hides.includes('par') && ` · target ${par}`}
      </p>
      <Button look="link" onClick={() => void restartExercise(pendingChoice, variant + 1).catch(showError)}>
        Restart
      </Button>
      {hasLinks && (
        <Button look="link" onClick={leaveExercise}>
          Leave
        </Button>
      )}
    </header>
  );
}

/** Radio buttons for the exercise's alternative cluster settings. A change restarts the exercise. */
function SettingsChoices({ open }: OpenExerciseProps) {
  const { task, choice, variant, pendingChoice = choice } = open;
  const { choices = [] } = task.exercise;
  if (choices.length === 0) return null;
  return (
    <div role="radiogroup" aria-label="Settings" className="flex flex-wrap gap-1.5">
      {choices.map(({ label }, i) => (
        <label
          key={label}
          className="flex min-h-8 cursor-pointer items-center gap-1.5 rounded-full border border-line px-3 hover:bg-raised has-checked:border-accent has-checked:bg-raised"
        >
          <input
            type="radio"
            name="choice"
            checked={i === pendingChoice}
            onChange={() => void restartExercise(i, variant).catch(showError)}
            className="accent-accent"
          />
          {answerLetter(i)}. {label}
        </label>
      ))}
    </div>
  );
}

function Hints({ open: { task, hints } }: OpenExerciseProps) {
  if (hints === 0) return null;
  return (
    <ol aria-label="Hints" className="list-decimal pl-5 text-ink-2">
      {task.exercise.hints.slice(0, hints).map((hint) => (
        <li key={hint}>{hint}</li>
      ))}
    </ol>
  );
}

function ExerciseButtons({ open }: OpenExerciseProps) {
  const { task, run, hints, check } = open;
  const hasMoreHints = hints < task.exercise.hints.length && !task.hides.includes('hints');
  const showHint = (): void => changeExercise(run, { hints: hints + 1 });
  return (
    <div className="flex flex-wrap items-center gap-2">
      <Button
        data-testid="check-exercise"
        look="primary"
        disabled={check?.is === 'grading'}
        onClick={() => void checkExercise()}
      >
        Check
      </Button>
      {hasMoreHints && (
        <Button onClick={showHint}>
          Hint {hints + 1} of {task.exercise.hints.length}
        </Button>
      )}
    </div>
  );
}

/** A solution from an earlier attempt, which can still be reopened and handed in. */
function SavedSolution({ work, grade }: Solution) {
  const replay = (): Promise<boolean> =>
    openRun(buildAttemptRun(work, buildSetupRun(work).seed), { name: `${work.task.exercise.title}, solution` });
  return (
    <section aria-label="Saved solution" className="space-y-1 border-t border-line pt-1.5">
      <p>
        You solved this exercise with {countText(countCommands(work), 'command')}.{' '}
        <Button look="link" onClick={() => void replay().catch(showError)}>
          Open solution
        </Button>
      </p>
      <HandInOrReturnLink work={work} grade={grade} />
    </section>
  );
}
