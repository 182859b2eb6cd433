// Compares a result with the expected value. Only the order of an object's keys, a Map and a Set is ignored,
// and an undefined field in a member of a Set.

import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { locationText, valueText } from '../model/diff';
import { isArray, isObject, itemPath, propertyPath, ROOT, textOf } from '../model/field';
import { asTagged, literalText, mapParts, tagOf } from '../model/tagged';
import { hasLines } from '../model/text-edits';

export interface Difference {
  readonly at: string;
  /** The property names and indexes that lead there. A Map's key is its JSON text. Undefined inside a Set. */
  readonly keys: readonly (string | number)[] | undefined;
  /** Undefined if the value has no such path. */
  readonly expected: OptionalJson;
  readonly actual: OptionalJson;
}

const withoutUndefinedFields = (value: Json): Json =>
  mapParts(value, (part) =>
    isObject(value) && tagOf(part) === 'undefined' ? undefined : withoutUndefinedFields(part),
  );

/** A container's parts by their paths. */
function partsOf(
  value: OptionalJson,
  at: string,
): ReadonlyMap<string, { part: Json; key?: string | number }> | undefined {
  const tagged = asTagged(value);
  const pathOf = (key: Json) => itemPath(at, literalText(JSON.parse(textOf(key))));

  if (tagged?.$js === 'Map')
    return new Map(tagged.value.map(([key, part]) => [pathOf(key), { part, key: textOf(key) }]));
  if (tagged?.$js === 'Set')
    return new Map(tagged.value.map(withoutUndefinedFields).map((part) => [pathOf(part), { part }]));
  if (isArray(value)) return new Map(value.map((part, key) => [pathOf(key), { part, key }]));
  if (tagged !== undefined || !isObject(value)) return undefined;
  return new Map(Object.entries(value).map(([key, part]) => [propertyPath(at, key), { part, key }]));
}

export const findDifferences = (expected: OptionalJson, actual: OptionalJson): readonly Difference[] =>
  differencesWithin({ at: ROOT, keys: [], expected, actual });

function differencesWithin(pair: Difference): readonly Difference[] {
  const { at, keys, expected, actual } = pair;
  if (textOf(expected) === textOf(actual)) return [];

  const whole = [pair];
  const wanted = partsOf(expected, at);
  const found = partsOf(actual, at);
  if (!wanted || !found || tagOf(expected) !== tagOf(actual) || isArray(expected) !== isArray(actual)) return whole;

  const paths = new Set([...wanted.keys(), ...found.keys()]);
  const differences = [...paths].flatMap((path) => {
    const { key } = wanted.get(path) ?? found.get(path) ?? {};
    const inner = key === undefined ? undefined : keys?.concat(key);
    return differencesWithin({
      at: path,
      keys: inner,
      expected: wanted.get(path)?.part,
      actual: found.get(path)?.part,
    });
  });
  // A Set can hold two equal objects, which have one path.
  const hasSameSize = asTagged(expected)?.value?.length === asTagged(actual)?.value?.length;
  return differences.length > 0 || hasSameSize ? differences : whole;
}

export function differenceText({ at, expected, actual }: Omit<Difference, 'keys'>): string {
  if (hasLines(expected) && hasLines(actual)) {
    const [wanted, lines] = [String(expected).split('\n'), String(actual).split('\n')];
    const i = [...wanted, undefined].findIndex((line, n) => line !== lines[n]);
    return differenceText({ at: `line ${i + 1} of ${locationText(at)}`, expected: wanted[i], actual: lines[i] });
  }

  const isExtraUndefined = expected === undefined && tagOf(actual) === 'undefined';
  const found = isExtraUndefined ? 'present with the value undefined' : valueText(actual, expected);

  return `${locationText(at)} is ${found}, but should be ${valueText(expected, actual)}`;
}
