// Replays a run with one change. A command that followed a request still waits for it, and delays the later commands.
import { addTime, type LabTime, type MessageId, type RequestId, usFromMs } from '../../base/ids';
import { LabError } from '../../base/lab-error';
import { type Steps, wait } from '../../base/maybe-promise';
import type { Command, LoggedCommand } from '../../cluster/conductor/commands/command';
import { replayEarlierSessions } from '../../cluster/conductor/replay/replay-sessions';
import { ClusterRun } from '../../cluster/conductor/run/cluster-run';
import { createInProcessExecutor } from '../../lab/conductor-client/in-process';
import { endOfRun, type Run } from '../../lab/runs/run-file';
import type { Settings } from '../../protocol/settings';
import { memoryDisk } from '../../storage/disk/memory-disk';
import type { LabEvent } from '../../trace/events/event';
import { type RequestResult, RequestResults } from '../../trace/facts/request-results';
import { FactTracker } from '../../trace/projections/fact-tracker';
import { CommandAdapter } from '../comparison/adapt-commands';

export interface Variation {
  readonly settings?: Settings;
  /** Returns the command to apply in place of the run's, or undefined to leave it out. */
  readonly edit?: (command: Command, index: number) => Command | undefined;
}

export interface Replay {
  /** Gives the same results on any lab. */
  readonly run: Run;
  readonly results: ReadonlyMap<RequestId, RequestResult>;
  readonly generated: RequestResults['generated'];
}

/** A request is closed once its slowest replica has responded or timed out. `ended` is for a load. */
interface Milestone {
  readonly request: RequestId;
  readonly stage: 'answered' | 'closed' | 'ended';
  readonly client?: string | undefined;
}

export class BudgetExceeded extends Error {}

/** Starting a node costs about as much as this many events. */
const WORK_PER_NODE = 20;
/** A request that is open for longer than this many request timeouts is waiting for a paused node. */
const MAX_TIMEOUTS = 4;

export class Replayer {
  /** The simulated work so far: one unit for each event and each scheduling window. */
  spent = 0;
  /** For each command and for the end of the run, the milestones that the original reached since the previous command. */
  private readonly awaited: (readonly Milestone[])[] = [];
  /** The route of each message that the user dropped or delayed. It has another id in another run. */
  private readonly routes = new Map<MessageId, string | undefined>();

  /** Every method throws BudgetExceeded once `spent` exceeds `budget`. */
  constructor(
    private readonly run: Run,
    public budget: number,
  ) {
    for (const { command } of run.commands) if (command.kind === 'Message') this.routes.set(command.id, undefined);
  }

  *original(): Steps<Replay> {
    const { commands } = this.run;
    const player = yield* this.open(this.run, (id, route) => this.routes.has(id) && this.routes.set(id, route));
    let pending: Milestone[] = [];

    for (const [i, { at, command }] of commands.entries()) {
      yield* player.runUntil(at);
      const client = command.kind === 'Request' && !command.meanwhile ? command.request.client : undefined;
      const reached = pending.filter((each) => player.hasReached(each) || (client && each.client === client));
      this.awaited.push(reached);
      pending = [...pending.filter((each) => !reached.includes(each)), ...milestonesOf(command)];
      yield* player.runUntil(addTime(at, 1), () => player.cluster.log.length > i);
    }

    yield* player.runUntil(endOfRun(this.run));
    this.awaited.push(pending.filter((each) => player.hasReached(each)));
    return player.replay();
  }

