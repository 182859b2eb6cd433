// Searches generated conflicts for a violation of the merge laws under one data model.
import { type Steps, wait } from '#base/maybe-promise.ts';
import { isSideName, parseSignature, rolesIn } from '#simulator/sandbox/merge-signature.ts';
import type { Sandbox } from '#simulator/sandbox/sandbox.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';

import { isWallTime } from '../model/clock';
import { diff, valueText } from '../model/diff';
import {
  allFields,
  type Conflict,
  compareFieldValues,
  distinct,
  emptyValueOf,
  entryParts,
  type Field,
  isPathWithin,
  isPresent,
  isTimeType,
  textOf,
} from '../model/field';
import { parseTitle } from '../model/intended';
import type { ModelSpec } from '../model/model-spec';
import { type Assumptions, resolveModel } from '../model/resolve-model';
import { equalVersions, resemblesUserData } from './calling';
import type { MergeCheck } from './check-input';
import { Coverage } from './coverage';
import { excerptOf } from './excerpt';
import { fallsBelowMinimum } from './field-rules';
import { type History, playHistory } from './history';
import { checkConflict, LAWS, type Law, type Subject, type Violation } from './laws';
import { type Observation, observeSituations } from './observations';
import type { MergeResult } from './run-call';
import type { LoadedCode } from './user-code';

const HISTORIES_PER_BATCH = 20;
/** Of this many histories, one adds many items, and one updates many items if a collection is long. */
const DENSE_INTERVAL = 50;

export interface Search {
  readonly check: MergeCheck;
  readonly code: LoadedCode;
  /** How the function is called. */
  readonly signature: string;
  /** Laws to leave out, besides those that the model waives. */
  readonly skipped: readonly Law[];
  /** The paths of the fields that the function sets itself. They are assumed to be versions. */
  readonly selfSet: ReadonlySet<string>;
  readonly intendedErrors: Subject['intendedErrors'];
  /** Receives the fraction of conflicts checked so far under the current model. */
  readonly onProgress: ((fraction: number) => void) | undefined;
}

/** The result of a search under one data model. */
export interface Trial {
  /** The user's model, with `declines` or `extraFields` added if the function needs them. */
  readonly model: ModelSpec;
  readonly assumptions: Assumptions;
  readonly root: Field;
  readonly coverage: Coverage;
  readonly violation: Violation | undefined;
  /** The fields with an inferred type for which another candidate type might avoid the violation. */
  readonly guesses: readonly Field[];
}

export const callMerge = ({ code, signature }: Search, conflict: Conflict): Steps<MergeResult> =>
  wait(code.calledAs(signature).merge(conflict));

/** True if the function treats its two siblings differently, such as a client's and a server's version. */
export function distinguishesSides({ signature, code }: Search): boolean {
  const { framework, args = [] } = parseSignature(signature) ?? {};
  if (framework !== undefined) return framework !== 'pouchdb';
  return (
    rolesIn(args).includes('local') && (code.found.parameters.some(isSideName) || /local|remote|server/.test(signature))
  );
}

/** Whether the function may leave a conflict unresolved. PouchDB resolvers do so by returning nothing. */
export const mayDecline = ({ check, signature }: Search): boolean =>
  check.model.declines ?? parseSignature(signature)?.framework === 'pouchdb';

/** Returns why the function cannot be checked with this signature, or undefined if the call works. */
export function* findSignatureProblem(search: Search): Steps<string | undefined> {
  const { check } = search;
  const own = { base: check.base, siblings: check.siblings.slice(0, 2) };
  const results = [yield* callMerge(search, equalVersions(check)), yield* callMerge(search, own)];
  const [trivial, real] = results.map((result) => {
    if (!('error' in result))
      return result.value === undefined || resemblesUserData(result.value, check)
        ? undefined
        : `it returned ${valueText(result.value)}, which does not look like your data`;
    return result.kind === 'declined' && mayDecline(search) ? undefined : `it failed (${result.error})`;
  });
  if (trivial !== undefined && real !== undefined)
    return `The function seems to expect other arguments: even for two equal siblings, ${trivial}. Check the call and the form of the data.`;
  const needsBase = own.base === undefined && check.model.missingBase === undefined && trivial === undefined;
  const last = results.at(-1);
  return needsBase && last !== undefined && 'error' in last && last.kind === 'crashed'
    ? `Without a base, ${real}. Add the siblings' common ancestor as base, or set model.missingBase if siblings may have no ancestor.`
    : undefined;
}

