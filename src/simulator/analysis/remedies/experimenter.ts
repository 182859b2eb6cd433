// Replays a question's run with and without changes, within a budget, and keeps only the results of its requests.
import { addTime, type LabTime, type NodeId, usFromMs } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import type { Steps } from '#base/maybe-promise.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { Command } from '../../cluster/conductor/commands/command';
import type { Run } from '../../lab/runs/run-file';
import type { LabEvent } from '../../trace/events/event';
import { changesFaults } from '../../trace/facts/faults';
import { FactTracker } from '../../trace/projections/fact-tracker';
import { RequestResults, type RunResults } from '../../trace/why/request-results';
import { CommandAdapter } from '../comparison/adapt-commands';
import { type Order, Player } from '../comparison/player';
import { type Action, isRequest } from './actions';
import { COMMAND_KINDS } from './command-kinds';
import { type Situation, situationOf } from './goals';
import { MIN_AFTERMATH_US, type Question } from './question';
import { QuietStretches } from './quiet-stretches';

export interface Variation {
  readonly settings?: Settings;
  readonly action?: Action;
  /** The action waits `maxMs` before the question's request. That wait ends as soon as these replicas are repaired. */
  readonly repair?: { readonly nodes: readonly NodeId[]; readonly maxMs: number };
  /** Returns the command to apply in place of the run's, or undefined to leave it out. */
  readonly edit?: (command: Command, index: number) => Command | undefined;
}

export interface Replay extends RunResults {
  /** Gives the same results on any lab. */
  readonly run: Run;
  /** Undefined if the question's request was never sent. */
  readonly situation: Situation | undefined;
  /** The faults and the events of the question's key, in a form that can be compared between replays. */
  readonly history: readonly { readonly at: LabTime; readonly what: string }[];
}

export class BudgetExceeded extends Error {}

/** Starting a node costs about as much as this many events. */
const WORK_PER_NODE = 20;
/** What follows the request shows a change's price. It is replayed for about this much work. */
const AFTERMATH_WORK = 60_000;

const REPAIR_CHECK_US = 1_000_000;

export class Experimenter {
  /** The simulated work so far: one unit for each event and each scheduling window. */
  spent = 0;
  skipsQuietStretches = false;

  /** Every method throws BudgetExceeded once `spent` exceeds `budget`. */
  constructor(
    private readonly question: Question,
    public budget: number,
  ) {}

  /** Replays the run as it was recorded. The result may end before the run does. */
  *original(): Steps<Replay & { readonly order: Order }> {
    const { run, at } = this.question;
    const { player, snapshot } = yield* this.open(run);

    let maxWork = Number.POSITIVE_INFINITY;
    const order = yield* player.playAsRecorded(() => {
      if (player.cluster.now > at) maxWork = Math.min(maxWork, this.spent + AFTERMATH_WORK);
      return this.spent > maxWork && player.cluster.now > addTime(at, MIN_AFTERMATH_US);
    });
    return { ...snapshot(), order };
  }

  /**
   * `isEnough` is asked once, when the question's request is over, and may end the replay there. Returns undefined if the
   * change makes an earlier command impossible.
   */
  *varied(
    recorded: Order,
    { settings = recorded.run.settings, edit = (command) => command, action, repair }: Variation,
    seed: number,
    isEnough: (replay: Replay) => boolean,
  ): Steps<Replay | undefined> {
    const { request } = this.question;
    const order = action?.(recorded) ?? recorded;
    const { player, view, results, quiet, snapshot } = yield* this.open({ ...order.run, settings, seed, commands: [] });
    const adapter = new CommandAdapter(order.run, {}, settings, seed);

    let isPossible = true;
    let endsEarly: boolean | undefined;
    const isOver = () => {
      if (results.hasResponse(request) && !player.cluster.isOpen(request)) endsEarly ??= isEnough(snapshot());
      return !isPossible || endsEarly === true;
    };

    let next = 0;
    const { skipsQuietStretches, question } = this;
    const waitUntil = (at: LabTime) =>
      skipsQuietStretches ? quiet.waitUntil(player, at, isOver) : player.runUntil(at, isOver);

    yield* player.playInOrder(order, {
      isOver,
      *waitUntil(at) {
        const command = order.run.commands[next]?.command;
        if (repair === undefined || command === undefined || !isRequest(command, request)) return yield* waitUntil(at);

        const isRepaired = () =>
          repair.nodes.every((node) => situationOf(view, question.answer).repaired.includes(node));
        yield* waitUntil(addTime(at, -usFromMs(repair.maxMs)));
        do yield* player.runUntil(Math.min(at, player.cluster.now + REPAIR_CHECK_US) as LabTime);
        while (player.cluster.now < at && !isRepaired());
      },
      adapt(command, i) {
        next = i + 1;
        const edited = edit(command, i);
        return edited === undefined || edited.kind === 'Message' ? edited : adapter.adapt(edited);
      },
      onCommand(i, result) {
        if (!(result instanceof LabError) || results.hasResponse(request)) return;

        // A node that never joins has no faults, and one that has left without a crash needs no restart.
        const { kind = 'Request' } = order.run.commands[i]?.command ?? {};
        isPossible &&= kind === 'Start' || (result.code === 'no-such-node' && !COMMAND_KINDS[kind].isRequired);
      },
    });
    return isPossible ? snapshot() : undefined;
  }

  private spend(work: number): void {
    this.spent += work;
    if (this.spent > this.budget) throw new BudgetExceeded();
  }

  private *open(run: Run) {
    this.spend(WORK_PER_NODE * run.settings.nodes.length);

    // Facts alone are cheaper than a lab's trace and views.
    const tracker = new FactTracker();
    const { view } = tracker;
    const results = new RequestResults(view);
    const quiet = new QuietStretches(this.question.run, run.settings, view);
    const history: Replay['history'][number][] = [];
    const { request, answer } = this.question;
    let situation: Situation | undefined;

    const player = yield* Player.open(run, (events) => {
      this.spend(1 + events.length);
      for (const event of events) {
        tracker.apply(event);
        results.update();
        quiet.observe(event);
        if ('request' in event && event.request === request) situation ??= situationOf(view, answer);
        if (isPartOfHistory(event, answer.key)) history.push({ at: event.at, what: identityOf(event) });
      }
    });

    const snapshot = (): Replay => ({
      run: player.played,
      results: results.byHand(),
      generated: results.generated(),
      view,
      situation,
      history,
    });
    return { player, view, results, quiet, snapshot };
  }
}

const isPartOfHistory = (event: LabEvent, key: string): boolean =>
  changesFaults(event) || ('key' in event && event.key === key && !event.kind.startsWith('Message'));

const identityOf = (event: LabEvent): string =>
  JSON.stringify(event, ['kind', 'node', 'subject', 'request', 'needed', 'outcome']);
