// Which fields a data model's declarations are about. A declaration changes no verdict on another field.
import { getOrInsert } from '#base/collections.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { isKeyedById } from './designs';
import { type Conflict, isArray, isObject, isPresent, propertyOf, textOf } from './field';
import { findJsonStrings, mapConflict } from './json-strings';
import type { ModelSpec } from './model-spec';
import { declaredSpec, rulesOf } from './resolve-model';
import { asTagged, contentOf, keyName, mapParts, plainConflict } from './tagged';

function hasPath(value: OptionalJson, [name, ...rest]: readonly string[]): boolean {
  if (name === undefined) return value !== undefined;
  if (typeof value !== 'object' || value === null) return false;
  return Object.entries(value).some(([key, part]) => (name === '*' || name === key) && hasPath(part, rest));
}

function versionsOf(conflict: Conflict, model: ModelSpec): readonly OptionalJson[] {
  const plain = plainConflict(conflict);
  const { base, siblings } = mapConflict(plain, findJsonStrings(plain, model)?.parse);
  return [base, ...siblings];
}

/** Leaves out the fields that this conflict lacks. One model serves all kinds of document in a database. */
export function modelFor(conflict: Conflict, model: ModelSpec): ModelSpec {
  const { fields, ...rest } = model;
  if (fields === undefined) return model;

  const versions = versionsOf(conflict, model);
  const present = rulesOf(model).filter(({ segments, spec }) => {
    // The function may add a field that is stamped or ignored.
    const required = spec.type === 'ignore' ? segments.slice(0, -1) : segments;
    return spec.stamped || versions.some((one) => hasPath(one, required));
  });
  return present.length === 0
    ? rest
    : { ...rest, fields: Object.fromEntries(present.map(({ path, spec }) => [path, spec])) };
}

/** The declared paths that no version of the conflict has, and its result neither. */
export function findAbsentPaths(
  { base, siblings }: Conflict,
  merged: OptionalJson,
  model: ModelSpec,
): readonly string[] {
  if (model.fields === undefined) return [];

  const versions = versionsOf({ base, siblings: [...siblings, merged] }, model);
  return rulesOf(model).flatMap(({ path, segments, spec }) =>
    spec.stamped || versions.some((one) => hasPath(one, segments)) ? [] : path,
  );
}

/** Empty if there is no such path. */
export function absentPathsText(paths: readonly string[]): string {
  if (paths.length === 0) return '';
  const names = joinWithAnd(paths.map((path) => JSON.stringify(path)));
  return `Warning: the data model declares ${names}, which no document has. Check the spelling.`;
}

/** The declarations at and below a place, with that place as their root. */
export function modelWithin(model: ModelSpec, names: readonly string[]): ModelSpec {
  const inner = rulesOf(model).filter(({ segments }) =>
    names.every((name, i) => [name, '*'].includes(segments[i] ?? '')),
  );
  // Of two declarations for one field, the more specific comes first.
  const entries = inner
    .toReversed()
    .map(({ segments, spec }) => [['$', ...segments.slice(names.length)].join('.'), spec]);
  return { ...model, edits: undefined, fields: Object.fromEntries(entries) };
}

/** Like `mapParts`, but it also looks inside a Map or a Set. */
export function mapEntries(value: Json, map: (part: Json, name: string) => OptionalJson): Json {
  const tagged = asTagged(value);
  if (tagged?.$js === 'Set') return { ...tagged, value: mapParts(tagged.value, map) };
  if (tagged?.$js !== 'Map') return tagged ? value : mapParts(value, map);

  const entries = tagged.value.map(([key, part]) => [key, map(part, keyName(key))] as const);
  return { ...tagged, value: entries.flatMap(([key, part]) => (part === undefined ? [] : [[key, part]])) };
}

function withoutPath(value: Json, [first, ...rest]: readonly string[]): OptionalJson {
  if (first === undefined) return undefined;
  return mapEntries(value, (part, name) => (first === '*' || first === name ? withoutPath(part, rest) : part));
}

export function withoutIgnoredFields(value: OptionalJson, model: ModelSpec): OptionalJson {
  let rest = value;
  for (const { segments, spec } of rulesOf(model))
    if (spec.type === 'ignore' && rest !== undefined) rest = withoutPath(rest, segments) ?? null;
  return rest;
}

/** What the inputs have at one place. All entries of a collection share one place. */
interface InputShape {
  readonly isCollection: boolean;
  /** Undefined if no input has such a part. */
  partAt(name: string): InputShape | undefined;
}

function shapeOf(inputs: readonly Json[], names: readonly string[], model: ModelSpec): InputShape {
  const contents = inputs.map(contentOf).filter((one) => isArray(one) || isObject(one));
  const { type } = declaredSpec(model, names) ?? {};
  const namesField = Object.keys(modelWithin(model, names).fields ?? {}).some((path) => /^\$\.[^*]/.test(path));
  const isMap =
    type === undefined ? !namesField && isKeyedById(contents) : type === 'map' || type === 'per-client-counter';
  const isCollection = isMap || !inputs.some((one) => isObject(one) && asTagged(one) === undefined);

  const parts = new Map<string, { readonly shape: InputShape | undefined }>();
  const findPart = (name: string) => {
    const known = contents
      .flatMap((one) => (isCollection ? Object.values(one) : [propertyOf(one, name)]))
      .filter((one) => one !== undefined);
    return known.length === 0 ? undefined : shapeOf(known, [...names, name], model);
  };
  return {
    isCollection,
    partAt(given) {
      const name = isCollection ? '*' : given;
      return getOrInsert(parts, name, () => ({ shape: findPart(name) })).shape;
    },
  };
}

/**
 * If the model has `extraFields`, removes from a result the fields that no input has in a record of the same kind. A
 * field that holds a side's whole version stays, because it leaves the conflict unresolved.
 */
export function withoutExtraFields(merged: OptionalJson, { base, siblings }: Conflict, model: ModelSpec): OptionalJson {
  if (!model.extraFields || merged === undefined) return merged;
  const copies = siblings.filter(isObject).map(textOf);

  const visit = (value: Json, shape: InputShape): Json =>
    mapEntries(value, (part, name) => {
      const inner = shape.partAt(name);
      if (inner !== undefined) return visit(part, inner);
      return shape.isCollection || isArray(value) || copies.some((copy) => textOf(part).includes(copy))
        ? part
        : undefined;
    });
  return visit(merged, shapeOf([base, ...siblings].filter(isPresent), [], model));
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
