// Which fields a data model's declarations are about. A declaration changes no verdict on another field.
import type { OptionalJson } from '../../protocol/versions/three-way';
import type { Conflict } from './field';
import { findJsonStrings, mapConflict } from './json-strings';
import type { ModelSpec } from './model-spec';
import { rulesOf } from './resolve-model';
import { plainConflict } from './tagged';

function hasPath(value: OptionalJson, [name, ...rest]: readonly string[]): boolean {
  if (name === undefined) return value !== undefined;
  if (typeof value !== 'object' || value === null) return false;
  return Object.entries(value).some(([key, part]) => (name === '*' || name === key) && hasPath(part, rest));
}

/** Leaves out the fields that this conflict lacks. One model serves all kinds of document in a database. */
export function modelFor(conflict: Conflict, model: ModelSpec): ModelSpec {
  const { fields, ...rest } = model;
  if (fields === undefined) return model;

  const plain = plainConflict(conflict);
  const { base, siblings } = mapConflict(plain, findJsonStrings(plain, model)?.parse);
  const present = rulesOf(model).filter(
    ({ segments, spec }) => spec.stamped || [base, ...siblings].some((one) => hasPath(one, segments)),
  );
  return present.length === 0
    ? rest
    : { ...rest, fields: Object.fromEntries(present.map(({ path, spec }) => [path, spec])) };
}

/** True if the model gives a type to this place or to one around it. A plain record leaves its fields' types open. */
export function isDeclared(model: ModelSpec, names: readonly (string | number)[]): boolean {
  return rulesOf(model).some(({ segments, spec: { type, by, atomic, deletedFlag } }) => {
    const isPlainRecord = type === 'record' && !(by || atomic || deletedFlag);
    const encloses = segments.every(
      (one, i) => i < names.length && (one === '*' || names[i] === '*' || one === String(names[i])),
    );
    return encloses && (!isPlainRecord || segments.length === names.length);
  });
}

/** Names the fields whose edits are not judged. Empty if there are none. */
export function declarationsText(model: ModelSpec): string {
  const named = rulesOf(model).flatMap(({ path, spec: { type } }) =>
    type === 'writer' || type === 'ignore' ? `${path} (${type})` : [],
  );
  return named.length === 0 ? '' : `Declared: ${named.join(', ')}.`;
}
