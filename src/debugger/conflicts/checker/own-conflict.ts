// Says what a merge function did with each edit of the user's own conflict, in both argument orders.

import { groupBy } from '#base/collections.ts';
import { countOf } from '#base/text/count-of.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import type { CallOutput, CodeFailure } from '#simulator/sandbox/modules/load-modules.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { isTimestampValue, isWallTime } from '../model/clock';
import { locationText, valueText, withIdLabels } from '../model/diff';
import { editedPlaces, replacedIndex, typeName } from '../model/edit-outcomes';
import { type EditedPlace, removes, type SiblingEdit } from '../model/edited-place';
import {
  type Conflict,
  compareFieldValues,
  distinct,
  isArray,
  isList,
  isPresent,
  itemPath,
  propertyPath,
  ROOT,
  textOf,
} from '../model/field';
import { sideName } from '../model/intended';
import { type ModelSpec, typeText } from '../model/model-spec';
import { NAMES } from '../model/occurrences';
import { toPlain } from '../model/tagged';
import type { TextChange } from '../model/text-changes';
import { hasLines, hasNewMarkers } from '../model/text-edits';
import { type Difference, findDifferences } from '../values/differences';
import { findChangedType } from '../values/restore-types';
import { judgedPlaces } from './judged-places';

const FATES = [
  'no result',
  'corrupted',
  'duplicated',
  'brought back',
  'lost',
  'reordered',
  'wrong',
  'left unresolved',
  'unexplained',
  'overruled',
] as const;

export interface OwnFinding {
  /**
   * `corrupted`: a type is lost. `wrong`: the result breaks a declared type or the invariant.
   * `unexplained`: the result does not follow from the inputs, but may be correct.
   * `left unresolved`: it has conflict markers or a conflict copy, or the function declined.
   * `overruled`: another side edited the same place, and the result has that edit.
   */
  readonly fate: (typeof FATES)[number];
  readonly at: string;
  /** `at` without ids and indexes, such as `items[].qty`. Empty for the whole value. */
  readonly path: string;
  /** True if the result has a list's items in a new order, although no side moved one. */
  readonly isNewOrder?: boolean;
  /** True for a loss that the field's declared type allows. */
  readonly isAllowed?: boolean;
  /** True if it is about a part of an edited value that no side changed, such as a word of a text. */
  readonly isUnedited?: boolean;
  readonly text: string;
  /** Set if the finding occurs in only one argument order. */
  readonly order: 'as given' | 'swapped' | undefined;
}

type PlaceFinding = Pick<OwnFinding, 'fate' | 'at' | 'text' | 'isAllowed' | 'isUnedited'>;

export interface OwnConflict {
  /** What became of the edits in the given order, such as `2 edits, 1 lost.` */
  readonly edits: string;
  readonly editCount: number;
  /** True if there are edits, and the result in the given order has none of them. */
  readonly isAllLost: boolean;
  /** What changes with the arguments swapped, as a clause. Undefined if nothing does. */
  readonly swapped: string | undefined;
  /** The most serious first. */
  readonly findings: readonly OwnFinding[];
  /** For the given order. */
  readonly places: readonly EditedPlace[];
}

export type MergeOutcome = (
  | {
      readonly value: OptionalJson;
      readonly flaw?: string | undefined;
      /** Why the model's invariant rejects the value. */
      readonly rejection?: string | undefined;
      readonly reportsConflict?: boolean;
      readonly isUncalled?: boolean;
    }
  | (Pick<CodeFailure, 'error' | 'needsProgram'> & { readonly declinedWith?: OptionalJson })
) &
  Pick<CallOutput, 'unsupported' | 'ignored' | 'nowMs' | 'localTime'>;

export const isDefect = ({ fate, isAllowed }: Pick<OwnFinding, 'fate' | 'isAllowed'>): boolean =>
  !isAllowed && FATES.indexOf(fate) < FATES.indexOf('left unresolved');

