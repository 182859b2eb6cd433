// The results of the experiments, and their wording for the terminal and the page.
import type { RequestId } from '../../base/ids';
import type { Run } from '../../lab/runs/run-file';
import type { Anomaly, RequestResult } from '../../trace/facts/request-results';
import { versionsText } from '../../trace/story/statements/terms';
import { quoted } from '../../trace/story/statements/wording';
import { countText } from '../../trace/text/units';
import { tableLines } from '../../trace/why/why-text';
import { USE_COMPARE } from './question';
import type { Replay } from './replay';

/** A change that removed the anomaly, with every seed that was tried. */
export interface Remedy {
  readonly change: string;
  readonly isFault: boolean;
  /** What the request then does. */
  readonly result: string;
  /** Whether the request then fails, or returns a wrong value. */
  readonly isTradeOff: boolean;
  /** What else got worse in that run or, if nothing did, what the change usually costs. */
  readonly price: string;
  readonly isUsualPrice: boolean;
  /** Opens at the request. */
  readonly run: Run;
}

const VERDICTS = {
  same: 'No difference alone',
  different: 'Another result, but no better',
  lucky: 'Helped only with some message delays',
  unproven: 'Helped, but possibly by luck',
  impossible: 'Not tried, because another command would be impossible',
  untried: 'Not tried within the budget',
};

export type Verdict = keyof typeof VERDICTS;

export interface Findings {
  readonly status: 'running' | 'finished' | 'too-long' | 'not-reproduced';
  /** The other seeds that were tried without a change, and how many of them had the anomaly too. */
  readonly seeds: { readonly tried: number; readonly recurred: number };
  readonly remedies: readonly Remedy[];
  readonly others: readonly { readonly change: string; readonly isFault: boolean; readonly verdict: Verdict }[];
}

const MAX_LINES = 5;
/** Faults leave the other lines to the settings, which a user can choose. */
const MAX_FAULT_LINES = 2;
const MAX_LISTED_CHANGES = 16;
const MAX_LISTED_PRICES = 2;

const READ_NOTES: Partial<Record<Anomaly, string>> = {
  resurrected: ', although it was deleted',
  stale: ', and misses an acknowledged write',
  backward: ', and goes backwards',
};

const FATES: Partial<Record<NonNullable<RequestResult['fate']>, string>> = {
  lost: 'is lost',
  discarded: 'is discarded',
  overwritten: 'is overwritten',
};

function valuesText({ values }: RequestResult, before: RequestResult): string {
  const others = [...values, ...before.values].filter((value) => value !== undefined);
  if (!values.some(Boolean)) return 'no value';
  return versionsText(values.map((value) => ({ id: undefined, digest: value?.digest, text: quoted(value, others) })));
}

export const haveSameResponse = (one: RequestResult, other: RequestResult): boolean => {
  const digestsOf = ({ values }: RequestResult) =>
    values
      .flatMap((value) => value?.digest ?? [])
      .sort()
      .join();
  return one.outcome === other.outcome && digestsOf(one) === digestsOf(other);
};

/** Says what the request does after a change. `before` is its result in the original run. */
export function resultText(result: RequestResult, before: RequestResult): string {
  const {
    op,
    outcome,
    fate,
    anomalies: [anomaly],
  } = result;
  if (outcome === 'failed') return 'fails';
  if (outcome !== 'ok') return outcome === 'unknown' ? 'has an unknown outcome' : 'gets no response';

  if (op === 'get') {
    const unchanged = haveSameResponse(result, before)
      ? `, but ${before.anomalies[0] === 'backward' ? 'does not go backwards' : 'misses no acknowledged write'}`
      : '';
    return `returns ${valuesText(result, before)}${anomaly ? (READ_NOTES[anomaly] ?? '') : unchanged}`;
  }

  if (anomaly === 'lost') return `succeeds, but ${fate && FATES[fate]}`;
  if (anomaly === 'siblings' || (fate === 'sibling' && before.anomalies.includes('lost')))
    return 'succeeds, as a sibling';
  if (before.outcome !== 'ok') return 'succeeds';
  if (!before.anomalies.includes('lost')) return 'succeeds, and leaves no sibling';
  return fate === 'replaced' || fate === 'overwritten'
    ? 'succeeds, and a later write replaces it'
    : 'succeeds, and is kept';
}

