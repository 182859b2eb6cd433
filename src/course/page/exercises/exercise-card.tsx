// The exercise card: the goal and the verdict, which stay in view where there is room, and the tips and buttons.

import { useEffect, useRef } from 'react';
import { countOf } from '#base/text/count-of.ts';
import { useAnnouncement } from '#laboratory/announcer/announcer.ts';
import { navigate } from '#laboratory/browser/address.ts';
import { showError } from '#laboratory/browser/toast.ts';
import { ArrivalHeading } from '#laboratory/components/arrival-heading.tsx';
import { Button } from '#laboratory/components/button.tsx';
import { useActions, useLab, useViewSelector } from '#laboratory/context/lab-context.tsx';
import { useScreen, useShows } from '#laboratory/screen/use-screen.ts';
import { openRun } from '#laboratory/state/open-run.ts';
import { closeRun, useRuns } from '#laboratory/state/runs.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { chapterOfExercise, fallbackNote } from '../../content/lessons/exercise-path';
import { describeAllowedActions } from '../../exercises/allowed-actions';
import { buildAttemptRun, buildSetupRun, countCommands } from '../../grading/attempt';
import { isPassed } from '../../grading/grading';
import { answerLetter } from '../../lessons/answer-letter';
import { StudentName } from '../items/student-name';
import { changeExercise } from '../session/commands';
import type { OpenExercise, Solution } from '../session/open-exercise';
import { shownExerciseOf } from '../session/session';
import { useSession } from '../session/store';
import { storedStudents } from '../state/enrolments';
import { assignmentRoute, COURSE_ROUTE } from '../state/routes';
import { CheckOutcome } from './check-outcome';
import { captureStudentWork } from './check-work';
import { HandInOrReturnLink } from './hand-in-form';
import { restartExercise } from './open-exercise';
import { ownEnrolmentOf } from './saved-work';

export function ExerciseCard() {
  const open = useSession(shownExerciseOf);
  return open === undefined ? null : <OpenExerciseCard open={open} />;
}

interface OpenExerciseProps {
  readonly open: OpenExercise;
}

/** The controls are above the verdict, whose height changes. The buttons and tips need the playhead to be live. */
function OpenExerciseCard({ open }: OpenExerciseProps) {
  const live = useViewSelector((shown) => shown.live);
  const note = useViewSelector(({ view }) => fallbackNote(open.task.exercise.name, view));
  const card = useRef<HTMLElement>(null);
  const more = useRef<HTMLDivElement>(null);
  const { run, isNew, check, hints } = open;
  const { exercise } = open.task;
  const enrolment = storedStudents.useValue(() => ownEnrolmentOf(open.task));
  const solved = check?.is === 'graded' && isPassed(check.grade) ? check : undefined;

  useEffect(() => {
    if (isNew) changeExercise(run, { isNew: false }); // the goal has taken the focus
  }, [run, isNew]);
  useAnnouncement(hints > 0 ? `Tip: ${exercise.hints[hints - 1]}` : undefined, 'verdict');
  useAnnouncement(solved && exercise.explains, 'text');

  useEffect(() => {
    const latestTip = solved === undefined ? more.current?.querySelectorAll('li')[hints - 1] : undefined;
    more.current?.scrollTo({ top: latestTip === undefined ? 0 : latestTip.offsetTop - more.current.offsetTop });
  }, [hints, solved]);

  // In a small window the whole card scrolls, and follows what is new: a tip, a verdict, or the link to the next item.
  const isSmall = useScreen(({ size, shows }) => size === 'phone' && shows['course-links']); // an embed must not scroll its host
  useEffect(() => {
    if (isSmall) card.current?.querySelectorAll('li')[hints - 1]?.scrollIntoView({ block: 'nearest' });
  }, [isSmall, hints]);
  useEffect(() => {
    const block = solved === undefined ? 'nearest' : 'start';
    if (isSmall && check?.is !== 'untouched') card.current?.querySelector('[data-check]')?.scrollIntoView({ block });
  }, [isSmall, check, solved]);

  return (
    <aside
      ref={card}
      aria-label="Exercise"
      tabIndex={-1}
      className="relative flex min-h-0 scroll-py-1 flex-col gap-2 overflow-y-auto px-4 py-2.5 outline-none small:gap-1 small:px-3 small:py-1.5 small:text-xs"
    >
      <CardHeader open={open} />
      <StudentName key={open.task.link} enrolment={enrolment} className="-mt-1 shrink-0 text-xs low:-order-1" />
      <ArrivalHeading
        label="Goal"
        isKnown={!isNew}
        data-goal=""
        className={`leading-snug font-semibold small:font-medium in-[.course-column]:text-base 2xl:in-[.course-column]:text-xl ${solved ? 'small:sr-only' : ''}`}
      >
        {exercise.goal}
      </ArrivalHeading>
      <SettingsChoices open={open} />
      {live && <ExerciseButtons open={open} isSolved={solved !== undefined} />}
      <CheckOutcome check={check} />
      {live && (
        <div
          ref={more}
          className="flex flex-col gap-1.5 overflow-y-auto has-[li,form,a]:min-h-9 small:shrink-0 small:overflow-visible"
        >
          {solved === undefined ? (
            <>
              {hints === 0 && (
                <p className="text-ink-2 small:hidden">{describeAllowedActions(exercise.actions, exercise.needs)}</p>
              )}
              {open.solution !== undefined && <SavedSolution {...open.solution} />}
              {note !== undefined && <p className="text-xs text-ink-2">{note}</p>}
              <Tips open={open} />
            </>
          ) : (
            <>
              <p className="small:order-last">{exercise.explains}</p>
              <HandInOrReturnLink work={solved.work} grade={solved.grade} />
            </>
          )}
        </div>
      )}
    </aside>
  );
}

