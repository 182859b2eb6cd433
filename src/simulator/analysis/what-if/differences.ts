// What differs between the ending of the user's cluster and the other one, as typed statements. difference-text.ts words
// them.
import type { NodeId, RequestId } from '#base/ids.ts';
import type { Figures } from '../../trace/traffic/figures';
import { isSame } from '../comparison/designs';
import { comparedValue, figureText, METRICS, type Metric } from '../comparison/metrics';
import { type Ending, REPAIRS, type Repair, type RequestEnd, type Result, type Suspicion, type Values } from './ending';
import type { Skipped } from './replay';

interface Both<Fact> {
  readonly mine: Fact;
  readonly other: Fact;
}

/** `outcome` is what a client can see. `hint` and `quorum` say how a request with the same outcome got there. */
export type RequestDifference = Both<RequestEnd> & {
  readonly kind: 'outcome' | 'hint' | 'quorum';
  readonly request: RequestId;
};

export type Difference =
  | RequestDifference
  | ({ readonly kind: 'skipped' } & Skipped)
  | ({ readonly kind: 'figure'; readonly metric: Metric } & Both<Figures>)
  | ({ readonly kind: 'value'; readonly key: string } & Both<Values>)
  | ({ readonly kind: 'replicas' | 'stale'; readonly key: string } & Both<readonly NodeId[]>)
  | ({ readonly kind: 'hints' } & Both<readonly NodeId[]>)
  | ({ readonly kind: 'repair'; readonly repair: Repair } & Both<readonly NodeId[]>)
  | ({ readonly kind: 'false-suspicions'; readonly first: Suspicion | undefined } & Both<number>);

/** The figures of traffic that are compared, the most serious first. */
const FIGURES = ['lostWrites', 'failed', 'staleReads', 'unanswered', 'siblings', 'p50Ms'] as const;
/** Other message delays alone change a figure a little. Such a figure is reported only if it is a count, and all there is. */
const MIN_FIGURE_RATIO = 1.2;

/** Returns the differences in outcomes, then in final values, then in mechanisms. `changed` names the settings. */
export function differencesBetween(
  endings: Both<Ending>,
  skipped: readonly Skipped[],
  changed: readonly string[],
): readonly Difference[] {
  const { mine, other } = endings;
  const requests = requestDifferences(endings);
  const keys = [...mine.keys].flatMap(([key, own]) => {
    const end = other.keys.get(key);
    return end === undefined ? [] : { key, mine: own, other: end };
  });
  const ofKeys = (kind: 'replicas' | 'stale') =>
    keys.map((end) => ({ kind, key: end.key, mine: end.mine[kind], other: end.other[kind] }));

  // Traffic keeps changing the keys, and a suspicion depends on the timing of every message.
  const isStill = mine.figures === undefined;
  const mechanisms: readonly (Difference & Both<unknown>)[] = [
    ...(changed.includes('fanout') ? [suspicionCounts(endings)] : []),
    ...ofKeys('replicas'),
    { kind: 'hints', mine: mine.hintsFor, other: other.hintsFor },
    ...(isStill ? ofKeys('stale') : []),
    ...REPAIRS.map(
      (repair) => ({ kind: 'repair', repair, mine: mine.repaired[repair], other: other.repaired[repair] }) as const,
    ),
  ];

  return [
    ...figureDifferences(mine.figures, other.figures),
    ...skipped.map((each) => ({ kind: 'skipped', ...each }) as const),
    ...requests.filter(({ kind }) => kind === 'outcome'),
    ...keys
      .filter((end) => isStill && end.mine.values.signature !== end.other.values.signature)
      .map((end) => ({ kind: 'value', key: end.key, mine: end.mine.values, other: end.other.values }) as const),
    ...mechanisms.filter((each) => !isSame(each.mine, each.other)),
    ...requests.filter(({ kind }) => kind !== 'outcome'),
  ];
}

function suspicionCounts({ mine, other }: Both<Ending>): Difference & Both<number> {
  const [first] = other.falseSuspicions;
  return { kind: 'false-suspicions', mine: mine.falseSuspicions.length, other: other.falseSuspicions.length, first };
}

function requestDifferences(endings: Both<Ending>): readonly RequestDifference[] {
  return [...endings.mine.requests].flatMap(([request, mine]): RequestDifference | [] => {
    const other = endings.other.requests.get(request);
    if (other === undefined) return [];

    const both = { request, mine, other };
    if (outcomeId(mine.result) !== outcomeId(other.result)) return { kind: 'outcome', ...both };
    if (!isSame(mine.hintsFor, other.hintsFor)) return { kind: 'hint', ...both };

    const hasSucceeded = mine.result.kind === 'read' || mine.result.kind === 'written';
    return hasSucceeded && mine.needed !== other.needed ? { kind: 'quorum', ...both } : [];
  });
}

/** The same value can be stale in one ending only, because a write that it misses failed in the other. */
function outcomeId(result: Result): string {
  if (result.kind === 'read') return `read ${result.anomaly} ${result.values.signature}`;
  return result.kind === 'written' ? `written ${result.anomaly}` : result.kind;
}

function figureDifferences(mine: Figures | undefined, other: Figures | undefined): readonly Difference[] {
  if (mine === undefined || other === undefined) return [];

  const metrics = FIGURES.flatMap((name) => METRICS.filter((metric) => metric.name === name));
  const differing = metrics.filter((metric) => {
    const texts = [figureText(metric, mine), figureText(metric, other)];
    return !texts.includes(undefined) && texts[0] !== texts[1];
  });
  const isClear = (metric: Metric) => {
    const values = [comparedValue(metric, mine) ?? 0, comparedValue(metric, other) ?? 0];
    return Math.max(...values) >= MIN_FIGURE_RATIO * Math.min(...values);
  };

  const clear = differing.filter(isClear);
  const reported = clear.length > 0 ? clear : differing.filter(({ of }) => of !== undefined).slice(0, 1);
  return reported.map((metric) => ({ kind: 'figure', metric, mine, other }));
}
