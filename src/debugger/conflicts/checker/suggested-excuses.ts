// Lists what a suggested data model would allow in the user's own conflict, so that they do not accept it unknowingly.
import type { ModelSpec } from '../model/model-spec';
import type { OwnCheck } from './own-check';
import { findingText, placeText } from './own-conflict';
import type { Suggestion } from './report';
import { findSameChanges } from './same-change';

/** Returns clauses. `own` is the check under the `stated` model. Another signature gives other results, so it has none. */
export function excusedBy(
  suggestion: Suggestion | undefined,
  own: OwnCheck,
  stated: ModelSpec,
  judgeUnder: (model: ModelSpec) => OwnCheck,
): readonly string[] {
  if (suggestion === undefined || suggestion.signature !== undefined) return [];

  const accepted = judgeUnder(suggestion.model);
  const excusesDivergence = own.diverges && !accepted.diverges;

  const stillAsked = findSameChanges(accepted.places, suggestion.model).map(({ at }) => at);
  const stillWrong = accepted.findings.map(({ at }) => at);
  const countedOnce = findSameChanges(own.places, stated).filter(
    ({ at }) => ![...stillAsked, ...stillWrong].includes(at),
  );

  return [
    ...own.findings.map(findingText),
    ...(excusesDivergence ? [`two devices end up different (${own.divergence})`] : []),
    ...countedOnce.map((place) => `the same change to ${placeText(place)} counts only once`),
  ];
}
