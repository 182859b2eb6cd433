// Finds what would have changed a request's outcome, by replaying its run with one change at a time.
import { runSteps, type Steps } from '../../base/maybe-promise';
import { prepareReplay } from '../../lab/runs/replay-sync';
import type { Anomaly, RequestResult } from '../../trace/facts/request-results';
import { isSame } from '../comparison/designs';
import { type Change, type Ladder, settingChanges } from './changes';
import { faultChanges } from './fault-changes';
import { type Findings, haveSameResponse, priceText, type Remedy, resultText, type Verdict } from './findings';
import type { Question } from './question';
import { BudgetExceeded, type Replay, Replayer } from './replay';

/** The budget is the work of this many replays, within the two bounds. */
const BUDGET_REPLAYS = 28;
const MIN_BUDGET = 200_000;
const MAX_BUDGET = 4_000_000;
/** A run is too long if the budget does not cover this many replays. */
const MIN_REPLAYS = 8;

/** Other seeds are tried until the anomaly has recurred this often. A short run can afford more. */
const MIN_RECURRENCES = 2;
const MAX_RECURRENCES = 8;
const REPLAYS_PER_RECURRENCE = 10;
const MAX_SEEDS_PER_RECURRENCE = 4;
/** The latest faults are tried before the settings, and any others after them. */
const FIRST_FAULTS = 8;

const WRONG_VALUES: readonly Anomaly[] = ['resurrected', 'stale', 'backward'];
const NOTHING = { seeds: { tried: 0, recurred: 0 }, remedies: [], others: [] };

/** Receives the share of the work that is done, and the findings so far. */
type OnProgress = (done: number, findings: Findings) => void;

/** The result depends only on the question and `maxBudget`, never on the machine. */
export async function findRemedies(
  question: Question,
  onProgress?: OnProgress,
  maxBudget = MAX_BUDGET,
): Promise<Findings> {
  await prepareReplay(question.run.settings);
  const replayer = new Replayer(question.run, maxBudget / MIN_REPLAYS);
  const original = await runSteps(withinBudget(replayer.original()));
  if (original === 'untried') return { ...NOTHING, status: 'too-long' };

  const before = original.results.get(question.request);
  if (before === undefined || !isReproduced(before, question)) return { ...NOTHING, status: 'not-reproduced' };

  replayer.budget = Math.min(maxBudget, Math.max(MIN_BUDGET, BUDGET_REPLAYS * replayer.spent));
  return runSteps(new Search(question, replayer, original, before).run(onProgress));
}

function isReproduced({ op, outcome, values, anomalies }: RequestResult, { hasSucceeded, digests }: Question): boolean {
  const returned = op === 'get' ? values.flatMap((value) => value?.digest ?? []) : [];
  return anomalies.length > 0 && (outcome === 'ok') === hasSucceeded && isSame(returned.sort(), digests.toSorted());
}

function* withinBudget<Result>(steps: Steps<Result>): Steps<Result | 'untried'> {
  try {
    return yield* steps;
  } catch (thrown) {
    if (thrown instanceof BudgetExceeded) return 'untried';
    throw thrown;
  }
}

const hasWrongValue = ({ anomalies }: RequestResult): boolean => anomalies.some((each) => WRONG_VALUES.includes(each));

class Search {
  /** The other seeds that were tried. Those with which the anomaly recurred come first. */
  private readonly seeds: number[] = [];
  private recurred = 0;
  private readonly remedies: Remedy[] = [];
  private readonly others: Findings['others'][number][] = [];
  /** Only a lost write depends on what happens after its response. */
  private readonly isLostWrite: boolean;

  constructor(
    private readonly question: Question,
    private readonly replayer: Replayer,
    private readonly original: Replay,
    private readonly before: RequestResult,
  ) {
    this.isLostWrite = before.lostWrites.includes(question.request);
  }

  *run(onProgress: OnProgress | undefined): Steps<Findings> {
    const { question, replayer, before } = this;
    const isOpenEnded = this.isLostWrite || before.outcome === 'unanswered';
    const faults = faultChanges(question.run, isOpenEnded ? Number.POSITIVE_INFINITY : before.at).map((change) => [
      change,
    ]);
    const ladders = [...faults.slice(0, FIRST_FAULTS), ...settingChanges(question), ...faults.slice(FIRST_FAULTS)];

    yield* withinBudget(this.trySeeds());
    for (const [i, ladder] of ladders.entries()) {
      if (replayer.spent < replayer.budget)
        onProgress?.(Math.max(i / ladders.length, replayer.spent / replayer.budget), this.findings('running'));
      yield* this.climb(ladder);
    }
    return this.findings('finished');
  }

