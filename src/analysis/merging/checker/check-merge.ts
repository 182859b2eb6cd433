// The merge checker's entry point: runs the search and decides on a verdict.

import { labTime, requestId, usFromMs } from '../../../base/ids';
import { LabError, tryIgnoringLabError } from '../../../base/lab-error';
import { runSteps, type Steps } from '../../../base/maybe-promise';
import { SIGNATURES, withSignature } from '../../../base/text/merge-signature';
import type { Command } from '../../../cluster/conductor/commands/command';
import { type Run, serialiseRun } from '../../../lab/runs/run-file';
import { encodeRunLink } from '../../../lab/runs/run-link';
import { settingsFrom } from '../../../protocol/settings';
import { valueFrom } from '../../../protocol/value';
import type { OptionalJson } from '../../../protocol/versions/three-way';
import { consoleOutput } from '../../../sandbox/merge-function';
import { isDate, zoneOf } from '../model/clock';
import { diff, locationText } from '../model/diff';
import { editedPlaces } from '../model/edit-outcomes';
import { allFields, type Conflict, type Field, isPathWithin, isTimeType } from '../model/field';
import { mapConflict } from '../model/json-strings';
import { ALGEBRAIC_LAWS, typeText } from '../model/model-spec';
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
import { CLIENTS } from './edits';
import { type CallListener, findModuleFunction } from './module-function';
import { isCoupled, MAX_OBSERVATIONS } from './observations';
import { describeOwnConflict, type MergeOutcome } from './own-conflict';
import { type Counterexample, type Finding, type MergedConflict, type MergeReport, reportText } from './report';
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

const KEY = 'conflict';
const STEP_MS = 500;

export interface MergeCheckOptions {
  /** A module, object or function that replaces `mergeFunction`. It runs outside the sandbox, so imports work. */
  readonly module?: object | undefined;
  /** The function in `module`, such as `mergeCart` or `Resolver.resolve`. Default: the only plausible one. */
  readonly export?: string | undefined;
  /** Base URL for the counterexample's link. Default: the URL that the `ringside-lab` command serves. */
  readonly page?: string | undefined;
  /** Receives the progress, from 0 to 1. It restarts from 0 if the checker tries another data model. */
  readonly onProgress?: ((fraction: number) => void) | undefined;
}

