// Describes what the requests of a step return, so that an author can compare it with the text.

import type { RequestView } from '../../trace/views/views';
import type { FormulaScope } from '../formulas/scope';
import { formatForLesson } from '../formulas/values';

const MAX_RESPONSES = 3;

export function describeResponses({ trace, from, to }: FormulaScope): readonly string[] {
  return [...trace.latest().requests.recent.values()]
    .filter(({ startedAt, answeredAt }) => startedAt <= to && (answeredAt === undefined || answeredAt > from))
    .slice(-MAX_RESPONSES)
    .map((request) => `The ${request.op} ${outcomeText(request, to)}.`);
}

function outcomeText({ op, outcome, answeredAt, siblings = [], merged }: RequestView, end: number): string {
  if (answeredAt === undefined || answeredAt > end) return 'has no response yet';
  if (outcome === 'failed') return 'fails';
  if (outcome === 'unknown') return 'returns an error, but may have taken effect';
  if (op !== 'get') return 'succeeds';

  const values = (merged === undefined ? siblings : [merged]).flatMap(({ value }) => value ?? []);
  return values.length === 0 ? 'finds no value' : `returns ${formatForLesson(values)}`;
}
