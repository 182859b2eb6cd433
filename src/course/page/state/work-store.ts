// The documents that hold a student's work on exercises and assigned items (docs/formats.md).

import { useEffect, useState } from 'react';
import { z } from 'zod';
import { tryIgnoringLabError } from '#base/lab-error.ts';
import { textDigest } from '#base/sha256.ts';
import { tryParseJson } from '#base/text/json-text.ts';
import { type DocumentKind, isEqual, type WorkDocument } from '#laboratory/state/work-document.ts';
import { isSameId } from '../../assignments/student-id';
import { attemptSchema, legacyAttempts, legacySolutions, readLegacyCode, solutionSchema } from './legacy-work';
import { inheritedDocument, ownedDocument } from './student-documents';

/** The student to whom work in an assignment belongs. */
export interface Owned {
  readonly owner: string;
  readonly studentId: string;
}

export const documentName = (kind: string, identity: string): string => `${kind}/${textDigest(identity).slice(0, 24)}`;

/** Text that a student types, or null until they do. An edit that has not seen the stored text displaces it. */
export const typedKind = <T>(name: string, schema: z.ZodType<T>): DocumentKind<T | null> => ({
  name,
  schema: schema.nullable(),
  empty: null,
  merge: (stored, changed, base) => (!stored || isEqual(stored, base) ? changed : undefined),
});

/** Earlier releases keep assigned work under the student's id, so it belongs to whoever used that id first. */
export const assignedDocument = <T>({ owner, studentId }: Owned, kind: DocumentKind<T>): WorkDocument<T> =>
  ownedDocument(owner, isSameId(owner, studentId) ? kind : { ...kind, readLegacy: async () => undefined });

/** Reads an earlier release's work on a problem or a design task. */
export const readLegacyAnswer = async (key: string): Promise<unknown> =>
  tryParseJson((await legacyAttempts.read(key))?.exercise ?? '');

const exerciseSchema = z.object({ attempt: attemptSchema.optional(), solution: solutionSchema.optional() });
type ExerciseWork = z.output<typeof exerciseSchema>;

/** Keeps the latest attempt and the shortest solution of the task whose URL is `link`. */
const exerciseKind = (link: string): DocumentKind<ExerciseWork> => ({
  name: documentName('exercise', link),
  schema: exerciseSchema,
  empty: {},
  async loadReader() {
    const { parseResultFile } = await import('../../grading/result-file');
    const opens = (text = '') => tryIgnoringLabError(() => parseResultFile(text)) !== undefined;
    return ({ attempt, solution }) => ({
      attempt: opens(attempt?.exercise) ? attempt : undefined,
      solution: opens(solution?.result) ? solution : undefined,
    });
  },
  merge(stored, { attempt, solution }, base) {
    // An attempt that continues the stored one is later, even if that came from a computer whose clock is ahead.
    const isLater =
      isEqual(stored.attempt, base.attempt) || (attempt?.savedAtMs ?? -1) >= (stored.attempt?.savedAtMs ?? 0);
    const isShorter = solution !== undefined && solution.commands <= (stored.solution?.commands ?? Infinity);
    return { attempt: isLater ? attempt : stored.attempt, solution: isShorter ? solution : stored.solution };
  },
  async readLegacy() {
    const [attempt, solution] = await Promise.all([legacyAttempts.read(link), legacySolutions.read(link)]);
    return (attempt ?? solution) && { attempt, solution };
  },
});

export const practiceDocument = (owner: string, link: string) => inheritedDocument(owner, exerciseKind(link));

/** A variant's link also opens before its student has enrolled. That work is theirs once they do. */
export const variantDocument = ({ owner, studentId }: Owned, link: string) =>
  inheritedDocument(owner, exerciseKind(link), () => isSameId(owner, studentId));

export const formerIdsSchema = z.array(z.string()).default([]);

const codeResultSchema = z.object({
  /** The last source code that passed the exercise. */
  solution: z.string().optional(),
  /** The number of hints shown. */
  hints: z.int().min(0).default(0),
  formerIds: formerIdsSchema,
});

export const codeDocuments = (owner: string, exercise: string) => ({
  source: inheritedDocument(owner, {
    ...typedKind(`code/${exercise}`, z.string()),
    readLegacy: async () => (await readLegacyCode(exercise))?.source || undefined,
  }),
  result: inheritedDocument<z.output<typeof codeResultSchema>>(owner, {
    name: `code-result/${exercise}`,
    schema: codeResultSchema,
    empty: { hints: 0, formerIds: [] },
    merge: (stored, changed, base) => ({
      // Passing code is replaced only by a check that knew of it, and so never by a file.
      solution: stored.solution === base.solution ? changed.solution : (stored.solution ?? changed.solution),
      hints: Math.max(stored.hints, changed.hints),
      formerIds: [...new Set([...stored.formerIds, ...changed.formerIds])],
    }),
    readLegacy: () => readLegacyCode(exercise),
  }),
});

/** Returns the document's value, or undefined while it loads. With a `label`, its other versions are offered. */
export function useWork<T>(work: WorkDocument<T>, label?: string): T | undefined {
  const value = work.useValue();
  const [loaded, setLoaded] = useState<WorkDocument<T>>();

  useEffect(() => {
    void work.refresh().then(() => setLoaded(work));
    work.offerDisplaced(label);
    return () => work.offerDisplaced(undefined);
  }, [work, label]);

  return loaded === work ? value : undefined;
}
