// Finds the grounds for a verdict in the behaviour table, so that no verdict hides a loss that the table shows.
import type { Steps } from '#base/maybe-promise.ts';
import { allFields, textOf } from '../model/field';
import { parseTitle, type RowTitle } from '../model/intended';
import { type ModelSpec, typeText } from '../model/model-spec';
import { type BehaviourRow, isCovered, isProblem, needsAcceptance } from './behaviour-table';
import { checkConflict, LAWS, type Law, type Violation } from './laws';
import { askForType, type Decision, modelWithExplicitTypes } from './model-search';
import type { Observation } from './observations';
import { buildSubject, newTrial, observeTrial, type Search, withModel } from './search';
import { asQuestion, type Ground } from './verdict';

/** Returns the titles in `model.intended` of the situations in which the function gives no result. */
export function* findIntendedErrors(search: Search): Steps<readonly RowTitle[]> {
  const titles = search.check.model.intended?.flatMap(parseTitle) ?? [];
  const observations = titles.length === 0 ? [] : yield* observeTrial(search, newTrial(search));
  return titles.filter((title) => observations.some((one) => one.outcomes.length === 0 && isCovered([title], one)));
}

export interface TableCheck {
  readonly grounds: readonly Ground[];
  /** The search's violations, each on a row's smaller conflict if one has it, or else one that the search missed. */
  readonly violations: readonly Violation[];
  /** The search's suggested model, with the types that excuse the table's losses. */
  readonly model: ModelSpec | undefined;
}

/** Only the user can accept the losses of an inferred last-write-wins design. */
function askAboutInferredLosses({ trial, model }: Decision, observations: readonly Observation[]) {
  const fields = [...new Set(observations.map(({ excusedBy }) => excusedBy).filter(needsAcceptance))];
  if (fields.length === 0 || trial.violation !== undefined) return { grounds: [], model };

  const open = fields.filter(({ path }) => model?.fields?.[path] === undefined);
  return {
    grounds: open.map(({ path, spec }) =>
      asQuestion(askForType(path, `the function passes if it is ${typeText(spec)}`)),
    ),
    model: { ...(model ?? trial.model), fields: modelWithExplicitTypes(trial, fields).fields },
  };
}

export function* checkTable(
  search: Search,
  decision: Decision,
  observations: readonly Observation[],
  table: readonly BehaviourRow[],
): Steps<TableCheck> {
  const { trial } = decision;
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

  const { grounds, model } = askAboutInferredLosses(decision, observations);
  const loss = rows.find((row) => isProblem(row) && row.excuse === undefined);
  const isExplained = violations.length + decision.questions.length + grounds.length > 0;
  if (loss === undefined || isExplained) return { grounds, violations, model };

  // The random search missed this loss, so it never tried other types for the field.
  const isGiven = allFields(trial.root).some(({ path, source }) => source === 'given' && loss.paths.includes(path));
  const missed = yield* findInTable([]);
  const question = asQuestion(`Fix "${loss.title}", mark it as intended, or specify the field's type.`);
  return { grounds: isGiven && missed ? [] : [question], violations: missed === undefined ? [] : [missed], model };
}
