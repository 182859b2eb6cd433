// The result file of a coding exercise. It holds no score, because the grader runs the code itself.
import { z } from 'zod';
import { exactObject } from '#base/text/exact-object.ts';
import { parseFile } from '#base/text/parse-file.ts';
import { MAX_FUNCTION_CHARACTERS } from '#store/protocol/settings.ts';

export const CODE_RESULT_FORMAT = 'ringside-code';
const VERSION = 1;

const schema = exactObject('field', {
  format: z.literal(CODE_RESULT_FORMAT, `must be "${CODE_RESULT_FORMAT}"`),
  version: z.literal(VERSION, `is not supported: this Ringside reads version ${VERSION}`),
  /** The student's name (untrusted text). */
  student: z.string().max(200),
  exercise: z.string().max(200),
  source: z.string().max(MAX_FUNCTION_CHARACTERS),
});

type CodeResult = Omit<z.output<typeof schema>, 'format' | 'version'>;

export const codeResultText = (result: CodeResult): string =>
  `${JSON.stringify({ format: CODE_RESULT_FORMAT, version: VERSION, ...result }, undefined, 2)}\n`;

/** Throws LabError `bad-result` if the file is invalid. */
export function parseCodeResult(text: string): CodeResult {
  return parseFile(text, schema, 'bad-result', 'Invalid result file');
}
