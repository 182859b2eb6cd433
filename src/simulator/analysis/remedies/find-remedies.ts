// Replays a request's run with the usual remedies for its diagnosis, and without its faults.
import { labTime, type RequestId } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import { runSteps, type Steps } from '#base/maybe-promise.ts';
import type { Command } from '../../cluster/conductor/commands/command';
import { prepareReplay } from '../../lab/runs/replay-sync';
import { endOfRun, type Run } from '../../lab/runs/run-file';
import type { RequestResult } from '../../trace/why/request-results';
import { digestsOf, isImproved, persists, type ResultPair } from '../../trace/why/result-comparison';
import { priceText, resultText } from '../../trace/why/result-text';
import { hasLoad } from '../comparison/comparison';
import { isSame } from '../comparison/designs';
import type { Order } from '../comparison/player';
import { keepOnlyKey } from './actions';
import type { Change } from './changes';
import { BudgetExceeded, Experimenter, type Replay, type Variation } from './experimenter';
import { faultChanges } from './fault-changes';
import type { Experiment, Findings, Recommendation } from './findings';
import type { Question } from './question';
import { mayBeShortened } from './quiet-stretches';
import type { Remedy } from './remedy';
import { remediesFor } from './remedy-table';

/** The budget is the work of this many replays, within the two bounds. */
const BUDGET_REPLAYS = 28;
const MIN_BUDGET = 2_000_000;
const MAX_BUDGET = 4_000_000;
/** A run is too long if the budget does not cover this many replays. */
const MIN_REPLAYS = 8;

/** This many other seeds are tried: the larger number if a replay takes at most `SHORT_WORK`. */
const MIN_SEEDS = 2;
const MAX_SEEDS = 6;
const SHORT_WORK = 5000;
/** A fault is named as a cause only if the anomaly recurs with this many of them, or with all. */
const MIN_RECURRENCES = 4;

/** The answer shows a remedy and one alternative. */
const MAX_REMEDIES = 2;

