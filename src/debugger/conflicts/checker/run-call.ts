// The checker's and the debugger's only way to call a merge function, whether in the sandbox or in a module.

import { withoutMetadata } from '#base/couchdb-revision.ts';
import { isPromise, type MaybePromise, type Steps, wait } from '#base/maybe-promise.ts';
import {
  asPouchDbLeaves,
  type CallOrigin,
  type PreparedCall,
  prepareCall,
  type Resolution,
} from '#simulator/sandbox/calls/calling-conventions.ts';
import type { CallPlan } from '#simulator/sandbox/modules/call-line.ts';
import type { CallOutput, CodeFailure, Evaluated } from '#simulator/sandbox/modules/load-modules.ts';
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { type Ancestry, hasMetadata } from '../model/ancestry';
import { type Conflict, isObject } from '../model/field';
import { mapConflict } from '../model/json-strings';
import { mapParts, tagDates, toPlain, UNDEFINED, untagUndefined } from '../model/tagged';

/** Calls the function whose source is `caller` in the scope of the user's code. `args` may hold tags and undefined. */
export type Evaluator = (caller: string, args: readonly unknown[]) => MaybePromise<Evaluated>;

/** `declined`: the function returned nothing or threw its own error, possibly to leave the siblings unmerged. */
export type MergeResult = ((Resolution & { readonly rejection?: string | undefined }) | MergeFailure) & CallOutput;

interface MergeFailure extends CodeFailure {
  readonly kind: 'declined' | 'crashed';
  /** True if the function left conflict markers, which it may do without `model.declines`. */
  readonly hasMarkers?: boolean;
  /** What the function returned to leave the conflict unresolved: null, false or a tagged undefined. */
  readonly declinedWith?: Json;
}

export const NO_VALUE = 'it returns no merged value';
const CRASHES = /^((Type|Range|Reference|Syntax|URI|Internal)Error|Refused|MissingImport)$/;

const FLAWS = {
  changesMaster:
    'the handler changes realMasterState in place, so RxDB takes the merge for the server’s state, and the server never gets it',
  overlooksEdit: 'isEqual does not return false for the base and an edited version, so RxDB never replicates that edit',
  isAsync: 'the resolver returns a promise, which WatermelonDB does not await',
};

/** Watches a call for the mistakes that its result does not show. If it has one, the result is `{ $flaw, value }`. */
function watchingCaller({ framework, caller, isEqualCaller }: CallPlan, origin: CallOrigin): string {
  if (framework === 'watermelondb')
    return `(...$given) => {
      const $value = (${caller})(...$given);
      return $value?.then ? $value.then((value) => ({ $flaw: '${FLAWS.isAsync}', value })) : $value;
    }`;
  if (framework !== 'rxdb') return caller;

  // The search tests isEqual by itself, on each edit.
  const overlooksEdit = `$base && $edited && (${isEqualCaller})($base, $edited, 'upstream-check-if-equal')`;
  return `($input, $context) => {
    const $text = (state) => JSON.stringify(state, (_, part) => {
      if (part?.constructor === Object) return Object.fromEntries(Object.keys(part).sort().map((key) => [key, part[key]]));
      return typeof part === 'bigint' ? String(part) : part;
    });
    const { assumedMasterState: $base, newDocumentState: $local, realMasterState: $master } = $input;
    const $edited = [$local, $master].find((state) => $text(state) !== $text($base));
    const $before = $text($master);
    const $overlooksEdit = ${origin === 'own' && overlooksEdit};
    const $finish = (value) => {
      if ($overlooksEdit) return { $flaw: '${FLAWS.overlooksEdit}', value };
      return $text($master) === $before ? value : { $flaw: '${FLAWS.changesMaster}', value };
    };
    const $value = (${caller})($input, $context);
    return $value?.then ? $value.then($finish) : $finish($value);
  }`;
}

