// The merge checker's entry point: runs the search and decides on a verdict.

import { LabError, tryIgnoringLabError } from '../../../base/lab-error';
import { runSteps, type Steps } from '../../../base/maybe-promise';
import { isDate, zoneOf } from '../../../base/text/date-text';
import { serialiseRun } from '../../../lab/runs/run-file';
import { encodeRunLink } from '../../../lab/runs/run-link';
import type { OptionalJson } from '../../../protocol/versions/three-way';
import { diff, locationText } from '../model/diff';
import { editedPlaces, showsLoss } from '../model/edit-outcomes';
import { allFields, type Conflict, type Field, isPathWithin, isTimeType } from '../model/field';
import { mapConflict } from '../model/json-strings';
import { ALGEBRAIC_LAWS, isModelGiven, typeText } from '../model/model-spec';
import { plainConflict, tagDates } from '../model/tagged';
import { behaviourTable } from './behaviour-table';
import {
  callMerge,
  detectDateArguments,
  detectResultWrapper,
  findOmittedParameters,
  findSignatureProblem,
  initialSignature,
  otherArgumentOrders,
  signatureFromParameterNames,
} from './calling';
import { type MergeCheck, parseMergeCheck } from './check-input';
import { conflictLink } from './conflict-link';
import { type CallListener, exposeExports, findModuleFunction } from './module-function';
import { isCoupled, isRecomputed, MAX_OBSERVATIONS } from './observations';
import {
  compareWithExpected,
  describeOwnConflict,
  findingsAsGiven,
  type MergeOutcome,
  type OwnConflict,
} from './own-conflict';
import { hasDeclaredRoles } from './own-verdict';
import { buildReplay } from './replay';
import { type Counterexample, type Finding, type MergedConflict, type MergeReport, reportText } from './report';
import { type MergeResult, mergePairwise, type ObservedConflict } from './run-call';
import {
  baseMayBeMissing,
  clientsMayDeleteKey,
  findSelfSetFields,
  newTrial,
  observeTrial,
  runTrialRelaxingModel,
  type Search,
  waivedLaws,
  withModel,
} from './search';
import { askAboutInferredLosses, findIntendedErrors, reconcileWithTable } from './table-verdict';
import { timeZonesForEdits } from './timestamps';
import { type LoadedCode, loadUserCode } from './user-code';
import { askForType, type Decision, decideVerdict } from './verdict';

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

async function loadCheck(input: unknown, options: MergeCheckOptions, onCall: CallListener | undefined) {
  const { module, export: exportName, call } = options;
  const parsed = parseMergeCheck(input);
  if (module === undefined ? exportName !== undefined : Object(module) !== module)
    throw new LabError('bad-arguments', 'Invalid module: must be an imported module, an object or a function.');
  if (module !== undefined && parsed.call !== undefined && (call ?? exportName) === undefined)
    throw new LabError(
      'bad-arguments',
      'The input has a call, which runs only in the sandbox. To run it on a module, pass it as --call (in a test, as the option call).',
    );

  const given = { ...parsed, call: module === undefined ? (call ?? parsed.call) : call };
  const direct =
    module && (call === undefined ? findModuleFunction(module, exportName, onCall) : exposeExports(module, onCall));
  return { given, code: await loadUserCode(given, direct) };
}