  private findings(status: Findings['status']): Findings {
    const seeds = { tried: this.seeds.length, recurred: this.recurred };
    return { status, seeds, remedies: [...this.remedies], others: [...this.others] };
  }

  /** Whether the request still has its anomaly. One wrong value in place of another is no improvement. */
  private persistsIn(result: RequestResult, replay: Replay): boolean {
    const {
      anomalies: [anomaly],
      lostWrites,
    } = this.before;
    if (anomaly === 'unsuccessful') return result.outcome !== 'ok';
    if (hasWrongValue(result)) return true;
    if (anomaly === 'siblings')
      return result.anomalies.includes(anomaly) || (result.op === 'get' && haveSameResponse(result, this.before));
    if (anomaly === 'resurrected') return this.survivesDelete(result, replay);
    if (anomaly === 'lost') return result.lostWrites.some((write) => write === lostWrites.at(-1));
    return result.lostWrites.length > 0 && haveSameResponse(result, this.before);
  }

  /** Another conflict policy may return a deleted value as concurrent with its delete, which is no improvement. */
  private survivesDelete({ key, values }: RequestResult, { results }: Replay): boolean {
    const isReturned = this.before.values.every((old) => !old || values.some((value) => value?.digest === old.digest));
    return (
      isReturned &&
      [...results.values()].some((each) => each.key === key && each.op === 'delete' && each.outcome === 'ok')
    );
  }

  /** Returns undefined if the run's commands are impossible with this seed. */
  private *persistsWith(change: Partial<Change>, seed: number): Steps<boolean | undefined> {
    const { request } = this.question;
    const replay = yield* this.replayer.varied(change, seed, this.isLostWrite ? undefined : request);
    const result = replay?.results.get(request);
    return replay && result && this.persistsIn(result, replay);
  }

  private *trySeeds(): Steps<void> {
    const affordable = Math.floor(this.replayer.budget / this.replayer.spent / REPLAYS_PER_RECURRENCE);
    const wanted = Math.max(MIN_RECURRENCES, Math.min(MAX_RECURRENCES, affordable));

    for (let i = 1; i <= wanted * MAX_SEEDS_PER_RECURRENCE && this.recurred < wanted; i++) {
      const seed = this.question.run.seed + i;
      const recurs = yield* this.persistsWith({}, seed);
      if (recurs) this.seeds.splice(this.recurred++, 0, seed);
      else if (recurs === false) this.seeds.push(seed);
    }
  }

  private *climb(ladder: Ladder): Steps<void> {
    for (const change of ladder) {
      const verdict = yield* withinBudget(this.tryChange(change));
      if (typeof verdict !== 'string') {
        this.remedies.push(verdict);
        return;
      }
      this.others.push({ change: change.name, isFault: change.price === undefined, verdict });
    }
  }

  private *tryChange(change: Change): Steps<Remedy | Verdict> {
    const {
      question: { run, request },
      before,
      seeds,
      recurred,
    } = this;
    const replay = yield* this.replayer.varied(change, run.seed);
    const result = replay?.results.get(request);
    if (replay === undefined || result === undefined) return 'impossible';
    if (this.persistsIn(result, replay)) return haveSameResponse(result, before) ? 'same' : 'different';

    // Any change shifts the message delays, so it would seem to prevent an outcome that is rare anyway.
    if (recurred < Math.min(MIN_RECURRENCES, seeds.length)) return 'unproven';
    for (const seed of seeds) if (yield* this.persistsWith(change, seed)) return 'lucky';

    const price = priceText(replay, this.original, request);
    return {
      change: change.name,
      isFault: change.price === undefined,
      result: resultText(result, before),
      isTradeOff: result.outcome !== 'ok' || hasWrongValue(result),
      price: price || (change.price ?? ''),
      isUsualPrice: price === '' && change.price !== undefined,
      run: { ...replay.run, name: `What if: ${change.name}`, shown: { at: result.at, request, key: result.key } },
    };
  }
}
