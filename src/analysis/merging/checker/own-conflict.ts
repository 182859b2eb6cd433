// Says what a merge function did with each edit of the user's own conflict, in both argument orders.
import { countOf } from '../../../base/text/count-of';
import type { OptionalJson } from '../../../protocol/versions/three-way';
import { diff, locationText, valueText } from '../model/diff';
import { type EditedPlace, editedPlaces } from '../model/edit-outcomes';
import { type Conflict, type Field, isArray, textOf } from '../model/field';
import { sideName } from '../model/intended';

const FATES = ['no result', 'duplicated', 'brought back', 'lost', 'reordered', 'overruled'] as const;

export interface OwnFinding {
  /** `overruled`: another side edited the same place, and the result has that edit. */
  readonly fate: (typeof FATES)[number];
  readonly at: string;
  readonly text: string;
  /** Set if the finding occurs in only one argument order. */
  readonly order: 'as given' | 'swapped' | undefined;
}

export interface OwnConflict {
  readonly summary: string;
  /** The most serious first. */
  readonly findings: readonly OwnFinding[];
  /** How the results of the two argument orders differ, if they do. */
  readonly divergence: string | undefined;
}

export type MergeOutcome = { readonly value: OptionalJson } | { readonly error: string };

function findingsAt({ at, base, edits, merged, kind }: EditedPlace): readonly Omit<OwnFinding, 'order'>[] {
  const place = kind === 'order' ? `the ${at}` : locationText(at);
  if (kind === 'duplicated' && isArray(merged))
    return [{ fate: 'duplicated', at, text: `${place} appears ${merged.length} times` }];
  if (edits.length === 0 && merged === undefined)
    return [{ fate: 'lost', at, text: `${place} is missing, although no side removed it` }];
  const isContested = edits.some(({ outcome }) => outcome === 'kept');
  return edits.flatMap(({ sibling, value, outcome }) => {
    if (outcome !== 'dropped') return [];
    const isAdded = base === undefined && !isContested && merged === undefined;
    const edit = isAdded ? `added ${place}` : `set ${place} to ${valueText(value, merged)}`;
    const result = merged === undefined ? 'it is missing' : `the result has ${valueText(merged, value)}`;
    const text = `${sideName(sibling)} ${value === undefined ? `removed ${place}` : edit}, but ${result}`;
    const fate = value === undefined ? 'brought back' : kind === 'order' ? 'reordered' : 'lost';
    return { fate: isContested && fate === 'lost' ? 'overruled' : fate, at, text };
  });
}

/** Describes the first difference between what two devices store after merging with their own side first. */
export function divergenceText(root: Field, one: OptionalJson, other: OptionalJson): string | undefined {
  const [{ at = '', before, after } = {}] = diff(root, one, other);
  const values = `${valueText(before, after)} on one and ${valueText(after, before)} on the other`;
  return at === '' ? undefined : `${locationText(at)} is ${values}`;
}

/** `swapped` is the result with the siblings in reverse order. Only `divergence` depends on the model `root`. */
export function describeOwnConflict(
  conflict: Conflict,
  root: Field,
  [given, swapped]: readonly [MergeOutcome, MergeOutcome],
): OwnConflict {
  const [first = [], second = []] = [given, swapped].map((result): readonly Omit<OwnFinding, 'order'>[] =>
    'error' in result
      ? [{ fate: 'no result', at: '', text: result.error }]
      : editedPlaces(conflict, result).flatMap(findingsAt),
  );
  const isIn = (list: typeof first, { text }: (typeof first)[number]) => list.some((one) => one.text === text);
  const findings = [
    ...first.map((one) => ({ ...one, order: isIn(second, one) ? undefined : ('as given' as const) })),
    ...second.flatMap((one) => (isIn(first, one) ? [] : { ...one, order: 'swapped' as const })),
  ].sort((a, b) => FATES.indexOf(a.fate) - FATES.indexOf(b.fate));
  const results = [given, swapped].flatMap((result) => ('value' in result ? [result.value] : []));
  const divergence = results.length < 2 ? undefined : divergenceText(root, results[0], results[1]);
  const counts = FATES.slice(1).flatMap((fate) => {
    const { length } = findings.filter((one) => one.fate === fate);
    return length === 0 ? [] : `${length} ${fate}`;
  });
  const edits = countOf(editedPlaces(conflict).flatMap((place) => place.edits).length, 'edit');
  const caveat =
    textOf(results[0]) === textOf(results[1]) ? '' : ', apart from item order or fields that are not compared';
  const devices = `Two devices end up ${divergence === undefined ? `the same${caveat}` : 'different'}.`;
  const summary = `${edits}, ${counts.join(', ') || 'none lost'}. ${devices}`;
  return {
    summary: results.length < 2 ? `${edits}, but the function fails or declines.` : summary,
    findings,
    divergence,
  };
}

export const findingText = ({ text, order }: OwnFinding): string =>
  order === undefined
    ? text
    : `${text} (only ${order === 'swapped' ? 'with the arguments swapped' : 'in the given order'})`;