function CardHeader({ open }: OpenExerciseProps) {
  const hasLinks = useShows('course-links');
  const { task, run, variant, choice, pendingChoice = choice } = open;
  const chapter = hasLinks && task.assignment === undefined ? chapterOfExercise(task.exercise.name) : undefined;
  const leaveExercise = () => {
    useRuns.getState().opening?.cancel();
    closeRun(run);
    navigate(task.assignment === undefined ? COURSE_ROUTE : assignmentRoute(task.assignment));
  };
  return (
    <header className="flex items-baseline gap-x-3 *:min-h-0! low:-order-1">
      <h2 className="min-w-0 flex-1 font-semibold text-accent small:truncate">
        {chapter !== undefined && `Chapter ${chapter.number} · `}
        {task.exercise.title}
      </h2>
      <Button look="link" onClick={() => void restartExercise(pendingChoice, variant + 1).catch(showError)}>
        Start over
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
    <div role="radiogroup" aria-label="Settings" className="flex shrink-0 flex-wrap gap-1.5 small:gap-1">
      {choices.map(({ label }, i) => (
        <label
          key={label}
          className="flex min-h-8 small:min-h-6 small:px-2 cursor-pointer items-center gap-1.5 rounded-full border border-line px-3 hover:bg-raised has-checked:border-accent has-checked:bg-raised"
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

function Tips({ open: { task, hints } }: OpenExerciseProps) {
  if (hints === 0) return null;
  return (
    <ol aria-label="Tips" className="space-y-1.5 text-ink-2 *:last:text-ink">
      {task.exercise.hints.slice(0, hints).map((hint) => (
        <li key={hint}>Tip: {hint}</li>
      ))}
    </ol>
  );
}

const WAIT_SECONDS = 10;
/** A larger memtable would need more than one value to fill it. */
const MAX_FILLED_BYTES = 64 * 1024;

function ExerciseButtons({ open, isSolved }: OpenExerciseProps & { readonly isSolved: boolean }) {
  const { task, run, hints } = open;
  const { par, takesMs, show } = task.exercise;
  const lab = useLab();
  const { skipTime, put } = useActions();
  const count = useViewSelector(() => countCommands(captureStudentWork(lab, open)));
  const hasMoreTips = hints < task.exercise.hints.length && !task.hides.includes('hints');
  const { memtableBytes } = lab.config;

  // A full memtable is frozen only when the next write arrives.
  const fillMemtable = (): void => {
    const { client, selectedKey: key } = useUiStore.getState();
    for (const value of ['a long shopping list'.padEnd(memtableBytes), 'pen']) void put(client, key, value, {});
  };

  return (
    <div className="flex flex-wrap items-center gap-1.5 low:-order-1 low:[&>button]:min-h-0! small:[&>button]:h-7 small:[&>button]:px-2">
      {!isSolved && (
        <>
          {takesMs !== undefined && (
            <Button size="narrow" title="Waiting is not a command" onClick={() => void skipTime(WAIT_SECONDS)}>
              Wait {WAIT_SECONDS} s
            </Button>
          )}
          {show?.stage === 'storage' && memtableBytes <= MAX_FILLED_BYTES && (
            <Button size="narrow" title="Sends two puts: a long value and a short one" onClick={fillMemtable}>
              Fill the memtable
            </Button>
          )}
          {hasMoreTips && (
            <Button size="narrow" onClick={() => changeExercise(run, { hints: hints + 1 })}>
              Tip {hints + 1} of {task.exercise.hints.length}
            </Button>
          )}
        </>
      )}
      <p className="text-xs text-ink-2">
        {countOf(count, 'command')}
        {!task.hides.includes('par') && ` · target ${par}`}
        {!task.hides.includes('par') && <span className="small:hidden"> (optional)</span>}
      </p>
    </div>
  );
}

/** A solution from an earlier attempt or from before an Undo, which can still be reopened and handed in. */
function SavedSolution({ work, grade }: Solution) {
  const replay = (): Promise<boolean> =>
    openRun(buildAttemptRun(work, buildSetupRun(work).seed), { name: `${work.task.exercise.title}, solution` });
  return (
    <section aria-label="Saved solution" className="space-y-1 border-t border-line pt-1.5">
      <p>
        You solved this exercise with {countOf(countCommands(work), 'command')}.{' '}
        <Button look="link" onClick={() => void replay().catch(showError)}>
          Open solution
        </Button>
      </p>
      <HandInOrReturnLink work={work} grade={grade} />
    </section>
  );
}
