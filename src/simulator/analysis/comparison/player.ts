// Replays a run's commands on another cluster, for Compare, What if and the experiments of Why?.
import { addTime, type LabTime, type MessageId, type RequestId, usFromMs } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { type Steps, wait } from '#base/maybe-promise.ts';
import type { Command, LoggedCommand } from '../../cluster/conductor/commands/command';
import type { ClusterRun } from '../../cluster/conductor/run/cluster-run';
import { openReplayedCluster } from '../../lab/runs/replayed-cluster';
import { endOfRun, type Run } from '../../lab/runs/run-file';
import type { LabEvent } from '../../trace/events/event';
import { isRepairPending, MAX_REPAIR_US } from '../../trace/facts/pending-repair';
import { hasTraffic, requestsUnderWay } from '../../trace/facts/request-progress';
import type { ClusterView } from '../../trace/views/views';

/**
 * A request is closed once its slowest replica has responded or timed out. `ended` is for a load, and `performed`
 * for a flush, compaction or repair.
 */
export interface Milestone {
  readonly request: RequestId;
  readonly stage: 'answered' | 'closed' | 'ended' | 'performed';
  readonly client?: string | undefined;
}

/** What each command of a run followed when it was recorded. */
export interface Order {
  readonly run: Run;
  /** For each command and for the end of the run, the milestones that were reached since the previous command. */
  readonly awaited: readonly (readonly Milestone[])[];
  /** The route of each message that the user dropped or delayed. It has another id in another run. */
  readonly routes: ReadonlyMap<MessageId, string>;
  /** The indexes of the commands that found no repair pending. It needs the option `settlesIn`. */
  readonly afterRepair?: ReadonlySet<number>;
}

interface PlayerOptions {
  /**
   * Returns the present view of the player's cluster. With it, commands also keep their order relative to repairs, and
   * `finishRequests` has an effect.
   */
  readonly settlesIn?: (() => ClusterView) | undefined;
}

interface InOrderOptions {
  /** Returns the command to apply in place of the run's, or undefined to leave it out. It may throw a LabError. */
  adapt(command: Command, index: number): Command | undefined;
  /** Receives each command as it was logged, or the reason why it could not be applied. */
  onCommand(index: number, result: LoggedCommand | LabError): void;
  /** Ends the replay early. */
  readonly isOver?: () => boolean;
  /** Replaces the wait for a command's time, and may return sooner. */
  readonly waitUntil?: ((at: LabTime) => Steps<void>) | undefined;
}

/** A request that is open for longer than this many request timeouts is waiting for a paused node. */
const MAX_TIMEOUTS = 4;

/** A repair has no deadline of its own, because its length depends on the data. */
const MAX_OPERATION_MS = 600_000;

/** How often a wait looks at the cluster's view. */
const SETTLING_STEP_US = 20_000;

const never = (): boolean => false;

/** Plays once, with one of two kinds of timing: `playAsRecorded` or `playInOrder`. */
export class Player {
  private onMessage: ((id: MessageId, route: string) => void) | undefined;

  private constructor(
    private readonly run: Run,
    readonly cluster: ClusterRun,
    private readonly onWindow: (events: readonly LabEvent[]) => void,
    private readonly options: PlayerOptions,
  ) {}

  /** `onWindow` receives the events of each scheduling window. REQUIRES: `prepareReplay` has finished. */
  static *open(run: Run, onWindow: (events: readonly LabEvent[]) => void, options: PlayerOptions = {}): Steps<Player> {
    return new Player(run, yield* openReplayedCluster(run), onWindow, options);
  }

  /** The run so far, which gives the same results on any lab. */
  get played(): Run {
    return { ...this.run, commands: [...this.cluster.log], until: this.cluster.now, trace: undefined };
  }

  /** Applies each command at its recorded time. The order covers the part that was played before `isOver`. */
  *playAsRecorded(isOver = never): Steps<Order> {
    const { run, cluster } = this;
    const touched = new Set(run.commands.flatMap(({ command }) => (command.kind === 'Message' ? command.id : [])));
    const routes = new Map<MessageId, string>();
    if (touched.size > 0) this.onMessage = (id, route) => touched.has(id) && routes.set(id, route);

    const awaited: Milestone[][] = [];
    const afterRepair = new Set<number>();
    let pending: Milestone[] = [];
    for (const [i, { at, command }] of run.commands.entries()) {
      if (at >= endOfRun(run)) break;
      yield* this.runUntil(at, isOver);
      if (cluster.now < at) break;

      // The commands of one instant, such as those that restart several nodes, stay together.
      const view = at === run.commands[i - 1]?.at ? undefined : this.options.settlesIn?.();
      if (view !== undefined && !isRepairPending(view, at)) afterRepair.add(i);

      const client = command.kind === 'Request' && !command.meanwhile ? command.request.client : undefined;
      const isAwaited = (each: Milestone) => this.hasReached(each) || (client !== undefined && each.client === client);
      awaited.push(pending.filter(isAwaited));
      pending = [...pending.filter((each) => !isAwaited(each)), ...milestonesOf(command)];
      yield* this.runUntil(addTime(at, 1), () => cluster.log.length > i);
    }

    yield* this.runUntil(endOfRun(run), isOver);
    awaited.push(pending.filter((each) => this.hasReached(each)));
    return { run: this.played, awaited, routes, afterRepair };
  }

