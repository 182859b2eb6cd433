// Recognises a saved conflict among the files that a user opens.
import { tryParseJson } from '#base/text/json-text.ts';
import { isObject } from '#simulator/interop/data/records.ts';
import type { FileType } from '#simulator/interop/files/file-type.ts';

export const CONFLICT_FILE_TYPE: FileType = {
  name: 'conflict',
  hasShape: isConflictFile,
  labAdvice:
    'Check it with check-merge, or drop it on the page to debug it. To store its fields as keys, give it to --data and add --format json.',
};

/** The fields of a `check-merge` file beside its sides. */
const CONFLICT_FIELDS = ['base', 'mergeFunction', 'call', 'expected', 'observed'];
const CONFLICT_SETTINGS = ['imports', 'signature', 'model', 'conflicts'];

/** True for an object with the sides of a conflict, and either its merge function or no field of other data. */
function isConflictFile(text: string): boolean {
  const file = /"(siblings|remote)"\s*:/.test(text) ? tryParseJson(text) : undefined;
  if (!isObject(file)) return false;

  const sides = Array.isArray(file.siblings) ? ['siblings'] : ['local', 'remote'];
  if (!sides.every((name) => name in file) || !CONFLICT_FIELDS.some((name) => name in file)) return false;

  const known = [...sides, ...CONFLICT_FIELDS, ...CONFLICT_SETTINGS];
  return 'mergeFunction' in file || Object.keys(file).every((name) => known.includes(name));
}
