// The course page: the teachers' tools, the path through the chapters, and other starting points.

import { ChevronDown } from 'lucide-react';
import { useEffect, useState } from 'react';
import { countOf } from '#base/text/count-of.ts';
import { decodeText } from '#base/text/decode-text.ts';
import { currentHash, onHashChange } from '#laboratory/browser/address.ts';
import { saveJson } from '#laboratory/browser/download.ts';
import { lazyComponent } from '#laboratory/browser/lazy-component.ts';
import { withErrorToast } from '#laboratory/browser/toast.ts';
import { Button } from '#laboratory/components/button.tsx';
import { FileButton } from '#laboratory/components/fields.tsx';
import { FrameNotice } from '#laboratory/components/frame-notice.tsx';
import { PageHeader } from '#laboratory/components/page-header.tsx';
import { Popover } from '#laboratory/components/popover.tsx';
import { CLUSTER_ROUTE } from '#laboratory/state/routes.ts';
import { type Dialog, openDialog } from '#laboratory/state/ui-store.ts';
import { CODING_EXERCISES } from '../../content/coding';
import { CHAPTERS } from '../../content/lessons/chapters';
import { Review } from '../lessons/review';
import {
  importProgress,
  markExerciseSolved,
  missedPredictions,
  serializeProgress,
  useProgress,
} from '../state/course-progress';
import { isHeir, latestEnrolment, NO_STUDENT, readEnrolments, useOwner } from '../state/enrolments';
import { legacySolutions, readLegacyCode } from '../state/legacy-work';
import {
  assignmentRoute,
  BUILDER_ROUTE,
  chapterRoute,
  DEMO_ROUTE,
  GRADING_ROUTE,
  LESSON_EDITOR,
} from '../state/routes';
import { CoursePath } from './course-path';

export function CoursePage() {
  // Restore progress from the saved solutions, because earlier releases could lose it with localStorage.
  useEffect(() => {
    const owner = useOwner.getState();
    if (owner !== NO_STUDENT && !isHeir(owner)) return;

    void legacySolutions.readAll().then((solutions) => {
      for (const solution of solutions) void markExerciseSolved(solution.name, solution);
    });
    for (const { name } of CODING_EXERCISES)
      void readLegacyCode(name).then((code) => {
        if (code?.solution !== undefined) void markExerciseSolved(name, { commands: 0 });
      });
  }, []);

  const done = useProgress((progress) => progress.lessons);
  const next = CHAPTERS.find(({ name }) => !done.includes(name));
  const doneCount = CHAPTERS.filter(({ name }) => done.includes(name)).length;

  return (
    <div className="h-full overflow-auto bg-stage">
      <PageHeader title="Course" className="min-h-13 flex-wrap gap-x-3">
        <span className="font-medium text-ink-2">Course</span>
        <TeachMenu />
        <ProgressFileControls done={doneCount} of={CHAPTERS.length} />
      </PageHeader>
      <main className="mx-auto max-w-6xl px-5 pt-8 pb-12">
        <h1 className="text-2xl font-semibold tracking-tight">How a distributed key-value store works</h1>
        <p className="mt-1 text-[0.9375rem] text-ink-2">
          A shop outgrows its server. In thirteen chapters, a little over an hour in all, you break its store and fix
          it. Each chapter runs a real cluster in your browser, and no data leaves your machine.
        </p>
        <FrameNotice className="mt-4" advice="To take your progress along, export it here and import it in the tab." />
        <StudentAssignments />
        <ReviewOffer />
        <CoursePath next={next}>
          {next === undefined ? (
            <p className="font-semibold">
              You have finished all the chapters. Their exercises and further topics are below.
            </p>
          ) : (
            <a
              href={chapterRoute(next.number)}
              className="rounded-lg bg-accent px-5 py-2.5 text-base font-semibold text-accent-ink hover:brightness-110"
            >
              {doneCount === 0 ? 'Start' : 'Continue'} with chapter {next.number}
            </a>
          )}
        </CoursePath>
        <nav aria-label="Explore" className={`mt-8 ${NAV_CLASS}`}>
          <span>Explore:</span>
          {navLink(DEMO_ROUTE, 'Watch the demo')}
          {navLink(CLUSTER_ROUTE, 'Try it yourself')}
          {navLink(CLUSTER_ROUTE, 'Open a run', () => openAfterNavigation('runs'))}
        </nav>
      </main>
    </div>
  );
}

