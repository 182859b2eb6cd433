// Checks Jepsen's set and counter workloads, which both consist of `add` and `read`. The rules are those of
// jepsen.checker (set, set-full, counter) and of Maelstrom's pn-counter checker.

import { countWhile, groupBy } from '#base/collections.ts';
import { countOf } from '#base/text/count-of.ts';
import { type Call, isPair, splitKeyFromValues } from './calls';
import { ednText } from './edn';

export interface WorkloadResult {
  /** Undefined if nothing was read that could confirm or refute the adds. */
  readonly valid: boolean | undefined;
  readonly message: string;
  readonly model: string;
  /** The operations that show the violation. */
  readonly evidence: readonly Call[];
}

const MAX_LISTED = 5;
const isCollection = (value: unknown): value is Iterable<unknown> => Array.isArray(value) || value instanceof Set;
const isSuccessfulRead = ({ f, outcome }: Call): boolean => f === 'read' && outcome === 'ok';
const startTimeOf = ({ from }: Call): number => from;
const endTimeOf = ({ to }: Call): number => to ?? Infinity;
const validResult = (model: string, message: string): WorkloadResult => ({ valid: true, message, model, evidence: [] });
const inconclusiveResult = (model: string, why: string): WorkloadResult => ({
  valid: undefined,
  message: `Inconclusive: ${why}.`,
  model,
  evidence: [],
});

/** Checks a set or counter history. Returns undefined for any other workload. */
export function checkSetOrCounterHistory(paired: readonly Call[]): WorkloadResult | undefined {
  if (!paired.some(({ f }) => f === 'add') || paired.some(({ f }) => f !== 'add' && f !== 'read')) return undefined;
  const hasTuples = paired.every(
    (call) => call.key === undefined && isPair(call.argument) && (!isSuccessfulRead(call) || isPair(call.result)),
  );
  const calls = hasTuples ? paired.map(splitKeyFromValues) : paired;
  if (!calls.some(isSuccessfulRead)) return inconclusiveResult('set or counter', 'no read succeeded');
  const values = calls.filter(isSuccessfulRead).flatMap(({ result }) => (result === null ? [] : [result]));
  const isCounter =
    values.length > 0 &&
    [...values, ...calls.filter(({ f }) => f === 'add').map(({ argument }) => argument)].every(Number.isFinite);
  if (!isCounter && !values.every(isCollection)) return undefined;
  const byKey = groupBy(calls, ({ key }) => ednText(key));
  const results = [...byKey].map(([key, own]) => ({ key, ...(isCounter ? checkCounter(own) : checkSet(own)) }));
  const invalid = results.filter(({ valid }) => valid === false);
  const result = invalid[0] ?? results.find(({ valid }) => valid === undefined) ?? results[0];
  if (result === undefined || results.length === 1) return result;
  const extent = `${invalid.length === 0 ? 'None' : invalid.length} of ${results.length} keys ${invalid.length === 1 ? 'has' : 'have'} violations`;
  return { ...result, message: `${result.message} This result is for key ${result.key}. ${extent}.` };
}

const elementListText = (elements: readonly string[]): string =>
  elements.slice(0, MAX_LISTED).join(', ') + (elements.length > MAX_LISTED ? ', …' : '');

/** Checks a grow-only set. An element is lost if it was acknowledged or seen before the last read, which lacks it. */
function checkSet(calls: readonly Call[]): WorkloadResult {
  const model = 'grow-only set, as in Jepsen’s set-full checker: stale reads are allowed';
  const adds = new Map(calls.filter(({ f }) => f === 'add').map((add) => [ednText(add.argument), add]));
  const reads = calls
    .filter(isSuccessfulRead)
    .map((call) => ({ call, elements: new Set([...(isCollection(call.result) ? call.result : [])].map(ednText)) }));

  // Maps each element to the first completed operation that proves it is in the set.
  const known = new Map(
    calls.filter(({ f, outcome }) => f === 'add' && outcome === 'ok').map((add) => [ednText(add.argument), add]),
  );
  const unexpected = new Map<string, Call>();
  for (const { call, elements } of reads)
    for (const element of elements)
      if (!adds.has(element)) unexpected.set(element, call);
      else if (endTimeOf(call) < (known.get(element)?.to ?? Infinity)) known.set(element, call);

  const last = reads.at(-1);
  if (last === undefined) return inconclusiveResult(model, 'no read succeeded');
  const lost = [...known].filter(
    ([element, first]) => !last.elements.has(element) && endTimeOf(first) < last.call.from,
  );
  const stable = [...last.elements].filter((element) => adds.has(element));
  const stale = stable.filter((element) => {
    const absent = reads.findLast(({ elements }) => !elements.has(element));
    return absent !== undefined && absent.call.from > (known.get(element)?.to ?? Infinity);
  });

  const problems: string[] = [];
  if (lost.length > 0) {
    const elements = elementListText(lost.map(([element]) => element));
    problems.push(`${lost.length} of ${countOf(known.size, 'acknowledged or observed element')} lost (${elements})`);
  }
  if (unexpected.size > 0) {
    const elements = elementListText([...unexpected.keys()]);
    problems.push(`${countOf(unexpected.size, 'element')} read but never added (${elements})`);
  }

  if (problems.length > 0) {
    const evidence = [
      ...lost.slice(0, MAX_LISTED).flatMap(([, first]) => [first, last.call]),
      ...[...unexpected.values()].slice(0, 1),
    ];
    return { valid: false, message: `Invalid set: ${problems.join('; ')}.`, model, evidence };
  }

  if (stable.length === 0) return inconclusiveResult(model, 'no added element was ever read');
  const counts = `${stable.length} of ${countOf(adds.size, 'attempted element')} present, none lost, ${stale.length} missing from a stale read`;
  return validResult(model, `Valid set: ${counts}.`);
}

