// Reduces the check of one conflict to what a list needs: what went wrong, and where.
import { groupBy } from '../../base/collections';
import { ancestryText, mergedBeforeText } from '../model/ancestry';
import { editedPlaces } from '../model/edit-outcomes';
import { distinct } from '../model/field';
import type { ModelSpec } from '../model/model-spec';
import { NAMES } from '../model/occurrences';
import { type MergeCheck, sizeOf } from './check-input';
import { type ListedOutcome, type ListedVerdict, rankOfKind } from './conflict-list';
import type { OwnCheck } from './own-check';
import { findingsAsGiven, isDefect, type OwnFinding, pathOf, readResult, swappedText } from './own-conflict';
import { isDoubtful } from './verdict';

const KIND_OF_FATE: Readonly<Record<OwnFinding['fate'], ListedOutcome['kind']>> = {
  'no result': 'failed',
  corrupted: 'wrong',
  duplicated: 'wrong',
  'brought back': 'brought back',
  lost: 'lost',
  reordered: 'wrong',
  'left unresolved': 'unresolved',
  unexplained: 'unjudged',
  overruled: 'overruled',
};

const outcomeOf = ({ fate, path, text, isNewOrder }: OwnFinding): ListedOutcome => ({
  kind: isNewOrder ? 'order' : KIND_OF_FATE[fate],
  path,
  text: `${text}.`,
});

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
      text: `with the arguments swapped, ${swappedText({ at: place.at, expected: place.base, actual: place.edits[0]?.value })}.`,
    }),
  );
  return outcomes.length > 0 ? outcomes : whole;
}

function outcomesOf(own: OwnCheck, { base, ancestry, model }: MergeCheck): readonly ListedOutcome[] {
  const { verdict } = own;
  const findings = findingsAsGiven(own);
  const whole = (kind: ListedOutcome['kind'], text = verdict.text) => [{ kind, path: '', text }];
  if (verdict.tone === 'bad') return findings.filter(isDefect).map(outcomeOf);
  if (ancestry?.deletedBranch !== undefined) return whole('merged before', mergedBeforeText(ancestry));
  if (base === undefined) return whole('no base', ancestry && ancestryText(ancestry));
  if (verdict.tone === 'good') return whole('kept', own.edits);
  if (isDoubtful(verdict)) return whole('unjudged');

  const outcomes = [...findings.map(outcomeOf), ...(own.diverges ? divergences(own, model) : [])];
  const serious = outcomes.filter(({ kind }) => kind !== 'order');
  if (serious.length > 0) return serious;

  const isBaseUncertain = ancestry?.hasSeveralForks || ancestry?.base === 'unverified';
  return outcomes.length === 0 || isBaseUncertain ? whole('unjudged') : outcomes;
}

/** Leaves out what cannot be a writer's id, such as a stock or a text, and the paths that a model cannot name. */
function contestedPaths({ conflict, results, json }: OwnCheck): readonly string[] {
  const places = editedPlaces(readResult(conflict, results[0], json).conflict).filter(({ at, edits, text }) => {
    const areIds = edits.every(({ value }) => typeof value === 'string' || NAMES.writer(at));
    return edits.length > 1 && areIds && text === undefined;
  });
  return distinct(places.map(pathOf)).filter((path) => path !== '' && !path.includes('["'));
}

export function listedVerdict(key: string, own: OwnCheck, check: MergeCheck): ListedVerdict {
  const { tone, text } = own.verdict;
  const alike = groupBy(outcomesOf(own, check), ({ kind, path }) => `${kind} ${path}`);
  const outcomes = [...alike.values()]
    .flatMap((some) => some.slice(0, 1))
    .sort((a, b) => rankOfKind(a.kind) - rankOfKind(b.kind));

  const verdict = { key, group: outcomes[0]?.kind ?? 'unjudged', tone, text, outcomes, size: sizeOf(check) };
  return check.base === undefined || isDoubtful(own.verdict) ? verdict : { ...verdict, contested: contestedPaths(own) };
}
