// The course page: starting points, then all lessons with their duration and completion status.
import { useEffect, useState } from 'react';
import { decodeText } from '../../../base/text/decode-text';
import { CODING_EXERCISES } from '../../../course/content/coding';
import { EXERCISES } from '../../../course/content/exercises';
import { saveJson } from '../../browser/download';
import { lazyComponent } from '../../browser/lazy-component';
import { withErrorToast } from '../../browser/toast';
import { useRemovePlaceholder } from '../../browser/use-remove-shell';
import { Button } from '../../components/button';
import { FileButton } from '../../components/fields';
import { Logo } from '../../components/logo';
import {
  importProgress,
  markExerciseSolved,
  serializeProgress,
  syncProgressAcrossTabs,
  useProgress,
} from '../../state/course-progress';
import { assignmentRoute, readEnrolments } from '../../state/enrolments';
import { openDialog } from '../../state/ui-store';
import { readSavedCode, readSolutions } from '../../state/work-store';
import { BUILT_IN_LESSONS as lessons } from '../lessons/built-in-lessons';
import {
  BUILDER_ROUTE,
  CLUSTER_ROUTE,
  COURSE_ROUTE,
  DEMO_ROUTE,
  GRADING_ROUTE,
  lessonRoute,
} from '../lessons/lesson-routes';
import { CourseParts } from './course-parts';

/** Whether the exercise is part of the course. Stored progress also includes teachers' custom exercises. */
const isBuiltInExercise = (name: string): boolean =>
  [...EXERCISES, ...CODING_EXERCISES].some((exercise) => exercise.name === name);

export function CoursePage() {
  useRemovePlaceholder();
  useEffect(syncProgressAcrossTabs, []);
  // Restore progress from the saved solutions, because a killed browser can lose recent localStorage writes.
  useEffect(() => {
    void readSolutions().then((solutions) => {
      for (const solution of solutions) markExerciseSolved(solution.name, solution);
    });
    for (const { name } of CODING_EXERCISES)
      void readSavedCode(name).then(
        (code) => code?.solution !== undefined && markExerciseSolved(name, { commands: 0 }),
      );
  }, []);
  const done = useProgress((progress) => progress.lessons);
  const exercises = useProgress((progress) => progress.exercises);
  const next = lessons.find(({ name }) => !done.includes(name)) ?? lessons[0];
  return (
    <div className="h-full overflow-auto bg-stage">
      <header className="flex min-h-13 flex-wrap items-center gap-x-3 border-b border-line bg-bg px-4 py-1.5">
        <a href={CLUSTER_ROUTE} title="To the cluster">
          <Logo />
        </a>
        <a href={COURSE_ROUTE} aria-current="page" className="font-medium text-ink-2">
          lessons
        </a>
        <ProgressFileControls
          done={
            lessons.filter(({ name }) => done.includes(name)).length +
            Object.keys(exercises).filter(isBuiltInExercise).length
          }
          of={lessons.length + EXERCISES.length + CODING_EXERCISES.length}
        />
      </header>
      <main className="mx-auto max-w-6xl px-5 pt-8 pb-12">
        <h1 className="text-2xl font-semibold tracking-tight">How a distributed key-value store works</h1>
        <p className="mt-1 text-[0.9375rem] text-ink-2">
          Each lesson runs a real cluster in your browser. No data leaves your machine.
        </p>
        <nav aria-label="Get started" className="mt-5 grid gap-3 sm:grid-cols-2 lg:grid-cols-4">
          {next !== undefined && (
            <StartCard
              href={lessonRoute(next.name)}
              title={next === lessons[0] ? 'Take the first lesson' : `Continue: ${next.title}`}
              about={`${next.minutes} min: ${next.about}`}
              isFirst
            />
          )}
          <StartCard
            href={DEMO_ROUTE}
            title="Watch the demo"
            about="1 min: a partition, a conflict and its resolution."
          />
          <StartCard href={CLUSTER_ROUTE} title="Try it yourself" about="A running cluster. Cut a link, then write." />
          <StartCard
            href={CLUSTER_ROUTE}
            title="Open a run"
            about="Load a run file or a saved run."
            onClick={() => openDialog('runs')}
          />
        </nav>
        <AssignmentLinks />
        <CourseParts lessons={lessons} next={next} />
      </main>
    </div>
  );
}

interface StartCardProps {
  readonly href: string;
  readonly title: string;
  readonly about: string;
  readonly isFirst?: boolean;
  readonly onClick?: () => void;
}

function StartCard({ href, title, about, isFirst = false, onClick }: StartCardProps) {
  return (
    <a
      href={href}
      onClick={onClick}
      className={`rounded-xl border bg-panel px-4.5 py-4 hover:border-accent ${isFirst ? 'border-accent ring-2 ring-accent/15' : 'border-line'}`}
    >
      <strong className="block text-[0.9375rem] font-semibold">{title}</strong>
      <span className="mt-1 block text-ink-2">{about}</span>
    </a>
  );
}

const AssignDialog = lazyComponent(async () => (await import('../exercises/assign-dialog')).AssignDialog);

const navLink = (href: string, text: string) => (
  <a key={href} href={href} className="rounded-sm py-1 underline underline-offset-2 hover:text-ink">
    {text}
  </a>
);

/** Links to the student's assignments and to the teacher's pages. */
function AssignmentLinks() {
  const [isAssigning, setAssigning] = useState(false);
  return (
    <nav aria-label="Assignments" className="mt-3 flex flex-wrap items-baseline gap-x-3 text-ink-2">
      {readEnrolments().map(({ id, title }) => navLink(assignmentRoute(id), `Assignment: ${title}`))}
      <span className="sm:ml-auto">For teachers:</span>
      <Button look="link" className="py-1 decoration-current" onClick={() => setAssigning(true)}>
        Assign an exercise…
      </Button>
      {isAssigning && <AssignDialog onClose={() => setAssigning(false)} />}
      {navLink(BUILDER_ROUTE, 'Build an assignment')}
      {navLink(GRADING_ROUTE, 'Grade submissions')}
    </nav>
  );
}

function ProgressFileControls({ done, of }: { readonly done: number; readonly of: number }) {
  const save = () => saveJson(serializeProgress(useProgress.getState()), 'ringside-progress.json');
  const importFile = ([file]: readonly [File, ...File[]]) =>
    void withErrorToast(async () => importProgress(decodeText(new Uint8Array(await file.arrayBuffer()))));
  return (
    <p className="ml-auto flex gap-3 text-ink-2">
      <span className="font-medium">
        {done} of {of} done
      </span>
      <Button look="link" onClick={save}>
        Export progress
      </Button>
      <FileButton look="link" label="Progress file" accept=".json,application/json,text/plain" onFiles={importFile}>
        Import
      </FileButton>
    </p>
  );
}
