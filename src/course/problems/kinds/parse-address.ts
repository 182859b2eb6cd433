// Finds the kind, numbers and options that a practice problem's address names.
import { check, type ProblemKind } from '../problem';
import type { ProblemSource } from '../problem-address';
import { MAX_WORDING_CHARACTERS } from '../problem-options';
import { getProblemVersion } from './index';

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