  /**
   * With `last`, the replay ends soon after that request's response. Returns undefined if the change makes another
   * command impossible. REQUIRES: `original` has finished.
   */
  *varied(
    { settings = this.run.settings, edit = (command) => command }: Variation,
    seed: number,
    last?: RequestId,
  ): Steps<Replay | undefined> {
    const sent = new Map<string | undefined, MessageId>();
    const player = yield* this.open({ ...this.run, settings, seed, commands: [] }, (id, route) => sent.set(route, id));
    const { cluster } = player;
    const adapter = new CommandAdapter(this.run, {}, settings, seed);
    const steps: readonly Partial<LoggedCommand>[] = [...this.run.commands, {}];
    let delayUs = 0;
    let isLastSent = false;
    const isOver = () => isLastSent && last !== undefined && cluster.isAnswered(last);

    for (const [i, { at = endOfRun(this.run), command: given }] of steps.entries()) {
      yield* player.runUntil(addTime(at, delayUs), isOver);
      if (isOver()) break;

      yield* this.awaitMilestones(player, this.awaited[i] ?? [], settings);
      delayUs = cluster.now - at;

      const edited = given && edit(given, i);
      if (edited === undefined) continue;
      try {
        const command =
          edited.kind === 'Message'
            ? { ...edited, id: sent.get(this.routes.get(edited.id)) ?? ('' as MessageId) }
            : adapter.adapt(edited);
        yield* wait(cluster.checkCanApply([command]));
        yield* wait(cluster.apply([command]));
        isLastSent ||= command.kind === 'Request' && command.request.request === last;
      } catch (thrown) {
        if (!(thrown instanceof LabError)) throw thrown;
        // A node that never joins has no faults.
        if (thrown.code !== 'no-such-node' || ['Request', 'Load', 'AddNode'].includes(edited.kind)) return undefined;
      }
    }

    yield* player.runUntil(addTime(cluster.now, 1));
    return player.replay();
  }

  private *awaitMilestones(player: Player, milestones: readonly Milestone[], settings: Settings): Steps<void> {
    const haveReached = (stage: Milestone['stage']) => () =>
      milestones.every((each) => each.stage !== stage || player.hasReached(each));
    const after = (ms: number) => addTime(player.cluster.now, usFromMs(ms));
    yield* player.runUntil(after(MAX_TIMEOUTS * settings.requestTimeoutMs), haveReached('answered'));
    yield* player.runUntil(after(MAX_TIMEOUTS * settings.requestTimeoutMs), haveReached('ended'));

    // A script also waits for the slowest replica. Real clients do not, so a longer timeout must not extend that wait.
    yield* player.runUntil(after(this.run.settings.replicaTimeoutMs), haveReached('closed'));
  }

  private spend(work: number): void {
    this.spent += work;
    if (this.spent > this.budget) throw new BudgetExceeded();
  }

  private *open(run: Run, onMessage: (id: MessageId, route: string) => void): Steps<Player> {
    const { settings, seed, commands, sessions = [] } = run;
    this.spend(WORK_PER_NODE * settings.nodes.length);

    const disks = yield* replayEarlierSessions(run, sessions, {
      executorFor: createInProcessExecutor,
      events: () => undefined,
    });
    const executor = createInProcessExecutor((node) => disks.get(node) ?? memoryDisk());
    const cluster = new ClusterRun(
      { settings, seed, standing: sessions.at(-1)?.standing, hashing: false },
      executor,
      commands,
    );
    yield* wait(cluster.open());

    return new Player(run, cluster, (events) => {
      this.spend(1 + events.length);
      for (const event of this.routes.size > 0 ? events : [])
        if (event.kind === 'MessageSent')
          onMessage(event.id, [event.node, event.to, event.type, event.request, event.key].join());
    });
  }
}

function milestonesOf(command: Command): readonly Milestone[] {
  if (command.kind === 'Load') return [{ request: command.plan.load, stage: 'ended' }];
  if (command.kind !== 'Request') return [];

  const { request, client } = command.request;
  return [
    { request, stage: 'answered', client },
    { request, stage: 'closed' },
  ];
}

/** Advances a cluster and keeps only the results of its requests, which is cheaper than a lab's trace and views. */
class Player {
  private readonly tracker = new FactTracker();
  private readonly results = new RequestResults(this.tracker.view);

  constructor(
    private readonly run: Run,
    readonly cluster: ClusterRun,
    private readonly onWindow: (events: readonly LabEvent[]) => void,
  ) {}

  hasReached({ request, stage }: Milestone): boolean {
    return stage === 'answered' ? this.cluster.isAnswered(request) : !this.cluster.isOpen(request);
  }

  *runUntil(limit: LabTime, isDone = () => false): Steps<void> {
    for (let hasMore = true; hasMore && !isDone(); ) {
      hasMore = yield* wait(this.cluster.advance(limit));
      this.cluster.takeReplies();

      const events = this.cluster.takeEvents();
      this.onWindow(events);
      for (const event of events) {
        this.tracker.apply(event);
        this.results.update();
      }
    }
  }

  replay(): Replay {
    const run = { ...this.run, commands: this.cluster.log, until: this.cluster.now };
    return { run, results: this.results.byHand(), generated: this.results.generated };
  }
}
