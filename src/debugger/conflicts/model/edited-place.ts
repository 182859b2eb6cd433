// A location that a sibling or the merge changed, and the steps that lead there.
import { tryParseJson } from '#base/text/json-text.ts';
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { isKeyedById } from './designs';
import { type Conflict, entriesOf, isList, isPresent, ROOT } from './field';
import { mapConflict } from './json-strings';
import type { FieldSpec } from './model-spec';
import { contentOf, tagOf } from './tagged';
import type { TextChanges } from './text-changes';

/**
 * `kept`: the result has the edit. `combined`: the result follows from all edits of that place. `dropped`: the result
 * has nothing, the base or another side's value there, or lacks words of a text's edit. `unresolved`: it has conflict
 * markers, or a copy of the side's whole version. `unknown`: it has something else.
 */
export type EditOutcome = 'kept' | 'combined' | 'dropped' | 'unresolved' | 'unknown';

/** One step from a container to one of its parts. `id` is a property's name, or the JSON text of an item's id. */
export interface PlaceStep {
  readonly spec: FieldSpec;
  /** Set for a Map or a Set. */
  readonly tag: string | undefined;
  readonly id: string;
  /** True if `id` identifies an entry of a map, and is no field name. */
  readonly isMapKey: boolean;
}

/** The values that the base, each sibling and the result have at one location. */
export interface Site extends Conflict {
  /** The location, such as `items["tea"].qty`. */
  readonly at: string;
  readonly steps: readonly PlaceStep[];
  readonly merged: OptionalJson;
}

/** Where an item was, and where one or more siblings moved it. The other siblings left it in its place. */
export interface Move {
  readonly from: readonly PlaceStep[];
  readonly to: readonly PlaceStep[];
  readonly movers: readonly number[];
  /** The other siblings that changed the item's content. */
  readonly editors: readonly number[];
  /** At how many of the two places the result has the item. */
  readonly copyCount: number;
}

export interface SiblingEdit {
  /** An index into the conflict's siblings. */
  readonly sibling: number;
  /** Undefined means that the sibling removed the value. */
  readonly value: OptionalJson;
  /** Undefined if the merge has no result. */
  readonly outcome: EditOutcome | undefined;
  /** At a `marked` place: true if the sibling marked the record as deleted, or removed it. */
  readonly isRemoval?: boolean;
  /** At a `marked` place: true if the result has this edit, but in a record that is marked as deleted. */
  readonly isHidden?: boolean;
}

export interface Ruling {
  /** `misfit`: the inputs contradict the type, so it says nothing about the result. */
  readonly status: 'met' | 'broken' | 'misfit';
  readonly spec: FieldSpec;
  /** For a broken rule: the correct values, if the rule can list them. */
  readonly allowed?: readonly OptionalJson[] | undefined;
  /** Unless the rule is met: what is wrong. */
  readonly message?: string | undefined;
}

/** A location in the value that a sibling or the merge changed. */
export interface EditedPlace {
  /** The location, such as `items["tea"].qty`. */
  readonly at: string;
  readonly steps: readonly PlaceStep[];
  readonly base: OptionalJson;
  /** Empty if the merge changed this location but no sibling did. */
  readonly edits: readonly SiblingEdit[];
  readonly merged: OptionalJson;
  /**
   * `duplicated`: `merged` lists the copies of an item. `order`: the values list the ids of a list's items. `retyped`:
   * `merged` has a type that no input has. `sorted`: like `order`, but the merge only sorted the list. `copy`: a new
   * field that holds a side's whole version. `deletion`: a side deleted the key, and the result merges the other sides.
   * `moved`: `steps` lead to an item's old place, and the edits are its move. Its content has places of its own.
   * `marked`: a side marked the record as deleted. If the result has it unmarked, its fields may have places of their own.
   */
  readonly kind?: 'duplicated' | 'order' | 'retyped' | 'sorted' | 'copy' | 'deletion' | 'moved' | 'marked';
  /** For `marked`: the field that holds the mark. */
  readonly flag?: string | undefined;
  /** True if `edits` are only the sides' values, of which any may be the old one. */
  readonly isBaseUnknown?: boolean;
  /** True for a declared counter, or a sum of the sides' values, that cannot be checked without the base. */
  readonly needsBase?: boolean;
  /** What a type that the user declared says about the result here. */
  readonly ruling?: Ruling;
  readonly sideNames?: Conflict['sideNames'];
  /** For `order`: how the list's items are identified. */
  readonly list?: FieldSpec;
  /** For an edited text: the lines and words that each side changed. */
  readonly text?: TextChanges;
  /** Set for a moved item, and for the places inside it. Their steps lead through its new place. */
  readonly move?: Move;
  /** If the result does not follow every move of this item: what the sides did, and what the result has. */
  readonly moveProblem?: string;
  /** Why a side may have removed this item, although neither the base nor the model shows it. */
  readonly possibleRemoval?: string;
}

/** True if the sibling removed the value, or marked it as deleted. */
export const removes = ({ value, isRemoval = false }: SiblingEdit): boolean => value === undefined || isRemoval;

/** The id of a repeated item, or of one with several key fields, is not JSON text. */
export const parseId = (id: string): Json => (tryParseJson(id) === undefined ? id : JSON.parse(id));

export const valueAt = (value: OptionalJson, steps: readonly PlaceStep[]): OptionalJson =>
  steps.reduce((part, { spec, id }) => entriesOf(spec, contentOf(part)).get(id), value);

export const rootSite = (conflict: Conflict, merged: OptionalJson): Site => ({
  ...conflict,
  at: ROOT,
  steps: [],
  merged,
});

/** The versions of the part that `steps` lead to. */
export const versionsAt = (whole: Conflict, steps: readonly PlaceStep[]): Conflict =>
  mapConflict(whole, (value) => valueAt(value, steps));

export const namesOf = (steps: readonly PlaceStep[]): readonly string[] => steps.map(({ id }) => id);

/** True if `steps` lead to the part that `outer` lead to, or into it. */
export const isWithin = (steps: readonly PlaceStep[], outer: readonly PlaceStep[]): boolean =>
  outer.every(({ id }, i) => id === steps[i]?.id);

/** What all steps into a container's entries have in common. */
export function entryStep(
  { at, base, siblings }: Omit<Site, 'steps' | 'merged'>,
  spec: FieldSpec,
): Omit<PlaceStep, 'id'> {
  const tag = tagOf(siblings.find(isPresent));
  const isMapKey =
    tag === 'Map' || at === '_attachments' || (!isList(spec) && isKeyedById([base, ...siblings].filter(isPresent)));
  return { spec, tag, isMapKey };
}
