// Decides how the entries of the values at one place are matched up: by name, by index, by a key field, or not at all.
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import {
  type Conflict,
  distinct,
  type Field,
  isArray,
  isList,
  isObject,
  keyFields,
  propertyAt,
  repeatedIds,
} from './field';
import { findItemKeyFields } from './infer-type';
import type { FieldSpec, ModelSpec } from './model-spec';
import { NAMES } from './occurrences';
import { declaredSpec, rulesOf } from './resolve-model';
import { tagOf } from './tagged';

/** Returns undefined if the values can only be compared whole. `values` end with `merged`, unless that is undefined. */
export function inferContainerSpec(
  values: readonly Json[],
  merged: OptionalJson,
  field?: Field,
): FieldSpec | undefined {
  if (values.every((one) => tagOf(one) === 'Set')) return { type: 'set' };
  if (values.every((one) => tagOf(one) === 'Map')) return { type: 'record' };
  if (values.some(tagOf)) return undefined;

  if (values.every(isObject)) return { type: 'record' };
  if (!values.every(isArray)) return undefined;
  if (field !== undefined && isList(field.spec)) return field.spec;

  // The result may have duplicated items, so it has no say in what identifies one, unless that is only a guess.
  const inputs = merged === undefined ? values : values.slice(0, -1);
  const [id] = findItemKeyFields(inputs).filter(NAMES.id);
  const [key] = id === undefined ? findItemKeyFields(values.map(distinct)) : [id];
  if (key !== undefined) return { type: 'keyed-list', key };
  return inputs.every((list) => distinct(list).length === list.length) ? { type: 'set' } : undefined;
}

const WHOLE_TYPES: readonly FieldSpec['type'][] = [
  'register',
  'constant',
  'max',
  'min',
  'timestamp',
  'version',
  'writer',
];

function identifiesItems(spec: FieldSpec, list: readonly Json[]): boolean {
  const hasKeys = list.every((item) => keyFields(spec).every((name) => propertyAt(item, name) !== undefined));
  return hasKeys && (spec.repeats === true || repeatedIds(spec, list).length === 0);
}

/** Follows what the model declares for the place that `names` lead to, and otherwise returns what `infer` does. */
export function containerSpecAt(
  model: ModelSpec,
  names: readonly string[],
  { base, siblings, merged }: Conflict & { readonly merged: OptionalJson },
  infer: () => FieldSpec | undefined,
): FieldSpec | undefined {
  if (model.fields === undefined) return infer();

  const declared = declaredSpec(model, names);
  if (declared !== undefined && WHOLE_TYPES.includes(declared.type)) return undefined;

  const inputs = [base, ...siblings].filter((one) => one !== undefined);
  if (!inputs.every(isArray) || !(merged === undefined || isArray(merged))) return infer();

  const namesIndex = rulesOf(model).some(
    ({ segments }) =>
      /^\d+$/.test(segments[names.length] ?? '') && names.every((name, i) => [name, '*'].includes(segments[i] ?? '')),
  );
  if (declared?.type === 'record' || namesIndex) return { type: 'record' };

  const lacksKey = declared?.type === 'keyed-list' && declared.key === undefined;
  if (declared === undefined || !isList(declared) || lacksKey) return infer();
  return inputs.every((list) => identifiesItems(declared, list)) ? declared : infer();
}
