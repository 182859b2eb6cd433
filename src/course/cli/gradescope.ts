// Grades one submission in Gradescope's directory layout and writes its results.json.
import { mkdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { assert } from '#base/assert.ts';
import { LabError } from '#base/lab-error.ts';
import { countOf } from '#base/text/count-of.ts';
import { parseFile } from '#base/text/parse-file.ts';
import { readText } from '#simulator/cli/files.ts';
import { filesMatching, OutputFiles } from '#simulator/cli/output-files.ts';
import { showsAnswersAfter } from '../assignments/assigned-problem';
import { type Assignment, type Item, sumPoints } from '../assignments/assignment';
import { normalizeStudentId } from '../assignments/student-id';
import { type Gradebook, gradeClass, type ItemGrade, type StudentGrade } from '../gradebook/gradebook';
import { sharesNoNameWord } from '../gradebook/participant';
import { buildRoster, type Roster, type Upload } from '../gradebook/roster';
import type { GradingJob, Outcome } from '../grading/grading-job';
import { readUploads } from './grade-input';
import { threadPool } from './grade-threads';

const optionalText = z.union([z.string(), z.number().transform(String)]).nullish();
const metadataSchema = z.object({
  assignment: z.object({ group_submission: z.boolean().nullish() }).nullish(),
  users: z.array(z.object({ name: optionalText, email: optionalText, sid: optionalText })).default([]),
});
type Metadata = z.output<typeof metadataSchema>;

const RESULT_FILES = filesMatching('a result for Gradescope', /^\s*\{.*"(score|tests|output_format)"\s*:/s);

/** Requests plain text, because Gradescope treats the top-level output as HTML by default. */
const PLAIN_TEXT = { output_format: 'text', test_output_format: 'text', test_name_format: 'text' };

/** Gradescope then shows what the autograder prints only to the course's staff. */
const HIDDEN_LOG = { stdout_visibility: 'hidden' };

const OUT_OF_TIME: Outcome = { status: 'ungraded', reason: 'The autograder ran out of time.' };

const NOT_GRADED = 'Not graded. The autograder could not finish replaying this item, so ask your teacher to grade it.';

interface Limits {
  /** The time limit for replaying one assignment item. */
  readonly timeoutSeconds: number;
  /** The time limit for the whole submission. */
  readonly deadlineSeconds: number;
}

export async function gradeForGradescope(assignment: Assignment, folder: string, limits: Limits): Promise<void> {
  const path = join(folder, 'results', 'results.json');
  await mkdir(join(folder, 'results'), { recursive: true });
  const files = new OutputFiles([]);
  await files.reserve(path, RESULT_FILES);
  const draft = await files.reserve(`${path}.tmp`, RESULT_FILES);
  const saveResults = async (results: object): Promise<void> => {
    await draft.write(JSON.stringify({ ...PLAIN_TEXT, ...HIDDEN_LOG, ...results }, undefined, 2));
    await rename(`${path}.tmp`, path); // a killed grader must not leave half a file
  };

  const metadata = await readMetadata(folder);
  try {
    const uploader = { lms: 'Gradescope', id: '', name: '', isLate: false } as const;
    const uploads = await readUploads([join(folder, 'submission')], { uploader });
    const roster = withLatestFileOnly(buildRoster(assignment, uploads), metadata);

    let flags: readonly string[] = [];
    for await (const gradebook of gradeItemByItem(assignment, roster, limits)) {
      const results = gradescopeResults(gradebook, metadata);
      flags = results.extra_data.flags;
      await saveResults(results);
    }
    for (const flag of flags) console.log(`Flag: ${flag}`);
  } catch (thrown) {
    // Score 0 for an invalid upload. Rethrow any other error, so that Gradescope reports a failed autograder.
    if (!(thrown instanceof LabError && ['bad-result', 'bad-archive'].includes(thrown.code))) throw thrown;
    await saveResults({ score: 0, output: thrown.message });
  }
}

async function readMetadata(folder: string): Promise<Metadata> {
  // The file is absent when the autograder runs outside Gradescope.
  const text = await readText(join(folder, 'submission_metadata.json')).catch(() => '{}');
  return parseFile(text, metadataSchema, 'no-json', 'submission metadata');
}

/**
 * Counting the best file would give extra tries, and naming it would tell the student which withheld answers are
 * better. Throws LabError `bad-result` if several students' files are not a group's.
 */
function withLatestFileOnly({ students, files }: Roster, { users, assignment }: Metadata): Roster {
  const isGroup = users.length > 1 || assignment?.group_submission === true;
  if (students.length > 1 && !isGroup)
    throw new LabError('bad-result', 'The upload has submissions with different names and ids. Upload only your own.');

  const savedAtMs = ({ submission }: Upload): number => submission?.savedAtMs ?? 0;
  const latest = students.flat().reduce((newest, next) => (savedAtMs(next) > savedAtMs(newest) ? next : newest));
  const note = `Only the latest file counts, which is ${latest.path}.`;

  return {
    students: [[latest]],
    files: files.map((file) =>
      file.status === 'graded' && file.path !== latest.path ? { ...file, status: 'superseded', note } : file,
    ),
  };
}

/** Yields the grades so far: before the first replay and after each one. */
async function* gradeItemByItem(assignment: Assignment, roster: Roster, limits: Limits): AsyncGenerator<Gradebook> {
  const endsAtMs = Date.now() + limits.deadlineSeconds * 1000;
  const outcomes = new Map<string, Outcome>();
  for (;;) {
    let next: GradingJob | undefined;
    const cachedOutcomes = async (jobs: readonly GradingJob[]) => {
      next = jobs.find(({ text }) => !outcomes.has(text));
      return jobs.map(({ text }) => outcomes.get(text) ?? OUT_OF_TIME);
    };
    yield await gradeClass(assignment, roster, cachedOutcomes, true);
    const leftSeconds = (endsAtMs - Date.now()) / 1000;
    if (next === undefined || leftSeconds <= 0) return;
    const [outcome = OUT_OF_TIME] = await threadPool(1, Math.min(limits.timeoutSeconds, leftSeconds))([next]);
    outcomes.set(next.text, outcome.status === 'ungraded' && Date.now() >= endsAtMs ? OUT_OF_TIME : outcome);
  }
}

/** The student sees `output` and `tests`, so neither has a flag. Gradescope hides `score` while it hides a test. */
function gradescopeResults({ assignment, students: [student], files }: Gradebook, metadata: Metadata) {
  assert(student !== undefined, 'the latest file is graded');

  const flags = [
    ...uploaderMismatchFlags(student, metadata),
    ...student.flags,
    ...student.items.flatMap(ungradedFlags),
  ];
  const fileLines = files.map(({ path, status, note }) => `${status}: ${path} ${note}`.trim());

  return {
    score: sumPoints(student.items),
    output: [`Submission of ${student.name} (${student.id}).`, ...fileLines].join('\n'),
    extra_data: { id: student.id, flags },
    tests: student.items.map((grade, i) => ({
      number: String(i + 1),
      name: grade.title,
      max_score: grade.maxPoints,
      ...testResult(grade),
      ...(isWithheld(assignment.items[i], grade) && { visibility: 'after_published' }),
    })),
  };
}

/** An item that was not graded has neither a score nor a status. */
function testResult({ status, points, reason }: ItemGrade) {
  if (status === 'ungraded') return { output: NOT_GRADED };

  const isPassed = status === 'solved' || (status === 'skipped' && points > 0);
  return { score: points, status: isPassed ? 'passed' : 'failed', output: reason };
}

/** Ignores the score, because a test that appears for right answers would let a student try again by uploading. */
function isWithheld(item: Item | undefined, { marked }: ItemGrade): boolean {
  const lastRound = Math.max(0, (marked?.tryCount ?? 0) - 1);
  return item?.kind === 'problem' && !showsAnswersAfter(item, lastRound, 0);
}

const ungradedFlags = ({ title, status, maxPoints, reason }: ItemGrade): readonly string[] =>
  status === 'ungraded'
    ? [`“${title}” was not graded, so the score lacks up to ${countOf(maxPoints, 'point')}. ${reason}`]
    : [];

/**
 * Flags a submission whose student id does not match the uploading account. The autograder sees only one submission, so
 * it cannot detect copying by comparing students.
 */
function uploaderMismatchFlags({ name, id }: StudentGrade, { users }: Metadata): readonly string[] {
  if (users.length === 0) return [];
  const ids = users
    .flatMap(({ sid, email }) => [sid, email, email?.split('@')[0]])
    .map((each) => normalizeStudentId(each ?? ''));
  if (ids.includes(normalizeStudentId(id))) return [];
  if (users.every((user) => sharesNoNameWord(name, user.name ?? '')))
    return ['The name and id in the file do not match the Gradescope account.'];
  return users.some(({ sid }) => sid)
    ? ['The id in the file does not match the Gradescope account.']
    : ['The id in the file does not match the Gradescope account, which has an email address but no student id.'];
}
