// The fields of a practice problem's address: its seed or numbers, its generator's version and the teacher's options.
import { getProblemVersion } from './kinds/index';
import { check, type FormTexts, type Problem, type ProblemKind } from './problem';
import { MAX_WORDING_CHARACTERS, type ProblemOptions } from './problem-options';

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

  if (kind !== getProblemVersion(kind.name, undefined)) fields.version = String(kind.version);
  if (parts !== undefined) fields.parts = parts.join(' ');
  if (anyOrder) fields.order = 'any';
  if (wording) fields.wording = wording;

  return fields;
}

/** Throws LabError `bad-problem`. */
export function parseAddressFields(fields: URLSearchParams): { kind: ProblemKind; source: ProblemSource } {
  const { problem = '', seed = '1', version, parts, order, wording } = Object.fromEntries(fields);
  check(/^\d{1,15}$/.test(seed), 'The seed must be a whole number of at most 15 digits');
  check(/^\d{1,9}$/.test(version ?? '1'), 'The version must be a whole number');
  check(order === undefined || order === 'any', 'The order can only be “any”');
  check(
    (wording ?? '').length <= MAX_WORDING_CHARACTERS,
    `The wording must have at most ${MAX_WORDING_CHARACTERS} characters`,
  );

  const kind = getProblemVersion(problem, version === undefined ? undefined : Number(version));
  const numbers = kind.fields.some(({ name }) => fields.has(name))
    ? Object.fromEntries(kind.fields.map(({ name }) => [name, fields.get(name) ?? '']))
    : undefined;

  return {
    kind,
    source: { seed: Number(seed), numbers, parts: parts?.split(/[ ,]+/), anyOrder: order === 'any', wording },
  };
}
