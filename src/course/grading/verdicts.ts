// Grades submitted results by replaying them, without trusting the scores they claim.

import { groupBy } from '#base/collections.ts';
import type { JobRunner, Outcome } from './grading-job';

export interface Submission {
  readonly file: string;
  /** The file's content, or the reason it could not be read. */
  readonly text: string | { readonly problem: string };
}

/** One row of the grade table. */
export interface Verdict {
  readonly file: string;
  readonly student: string;
  readonly exercise: string;
  /** The changes that the teacher's link makes to the exercise. */
  readonly changed: string;
  readonly verdict: 'solved' | 'refused';
  /** How many seeds met the goal, such as `38 of 40`. */
  readonly held: string;
  readonly commands: number | '';
  readonly par: number | '';
  /** The other files with identical command timing or identical commands, which suggests copying. */
  readonly equalTo: string;
  readonly reason: string;
}

/** Returns one verdict per file, in input order. */
export async function gradeSubmissions(files: readonly Submission[], runJobs: JobRunner): Promise<readonly Verdict[]> {
  const outcomes = (await runJobs(files.flatMap(({ text }) => (typeof text === 'string' ? { text } : [])))).values();
  const graded = files.map(({ file, text }) => {
    const outcome: Outcome =
      typeof text === 'string' ? (outcomes.next().value as Outcome) : { status: 'failed', reason: text.problem };
    return { ...outcome, file, fingerprint: outcome.timingHash ?? outcome.commandsHash };
  });
  const copies = groupBy(graded, ({ fingerprint }) => fingerprint);
  return graded.map(({ file, fingerprint, about, status, held = '', claimed, reason }, i) => ({
    file,
    student: '',
    exercise: '',
    changed: '',
    commands: '',
    par: '',
    ...about,
    verdict: status === 'solved' ? 'solved' : 'refused',
    held,
    equalTo: (copies.get(fingerprint) ?? []).flatMap((other) => (other === graded[i] ? [] : other.file)).join(', '),
    reason:
      claimed === undefined
        ? reason
        : `The file claims ${claimed}, but its commands do not pass when replayed. ${reason}`,
  }));
}