/** Says what got worse for the requests other than `asked`. Empty if nothing did. */
export function priceText(replay: Omit<Replay, 'run'>, original: Omit<Replay, 'run'>, asked: RequestId): string {
  const { key } = original.results.get(asked) ?? {};
  const written = [...original.results.values()].flatMap((each) => (each.key === key && each.written) || []);

  const prices = [...replay.results].flatMap(([request, result]) => {
    const before = original.results.get(request);
    const harm = request !== asked && before?.outcome === 'ok' && harmText(result, before);
    if (!harm) return [];

    const name = result.written ? `the put of ${quoted(result.written, written)}` : `${result.op} ${request}`;
    return `${result.key === key ? name : `${result.op} ${request} of another key`} ${harm}`;
  });

  const unlisted = prices.length - MAX_LISTED_PRICES;
  const failures = replay.generated.unsuccessful - original.generated.unsuccessful;
  const stale = replay.generated.stale - original.generated.stale;
  return [
    ...prices.slice(0, MAX_LISTED_PRICES),
    unlisted > 0 && countText(unlisted, 'more request is affected', 'more requests are affected'),
    failures > 0 && countText(failures, 'more generated request fails', 'more generated requests fail'),
    stale > 0 && countText(stale, 'more generated read is stale', 'more generated reads are stale'),
  ]
    .filter(Boolean)
    .join('; ');
}

function harmText({ op, outcome, fate, anomalies }: RequestResult, before: RequestResult): string | undefined {
  if (outcome !== 'ok') return 'does not succeed';

  const added = anomalies.filter((anomaly) => !before.anomalies.includes(anomaly));
  if (op !== 'get') return added.includes('lost') || before.fate === 'sibling' ? fate && FATES[fate] : undefined;
  if (added.some((anomaly) => anomaly in READ_NOTES)) return 'returns an outdated result';
  return added.includes('siblings') ? 'returns siblings' : undefined;
}

export interface FindingsText {
  /** What the reader must know before the lines. */
  readonly notes: readonly string[];
  readonly lines: readonly Remedy[];
  /** These two are folded away. */
  readonly moreLines: readonly Remedy[];
  readonly others: readonly string[];
}

export function findingsText(findings: Findings): FindingsText {
  const ranked = findings.remedies.toSorted((a, b) => Number(a.isTradeOff) - Number(b.isTradeOff));
  const faults = ranked.filter(({ isFault }) => isFault);
  const ordered = [
    ...faults.slice(0, MAX_FAULT_LINES),
    ...ranked.filter(({ isFault }) => !isFault),
    ...faults.slice(MAX_FAULT_LINES),
  ];

  const others = Object.entries(VERDICTS).flatMap(([verdict, label]) => {
    const changes = findings.others.flatMap((each) => (each.verdict === verdict ? each.change : []));
    const more = changes.length > MAX_LISTED_CHANGES ? `; and ${changes.length - MAX_LISTED_CHANGES} more` : '';
    return changes.length === 0 ? [] : `${label}: ${changes.slice(0, MAX_LISTED_CHANGES).join('; ')}${more}.`;
  });
  const lines = ordered.slice(0, MAX_LINES).sort((a, b) => Number(b.isFault) - Number(a.isFault));
  return { notes: notesOf(findings), lines, moreLines: ordered.slice(MAX_LINES), others };
}

function notesOf({ status, seeds, remedies, others }: Findings): readonly string[] {
  if (status === 'too-long') return [`No change was tried, because this run is too long. ${USE_COMPARE}`];
  if (status === 'not-reproduced')
    return [
      `No change was tried, because the request ends differently in a replay, which has no page reloads or storage errors. ${USE_COMPARE}`,
    ];

  const notes: string[] = [];
  if (seeds.recurred < seeds.tried)
    notes.push(
      `This outcome depends on message delays: it recurred with ${seeds.recurred} of ${countText(seeds.tried, 'other seed')}.`,
    );
  if (status === 'running') return notes;

  const untried = others.filter(({ verdict }) => verdict === 'untried').length;
  const mayHelp = others.some(({ verdict }) => verdict === 'lucky' || verdict === 'unproven');
  const faults = others.filter(({ isFault }) => isFault);
  if (seeds.tried === 0) notes.push('No other seed could be tried, so these results may depend on message delays.');
  if (remedies.length === 0 && untried < others.length)
    notes.push(`No single change that was tried ${mayHelp ? 'is sure to help' : 'helps'}.`);
  if (faults.length > 1 && !remedies.some(({ isFault }) => isFault))
    notes.push('The faults were left out only one at a time, and may still cause this together.');
  if (untried > 0) notes.push(`The budget ran out with ${countText(untried, 'change')} left to try. ${USE_COMPARE}`);
  return notes;
}

export const columnsFor = (op: string): readonly string[] => ['Replayed with one change', `The ${op}`, 'The price'];

export function findingsLines({ notes, lines, moreLines, others }: FindingsText, op: string): readonly string[] {
  const cellsOf = ({ change, result, price, isUsualPrice }: Remedy) => [
    change,
    result,
    isUsualPrice ? `in general, ${price}` : price,
  ];
  const more = moreLines
    .map(cellsOf)
    .map(([change, ...effects]) => `${change} (${effects.filter(Boolean).join('; ')})`);

  return [
    ...notes,
    ...(lines.length > 0 ? tableLines([columnsFor(op), ...lines.map(cellsOf)]) : []),
    ...(more.length > 0 ? [`Also changed it: ${more.join('; ')}.`] : []),
    ...others,
  ];
}
