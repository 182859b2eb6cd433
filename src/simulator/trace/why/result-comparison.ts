// Compares what a request's client gets in two runs of the same commands.
import { partsOfJson } from '../text/value-parts';
import type { Anomaly, RequestResult, RunResults } from './request-results';

/** `before` is the request's result in the `original` run, and `result` that in the `changed` one. */
export interface ResultPair {
  readonly original: RunResults;
  readonly before: RequestResult;
  readonly changed: RunResults;
  readonly result: RequestResult;
}

const WRONG_VALUES: readonly Anomaly[] = ['resurrected', 'stale', 'backward', 'restored-item'];

const hasWrongValue = ({ anomalies }: RequestResult): boolean => anomalies.some((each) => WRONG_VALUES.includes(each));

export const digestsOf = ({ values }: RequestResult): readonly string[] =>
  values.flatMap((value) => value?.digest ?? []).sort();

export const haveSameResponse = (one: RequestResult, other: RequestResult): boolean =>
  one.outcome === other.outcome && digestsOf(one).join() === digestsOf(other).join();

const hasValueOf = (result: RequestResult, { key, written }: RequestResult): boolean =>
  key === result.key && written !== undefined && digestsOf(result).includes(written.digest);

/** Whether the request still has its anomaly, or one wrong value in place of another. This decides what is a cause. */
export function persists(pair: ResultPair): boolean {
  const { before, result } = pair;
  const [anomaly] = before.anomalies;
  if (anomaly === 'unsuccessful') return result.outcome !== 'ok';
  if (hasWrongValue(result)) return true;
  if (rejectsDelete(pair)) return false;

  switch (anomaly) {
    case 'siblings':
      if (result.anomalies.includes(anomaly)) return true;
      return result.op === 'get' && haveSameResponse(result, before) && !returnsRecreatedKey(pair);
    case 'resurrected':
      return result.op === 'get' && haveSameResponse(result, before);
    case 'restored-item':
      return result.lostWrites.length > 0;
    case 'lost':
    case 'discarded':
      return result.lostWrites.some((write) => write === before.lostWrites.at(-1));
    default:
      return result.lostWrites.length > 0 && haveSameResponse(result, before);
  }
}

/** Whether the client is better off, whatever the anomaly is now called. This decides what is a remedy. */
export function isImproved(pair: ResultPair): boolean {
  const { original, before, result, changed } = pair;
  if (hasWrongValue(result) || keepsDeletedValue(pair)) return false;

  switch (before.anomalies[0]) {
    case 'unsuccessful': {
      const hidesLoss = result.op === 'get' ? result.anomalies.includes('lost') : result.lostWrites.length > 0;
      return !persists(pair) && !hidesLoss;
    }
    case 'siblings': {
      const hasFewer = !persists(pair) || digestsOf(result).length < digestsOf(before).length;
      return hasFewer && !droppedPuts(pair).some((put) => hasValueOf(before, put) && !hasValueOf(result, put));
    }
    case 'discarded': {
      const [was, is] = [original, changed].map(({ results }) => before.missing && results.get(before.missing));
      // A put that lost on arrival is better off if it holds until a later put replaces it on purpose.
      const hasHeld = was && is?.isOverwritten && !hasValueOf(was, was) && hasValueOf(is, is);
      const isStillDropped = is?.isDropped && !hasHeld;
      return !persists(pair) && !(isStillDropped && (result.op !== 'get' || haveSameResponse(result, before)));
    }
    default:
      return !persists(pair);
  }
}

/** Whether the original get returned a value that was written after the last delete, and so is meant to stay. */
function returnsRecreatedKey({ original, before }: ResultPair): boolean {
  const earlier = [...original.results.values()].filter(({ key, sentAt }) => key === before.key && sentAt <= before.at);
  const deletion = earlier.findLast(({ op }) => op === 'delete');
  return deletion !== undefined && earlier.some((put) => put.sentAt >= deletion.at && hasValueOf(before, put));
}