export const clientsMayDeleteKey = ({ model, siblings }: MergeCheck) => model.deletes ?? siblings.includes(undefined);
export const baseMayBeMissing = ({ model, base }: MergeCheck): boolean =>
  model.missingBase ?? (base === undefined && model.edits === undefined);

export const ORDER_LAWS = ['commutativity', 'associativity'] as const;
/** PouchDB merges the leaves in the same order on every device. */
export const waivedLaws = ({ waive = [], winner }: ModelSpec, signature = ''): readonly Law[] => [
  ...new Set([...(winner === undefined && !signature.startsWith('pouchdb') ? [] : ORDER_LAWS), ...waive]),
];

export const withModel = (search: Search, model: ModelSpec): Search => ({
  ...search,
  check: { ...search.check, model },
});

export function buildSubject(search: Search, root: Field, run?: Sandbox): Subject {
  const { check, code, signature, skipped, intendedErrors } = search;
  return {
    root,
    code: code.calledAs(signature, run),
    deletes: clientsMayDeleteKey(check),
    declines: mayDecline(search),
    hasSides: waivedLaws(check.model).includes('commutativity') || distinguishesSides(search),
    intended: check.model.intended?.flatMap(parseTitle) ?? [],
    intendedErrors,
    skipped: new Set([...skipped, ...waivedLaws(check.model, search.signature)]),
  };
}

export const observeTrial = (search: Search, { root, model }: Trial): Steps<readonly Observation[]> =>
  observeSituations(buildSubject(withModel(search, model), root), search.check);

/** Finds the fields to which the function gives a new time, or a new number although both siblings are equal. */
export function* findSelfSetFields(search: Search): Steps<ReadonlySet<string>> {
  const { check } = search;
  const root = resolveModel(check, {});
  const value = check.siblings.find(isPresent);
  const found = new Set<string>();
  for (const conflict of [{ base: value, siblings: [value, value] }, check]) {
    const result = yield* callMerge(search, { ...conflict, siblings: conflict.siblings.slice(0, 2) });
    for (const { field, before, after } of 'error' in result ? [] : diff(root, value, result.value)) {
      const isNewer = (one: OptionalJson) => isWallTime(one) && compareFieldValues(field.spec, after, one) > 0;
      const isCounted = conflict !== check && isTimeType(field.spec) && Number(after) > Number(before);
      // A large count, such as of bytes, looks like a Unix time, and the sum of its changes like a later one.
      const isSum = field.samples.some((a) =>
        [0, ...field.samples].some((b) => Number(before) + Number(a) - Number(b) === after),
      );
      const isStamped = isWallTime(after) && field.samples.every(isNewer);
      if (field !== root && (isCounted || (isStamped && !isSum))) found.add(field.path);
    }
  }
  return found;
}

/** Resolves the model. A type that the user gave to a field that the function sets itself stays. */
export function resolveAssuming({ check, selfSet }: Search, assumptions: Assumptions): Field {
  const root = resolveModel(check, check.model, assumptions);
  const own = allFields(root).filter(({ path, source }) => selfSet.has(path) && source !== 'given');
  if (own.length === 0) return root;
  const all = new Map(assumptions);
  for (const { path, samples } of own) all.set(path, { type: 'version', stamped: samples.every(isWallTime) });
  return resolveModel(check, check.model, all);
}