/** Checks a counter. A read must include every add acknowledged before it began, and may include concurrent adds. */
function checkCounter(calls: readonly Call[]): WorkloadResult {
  const adds = calls.filter(({ f, outcome }) => f === 'add' && outcome !== 'fail');
  const reads = calls.filter(isSuccessfulRead);
  const finalReads = reads.filter(({ isFinal }) => isFinal);
  if (calls.some(({ isFinal }) => isFinal)) return checkFinalReads(adds, finalReads);

  const model =
    'counter starting at 0, as in Jepsen’s counter checker: every read includes the adds acknowledged before it';

  const sumOfAdds = (sign: number, timeOf: (add: Call) => number) =>
    runningSum(
      adds.filter(({ argument }) => Math.sign(Number(argument)) === sign),
      timeOf,
    );
  const acknowledged = { increments: sumOfAdds(1, endTimeOf), decrements: sumOfAdds(-1, endTimeOf) };
  const attempted = { increments: sumOfAdds(1, startTimeOf), decrements: sumOfAdds(-1, startTimeOf) };

  // An increment raises the upper bound when invoked and the lower when completed. Decrements do the reverse.
  const wrong = reads
    .map((read) => ({
      read,
      low: acknowledged.increments(read.from) + attempted.decrements(endTimeOf(read)),
      high: acknowledged.decrements(read.from) + attempted.increments(endTimeOf(read)),
    }))
    .filter(({ read, low, high }) => Number(read.result) < low || Number(read.result) > high);
  const [first] = wrong;
  if (reads.length === 0) return inconclusiveResult(model, 'no read succeeded');
  if (first === undefined) return validResult(model, `Valid counter: ${countOf(reads.length, 'read')} within bounds.`);

  const hint =
    wrong.at(-1)?.read === reads.at(-1) ? '' : ' The last read is within bounds, so the others may only be stale.';
  const message = `Invalid counter: ${wrong.length} of ${countOf(reads.length, 'read')} out of bounds. Process ${first.read.process} read ${Number(first.read.result)}, but the value was between ${first.low} and ${first.high}.${hint}`;
  return { valid: false, message, model, evidence: [first.read] };
}

/** Returns a function that gives the sum of the adds before a time. */
function runningSum(adds: readonly Call[], timeOf: (add: Call) => number): (before: number) => number {
  const sorted = adds.toSorted((a, b) => timeOf(a) - timeOf(b) || 0);
  const sums = [0];
  for (const { argument } of sorted) sums.push((sums.at(-1) ?? 0) + Number(argument));
  return (before) => sums[countWhile(sorted, (add) => timeOf(add) < before)] ?? 0;
}

/** If the possible sums form more ranges than this, they are merged into one range from the lowest to the highest. */
const MAX_RANGES = 2000;

/** Each final read must be the sum of the acknowledged adds and some of the indeterminate ones. */
function checkFinalReads(adds: readonly Call[], reads: readonly Call[]): WorkloadResult {
  const model = 'counter starting at 0, as in Maelstrom’s checker: only final reads must be up to date';
  const certain = adds.reduce((sum, { outcome, argument }) => sum + (outcome === 'ok' ? Number(argument) : 0), 0);
  let ranges: [number, number][] = [[certain, certain]];
  for (const { argument } of adds.filter(({ outcome }) => outcome !== 'ok')) {
    const delta = Number(argument);
    const all = ranges.flatMap(([low, high]): typeof ranges => [
      [low, high],
      [low + delta, high + delta],
    ]);
    const gap = all.length > MAX_RANGES ? Infinity : 1;
    ranges = [];
    for (const range of all.sort(([a], [b]) => a - b)) {
      const last = ranges.at(-1);
      if (last !== undefined && range[0] <= last[1] + gap) last[1] = Math.max(last[1], range[1]);
      else ranges.push(range);
    }
  }
  const wrong = reads.filter(
    ({ result }) => !ranges.some(([low, high]) => low <= Number(result) && Number(result) <= high),
  );
  const [first] = wrong;
  if (reads.length === 0) return inconclusiveResult(model, 'no final read succeeded');
  if (first === undefined) return validResult(model, `Valid counter: ${countOf(reads.length, 'final read')} correct.`);
  const possible = elementListText(ranges.map(([low, high]) => (low === high ? `${low}` : `${low} to ${high}`)));
  const message = `Invalid counter: ${wrong.length} of ${countOf(reads.length, 'final read')} wrong. Process ${first.process} read ${Number(first.result)}, but the adds sum to ${possible}.`;
  return { valid: false, message, model, evidence: wrong.slice(0, MAX_LISTED) };
}