/** Whether a read missed a delete whose client is now told that it did not succeed, so that the value may stay. */
function rejectsDelete({ original, changed, before }: ResultPair): boolean {
  const [was, is] = [original, changed].map(({ results }) => before.missing && results.get(before.missing));
  return before.op === 'get' && was?.op === 'delete' && was.outcome === 'ok' && is !== undefined && is.outcome !== 'ok';
}

/** Whether the anomaly was a delete without effect, and the response still has a value from before that delete. */
function keepsDeletedValue(pair: ResultPair): boolean {
  const { original, before, result } = pair;
  const deletion = before.missing && original.results.get(before.missing);
  if (deletion?.op !== 'delete' || rejectsDelete(pair)) return false;

  return [...original.results.values()].some(
    (put) =>
      put.sentAt < deletion.sentAt && hasValueOf(result, put) && (result.op !== 'get' || hasValueOf(before, put)),
  );
}

const policyOf = ({ view: { cluster } }: RunResults) =>
  cluster.settings?.consistency === 'cp' ? 'cp' : cluster.settings?.conflicts;

/** Returns the acknowledged puts that only the changed run drops. Under the same policy, an overwrite was intended. */
function droppedPuts({ original, changed }: ResultPair): readonly RequestResult[] {
  const hasNewPolicy = policyOf(original) !== policyOf(changed);
  return [...changed.results.values()].filter(
    ({ request, isDropped, lostWrites }) =>
      isDropped && !original.results.get(request)?.isDropped && (hasNewPolicy || lostWrites.length > 0),
  );
}

/** The most serious comes first. */
const HARMS = ['dropped', 'failed', 'stale', 'siblings'] as const;

export interface Harm {
  readonly kind: (typeof HARMS)[number];
  readonly to: RequestResult;
}

/** Returns what got worse for the requests that were sent by hand: the most serious first, and writes before reads. */
export function harmsOf(pair: ResultPair): readonly Harm[] {
  const { original, before, changed, result } = pair;
  const dropped = droppedPuts(pair).filter(({ isOverwritten }) => !isOverwritten);

  const harms = [...changed.results.values()].flatMap((to): Harm | [] => {
    const old = original.results.get(to.request);
    if (dropped.includes(to)) return { kind: 'dropped', to };
    if (old?.outcome !== 'ok') return [];
    if (to.outcome !== 'ok') return { kind: 'failed', to };
    if (to.op === 'delete' && to.lostWrites.length > old.lostWrites.length) return { kind: 'dropped', to };
    if (to === result || to.op !== 'get') return [];
    if (to.counts.stale > old.counts.stale) return { kind: 'stale', to };
    return to.counts.siblings > old.counts.siblings ? { kind: 'siblings', to } : [];
  });

  return harms.sort(
    (a, b) =>
      HARMS.indexOf(a.kind) - HARMS.indexOf(b.kind) ||
      Number(b.to.request === before.missing) - Number(a.to.request === before.missing) ||
      Number(b.to.key === result.key) - Number(a.to.key === result.key) ||
      Number(a.to.op === 'get') - Number(b.to.op === 'get'),
  );
}

/** Whether the built-in merge added up changes of a number, so that the read returns one that no sibling has. */
export function hasSummedNumbers({ changed, result: { op, response } }: ResultPair): boolean {
  const merged = response?.merged?.value;
  if (op !== 'get' || merged?.type !== 'json' || changed.view.cluster.settings?.mergeFunction) return false;

  const partsOf = (json = '') => [...(partsOfJson(json)?.values() ?? [{ text: json }])].map(({ text }) => text);
  const written = response?.siblings?.flatMap(({ value }) => partsOf(value?.preview)) ?? [];
  return partsOf(merged.preview).some((part) => /\d$/.test(part) && !written.includes(part));
}
