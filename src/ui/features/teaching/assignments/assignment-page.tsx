// A student's page for an assignment: their name and id, their progress, and the submission file to hand in.

import { Circle, CircleCheck } from 'lucide-react';
import { type FormEvent, useCallback, useEffect, useMemo, useState } from 'react';
import { thrownMessage } from '../../../../base/lab-error';
import { textDigest } from '../../../../base/sha256';
import { countOf } from '../../../../base/text/count-of';
import { type Assignment, itemKey, sumPoints } from '../../../../course/assignments/assignment';
import { parseAssignmentLink } from '../../../../course/assignments/assignment-file';
import { itemTitle } from '../../../../course/assignments/item-kinds';
import { type Student, submissionText, type Work } from '../../../../course/assignments/submission';
import { redirect } from '../../../browser/address';
import { isFramed, reportIfFormsBlocked, whenDownloadStarts } from '../../../browser/frame-sandbox';
import { lazyComponent } from '../../../browser/lazy-component';
import { openTextFile, saveTextFile } from '../../../browser/text-files';
import { showError } from '../../../browser/toast';
import { Alert } from '../../../components/alert';
import { ArrivalHeading } from '../../../components/arrival-heading';
import { Button } from '../../../components/button';
import { FileButton, Input } from '../../../components/fields';
import { LoadingPage } from '../../../components/loading-page';
import { findEnrolment } from '../../../state/enrolments';
import { assignmentRoute, designTaskRoute } from '../../../state/routes';
import { requestPersistence } from '../../../state/work-store';
import { itemProgress, pageOf } from './item-pages';
import { OwnTabOffer, requestWorkFromOpener } from './own-tab';
import { Field, HEADING_CLASS, PANEL_CLASS, PageFrame } from './page-frame';
import { carryTriesTo, collectWork, enrol, markSaved, restoreSubmission, workHashes } from './student-work';

const DesignTaskPage = lazyComponent(async () => (await import('./design-task-page')).DesignTaskPage, <LoadingPage />);

function findAssignmentForHash(hash: string): { readonly assignment?: Assignment; readonly error?: string } {
  const prefix = assignmentRoute('');
  const link = hash.startsWith(prefix) ? findEnrolment(hash.split('/')[1] ?? '')?.link : hash;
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
  const studentId = assignment && findEnrolment(assignment.id)?.student.id;
  if (assignment === undefined || studentId === undefined) return undefined;

  const designs = assignment.items.filter((item) => item.kind === 'design');
  const item = designs.find(({ name }) => hash === designTaskRoute(assignment.id, name));
  return item && { assignment, item, studentId };
}

export function AssignmentPage({ hash }: { readonly hash: string }) {
  const assigned = useMemo(() => findDesignTask(hash), [hash]);
  return assigned === undefined ? <AssignmentOverview hash={hash} /> : <DesignTaskPage assigned={assigned} />;
}