function toMergeResult({ framework }: CallPlan, { read, wrapper }: PreparedCall, evaluated: Evaluated): MergeResult {
  if ('error' in evaluated) return { ...evaluated, kind: CRASHES.test(evaluated.name ?? '') ? 'crashed' : 'declined' };

  const { value, ...output } = evaluated;
  const watched = framework !== undefined && isObject(value) && '$flaw' in value ? value : undefined;
  let returned = untagUndefined(watched ? watched.value : value);
  if (wrapper !== undefined && isObject(returned))
    returned = mapParts(returned, (part, name) => (name === wrapper ? untagUndefined(part) : toPlain(part)));

  const resolution = read(returned);
  if (!resolution.isDeclined) return { ...resolution, ...(watched && { flaw: String(watched.$flaw) }), ...output };

  // RxDB and WatermelonDB cannot leave a conflict unresolved.
  const mayDecline = framework === undefined || framework === 'pouchdb';
  const merged = wrapper === undefined ? returned : Object(returned)[wrapper];
  const declinedWith = merged === undefined ? UNDEFINED : merged;
  return { error: NO_VALUE, kind: 'declined', ...(mayDecline && { declinedWith }), ...output };
}

/** The conflict as the function receives it. `dateTexts` is as for `tagDates`. */
export const asPassed = (
  { withDates }: CallPlan,
  { base, siblings }: Conflict,
  dateTexts?: Map<Json, string>,
): Conflict => mapConflict({ base, siblings }, withDates ? (value) => tagDates(value, dateTexts) : undefined);

/** Merges two siblings, or any number if the plan `takesAll`. The values are tagged JSON, from `asPassed`. */
export function runCall(
  evaluate: Evaluator,
  plan: CallPlan,
  { base, siblings }: Conflict,
  origin: CallOrigin = 'search',
): MaybePromise<MergeResult> {
  const call = prepareCall(plan.signature, base, siblings, origin);
  if (!('args' in call)) return call;

  const evaluated = evaluate(watchingCaller(plan, origin), call.args);
  const read = (one: Evaluated) => toMergeResult(plan, call, one);
  return isPromise(evaluated) ? evaluated.then(read) : read(evaluated);
}

/** Merges the siblings from left to right. */
export function* mergePairwise(
  { base, siblings }: Conflict,
  merge: (pair: Conflict) => MaybePromise<MergeResult>,
): Steps<MergeResult> {
  let result: MergeResult = { value: siblings[0] };
  for (const sibling of siblings.slice(1))
    if ('value' in result) result = yield* wait(merge({ base, siblings: [result.value, sibling] }));
  return result;
}

/** Merges the siblings as the call takes them: all at once, or in pairs. */
export const mergeAsCalled = (
  { takesAll }: CallPlan,
  conflict: Conflict,
  merge: (some: Conflict) => MaybePromise<MergeResult>,
): Steps<MergeResult> => (takesAll ? wait(merge(conflict)) : mergePairwise(conflict, merge));

/** Returns a message if the user's invariant rejects the result of one call. The values are tagged JSON. */
export type InvariantCheck = (merged: OptionalJson, conflict: Conflict) => string | undefined;

/** Makes one call of the user's own conflict. */
type OwnMerge = (conflict: Conflict) => MaybePromise<MergeResult>;

/** Returns a function for the calls of one merge. A rejection stays with the results of the later calls. */
function ownMergeOf(evaluate: Evaluator, plan: CallPlan, checkInvariant: InvariantCheck | undefined): OwnMerge {
  let rejection: string | undefined;
  return (conflict) => {
    const check = (result: MergeResult): MergeResult => {
      if ('error' in result) return result;
      rejection ??= checkInvariant?.(result.value, conflict);
      return rejection === undefined ? result : { ...result, rejection };
    };
    const result = runCall(evaluate, plan, conflict, 'own');
    return isPromise(result) ? result.then(check) : check(result);
  };
}

export interface ObservedConflict {
  readonly conflict: Conflict;
  readonly withDates: boolean;
  /** In the given order, and with the siblings reversed. */
  readonly results: readonly [MergeResult, MergeResult];
  /** For PouchDB, if the data has no revision ids: the same conflict with another winner or unequal generations. */
  readonly alternatives?: readonly ObservedConflict[];
}

/** PouchDB chooses the order of the arguments, so it is the same on every device. */
function* observeInPouchDb(merge: OwnMerge, plan: CallPlan, conflict: Conflict): Steps<ObservedConflict> {
  const live = conflict.siblings.filter((one) => one !== undefined);
  const siblings = asPouchDbLeaves(live.length > 1 ? live : conflict.siblings, conflict.namedWinner);
  const merged = yield* mergePairwise({ ...conflict, siblings }, merge);

  const result = 'value' in merged ? { ...merged, value: withoutMetadata(merged.value, ['_conflicts']) } : merged;
  return { conflict, withDates: plan.withDates, results: [result, result] };
}

