// Grading results: a summary for each assignment item, each student's points, and the files that were skipped.

import { useState } from 'react';
import { countOf } from '#base/text/count-of.ts';
import { navigate } from '#laboratory/browser/address.ts';
import { saveTextFile } from '#laboratory/browser/text-files.ts';
import { showError } from '#laboratory/browser/toast.ts';
import { openComparison } from '#laboratory/compare/comparison-source.ts';
import { Button } from '#laboratory/components/button.tsx';
import { Select } from '#laboratory/components/fields.tsx';
import { openRun } from '#laboratory/state/open-run.ts';
import { CLUSTER_ROUTE } from '#laboratory/state/routes.ts';
import { closeRun, useRuns } from '#laboratory/state/runs.ts';
import { type Assignment, type Item, sumPoints } from '../../assignments/assignment';
import type { MarkedTry, ProblemGrade } from '../../assignments/problem-tries';
import { choicesText, designOf, validateDesignTask } from '../../design/design-task';
import { answerRows, answersText, tryHeading, writtenReasons } from '../../gradebook/answers-report';
import { type Gradebook, type ItemGrade, type StudentGrade, studentLabel } from '../../gradebook/gradebook';
import { classSummary, filesCsv, gradesCsv, reportedText, scoreText } from '../../gradebook/reports';
import { runIncluding } from '../../grading/attempt';
import { runFromResultFile } from '../../grading/grading-job';
import { unbroken } from '../../problems/answers';
import { HEADING_CLASS, PANEL_CLASS } from '../assignments/page-frame';
import { CompactProblem } from '../problems/compact-problem';
import { GRADING_ROUTE } from '../state/routes';

const NUMBER_FORMATS = [
  ['.', 'Decimal point (2.5)'],
  [',', 'Decimal comma (2,5)'],
] as const;

interface ClassResultsProps {
  readonly gradebook: Gradebook;
  readonly defaultDecimalMark: string;
}

export function ClassResults({ gradebook, defaultDecimalMark }: ClassResultsProps) {
  const [decimalMark = defaultDecimalMark, setDecimalMark] = useState<string>();
  const separator = decimalMark === ',' ? ';' : ',';
  const { assignment, students, files } = gradebook;
  const skipped = files.filter(({ status }) => status !== 'graded');
  // Without a BOM, spreadsheets guess the wrong encoding.
  const saveCsv = (table: string, name: string): void =>
    saveTextFile(`\ufeff${table}`, `${assignment.title} ${name}`, 'csv');

  return (
    <>
      <section aria-label="Class summary" className={PANEL_CLASS}>
        <h2 className={HEADING_CLASS}>Class summary, most missed first</h2>
        {classSummary(gradebook).map(({ key, title, solved, text }) => (
          <p key={key} className="grid items-center gap-x-3 sm:grid-cols-[1fr_8rem_16rem]">
            {title}
            <span aria-hidden className="h-1.5 overflow-hidden rounded-full bg-line">
              <span className="block h-full bg-ok" style={{ width: `${(100 * solved) / students.length}%` }} />
            </span>
            <span className="text-ink-2">{text}</span>
          </p>
        ))}
      </section>
      <WrittenReasons gradebook={gradebook} />
      <section aria-label="Students" className={PANEL_CLASS}>
        <div className="flex flex-wrap items-center justify-between gap-2">
          <h2 className={`${HEADING_CLASS} mr-auto`}>Students: {students.length}</h2>
          {assignment.items.some(({ kind }) => kind === 'problem' || kind === 'design') && (
            <Button onClick={() => saveTextFile(answersText(gradebook), `${assignment.title} answers`, 'txt')}>
              Save answers as text
            </Button>
          )}
          <span>
            <Select aria-label="Number format" value={decimalMark} options={NUMBER_FORMATS} onChange={setDecimalMark} />
          </span>
          <Button onClick={() => saveCsv(gradesCsv(gradebook, separator, decimalMark), 'grades')}>
            Save points and feedback
          </Button>
        </div>
        <div className="divide-y divide-line border-t border-line">
          {students.map((student) => (
            <StudentRow key={student.file} student={student} assignment={assignment} />
          ))}
        </div>
      </section>
      <section aria-label="Files" className={PANEL_CLASS}>
        <div className="flex flex-wrap items-center justify-between gap-2">
          <h2 className={HEADING_CLASS}>
            Graded {files.length - skipped.length} of {files.length} files
          </h2>
          <Button onClick={() => saveCsv(filesCsv(gradebook, separator), 'files')}>Save file list</Button>
        </div>
        <p className="whitespace-pre-line text-ink-2 empty:hidden">
          {skipped.map(({ path, status, note }) => `${path} (${status}): ${note}`).join('\n')}
        </p>
      </section>
    </>
  );
}

function WrittenReasons({ gradebook }: { readonly gradebook: Gradebook }) {
  const tasks = writtenReasons(gradebook);
  if (tasks.length === 0) return null;

  return (
    <section aria-label="Written reasons" className={PANEL_CLASS}>
      <h2 className={HEADING_CLASS}>Written reasons</h2>
      <p className="text-ink-2">
        A reason does not change the points. To take some off, change the grade on your course site.
      </p>
      {tasks.map(({ key, title, answers }) => (
        <details key={key} open>
          <summary className="cursor-pointer py-1 font-medium">{title}</summary>
          <ul className="divide-y divide-line border-t border-line">
            {answers.map(({ student, grade: { status, reported } }) => (
              <li key={student.file} className="grid gap-x-3 py-2 sm:grid-cols-[14rem_minmax(0,1fr)]">
                <p>
                  <bdi>{studentLabel(student)}</bdi>
                  <span className="block text-xs text-ink-2">
                    {status}
                    {reported?.tries !== undefined && ` · ${countOf(reported.tries, 'design')} tried`}
                  </span>
                </p>
                <p dir="auto" className={reported?.reason ? 'wrap-anywhere' : 'text-warn'}>
                  {reported?.reason ? `“${reported.reason}”` : 'No reason was given.'}
                </p>
              </li>
            ))}
          </ul>
        </details>
      ))}
    </section>
  );
}