/** The same input always gives the same report. Rejects with LabError `bad-arguments` or `bad-config`. */
export async function runMergeCheck(
  input: unknown,
  options: MergeCheckOptions = {},
  onCall?: CallListener,
): Promise<MergeReport> {
  const { page = 'http://localhost:4173/', onProgress } = options;
  const { given, code } = await loadCheck(input, options, onCall);
  const check = mapConflict(plainConflict(given), code.data.parseText);
  const initial = initialSignature(check, code);
  const stated: Search = {
    check,
    code,
    signature: initial,
    skipped: [],
    selfSet: new Set(),
    intendedErrors: [],
    onProgress,
  };
  const { search, decision, isCallSuggested } = await code.runTask(() => decideVerdictAndSignature(stated));
  const { signature } = search;
  const { trial } = decision;
  const { root, coverage } = trial;
  const observations = decision.isUncallable ? [] : await code.runTask(() => observeTrial(search, trial));

  const observed = await runSteps(code.observeOwnConflict(signature));
  const [result] = observed.results;
  const own = describeObserved(observed, code, root);
  const expectation =
    given.expected === undefined ? undefined : compareWithExpected(given.expected, result, observed.withDates);

  const ownPaths = own.findings.flatMap(({ at, fate }) => (fate === 'overruled' ? [] : at.replace(/\[.*?\]/g, '[]')));
  const table = behaviourTable(observations, check.model, ownPaths, decision.model?.winner);
  const reconciled = await code.runTask(() =>
    reconcileWithTable(search, askAboutInferredLosses(decision, observations), table),
  );
  const { model = isCallSuggested ? check.model : undefined } = reconciled;
  const violations: Finding[] = [];
  for (const { law, message, ...conflict } of reconciled.violations)
    violations.push({ law, message, ...(await runSteps(mergeConflict(search, conflict))) });
  const [first] = violations;
  const omitted = findOmittedParameters(code, signature, check.signature !== undefined);
  const isConvicted = first !== undefined && reconciled.questions.length === 0;
  const names = omitted.map(({ name }) => name);
  const questions = omitted.some(({ isOptional }) => isConvicted || !isOptional)
    ? [
        `The call ${signature} leaves out ${names.join(', ')}. Write the call as your program makes it, in "call" or with --call.`,
        ...reconciled.questions,
      ]
    : [...reconciled.questions];
  if (first === undefined && questions.length === 0 && expectation === undefined)
    questions.push(...askAboutUnmergedConflict(own, result, names));

  let verdict: MergeReport['verdict'] = first === undefined ? 'passed' : 'counterexample';
  if (questions.length > 0) verdict = 'inconclusive';
  // Without a model, only the expected value says what is correct. It says nothing about code that could not run.
  const hasRun = result.unsupported === undefined && ('value' in result || code.missingFeature() === undefined);
  const isDecisive = expectation !== undefined && hasRun && !(expectation.isMet && isModelGiven(check.model));
  if (isDecisive) verdict = expectation.isMet ? 'passed' : 'counterexample';

  const waived = waivedLaws(check.model);
  const report = {
    verdict,
    expected: expectation && { ...expectation, isDecisive },
    call: { name: code.name, signature, isDirect: code.isDirect },
    callText: code.callFor(signature),
    conflictLink: code.isDirect ? linkToObserved(page, observed, code.callFor(signature), given.expected) : undefined,
    omitted: names,
    skippedStatements: code.modules?.skipped.flatMap(({ error, isDeferred }) => (isDeferred ? [] : error)) ?? [],
    ignored: result.ignored ?? [],
    own,
    diverges: own.divergence !== undefined && !hasDeclaredRoles(check.model, code.callFor(signature)),
    conflict: await runSteps(mergeConflict(search, check)),
    table: table.map((row) => ({ ...row, conflict: asGiven(code, row.conflict) })),
    selfSet: [...search.selfSet],
    questions: isDecisive ? [] : questions,
    suggestion: isDecisive ? undefined : model && { model, ...(isCallSuggested && { signature }) },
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

function describeObserved({ conflict, results }: ObservedConflict, { data }: LoadedCode, root: Field): OwnConflict {
  const parse = (result: MergeResult) => ('value' in result ? { value: data.parseText(result.value) } : result);
  return describeOwnConflict(mapConflict(conflict, data.parseText), root, [parse(results[0]), parse(results[1])]);
}

/** No model turns a conflict that the function did not merge into a pass. */
function askAboutUnmergedConflict(
  own: OwnConflict,
  result: MergeResult,
  omitted: readonly string[],
): readonly string[] {
  const hasDeclined = ('error' in result || result.reportsConflict) && findingsAsGiven(own).length > 0;
  if (!own.isAllLost && !(hasDeclined && omitted.length > 0)) return [];

  const cause = omitted.length > 0 ? `, which leaves out ${omitted.join(', ')}` : '';
  return [`The function does not merge your own conflict. Check the call${cause}, or give the result as "expected".`];
}

function linkToObserved(page: string, observed: ObservedConflict, call: string, wanted: OptionalJson) {
  const { conflict, results, withDates } = observed;
  const outcomeOf = (one: MergeResult): MergeOutcome => ('value' in one ? { value: one.value } : { error: one.error });
  const expected = withDates ? tagDates(wanted) : wanted;

  return tryIgnoringLabError(() =>
    conflictLink(page, {
      ...conflict,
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
  /** True if the checker suggests the signature of `search` instead of the user's or the default signature. */
  readonly isCallSuggested: boolean;
}

/**
 * Decides the verdict and the signature that it applies to. A violation counts only if the function also fails under
 * every other plausible signature.
 */
function* decideVerdictAndSignature(search: Search): Steps<CallDecision> {
  const { check, code } = search;
  const calledAs = (signature: string): Search => ({ ...search, signature });
  function* trySignature(call: Search): Steps<CallDecision> {
    const problem = yield* findSignatureProblem(call);
    const stamped = { ...call, selfSet: yield* findSelfSetFields(call) };
    const probed = { ...stamped, intendedErrors: yield* findIntendedErrors(stamped) };
    const verdict = problem === undefined ? yield* decideWithoutGuesses(probed) : undefined;
    const question = code.missingFeature() ?? problem;
    const decision =
      question === undefined && verdict !== undefined
        ? verdict
        : { trial: newTrial(search), violations: [], questions: [question ?? ''], isUncallable: true };
    return { search: probed, decision, isCallSuggested: false };
  }
  const suggestCall = ({ search: call, decision }: CallDecision): CallDecision => {
    const question = `Specify the signature: the function fails when called as ${search.signature}, and its parameters and result look like ${call.signature}.`;
    return {
      search: call,
      decision: { ...decision, questions: [question, ...decision.questions] },
      isCallSuggested: true,
    };
  };

  if (check.call !== undefined) return yield* trySignature(search);

  const named = signatureFromParameterNames(check, code);
  const fails = named !== undefined && (yield* runTrialRelaxingModel(search)).violation !== undefined;
  const withDates = calledAs(yield* detectDateArguments(fails ? calledAs(named) : search));
  const call = calledAs(yield* detectResultWrapper(withDates));
  const first = yield* trySignature(call);
  if (fails || (call.signature !== search.signature && !code.isDirect)) return suggestCall(first);
  const { questions, violations, trial } = first.decision;
  const hasFailed = questions.length === 0 ? violations.length > 0 : trial.coverage.conflicts === 0;
  for (const order of hasFailed ? otherArgumentOrders(call.signature, code).map(calledAs) : []) {
    const other = yield* trySignature(order);
    const { violation, coverage } = other.decision.trial;
    if (violation === undefined && coverage.valid > 0) return suggestCall(other);
  }
  return first;
}

/** Turns a counterexample into a question if it needs a guessed counter or clock, or an invented second edit. */
function* decideWithoutGuesses(search: Search): Steps<Decision> {
  const decision = yield* decideVerdict(search);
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
    const rest = yield* decideVerdict(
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

function* mergeConflict(search: Search, { base, siblings }: Conflict): Steps<MergedConflict> {
  const result = yield* mergeAll(search, { base, siblings });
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
  const { check, code, signature } = search;
  if (code.modules === undefined) return { ...finding, logs: [], runFile: '', link: undefined };

  const { mergeFunction, imports: mergeImports } = check;
  const replay = await buildReplay(finding, { mergeFunction, mergeImports, mergeCall: code.callFor(signature) });
  const { logs = [] } = await runSteps(callMerge(search, mapConflict(plainConflict(finding), code.data.parseText)));
  if ('obstacle' in replay) return { ...finding, logs, runFile: '', link: undefined, replayObstacle: replay.obstacle };

  const link = tryIgnoringLabError(() => `${page}#${encodeRunLink(replay.run)}`);
  return { ...finding, logs, runFile: serialiseRun(replay.run), link };
}
