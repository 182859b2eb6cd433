// Replays a request's run with the usual remedies for its diagnosis, without its faults, and with other settings.
import { labTime, type RequestId } from '../../base/ids';
import { runSteps, type Steps } from '../../base/maybe-promise';
import type { Command } from '../../cluster/conductor/commands/command';
import { prepareReplay } from '../../lab/runs/replay-sync';
import { endOfRun, type Run } from '../../lab/runs/run-file';
import type { RequestResult } from '../../trace/why/request-results';
import {
  digestsOf,
  haveSameResponse,
  isImproved,
  keepsDeletedValue,
  persists,
  type ResultPair,
} from '../../trace/why/result-comparison';
import { priceText, resultText } from '../../trace/why/result-text';
import { hasLoad } from '../comparison/comparison';
import { isSame } from '../comparison/designs';
import type { Order } from '../comparison/player';
import { type Change, type Ladder, settingChanges } from './changes';
import { BudgetExceeded, Experimenter, type Replay, type Variation } from './experimenter';
import { faultChanges } from './fault-changes';
import { type Experiment, type Findings, hasHelped, type Recommendation } from './findings';
import type { Question } from './question';
import { mayBeShortened } from './quiet-stretches';
import type { Remedy } from './remedy';
import { remediesFor } from './remedy-table';
import { isSameRule, type Reason, reasonFor } from './rules';

/** The budget is the work of this many replays, within the two bounds. */
const BUDGET_REPLAYS = 28;
const MIN_BUDGET = 2_000_000;
const MAX_BUDGET = 4_000_000;
/** A run is too long if the budget does not cover this many replays. */
const MIN_REPLAYS = 8;

/** Other seeds are tried until the anomaly has recurred this often. A short run can afford more. */
const MIN_RECURRENCES = 2;
const MAX_RECURRENCES = 8;
const RECURRENCES_WORK = 20_000;
const MAX_SEEDS_PER_RECURRENCE = 4;
/** The latest faults are tried before the settings without a rule, and any others after them. */
const FIRST_FAULTS = 8;

/** The usual remedies and the other seeds count for at most this share of the progress. */
const FIRST_SHARE = 0.5;

/** The answer shows a remedy and one alternative. */
const MAX_REMEDIES = 2;

function withoutReplays(question: Question, status: Findings['status']): Findings {
  const first = remediesFor(question).flat().slice(0, 1);
  const remedies = first.map(({ change, ...advice }) =>
    change ? { advice: advice.advice, price: change.price ?? '' } : advice,
  );
  return { status, seeds: { tried: 0, recurred: 0 }, experiments: [], remedies };
}

/** Receives the share of the work that is done, and the findings so far. */
type OnProgress = (done: number, findings: Findings) => void;

/** The result depends only on the question and `maxBudget`, never on the machine. */
export async function findRemedies(
  question: Question,
  onProgress?: OnProgress,
  maxBudget = MAX_BUDGET,
): Promise<Findings> {
  await prepareReplay(question.run.settings);

  // Traffic on other keys is most of a replay's work, and seldom decides what happens to the request.
  const run = withoutOtherTraffic(question);
  if (run !== undefined) {
    const report: OnProgress = (done, found) => onProgress?.(done, { ...found, omitsTraffic: true });
    const found = await runSteps(withinBudget(search({ ...question, run }, report, maxBudget)));
    if (found?.status === 'finished') return { ...found, omitsTraffic: true };
  }

  const findings = await runSteps(withinBudget(search(question, onProgress, maxBudget)));
  return findings ?? withoutReplays(question, 'too-long');
}

/** Undefined if there is none, if the diagnosis blames load, or if a command names a message, whose id would change. */
function withoutOtherTraffic({ run, answer, diagnosis }: Question): Run | undefined {
  const all = run.commands.map(({ command }) => command);
  const others = all.flatMap((each) =>
    each.kind === 'Load' && !answer.key.startsWith(each.plan.prefix) ? each.plan.load : [],
  );
  if (others.length === 0 || diagnosis?.kind === 'overloaded' || all.some(({ kind }) => kind === 'Message'))
    return undefined;

  const isOther = (command: Command) =>
    (command.kind === 'Load' && others.includes(command.plan.load)) ||
    (command.kind === 'StopLoad' && others.includes(command.load));
  return { ...run, commands: run.commands.filter(({ command }) => !isOther(command)), trace: undefined };
}

