// A student's page for an assignment: their name and id, their progress, and the submission file to hand in.

import { Circle, CircleCheck } from 'lucide-react';
import { type FormEvent, useCallback, useEffect, useMemo, useState } from 'react';
import { thrownMessage } from '../../../../base/lab-error';
import { textDigest } from '../../../../base/sha256';
import { countOf } from '../../../../base/text/count-of';
import { type Assignment, itemKey, sumPoints } from '../../../../course/assignments/assignment';
import { parseAssignmentLink } from '../../../../course/assignments/assignment-file';
import { itemTitle } from '../../../../course/assignments/item-kinds';
import {
  parseSubmission,
  type Student,
  submissionText,
  type Work,
  workHashes,
} from '../../../../course/assignments/submission';
import { redirect } from '../../../browser/address';
import { isFramed, reportIfFormsBlocked, whenDownloadStarts } from '../../../browser/frame-sandbox';
import { lazyComponent } from '../../../browser/lazy-component';
import { openTextFile, saveTextFile } from '../../../browser/text-files';
import { showError, withErrorToast } from '../../../browser/toast';
import { Alert } from '../../../components/alert';
import { ArrivalHeading } from '../../../components/arrival-heading';
import { Button } from '../../../components/button';
import { FileButton, Input } from '../../../components/fields';
import { LoadingPage } from '../../../components/loading-page';
import {
  type Enrolment,
  findEnrolment,
  findOwnEnrolment,
  saveEnrolments,
  storedStudents,
  useOwner,
} from '../../../state/enrolments';
import { assignmentRoute, designTaskRoute } from '../../../state/routes';
import { useFailedSaves } from '../../../state/work-document';
import { requestPersistence } from '../../../state/work-store';
import { SaveFailure } from '../../course/items/save-failure';
import { IdentityQuestion } from './identity-question';
import { itemProgress, pageOf } from './item-pages';
import { OwnTabOffer, requestWorkFromOpener } from './own-tab';
import { Field, HEADING_CLASS, PANEL_CLASS, PageFrame } from './page-frame';
import { collectWork, enrol, findPredecessor, ownedBy, restoreSubmission } from './student-work';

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
  const enrolment = assignment && findOwnEnrolment(assignment.id);
  if (assignment === undefined || enrolment === undefined) return undefined;

  const designs = assignment.items.filter((item) => item.kind === 'design');
  const item = designs.find(({ name }) => hash === designTaskRoute(assignment.id, name));
  return item && { assignment, item, ...ownedBy(enrolment) };
}

export function AssignmentPage({ hash }: { readonly hash: string }) {
  const owner = useOwner();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the enrolment depends on the tab's student
  const assigned = useMemo(() => findDesignTask(hash), [hash, owner]);
  return assigned === undefined ? <AssignmentOverview hash={hash} /> : <DesignTaskPage assigned={assigned} />;
}

type Enrol = (corrected?: Enrolment) => Promise<unknown>;

type Mode =
  | { readonly is: 'showing' | 'editing' | 'changing' }
  | { readonly is: 'asking'; readonly former: Enrolment; readonly next: Student; readonly apply: Enrol };

function AssignmentOverview({ hash }: { readonly hash: string }) {
  const [{ assignment, error }, setOpened] = useState(() => findAssignmentForHash(hash));
  useOwner(); // the enrolment depends on the tab's student
  const enrolment = storedStudents.useValue(() => assignment && findOwnEnrolment(assignment.id));
  const [mode, setMode] = useState<Mode>({ is: enrolment === undefined ? 'editing' : 'showing' });
  useEffect(reportIfFormsBlocked, []);

  const finish = useCallback(async (change: Promise<unknown>): Promise<void> => {
    setMode({ is: 'changing' });
    await change.finally(() => setMode({ is: 'showing' }));
  }, []);
  const changeStudent = useCallback(
    async (assignmentId: string, next: Student, apply: Enrol): Promise<void> => {
      const former = findPredecessor(assignmentId, next);
      if (former === undefined) await finish(apply());
      else setMode({ is: 'asking', former, next, apply });
    },
    [finish],
  );

  const restore = useCallback(
    (text: string, savedHashes?: readonly string[]): Promise<void> => {
      const submission = parseSubmission(text);
      return changeStudent(submission.assignment, submission.student, async (corrected) => {
        const route = assignmentRoute(
          await restoreSubmission(submission, { open: assignment, corrected, savedHashes }),
        );
        redirect(route);
        setOpened(findAssignmentForHash(route));
      });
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
      {assignment !== undefined && isFramed() && <OwnTabOffer assignment={assignment} />}
      {assignment !== undefined && showsForm && (
        <StudentForm
          student={enrolment?.student}
          onSubmit={(student) =>
            changeStudent(assignment.id, student, (corrected) => enrol(assignment, student, corrected)).catch(showError)
          }
        />
      )}
      {mode.is === 'asking' && (
        <IdentityQuestion
          former={mode.former.student}
          next={mode.next}
          onAnswer={(isCorrection) => finish(mode.apply(isCorrection ? mode.former : undefined)).catch(showError)}
          onCancel={() => setMode({ is: 'showing' })}
        />
      )}
      {assignment !== undefined && enrolment !== undefined && mode.is === 'showing' && (
        <>
          <p>
            {enrolment.student.name} ({enrolment.student.id}){' '}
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
    const refresh = (): void => {
      saveEnrolments(findEnrolment(assignment.id) ?? enrolment); // a new tab opens as the latest student
      collectWork(assignment, ownedBy(enrolment)).then(setWork, showError);
    };
    void enrol(assignment, student).catch(showError).then(refresh);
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
  useEffect(() => {
    if (unsaved > 0) requestPersistence(); // finishing a lesson does not request it
  }, [unsaved]);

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
