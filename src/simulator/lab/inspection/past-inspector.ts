// Queries a lab's past state by replaying its run in a worker. The replay is checked against the lab's trace.
import { isLargeCluster } from '#base/cluster-size.ts';
import { addTime, type LabTime, labTime } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { realClock } from '../../cluster/wall-clock';
import { LAB, type LabEvent } from '../../trace/events/event';
import type { ObservableLab } from '../api/lab-api';
import { branchOf } from '../runs/branch';
import { WatchedLab } from '../tabs/watched-lab';
import { connectWorker, type WorkerClient } from '../workers/worker-rpc';
import type { InspectionWorker } from './inspection.worker';
import type { Query, ResultOf } from './queries';

const REPLAY_LIMIT_S = 30;

export class PastInspector {
  #worker: WorkerClient<InspectionWorker> | undefined;
  /** The time range of the run loaded in the worker, and the length of the command log when it was loaded. */
  #loaded: { readonly from: number; readonly to: number; readonly commands: number } | undefined;
  #calls = 0;

  constructor(private readonly lab: ObservableLab) {}

  /**
   * Runs the query on the state after all events up to and including `at`. Cancels the previous call, which returns
   * undefined. Rejects with a LabError if the past cannot be reproduced in time.
   */
  async inspect<Q extends Query>(query: Q, at: LabTime): Promise<ResultOf<Q> | undefined> {
    if (this.lab instanceof WatchedLab) return this.lab.inspect();
    const call = ++this.#calls;
    const commands = this.lab.commandLog().length;
    const run = this.#isLoadedAt(at) ? undefined : await this.#runThroughSessionAt(at);
    if (call !== this.#calls) return undefined;
    if (run !== undefined) this.#loaded = { from: run.from, to: run.to, commands };
    this.#worker ??= connectWorker<InspectionWorker>(
      new Worker(new URL('./inspection.worker.ts', import.meta.url), { type: 'module', name: 'inspection' }),
      { label: 'inspection', code: 'worker-error' },
    );
    let isLate = false;
    const cancelTimeout = realClock.after(REPLAY_LIMIT_S * 1000, () => {
      isLate = true;
      this.close();
    });
    try {
      const replayed = await this.#worker.call('inspect', run, query, addTime(at, 1));
      if (replayed === undefined || call !== this.#calls) return undefined;
      if (!this.#matchesTrace(replayed.lastEvent, at)) {
        const message =
          'Replaying the run does not reproduce this moment, which can happen after a browser storage error.';
        throw new LabError('unreadable', `${message} Return to the present to inspect the nodes.`);
      }
      return replayed.result as ResultOf<Q>;
    } catch (thrown) {
      if (isLate) {
        const message = `Replaying the run to this moment takes more than ${REPLAY_LIMIT_S} s.`;
        throw new LabError('cancelled', `${message} Choose an earlier time or return to the present.`);
      }
      if (call !== this.#calls) return undefined;
      if (this.#worker?.isStopped() === true) this.close();
      throw thrown;
    } finally {
      cancelTimeout();
    }
  }

  /** Replays up to `at` ahead of need, so that a query for that time or a later one goes on from there. */
  prepare(at: LabTime): void {
    this.inspect({ kind: 'Records', key: '', nodes: [] }, at).catch(() => undefined); // that query reports any problem
  }

  /** Prepares for queries about what happens next. A large cluster is left alone, because a second copy costs too much. */
  prepareForFuture(): void {
    const now = this.lab.now();
    // A command can still be given at the present instant, so the replay must not include it.
    if (now > 0 && !isLargeCluster(this.lab.config.nodes.length)) this.prepare(addTime(now, -1));
  }

  /** Cancels the current call and frees the replay. A later call starts a new one. */
  close(): void {
    this.#calls++;
    this.#worker?.terminate();
    this.#worker = undefined;
    this.#loaded = undefined;
  }

  #isLoadedAt(at: LabTime): boolean {
    if (this.#loaded === undefined) return false;
    const { from, to, commands } = this.#loaded;
    return from <= at && at < Math.min(to, this.lab.commandLog()[commands]?.at ?? to);
  }

  /** Returns the run up to the end of the session (page load) that contains `at`. */
  async #runThroughSessionAt(at: LabTime) {
    const whole = await branchOf(this.lab, labTime(Number.MAX_SAFE_INTEGER - 1));
    const starts = (whole.sessions ?? []).map(({ standing }) => standing?.at ?? 0);
    const to = starts.find((start) => start > at) ?? Number.POSITIVE_INFINITY;
    const run = Number.isFinite(to) ? await branchOf(this.lab, labTime(to - 1)) : whole;
    return { ...run, from: starts.findLast((start) => start <= at) ?? 0, to };
  }

  #matchesTrace(replayed: LabEvent | undefined, at: LabTime): boolean {
    const { trace } = this.lab;
    for (let index = trace.indexAfter(at) - 1; ; index--) {
      const event = trace.eventAt(index);
      if (event === undefined || index < trace.completeFrom || event.kind === 'LabOpened') return true;
      if (event.node !== LAB) return JSON.stringify(event) === JSON.stringify(replayed);
    }
  }
}
