// Runs the random search under each plausible data model. It finds a violation under all of them, a model under which
// the function passes, or a question for the user.

import { tryIgnoringLabError } from '#base/lab-error.ts';
import type { Steps } from '#base/maybe-promise.ts';
import { locationText } from '../model/diff';
import { allFields, type Field, isPathWithin, isRecord, isTimeType, ROOT } from '../model/field';
import { ALGEBRAIC_LAWS, type FieldSpec, type ModelSpec, specText, typeText } from '../model/model-spec';
import { type Assumptions, hasAssumedType } from '../model/resolve-model';
import { isStampName } from '../values/notes';
import { LAWS, type Law, type Violation } from './laws';
import { favouredSide, honoursMost, type Observation } from './observations';
import {
  distinguishesSides,
  findLostEdit,
  ORDER_LAWS,
  observeTrial,
  resolveAssuming,
  runTrialRelaxingModel,
  type Search,
  scoreModelFit,
  type Trial,
  withModel,
} from './search';

/** The most data models that one search tries. */
const MAX_MODELS = 300;
/** Another model's counterexample is shown only if that model's fit score is higher by this margin. */
const FIT_MARGIN = 0.1;
/** After the first violation, the remaining laws are checked on at most this many conflicts. */
const FURTHER_CONFLICTS = 300;

export interface Decision {
  /** The trial that the report describes. */
  readonly trial: Trial;
  /** One entry for each violated law, data loss first. */
  readonly violations: readonly Violation[];
  /** Questions for the user. Empty if the verdict is definite. */
  readonly questions: readonly string[];
  /** A model that fits the function's behaviour. */
  readonly model?: ModelSpec | undefined;
  /** The function could not be called, so its results say nothing about its behaviour. */
  readonly isUncallable?: boolean;
}

const candidateTypesText = ({ candidates }: Field): string =>
  [...new Set(candidates.map(({ type }) => typeText({ type })))].join(' or ');
export const askForType = (path: string, reason: string): string =>
  `Specify the type of ${locationText(path)}: ${reason}.`;
const isAlgebraic = (law: Law | undefined): boolean => ALGEBRAIC_LAWS.some((one) => one === law);
const trialViolations = (trial: Trial): readonly Violation[] =>
  trial.violation === undefined ? [] : [trial.violation];

export function* searchUnderModels(search: Search): Steps<Decision> {
  // A client-server merge usually prefers one side on purpose, so if it fails, the laws about order are checked last.
  const complete = yield* runTrialRelaxingModel(search);
  const isSided = complete.violation !== undefined && distinguishesSides(search);
  const main = isSided ? { ...search, skipped: ORDER_LAWS } : search;
  const first = isSided ? yield* runTrialRelaxingModel(main) : complete;

  let best = yield* tryOtherModels(main, first);
  if (best !== undefined && isAlgebraic(best.violation?.law)) {
    // Search again with the algebraic laws off, so that their violation cannot hide data loss.
    const lossOnly = { ...search, skipped: ALGEBRAIC_LAWS };
    const loss = yield* tryOtherModels(lossOnly, yield* runTrialRelaxingModel(lossOnly));
    if (loss?.violation !== undefined) best = loss;
  }
  if (best === undefined) {
    const questions = first.guesses.map((field) => askForType(field.path, `it could be ${candidateTypesText(field)}`));
    return { trial: first, violations: trialViolations(first), questions };
  }
  if (best.violation !== undefined)
    return (
      (isSided ? yield* tryWholeDocumentWinner(search, best) : undefined) ??
      (yield* counterexampleDecision(search, best, best.violation))
    );

  const ordered = isSided ? yield* runTrialRelaxingModel(withModel(search, best.model), best.assumptions) : best;
  const asymmetry = ordered.violation && (yield* suggestOrderSetting(search, best, ordered.violation));
  const passed = ordered.violation === undefined ? ordered : best;
  const assumptions = assumptionQuestions(search.check.model, passed);
  // The user must see a disagreement that no suggestion waives before any question about types.
  const isOpen = asymmetry !== undefined && asymmetry.model === undefined;
  const questions = asymmetry ? assumptions.toSpliced(isOpen ? 0 : Infinity, 0, asymmetry.question) : assumptions;
  return {
    trial: passed,
    violations: [...(isOpen ? [] : trialViolations(first)), ...trialViolations(ordered)],
    questions: [...questions, ...coverageGaps(passed)],
    model:
      assumptions.length === 0 && !asymmetry?.model
        ? undefined
        : { ...modelWithExplicitTypes(passed), ...asymmetry?.model },
  };
}

