// The result file that a student submits: the commands and the score, so that a teacher can replay them.
import { z } from 'zod';
import { labTime, usFromMs } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { exactObject } from '#base/text/exact-object.ts';
import { parseFile } from '#base/text/parse-file.ts';
import { commandToJson, loggedCommandSchema } from '#simulator/lab/runs/command-schema.ts';
import { forbiddenReason } from '../exercises/allowed-actions';
import { buildSetupRun, type StudentWork } from './attempt';
import type { Grade } from './grading';
import { parseTaskLink } from './task';

const FORMAT = 'ringside-result';
const VERSION = 1;
const MAX_COMMANDS = 10_000;
/** The most lab time that a result file may record. A page left open for a day stays below this. */
const MAX_DURATION_US = usFromMs(24 * 3_600_000);
const MAX_NAME = 200;
/** Large, because a link may contain a custom exercise. */
const MAX_LINK = 20_000;

export interface Result {
  /** The student's name (untrusted text). */
  readonly student: string;
  readonly work: StudentWork;
  /** Number of seeds on which the commands met the goal. */
  readonly held: number;
  readonly tried: number;
}

const count = z.int().min(0).max(1_000_000);
const resultSchema = exactObject('field', {
  format: z.literal(FORMAT, `must be "${FORMAT}"`),
  version: z.literal(VERSION, `is not supported: this Ringside reads version ${VERSION}`),
  student: z.string().max(MAX_NAME),
  task: z.string().max(MAX_LINK),
  choice: count,
  variant: count,
  held: count,
  tried: count,
  until: z.int().min(0).max(MAX_DURATION_US).transform(labTime),
  commands: z.array(loggedCommandSchema).max(MAX_COMMANDS),
});

/** Serialises a result as JSON with one command per line. */
export function resultFileText(
  student: string,
  { task, choice, variant, until, commands }: StudentWork,
  { held, tried }: Grade,
): string {
  const name = student.trim().slice(0, MAX_NAME);
  const format = { format: FORMAT, version: VERSION };
  const head = { ...format, student: name, task: task.link, choice, variant, held, tried, until };
  const lines = commands.map((command) => `\n    ${JSON.stringify(commandToJson(command))}`).join(',');
  return `${JSON.stringify(head, undefined, 2).slice(0, -2)},\n  "commands": [${lines}\n  ]\n}\n`;
}

/** Throws LabError `bad-result` with the location and cause. */
export function parseResultFile(text: string): Result {
  const advice = 'This file is not an exercise result. Create one with “Save result” after solving an exercise.';
  const result = parseFile(text, resultSchema, 'bad-result', 'Invalid result file', advice);
  const { student, task: link, choice, variant, held, tried, until, commands } = result;
  const task = parseTaskLink(link);
  if (task === undefined) reject('its "task" field does not name an exercise.');
  const claimed = { task, choice, variant, until, commands };
  // Extend the run to at least the end of the setup, because some goals are trivially true before the setup has run.
  const work = { ...claimed, until: labTime(Math.max(until, buildSetupRun(claimed).until)) };
  validateStudentWork(work);
  return { student, work, held, tried };
}

/** Throws if the work has a settings choice or a command that the UI would not have allowed. */
function validateStudentWork(work: StudentWork): void {
  const { task, choice, commands, until } = work;
  const { actions, choices = [] } = task.exercise;
  if (choice > 0 && choice >= choices.length) reject(`the exercise has no choice ${choice}.`);
  let last = buildSetupRun(work).until;
  for (const { at, command } of commands) {
    if (at < last || at > until) reject('its commands are not in chronological order within the attempt.');
    last = at;
    const refusal = forbiddenReason(actions, command);
    if (refusal !== undefined) reject(refusal);
  }
}

function reject(reason: string): never {
  throw new LabError('bad-result', `Invalid result file: ${reason}`);
}
