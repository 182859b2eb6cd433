// The results of the experiments, and their wording for the terminal and the page.
import { groupBy } from '../../base/collections';
import type { LabTime } from '../../base/ids';
import { joinWithAnd } from '../../base/text/format-list';
import type { Run } from '../../lab/runs/run-file';
import { countText, momentText } from '../../trace/text/units';
import type { RequestSummary } from '../../trace/why/answer';
import type { RequestResult } from '../../trace/why/request-results';
import { USE_COMPARE } from './question';
import type { Reason } from './rules';

const VERDICTS = {
  prevents: 'What prevents it',
  helped: 'What helped in the replay',
  cause: 'Without the cause',
  different: 'Another result, but no better',
  same: 'No difference alone',
  lucky: 'Helped only with some message delays',
  unproven: 'Helped, but possibly by luck',
  ambiguous: 'Not judged, because the run does not say which response supplied a context',
  impossible: 'Not tried, because another command would be impossible',
  untried: 'Not tried within the budget',
};

export interface Experiment extends Reason {
  readonly change: string;
  /** What it leaves out, such as "the partition". Undefined for a change of settings. */
  readonly fault: string | undefined;
  /** `prevents`: the change helped, and its rule applies. */
  readonly verdict: keyof typeof VERDICTS;
  /** What the request then does. Empty unless the change helped or gave another result. */
  readonly result: string;
  /** Whether the request then fails instead of returning a wrong value, or the reverse. */
  readonly isTradeOff: boolean;
  /** Remedies are ordered by the first of these numbers that differs, the lowest first. */
  readonly rank: readonly number[];
  /** What else got worse in that run or, if nothing did, what the change usually costs. */
  readonly price: string;
  readonly isUsualPrice: boolean;
  /** The run that was tested, which opens at the start of the request. */
  readonly run?: Run;
}

export interface Findings {
  readonly status: 'running' | 'finished' | 'too-long' | 'not-reproduced';
  /** The other seeds that were tried without a change, and how many of them had the anomaly too. */
  readonly seeds: { readonly tried: number; readonly recurred: number };
  /** If the run has faults, the first leaves out all of them. */
  readonly experiments: readonly Experiment[];
  /** What was wrong with the request. */
  readonly before?: Pick<RequestResult, 'anomalies' | 'isUnreachable'>;
  /** Set if the run has no fault, or the anomaly also happens without any. */
  readonly faultRole?: 'absent' | 'unneeded' | undefined;
  /** Whether the replays skipped quiet stretches. */
  readonly isShortened?: boolean;
  /** Set if the replays end before the run does. */
  readonly endsAt?: LabTime | undefined;
}

export const hasHelped = ({ verdict }: Experiment): boolean => ['cause', 'prevents', 'helped'].includes(verdict);

const MAX_LISTED_CAUSES = 3;

/** The changes with one verdict and result. Those of a line also have the same reason and price. */
export interface Group {
  readonly title: string;
  readonly lines: readonly (readonly Experiment[])[];
}

interface RemedyText {
  readonly remedy: string;
  readonly price: string;
  /** What the client got in the replay. */
  readonly replayed?: string;
  readonly rule?: Reason;
  /** The experiment to watch, or `resolve` for siblings. */
  readonly action?: Experiment | 'resolve';
}

export interface FindingsText extends RemedyText {
  readonly cause: string;
  /** All experiments but the remedy's. */
  readonly groups: readonly Group[];
  /** About the search. */
  readonly notes: readonly string[];
}

const sentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;

export function findingsText(findings: Findings, request: RequestSummary): FindingsText {
  const remedy = remedyText(findings, request);
  const others = findings.experiments.filter((each) => each !== remedy.action);
  const groups = Object.entries(VERDICTS).flatMap(([verdict, title]) => {
    const own = others.filter((each) => each.verdict === verdict);
    return [...groupBy(own, ({ result }) => result)].map(([result, alike]) => ({
      title: result ? `${title} (the ${request.op} ${result})` : title,
      lines: [...groupBy(alike, ({ reason, price }) => reason + price).values()],
    }));
  });
  return { cause: causeText(findings), ...remedy, groups, notes: notesOf(findings) };
}

const isComplete = ({ status, experiments }: Findings): boolean =>
  status === 'finished' && experiments.every(({ verdict }) => verdict !== 'untried');

