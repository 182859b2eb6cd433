// Reduces the check of one conflict to what a list needs: what went wrong, and where.
import { groupBy } from '#base/collections.ts';
import { ancestryText, mergedBeforeText } from '../model/ancestry';
import { isTimestampValue, isWallTime } from '../model/clock';
import { withIdLabels } from '../model/diff';
import { editedPlaces } from '../model/edit-outcomes';
import { distinct } from '../model/field';
import type { ModelSpec } from '../model/model-spec';
import { NAMES } from '../model/occurrences';
import { declaredSpec } from '../model/resolve-model';
import { toPlain } from '../model/tagged';
import { type MergeCheck, sizeOf } from './check-input';
import { isDeclarable, type ListedOutcome, type ListedVerdict, rankOfKind } from './conflict-list';
import type { OwnCheck } from './own-check';
import { findingsAsGiven, isDefect, type OwnFinding, pathOf, swappedText } from './own-conflict';
import { readResult } from './read-result';
import { findSameChanges, sameChangeText } from './same-change';
import { isDoubtful } from './verdict';

const KIND_OF_FATE: Readonly<Record<OwnFinding['fate'], ListedOutcome['kind']>> = {
  'no result': 'failed',
  corrupted: 'wrong',
  duplicated: 'wrong',
  'brought back': 'brought back',
  lost: 'lost',
  reordered: 'wrong',
  wrong: 'wrong',
  'left unresolved': 'unresolved',
  unexplained: 'unjudged',
  overruled: 'overruled',
};

function outcomeOf(finding: OwnFinding): ListedOutcome {
  const { fate, path, text, isNewOrder, isAllowed } = finding;
  const kind = isAllowed ? 'allowed' : KIND_OF_FATE[fate];
  return { kind: isNewOrder && !isDefect(finding) ? 'order' : kind, path, text: `${text}.` };
}

/** Where the results of the two argument orders differ. */
function divergences({ conflict, results, json, divergence }: OwnCheck, model: ModelSpec): readonly ListedOutcome[] {
  const [given, swapped] = results.map((one) => readResult(conflict, one, json, model).result);
  const text = `Two devices would end up different: ${divergence}.`;
  const whole = [{ kind: 'divergent', path: '', text }] as const;
  if (!given || !swapped || 'error' in given || 'error' in swapped) return whole;

  // The swapped result is compared as an edit of the given one, which a merge has dropped.
  const places = editedPlaces({ base: given.value, siblings: [swapped.value] }, given, model);
  const outcomes = places.map(
    (place): ListedOutcome => ({
      kind: place.kind === 'order' ? 'order' : 'divergent',
      path: pathOf(place),
      text: `with the arguments swapped, ${swappedText({ at: withIdLabels(place.at), expected: place.base, actual: place.edits[0]?.value })}.`,
    }),
  );
  return outcomes.length > 0 ? outcomes : whole;
}

function outcomesOf(own: OwnCheck, { base, ancestry, model }: MergeCheck): readonly ListedOutcome[] {
  const { verdict } = own;
  const findings = findingsAsGiven(own);
  const whole = (kind: ListedOutcome['kind'], text = verdict.text) => [{ kind, path: '', text }];
  const sameChanges = findSameChanges(own.places, model).map(
    (place): ListedOutcome => ({ kind: 'same change', path: pathOf(place), text: sameChangeText(place) }),
  );
  if (verdict.tone === 'bad') {
    // Without a trustworthy base, only the defects are certain.
    const isCertain = base !== undefined && ancestry?.deletedBranch === undefined;
    return [...findings.filter((one) => isCertain || isDefect(one)).map(outcomeOf), ...sameChanges];
  }
  if (ancestry?.deletedBranch !== undefined) return whole('merged before', mergedBeforeText(ancestry));
  if (base === undefined) return whole('no base', ancestry && ancestryText(ancestry));
  if (verdict.tone === 'good') return whole('kept', own.edits);
  if (verdict.kind === 'same-change') return sameChanges;
  if (isDoubtful(verdict)) return whole('unjudged', verdict.question);

  const outcomes = [...findings.map(outcomeOf), ...(own.diverges ? divergences(own, model) : [])];
  const serious = outcomes.filter(({ kind }) => kind !== 'order');
  if (serious.length > 0) return [...serious, ...sameChanges];

  const isBaseUncertain = ancestry?.hasSeveralForks || ancestry?.base === 'unverified';
  return outcomes.length === 0 || isBaseUncertain ? whole('unjudged') : [...outcomes, ...sameChanges];
}

/** Leaves out what cannot be a writer's id, such as a stock, a text or a time, and the fields that have a declared type. */
function contestedPaths({ places }: OwnCheck, model: ModelSpec): readonly string[] {
  const isTime = (value: unknown) => isWallTime(value) || (typeof value === 'string' && isTimestampValue(value));
  const contested = places.filter(({ at, steps, edits, text, ruling }) => {
    const values = edits.map(({ value }) => toPlain(value));
    const areIds = values.every((value) => (typeof value === 'string' || NAMES.writer(at)) && !isTime(value));
    const isDeclared =
      ruling !== undefined ||
      declaredSpec(
        model,
        steps.map(({ id }) => id),
      ) !== undefined;
    return edits.length > 1 && areIds && text === undefined && !isDeclared;
  });
  return distinct(contested.map(pathOf)).filter(isDeclarable);
}

export function listedVerdict(key: string, own: OwnCheck, check: MergeCheck, call: string): ListedVerdict {
  const { tone, text } = own.verdict;
  const alike = groupBy(outcomesOf(own, check), ({ kind, path }) => `${kind} ${path}`);
  const outcomes = [...alike.values()]
    .flatMap((some) => some.slice(0, 1))
    .sort((a, b) => rankOfKind(a.kind) - rankOfKind(b.kind));

  const problems = findingsAsGiven(own).length + outcomes.length;
  const complexity = [problems, check.siblings.length, own.editCount, sizeOf(check)];
  const { absentPaths } = own;
  const verdict = { key, group: outcomes[0]?.kind ?? 'unjudged', tone, text, call, outcomes, absentPaths, complexity };
  return check.base === undefined || isDoubtful(own.verdict)
    ? verdict
    : { ...verdict, contested: contestedPaths(own, check.model) };
}
