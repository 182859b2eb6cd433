// Groups collected files by student and finds the submissions to grade.

import { groupBy } from '#base/collections.ts';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { formatOf } from '#base/text/parse-file.ts';
import type { Assignment } from '../assignments/assignment';
import { normalizeStudentId } from '../assignments/student-id';
import { type AssignmentSubmission, parseSubmission } from '../assignments/submission';
import type { CollectedFile } from './collect-files';
import { isSameName, type Participant, participantKey, sharesNoNameWord, withoutFileName } from './participant';

const MAX_LISTED_PROBLEMS = 5;

export interface Upload {
  readonly path: string;
  readonly participant: Participant | undefined;
  readonly submission?: AssignmentSubmission;
  readonly status: 'graded' | 'superseded' | 'unreadable' | 'ignored';
  readonly note: string;
}

export interface Roster {
  /**
   * The uploads to grade for each student, newest first. A student with no readable submission gets one unusable file,
   * which explains the problem.
   */
  readonly students: readonly (readonly Upload[])[];
  readonly files: readonly Pick<Upload, 'path' | 'status' | 'note'>[];
}

/** Throws LabError `bad-result` if no file is a submission for this assignment. */
export function buildRoster(assignment: Assignment, collected: readonly CollectedFile[]): Roster {
  const uploads = resolveAmbiguousPaths(collected.map((file) => readUpload(assignment, file)));
  if (!uploads.some(({ submission }) => submission !== undefined)) {
    const problems = uploads
      .slice(0, MAX_LISTED_PROBLEMS)
      .map(({ path, note }) => `\n${withoutFileName(path)}: ${note}`);
    throw new LabError('bad-result', `No readable submission for “${assignment.title}” was found.${problems.join('')}`);
  }
  const uploadRank = ({ submission, status }: Upload): number =>
    submission === undefined ? (status === 'unreadable' ? -1 : -2) : Math.max(0, submission.savedAtMs);
  const readable = new Set(
    uploads.flatMap(({ submission, participant }) => (submission && participant ? accountKey(participant) : [])),
  );
  const studentKey = ({ submission, participant }: Upload): string | undefined => {
    const account = participant && accountKey(participant);
    if (submission === undefined) return account === undefined || readable.has(account) ? undefined : account;
    // If the uploader is unknown, group by name and id. Two names with the same id are then graded separately.
    return JSON.stringify([
      account ?? normalizeStudentId(submission.student.name),
      normalizeStudentId(submission.student.id),
    ]);
  };
  const newestFirst = (own: readonly Upload[]) => own.toSorted((a, b) => uploadRank(b) - uploadRank(a));

  const sameIds = [...groupBy(uploads, studentKey).values()]
    .map((own) => newestFirst(own.toReversed()))
    .map((own) => (own[0]?.submission === undefined ? own.slice(0, 1) : own));
  // The newest file decides whose they are, because a student may have corrected their name.
  const students = [
    ...groupBy(sameIds, ([newest]) => newest && (uploadOwnerKey(newest) ?? studentKey(newest))).values(),
  ];
  return {
    students: students.map((own) => newestFirst(own.flat())),
    files: uploads.map(({ path, status, note }) => ({ path, status, note })),
  };
}

/**
 * The key that groups uploads by account. For an ambiguous path, only the first two possible uploaders count. The
 * others usually come from digits in the file's own name, so they would split one group's files.
 */
const accountKey = (participant: Participant): string =>
  (participant.readings?.slice(0, 2) ?? [participant]).map(participantKey).join();

export const supersededFile = (path: string, by: string): Roster['files'][number] => ({
  path,
  status: 'superseded',
  note: `${by} is from the same student and counts instead.`,
});

/**
 * Returns a key shared by all of a student's uploads, whichever id they typed. Undefined if the uploader is unknown or
 * doubtful: a file named hw_3_1001_ann.json only looks like a Canvas upload.
 */
function uploadOwnerKey({ participant, submission }: Upload): string | undefined {
  if (participant === undefined || submission === undefined) return undefined;
  const { name } = submission.student;
  if (participant.lms === 'Canvas' && sharesNoNameWord(name, participant.name)) return undefined;
  return `${participantKey(participant)} ${normalizeStudentId(name)}`;
}

/** For each ambiguous path, picks the uploader that is confirmed by a typed name or by another file's path. */
function resolveAmbiguousPaths(uploads: readonly Upload[]): readonly Upload[] {
  const keyOf = (account: Participant): string => `${participantKey(account)} ${account.name}`;
  const confirmed = new Set(
    uploads.flatMap(({ participant, submission }) => {
      const named = participant?.readings?.filter(({ name }) => isSameName(name, submission?.student.name ?? ''));
      return (named ?? (participant ? [participant] : [])).map(keyOf);
    }),
  );
  return uploads.map((upload) => {
    const participant = upload.participant?.readings?.find((reading) => confirmed.has(keyOf(reading)));
    return participant === undefined ? upload : { ...upload, participant };
  });
}

function readUpload(assignment: Assignment, { text, ...file }: CollectedFile): Upload {
  if (typeof text !== 'string')
    return { ...file, status: text.isUnrelated ? 'ignored' : 'unreadable', note: text.problem };
  const unreadableUpload = (note: string): Upload => ({ ...file, status: 'unreadable', note });
  const format = formatOf(text);
  if (format !== 'submission')
    return unreadableUpload(
      `It is a Ringside ${format} file. Hand in the file from “Save submission” on the assignment page.`,
    );
  try {
    const submission = parseSubmission(text);
    if (submission.assignment !== assignment.id) return unreadableUpload('It is a submission for another assignment.');
    return { ...file, submission, status: 'graded', note: '' };
  } catch (thrown) {
    return unreadableUpload(thrownMessage(thrown));
  }
}
