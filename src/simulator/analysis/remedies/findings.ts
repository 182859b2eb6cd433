// The results of the experiments, and their wording for the terminal and the page.
import { groupBy } from '#base/collections.ts';
import type { LabTime } from '#base/ids.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import type { Run } from '../../lab/runs/run-file';
import { nodesText } from '../../trace/story/statements/wording';
import { countText, momentText } from '../../trace/text/units';
import type { Answer } from '../../trace/why/answer';
import { type DiagnosisKind, diagnose } from '../../trace/why/diagnosis';
import { badlyLinkedNode } from '../../trace/why/obstacles';
import type { Design } from '../comparison/comparison';
import type { Change } from './changes';
import type { Advice, Rule } from './remedy';

export interface Experiment extends Pick<Change, 'plural' | 'isEveryFault'> {
  readonly change: string;
  /** What it leaves out, such as "the partition". Undefined for any other change. */
  readonly fault: string | undefined;
  /**
   * `cause` is for a fault without which the anomaly is gone, and `helped` for a remedy. `not-judged`: the replay shows
   * nothing, as when a command is impossible or an action misses its goal. `untried`: the budget ran out.
   */
  readonly verdict: 'cause' | 'helped' | 'no-help' | 'not-judged' | 'untried';
  /** The number of other seeds with which the anomaly persisted despite the change. Undefined if none was tried. */
  readonly relapses?: number | undefined;
  /** What the request then does. Empty unless the change helped. */
  readonly result: string;
  /** Whether the request then fails instead of returning a wrong value, or the reverse. */
  readonly isTradeOff: boolean;
  /** What else got worse in that run or, if nothing did, what the change usually costs. */
  readonly price: string;
  readonly isUsualPrice: boolean;
  /** The run in which a remedy helped, which opens where it first differs from the original. */
  readonly run?: Run;
}

/** A usual remedy that helped in `experiment`, or that was not replayed. */
export interface Recommendation extends Advice {
  readonly experiment?: Experiment | undefined;
  readonly design?: Design | undefined;
}

const NOT_REPLAYED = {
  generated: 'generated traffic sends other requests in a changed run',
  'too-long': 'this run is too long',
  'not-reproduced': 'the request ends differently in a replay, which has no page reloads or storage errors',
};

export interface Findings {
  readonly status: 'running' | 'finished' | keyof typeof NOT_REPLAYED;
  /** The other seeds that were tried without a change, and how many of them had the anomaly too. */
  readonly seeds: { readonly tried: number; readonly recurred: number };
  /** Of those that leave out faults, the first leaves out all. */
  readonly experiments: readonly Experiment[];
  /** In the order of the table of remedies. */
  readonly remedies: readonly Recommendation[];
  /** Whether the anomaly also happens without any of the run's faults. */
  readonly needsNoFault?: boolean;
  /** Whether the replays skipped quiet stretches. */
  readonly isShortened?: boolean;
  /** Whether the replays left out generated traffic on other keys. */
  readonly omitsTraffic?: boolean;
  /** Set if the replays end before the run does. */
  readonly endsAt?: LabTime | undefined;
}

const MAX_LISTED_CAUSES = 3;

interface RemedyText {
  readonly remedy: string;
  readonly price: string;
  /** What the client got in the replay. */
  readonly replayed?: string;
  readonly rule?: Rule | undefined;
  readonly note?: string | undefined;
  readonly experiment?: Experiment | undefined;
  readonly canResolve?: boolean | undefined;
}

export interface FindingsText extends RemedyText {
  /** The faults without which it does not happen. It may be empty. */
  readonly faults: string;
  /** The next usual remedy, as a sentence. It may be empty. */
  readonly alternative: string;
  /** The remedy as a design for Compare. Undefined unless it is a setting or a quorum. */
  readonly design: Design | undefined;
  /** About the replays. */
  readonly notes: readonly string[];
}

export const sentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;

export function findingsText(findings: Findings, answer: Answer): FindingsText {
  const op = answer.request?.op ?? 'request';
  const [first, next] = findings.remedies;
  const remedy = first ? recommendationText(first, findings, op) : noRemedyText(findings);

  return {
    ...remedy,
    faults: faultsText(findings, answer),
    alternative: next && !remedy.note?.includes(next.advice) ? alternativeText(next, findings, op) : '',
    design: first?.design,
    notes: notesOf(findings),
  };
}

function alternativeText({ advice, experiment }: Recommendation, findings: Findings, op: string): string {
  if (experiment === undefined) return sentence(`${advice} (not replayed)`);

  const limits = [
    experiment.isTradeOff && `the ${op} ${experiment.result}`,
    experiment.relapses && 'it helped only with some message delays',
    isTooRare(findings) && 'it helped, but possibly by luck',
  ].filter(Boolean);
  return sentence(limits.length > 0 ? `${advice} (${limits.join('; ')})` : advice);
}