function* search(question: Question, onProgress: OnProgress | undefined, maxBudget: number): Steps<Findings> {
  // A run that is mostly idle may be long, because it is replayed in full only once.
  const maxWork = maxBudget / MIN_REPLAYS;
  const mayBeIdle = mayBeShortened(question.run) && !hasLoad(question.run);
  const experimenter = new Experimenter(question, mayBeIdle ? maxBudget : maxWork);
  const { order, ...original } = yield* experimenter.original();
  const before = original.results.get(question.request);
  if (before === undefined || !isReproduced(before, question)) return withoutReplays(question, 'not-reproduced');

  let baseline: Replay = original;
  let work = experimenter.spent;
  if (mayBeShortened(order.run)) {
    experimenter.spent = 0;
    experimenter.budget = maxWork;
    experimenter.skipsQuietStretches = true;
    const shortened = yield* experimenter.varied(order, {}, order.run.seed, () => false);
    if (shortened && isSame(summaryOf(shortened), summaryOf(original)))
      [baseline, work] = [shortened, experimenter.spent];
    else experimenter.skipsQuietStretches = false;
  }
  if (work > maxWork) throw new BudgetExceeded();

  experimenter.spent = 0;
  experimenter.budget = Math.min(maxBudget, Math.max(MIN_BUDGET, BUDGET_REPLAYS * work));
  return yield* new Search(question, experimenter, order, baseline, before, work, onProgress).run();
}

const summaryOf = ({ results }: Replay) =>
  [...results].map(([request, result]) => [request, result.outcome, result.anomalies, digestsOf(result)]);

function isReproduced(result: RequestResult, { hasSucceeded, digests, answer }: Question): boolean {
  const { op, outcome, anomalies, response } = result;
  const reported = answer.request?.reported?.reasonData?.code;
  if (reported !== undefined && reported !== response?.reasonData?.code) return false;

  const returned = op === 'get' ? digestsOf(result) : [];
  return anomalies.length > 0 && (outcome === 'ok') === hasSucceeded && isSame(returned, digests.toSorted());
}

function* withinBudget<Result>(steps: Steps<Result>): Steps<Result | undefined> {
  try {
    return yield* steps;
  } catch (thrown) {
    if (thrown instanceof BudgetExceeded) return undefined;
    throw thrown;
  }
}

const contextOf = ({ results }: Replay, request: RequestId) => JSON.stringify(results.get(request)?.response?.context);

class Search {
  /** The other seeds that were tried. Those with which the anomaly recurred come first. */
  private readonly seeds: number[] = [];
  private recurred = 0;
  private hasTriedSeeds = false;
  /** The share of the work that is done. */
  private done = 0;
  private readonly experiments: Experiment[] = [];
  private readonly usual: readonly Remedy[];
  private readonly remedies: Recommendation[] = [];
  /** Only what becomes of a write depends on what happens after its response. */
  private readonly followsFate: boolean;
  /** Later commands cannot affect the anomaly. */
  private readonly decidedAt: number;
  private faultRole: Findings['faultRole'];

  /**
   * `original` is the unchanged replay, whose quiet stretches may be shortened. `before` has the recorded times. `work`
   * is that of one replay.
   */
  constructor(
    private readonly question: Question,
    private readonly experimenter: Experimenter,
    private readonly order: Order,
    private readonly original: Replay,
    private readonly before: RequestResult,
    private readonly work: number,
    private readonly onProgress: OnProgress | undefined,
  ) {
    const [anomaly] = before.anomalies;
    this.usual = remediesFor(question);
    this.followsFate = before.op !== 'get' && anomaly !== 'unsuccessful' && anomaly !== 'siblings';
    this.decidedAt = this.followsFate || before.outcome === 'unanswered' ? endOfRun(order.run) : before.at;
  }

  *run(): Steps<Findings> {
    const { all, each } = faultChanges(this.order.run, this.decidedAt);
    this.report();
    for (const remedy of this.usual) if (this.remedies.length < MAX_REMEDIES) yield* this.tryRemedy(remedy);
    yield* withinBudget(this.trySeeds());

    if (all === undefined) this.faultRole = 'absent';
    else {
      const { verdict } = yield* this.test(all);
      if (verdict === 'same' || verdict === 'different' || verdict === 'lucky') this.faultRole = 'unneeded';
    }

    const faults = each.length > 1 && this.faultRole === undefined ? each.map((change) => [change]) : [];
    const settings = settingChanges(this.question, this.before.anomalies[0] === 'resurrected');
    const likely = settings.filter((ladder) => ladder.some((change) => this.reasonIn(this.original, change)?.section));
    const rest = settings.filter((ladder) => !likely.includes(ladder));
    const ladders = [...likely, ...faults.slice(0, FIRST_FAULTS), ...rest, ...faults.slice(FIRST_FAULTS)];

    const start = this.done;
    for (const [i, ladder] of ladders.entries()) {
      this.report(start + ((1 - start) * i) / ladders.length);
      yield* this.climb(ladder);
    }
    return this.findings('finished');
  }