function* counterexampleDecision(search: Search, trial: Trial, found: Violation): Steps<Decision> {
  const base = withModel(search, trial.model);
  // If the field's type is ambiguous, every candidate may be wrong (a bit mask looks like any other number). Then
  // report only a lost edit, which is a violation under any type.
  const field = allFields(trial.root).find(({ path }) => path === found.path);
  const violation =
    found.law === 'model' && field?.source === 'ambiguous'
      ? yield* findLostEdit({ ...base, skipped: ALGEBRAIC_LAWS }, trial.root)
      : found;
  if (violation === undefined) {
    const question = `the function fails if it is ${field && candidateTypesText(field)}. If it is none of these, supply model.edits and model.invariant`;
    return { trial, violations: [found], questions: [askForType(found.path ?? ROOT, question)] };
  }
  const violations = [violation];
  const check = { ...base.check, conflicts: Math.min(base.check.conflicts, FURTHER_CONFLICTS) };
  // An algebraic violation is reported only after data loss has been ruled out, so skip the data-loss checks.
  const cleared: readonly Law[] = isAlgebraic(violation.law) ? ['model', 'invariant', 'error'] : [];
  for (;;) {
    const skipped = [...cleared, ...violations.map(({ law }) => law)];
    const next = (yield* runTrialRelaxingModel({ ...base, check, skipped }, trial.assumptions)).violation;
    if (next === undefined) break;
    violations.push(next);
  }
  const lawPriority = ({ law }: Violation) => (law === violation.law ? -1 : LAWS.indexOf(law));
  return { trial, violations: violations.sort((a, b) => lawPriority(a) - lawPriority(b)), questions: [] };
}

/** Tests whether the function keeps one side's whole document on a conflict, as RxDB's default handler does. */
function* tryWholeDocumentWinner(search: Search, failed: Trial): Steps<Decision | undefined> {
  const { model, root } = failed;
  if (model.fields !== undefined || !isRecord(root.spec)) return undefined;
  const winner = model.winner ?? favouredSide(yield* observeTrial(search, failed));
  if (winner === undefined) return undefined;
  const trial = yield* runTrialRelaxingModel(
    withModel(search, { ...model, fields: { $: { type: 'record', atomic: true } }, winner }),
  );
  const question = `Is the whole ${winner} document meant to win every conflict? If so, accept the suggestion.`;
  return trial.violation === undefined
    ? { trial, violations: trialViolations(failed), questions: [question], model: trial.model }
    : undefined;
}

/** Suggests `winner` or `waive` for an order-dependent function, but only for ties and where a fixed side wins. */
function* suggestOrderSetting(
  search: Search,
  passed: Trial,
  { law, message }: Violation,
): Steps<{ model?: ModelSpec; question: string }> {
  const risk = 'That is safe with one server, but replicas that merge in different orders diverge.';
  const observations = law === 'commutativity' ? yield* observeTrial(search, passed) : [];
  const erratic = observations.find(({ isErratic }) => isErratic);
  const winner = erratic ? undefined : favouredSide(observations);
  if (winner !== undefined) {
    const trial = yield* runTrialRelaxingModel(withModel(search, { ...passed.model, winner }), passed.assumptions);
    if (trial.violation === undefined && trial.model.declines === passed.model.declines)
      return {
        model: { winner },
        question: `Set model.winner if ${winner} is meant to win conflicts and ties. ${risk}`,
      };
  }
  const question = `Set model.waive if the result may depend on the order of merging. ${risk}`;
  if (erratic || !observations.some(({ divergence }) => divergence))
    return {
      question: `${erratic ? `Two devices end up different without a tie: ${erratic.divergence}` : message}. ${question}`,
    };
  return { model: { waive: [...new Set([...(passed.model.waive ?? []), ...ORDER_LAWS])] }, question };
}

