// The checker edits plain JSON. These functions give its values the Date, Map and Set types that the user's data has in
// the same places, and find where a result has lost one.

import { getOrInsert } from '#base/collections.ts';
import { isDate } from '#base/text/date-text.ts';
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { locationText, valueText } from '../model/diff';
import { isArray, isObject, isPresent, itemPath, propertyOf, propertyPath, ROOT } from '../model/field';
import { asTagged, contentOf, mapParts, taggedDate, taggedMap, tagOf, untagUndefined } from '../model/tagged';

const partsAt = (samples: readonly OptionalJson[], name: string): readonly Json[] =>
  samples
    .map(contentOf)
    .flatMap((one): readonly OptionalJson[] => (isArray(one) ? one : [propertyOf(one, name)]))
    .filter((part) => part !== undefined);

export function restoreTypes(value: OptionalJson, samples: readonly OptionalJson[]): OptionalJson {
  const tags = samples.flatMap((one) => asTagged(one) ?? []);
  const hasTag = (name: string) => tags.some(({ $js }) => $js === name);

  if (value === undefined || samples.includes(value)) return value;
  if (isDate(value) && hasTag('Date')) return taggedDate(value);
  if (typeof value === 'string') return tags.find((one) => one.value === value) ?? value;

  const restored = mapParts(value, (part, name) => {
    const known = partsAt(samples, name);
    // A new entry of a map is like its other entries.
    return restoreTypes(
      part,
      known.length > 0 ? known : samples.map(contentOf).filter(isObject).flatMap(Object.values),
    );
  });
  if (isArray(restored) && hasTag('Set')) return { $js: 'Set', value: restored };
  return isObject(restored) && hasTag('Map') ? taggedMap(Object.entries(restored), samples) : restored;
}

/** The types that the inputs have at one place, and inside it. All items of a list share one place. */
interface InputTypes {
  readonly tags: readonly ReturnType<typeof tagOf>[];
  at(name: string): InputTypes;
}

function inputTypesOf(inputs: readonly OptionalJson[]): InputTypes {
  const inner = new Map<string, InputTypes>();
  return {
    tags: [...new Set(inputs.map(untagUndefined).filter(isPresent).map(tagOf))],
    at: (name) => getOrInsert(inner, name, () => inputTypesOf(partsAt(inputs, name))),
  };
}

/**
 * Describes the first place where all inputs have a Date, Map or Set and the result does not, or where only the result
 * has a Map, a Set or NaN.
 */
export const findChangedType = (result: OptionalJson, inputs: readonly OptionalJson[]): string | undefined =>
  changedTypeAt(ROOT, result, inputTypesOf(inputs));

function changedTypeAt(at: string, result: OptionalJson, types: InputTypes): string | undefined {
  const { tags } = types;
  if (!isPresent(untagUndefined(result))) return undefined;

  const tag = tagOf(result);
  if (tag === 'Number' && !tags.includes(tag)) return `${locationText(at)} has become ${valueText(result)}`;
  if (tags.length > 0 && !tags.includes(tag)) {
    const lost = ['Date', 'Map', 'Set'].find((name) => tags.every((one) => one === name));
    if (lost !== undefined) return `${locationText(at)} is ${valueText(result)}, and no longer a ${lost}`;
    if (tag === 'Map' || tag === 'Set') return `${locationText(at)} has become a ${tag}, which JSON cannot hold`;
  }

  const content = contentOf(result);
  if (typeof content !== 'object' || tagOf(content) !== undefined) return undefined;
  for (const [name, part] of Object.entries(content ?? {})) {
    const path = isArray(content) ? itemPath(at, name) : propertyPath(at, name);
    const found = changedTypeAt(path, part, types.at(isArray(content) ? '0' : name));
    if (found !== undefined) return found;
  }
  return undefined;
}