/** The id of the last student run opened. Only a few runs can be open, so it is closed before the next opens. */
let lastRun = '';

/** Opens the run at the moment of its feedback, which can be after the student's last command. */
async function showStudentRun(student: StudentGrade, { title, result = '', seed, at }: ItemGrade): Promise<void> {
  const run = runFromResultFile(result, seed);
  const name = `${title}: ${studentLabel(student)}`;
  const fromPage = { hash: GRADING_ROUTE, name: 'grades' };

  navigate(CLUSTER_ROUTE);
  closeRun(lastRun);
  if (await openRun(runIncluding(run, at), { name, at, fromPage })) lastRun = useRuns.getState().shown;
}

interface DesignLinkProps {
  readonly student: StudentGrade;
  readonly item: Item | undefined;
  readonly grade: ItemGrade;
}

/** Opens the student's design in Compare, on the seed that decided its grade. */
function DesignLink({ student, item, grade: { choices, seed } }: DesignLinkProps) {
  if (item?.kind !== 'design' || choices === undefined || seed === undefined) return null;

  const showDesign = (): void => {
    const scenario = validateDesignTask(item.task);
    openComparison({
      title: `The design of ${studentLabel(student)}`.slice(0, 200),
      about: `Seed ${seed} decided the grade. The student chose ${choicesText(item.task, choices)}.`.slice(0, 400),
      scenario: { ...scenario, seed },
      designs: [{ ...designOf(item.task, scenario, choices), name: 'Submitted design' }],
    });
  };
  return (
    <Button look="link" onClick={showDesign}>
      Open in Compare
    </Button>
  );
}

/** One student's points. The row expands to show warnings, feedback, answers and links to the student's runs. */
function StudentRow({ student, assignment }: { readonly student: StudentGrade; readonly assignment: Assignment }) {
  const { name, id, participant, points, items, flags, problem, file } = student;
  const [isOpen, setOpen] = useState(false); // a class has thousands of figures, so only an open row draws its own
  const saveAnswers = (): void =>
    saveTextFile(answersText({ assignment, students: [student] }), `${assignment.title} ${name} answers`, 'txt');

  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary className="cursor-pointer py-2 hover:bg-raised">
        <span className="float-right ml-3 tabular-nums">
          {points === undefined ? 'needs review' : `${points} of ${sumPoints(assignment.items)}`}
        </span>
        <bdi className="font-medium">{name}</bdi>{' '}
        <bdi className="text-ink-2">
          {[id, participant && !student.isAnonymous && studentLabel(student), participant?.isLate && 'late']
            .filter(Boolean)
            .join(' · ')}
        </bdi>{' '}
        {flags.length > 0 && <span className="text-warn">flagged</span>}
      </summary>
      <ul className="space-y-1 pb-3 pl-4">
        {[problem, ...flags].filter(Boolean).map((text) => (
          <li key={text} className="text-warn">
            {text}
          </li>
        ))}
        {items.map((item, i) => (
          <li key={item.key}>
            {scoreText(item)} <span className="text-ink-2">{item.reason}</span>{' '}
            {item.held !== undefined && (
              <Button look="link" onClick={() => void showStudentRun(student, item).catch(showError)}>
                Open run
              </Button>
            )}
            <DesignLink student={student} item={assignment.items[i]} grade={item} />
            <p className="font-medium wrap-anywhere empty:hidden">{reportedText(item)}</p>
            {isOpen && item.marked !== undefined && <MarkedTries grade={item.marked} />}
          </li>
        ))}
        {items.some(({ marked, choices }) => (marked ?? choices) !== undefined) && (
          <li>
            <Button look="link" onClick={saveAnswers}>
              Save this student’s answers
            </Button>
          </li>
        )}
        <li className="text-xs text-ink-2">{file}</li>
      </ul>
    </details>
  );
}

/** A student's tries at one problem: each question, the typed answers and the right ones. The counted try is open. */
function MarkedTries({ grade }: { readonly grade: ProblemGrade }) {
  return grade.tries.map((marked) => (
    <details
      key={marked.round}
      open={marked === grade.counted}
      className="my-1.5 rounded-lg border border-line px-3 open:pb-2"
    >
      <summary className="cursor-pointer py-1.5">{tryHeading(grade, marked)}</summary>
      <CompactProblem problem={marked.problem}>
        <AnswerTable marked={marked} />
      </CompactProblem>
    </details>
  ));
}

function AnswerTable({ marked }: { readonly marked: MarkedTry }) {
  return (
    <table className="mt-2 w-full table-fixed text-left">
      <thead>
        <tr className="text-xs text-ink-2 *:font-medium">
          <th className="w-1/3">Part</th>
          <th>Typed</th>
          <th>Right answer</th>
          <th className="w-12">Mark</th>
        </tr>
      </thead>
      <tbody>
        {answerRows(marked).map(({ label, typed, right, mark }) => (
          <tr key={label} className="border-t border-line align-top *:py-1 *:not-last:pr-2">
            <td>{label}</td>
            <td className="font-medium whitespace-pre-wrap">{typed}</td>
            <td>{unbroken(right)}</td>
            <td className={mark === 'right' ? 'text-ok' : 'font-semibold text-bad'}>{mark}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