function AssignmentOverview({ hash }: { readonly hash: string }) {
  const [{ assignment, error }, setOpened] = useState(() => findAssignmentForHash(hash));
  const [student, setStudent] = useState(() => assignment && findEnrolment(assignment.id)?.student);
  const [isEditing, setEditing] = useState(student === undefined);
  useEffect(reportIfFormsBlocked, []);

  const showRestored = useCallback((id: string): void => {
    redirect(assignmentRoute(id));
    setOpened(findAssignmentForHash(assignmentRoute(id)));
    setStudent(findEnrolment(id)?.student);
    setEditing(false);
  }, []);
  const restoreFromFile = (files: Iterable<File>) =>
    void openTextFile(files, (text) => restoreSubmission(text, assignment).then(showRestored));
  useEffect(
    () =>
      requestWorkFromOpener(({ submission, savedHashes }) => {
        restoreSubmission(submission, assignment, savedHashes).then(showRestored, showError);
      }),
    [assignment, showRestored],
  );

  const startAssignment = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const form = new FormData(event.currentTarget);
    setStudent({ name: String(form.get('name')).trim(), id: String(form.get('student')).trim() });
    setEditing(false);
  };

  const input = { required: true, pattern: '.*\\S.*', maxLength: 200 };
  return (
    <PageFrame title={assignment?.title ?? 'Assignment'} onDrop={({ files }) => restoreFromFile(files)}>
      <Alert text={error} className="text-warn" />
      {assignment !== undefined && isFramed() && <OwnTabOffer assignment={assignment} />}
      {assignment !== undefined && isEditing && (
        <form onSubmit={startAssignment} className={PANEL_CLASS}>
          <div className="flex flex-wrap gap-3">
            <Field label="Your name">
              <Input {...input} name="name" autoComplete="name" defaultValue={student?.name} />
            </Field>
            <Field label="Student id">
              <Input {...input} name="student" autoCapitalize="none" defaultValue={student?.id} />
            </Field>
          </div>
          <p className="text-ink-2">
            Check your id: it determines your variant of each exercise, and solutions do not carry over to another id.
            {assignment.items.some(({ kind }) => kind === 'problem') &&
              ' Tries at problems do carry over, and your teacher sees the former id. On a shared computer, use your own browser profile.'}
          </p>
          <Button type="submit" look="primary">
            Start
          </Button>
        </form>
      )}
      {assignment !== undefined && student !== undefined && !isEditing && (
        <>
          <p>
            {student.name} ({student.id}){' '}
            <Button look="link" onClick={() => setEditing(true)}>
              Change
            </Button>
          </p>
          <AssignmentProgress assignment={assignment} student={student} />
        </>
      )}
      <p className="flex flex-wrap items-center gap-x-3 gap-y-1 text-ink-2">
        <FileButton label="Restore from a submission" onFiles={restoreFromFile} />
        Continue work that you saved in another browser.
      </p>
    </PageFrame>
  );
}

function AssignmentProgress({ assignment, student }: { readonly assignment: Assignment; readonly student: Student }) {
  const [work, setWork] = useState<Work>();
  useEffect(() => {
    const refresh = (): void => void collectWork(assignment, student.id).then(setWork, showError);
    void carryTriesTo(assignment, student.id)
      .catch(showError)
      .then(() => enrol(assignment, student))
      .catch(showError)
      .then(refresh);
    window.addEventListener('focus', refresh); // exercises may be open in other tabs
    return () => window.removeEventListener('focus', refresh);
  }, [assignment, student]);
  if (work === undefined) return null;

  const { items, title } = assignment;
  const rows = items.map((item) => {
    const assigned = { assignment, item, studentId: student.id };
    return { item, route: pageOf(item).route(assigned), ...itemProgress(assigned, work[itemKey(item)] ?? {}) };
  });
  const done = rows.filter(({ isDone }) => isDone);
  const unmarked = rows.flatMap(({ item, isUnmarked }) => (isUnmarked ? item : []));

  const save = async (): Promise<void> => {
    const latest = await collectWork(assignment, student.id);
    whenDownloadStarts(() => {
      markSaved(assignment.id, workHashes(latest));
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
        {rows.map(({ item, route, isDone, prefix }) => {
          const Icon = isDone ? CircleCheck : Circle;
          return (
            <li key={itemKey(item)}>
              <a href={route} className="flex min-h-11 items-center gap-2.5 p-1 hover:bg-raised">
                <Icon aria-hidden size="1.125rem" className={`shrink-0 ${isDone ? 'text-ok' : 'text-ink-2'}`} />
                <span className="min-w-0 flex-1 font-medium">{itemTitle(item)}</span>{' '}
                <span className="text-ink-2">
                  {prefix}
                  {item.points} {item.points === 1 ? 'point' : 'points'}
                </span>
              </a>
            </li>
          );
        })}
      </ol>
      <SaveStatus hashes={workHashes(work)} savedHashes={findEnrolment(assignment.id)?.savedHashes ?? []} />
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
  useEffect(() => {
    if (unsaved > 0) requestPersistence(); // finishing a lesson does not request it
  }, [unsaved]);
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
