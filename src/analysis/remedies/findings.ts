// The results of the experiments, and their wording for the terminal and the page.
import { groupBy } from '../../base/collections';
import type { LabTime } from '../../base/ids';
import { joinWithAnd } from '../../base/text/format-list';
import type { Run } from '../../lab/runs/run-file';
import { nodesText } from '../../trace/story/statements/wording';
import { countText, momentText } from '../../trace/text/units';
import type { Answer } from '../../trace/why/answer';
import { type DiagnosisKind, diagnose } from '../../trace/why/diagnosis';
import { badlyLinkedNode } from '../../trace/why/obstacles';
import type { Change } from './changes';
import { USE_COMPARE } from './question';
import type { Advice } from './remedy';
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
  unachieved: 'Not replayed, because the replay did not achieve this',
  impossible: 'Not tried, because another command would be impossible',
  untried: 'Not tried within the budget',
};

export interface Experiment extends Reason, Pick<Change, 'plural' | 'isEveryFault'> {
  readonly change: string;
  /** What it leaves out, such as "the partition". Undefined for any other change. */
  readonly fault: string | undefined;
  /** `prevents`: the change helped, and its rule applies. */
  readonly verdict: keyof typeof VERDICTS;
  /** What the request then does. Empty unless the change helped or gave another result. */
  readonly result: string;
  /** Whether the request then fails instead of returning a wrong value, or the reverse. */
  readonly isTradeOff: boolean;
  /** What else got worse in that run or, if nothing did, what the change usually costs. */
  readonly price: string;
  readonly isUsualPrice: boolean;
  /** The run that was tested, which opens where it first differs from the original. */
  readonly run?: Run;
}

/** A usual remedy that helped in `experiment`, or that was not replayed. */
export interface Recommendation extends Advice {
  readonly experiment?: Experiment | undefined;
}

export interface Findings {
  readonly status: 'running' | 'finished' | 'too-long' | 'not-reproduced';
  /** The other seeds that were tried without a change, and how many of them had the anomaly too. */
  readonly seeds: { readonly tried: number; readonly recurred: number };
  /** Of those that leave out faults, the first leaves out all. */
  readonly experiments: readonly Experiment[];
  /** In the order of the table of remedies. */
  readonly remedies: readonly Recommendation[];
  /** The table's first remedy, whether or not it helped. */
  readonly usualAdvice?: string | undefined;
  /** Set if the run has no fault, or the anomaly also happens without any. */
  readonly faultRole?: 'absent' | 'unneeded' | undefined;
  /** Whether the replays skipped quiet stretches. */
  readonly isShortened?: boolean;
  /** Whether the replays left out generated traffic on other keys. */
  readonly omitsTraffic?: boolean;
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
  readonly rule?: Reason | undefined;
  readonly note?: string | undefined;
  readonly experiment?: Experiment | undefined;
  readonly canResolve?: boolean | undefined;
}

export interface FindingsText extends RemedyText {
  /** The faults without which it does not happen. It may be empty. */
  readonly faults: string;
  /** The next usual remedy, as a sentence. It may be empty. */
  readonly alternative: string;
  /** All experiments but the remedy's. */
  readonly groups: readonly Group[];
  /** About the search. */
  readonly notes: readonly string[];
}

const sentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;

export function findingsText(findings: Findings, answer: Answer): FindingsText {
  const op = answer.request?.op ?? 'request';
  const remedy = remedyText(findings, op);
  const others = findings.experiments.filter((each) => each !== remedy.experiment);
  const groups = Object.entries(VERDICTS).flatMap(([verdict, title]) => {
    const own = others.filter((each) => each.verdict === verdict);
    return [...groupBy(own, ({ result }) => result)].map(([result, alike]) => ({
      title: result ? `${title} (the ${op} ${result})` : title,
      lines: [...groupBy(alike, ({ reason, price }) => reason + price).values()],
    }));
  });

  const faults = faultsText(findings, answer);
  const [, next] = findings.remedies;
  const alternative = next && !remedy.note?.includes(next.advice) ? alternativeText(next, op) : '';
  return { faults, alternative, ...remedy, groups, notes: notesOf(findings) };
}

function alternativeText({ advice, experiment }: Recommendation, op: string): string {
  if (experiment === undefined) return sentence(`${advice} (not replayed)`);
  return sentence(experiment.isTradeOff ? `${advice} (the ${op} ${experiment.result})` : advice);
}

const isComplete = ({ status, experiments }: Findings): boolean =>
  status === 'finished' && experiments.every(({ verdict }) => verdict !== 'untried');

/** These diagnoses name a fault, which is not repeated if it is the only cause. */
const NAMING_A_FAULT: readonly (DiagnosisKind | undefined)[] = ['partition', 'entry-down', 'wrong-clock', 'copy-lost'];
/** These lie in the settings or the clients. */
const EXPOSED_BY_A_FAULT: readonly (DiagnosisKind | undefined)[] = [
  'small-quorums',
  'local-quorums',
  'fallback-counted',
  'no-context',
  'concurrent-writes',
  'plain-clocks',
  'truncated-clock',
  'early-purge',
  'merge-kept-removal',
];

