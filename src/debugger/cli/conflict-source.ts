// Where `debug` and `check-merge` get their conflicts: a conflict file, a database's export, or the database itself.

import { LabError } from '#base/lab-error.ts';
import { countOf } from '#base/text/count-of.ts';
import { readText } from '#simulator/cli/files.ts';
import {
  type ConflictExport,
  readConflictExport,
  withoutHttpHeaders,
} from '#simulator/interop/data/database-export.ts';
import { rejectBinaryResponse } from '#simulator/interop/data/multipart.ts';
import { readLiteral } from '#simulator/interop/data/read-literal.ts';
import { parseModel } from '../conflicts/checker/check-input';
import type { ModelSpec } from '../conflicts/model/model-spec';
import { openDatabase } from './couchdb-client';
import { scanDatabase } from './couchdb-scan';

export type ConflictSource = { readonly exported: ConflictExport } | { readonly file: unknown };

/** A message about a missing file would repeat the address with its password. Throws LabError `bad-arguments`. */
export function rejectAddresses(paths: readonly string[]): void {
  if (paths.some((path) => /^https?:\/\//i.test(path)))
    throw new LabError('bad-arguments', 'Write --couchdb before the address of a database.');
}

/** Returns a function that reads the file again. Its result is the same object while the text is the same. */
export function conflictFileReader(path: string, encoding: string | undefined): () => Promise<ConflictSource> {
  let last: { readonly text: string; readonly source: ConflictSource } | undefined;
  return async () => {
    const text = await readText(path, encoding, rejectBinaryResponse);
    if (last?.text !== text) {
      const exported = readConflictExport(text, path);
      if (exported === undefined && withoutHttpHeaders(text) !== text)
        throw new LabError('bad-data', `${path} cannot be judged: it has one value, so it shows no conflict.`);

      const notes: string[] = [];
      last = { text, source: exported ? { exported } : { file: readLiteral(text, path, notes) } };
      for (const note of notes) console.error(note);
    }
    return last.source;
  };
}

/** Reads the file of `--model`, if there is one. Rejects with LabError. */
export async function readModelFile(
  path: string | undefined,
  encoding: string | undefined,
): Promise<ModelSpec | undefined> {
  return path === undefined ? undefined : parseModel(readLiteral(await readText(path, encoding), path));
}

/** Reports its progress on standard error. */
export async function scanWithProgress(address: string): Promise<ConflictExport> {
  const { stderr } = process;
  let shown = '';
  try {
    return await scanDatabase(openDatabase(address), {
      onProgress({ documents, pending, conflicts }) {
        const line = `Read ${documents.toLocaleString('en')} of ${countOf(documents + pending, 'document')}, and found ${countOf(conflicts, 'conflict')}.`;
        if (line !== shown) stderr.write(stderr.isTTY ? `\r${line}\x1b[K` : `${line}\n`);
        shown = line;
      },
    });
  } finally {
    if (stderr.isTTY && shown !== '') stderr.write('\n');
  }
}
