// The merge checker's entry point: collects the grounds for a verdict from each source of conflicts, and writes
// the report.

import { LabError, tryIgnoringLabError } from '#base/lab-error.ts';
import { runSteps, type Steps, wait } from '#base/maybe-promise.ts';
import { isDate, zoneOf } from '#base/text/date-text.ts';
import { serialiseRun } from '#simulator/lab/runs/run-file.ts';
import { encodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { parseCall } from '#simulator/sandbox/modules/call-line.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { isDeclared } from '../model/declarations';
import { diff, locationText } from '../model/diff';
import { editedPlaces, showsLoss } from '../model/edit-outcomes';
import { allFields, type Conflict, type Field, isPathWithin, isTimeType } from '../model/field';
import { mapConflict } from '../model/json-strings';
import { ALGEBRAIC_LAWS, isModelGiven, type ModelSpec, typeText } from '../model/model-spec';
import { segmentsOf } from '../model/resolve-model';
import { plainConflict, tagDates } from '../model/tagged';
import { behaviourTable } from './behaviour-table';
import { requireKnownNames } from './call-names';
import { findOmittedParameters, otherArgumentOrders, signatureFromParameterNames } from './calling';
import { isSearchable, type MergeCheck, parseMergeCheck, requireSearchable } from './check-input';
import { conflictLink } from './conflict-link';
import { callAs, findBestCall, fullSignature, trialOf } from './guess-call';
import { askForType, type Decision, searchUnderModels } from './model-search';
import type { CallListener } from './module-function';
import { isCoupled, isRecomputed, MAX_OBSERVATIONS } from './observations';
import { checkOwnConflict, excuseOf, findBrokenDeclaration, type OwnCheck } from './own-check';
import { findingsAsGiven, isDefect, type MergeOutcome } from './own-conflict';
import { buildReplay } from './replay';
import {
  type Counterexample,
  type Finding,
  type MergedConflict,
  type MergeReport,
  type OwnReport,
  reportText,
} from './report';
import { type MergeResult, mergePairwise, observeConflict } from './run-call';
import {
  baseMayBeMissing,
  callMerge,
  clientsMayDeleteKey,
  findSelfSetFields,
  findSignatureProblem,
  mayDecline,
  newTrial,
  observeTrial,
  runTrialRelaxingModel,
  type Search,
  waivedLaws,
  withModel,
} from './search';
import { excusedBy } from './suggested-excuses';
import { checkTable, findIntendedErrors } from './table-check';
import { timeZonesForEdits } from './timestamps';
import { type LoadedCode, loadOwnInvariant, loadUserCode } from './user-code';
import { asQuestion, decideVerdict, type Ground, restsOnExpected, type Verdict } from './verdict';

export interface MergeCheckOptions {
  /** A module, object or function that replaces `mergeFunction`. It runs outside the sandbox, so imports work. */
  readonly module?: object | undefined;
  /** The function in `module`, such as `mergeCart` or `Resolver.resolve`. Default: the only plausible one. */
  readonly export?: string | undefined;
  /** Overrides the input's `call`. With `module`, it runs outside the sandbox, with the exports in scope. */
  readonly call?: string | undefined;
  /** Base URL for the report's links. Default: the URL that the `ringside-lab` command serves. */
  readonly page?: string | undefined;
  /** Receives the progress, from 0 to 1. It restarts from 0 if the checker tries another data model. */
  readonly onProgress?: ((fraction: number) => void) | undefined;
}

/** Throws LabError `bad-arguments` if the options do not fit the input. */
export function loadCheck(parsed: MergeCheck, options: MergeCheckOptions, onCall: CallListener | undefined) {
  const { module, export: exportName, call } = options;
  if (module === undefined ? exportName !== undefined : Object(module) !== module)
    throw new LabError('bad-arguments', 'Invalid module: must be an imported module, an object or a function.');
  if (module !== undefined && parsed.call !== undefined && (call ?? exportName) === undefined)
    throw new LabError(
      'bad-arguments',
      'The input has a call, which runs only in the sandbox. To run it on a module, pass it as --call (in a test, as the option call).',
    );

  const given = { ...parsed, call: module === undefined ? (call ?? parsed.call) : call };
  const direct = module && { module, exportName, onCall };
  return { given, load: (hasClock: boolean) => loadUserCode(given, direct, hasClock) };
}

/** Merges and judges the user's conflict, as the debugger does. */
export async function judgeOwnConflict(given: MergeCheck, { call, doubt, evaluate, names, readsJson }: LoadedCode) {
  const observed = await runSteps(observeConflict(evaluate, parseCall(call), given, await loadOwnInvariant(given)));
  if (given.call !== undefined) requireKnownNames(call, observed.results[0], names);

  const { expected, ancestry } = given;
  const judgeUnder = (model: ModelSpec) =>
    checkOwnConflict({ ...observed, call, doubt, ancestry }, { model, expected, readsJson });
  return { observed, own: judgeUnder(given.model), judgeUnder };
}

function ownReportOf(own: OwnCheck, verdict: Verdict, isDecisive: boolean) {
  const { conflict, results, diverges, expectation, json, places, ...described } = own;
  const [result] = results;
  return {
    own: {
      ...described,
      verdict,
      result: 'value' in result ? result.value : undefined,
      hasResult: 'value' in result,
      isCalled: !('value' in result && result.isUncalled),
    },
    expected: expectation && { ...expectation, isDecisive },
    diverges,
    ignored: result.ignored ?? [],
  };
}

/**
 * A model that only gives types to other fields says nothing about a loss. Only `intended` excuses a broken declaration,
 * or a loss in a situation that the search does not try: a moved item, or more than two siblings.
 */
function mayExcuse({ fields, ...rules }: ModelSpec, own: OwnCheck): boolean {
  const moved = new Set(own.places.flatMap(({ at, move }) => (move === undefined ? [] : at)));
  const losses = findingsAsGiven(own).filter(isDefect);
  const isBeyondSearch =
    own.conflict.siblings.length > 2 ||
    losses.some(({ at }) => moved.has(at)) ||
    findBrokenDeclaration(own) !== undefined;
  if (own.verdict.kind === 'loss' && isBeyondSearch && !rules.intended?.length) return false;

  return (
    isModelGiven(rules) ||
    (fields !== undefined && losses.every(({ path }) => isDeclared({ fields }, segmentsOf(path))))
  );
}

/** Judges only the user's conflict. Rejects as `runMergeCheck` does. */
export async function runOwnCheck(
  input: unknown,
  options: MergeCheckOptions = {},
  onCall?: CallListener,
): Promise<OwnReport> {
  const { given, load } = loadCheck(parseMergeCheck(input), options, onCall);
  const code = await load(true);
  const { own } = await judgeOwnConflict(given, code);

  // Only the search can tell whether the data model allows a loss.
  const mayBeExcused =
    ['loss', 'unresolved'].includes(own.verdict.kind) && mayExcuse(given.model, own) && isSearchable(given);
  const { verdict } = mayBeExcused ? (await runMergeCheck(input, options, onCall)).own : own;
  return { ...ownReportOf(own, verdict, restsOnExpected(verdict)), callText: code.call };
}

/** The same input always gives the same report. Rejects with LabError `bad-arguments` or `bad-config`. */
export async function runMergeCheck(
  input: unknown,
  options: MergeCheckOptions = {},
  onCall?: CallListener,
): Promise<MergeReport> {
  const { page = 'http://localhost:4173/', onProgress } = options;
  const { given, load } = loadCheck(parseMergeCheck(input), options, onCall);
  requireSearchable(given);
  const code = await load(given.call !== undefined);
  const judged = await judgeOwnConflict(given, code);
  // The search has no clock if a cluster's nodes would have none, but the debugger always has one.
  const lacksClock = judged.observed.results.some((one) => 'error' in one && one.name === 'Refused');
  const { own, judgeUnder } = lacksClock ? await judgeOwnConflict(given, await load(true)) : judged;

  const check = mapConflict(plainConflict(given), code.data.parseText);
  const { call, signature } = code;
  const stated: Search = { check, code, signature, skipped: [], selfSet: new Set(), intendedErrors: [], onProgress };
  const { search, decision, suggestedSignature } = await code.runTask(() => searchUnderSignatures(stated));
  const { trial } = decision;
  const { root, coverage } = trial;
  const observations = decision.isUncallable ? [] : await code.runTask(() => observeTrial(search, trial));

  const ownPaths = own.findings.flatMap(({ at, fate }) => (fate === 'overruled' ? [] : at.replace(/\[.*?\]/g, '[]')));
  const table = behaviourTable(observations, check.model, ownPaths, decision.model?.winner);
  const inTable = await code.runTask(() => checkTable(search, decision, observations, table));
  const { model = suggestedSignature === undefined ? undefined : check.model } = inTable;
  const violations: Finding[] = [];
  for (const { law, message, ...conflict } of inTable.violations)
    violations.push({ law, message, ...(await runSteps(mergeConflict(search, conflict))) });
  const [first] = violations;

  const isCallWrong = suggestedSignature !== undefined && !own.expectation?.isMet;
  const found = [
    ...decision.questions.map((question) => asQuestion(question, isCallWrong ? 'uncertain-call' : 'question')),
    ...inTable.grounds,
    ...violations.map(({ message }): Ground => ({ kind: 'violation', text: message })),
  ];
  const omitted = findOmittedParameters(code.found, signature, check.signature !== undefined);
  const searched = [...askAboutOmitted(signature, omitted, found), ...found];
  const ownGrounds = [own.verdict, ...(searched.length === 0 ? explainOwnLoss(search, own, omitted) : [])];
  const verdict = decideVerdict([...ownGrounds, ...searched]);
  const isDecisive = restsOnExpected(verdict);

  const suggestion = isDecisive
    ? undefined
    : model && { model, ...(suggestedSignature && { signature: suggestedSignature }) };
  const waived = waivedLaws(check.model, signature);
  const report = {
    verdict: verdict.outcome,
    ...ownReportOf(own, decideVerdict(ownGrounds), isDecisive),
    hasModel: isModelGiven(check.model),
    call: { name: code.name, signature, isDirect: code.isDirect },
    callText: call,
    callOnNodes: code.callOnNodes,
    conflictLink: code.isDirect ? linkToObserved(page, own, call, given) : undefined,
    omitted: omitted.map(({ name }) => name),
    skippedStatements: code.modules?.skipped.flatMap(({ error, isDeferred }) => (isDeferred ? [] : error)) ?? [],
    conflict: await runSteps(mergeConflict(search, check, parseCall(call).takesAll)),
    table: table.map((row) => ({ ...row, conflict: asGiven(code, row.conflict) })),
    selfSet: [...search.selfSet],
    questions: verdict.questions,
    suggestion,
    excusedBySuggestion: excusedBy(suggestion, own, check.model, judgeUnder),
    violations,
    counterexample: first && (await toCounterexample(search, first, page)),
    model: allFields(root).map(({ path, spec, source }) => ({ path, spec, source })),
    laws: [
      ...(root.spec.type === 'custom' ? [] : ['field types']),
      ...(check.model.invariant === undefined ? [] : ['your invariant']),
      ...ALGEBRAIC_LAWS.filter((law) => !waived.includes(law)),
    ],
    conflicts: coverage.conflicts,
    situations: coverage.situations,
    notChecked: [
      ...waived.map((law) => `${law} (waived)`),
      ...uncheckedAspects(check, root),
      ...(observations.length < MAX_OBSERVATIONS
        ? []
        : [`situations after ${locationText(observations.at(-1)?.paths[0] ?? '')} (the table is full)`]),
    ],
  } as const;
  return { ...report, text: reportText(report) };
}

type Omitted = ReturnType<typeof findOmittedParameters>;

/** A parameter that the function can do without matters only if the function is about to be blamed. */
function askAboutOmitted(signature: string, omitted: Omitted, found: readonly Ground[]): readonly Ground[] {
  const isBlamed = decideVerdict(found).outcome === 'counterexample';
  if (!omitted.some(({ isOptional }) => isBlamed || !isOptional)) return [];

  const names = omitted.map(({ name }) => name).join(', ');
  return [
    asQuestion(
      `The call ${signature} leaves out ${names}. Write the call as your program makes it, in "call" or with --call.`,
    ),
  ];
}

/**
 * If the search found nothing, a loss in the user's conflict is allowed by their model, or else by an inferred one that
 * they have not seen. No model excuses a conflict that the function did not merge at all.
 */
function explainOwnLoss(search: Search, own: OwnCheck, omitted: Omitted): readonly Ground[] {
  if (own.expectation !== undefined || own.findings.length === 0) return [];

  const [result] = own.results;
  const hasDeclined = 'error' in result || result.reportsConflict;
  if (own.isAllLost || (hasDeclined && omitted.length > 0)) {
    const cause = omitted.length > 0 ? `, which leaves out ${omitted.map(({ name }) => name).join(', ')}` : '';
    const question = `The function does not merge your own conflict. Check the call${cause}, or give the result as "expected".`;
    return [asQuestion(question, 'loss')];
  }

  if (own.verdict.kind === 'unresolved' && mayDecline(search)) return [excuseOf(own)];
  const hasCopy = 'value' in result && editedPlaces(own.conflict, result).some(({ kind }) => kind === 'copy');
  if (own.verdict.kind !== 'loss' && !hasCopy) return [];
  if (mayExcuse(search.check.model, own) || (hasDeclined && mayDecline(search))) return [excuseOf(own)];
  return [asQuestion('Fix the loss in your own conflict, or give a model that allows it.', 'loss')];
}

function linkToObserved(page: string, { results, ...own }: OwnCheck, call: string, given: MergeCheck) {
  const outcomeOf = (one: MergeOutcome): MergeOutcome =>
    'value' in one
      ? { value: one.value, nowMs: one.nowMs, flaw: one.flaw, localTime: one.localTime }
      : { error: one.error, declinedWith: one.declinedWith };
  const asPassed = (value: OptionalJson) => (parseCall(call).withDates ? tagDates(value) : value);
  const { base, siblings } = given.ancestry ? mapConflict(given.asWritten, asPassed) : own.conflict;
  const expected = asPassed(given.expected);

  return tryIgnoringLabError(() =>
    conflictLink(page, {
      base,
      siblings,
      expected,
      observed: { call, results: [outcomeOf(results[0]), outcomeOf(results[1])] },
    }),
  );
}

/** Gives the checker's values the form of the user's data. */
const asGiven = <T extends Conflict & { readonly merged: OptionalJson }>({ data }: LoadedCode, conflict: T): T => ({
  ...mapConflict(conflict, data.print),
  merged: data.print(conflict.merged),
});

interface CallDecision {
  readonly search: Search;
  readonly decision: Decision;
  /** A signature that fits the function better than that of `search`. */
  readonly suggestedSignature?: string;
}

/** A decision for a function that cannot be judged, because it is not called as it should be. */
const askAboutCall = (search: Search, question: string): Decision => ({
  trial: newTrial(search),
  violations: [],
  questions: [question],
  isUncallable: true,
});

function* searchUnderSignature(search: Search): Steps<CallDecision> {
  const problem = yield* findSignatureProblem(search);
  const stamped = { ...search, selfSet: yield* findSelfSetFields(search) };
  const probed = { ...stamped, intendedErrors: yield* findIntendedErrors(stamped) };
  const decision = problem === undefined ? yield* decideWithoutGuesses(probed) : askAboutCall(search, problem);

  const missing = search.code.missingFeature();
  return { search: probed, decision: missing === undefined ? decision : askAboutCall(search, missing) };
}

/** Runs the search. Unless the user wrote the call, a violation counts only if no other signature fits the function. */
function* searchUnderSignatures(search: Search): Steps<CallDecision> {
  const { check, code } = search;
  if (check.call !== undefined) return yield* searchUnderSignature(search);

  const suggest = ({ search: { signature }, decision: { model } }: CallDecision): CallDecision => {
    const question = `Specify the signature: the function fails when called as ${search.signature}, and its parameters and result look like ${signature}.`;
    return { search, decision: { ...askAboutCall(search, question), model }, suggestedSignature: signature };
  };

  const named = check.signature && signatureFromParameterNames(check.signature, code.found);
  if (named && (yield* runTrialRelaxingModel(search)).violation !== undefined) {
    const completed = yield* findBestCall(
      [callAs(code.found, named)],
      trialOf(code.evaluate, mapConflict(check, code.data.print)),
    );
    return suggest(yield* searchUnderSignature({ ...search, signature: fullSignature(completed) }));
  }

  const first = yield* searchUnderSignature(search);
  const { questions, violations, trial } = first.decision;
  const hasFailed = questions.length === 0 ? violations.length > 0 : trial.coverage.conflicts === 0;
  for (const signature of hasFailed ? otherArgumentOrders(search.signature, code.found) : []) {
    const other = yield* searchUnderSignature({ ...search, signature });
    const { violation, coverage } = other.decision.trial;
    if (violation === undefined && coverage.valid > 0) return suggest(other);
  }
  return first;
}

/** Turns a counterexample into a question if it needs a guessed counter or clock, or an invented second edit. */
function* decideWithoutGuesses(search: Search): Steps<Decision> {
  const decision = yield* searchUnderModels(search);
  const { trial, violations, questions } = decision;
  const [found] = violations;
  if (found?.law !== 'model' || questions.length > 0) return decision;

  const { model, siblings } = search.check;
  const observations = yield* observeTrial(search, trial);
  const isGuess = ({ source, spec }: Field) => source !== 'given' && (spec.type === 'counter' || isTimeType(spec));

  const open = new Map<string, 'ignore' | 'constant'>();
  for (const { path, candidates } of allFields(trial.root))
    if (candidates.slice(1).some(({ type }) => type === 'constant') && isCoupled(observations, path))
      open.set(path, 'constant');
  for (const value of siblings) {
    const result = yield* mergeAll(search, { base: value, siblings: [value, value] });
    for (const { field, after } of 'value' in result ? diff(trial.root, value, result.value) : [])
      if (isGuess(field) && after === 0 && field !== trial.root) open.set(field.path, 'ignore');
  }

  const recomputed = allFields(trial.root).flatMap(({ path, source }) =>
    source !== 'given' && isRecomputed(observations, path) ? path : [],
  );
  for (const path of recomputed) open.set(path, 'ignore');

  const reasonToIgnore = (path: string) =>
    recomputed.includes(path) ? 'recomputes it from other fields' : 'resets it to 0 even if nothing changed';
  if (open.size > 0) {
    const rest = yield* searchUnderModels(
      withModel(search, { ...model, fields: { ...model.fields, ...Object.fromEntries(open) } }),
    );
    const asked = [...open].map(([path, type]) =>
      type === 'ignore'
        ? `Should ${locationText(path)} be ignored? The function ${reasonToIgnore(path)}.`
        : `Do clients change ${locationText(path)} on its own? Your conflict does not, and such a change affects other fields.`,
    );
    if (rest.violations.length === 0 || rest.questions.length > 0)
      return { ...rest, questions: [...asked, ...rest.questions], model: rest.model ?? rest.trial.model };
    if (recomputed.includes(found.path ?? '')) return rest;
  }

  const field = allFields(trial.root).find(({ path }) => path === found.path);
  if (field === undefined || !isGuess(field)) return decision;
  const { places } = yield* mergeConflict(search, found);
  const isObserved =
    places.some(showsLoss) ||
    observations.some(({ status, excusedBy }) => status === 'lost' && excusedBy === undefined);
  const question = askForType(field.path, `no edit is lost, but the result is wrong if it is ${typeText(field.spec)}`);
  return isObserved ? decision : { ...decision, questions: [question] };
}

const mergeAll = ({ code, signature }: Search, conflict: Conflict): Steps<MergeResult> =>
  mergePairwise(conflict, code.calledAs(signature).merge);

function* mergeConflict(search: Search, { base, siblings }: Conflict, isOneCall = false): Steps<MergedConflict> {
  const { merge } = search.code.calledAs(search.signature);
  const result = yield* isOneCall ? wait(merge({ base, siblings })) : mergeAll(search, { base, siblings });
  const [merged, error] = 'value' in result ? [result.value] : [undefined, result.error];
  const places = editedPlaces({ base, siblings }, 'value' in result ? result : undefined);
  return asGiven(search.code, { base, siblings, merged, error, places });
}

function uncheckedAspects(check: MergeCheck, root: Field): readonly string[] {
  const fields = allFields(root);
  const listMatchingFields = (label: string, matches: (field: Field) => boolean): readonly string[] => {
    const paths = fields.filter(matches).map(({ path }) => locationText(path));
    return paths.length === 0 ? [] : [`${label} ${paths.join(', ')}`];
  };
  const isInsideLwwObject = ({ path }: Field) =>
    fields.some((other) => other.spec.type === 'lww' && isPathWithin(path, other.path));
  const hasEdits = check.model.edits !== undefined;
  const recordFields = new Set(fields.flatMap(({ children }) => [...children.values()]));
  const isNeverCleared = (field: Field) =>
    recordFields.has(field) && field.spec.type === 'register' && !field.spec.optional && !field.spec.nullable;
  const isUnbounded = ({ spec, samples }: Field, type: 'max' | 'min') =>
    spec.type === type && spec.values === undefined && typeof samples[0] !== 'boolean';
  return [
    ...(clientsMayDeleteKey(check) ? [] : ['deletion of the key (set model.deletes)']),
    ...(baseMayBeMissing(check) ? [] : ['siblings without a base (set model.missingBase)']),
    ...listMatchingFields('changes to', ({ spec }) => spec.type === 'constant' || spec.type === 'ignore'),
    ...listMatchingFields(
      'the order of items in',
      ({ spec }) => (spec.type === 'set' || spec.type === 'keyed-list') && !spec.sorted,
    ),
    ...listMatchingFields('null or missing values of', (field) => !hasEdits && isNeverCleared(field)),
    ...listMatchingFields('values lower than your data in', (field) => !hasEdits && isUnbounded(field, 'max')),
    ...listMatchingFields('values higher than your data in', (field) => !hasEdits && isUnbounded(field, 'min')),
    ...listMatchingFields(
      'different UTC offsets in',
      (field) =>
        isTimeType(field.spec) &&
        field.samples.some((one) => isDate(one) && zoneOf(one)) &&
        timeZonesForEdits(field).length === 0,
    ),
    ...listMatchingFields('sums below the minimum of', ({ spec }) => spec.min !== undefined),
    ...listMatchingFields(
      'whether a removal or a concurrent update wins in',
      (field) => field.item !== undefined && !field.spec.growOnly && !field.spec.conflict && !isInsideLwwObject(field),
    ),
  ];
}

async function toCounterexample(search: Search, finding: Finding, page: string): Promise<Counterexample> {
  const { check, code } = search;
  if (code.modules === undefined) return { ...finding, logs: [], runFile: '', link: undefined };

  const { mergeFunction, imports: mergeImports } = check;
  const replay = await buildReplay(finding, { mergeFunction, mergeImports, mergeCall: code.call });
  const { logs = [] } = await runSteps(callMerge(search, mapConflict(plainConflict(finding), code.data.parseText)));
  if ('obstacle' in replay) return { ...finding, logs, runFile: '', link: undefined, replayObstacle: replay.obstacle };

  const link = tryIgnoringLabError(() => `${page}#${encodeRunLink(replay.run)}`);
  return { ...finding, logs, runFile: serialiseRun(replay.run), link };
}
