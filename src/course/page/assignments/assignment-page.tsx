// A student's page for an assignment: their name and id, their progress, and the submission file to hand in.

import { Circle, CircleCheck } from 'lucide-react';
import { type FormEvent, useCallback, useEffect, useMemo, useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { textDigest } from '#base/sha256.ts';
import { countOf } from '#base/text/count-of.ts';
import { isFramedByOtherSite, redirect } from '#laboratory/browser/address.ts';
import { reportIfFormsBlocked, whenDownloadStarts } from '#laboratory/browser/frame-sandbox.ts';
import { lazyComponent } from '#laboratory/browser/lazy-component.ts';
import { openTextFile, saveTextFile } from '#laboratory/browser/text-files.ts';
import { showError, withErrorToast } from '#laboratory/browser/toast.ts';
import { Alert } from '#laboratory/components/alert.tsx';
import { ArrivalHeading } from '#laboratory/components/arrival-heading.tsx';
import { Button } from '#laboratory/components/button.tsx';
import { FileButton, Input } from '#laboratory/components/fields.tsx';
import { LoadingPage } from '#laboratory/components/loading-page.tsx';
import { isEqual, useFailedSaves } from '#laboratory/state/work-document.ts';
import { type Assignment, itemKey, sumPoints } from '../../assignments/assignment';
import { parseAssignmentLink } from '../../assignments/assignment-file';
import { itemTitle } from '../../assignments/item-kinds';
import { studentText } from '../../assignments/student-id';
import { parseSubmission, type Student, submissionText, type Work, workHashes } from '../../assignments/submission';
import { SaveFailure } from '../items/save-failure';
import {
  type Enrolment,
  findAssignmentLink,
  findEnrolment,
  saveEnrolments,
  storedStudents,
  useOwner,
} from '../state/enrolments';
import { assignmentRoute, designTaskRoute } from '../state/routes';
import { type Answer, type Identity, nextQuestion, type Question } from './identity';
import { IdentityQuestion } from './identity-question';
import { itemProgress, pageOf } from './item-pages';
import { OwnTabOffer, requestWorkFromOpener } from './own-tab';
import { Field, HEADING_CLASS, PANEL_CLASS, PageFrame } from './page-frame';
import { collectWork, enrol, ownedBy, restoreSubmission, updatedEnrolment } from './student-work';

const DesignTaskPage = lazyComponent(async () => (await import('./design-task-page')).DesignTaskPage, <LoadingPage />);

function findAssignmentForHash(hash: string): { readonly assignment?: Assignment; readonly error?: string } {
  const prefix = assignmentRoute('');
  const link = hash.startsWith(prefix) ? findAssignmentLink(hash.split('/')[1] ?? '') : hash;
  if (link === undefined)
    return {
      error: 'This assignment was not started in this browser. Open your teacher’s link, or restore your file.',
    };
  try {
    return { assignment: parseAssignmentLink(link) };
  } catch (thrown) {
    return { error: thrownMessage(thrown) };
  }
}

/** Returns undefined unless `hash` is the address of a design task in an assignment that the student has started. */
function findDesignTask(hash: string) {
  const { assignment } = findAssignmentForHash(hash);
  const enrolment = assignment && findEnrolment(assignment.id);
  if (assignment === undefined || enrolment === undefined) return undefined;

  const designs = assignment.items.filter((item) => item.kind === 'design');
  const item = designs.find(({ name }) => hash === designTaskRoute(assignment.id, name));
  return item && { assignment, item, ...ownedBy(enrolment) };
}

export function AssignmentPage({ hash }: { readonly hash: string }) {
  const owner = useOwner();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the enrolment depends on who is signed in
  const assigned = useMemo(() => findDesignTask(hash), [hash, owner]);
  if (assigned === undefined) return <AssignmentOverview hash={hash} />;
  return <DesignTaskPage key={assigned.owner} assigned={assigned} />;
}

/** A student who is signing in. `apply` enrols them once they have answered every question. */
interface Applicant extends Identity {
  readonly assignmentId: string;
  readonly apply: (answers: readonly Answer[]) => Promise<unknown>;
}

type Mode =
  | { readonly is: 'showing' | 'editing' | 'changing' }
  | { readonly is: 'asking'; readonly applicant: Applicant; readonly question: Question };

const applicantFor = (assignment: Assignment, student: Student): Applicant => ({
  assignmentId: assignment.id,
  student,
  answers: [],
  apply: (answers) => enrol(assignment, student, answers),
});

/** Release 10f0e110 could put a student beside their own work without asking, so the list begins with that question. */
function arrivalMode(assignment: Assignment | undefined): Mode {
  const enrolment = assignment && findEnrolment(assignment.id);
  const applicant = assignment && enrolment && applicantFor(assignment, enrolment.student);
  const question = applicant && nextQuestion(applicant.assignmentId, applicant);
  return applicant && question ? { is: 'asking', applicant, question } : { is: 'showing' };
}

function AssignmentOverview({ hash }: { readonly hash: string }) {
  const [{ assignment, error }, setOpened] = useState(() => findAssignmentForHash(hash));
  useOwner(); // the enrolment depends on who is signed in
  const enrolment = storedStudents.useValue(() => assignment && findEnrolment(assignment.id));
  const [mode, setMode] = useState(() => arrivalMode(assignment));
  useEffect(reportIfFormsBlocked, []);
  // After a switch in another tab, an open form or question is about the wrong student.
  useEffect(() => useOwner.subscribe(() => setMode((now) => (now.is === 'changing' ? now : { is: 'showing' }))), []);

  const changeStudent = useCallback(async (applicant: Applicant): Promise<void> => {
    const question = nextQuestion(applicant.assignmentId, applicant);
    if (question !== undefined) return setMode({ is: 'asking', applicant, question });

    setMode({ is: 'changing' });
    await applicant.apply(applicant.answers).finally(() => setMode({ is: 'showing' }));
  }, []);

  const restore = useCallback(
    (text: string, savedHashes?: readonly string[]): Promise<void> => {
      const submission = parseSubmission(text);
      const apply = async (answers: readonly Answer[]): Promise<void> => {
        const route = assignmentRoute(await restoreSubmission(submission, { open: assignment, answers, savedHashes }));
        redirect(route);
        setOpened(findAssignmentForHash(route));
      };
      return changeStudent({ assignmentId: submission.assignment, student: submission.student, answers: [], apply });
    },
    [assignment, changeStudent],
  );
  const restoreFromFile = (files: Iterable<File>) => void openTextFile(files, restore);
  useEffect(
    () => requestWorkFromOpener((work) => void withErrorToast(() => restore(work.submission, work.savedHashes))),
    [restore],
  );

  const showsForm = mode.is === 'editing' || (mode.is === 'showing' && enrolment === undefined);
  return (
    <PageFrame title={assignment?.title ?? 'Assignment'} onDrop={({ files }) => restoreFromFile(files)}>
      <Alert text={error} className="text-warn" />
      {assignment !== undefined && isFramedByOtherSite() && <OwnTabOffer assignment={assignment} />}
      {assignment !== undefined && showsForm && (
        <StudentForm
          student={enrolment?.student}
          onSubmit={(student) => {
            const asksAgain = isEqual(student, enrolment?.student);
            changeStudent({ ...applicantFor(assignment, student), asksAgain }).catch(showError);
          }}
        />
      )}
      {mode.is === 'asking' && (
        <IdentityQuestion
          key={mode.applicant.answers.length}
          question={mode.question}
          next={mode.applicant.student}
          onAnswer={(isSamePerson) => {
            const answers = [...mode.applicant.answers, { ...mode.question, isSamePerson }];
            changeStudent({ ...mode.applicant, answers }).catch(showError);
          }}
          onCancel={() => setMode({ is: 'showing' })}
        />
      )}
      {assignment !== undefined && enrolment !== undefined && mode.is === 'showing' && (
        <>
          <p>
            <span data-student="">{studentText(enrolment.student)}</span>{' '}
            <Button look="link" onClick={() => setMode({ is: 'editing' })}>
              Change
            </Button>
          </p>
          <AssignmentProgress key={enrolment.owner} assignment={assignment} enrolment={enrolment} />
        </>
      )}
      <p className="flex flex-wrap items-center gap-x-3 gap-y-1 text-ink-2">
        <FileButton label="Restore from a submission" onFiles={restoreFromFile} />
        Continue work that you saved in another browser.
      </p>
    </PageFrame>
  );
}

interface StudentFormProps {
  readonly student: Student | undefined;
  readonly onSubmit: (student: Student) => void;
}

function StudentForm({ student, onSubmit }: StudentFormProps) {
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    onSubmit({ name: String(form.get('name')).trim(), id: String(form.get('student')).trim() });
  };

  const input = { required: true, pattern: '.*[^\\s\\p{Cf}].*', maxLength: 200 };
  return (
    <form onSubmit={submit} className={PANEL_CLASS}>
      <div className="flex flex-wrap gap-3">
        <Field label="Your name">
          <Input {...input} name="name" autoComplete="name" defaultValue={student?.name} />
        </Field>
        <Field label="Student id">
          <Input {...input} name="student" autoCapitalize="none" defaultValue={student?.id} />
        </Field>
      </div>
      <p className="text-ink-2">
        Check your id: this browser keeps your work under it, and it determines your variant of each exercise.
      </p>
      <Button type="submit" look="primary">
        Start
      </Button>
    </form>
  );
}

