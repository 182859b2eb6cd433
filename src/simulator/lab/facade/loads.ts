// Tracks running loads and the callers that await them.

import { type LabTime, type NodeId, type RequestId, requestId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { checkQuorum } from '#store/protocol/quorum-levels.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { Command, LoggedCommand } from '../../cluster/conductor/commands/command';
import { computeLoadResult, type LoadResult } from '../../trace/projections/load-metrics';
import { isLoadRunning } from '../../trace/views/load-views';
import type { ClusterView } from '../../trace/views/views';
import { type LoadOptions, loadPlanFrom } from '../api/load-options';

interface LoadPorts {
  readonly session: number;
  readonly submit: (command: Command) => Promise<void>;
  readonly nodeNamed: (name: string) => NodeId;
  readonly settings: Settings;
  readonly view: () => ClusterView;
  readonly now: () => LabTime;
}

interface StartedLoad {
  readonly load: RequestId;
  readonly begun: Promise<void>;
  /** Resolves when the load ends. */
  readonly result: Promise<LoadResult>;
}

interface Waiting {
  readonly resolve: () => void;
  readonly reject: (reason: unknown) => void;
}

export class Loads {
  readonly #open = new Map<RequestId, Waiting>();
  #count = 0;

  constructor(private readonly ports: LoadPorts) {}

  /** Throws a LabError if the options are invalid. */
  begin(options: LoadOptions): StartedLoad {
    const { session, submit, nodeNamed, view, now } = this.ports;
    const load = requestId(`load${session === 1 ? '' : `${session}.`}${this.#count + 1}`);
    const plan = loadPlanFrom(options, load, nodeNamed);
    checkQuorum(this.ports.settings, plan.quorum);
    this.#count++;

    const ended = new Promise<void>((resolve, reject) => this.#open.set(load, { resolve, reject }));
    const begun = submit({ kind: 'Load', plan });
    begun.catch((thrown: unknown) => this.abandon(thrown, [load]));
    const result = ended.then(() => computeLoadResult(view(), load, now()) as LoadResult);
    result.catch(() => undefined); // avoids an unhandled rejection if the caller never awaits it
    return { load, begun, result };
  }

  /** Like `begin`, for a caller that awaits the result. */
  beginFinite(options: LoadOptions): StartedLoad {
    if (options?.untilStopped === true)
      throw new LabError('bad-load', 'A load with untilStopped has no end to wait for: use startLoad, then stopLoad.');
    return this.begin(options);
  }

  async stop(name: string | undefined): Promise<void> {
    const { all } = this.ports.view().loads;
    const begun = [...all].flatMap(([load, view]) => (isLoadRunning(view) ? load : []));
    const submitted = [...this.#open.keys()].filter((load) => !all.has(load)); // submitted but not yet in the trace
    const running = [...begun, ...submitted];
    const loads = name === undefined ? running : running.filter((load) => load === name);
    if (loads.length === 0 && name !== undefined)
      throw new LabError('no-such-load', `No load ${JSON.stringify(name)} is running.`);
    await Promise.all(loads.map((load) => this.ports.submit({ kind: 'StopLoad', load })));
  }

  /** Advances the load counter past the loads in a replayed log, so that new loads get unused names. */
  skipUsedNames(log: readonly LoggedCommand[]): void {
    for (const { command } of log)
      if (command.kind === 'Load') this.#count = Math.max(this.#count, Number(/\d+$/.exec(command.plan.load)?.[0]));
  }

  get someOpen(): boolean {
    return this.#open.size > 0;
  }

  isOpen(load: RequestId): boolean {
    return this.#open.has(load);
  }

  end(load: RequestId): void {
    this.#open.get(load)?.resolve();
    this.#open.delete(load);
  }

  /** Rejects loads that will never complete. */
  abandon(reason: unknown, loads: Iterable<RequestId> = this.#open.keys()): void {
    for (const load of [...loads]) {
      this.#open.get(load)?.reject(reason);
      this.#open.delete(load);
    }
  }
}