/** Local's revision id, against `2-b…` or `3-b…` for the others: it loses and wins a tie, is newer, and is older. */
const INVENTED_REVISIONS = [
  ['2-a', '2-b'],
  ['2-c', '2-b'],
  ['3-a', '2-b'],
  ['2-c', '3-b'],
] as const;

function* observeWithRevisions(
  merge: OwnMerge,
  plan: CallPlan,
  conflict: Conflict,
  ids: readonly string[],
): Steps<ObservedConflict> {
  const siblings = conflict.siblings.map((one, i) =>
    isObject(one) ? { _id: 'document', _rev: `${ids[Math.min(i, 1)]}${i + 1}`, ...one } : one,
  );
  const observed = yield* observeInPouchDb(merge, plan, { ...conflict, siblings });

  const [merged] = observed.results;
  const invented = conflict.siblings.some((one) => isObject(one) && '_id' in one) ? ['_rev'] : ['_id', '_rev'];
  const result = 'value' in merged ? { ...merged, value: withoutMetadata(merged.value, invented) } : merged;
  return { ...observed, results: [result, result] };
}

/** Merges the user's own conflict, with its values exactly as given. */
export function* observeConflict(
  evaluate: Evaluator,
  plan: CallPlan,
  data: Conflict & { readonly ancestry?: Ancestry | undefined },
  checkInvariant?: InvariantCheck,
): Steps<ObservedConflict> {
  const { namedWinner } = data.ancestry ?? {};
  const conflict = { ...asPassed(plan, data), ...(namedWinner !== undefined && { namedWinner }) };
  const newMerge = () => ownMergeOf(evaluate, plan, checkInvariant);
  if (plan.framework === 'pouchdb') {
    if (hasMetadata(conflict)) return yield* observeInPouchDb(newMerge(), plan, conflict);

    const [first, ...others] = INVENTED_REVISIONS;
    const observed = yield* observeWithRevisions(newMerge(), plan, conflict, first);
    const alternatives: ObservedConflict[] = [];
    for (const ids of others) alternatives.push(yield* observeWithRevisions(newMerge(), plan, conflict, ids));
    return { ...observed, alternatives };
  }

  const given = yield* mergeAsCalled(plan, conflict, newMerge());
  const swapped = yield* mergeAsCalled(plan, { ...conflict, siblings: conflict.siblings.toReversed() }, newMerge());
  return { conflict, withDates: plan.withDates, results: [given, swapped] };
}

/**
 * What tagged JSON does not show of a result, but a test runner sees. `prototyped`: it has a frozen object, or one with
 * another prototype. `encoded`: `encodeValue` changes its data, as for `toJSON`, a function or -0.
 */
export type ResultShape = 'plain' | 'prototyped' | 'encoded';

const SHAPE_SCRIPT = `(result) => {
  const parts = new Set([result]);
  let shape = 'plain';
  for (const part of parts) {
    if (typeof part === 'function' || Object.is(part, -0)) return 'encoded';
    if (Object(part) !== part) continue;

    const type = Object.prototype.toString.call(part).slice(8, -1);
    const isData = /^(Object|Array|Map|Set)$/.test(type) && !part.toJSON && !Object.getOwnPropertySymbols(part).length;
    if (!isData && type !== 'Date') return 'encoded';
    if (Object.isFrozen(part) || Object.getPrototypeOf(part)?.constructor?.name !== type) shape = 'prototyped';
    for (const inner of Object.values(part)) parts.add(inner);
  }
  return shape;
}`;

/** Calls the function once more, on the first two siblings. */
export async function findResultShape(evaluate: Evaluator, plan: CallPlan, data: Conflict): Promise<ResultShape> {
  const { base, siblings } = asPassed(plan, data);
  const call = prepareCall(plan.signature, base, siblings.slice(0, 2), 'search');
  if (!('args' in call)) return 'plain';

  const merged = `(await (${plan.caller})(...$given))${plan.wrapper === undefined ? '' : `?.["${plan.wrapper}"]`}`;
  const found = await evaluate(`async (...$given) => (${SHAPE_SCRIPT})(${merged})`, call.args);
  return 'value' in found && (found.value === 'prototyped' || found.value === 'encoded') ? found.value : 'plain';
}
