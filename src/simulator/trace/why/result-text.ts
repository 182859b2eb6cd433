// Words what a request does in a changed run, and what the change costs.
import { joinWithAnd } from '#base/text/format-list.ts';
import { versionsText } from '../story/statements/terms';
import { agree } from '../story/statements/wording';
import { OUTCOME_WORDS } from '../text/outcome-words';
import { countText } from '../text/units';
import { putName, valueName } from '../text/version-names';
import type { Anomaly, RequestResult, RunResults } from './request-results';
import { type Harm, harmsOf, hasSummedNumbers, haveSameResponse, type ResultPair } from './result-comparison';

const MAX_NAMED_VALUES = 3;

const READ_NOTES: Partial<Record<Anomaly, string>> = {
  resurrected: ', although it was deleted',
  stale: ', and misses an acknowledged write',
  backward: ', and goes backwards',
  'restored-item': ', with a removed item',
  lost: ', although an acknowledged write is lost',
};

/** Values have the names that they have in the original run. */
function valuesText({ key, values, response }: RequestResult, { view }: RunResults): string {
  if (!values.some(Boolean)) return 'no value';

  const inputs = response?.siblings?.map(({ value }) => value);
  const textOf = (value: RequestResult['written']) =>
    valueName(view.versions.get(key), value, inputs, response?.merged && 'a merged value');
  return versionsText(values.map((value) => ({ id: undefined, digest: value?.digest, text: textOf(value) })));
}

export function resultText(pair: ResultPair): string {
  const { result, before, original } = pair;
  const { op, outcome, fate } = result;
  const [anomaly] = result.anomalies;
  const [cured] = before.anomalies;
  if (outcome === 'failed' || outcome === 'unknown') return `${OUTCOME_WORDS[outcome].verb} instead`;
  if (outcome !== 'ok') return 'gets no response instead';

  if (op === 'get') {
    const values = valuesText(result, original);
    if (anomaly === 'siblings' && !values.endsWith('siblings')) return `returns ${values} as siblings`;
    if (anomaly || !haveSameResponse(result, before))
      return `returns ${values}${(anomaly && READ_NOTES[anomaly]) ?? ''}`;
    if (cured === 'siblings') return `returns only ${values}`;
    if (before.missing && pair.changed.results.get(before.missing)?.outcome !== 'ok')
      return `returns ${values}, and the missing write was never acknowledged`;
    return `returns ${values}, and ${cured === 'backward' ? 'no earlier read returned newer data' : 'misses no acknowledged write'}`;
  }

  if (anomaly === 'resurrected') return 'succeeds, but is undone';
  const wasLost = cured === 'lost' || cured === 'discarded';
  if (anomaly === 'lost' || anomaly === 'discarded') return `succeeds, but is ${anomaly}`;
  if (anomaly === 'siblings' || (fate === 'sibling' && wasLost)) return 'succeeds, as a sibling';
  if (cured === 'unsuccessful') return OUTCOME_WORDS.ok.verb;
  if (cured === 'resurrected') return 'succeeds, and is not undone';
  if (!wasLost) return 'succeeds, and leaves no sibling';
  return fate === 'replaced' ? 'succeeds, and a later write replaces it' : 'succeeds, and is kept';
}

const GENERATED_PRICES = [
  ['failed', 'more generated request fails', 'more generated requests fail'],
  ['stale', 'more generated read is stale', 'more generated reads are stale'],
  ['lost', 'more generated write is lost', 'more generated writes are lost'],
  ['siblings', 'more generated response has siblings', 'more generated responses have siblings'],
] as const;

/** Names the dropped values or else the most serious harm, and counts the rest. Empty if nothing got worse. */
export function priceText(pair: ResultPair): string {
  const { original, changed } = pair;
  const harms = harmsOf(pair);
  const dropped = harms
    .filter(({ kind, to }) => kind === 'dropped' && to.written)
    .slice(0, MAX_NAMED_VALUES)
    .map(({ to }) => writtenText(to, pair));

  const unlisted = harms.slice(Math.max(1, dropped.length));
  const state = unlisted.every(({ kind }) => kind === 'failed') ? 'unsuccessful' : 'affected';
  return [
    dropped.length > 0
      ? `the acknowledged ${joinWithAnd(dropped)} ${agree(dropped, 'is', 'are')} dropped`
      : harms[0] && harmText(harms[0], pair),
    unlisted.length > 0 && `${countText(unlisted.length, 'other request is', 'other requests are')} ${state}`,
    hasSummedNumbers(pair) && 'numbers merge as counters, which gives one that no client wrote',
    ...GENERATED_PRICES.map(([name, one, many]) => {
      const more = changed.generated[name] - original.generated[name];
      return more > 0 && countText(more, one, many);
    }),
  ]
    .filter(Boolean)
    .join('; ');
}

function writtenText({ key, request, written: value }: RequestResult, { original, result }: ResultPair): string {
  const name = putName(original.view.versions.get(key), { request, value });
  return key === result.key ? name : `${name} (another key)`;
}

const HARM_TEXTS: Readonly<Record<Harm['kind'], string>> = {
  dropped: 'is lost',
  failed: 'does not succeed',
  stale: 'is stale',
  siblings: 'returns siblings',
};

function harmText({ kind, to }: Harm, pair: ResultPair): string {
  const { result } = pair;
  if (to === result) return `the ${to.op} ${HARM_TEXTS[kind]}`;
  if (to.written) return `the put of ${writtenText(to, pair)} ${HARM_TEXTS[kind]}`;

  const effect = kind === 'dropped' && to.fate === 'discarded' ? 'loses to another write' : HARM_TEXTS[kind];
  const when = to.sentAt < result.sentAt ? 'an earlier' : 'a later';
  return `${when} ${to.op}${to.key === result.key ? '' : ' of another key'} ${effect}`;
}