/** Recommends the mildest variants. Their notes are left out, because those may be about a replay. */
function withoutReplays(question: Question, status: Findings['status']): Findings {
  const variants = remediesFor(question).flatMap((remedy) => remedy.slice(0, 1));
  const remedies = variants.slice(0, MAX_REMEDIES).map(({ change, note: _, ...advice }) => ({
    ...advice,
    price: change?.price ?? advice.price ?? '',
    design: change?.design,
  }));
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
  if (isLoadRequest(question.request)) return withoutReplays(question, 'generated');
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

const isConflict = ({ response }: RequestResult): boolean => response?.reasonData?.code === 'conflict';

class Search {
  /** The other seeds with which the anomaly recurred, and the number that were tried. */
  private readonly recurrences: number[] = [];
  private seedsTried = 0;
  /** The replays that have been made, and about how many are needed. */
  private replays = 0;
  private expectedReplays = 1;
  private readonly experiments = new Map<Change, Experiment>();
  private readonly remedies: Remedy[number][] = [];
  /** Only what becomes of a write depends on what happens after its response. */
  private readonly followsFate: boolean;
  /** Later commands cannot affect the anomaly. */
  private readonly decidedAt: number;
  private needsNoFault = false;
  /** The run in which faults and other seeds are tested. Those need no price, so it may lack other keys' requests. */
  private probe: Order;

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
    this.probe = order;
    this.followsFate = before.op !== 'get' && anomaly !== 'unsuccessful' && anomaly !== 'siblings';
    this.decidedAt = this.followsFate || before.outcome === 'unanswered' ? endOfRun(order.run) : before.at;
  }

  *run(): Steps<Findings> {
    const isShort = this.work <= SHORT_WORK;
    const seeds = isShort ? MAX_SEEDS : MIN_SEEDS;
    const changes = MAX_REMEDIES + 1 + faultChanges(this.order.run, this.decidedAt).each.length;
    this.expectedReplays = changes + seeds * (isShort ? 1 + changes : 2);

    this.report();
    for (const remedy of remediesFor(this.question))
      if (this.remedies.length < MAX_REMEDIES) yield* this.tryRemedy(remedy);
    if (!isShort) yield* withinBudget(this.shortenProbe());
    yield* withinBudget(this.trySeeds(seeds));

    // Any change shifts the message delays. A long run spends replays on that only if the delays have mattered.
    const checksAll = isShort || this.recurrences.length < this.seedsTried;
    for (const { change } of this.remedies.slice(0, checksAll ? MAX_REMEDIES : 1))
      if (change) yield* withinBudget(this.repeatWithSeeds(change));

    const { all, each } = faultChanges(this.probe.run, this.decidedAt);
    if (all === undefined) return this.findings('finished');
    const { verdict, relapses } = yield* this.testFault(all, checksAll);
    this.needsNoFault = verdict === 'no-help' || Boolean(relapses);

    if (each.length > 1 && !this.needsNoFault) for (const fault of each) yield* this.testFault(fault, checksAll);
    return this.findings('finished');
  }

  private report(): void {
    const { spent, budget } = this.experimenter;
    const done = Math.max(this.replays / Math.max(this.expectedReplays, this.replays + 1), spent / budget);
    if (spent < budget) this.onProgress?.(done, this.findings('running'));
  }

  /** Recommends the first variant that helps, or that cannot be replayed. */
  private *tryRemedy(remedy: Remedy): Steps<void> {
    for (const variant of remedy) {
      const { advice, change } = variant;
      if (this.remedies.some((each) => each.advice === advice)) return;

      const experiment = change && (yield* this.test(change));
      const isFound = experiment === undefined || experiment.verdict === 'helped';
      if (isFound) this.remedies.push(variant);
      this.report();
      if (isFound) return;
    }
  }

  /** Leaving out a fault would seem to help against an outcome that is rare anyway, so other seeds must agree. */
  private *testFault(fault: Change, checksSeeds: boolean): Steps<Experiment> {
    const experiment = yield* this.test(fault);
    if (experiment.verdict !== 'cause') return experiment;

    const relapses = checksSeeds ? yield* withinBudget(this.repeatWithSeeds(fault)) : 0;
    const isProven = relapses === 0 && this.recurrences.length >= Math.min(MIN_RECURRENCES, this.seedsTried);
    const checked: Experiment = { ...experiment, relapses, verdict: isProven ? 'cause' : 'not-judged' };
    this.experiments.set(fault, checked);
    this.report();
    return checked;
  }

  private findings(status: Findings['status']): Findings {
    const end = endOfRun(this.order.run);
    const remedies = this.remedies.map(
      ({ change, ...advice }): Recommendation => ({
        ...advice,
        experiment: change && this.experiments.get(change),
        design: change?.design,
      }),
    );

    return {
      status,
      seeds: { tried: this.seedsTried, recurred: this.recurrences.length },
      experiments: [...this.experiments.values()],
      remedies,
      needsNoFault: this.needsNoFault,
      isShortened: this.original.run.commands.some(({ at }, i) => at < (this.order.run.commands[i]?.at ?? 0)),
      endsAt: end < endOfRun(this.question.run) ? end : undefined,
    };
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
    this.replays++;
    const replay = yield* this.experimenter.varied(this.probe, change, seed, () => !this.followsFate);
    return replay && this.persistsIn(replay, change);
  }

  /** Leaves out the requests for other keys, if the request ends the same way without them. */
  private *shortenProbe(): Steps<void> {
    const { question, order } = this;
    const shorter = keepOnlyKey(question.answer.key)(order);
    if (shorter.run.commands.length === order.run.commands.length) return;

    const replay = yield* this.experimenter.varied(shorter, {}, question.run.seed, () => !this.followsFate);
    const result = replay?.results.get(question.request);
    if (replay && result && isReproduced(result, question) && this.persistsIn(replay, {})) this.probe = shorter;
  }

  private *trySeeds(count: number): Steps<void> {
    for (let i = 1; i <= count; i++) {
      const seed = this.question.run.seed + i;
      const recurs = yield* this.persistsWith({}, seed);
      if (recurs) this.recurrences.push(seed);
      if (recurs !== undefined) this.seedsTried++;
      this.report();
    }
  }

  /** Repeats an experiment with the seeds that have the anomaly too. Returns how often it persists despite the change. */
  private *repeatWithSeeds(change: Change): Steps<number> {
    let relapses = 0;
    for (const seed of this.recurrences) if (yield* this.persistsWith(change, seed)) relapses++;

    const experiment = this.experiments.get(change);
    if (experiment?.verdict === 'helped') this.experiments.set(change, { ...experiment, relapses });
    return relapses;
  }

  private *test(change: Change): Steps<Experiment> {
    const { name, fault, plural, isEveryFault } = change;
    const known = [...this.experiments.values()].find((each) => each.change === name);
    if (known && known.verdict !== 'helped') return known;

    const outcome = (yield* withinBudget(this.outcomeOf(change))) ?? { verdict: 'untried' };
    const blank = { result: '', isTradeOff: false, price: '', isUsualPrice: false };
    const experiment = { change: name, fault, plural, isEveryFault, ...blank, ...outcome };
    this.experiments.set(change, experiment);
    return experiment;
  }

  private *outcomeOf(change: Change): Steps<Partial<Experiment> & Pick<Experiment, 'verdict'>> {
    const { question, before } = this;
    const isFault = change.fault !== undefined;

    // Only a remedy that helps has to be replayed to the end, for its price.
    const isEnough = (soFar: Replay) => !this.followsFate && (isFault || this.persistsIn(soFar, change));
    this.replays++;
    const replay = yield* this.experimenter.varied(
      isFault ? this.probe : this.order,
      change,
      question.run.seed,
      isEnough,
    );
    const pair = replay && this.pairWith(replay);
    if (replay === undefined || pair === undefined || this.dependsOnGuess(replay)) return { verdict: 'not-judged' };
    if (change.goal && !(replay.situation && change.goal(replay.situation, pair))) return { verdict: 'not-judged' };

    // A write that now reaches its quorum, and is rejected for its context, does not clear the fault.
    const { result } = pair;
    if (isFault && isConflict(result) && !isConflict(before)) return { verdict: 'not-judged' };
    if (this.persistsIn(replay, change)) return { verdict: 'no-help' };

    const isTradeOff = before.outcome === 'ok' ? result.outcome !== 'ok' : result.anomalies.includes('stale');
    const described = { isTradeOff, result: resultText(pair) };
    if (isFault) return { ...described, verdict: 'cause' };

    const run = { ...replay.run, name: `Experiment: ${change.name}`, shown: this.firstDifference(replay, result) };
    const price = priceText(pair);
    return { ...described, verdict: 'helped', run, price: price || (change.price ?? ''), isUsualPrice: price === '' };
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
}
