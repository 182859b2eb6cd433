// Describes what the requests of a step return and what becomes of hints, for the author to compare with the text.

import { countText } from '../../trace/text/units';
import type { RequestView } from '../../trace/views/views';
import type { FormulaScope } from '../formulas/scope';
import { formatForLesson } from '../formulas/values';

const MAX_RESPONSES = 3;

export function describeResponses({ trace, from, to }: FormulaScope): readonly string[] {
  const requests = [...trace.latest().requests.recent.values()]
    .filter(({ startedAt, answeredAt }) => startedAt <= to && (answeredAt === undefined || answeredAt > from))
    .slice(-MAX_RESPONSES);

  return requests.map((request) => {
    const isAmbiguous = requests.some((other) => other !== request && other.op === request.op);
    return `The ${isAmbiguous ? requestText(request) : request.op} ${outcomeText(request, to)}.`;
  });
}

function requestText({ op, key, value, client }: RequestView): string {
  const subject = value === undefined ? key : `${key} = ${formatForLesson([value])}`;
  return `${op} of ${subject}${client === undefined ? '' : ` by ${client}`}`;
}

export function describeHints({ trace, from, to }: FormulaScope): readonly string[] {
  const { held, delivered, expired } = trace.latest().hints;
  if (held.size + delivered + expired === 0) return []; // spares most lessons the search of the past

  const counts = {
    'handed off': trace.events({ kind: 'HintDeleted', from: from + 1, to }).length,
    waiting: trace.at(to).hints.held.size,
  };
  return Object.entries(counts)
    .filter(([, count]) => count > 0)
    .map(([state, count]) => `${countText(count, 'hint is', 'hints are')} ${state}.`);
}

function outcomeText({ op, outcome, answeredAt, siblings = [], merged }: RequestView, end: number): string {
  if (answeredAt === undefined || answeredAt > end) return 'has no response yet';
  if (outcome === 'failed') return 'fails';
  if (outcome === 'unknown') return 'returns an error, but may have taken effect';
  if (op !== 'get') return 'succeeds';

  const values = (merged === undefined ? siblings : [merged]).flatMap(({ value }) => value ?? []);
  return values.length === 0 ? 'finds no value' : `returns ${formatForLesson(values)}`;
}