/** These diagnoses name a fault, which is not repeated if it is the only cause. */
const NAMING_A_FAULT: readonly (DiagnosisKind | undefined)[] = [
  'partition',
  'one-way-cut',
  'coordinator-paused',
  'entry-down',
  'wrong-clock',
  'copy-lost',
];
/** These lie in the settings or the clients. */
const EXPOSED_BY_A_FAULT: readonly (DiagnosisKind | undefined)[] = [
  'small-quorums',
  'local-quorums',
  'fallback-counted',
  'no-context',
  'stale-context',
  'former-member',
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
  const causes = (each.length > 0 ? each : [all ?? []].flat()).filter(
    (one) => one.verdict === 'cause' && !one.isEveryFault,
  );
  const isNamed = NAMING_A_FAULT.includes(kind);
  if (causes.length > 0)
    return isNamed && faultNames(causes).length === 1
      ? ''
      : `This was ${EXPOSED_BY_A_FAULT.includes(kind) ? 'exposed' : 'caused'} by ${listed(faultNames(causes))}.`;

  // Each fault is enough without the others.
  const noneIsNeeded = each.length > 0 && each.every(({ verdict }) => verdict === 'no-help');
  const isShared = all?.verdict === 'cause' && noneIsNeeded && status === 'finished' && !isNamed;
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

function recommendationText(recommendation: Recommendation, findings: Findings, op: string): RemedyText {
  const { advice, rule, note, followUp, price, experiment, canResolve } = recommendation;
  const common = {
    remedy: sentence(advice),
    rule: note ? undefined : rule,
    note: [note, followUp].join(' ').trim() || undefined,
    experiment,
    canResolve,
  };
  if (experiment === undefined)
    return { ...common, replayed: 'This was not replayed.', price: price ? sentence(price) : '' };

  return {
    ...common,
    replayed: `In the replay, the ${op} ${experiment.result}.${doubtText(experiment, findings)}`,
    price: sentence(experiment.price || 'nothing got worse in the replay'),
  };
}

/** Whether the anomaly recurred with no other seed, so that any change may seem to help. */
const isTooRare = ({ seeds, status }: Findings): boolean =>
  status === 'finished' && seeds.tried > 0 && seeds.recurred === 0;

function doubtText({ relapses }: Experiment, findings: Findings): string {
  const { recurred } = findings.seeds;
  if (relapses)
    return ` With other message delays, it did not help in ${relapses} of ${countText(recurred, 'replay')}.`;
  return isTooRare(findings) ? ' It helped in this replay, but possibly by luck.' : '';
}

const UNHELPFUL = {
  'no-help': 'Did not help in a replay',
  'not-judged': 'Inconclusive in a replay',
  untried: 'Not tried within the budget',
};

/** Returns a sentence for each reason why usual remedies are not recommended. */
export const unhelpfulRemedies = ({ experiments }: Findings): readonly string[] =>
  Object.entries(UNHELPFUL).flatMap(([verdict, title]) => {
    const own = experiments.filter((each) => each.fault === undefined && each.verdict === verdict);
    return own.length > 0 ? `${title}: ${own.map(({ change }) => change).join('; ')}.` : [];
  });

function noRemedyText(findings: Findings): RemedyText {
  if (findings.status === 'running') return { remedy: '', price: '' };

  const tried = unhelpfulRemedies(findings);
  if (tried.length === 0) return { remedy: 'Why? has no usual remedy for this.', price: '' };
  return { remedy: 'None of the usual remedies was shown to help.', note: tried.join(' '), price: '' };
}

function notesOf(findings: Findings): readonly string[] {
  const { status, seeds, experiments, isShortened, omitsTraffic, endsAt, needsNoFault } = findings;
  if (status !== 'running' && status !== 'finished') return [`Nothing was replayed, because ${NOT_REPLAYED[status]}.`];

  const untried = experiments.filter(({ verdict }) => verdict === 'untried').length;
  const isWithOtherSeed = experiments.find(({ fault }) => fault !== undefined)?.verdict !== 'no-help';
  const notes = [
    needsNoFault &&
      `It also happens in a replay without any fault${isWithOtherSeed ? ', with other message delays' : ''}.`,
    seeds.recurred < seeds.tried &&
      `This outcome depends on message delays: it recurred with ${seeds.recurred} of ${countText(seeds.tried, 'other seed')}.`,
    seeds.tried === 0 &&
      status === 'finished' &&
      'No other seed could be tried, so these results may depend on message delays.',
    isShortened && 'The replays skip the stretches in which nothing could happen, so their times are earlier.',
    omitsTraffic && 'The replays and their prices leave out the traffic on other keys.',
    endsAt !== undefined && `The replays end at ${momentText(endsAt)}, so the prices leave out later requests.`,
    untried > 0 && `The budget ran out with ${countText(untried, 'change')} left to try.`,
  ];
  return notes.filter((note) => typeof note === 'string');
}