/** Returns a question to the user for each assumption (field type or model option) that the passing trial needed. */
function assumptionQuestions(stated: ModelSpec, { root, model }: Trial): readonly string[] {
  const fields = allFields(root).flatMap((field) => {
    const { path, spec, source, candidates } = field;
    const [first = spec] = candidates;
    // A time of saving that the function sets is only a note.
    if (spec.stamped && isStampName(path.replace(/.*\./, ''))) return [];
    if (hasAssumedType(field))
      return askForType(path, `the function fails if it is ${typeText(first)}, but not if it is ${typeText(spec)}`);
    if (source !== 'ambiguous') return [];
    return askForType(path, `the function passes if it is ${typeText(spec)}, but the data also fits other types`);
  });
  const properties = {
    declines: 'the function may leave a conflict unresolved',
    extraFields: 'the function may add fields that no sibling has',
  };
  const added = (['declines', 'extraFields'] as const).filter((name) => model[name] !== stated[name]);
  return [...fields, ...added.map((name) => `Set model.${name} if ${properties[name]}.`)];
}

/** Returns the trial's model with the assumed types and `others` made explicit, including their containers' types. */
export function modelWithExplicitTypes({ root, model }: Trial, others: readonly Field[] = []): ModelSpec {
  const fields = allFields(root);
  const open = fields.filter(
    (field) => hasAssumedType(field) || field.source === 'ambiguous' || others.includes(field),
  );
  const types = fields
    .filter(({ path, source }) => source !== 'given' && open.some((one) => isPathWithin(one.path, path)))
    .map(({ path, spec }) => {
      const options = Object.entries(spec).filter(([, value]) => value !== undefined && value !== false);
      return [path, options.length === 1 ? spec.type : Object.fromEntries(options)];
    });
  return types.length === 0 ? model : { ...model, fields: { ...model.fields, ...Object.fromEntries(types) } };
}

/** Returns a message for each gap in test coverage. A gap makes a pass inconclusive. */
function coverageGaps({ model, root, coverage }: Trial): readonly string[] {
  const lacksRule = model.invariant === undefined && allFields(root).some(({ spec }) => spec.type === 'custom');
  return [
    ...coverage.describeGaps(Object.keys(model.edits ?? {})),
    ...(lacksRule
      ? ['Supply model.invariant: the algebraic laws alone cannot detect a lost update in a custom field.']
      : []),
  ];
}

interface Explored {
  readonly trial: Trial;
  /** The paths of the inferred fields on which the failure depends. */
  readonly causes: ReadonlySet<string>;
}

/** True for types that rule out some edits, such as `constant`. They are tried after all other candidates. */
const isRestrictiveType = (spec: FieldSpec, { candidates: [first = spec] }: Field): boolean =>
  spec.type === 'constant' ||
  spec.values !== undefined ||
  Boolean(spec.growOnly || spec.repeats) ||
  (isTimeType(spec) && !isTimeType(first));

/** True if the type rules out edits of the field that the function was evidently written to handle. */
function isContradicted(observations: readonly Observation[], { path, spec }: Field, other: FieldSpec): boolean {
  if (other.type === 'constant') return honoursMost(observations, path);
  // A record has fixed keys. It is a fair alternative to a map, unless it would hide a loss among the keys.
  const hidesLoss =
    spec.type === 'map' &&
    isRecord(other) &&
    observations.some((one) => one.paths[0] === path && one.status === 'lost');
  const sides = other.growOnly ? [0, 1] : hidesLoss ? [undefined] : [];
  return sides.some((side) => honoursMost(observations, path, ['remove', 'empty', 'lower', 'clear'], side));
}

