// What the user's data shows about one field: its values, and how the siblings changed them.

import { getOrInsert } from '#base/collections.ts';
import type { Json } from '#store/protocol/value.ts';
import { type Conflict, compareFieldValues, distinct, entriesOf, isPresent, isSame, propertyAt } from './field';
import type { FieldSpec } from './model-spec';

/** The base and sibling values of one field, wherever it occurs. A field of a list item occurs once per item. */
export type Occurrences = readonly Conflict[];

export const valuesOf = (seen: Occurrences): readonly Json[] =>
  seen.flatMap(({ base, siblings }) => [base, ...siblings.filter((one) => !isSame(one, base))].filter(isPresent));

export const samplesOf = (seen: Occurrences): readonly Json[] => distinct(valuesOf(seen));

export const isChanged = (seen: Occurrences): boolean =>
  seen.some(({ base, siblings }) => siblings.some((one) => !isSame(one, base === undefined ? siblings[0] : base)));

/** Pairs the base with each sibling, skipping missing and null values. */
export const baseSiblingPairs = (seen: Occurrences): readonly (readonly [Json, Json])[] =>
  seen.flatMap(({ base, siblings }) =>
    isPresent(base) ? siblings.filter(isPresent).map((one) => [base, one] as const) : [],
  );

export const hasRemoval = (spec: FieldSpec, seen: Occurrences): boolean =>
  baseSiblingPairs(seen).some(([before, after]) => {
    const kept = entriesOf(spec, after);
    return [...entriesOf(spec, before).keys()].some((id) => !kept.has(id));
  });

/** True if a sibling raised (1) or lowered (-1) the value. */
export const hasMovedInDirection = (
  seen: Occurrences,
  direction: 1 | -1,
  spec: FieldSpec = { type: 'register' },
): boolean => baseSiblingPairs(seen).some(([before, after]) => compareFieldValues(spec, after, before) === direction);

/** Groups the base and sibling values of a container by entry. */
export function entryOccurrences(spec: FieldSpec, seen: Occurrences): ReadonlyMap<string, Occurrences> {
  const byId = new Map<string, Conflict[]>();
  for (const { base, siblings } of seen) {
    const old = entriesOf(spec, base);
    const sides = siblings.filter(isPresent).map((sibling) => entriesOf(spec, sibling));
    for (const id of new Set([old, ...sides].flatMap((entries) => [...entries.keys()])))
      getOrInsert(byId, id, () => []).push({ base: old.get(id), siblings: sides.map((side) => side.get(id)) });
  }
  return byId;
}

/** The occurrences of a record's field, given by a path such as `meta.updatedAt`. */
export const occurrencesAt = (seen: Occurrences, path: string): Occurrences =>
  seen.map(({ base, siblings }) => ({
    base: propertyAt(base, path),
    siblings: siblings.filter(isPresent).map((one) => propertyAt(one, path)),
  }));

/** Returns a test for names whose last word, in camelCase or snake_case, is one of `words`. */
function endsWithWord(words: string): (name: string) => boolean {
  const pattern = new RegExp(`(^| )(${words})$`, 'i');
  return (name) => pattern.test(name.replace(/([a-z])([A-Z])/g, '$1 $2').replace(/[_.-]/g, ' '));
}

/** Tests for conventional field names. A field's name decides which of its candidate types is tried first. */
export const NAMES = {
  quantity: endsWithWord('qty|quantity'),
  counter: endsWithWord('count|counter|stock|balance|likes|views|votes|visits|hits|clicks|downloads'),
  bound: endsWithWord('(max|min|best|peak|high|highest|low|lowest|first|last)( .*)?'),
  timestamp: endsWithWord('(updated|modified|edited|changed)( at| on| ms)?|ts|timestamp|mtime|stamp'),
  clock: endsWithWord('^at|^t|^time|version|rev|revision|clock|lamport|seq'),
  writer: endsWithWord('(by|writer|node|actor|replica|client|device|site|origin|author)( id)?'),
  id: endsWithWord('id|uuid|sku|key'),
  fixed: endsWithWord('id|uuid|sku|price|currency|type|created( at| on| by)?'),
  enumeration: endsWithWord('status|state|stage|phase|level|priority|role|tier|severity'),
  ordered: endsWithWord('list|playlist|queue|steps|order|log|history|tracks|paragraphs|stops|route|ranking'),
  deletion: endsWithWord('(deleted|deletions?|deletes|removed|removals|tombstones?|trashed)( .*)?'),
  bookkeeping: endsWithWord('(sync|synced|dirty|etag|exported|checksum|conflicts?)( .*)?'),
};