/** The same input always gives the same report. Rejects with LabError `bad-arguments` or `bad-config`. */
export async function runMergeCheck(
  input: unknown,
  { page = 'http://localhost:4173/', onProgress, module, export: exportName }: MergeCheckOptions = {},
  onCall?: CallListener,
): Promise<MergeReport> {
  const given = parseMergeCheck(input);
  if (module === undefined ? exportName !== undefined : Object(module) !== module)
    throw new LabError('bad-arguments', 'Invalid module: must be an imported module, an object or a function.');
  const code = await loadUserCode(given, module && findModuleFunction(module, exportName, onCall));
  const check = mapConflict(given, code.json?.parse);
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
  const { search, decision, isCallSuggested } = await runSteps(decideVerdictAndSignature(stated));
  const { signature } = search;
  const { trial } = decision;
  const { root, coverage } = trial;
  const observations = decision.isUncallable ? [] : await runSteps(observeTrial(search, trial));
  const merged = await runSteps(mergeAll(search, check));
  const swapped = await runSteps(mergeAll(search, { ...check, siblings: check.siblings.toReversed() }));
  const own = describeOwnConflict(check, root, [merged, swapped]);
  const ownPaths = own.findings.flatMap(({ at, fate }) => (fate === 'overruled' ? [] : at.replace(/\[.*?\]/g, '[]')));
  const table = behaviourTable(observations, check.model, ownPaths, decision.model?.winner);
  const reconciled = await runSteps(reconcileWithTable(search, askAboutInferredLosses(decision, observations), table));
  const { model = isCallSuggested ? check.model : undefined } = reconciled;
  const violations: Finding[] = [];
  for (const { law, message, ...conflict } of reconciled.violations)
    violations.push({ law, message, ...(await runSteps(mergeConflict(search, conflict))) });
  const [first] = violations;
  const omitted = findOmittedParameters(search);
  const isConvicted = first !== undefined && reconciled.questions.length === 0;
  const names = omitted.map(({ name }) => name);
  const questions = omitted.some(({ isOptional }) => isConvicted || !isOptional)
    ? [
        `The call ${signature} leaves out ${names.join(', ')}. Give each a constant in the signature, write _ if your program leaves it out too, or check a wrapper that supplies it.`,
        ...reconciled.questions,
      ]
    : reconciled.questions;
  const waived = waivedLaws(check.model);
  const report = {
    verdict: questions.length > 0 ? 'inconclusive' : first === undefined ? 'passed' : 'counterexample',
    call: { name: code.name, signature, isDirect: code.isDirect },
    omitted: names,
    own,
    conflict: await runSteps(mergeConflict(search, check)),
    table: table.map((row) => ({ ...row, conflict: asGiven(code, row.conflict) })),
    selfSet: [...search.selfSet],
    questions,
    suggestion: model && { model, ...(isCallSuggested && { signature }) },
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

/** Turns parsed JSON strings back into text. */
const asGiven = <T extends Conflict & { readonly merged: OptionalJson }>({ json }: LoadedCode, conflict: T): T =>
  json === undefined ? conflict : { ...mapConflict(conflict, json.print), merged: json.print(conflict.merged) };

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
  if (open.size > 0) {
    const rest = yield* decideVerdict(
      withModel(search, { ...model, fields: { ...model.fields, ...Object.fromEntries(open) } }),
    );
    const asked = [...open].map(([path, type]) =>
      type === 'ignore'
        ? `Should ${locationText(path)} be ignored? The function resets it to 0 even if nothing changed.`
        : `Do clients change ${locationText(path)} on its own? Your conflict does not, and such a change affects other fields.`,
    );
    if (rest.violations.length === 0 || rest.questions.length > 0)
      return { ...rest, questions: [...asked, ...rest.questions], model: rest.model ?? rest.trial.model };
  }
  const field = allFields(trial.root).find(({ path }) => path === found.path);
  if (field === undefined || !isGuess(field)) return decision;
  const { places } = yield* mergeConflict(search, found);
  const isObserved =
    places.some(({ edits }) => edits.length === 0 || edits.some(({ outcome }) => outcome === 'dropped')) ||
    observations.some(({ status, excusedBy }) => status === 'lost' && excusedBy === undefined);
  const question = askForType(field.path, `no edit is lost, but the result is wrong if it is ${typeText(field.spec)}`);
  return isObserved ? decision : { ...decision, questions: [question] };
}

/** Merges the siblings from left to right. */
function* mergeAll(search: Search, { base, siblings }: Conflict): Steps<MergeOutcome> {
  let result: MergeOutcome = { value: siblings[0] };
  for (const sibling of siblings.slice(1))
    if ('value' in result) result = yield* callMerge(search, { base, siblings: [result.value, sibling] });
  return result;
}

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

async function toCounterexample(
  { check, code, signature }: Search,
  finding: Finding,
  page: string,
): Promise<Counterexample> {
  if (code.isDirect) return { ...finding, logs: [], runFile: '', link: undefined };
  const source =
    signature === (check.signature ?? SIGNATURES[0])
      ? (check.mergeFunction ?? '')
      : withSignature(check.mergeFunction ?? '', signature);
  const replay = counterexampleRun(finding, source);
  const logs = await consoleOutput(source, finding.base, finding.siblings.slice(0, 2));
  const link = tryIgnoringLabError(() => `${page}#${encodeRunLink(replay)}`);
  return { ...finding, logs, runFile: serialiseRun(replay), link };
}

/** Builds a replayable run in which clients write the counterexample's siblings and the nodes merge them. */
function counterexampleRun({ base, siblings, law }: Finding, mergeFunction: string): Run {
  const settings = settingsFrom({ conflicts: 'merge', mergeFunction });
  const commands: Command[] = [];
  // With one coordinator, the siblings are merged in the order in which they were written.
  const via = settings.nodes[0]?.id;
  const requestHeader = (key: string, client: string) => ({
    request: requestId(`r${commands.length + 1}`),
    key,
    client,
  });
  const read = (key: string, client: string) =>
    commands.push({ kind: 'Request', via, request: { ...requestHeader(key, client), op: 'get', all: true } });
  const write = (key: string, client: string, value: OptionalJson) => {
    const operation =
      value === undefined ? ({ op: 'delete' } as const) : ({ op: 'put', value: valueFrom(value) } as const);
    commands.push({ kind: 'Request', via, request: { ...requestHeader(key, client), ...operation, context: 'known' } });
  };
  const writeConflict = (key: string, values: readonly OptionalJson[]) => {
    const clients = CLIENTS.slice(0, values.length);
    if (base !== undefined) {
      write(key, CLIENTS[0], base);
      for (const client of clients.slice(1)) read(key, client);
    }
    for (const [i, client] of clients.entries()) write(key, client, values[i]);
    read(key, 'reader');
  };
  if (law === 'commutativity' || law === 'associativity')
    writeConflict(`${KEY}-reordered`, [...siblings.slice(1), siblings[0]]);
  writeConflict(KEY, siblings);
  const timeOfStep = (index: number) => labTime(usFromMs((index + 1) * STEP_MS));
  return {
    name: `Merge counterexample (${law})`,
    settings,
    seed: 1,
    commands: commands.map((command, i) => ({ at: timeOfStep(i), command })),
    until: timeOfStep(commands.length),
    trace: undefined,
    shown: { key: KEY, request: requestId(`r${commands.length}`) },
  };
}
