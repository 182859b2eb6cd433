// A location that a sibling or the merge changed, and the steps that lead there.
import { tryParseJson } from '../../base/text/json-text';
import type { Json } from '../../protocol/value';
import type { OptionalJson } from '../../protocol/versions/three-way';
import { type Conflict, entriesOf } from './field';
import type { FieldSpec } from './model-spec';
import { contentOf } from './tagged';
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

export interface SiblingEdit {
  /** An index into the conflict's siblings. */
  readonly sibling: number;
  /** Undefined means that the sibling removed the value. */
  readonly value: OptionalJson;
  /** Undefined if the merge has no result. */
  readonly outcome: EditOutcome | undefined;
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
   */
  readonly kind?: 'duplicated' | 'order' | 'retyped' | 'sorted' | 'copy' | 'deletion';
  /** True if `edits` are only the sides' values, of which any may be the old one. */
  readonly isBaseUnknown?: boolean;
  /** True for a declared counter, or a sum of the sides' values, that cannot be checked without the base. */
  readonly needsBase?: boolean;
  /** What a type that the user declared says about the result here. Only `judgedPlaces` sets it. */
  readonly ruling?: Ruling;
  readonly sideNames?: Conflict['sideNames'];
  /** For `order`: how the list's items are identified. */
  readonly list?: FieldSpec;
  /** For an edited text: the lines and words that each side changed. */
  readonly text?: TextChanges;
  /** If the result overrules a move between lists, or keeps two moves of one item: what the sides did. */
  readonly moves?: string;
}

/** The id of a repeated item, or of one with several key fields, is not JSON text. */
export const parseId = (id: string): Json => (tryParseJson(id) === undefined ? id : JSON.parse(id));

export const valueAt = (value: OptionalJson, steps: readonly PlaceStep[]): OptionalJson =>
  steps.reduce((part, { spec, id }) => entriesOf(spec, contentOf(part)).get(id), value);