const AssignDialog = lazyComponent(async () => (await import('../exercises/assign-dialog')).AssignDialog);

const NAV_CLASS = 'flex flex-wrap items-baseline gap-x-3 text-ink-2';

const navLink = (href: string, text: string, onClick?: () => void) => (
  <a
    key={href + text}
    href={href}
    onClick={onClick}
    className="rounded-sm py-1 underline underline-offset-2 hover:text-ink"
  >
    {text}
  </a>
);

/** Following a link closes any dialog that is already open. */
function openAfterNavigation(dialog: Dialog): void {
  const stopListening = onHashChange(() => {
    stopListening();
    if (currentHash() === CLUSTER_ROUTE) openDialog(dialog);
  });
}

function ReviewOffer() {
  const count = useProgress((progress) => missedPredictions(progress).length);
  const [isOpen, setOpen] = useState(false);
  if (isOpen) return <Review onClose={() => setOpen(false)} />;
  if (count === 0) return null;
  return (
    <Button className="mt-3" onClick={() => setOpen(true)}>
      Review {countOf(count, 'question')} that you missed
    </Button>
  );
}

function StudentAssignments() {
  const enrolments = readEnrolments();
  const student = latestEnrolment(useOwner())?.student;
  if (student === undefined) return null;

  return (
    <nav aria-label="Assignments" className={`mt-3 ${NAV_CLASS}`}>
      <span>
        Progress of <bdi>{student.name}</bdi>
      </span>
      {enrolments.map(({ id, title }) => navLink(assignmentRoute(id), `Assignment: ${title}`))}
    </nav>
  );
}

function TeachMenu() {
  const [isAssigning, setAssigning] = useState(false);
  const trigger = (
    <Button>
      Teach <ChevronDown aria-hidden size="0.875rem" />
    </Button>
  );

  return (
    <>
      <Popover
        label="Teach"
        trigger={trigger}
        className="max-h-(--radix-popover-content-available-height) w-96 max-w-[calc(100vw-1rem)] overflow-y-auto p-4"
      >
        {(close) => (
          <ul className="space-y-3 [&_p]:text-ink-2 *:*:first:font-medium *:*:first:text-ink">
            <li>
              {navLink(CLUSTER_ROUTE, 'Write a lesson', () => openAfterNavigation(LESSON_EDITOR))}
              <p>Record your actions in the cluster, and add text and questions.</p>
            </li>
            <li>
              <Button look="link" className="decoration-current" onClick={() => [close(), setAssigning(true)]}>
                Assign an exercise…
              </Button>
              <p>Get a link to one exercise, without points.</p>
            </li>
            <li>
              {navLink(BUILDER_ROUTE, 'Set homework')}
              <p>Build an assignment from lessons, exercises and problems, with points.</p>
            </li>
            <li>
              {navLink(GRADING_ROUTE, 'Grade submissions')}
              <p>Grade the files that students hand in, and export the marks.</p>
            </li>
            <li>
              <h2>Start a live class</h2>
              <p>
                Students vote and use your cluster from their phones. Run this in Ringside’s folder, and open the
                teacher link that it prints:
              </p>
              <code className="mt-1 block rounded-md bg-raised px-2 py-1 font-mono text-xs select-all">
                npm run class -- --host 0.0.0.0
              </code>
            </li>
          </ul>
        )}
      </Popover>
      {isAssigning && <AssignDialog onClose={() => setAssigning(false)} />}
    </>
  );
}

function ProgressFileControls({ done, of }: { readonly done: number; readonly of: number }) {
  const save = () => saveJson(serializeProgress(useProgress.getState()), 'ringside-progress.json');
  const importFile = ([file]: readonly [File, ...File[]]) =>
    void withErrorToast(async () => importProgress(decodeText(new Uint8Array(await file.arrayBuffer()))));
  return (
    <p className="ml-auto flex gap-3 text-ink-2">
      <span className="font-medium">
        {done} of {of} chapters done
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