function faultsText({ experiments, status }: Findings, answer: Answer): string {
  // These diagnoses name every lost disk or bad link. The replays would name only those that the request happens to need.
  const kind = diagnose(answer)?.kind;
  const isAboutLinks = kind === 'slow-replicas' || kind === 'lost-messages';
  if (kind === 'all-copies-lost' || (isAboutLinks && badlyLinkedNode(answer))) return '';

  const [all, ...each] = experiments.filter(({ fault }) => fault !== undefined);
  const causes = (each.length > 0 ? each : [all ?? []].flat()).filter((one) => hasHelped(one) && !one.isEveryFault);
  const isNamed = NAMING_A_FAULT.includes(kind);
  if (causes.length > 0)
    return isNamed && faultNames(causes).length === 1
      ? ''
      : `This was ${EXPOSED_BY_A_FAULT.includes(kind) ? 'exposed' : 'caused'} by ${listed(faultNames(causes))}.`;

  // Each fault is enough without the others.
  const isShared = all?.verdict === 'cause' && each.length > 0 && status === 'finished' && !isNamed;
  return isShared ? `It followed ${listed(faultNames(each))}.` : '';
}

/** `faults` has the latest first. Those of one kind get one name. */
function faultNames(faults: readonly Experiment[]): readonly string[] {
  const kinds = groupBy(faults.toReversed(), ({ plural, fault = '' }) => plural?.name ?? fault);
  return [...kinds].map(([name, alike]) => {
    const nodes = new Set(alike.flatMap(({ plural }) => plural?.nodes ?? []));
    return alike.length > 1 ? `the ${name} ${nodesText([...nodes].sort())}` : (alike[0]?.fault ?? '');
  });
}

function listed(names: readonly string[]): string {
  const more = names.length - MAX_LISTED_CAUSES;
  return joinWithAnd([...names.slice(0, MAX_LISTED_CAUSES), ...(more > 0 ? [`${more} more`] : [])]);
}

function recommendationText(recommendation: Recommendation, op: string): RemedyText {
  const { advice, note, followUp, price, experiment, canResolve } = recommendation;
  const common = {
    remedy: sentence(advice),
    note: [note, followUp].join(' ').trim() || undefined,
    experiment,
    canResolve,
  };
  if (experiment === undefined)
    return { ...common, replayed: 'This was not replayed.', price: price ? sentence(price) : '' };

  return {
    ...common,
    replayed: `In the replay, the ${op} ${experiment.result}.`,
    price: sentence(experiment.price || 'nothing got worse in the replay'),
    rule: note ? undefined : experiment,
  };
}

function remedyText(findings: Findings, op: string): RemedyText {
  const { status, remedies, experiments, usualAdvice } = findings;
  if (remedies[0]) return recommendationText(remedies[0], op);

  if (status === 'running') return { remedy: '', price: '' };

  const note = usualAdvice && `The usual remedy, to ${usualAdvice}, was not shown to help.`;
  const others = experiments.filter((each) => each.fault === undefined && hasHelped(each));
  const experiment = others.find(({ isTradeOff }) => !isTradeOff) ?? others[0];
  if (experiment) return recommendationText({ advice: experiment.change, experiment, ...(note && { note }) }, op);

  const remedy = isComplete(findings)
    ? 'No single change that was tried helps.'
    : 'None so far: the search is unfinished.';
  return { remedy, note, price: '' };
}

function notesOf(findings: Findings): readonly string[] {
  const { status, seeds, experiments, isShortened, omitsTraffic, endsAt, faultRole } = findings;
  if (status === 'too-long') return [`No change was tried, because this run is too long. ${USE_COMPARE}`];
  if (status === 'not-reproduced')
    return [
      `No change was tried, because the request ends differently in a replay, which has no page reloads or storage errors. ${USE_COMPARE}`,
    ];

  const untried = experiments.filter(({ verdict }) => verdict === 'untried').length;
  const notes = [
    faultRole === 'unneeded' && 'It also happens in a replay without any fault.',
    seeds.recurred < seeds.tried &&
      `This outcome depends on message delays: it recurred with ${seeds.recurred} of ${countText(seeds.tried, 'other seed')}.`,
    seeds.tried === 0 &&
      status === 'finished' &&
      'No other seed could be tried, so these results may depend on message delays.',
    isShortened && 'The replays skip the stretches in which nothing could happen, so their times are earlier.',
    omitsTraffic && `The replays and their prices leave out the traffic on other keys. ${USE_COMPARE}`,
    endsAt !== undefined && `The replays end at ${momentText(endsAt)}, so the prices leave out later requests.`,
    untried > 0 && `The budget ran out with ${countText(untried, 'change')} left to try. ${USE_COMPARE}`,
  ];
  return notes.filter((note) => typeof note === 'string');
}

export const reasonText = ({ reason, section }: Reason): string =>
  reason && sentence(section ? reason : `not enough in general: ${reason}`);

export const priceLabelOf = ({ price, isUsualPrice }: Experiment): string =>
  price && `${isUsualPrice ? 'Usual price' : 'Price in this run'}: ${price}.`;
