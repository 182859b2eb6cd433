// The result of a step: what its last requests return, what becomes of hints, and which nodes are down afterwards. The
// editor shows it to the author, and a prediction records the result for which its answer was ticked.

import { z } from 'zod';
import { omitUndefined } from '#base/collections.ts';
import { exactObject } from '#base/text/exact-object.ts';
import { countText } from '#simulator/trace/text/units.ts';
import type { RequestView } from '#simulator/trace/views/views.ts';
import { type FormulaScope, viewAtEnd } from '../formulas/scope';
import { formatForLesson } from '../formulas/values';

const MAX_RESPONSES = 3;

const responseSchema = exactObject('field', {
  op: z.enum(['get', 'put', 'delete']),
  key: z.string(),
  value: z.string().optional(),
  client: z.string().optional(),
  outcome: z.enum(['ok', 'failed', 'unknown', 'pending']),
  /** What a successful get returned, sorted. */
  values: z.array(z.string()).optional(),
});

export const stepResultSchema = exactObject('field', {
  responses: z.array(responseSchema).max(MAX_RESPONSES),
  hints: exactObject('field', { handedOff: z.int().min(0), waiting: z.int().min(0), holders: z.array(z.string()) }),
  down: z.array(z.string()),
});

export type StepResult = z.output<typeof stepResultSchema>;
type Response = StepResult['responses'][number];

export function stepResultOf(scope: FormulaScope): StepResult {
  const { trace, from, to } = scope;
  const responses = [...trace.latest().requests.recent.values()]
    .filter(({ startedAt, answeredAt }) => startedAt <= to && (answeredAt === undefined || answeredAt > from))
    .slice(-MAX_RESPONSES)
    .map((request) => responseOf(request, to));

  const handedOff = trace.events({ kind: 'HintDeleted', from: from + 1, to }).length;
  const { hints, nodes } = viewAtEnd(scope);
  const holders = [...new Set([...hints.held.values()].map(({ holder }) => holder))].sort();
  const down = [...nodes].flatMap(([node, { state }]) => (state === 'live' ? [] : node)).sort();
  return { responses, hints: { handedOff, waiting: hints.held.size, holders }, down };
}

function responseOf(request: RequestView, end: number): Response {
  const { op, key, value, client, outcome, answeredAt, siblings = [], merged } = request;
  const sent = { op, key, ...omitUndefined({ value: value?.preview, client }) };
  if (outcome === 'running' || answeredAt === undefined || answeredAt > end) return { ...sent, outcome: 'pending' };
  if (op !== 'get' || outcome !== 'ok') return { ...sent, outcome };

  const values = (merged === undefined ? siblings : [merged]).flatMap((version) => version.value?.preview ?? []);
  return { ...sent, outcome, values: values.sort() };
}

export const describeResponses = ({ responses }: StepResult): readonly string[] =>
  responses.map((response) => {
    const isAmbiguous = responses.some((other) => other !== response && other.op === response.op);
    return `The ${isAmbiguous ? requestText(response) : response.op} ${outcomeText(response)}.`;
  });

export const describeHints = ({ hints }: StepResult): readonly string[] =>
  Object.entries({ 'handed off': hints.handedOff, waiting: hints.waiting })
    .filter(([, count]) => count > 0)
    .map(([state, count]) => `${countText(count, 'hint is', 'hints are')} ${state}.`);

function requestText({ op, key, value, client }: Response): string {
  const subject = value === undefined ? key : `${key} = ${value}`;
  return `${op} of ${subject}${client === undefined ? '' : ` by ${client}`}`;
}

function outcomeText({ outcome, values }: Response): string {
  if (outcome === 'pending') return 'has no response yet';
  if (outcome === 'failed') return 'fails';
  if (outcome === 'unknown') return 'returns an error, but may have taken effect';
  if (values === undefined) return 'succeeds';
  return values.length === 0 ? 'finds no value' : `returns ${formatForLesson(values)}`;
}

/** States each fact of the result in a sentence of its own, so that two results can be compared by their sentences. */
const describeFully = (result: StepResult): readonly string[] => [
  ...result.responses.map((response) => `The ${requestText(response)} ${outcomeText(response)}.`),
  ...describeHints(result),
  ...result.hints.holders.map((node) => `${node} holds a hint.`),
  ...result.down.map((node) => `${node} is down.`),
];

/** Says how a step's result differs from the one for which its answer was ticked. Undefined if it does not. */
export function resultChangeText(ticked: StepResult, now: StepResult): string | undefined {
  const before = describeFully(ticked);
  const after = describeFully(now);
  if (JSON.stringify(before) === JSON.stringify(after)) return undefined;

  const only = (own: readonly string[], other: readonly string[]) =>
    own.filter((sentence) => !other.includes(sentence)).join(' ');
  const parts = [
    'The result of this step has changed since its answer was ticked.',
    only(before, after) && `Then: ${only(before, after)}`,
    only(after, before) && `Now: ${only(after, before)}`,
  ];
  return parts.filter(Boolean).join(' ');
}
