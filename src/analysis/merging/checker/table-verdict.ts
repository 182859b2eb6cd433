// Adjusts the random search's decision to the behaviour table, so that no verdict hides a loss that the table shows.
import type { Steps } from '../../../base/maybe-promise';
import { allFields, textOf } from '../model/field';
import { parseTitle, type RowTitle } from '../model/intended';
import { typeText } from '../model/model-spec';
import { type BehaviourRow, isCovered, isProblem, needsAcceptance } from './behaviour-table';
import { checkConflict, LAWS, type Law, type Violation } from './laws';
import type { Observation } from './observations';
import { buildSubject, newTrial, observeTrial, type Search, withModel } from './search';
import { askForType, type Decision, modelWithExplicitTypes } from './verdict';

/** Returns the titles in `model.intended` of the situations in which the function gives no result. */
export function* findIntendedErrors(search: Search): Steps<readonly RowTitle[]> {
  const titles = search.check.model.intended?.flatMap(parseTitle) ?? [];
  const observations = titles.length === 0 ? [] : yield* observeTrial(search, newTrial(search));
  return titles.filter((title) => observations.some((one) => one.outcomes.length === 0 && isCovered([title], one)));
}

/** Turns a pass into a suggestion if it rests on an inferred last-write-wins design that loses edits. */
export function askAboutInferredLosses(decision: Decision, observations: readonly Observation[]): Decision {
  const { trial, questions, model } = decision;
  const fields = [...new Set(observations.map(({ excusedBy }) => excusedBy).filter(needsAcceptance))];
  if (fields.length === 0 || trial.violation !== undefined) return decision;
  const open = fields.filter(({ path }) => model?.fields?.[path] === undefined);
  return {
    ...decision,
    questions: [
      ...questions,
      ...open.map(({ path, spec }) => askForType(path, `the function passes if it is ${typeText(spec)}`)),
    ],
    model: { ...(model ?? trial.model), fields: modelWithExplicitTypes(trial, fields).fields },
  };
}

/** Prevents a pass if a loss has no excuse. Replaces generated counterexamples with the table's smaller ones. */
export function* reconcileWithTable(
  search: Search,
  decision: Decision,
  table: readonly BehaviourRow[],
): Steps<Decision> {
  const { trial, questions } = decision;
  const rows = table.filter(
    ({ excuse, status, isErratic }) => isErratic || status === 'clash' || (excuse === undefined && status !== 'note'),
  );
  function* findInTable(skipped: readonly Law[]): Steps<Violation | undefined> {
    const subject = buildSubject({ ...withModel(search, trial.model), skipped }, trial.root);
    for (const { conflict } of rows) {
      const outcome = yield* checkConflict(subject, conflict);
      if ('law' in outcome) return outcome;
    }
    return undefined;
  }
  const own = [search.check.base, ...search.check.siblings].map(textOf);
  const violations: Violation[] = [];
  for (const found of decision.violations) {
    const isOwn = found.siblings.every((one) => own.includes(textOf(one)));
    violations.push((isOwn ? undefined : yield* findInTable(LAWS.filter((law) => law !== found.law))) ?? found);
  }
  const loss = rows.find((row) => isProblem(row) && row.excuse === undefined);
  if (loss === undefined || violations.length + questions.length > 0) return { ...decision, violations };
  // The random search missed this loss, so it never tried other types for the field.
  const isGiven = allFields(trial.root).some(({ path, source }) => source === 'given' && loss.paths.includes(path));
  const missed = yield* findInTable([]);
  return {
    ...decision,
    violations: missed === undefined ? [] : [missed],
    questions: isGiven && missed ? [] : [`Fix "${loss.title}", mark it as intended, or specify the field's type.`],
  };
}
