// Grades one submission in Gradescope's directory layout and writes its results.json.
import { mkdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { z } from 'zod';
import { LabError } from '../base/lab-error';
import { parseFile } from '../base/text/parse-file';
import { type Assignment, sumPoints } from '../course/assignments/assignment';
import { normalizeStudentId } from '../course/assignments/student-id';
import type { GradingJob, Outcome } from '../course/grading/grading-job';
import { type Gradebook, gradeClass, isWithheld, type StudentGrade } from '../interop/gradebook/gradebook';
import { sharesNoNameWord } from '../interop/gradebook/participant';
import { buildRoster } from '../interop/gradebook/roster';
import { readText, writeOutputFile } from './files';
import { readUploads } from './grade-input';
import { threadPool } from './grade-threads';

const optionalText = z.union([z.string(), z.number().transform(String)]).nullish();
const metadataSchema = z.object({
  users: z.array(z.object({ name: optionalText, email: optionalText, sid: optionalText })).default([]),
});

/** Requests plain text, because Gradescope treats the top-level output as HTML by default. */
const PLAIN_TEXT = { output_format: 'text', test_output_format: 'text', test_name_format: 'text' };

/** Stays below 600 s, after which Gradescope by default stops an autograder and scores everything 0. */
export const DEFAULT_DEADLINE_SECONDS = 540;

const OUT_OF_TIME: Outcome = {
  status: 'ungraded',
  reason: 'The autograder ran out of time before it could replay this item. Ask your teacher to grade it.',
};

interface Limits {
  /** The time limit for replaying one assignment item. */
  readonly timeoutSeconds: number;
  /** The time limit for the whole submission. */
  readonly deadlineSeconds: number;
}

export async function gradeForGradescope(assignment: Assignment, folder: string, limits: Limits): Promise<void> {
  const path = join(folder, 'results', 'results.json');
  const saveResults = async (results: object): Promise<void> => {
    await mkdir(join(folder, 'results'), { recursive: true });
    await writeOutputFile(`${path}.tmp`, JSON.stringify({ ...PLAIN_TEXT, ...results }, undefined, 2));
    await rename(`${path}.tmp`, path); // a killed grader must not leave half a file
  };
  try {
    for await (const gradebook of gradeItemByItem(assignment, folder, limits))
      await saveResults(await gradescopeResults(gradebook, folder));
  } catch (thrown) {
    // Score 0 for an invalid upload. Rethrow any other error, so that Gradescope reports a failed autograder.
    if (!(thrown instanceof LabError && ['bad-result', 'bad-archive'].includes(thrown.code))) throw thrown;
    await saveResults({ score: 0, output: thrown.message });
  }
}

/** Yields the grades so far: before the first replay and after each one. */
async function* gradeItemByItem(assignment: Assignment, folder: string, limits: Limits): AsyncGenerator<Gradebook> {
  const endsAtMs = Date.now() + limits.deadlineSeconds * 1000;
  const uploader = { lms: 'Gradescope', id: '', name: '', isLate: false } as const;
  const roster = buildRoster(assignment, await readUploads([join(folder, 'submission')], { uploader }));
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

async function gradescopeResults(
  { students: [student, second], ...roster }: Gradebook,
  folder: string,
): Promise<object> {
  if (student === undefined || second !== undefined)
    throw new LabError('bad-result', 'The upload has submissions with different names and ids. Upload only your own.');
  const flags = [...(await uploaderMismatchFlags(student, folder)), ...student.flags];
  const files = roster.files.map(({ path, status, note }) => `${status}: ${path} ${note}`.trim());
  return {
    score: sumPoints(student.items),
    output: [`Submission of ${student.name} (${student.id}).`, ...flags, ...files].join('\n'),
    extra_data: { id: student.id, flags },
    tests: student.items.map(({ title, points, maxPoints, status, reason, marked }, i) => ({
      number: String(i + 1),
      name: title,
      score: points,
      max_score: maxPoints,
      status: status === 'solved' || (status === 'skipped' && points > 0) ? 'passed' : 'failed',
      output: reason,
      ...(isWithheld(roster.assignment.items[i], marked) && { visibility: 'after_published' }),
    })),
  };
}

/**
 * Flags a submission whose student id does not match the uploading account. The autograder sees only one submission, so
 * it cannot detect copying by comparing students.
 */
async function uploaderMismatchFlags({ name, id }: StudentGrade, folder: string): Promise<readonly string[]> {
  // The metadata file is absent when the autograder runs outside Gradescope.
  const text = await readText(join(folder, 'submission_metadata.json')).catch(() => '{}');
  const { users } = parseFile(text, metadataSchema, 'no-json', 'submission metadata');
  if (users.length === 0) return [];
  const ids = users
    .flatMap(({ sid, email }) => [sid, email, email?.split('@')[0]])
    .map((each) => normalizeStudentId(each ?? ''));
  if (ids.includes(normalizeStudentId(id))) return [];
  if (users.every((user) => sharesNoNameWord(name, user.name ?? '')))
    return ['The name and id in the file do not match the Gradescope account.'];
  return users.some(({ sid }) => sid) ? ['The id in the file does not match the Gradescope account.'] : [];
}
