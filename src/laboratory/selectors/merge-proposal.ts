// Proposes a value to replace siblings: a three-way merge, or else their union, which may resurrect removed items.

import { findIdentityField, itemIdOf } from '#base/identity-field.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { truncateMiddle } from '#base/text/truncate.ts';
import type { SiblingAncestry } from '#simulator/analysis/siblings/common-ancestor.ts';
import type { PlainValue } from '#simulator/lab/api/lab-api.ts';
import { isJsonObject, unionOf } from './sibling-union';

export interface MergeProposal {
  readonly threeWay: PlainValue | undefined;
  readonly union: PlainValue | undefined;
  /** Items and fields that a sibling removed from the ancestor but that the union would bring back. */
  readonly resurrected: readonly string[];
  /** True if the three-way merge adds up the siblings' changes to a number. */
  readonly hasSum: boolean;
}

/** True if `merged` has a number where no sibling has that number. */
function hasNewNumber(merged: unknown, siblings: readonly unknown[]): boolean {
  if (typeof merged === 'number') return !siblings.includes(merged);
  if (typeof merged !== 'object' || merged === null) return false;

  const partsOf = (name: string) => siblings.flatMap((one) => (Array.isArray(one) ? one : [Object(one)[name]]));
  return Object.entries(merged).some(([name, part]) => hasNewNumber(part, partsOf(name)));
}

export function proposeMerge(siblings: readonly PlainValue[], ancestry: SiblingAncestry | undefined): MergeProposal {
  const union = unionOf(siblings);
  const resurrected =
    ancestry?.base === undefined || union === undefined ? [] : findResurrected(ancestry.base, siblings, union);
  return { threeWay: ancestry?.together, union, resurrected, hasSum: hasNewNumber(ancestry?.together, siblings) };
}

/** Returns the three-way merge, or else the union if it resurrects no removed item. */
export const safeMergeValue = ({ threeWay, union, resurrected }: MergeProposal): PlainValue | undefined =>
  threeWay ?? (resurrected.length === 0 ? union : undefined);

/** Returns the label for the proposed value in the resolve dialog. */
export function describeProposal({ threeWay, union, resurrected, hasSum }: MergeProposal): string {
  if (threeWay !== undefined)
    return `Or merge: combine the changes from each sibling${hasSum ? '. Changes to a number are added up' : ''}`;
  if (union === undefined) return 'Or enter your own value';
  return `Or merge: the union of the siblings${resurrected.length === 0 ? '' : `. This resurrects ${itemNamesText(resurrected)}`}`;
}

/** Offers the union as an alternative to the three-way merge if the union would resurrect items. */
export function alternativeProposal({ threeWay, union, resurrected }: MergeProposal) {
  if (threeWay === undefined || union === undefined || resurrected.length === 0) return undefined;
  return { words: `Use the union, which resurrects ${itemNamesText(resurrected)}`, value: union };
}

const itemNamesText = (resurrected: readonly string[]): string =>
  joinWithAnd(resurrected.map((name) => truncateMiddle(name, 30)));

/** Returns the items and fields that a sibling removed but `merged` contains. */
export function findResurrected(
  base: PlainValue,
  siblings: readonly PlainValue[],
  merged: PlainValue,
): readonly string[] {
  if (Array.isArray(base) && Array.isArray(merged) && siblings.every(Array.isArray)) {
    const arrays = siblings as readonly (readonly unknown[])[];
    const field = findIdentityField([base, merged, ...arrays]);
    const itemNameOf = (item: unknown): string => (field === undefined ? JSON.stringify(item) : itemIdOf(item, field));
    const inEach = arrays.map((items) => new Set(items.map(itemNameOf)));
    const there = new Set(merged.map(itemNameOf));
    return base
      .map(itemNameOf)
      .filter((name) => there.has(name) && isInSomeButNotAll(inEach.map((names) => names.has(name))));
  }
  if (!isJsonObject(base) || !isJsonObject(merged) || !siblings.every(isJsonObject)) return [];
  return Object.keys(base).flatMap((field) => {
    const part = merged[field];
    if (part === undefined) return [];
    const parts = siblings.map((fields) => fields[field]);
    if (isInSomeButNotAll(parts.map((part) => part !== undefined))) return [field];
    return parts.includes(undefined) ? [] : findResurrected(base[field] ?? null, parts as readonly PlainValue[], part);
  });
}

const isInSomeButNotAll = (there: readonly boolean[]): boolean => there.includes(true) && there.includes(false);