const fieldNameOf = (at: string): string => /[\w$]+$/.exec(at)?.[0] ?? '';
export const isStamp = (at: string): boolean => NAMES.timestamp(fieldNameOf(at)) || NAMES.clock(fieldNameOf(at));
const isDeletionMarker = (at: string): boolean => NAMES.deletion(fieldNameOf(at));

/**
 * Orders findings, the most important first. A defect outranks the rest. Among defects, a lost deletion marker outranks
 * other losses, and a timestamp comes last, because it only goes with the edit that matters.
 */
function rankOf(finding: Omit<PlaceFinding, 'text'>): number {
  const { fate, at, isAllowed } = finding;
  if (isAllowed) return FATES.indexOf('unexplained') + (isStamp(at) ? 0.8 : 0.7);
  if (isStamp(at) && fate !== 'corrupted') return FATES.indexOf(isDefect(finding) ? 'wrong' : fate) + 0.5;
  return FATES.indexOf(fate) - (isDeletionMarker(at) ? 0.5 : 0);
}

/** Words the location of a place. */
export function placeText({ at, steps, kind }: EditedPlace): string {
  const last = steps.at(-1)?.spec;
  const isOwnId = last !== undefined && isList(last) && last.key === undefined;
  const labelled = withIdLabels(isOwnId ? at.replace(/\[[^[]*\]$/, (item) => withIdLabels(item, 'value')) : at);
  return kind === 'order' ? `the ${labelled}` : locationText(labelled);
}

function fateOfChange({ loss, added }: TextChange): OwnFinding['fate'] {
  if (loss === 'overruled') return loss;
  return added === '' ? 'brought back' : 'lost';
}

const lostChangesOf = ({ text }: EditedPlace, side: number): readonly TextChange[] =>
  (text?.changes ?? [])
    .filter(({ sibling, loss }) => sibling === side && loss !== undefined)
    .sort((a, b) => FATES.indexOf(fateOfChange(a)) - FATES.indexOf(fateOfChange(b)));

const quoteWords = (text: string): string => valueText(text.trim() || text);

function changeText(change: TextChange, edited: EditedPlace): string {
  const { sibling, line, removed, added, loss } = change;
  const place = [
    ...(line === undefined ? [] : [`line ${line}`]),
    ...(edited.at === ROOT ? [] : [placeText(edited)]),
  ].join(' of ');
  const edit = (verb: string) => `${sideName(sibling, edited.sideNames)} ${verb}${place && ` in ${place}`}`;
  const outcome = (text: string) => (loss === 'overruled' ? 'the result has the other side’s change' : text);

  if (added === '') return `${edit(`removed ${quoteWords(removed)}`)}, but ${outcome('the result still has it')}`;
  const verb = removed === '' ? `added ${quoteWords(added)}` : `changed ${quoteWords(removed)} to ${quoteWords(added)}`;
  return `${edit(verb)}, but ${outcome('the result lacks it')}`;
}

/** One finding for each side that lost words, and one for damage to what no side changed. */
function textFindings(place: EditedPlace): readonly PlaceFinding[] {
  const { at, edits, text } = place;
  const within = at === ROOT ? '' : ` of ${placeText(place)}`;
  const losses = edits.flatMap(({ sibling, outcome }): PlaceFinding | [] => {
    const [first, ...more] = outcome === 'unresolved' ? [] : lostChangesOf(place, sibling);
    const rest = more.length === 0 ? '' : ` (and ${countOf(more.length, 'more change')})`;
    return first === undefined ? [] : { fate: fateOfChange(first), at, text: changeText(first, place) + rest };
  });

  if (text?.repeatedInsertion !== undefined) {
    const words = quoteWords(text.repeatedInsertion);
    losses.push({
      fate: 'duplicated',
      at,
      text: `both sides inserted ${words} at one place${within}, and the result has it twice`,
    });
  } else if (text?.repeatedLine !== undefined)
    losses.push({ fate: 'duplicated', at, text: `the line ${valueText(text.repeatedLine)}${within} is repeated` });
  if (text?.missingWord !== undefined && !losses.some(isDefect)) {
    const word = valueText(text.missingWord);
    losses.push({
      fate: 'lost',
      at,
      isUnedited: true,
      text: `the word ${word}${within} is missing, although no side removed it`,
    });
  }
  return losses;
}

const isMiscounted = ({ ruling }: EditedPlace): boolean =>
  ruling?.status === 'broken' && ruling.spec.type === 'counter';

/** For a move that the result does not follow. Unless its place is `moved`, another side's move competes with it. */
function fateOfMove({ kind, move, merged }: EditedPlace): OwnFinding['fate'] {
  if (kind === 'moved') return move?.copyCount === 2 ? 'duplicated' : 'lost';
  return merged === undefined ? 'overruled' : 'left unresolved';
}

/** What became of an edit that the result does not have. */
export function fateOfDropped(place: EditedPlace, { sibling, value }: SiblingEdit): OwnFinding['fate'] {
  const { kind, edits } = place;
  const [change] = lostChangesOf(place, sibling);
  if (change !== undefined) return fateOfChange(change);
  if (isMiscounted(place)) return 'lost';
  if (kind === 'moved') return fateOfMove(place);
  if (place.moveProblem !== undefined || kind === 'deletion' || kind === 'marked') return 'overruled';
  if (kind !== 'duplicated' && edits.some(({ outcome }) => outcome === 'kept')) return 'overruled';
  if (value === undefined) return 'brought back';
  return kind === 'order' ? 'reordered' : 'lost';
}

/** True if the result has a time that is earlier than the one which a side wrote. */
export const goesBackInTime = (merged: OptionalJson, value: OptionalJson): boolean =>
  [merged, value]
    .map((one) => toPlain(one))
    .every((one) => isWallTime(one) || (typeof one !== 'number' && isTimestampValue(one))) &&
  compareFieldValues({ type: 'timestamp' }, toPlain(merged), toPlain(value)) < 0;

/** Says what a declared type requires, such as `as a counter it must be 30`. Undefined if it lists no values. */
export function requirementText({ ruling, merged }: EditedPlace): string | undefined {
  if (ruling?.allowed === undefined) return undefined;

  const { spec, allowed } = ruling;
  const values = allowed.map((value) => (value === undefined ? 'absent' : valueText(value, merged))).join(' or ');
  if (spec.conflict !== undefined) return `with ${spec.conflict} it must be ${values}`;
  if (spec.type === 'lww') return `by the later ${spec.by} it must be ${values}`;
  if (spec.atomic) return `in an atomic record it must be ${values}`;
  const isPlain = ['register', 'constant', 'text'].includes(spec.type);
  return `as ${isPlain ? `a ${spec.type}` : typeText({ type: spec.type })} it must be ${values}`;
}

/** The findings at a place, as its declared type, if it has one, judges them. */
export function findingsAt(place: EditedPlace): readonly PlaceFinding[] {
  const { at, ruling, merged, kind } = place;
  const found = editFindingsAt(place);
  if (ruling === undefined) return found;

  const isCorrupt = kind === 'duplicated' || kind === 'retyped';
  if (ruling.status === 'met')
    return found.map((one) =>
      isDefect(one) && !isCorrupt && one.fate !== 'duplicated' ? { ...one, isAllowed: true } : one,
    );
  if (isCorrupt || (found.some(isDefect) && !isMiscounted(place))) return found;

  const message = ruling.message ?? '';
  if (ruling.status === 'misfit') return [{ fate: 'unexplained', at, text: message }];

  const requirement = requirementText(place);
  const text = requirement ? `${placeText(place)} is ${valueText(merged)}, but ${requirement}` : message;
  return [{ fate: isMiscounted(place) ? 'lost' : 'wrong', at, text }];
}

/** For an edit that lost at a record which a side marked as deleted. */
function markedText(place: EditedPlace, { sibling, value, isRemoval, isHidden }: SiblingEdit): string {
  const { at, flag, merged, sideNames } = place;
  const side = sideName(sibling, sideNames);
  const record = at === ROOT ? 'the record' : placeText(place);
  const mark = flag === 'deleted' ? 'as deleted' : `as deleted with ${flag}`;
  if (isRemoval) {
    const removal = value === undefined ? `removed ${record}` : `marked ${record} ${mark}`;
    return `${side} ${removal}, but the result keeps the edited record`;
  }

  if (isHidden) return `${side} edited ${record}, but that edit is in a record that is marked ${mark}`;
  return `${side} edited ${record}, but the result ${merged === undefined ? 'lacks it' : `has it marked ${mark}`}`;
}

function editFindingsAt(edited: EditedPlace): readonly PlaceFinding[] {
  const { at, base, edits, merged, kind, moveProblem } = edited;
  const place = placeText(edited);
  if (moveProblem !== undefined) return [{ fate: fateOfMove(edited), at, text: moveProblem }];
  if (edited.possibleRemoval !== undefined) {
    const fact = merged === undefined ? `the result lacks ${place}, which` : `the result has ${place}, but it`;
    return [{ fate: 'unexplained', at, text: `${fact} may have been removed: ${edited.possibleRemoval}` }];
  }
  if (kind === 'marked') {
    const losers = edits.filter(({ outcome }) => outcome === 'dropped');
    return losers.map((edit) => ({ fate: 'overruled', at, text: markedText(edited, edit) }));
  }
  if (kind === 'copy') return [{ fate: 'left unresolved', at, text: `${place} holds a copy of one side’s version` }];
  if (kind === 'duplicated' && isArray(merged))
    return [{ fate: 'duplicated', at, text: `${place} appears ${merged.length} times` }];
  if (kind === 'retyped') {
    const before = typeName([base, ...edits.map(({ value }) => value)].find(isPresent) ?? null);
    const change = `was ${before}, and has become ${typeName(merged ?? null)}`;
    const text = at === ROOT ? `the result does not look like the data, which ${change}` : `${place} ${change}`;
    return [{ fate: 'corrupted', at, text }];
  }

  if (edited.needsBase)
    return [
      {
        fate: 'unexplained',
        at,
        text: `${place} is ${valueText(merged)}, but without the base it is unknown by how much each side changed it`,
      },
    ];

  const inText = textFindings(edited);
  if (edits.some(({ outcome }) => outcome === 'unresolved') && hasNewMarkers([], textOf(merged)))
    return [...inText, { fate: 'left unresolved', at, text: `${place} has conflict markers` }];
  if (inText.length > 0) return inText;
  if (edits.length === 0 && merged === undefined)
    return [{ fate: 'lost', at, text: `${place} is missing, although no side removed it` }];
  if (edits.length === 0 || edits.some(({ outcome }) => outcome === 'unknown')) {
    const text =
      edits.length > 0 && (hasLines(merged) || edits.some(({ value }) => value === merged))
        ? `it is not certain what became of the edits to ${place}`
        : `${place} is ${valueText(merged, base)}, which no side wrote`;
    return [{ fate: 'unexplained', at, text }];
  }

  return edits.flatMap((edit) => {
    const { sibling, value, outcome } = edit;
    if (outcome !== 'dropped') return [];

    const side = sideName(sibling, edited.sideNames);
    const fate = fateOfDropped(edited, edit);
    const index = kind === undefined ? replacedIndex([base, value, merged]) : undefined;
    if (index !== undefined) {
      const [before, after, found] = [base, value, merged].filter(isArray).map((list) => list[index]);
      return {
        fate,
        at,
        text: `${side} changed ${before} to ${after} in ${place}, but the result has ${found}`,
      };
    }

    const isDeletion = isDeletionMarker(at) && !base && Boolean(value) && typeof value !== 'object';
    if (edited.isBaseUnknown && value !== undefined && !isDeletion) {
      const difference =
        merged === undefined
          ? `${place}, but the result lacks it`
          : `${valueText(value, merged)} for ${place}, but the result has ${valueText(merged, value)}`;
      return { fate, at, text: `${side} has ${difference}` };
    }

    const isAdded = base === undefined && fate !== 'overruled' && merged === undefined;
    const written = isAdded ? `added ${place}` : `set ${place} to ${valueText(value, merged)}`;
    const change = isDeletion ? `marked the record as deleted with ${place}` : written;
    const missing = isDeletion ? 'the deletion is lost' : 'it is missing';
    const verb = goesBackInTime(merged, value) ? 'goes back to' : 'has';
    const result = merged === undefined ? missing : `the result ${verb} ${valueText(merged, value)}`;
    const text = `${side} ${value === undefined ? `removed ${place}` : change}, but ${result}`;
    return { fate, at, text };
  });
}

/** Orders places as the headline orders their findings. A place without any comes last. */
export const rankOfPlace = (place: EditedPlace): number => Math.min(Number.MAX_VALUE, ...findingsAt(place).map(rankOf));

/**
 * True if two sides changed one value in different ways, or one moved an item that another edited. Their timestamps
 * always differ, so those do not count.
 */
export const hasCompetingEdits = (conflict: Conflict): boolean =>
  editedPlaces(conflict).some(
    ({ at, edits, move }) =>
      Boolean(move?.editors.length) ||
      (!isStamp(at) && distinct(edits.map((edit) => (removes(edit) ? undefined : edit.value))).length > 1),
  );

export function pathOf({ steps }: EditedPlace): string {
  const path = steps.reduce(
    (outer, { spec, id, isMapKey }) => (isList(spec) ? itemPath(outer) : propertyPath(outer, isMapKey ? '*' : id)),
    ROOT,
  );
  return path === ROOT ? '' : path;
}

const placesOf = (conflict: Conflict, result: MergeOutcome, model: ModelSpec) =>
  judgedPlaces(conflict, 'value' in result ? result : undefined, model);

function findingsOf(
  conflict: Conflict,
  result: MergeOutcome,
  model: ModelSpec,
  places = placesOf(conflict, result, model),
): readonly Omit<OwnFinding, 'order'>[] {
  if ('error' in result) {
    const mayDecline = model.declines ?? (conflict.base !== undefined && hasCompetingEdits(conflict));
    const fate = mayDecline && result.declinedWith !== undefined ? 'left unresolved' : 'no result';
    return [{ fate, at: '', path: '', text: result.error }];
  }

  const lostType = findChangedType(result.value, [conflict.base, ...conflict.siblings]);
  const findings = places
    .filter(({ kind }) => kind !== 'retyped' || lostType === undefined)
    .flatMap((place) => {
      const isNewOrder = place.kind === 'order' && place.edits.length === 0;
      return findingsAt(place).map((one) => ({ ...one, path: pathOf(place), ...(isNewOrder && { isNewOrder }) }));
    });
  const damage = result.flaw ?? lostType;
  const whole = (fate: OwnFinding['fate'], text: string | undefined) =>
    text === undefined ? [] : [{ fate, at: '', path: '', text }];
  const rejection = result.rejection && `the result breaks the invariant: ${result.rejection}`;
  return [...whole('corrupted', damage), ...whole('wrong', rejection), ...findings];
}

/** The outcome of each edit at a place. In a text, each change is an edit. */
const outcomesAt = ({ edits, text }: EditedPlace) =>
  edits.flatMap(({ sibling, outcome }) => {
    const changes = text?.changes.filter((change) => change.sibling === sibling) ?? [];
    return changes.length === 0 ? [outcome] : changes.map((change) => change.outcome ?? outcome);
  });

/** Counts what the merge did to values that no side changed, such as `2 unchanged values are missing`. */
function damageCounts(findings: readonly PlaceFinding[]): readonly string[] {
  return [...groupBy(findings, ({ fate }) => fate)].map(([fate, { length }]) => {
    const isOld = fate === 'lost' || fate === 'duplicated';
    const values = countOf(length, isOld ? 'unchanged value' : 'other value');
    return `${values} ${length === 1 ? 'is' : 'are'} ${fate === 'lost' ? 'missing' : fate}`;
  });
}

/** Says how many edits the sides made, and what became of them. */
function countsText(places: readonly EditedPlace[], findings: readonly PlaceFinding[]): string {
  const made = places.flatMap(outcomesAt);
  const edited = new Set(places.flatMap(({ at, edits }) => (edits.length > 0 ? at : [])));
  const isDamage = ({ at, fate, isUnedited }: PlaceFinding) =>
    isUnedited || (at !== '' && !edited.has(at) && fate !== 'left unresolved');

  // A finding about a text stands for all changes that its side lost.
  const furtherLosses = places.flatMap((place) =>
    place.edits.flatMap(({ sibling }) => lostChangesOf(place, sibling).slice(1)),
  );
  const found = [...findings.flatMap((one) => (isDamage(one) ? [] : one.fate)), ...furtherLosses.map(fateOfChange)];
  if (found.includes('no result')) return `${countOf(made.length, 'edit')}, but the function fails or declines.`;

  const unresolved = made.filter((outcome) => outcome === 'unresolved');
  const counts = FATES.flatMap((fate) => {
    const { length } = fate === 'left unresolved' ? unresolved : found.filter((one) => one === fate);
    return length === 0 ? [] : `${length} ${fate}`;
  });
  const withoutCounts = found.includes('left unresolved') ? 'left unresolved' : 'none lost';
  const damage = joinWithAnd(damageCounts(findings.filter(isDamage)));
  const besides = damage && `, ${counts.length === 0 ? 'but' : 'and'} ${damage}`;
  return `${countOf(made.length, 'edit')}, ${counts.join(', ') || withoutCounts}${besides}.`;
}

/** The values are tagged JSON. `swapped` is the result in reverse order. */
export function describeOwnConflict(
  conflict: Conflict,
  [given, swapped]: readonly [MergeOutcome, MergeOutcome],
  model: ModelSpec,
): OwnConflict {
  const places = placesOf(conflict, given, model);
  const first = findingsOf(conflict, given, model, places);
  const second = given === swapped ? first : findingsOf(conflict, swapped, model);
  const inFirst = new Set(first.map(({ text }) => text));
  const inSecond = new Set(second.map(({ text }) => text));
  const findings = [
    ...first.map((one) => ({ ...one, order: inSecond.has(one.text) ? undefined : ('as given' as const) })),
    ...second.flatMap((one) => (inFirst.has(one.text) ? [] : { ...one, order: 'swapped' as const })),
  ].sort((a, b) => rankOf(a) - rankOf(b));

  const made = places.flatMap(outcomesAt);
  const edits = countsText(places, first);

  return {
    edits,
    editCount: made.length,
    isAllLost: made.length > 0 && made.every((outcome) => outcome === 'dropped'),
    swapped: findings.find(({ order }) => order === 'swapped')?.text ?? describeOtherResult(given, swapped),
    findings,
    places,
  };
}

function describeOtherResult(given: MergeOutcome, swapped: MergeOutcome): string | undefined {
  if ('error' in swapped || given === swapped) return undefined;
  if ('error' in given) return `the result is ${valueText(swapped.value)}`;

  const [first] = findDifferences(given.value, swapped.value);
  return first && swappedText(first);
}

export const swappedText = ({ at, actual, expected }: Omit<Difference, 'keys'>): string =>
  `${locationText(at)} is ${valueText(actual, expected)} instead of ${valueText(expected, actual)}`;

export const findingsAsGiven = ({ findings }: Pick<OwnConflict, 'findings'>) =>
  findings.filter(({ order }) => order !== 'swapped');

export const findingText = ({ text, order }: OwnFinding): string =>
  order === undefined
    ? text
    : `${text} (only ${order === 'swapped' ? 'with the arguments swapped' : 'in the given order'})`;
