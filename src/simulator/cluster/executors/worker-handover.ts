// Hands a run over from an in-process replay to Web Workers. A node's state cannot be copied into another thread, so
// each worker repeats its own node's inputs, while the replay is still running.
import { getOrInsert, takeAll } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import type { Executor, NodeInput } from '../wire/executor';
import type { StartSpec } from '../wire/grant';
import type { Handover } from '../wire/handover';
import type { FollowedInput } from '../wire/worker-messages';
import { NodeWorker } from './node-worker';
import { WorkersExecutor, type WorkersOptions } from './workers-executor';

/** Inputs are sent in batches of at least this size, because each message to a worker has a fixed cost. */
const BATCH_SIZE = 500;

class Follower {
  /** Undefined while the node is down. */
  spec: StartSpec | undefined;
  #unsent: FollowedInput[] = [];
  #sending: Promise<void> | undefined;

  constructor(readonly worker: NodeWorker) {}

  add(input: NodeInput): void {
    if (input.kind === 'Kill') {
      this.spec = undefined;
      this.#unsent = [];
      return;
    }

    if (input.kind === 'Start') this.spec = input.spec;
    this.#unsent.push(input);
    if (this.#unsent.length >= BATCH_SIZE && this.#sending === undefined) this.#send().catch(() => undefined);
  }

  async catchUp(): Promise<void> {
    await this.#sending;
    await this.#send();
  }

  /** After a failure, `#sending` stays rejected, so that nothing more is sent and `catchUp` reports it. */
  #send(): Promise<void> {
    this.#sending = this.worker.request({ kind: 'Follow', inputs: takeAll(this.#unsent) }, 'Followed').then(() => {
      this.#sending = undefined;
    });
    return this.#sending;
  }
}

export class WorkerHandover implements Handover {
  readonly #options: WorkersOptions;
  readonly #followers = new Map<NodeId, Follower>();

  constructor(options: WorkersOptions) {
    this.#options = options;
  }

  follow(node: NodeId, input: NodeInput): void {
    const start = () => new Follower(this.#options.spares?.take(node) ?? new NodeWorker(node));
    getOrInsert(this.#followers, node, start).add(input);
  }

  async catchUp(): Promise<void> {
    await Promise.all(
      [...this.#followers.values()].map((follower) =>
        follower.spec === undefined
          ? follower.worker.terminate(new LabError('killed', 'The node is down.'))
          : follower.catchUp(),
      ),
    );
  }

  async takeOver(): Promise<Executor> {
    const executor = new WorkersExecutor(this.#options);
    await Promise.all([...this.#followers.values()].map(({ spec, worker }) => spec && executor.adopt(spec, worker)));
    return executor;
  }
}