  /**
   * A command that followed a request waits for it, and delays the later commands. REQUIRES: the player was opened
   * without commands.
   */
  *playInOrder({ run, awaited, routes, afterRepair }: Order, options: InOrderOptions): Steps<void> {
    const { cluster } = this;
    const { adapt, onCommand, isOver = never, waitUntil = (at) => this.runUntil(at, isOver) } = options;
    const sent = new Map<string | undefined, MessageId>();
    if (routes.size > 0) this.onMessage = (id, route) => sent.set(route, id);

    const steps: readonly Partial<LoggedCommand>[] = [...run.commands, {}];
    let delayUs = 0;
    for (const [i, { at = endOfRun(run), command: given }] of steps.entries()) {
      yield* waitUntil(addTime(at, delayUs));
      if (isOver()) break;

      yield* this.awaitMilestones(awaited[i] ?? [], run);
      if (afterRepair?.has(i)) yield* this.runWhile(isRepairPending, MAX_REPAIR_US);
      delayUs = cluster.now - at;

      try {
        let command = given && adapt(given, i);
        if (command === undefined) continue;
        if (command.kind === 'Message')
          command = { ...command, id: sent.get(routes.get(command.id)) ?? ('' as MessageId) };

        yield* wait(cluster.checkCanApply([command]));
        for (const logged of yield* wait(cluster.apply([command]))) onCommand(i, logged);
      } catch (thrown) {
        if (!(thrown instanceof LabError)) throw thrown;
        onCommand(i, thrown);
      }
    }
    yield* this.runUntil(addTime(cluster.now, 1));
  }

  /** Runs on until the requests are over, with their hints and read repairs. Traffic is never over, so it stops here. */
  *finishRequests(): Steps<void> {
    const isBusy = (view: ClusterView, now: LabTime) => !hasTraffic(view) && requestsUnderWay(view, now).length > 0;
    yield* this.runWhile(isBusy, usFromMs(MAX_TIMEOUTS * this.run.settings.requestTimeoutMs));
  }

  *runUntil(limit: LabTime, isDone = never): Steps<void> {
    for (let hasMore = true; hasMore && !isDone();) {
      hasMore = yield* wait(this.cluster.advance(limit));
      this.cluster.takeReplies();

      const events = this.cluster.takeEvents();
      this.onWindow(events);
      for (const event of this.onMessage ? events : [])
        if (event.kind === 'MessageSent')
          this.onMessage?.(event.id, [event.node, event.to, event.type, event.request, event.key].join());
    }
  }

  private *runWhile(holds: (view: ClusterView, now: LabTime) => boolean, maxUs: number): Steps<void> {
    const { cluster, options } = this;
    const limit = addTime(cluster.now, maxUs);
    while (options.settlesIn !== undefined && cluster.now < limit && holds(options.settlesIn(), cluster.now))
      yield* this.runUntil(addTime(cluster.now, Math.min(SETTLING_STEP_US, limit - cluster.now)));
  }

  private hasReached({ request, stage }: Milestone): boolean {
    return stage === 'answered' ? this.cluster.isAnswered(request) : !this.cluster.isOpen(request);
  }

  private isBlocked({ request, stage }: Milestone): boolean {
    return stage === 'performed' && this.cluster.blockingPausedNode(request) !== undefined;
  }

  private *awaitMilestones(milestones: readonly Milestone[], recorded: Run): Steps<void> {
    const haveReached = (stage: Milestone['stage']) => () =>
      milestones.every((each) => each.stage !== stage || this.hasReached(each) || this.isBlocked(each));
    const after = (ms: number) => addTime(this.cluster.now, usFromMs(ms));
    const maxMs = MAX_TIMEOUTS * this.run.settings.requestTimeoutMs;
    yield* this.runUntil(after(maxMs), haveReached('answered'));
    yield* this.runUntil(after(maxMs), haveReached('ended'));
    yield* this.runUntil(after(MAX_OPERATION_MS), haveReached('performed'));

    // A script also waits for the slowest replica. Real clients do not, so a longer timeout must not extend that wait.
    yield* this.runUntil(after(recorded.settings.replicaTimeoutMs), haveReached('closed'));
  }
}

export function milestonesOf(command: Command): readonly Milestone[] {
  if (command.kind === 'Load') return [{ request: command.plan.load, stage: 'ended' }];
  if ('operation' in command) return [{ request: command.operation, stage: 'performed' }];
  if (command.kind !== 'Request') return [];

  const { request, client } = command.request;
  return [
    { request, stage: 'answered', client },
    { request, stage: 'closed' },
  ];
}