function startingValues(check: MergeCheck, { root, code }: Subject): readonly OptionalJson[] {
  const { base, siblings, model } = check;
  const given = [base, ...siblings].filter(isPresent);
  const missing = baseMayBeMissing(check) ? [undefined] : [];
  if (model.edits !== undefined) return [...given, ...missing];
  const empty = given
    .slice(0, 1)
    .map((value) => emptyValueOf(root, value))
    .filter((value) => !fallsBelowMinimum(root, [value, value, value]))
    .filter((value) => code.checkInvariant(value, { base: value, siblings: [value, value] }) === undefined);
  // List the base twice so that more histories start from it. Only the base allows some edits, such as false to true.
  return [...given.slice(0, 1), ...distinct([...given, ...empty]), ...missing, ...(base === null ? [null] : [])];
}

/**
 * Most histories start from an excerpt of the value, unless the user's own edits or invariant may need the rest. A bug
 * may need the whole value too, so the first history from each of `starts` gets it, as do those with many edits.
 */
function historyOf({ root, code }: Subject, starts: readonly OptionalJson[], seed: number): History {
  const start = starts[seed % starts.length];
  if (seed % DENSE_INTERVAL === 0) return { start, seed, mix: 'additions' };

  const whole = { start, seed, mix: 'balanced' } as const;
  if (seed <= starts.length || code.editNames.length > 0) return whole;

  const [first] = starts;
  const updatesLongValue =
    seed % DENSE_INTERVAL === DENSE_INTERVAL / 2 && isPresent(first) && excerptOf(root, first, seed) !== first;
  if (updatesLongValue) return { start: first, seed, mix: 'updates' };

  const excerpt = isPresent(start) ? excerptOf(root, start, seed) : start;
  const isValid =
    excerpt === start || code.checkInvariant(excerpt, { base: excerpt, siblings: [excerpt, excerpt] }) === undefined;
  return isValid ? { ...whole, start: excerpt } : whole;
}

function playSeed(subject: Subject, starts: readonly OptionalJson[], seed: number, coverage: Coverage) {
  return playHistory(subject, historyOf(subject, starts, seed), coverage);
}

export function* runTrialRelaxingModel(search: Search, assumptions: Assumptions = new Map()): Steps<Trial> {
  const trial = yield* runViolationSearch(search, assumptions);
  const property = trial.violation?.allowedBy;
  if (property === undefined || trial.model[property] !== undefined) return trial;
  return yield* runTrialRelaxingModel(withModel(search, { ...trial.model, [property]: true }), assumptions);
}

/** Returns a trial in which no conflict has been checked. */
export function newTrial(search: Search, assumptions: Assumptions = new Map()): Trial {
  const root = resolveAssuming(search, assumptions);
  const { model } = search.check;
  return { model, assumptions, root, coverage: new Coverage(root), violation: undefined, guesses: [] };
}

function* runViolationSearch(search: Search, assumptions: Assumptions): Steps<Trial> {
  const { check, code, onProgress } = search;
  const trial = newTrial(search, assumptions);
  const { root, coverage } = trial;
  const subject = buildSubject(search, root);
  const failedWith = (violation: Violation, isGenerated: boolean): Trial => {
    const involved = inferredFieldsInvolvedIn(root, violation, isGenerated);
    return { ...trial, violation, guesses: involved.filter(({ path }) => !search.selfSet.has(path)) };
  };
  const given = yield* checkConflict(subject, check);
  if ('law' in given) return failedWith(given, false);

  const starts = startingValues(check, subject);
  const play = (run: Sandbox, seed: number) => playSeed(buildSubject(search, root, run), starts, seed, coverage);
  function* confirmViolation(found: Violation): Steps<Violation | 'clean'> {
    // Detecting an idempotence violation takes two merges, so replay the whole history instead of the one conflict.
    const outcome = yield* found.law === 'idempotence' ? play(code.sandbox, seed - 1) : checkConflict(subject, found);
    return outcome !== undefined && 'law' in outcome ? outcome : 'clean';
  }
  let seed = 1;
  const isSearchDone = () => coverage.conflicts >= check.conflicts || seed > check.conflicts;
  while (!isSearchDone()) {
    const end = seed + HISTORIES_PER_BATCH;
    function* playBatch(run: Sandbox): Steps<Violation | 'clean'> {
      while (seed < end && !isSearchDone()) {
        const violation = yield* play(run, seed);
        seed++;
        if (violation !== undefined) return violation;
      }
      return 'clean';
    }
    // Batch the sandbox calls if possible. A batch cannot await a promise or continue after exceeding a limit; the
    // remaining calls then run unbatched.
    const step = code.canBatch() ? code.sandbox.batch((run) => playBatch(run).next()) : undefined;
    const found = step?.done ? step.value : yield* playBatch(code.sandbox);
    // Batched calls share global variables, unlike calls on a node. So repeat a batch's failure with isolated calls.
    const confirmed = found === 'clean' || !step?.done || code.isDirect ? found : yield* confirmViolation(found);
    if (confirmed !== 'clean') return failedWith(confirmed, true);
    onProgress?.(coverage.conflicts / check.conflicts);
  }
  return trial;
}