  /** Until the number of changes is known, each replay counts for the same small share. */
  private report(done = Math.min(FIRST_SHARE, this.done + 1 / BUDGET_REPLAYS)): void {
    const { spent, budget } = this.experimenter;
    this.done = Math.max(this.done, done);
    if (spent < budget) this.onProgress?.(Math.max(this.done, spent / budget), this.findings('running'));
  }

  /** Recommends the first variant that helps, or that cannot be replayed. */
  private *tryRemedy(remedy: Remedy): Steps<void> {
    for (const { change, ...advice } of remedy) {
      const experiment = change && (yield* this.test(change));
      const isFound = experiment === undefined || hasHelped(experiment);
      if (isFound) this.remedies.push({ ...advice, experiment });
      this.report();
      if (isFound) return;
    }
  }

  private findings(status: Findings['status']): Findings {
    const end = endOfRun(this.order.run);
    return {
      status,
      seeds: { tried: this.seeds.length, recurred: this.recurred },
      experiments: [...this.experiments],
      remedies: [...this.remedies],
      usualAdvice: this.usual[0]?.[0]?.advice,
      faultRole: this.faultRole,
      isShortened: this.original.run.commands.some(({ at }, i) => at < (this.order.run.commands[i]?.at ?? 0)),
      endsAt: end < endOfRun(this.question.run) ? end : undefined,
    };
  }

  /** A rule that applies to the original run too does not say why a change helped, and is left out. */
  private reasonIn(replay: Replay, variation?: Variation): Reason | undefined {
    const [anomaly] = this.before.anomalies;
    const under = (run: Replay, change?: Variation) => {
      const result = run.results.get(this.question.request);
      return (
        anomaly && result && reasonFor(anomaly, run, result, this.followsFate ? endOfRun(run.run) : result.at, change)
      );
    };

    const found = under(replay, variation);
    return found?.section && isSameRule(found, under(this.original)) ? undefined : found;
  }

  private pairWith(changed: Replay): ResultPair | undefined {
    const result = changed.results.get(this.question.request);
    return result && { original: this.original, before: this.before, changed, result };
  }

  /** A remedy must also leave the client better off. */
  private persistsIn(replay: Replay, { settings, action }: Variation): boolean {
    const pair = this.pairWith(replay);
    if (pair === undefined) return true;

    // An action leaves the conflict policy as it is, so a write that it lets through competes like any other.
    const isUnblocked = action && this.before.outcome !== 'ok' && pair.result.fate === 'discarded';
    return (settings || action) && !isUnblocked ? !isImproved(pair) : persists(pair);
  }

  /**
   * A program passes only a context's clock, which is logged as coming from the latest response that had it. The replay
   * depends on that guess if an earlier response had the same clock in the original run, and has another one now.
   */
  private dependsOnGuess(replay: Replay): boolean {
    const { original, before } = this;
    if (this.question.namesContexts) return false;

    return this.order.run.commands.some(({ at, command }) => {
      if (at > this.decidedAt || command.kind !== 'Request' || command.request.op === 'get') return false;
      const { request, key, context } = command.request;
      if (key !== before.key || typeof context !== 'object' || !('answer' in context)) return false;

      const sentAt = original.results.get(request)?.sentAt ?? at;
      const sources = [...original.results]
        .filter(([, result]) => result.key === key && result.at <= sentAt && result.response?.context.length)
        .flatMap(([source]) => (contextOf(original, source) === contextOf(original, context.answer) ? source : []));
      return sources.at(-1) === context.answer && new Set(sources.map((source) => contextOf(replay, source))).size > 1;
    });
  }

  /** Returns undefined if the run's commands are impossible with this seed. */
  private *persistsWith(change: Variation, seed: number): Steps<boolean | undefined> {
    const replay = yield* this.experimenter.varied(this.order, change, seed, () => !this.followsFate);
    return replay && this.persistsIn(replay, change);
  }

  /** A remedy with a rule needs no other seeds, so they are tried only when they are first needed. */
  private *trySeeds(): Steps<void> {
    if (this.hasTriedSeeds) return;
    this.hasTriedSeeds = true;

    const wanted = Math.max(MIN_RECURRENCES, Math.min(MAX_RECURRENCES, Math.floor(RECURRENCES_WORK / this.work)));
    for (let i = 1; i <= wanted * MAX_SEEDS_PER_RECURRENCE && this.recurred < wanted; i++) {
      const seed = this.question.run.seed + i;
      const recurs = yield* this.persistsWith({}, seed);
      if (recurs) this.seeds.splice(this.recurred++, 0, seed);
      else if (recurs === false) this.seeds.push(seed);
      this.report();
    }
  }

