// Turns a student's exercise result into a run that the laboratory can open.
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { buildAttemptRun } from '../grading/attempt';
import { parseResultFile } from '../grading/result-file';

export function namedRunFromResultFile(text: string): Run {
  const { student, work } = parseResultFile(text);
  const run = buildAttemptRun(work, 1);
  return { ...run, name: student === '' ? run.name : `${run.name}: ${student}` };
}