const FIT_HISTORIES = 20;

/** Returns the fraction of generated conflicts that the function merges as the model requires. */
export function* scoreModelFit(search: Search, { root, model }: Trial): Steps<number> {
  const subjectForSandbox = (run: Sandbox) => buildSubject({ ...withModel(search, model), skipped: LAWS }, root, run);
  const starts = startingValues(search.check, subjectForSandbox(search.code.sandbox));
  const coverage = new Coverage(root);
  function* playFitHistories(run: Sandbox): Steps<void> {
    for (let seed = 1; seed <= FIT_HISTORIES; seed++) yield* playSeed(subjectForSandbox(run), starts, seed, coverage);
  }
  if (!search.code.canBatch()) yield* playFitHistories(search.code.sandbox);
  else search.code.sandbox.batch((run) => playFitHistories(run).next());
  return coverage.valid / Math.max(1, coverage.conflicts);
}

/** Merges each sibling with the unchanged base. Under every field type, the result must equal the sibling. */
export function* findLostEdit(search: Search, root: Field): Steps<Violation | undefined> {
  const { base, siblings } = search.check;
  for (const sibling of base === undefined ? [] : siblings) {
    const outcome = yield* checkConflict(buildSubject(search, root), { base, siblings: [sibling, base] });
    if ('law' in outcome) return outcome;
  }
  return undefined;
}

function inferredFieldsInvolvedIn(root: Field, { base, siblings, path }: Violation, isGenerated: boolean): Field[] {
  const changes = isGenerated || path === undefined ? siblings.flatMap((sibling) => diff(root, base, sibling)) : [];
  const paths = [...(path === undefined ? [] : [path]), ...changes.map(({ field }) => field.path)];
  // A generated edit may produce a value that real data never has, such as a negative count.
  const generated = fieldsWithNewValues(root, isGenerated ? [base, ...siblings] : []);
  // Include metadata fields too: a new timestamp makes its enclosing object differ when that object is compared whole.
  const isMetadata = ({ spec, candidates }: Field) =>
    isTimeType(spec) || candidates.some(({ type }) => type === 'ignore');
  return allFields(root).filter(
    (field) =>
      field.candidates.length > 1 &&
      (paths.some((one) => isPathWithin(one, field.path)) ||
        ((generated.includes(field) || isMetadata(field)) && (path === undefined || isPathWithin(field.path, path)))),
  );
}

/** Returns the fields that hold a value not found in the user's data. */
function fieldsWithNewValues(field: Field, values: readonly OptionalJson[]): readonly Field[] {
  const known = new Set(field.samples.map(textOf));
  const unknown = values.filter((one) => isPresent(one) && !known.has(textOf(one)));
  const inner = entryParts(field, unknown).flatMap(([child, parts]) => fieldsWithNewValues(child, parts));
  return unknown.length === 0 ? [] : [field, ...inner];
}