function AssignmentProgress({
  assignment,
  enrolment,
}: {
  readonly assignment: Assignment;
  readonly enrolment: Enrolment;
}) {
  const { student, savedHashes } = enrolment;
  const [work, setWork] = useState<Work>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: another student gets a new component
  useEffect(() => {
    const refresh = (): void => void collectWork(assignment, ownedBy(enrolment)).then(setWork, showError);
    void updatedEnrolment(assignment, student, enrolment.owner).then(saveEnrolments).catch(showError).then(refresh);
    window.addEventListener('focus', refresh); // items may be open in other tabs
    return () => window.removeEventListener('focus', refresh);
  }, [assignment]);
  if (work === undefined) return null;

  const { items, title } = assignment;
  const rows = items.map((item) => {
    const assigned = { assignment, item, ...ownedBy(enrolment) };
    const hasVersions = pageOf(item).hasOtherVersions?.(assigned);
    return {
      item,
      hasVersions,
      route: pageOf(item).route(assigned),
      ...itemProgress(assigned, work[itemKey(item)] ?? {}),
    };
  });
  const done = rows.filter(({ isDone }) => isDone);
  const unmarked = rows.flatMap(({ item, isUnmarked }) => (isUnmarked ? item : []));

  const save = async (): Promise<void> => {
    const latest = await collectWork(assignment, ownedBy(enrolment));
    whenDownloadStarts(() => {
      saveEnrolments({ ...enrolment, savedHashes: [...workHashes(latest)] });
      setWork(latest);
    });
    const text = submissionText(assignment, student, latest, Date.now());
    // Marking may be anonymous, so a code tells the students' files apart, and not their names.
    const code = textDigest(`${assignment.id} ${student.id}`).slice(0, 6);
    saveTextFile(text, `${title} submission ${code}`, 'json');
  };

  return (
    <section aria-label="Progress" className={PANEL_CLASS}>
      <ArrivalHeading as="h2" label="Score" className={HEADING_CLASS}>
        {done.length} of {items.length} done · {sumPoints(rows)} of {sumPoints(items)} points
        {unmarked.length > 0 && ` · ${sumPoints(unmarked)} still to be marked`}
      </ArrivalHeading>
      <ol className="divide-y divide-line border-y border-line">
        {rows.map(({ item, route, isDone, prefix, hasVersions }) => {
          const Icon = isDone ? CircleCheck : Circle;
          return (
            <li key={itemKey(item)}>
              <a href={route} className="flex min-h-11 items-center gap-2.5 p-1 hover:bg-raised">
                <Icon aria-hidden size="1.125rem" className={`shrink-0 ${isDone ? 'text-ok' : 'text-ink-2'}`} />
                <span className="min-w-0 flex-1 font-medium">
                  {itemTitle(item)}
                  {hasVersions && (
                    <span className="block font-normal text-warn">
                      Your text has another version. Open this item to choose.
                    </span>
                  )}
                </span>{' '}
                <span className="text-ink-2">
                  {prefix}
                  {item.points} {item.points === 1 ? 'point' : 'points'}
                </span>
              </a>
            </li>
          );
        })}
      </ol>
      <SaveStatus hashes={workHashes(work)} savedHashes={savedHashes} />
      <p className="flex flex-wrap items-center gap-x-3 gap-y-1 text-ink-2">
        <Button look="primary" onClick={() => void save().catch(showError)}>
          Save submission
        </Button>
        Upload this one file to your course site. Ringside sends nothing.
      </p>
    </section>
  );
}

function SaveStatus({ hashes, savedHashes }: Readonly<Record<'hashes' | 'savedHashes', readonly string[]>>) {
  const unsaved = hashes.filter((hash) => !savedHashes.includes(hash)).length;
  const hasFailed = useFailedSaves((failed) => failed.length > 0);
  if (hasFailed && unsaved > 0) return <SaveFailure />;

  return (
    <p role="status" className={unsaved > 0 ? 'text-warn' : 'text-ink-2'}>
      {unsaved > 0
        ? `Your work on ${countOf(unsaved, 'item')} is not in a saved submission. It is only in this browser, which may delete it; Safari does after seven days without a visit.`
        : hashes.length > 0
          ? 'All your work is in a saved submission.'
          : 'The browser may delete your work, so save a submission whenever you stop.'}
    </p>
  );
}
