// The fields of a practice problem's address: its seed or numbers, its generator's version and the teacher's options.
import type { FormTexts, Problem, ProblemKind } from './problem';
import type { ProblemOptions } from './problem-options';

export interface ProblemSource extends ProblemOptions {
  readonly seed: number;
  /** A teacher's numbers, which replace those of the seed. */
  readonly numbers?: FormTexts | undefined;
}

/** Throws LabError `bad-problem` or `bad-config`. */
export const problemFrom = (kind: ProblemKind, source: ProblemSource): Problem =>
  source.numbers === undefined ? kind.generated(source.seed, source) : kind.fromTexts(source.numbers, source);

export function addressFields(kind: ProblemKind, source: ProblemSource): Record<string, string> {
  const { seed, numbers, parts, wording, anyOrder } = source;
  const fields: Record<string, string> = { ...(numbers ?? { seed: String(seed) }) };

  if (!kind.hasOriginalNumbers) fields.version = String(kind.version);
  if (parts !== undefined) fields.parts = parts.join(' ');
  if (anyOrder) fields.order = 'any';
  if (wording) fields.wording = wording;

  return fields;
}
