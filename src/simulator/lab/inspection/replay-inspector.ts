// Inspects a run's past by replaying it on in-memory disks. A query for a later time continues the same replay.
import type { LabTime } from '#base/ids.ts';
import { runSteps } from '#base/maybe-promise.ts';
import type { ClusterRun } from '../../cluster/conductor/run/cluster-run';
import type { WallClock } from '../../cluster/wall-clock';
import type { Query, ResultOf } from '../../cluster/wire/inspection';
import { LAB, type LabEvent } from '../../trace/events/event';
import { openReplayedCluster, type ReplayedRun } from '../runs/replayed-cluster';

/** How long the replay runs before it checks whether it was cancelled. */
const SLICE_MS = 20;

export interface Replayed<Q extends Query> {
  readonly result: ResultOf<Q>;
  /** The last event that any node emitted. The caller compares it with its own trace to verify the replay. */
  readonly lastEvent: LabEvent | undefined;
}

export class ReplayInspector {
  #replay: ClusterRun | undefined;
  #lastEvent: LabEvent | undefined;

  constructor(
    private run: ReplayedRun,
    private readonly clock: Pick<WallClock, 'nowMs' | 'yieldToEventLoop'>,
  ) {}

  /**
   * Replaces the run with another part of the same lab's history. The replay is kept if that only adds commands which
   * it has yet to reach. REQUIRES: no call is running.
   */
  load(run: ReplayedRun): void {
    const added = run.commands.slice(this.run.commands.length);
    const isSameSession = run.sessions?.length === this.run.sessions?.length;
    const continues = isSameSession && added.every(({ at }) => at >= (this.#replay?.resumeAt ?? 0));

    if (continues) this.#replay?.addUpcoming(added);
    else this.#replay = undefined;
    this.run = run;
  }

  /** Runs the query on the state just before `until`. Returns undefined if cancelled. REQUIRES: one call at a time. */
  async inspect<Q extends Query>(
    query: Q,
    until: LabTime,
    isCancelled: () => boolean,
  ): Promise<Replayed<Q> | undefined> {
    if (this.#replay === undefined || this.#replay.now > until) {
      this.#replay = await runSteps(openReplayedCluster(this.run));
      this.#lastEvent = undefined;
    }
    const replay = this.#replay;
    let sliceStartMs = this.clock.nowMs();
    for (let more = true; more;) {
      more = await replay.advance(until);
      this.#lastEvent = replay.takeEvents().findLast(({ node }) => node !== LAB) ?? this.#lastEvent;
      replay.takeReplies();
      if (this.clock.nowMs() - sliceStartMs < SLICE_MS) continue;
      await this.clock.yieldToEventLoop();
      if (isCancelled()) return undefined;
      sliceStartMs = this.clock.nowMs();
    }
    return { result: await replay.inspect(query), lastEvent: this.#lastEvent };
  }
}