function causeText(findings: Findings): string {
  if (findings.faultRole === 'absent') return 'No fault was injected.';
  if (findings.faultRole === 'unneeded') return 'No fault is needed for this.';

  const [all, ...each] = findings.experiments.filter(({ fault }) => fault !== undefined);
  const listed = (faults: readonly Experiment[]) =>
    faults.length > MAX_LISTED_CAUSES
      ? `${faults.length} faults`
      : joinWithAnd(faults.map(({ fault = '' }) => fault).reverse());
  const causes = each.filter(hasHelped);
  if (causes.length > 0) return sentence(`${causes.length > 1 ? 'several together: ' : ''}${listed(causes)}`);

  const isEachCleared =
    each.length > 0 && each.every(({ verdict }) => ['same', 'different', 'lucky'].includes(verdict));
  if (all?.verdict === 'cause' && isEachCleared && isComplete(findings))
    return 'Several faults; removing just one does not help.';
  if (all?.verdict === 'cause') return sentence(all.fault ?? '');
  return isComplete(findings) ? 'The replays do not show whether a fault is to blame.' : 'Not found so far.';
}

const DELETE_AGAIN = 'Read the siblings, and delete again or write back with the read’s context.';
const RESOLVE: RemedyText = {
  remedy: 'Read the siblings, merge them, and write back with the read’s context.',
  price: 'The application must decide what to keep.',
  rule: {
    reason: 'the store keeps siblings by design. That write replaces them, as long as no other is concurrent',
    section: 'rule-9-put-and-its-context',
  },
  action: 'resolve',
};

function remedyText(findings: Findings, { op, outcome, hasSiblings, missed, undeleted }: RequestSummary): RemedyText {
  const { experiments, before } = findings;
  const changes = experiments.filter(({ fault }) => fault === undefined);
  const remedies = changes.filter(hasHelped);
  const [best] = remedies.sort((a, b) => a.rank.map((own, i) => own - (b.rank[i] ?? 0)).find(Boolean) ?? 0);

  // A rule applies only to false siblings, which a setting should remove.
  const isAboutSiblings = before ? before.anomalies[0] === 'siblings' : hasSiblings && !missed;
  if (isAboutSiblings && best?.verdict !== 'prevents')
    return undeleted.length > 0 ? { ...RESOLVE, remedy: DELETE_AGAIN } : RESOLVE;

  const isDilemma =
    isComplete(findings) && changes.some((each) => each.isTradeOff) && remedies.every((each) => each.isTradeOff);
  const answer = before?.isUnreachable ? 'a wrong answer' : 'a stale answer';
  const dilemma =
    isDilemma && (missed || outcome !== 'ok') ? `The only choice found is between ${answer} and none.` : '';
  if (best !== undefined) {
    const unfinished = isComplete(findings) ? '' : ' The search is unfinished.';
    return {
      remedy: sentence(best.change) + unfinished,
      replayed: `In the replay, the ${op} ${best.result}.`,
      price: `${sentence(best.price || 'nothing got worse in the replay')} ${dilemma}`.trim(),
      rule: best,
      action: best,
    };
  }

  if (!isComplete(findings)) return { remedy: 'None so far: the search is unfinished.', price: '' };
  const why = before?.isUnreachable
    ? 'no setting can read the value while all its replicas are down or paused'
    : 'no change that was tried is shown to help';
  return { remedy: `None: ${why}.`, price: dilemma };
}

function notesOf({ status, seeds, experiments, isShortened, endsAt }: Findings): readonly string[] {
  if (status === 'too-long') return [`No change was tried, because this run is too long. ${USE_COMPARE}`];
  if (status === 'not-reproduced')
    return [
      `No change was tried, because the request ends differently in a replay, which has no page reloads or storage errors. ${USE_COMPARE}`,
    ];

  const untried = experiments.filter(({ verdict }) => verdict === 'untried').length;
  const notes = [
    seeds.recurred < seeds.tried &&
      `This outcome depends on message delays: it recurred with ${seeds.recurred} of ${countText(seeds.tried, 'other seed')}.`,
    seeds.tried === 0 && 'No other seed could be tried, so these results may depend on message delays.',
    isShortened && 'The replays skip the stretches in which nothing could happen, so their times are earlier.',
    endsAt !== undefined && `The replays end at ${momentText(endsAt)}, so the prices leave out later requests.`,
    untried > 0 && `The budget ran out with ${countText(untried, 'change')} left to try. ${USE_COMPARE}`,
  ];
  return notes.filter((note) => typeof note === 'string');
}

export const reasonText = ({ reason, section }: Reason): string =>
  reason && sentence(section ? reason : `not enough in general: ${reason}`);

export const priceLabelOf = ({ price, isUsualPrice }: Experiment): string =>
  price && `${isUsualPrice ? 'Usual price' : 'Price in this run'}: ${price}.`;