/** Returns a cache key for the resolved model, or undefined if an assumed type contradicts the user's model. */
function modelKey(search: Search, assumptions: Assumptions): string | undefined {
  const model = tryIgnoringLabError(() => resolveAssuming(search, assumptions));
  return model && JSON.stringify(allFields(model).map(({ spec }) => spec));
}

/**
 * Retries a failed trial with other candidate types for the inferred fields, using conflict-directed backjumping
 * (Prosser 1993). Returns a passing trial, or else the best-fitting failure. Returns undefined if there are too many
 * models to try.
 */
function* tryOtherModels(search: Search, failed: Trial): Steps<Trial | undefined> {
  if (failed.violation === undefined) return failed;
  const trials = new Map([[modelKey(search, failed.assumptions), failed]]);
  const observations = yield* observeTrial(search, failed);
  let budget = MAX_MODELS;
  const fits = new Map<Trial, number>();
  function* cachedFitScore(trial: Trial): Steps<number> {
    if (!fits.has(trial)) fits.set(trial, yield* scoreModelFit(search, trial));
    return fits.get(trial) ?? 0;
  }

  /** True if trial `other`, in which `field` has another type, gives a better counterexample than `best`. */
  function* isBetterModel(field: Field, other: Trial, best: Trial): Steps<boolean> {
    // An atomic record demands that edits be dropped, so it must explain nearly all that the function does.
    if (other.assumptions.get(field.path)?.atomic && (yield* cachedFitScore(other)) < 1 - FIT_MARGIN) return false;
    if (isRecord(field.spec) || other.assumptions.get(field.path)?.type === 'text')
      return (yield* cachedFitScore(other)) > (yield* cachedFitScore(best)) + FIT_MARGIN;
    // Prefer `other` if it no longer depends on the guessed type of `field`. Never do so for a collection: changing its
    // type only hides the guesses about its items.
    return field.item === undefined && !other.guesses.some(({ path }) => path === field.path);
  }

  function* searchModels(
    trial: Trial,
    assumptions: Assumptions,
    allows: (spec: FieldSpec, field: Field) => boolean,
  ): Steps<Explored | undefined> {
    const field = trial.guesses.find(({ path }) => !assumptions.has(path));
    if (field === undefined) return { trial, causes: new Set(trial.guesses.map(({ path }) => path)) };
    const causes = new Set<string>();
    let best: Trial | undefined;
    for (const candidate of field.candidates) {
      const next = new Map(assumptions).set(field.path, candidate);
      const key =
        specText(candidate) === specText(field.spec) ||
        (allows(candidate, field) && !isContradicted(observations, field, candidate))
          ? modelKey(search, next)
          : undefined;
      if (key === undefined) continue;
      if (!trials.has(key) && budget-- <= 0) return undefined;
      const other = trials.get(key) ?? (yield* runTrialRelaxingModel(withModel(search, failed.model), next));
      trials.set(key, other);
      const result = yield* searchModels(other, next, allows);
      if (result?.trial.violation === undefined || !result.causes.has(field.path)) return result;
      for (const cause of result.causes) causes.add(cause);
      if (best === undefined || (yield* isBetterModel(field, result.trial, best))) best = result.trial;
    }
    return { trial: best ?? trial, causes };
  }

  const design = yield* searchModels(failed, new Map(), (spec, field) => !isRestrictiveType(spec, field));
  if (design !== undefined && design.trial.violation === undefined) return design.trial;
  budget = MAX_MODELS;
  return (yield* searchModels(failed, new Map(), () => true))?.trial;
}