  /** After a step that has helped, only one with a rule is worth its higher price. */
  private *climb(ladder: Ladder): Steps<void> {
    let isHelped = false;
    for (const change of ladder) {
      if (isHelped && !this.reasonIn(this.original, change)?.section) continue;

      const experiment = yield* this.test(change);
      if (experiment.verdict === 'prevents') return;
      isHelped ||= hasHelped(experiment);
    }
  }

  private *test(change: Change): Steps<Experiment> {
    const known = this.experiments.find((each) => each.change === change.name);
    if (known) return known;

    const outcome = (yield* withinBudget(this.outcomeOf(change))) ?? { verdict: 'untried' };
    const blank = { reason: '', result: '', isTradeOff: false, price: '', isUsualPrice: false };
    const { name, fault, plural, isEveryFault } = change;
    const experiment = { change: name, fault, plural, isEveryFault, ...blank, ...outcome };
    this.experiments.push(experiment);
    return experiment;
  }

  private *outcomeOf(change: Change): Steps<Partial<Experiment> & Pick<Experiment, 'verdict'>> {
    const { question, before } = this;
    const isFault = change.fault !== undefined;

    // Only a setting that helps has to be replayed to the end, for its price.
    const isEnough = (soFar: Replay) => !this.followsFate && (isFault || this.persistsIn(soFar, change));
    const replay = yield* this.experimenter.varied(this.order, change, question.run.seed, isEnough);
    const pair = replay && this.pairWith(replay);
    if (replay === undefined || pair === undefined) return { verdict: 'impossible' };
    if (this.dependsOnGuess(replay)) return { verdict: 'ambiguous' };
    if (change.goal && !(replay.situation && change.goal(replay.situation, pair))) return { verdict: 'unachieved' };

    const { result } = pair;
    const shown = this.firstDifference(replay, result);
    const run = { ...replay.run, name: `Experiment: ${change.name}`, shown };
    const found = isFault || change.action ? undefined : this.reasonIn(replay);
    const reason = found?.section || change.isQuorum ? found : undefined;
    const price = isFault ? '' : priceText(pair);
    const isTradeOff = before.outcome === 'ok' ? result.outcome !== 'ok' : result.anomalies.includes('stale');
    const described = { run, price, isTradeOff, result: resultText(pair) };

    if (this.persistsIn(replay, change)) {
      if (keepsDeletedValue(pair) && result.anomalies[0] === 'siblings')
        return { ...described, verdict: 'different', reason: 'with siblings, a delete needs the context of a read' };
      if (!haveSameResponse(result, before)) return { ...described, verdict: 'different' };
      return { verdict: 'same', run, ...(before.anomalies[0] === 'resurrected' && reason) };
    }

    const doubt = reason?.section ? undefined : yield* this.doubtAbout(change);
    if (doubt !== undefined) return { verdict: doubt, run };
    if (isFault) return { ...described, verdict: 'cause' };

    return {
      ...described,
      ...reason,
      verdict: reason?.section ? 'prevents' : 'helped',
      price: price || (change.price ?? ''),
      isUsualPrice: price === '',
    };
  }

  /** Returns where to open a replay: at its first difference from the original, or the start of the request with that. */
  private firstDifference({ history, results }: Replay, result: RequestResult) {
    const { key } = result;
    const index = this.original.history.findIndex(({ what }, i) => what !== history[i]?.what);
    const times = [this.original.history[index], history[index]].flatMap((event) => event?.at ?? []);
    const at = Math.min(...times, ...(this.followsFate && times.length > 0 ? [] : [result.sentAt]));

    const during = [...results.values()].findLast((each) => each.key === key && each.sentAt <= at && at <= each.at);
    return { at: labTime(Math.max(0, (during?.sentAt ?? at) - 1)), key, ...(during && { request: during.request }) };
  }

  /** Any change shifts the message delays, so it would seem to help against an outcome that is rare anyway. */
  private *doubtAbout(change: Change): Steps<'lucky' | 'unproven' | undefined> {
    yield* this.trySeeds();
    if (this.recurred < Math.min(MIN_RECURRENCES, this.seeds.length)) return 'unproven';
    for (const seed of this.seeds) if (yield* this.persistsWith(change, seed)) return 'lucky';
    return undefined;
  }
}
