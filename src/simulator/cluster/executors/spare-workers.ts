// Starts node workers early, so that their script loads while the journal is being read.

import type { NodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { NodeWorker } from './node-worker';

export class SpareWorkers {
  readonly #workers: Map<NodeId, NodeWorker>;

  constructor(nodes: readonly NodeId[]) {
    this.#workers = new Map(nodes.map((node) => [node, new NodeWorker(node)]));
  }

  /** Returns the node's pre-started worker, if any. The caller becomes responsible for terminating it. */
  take(node: NodeId): NodeWorker | undefined {
    const worker = this.#workers.get(node);
    this.#workers.delete(node);
    return worker;
  }

  terminateUnused(): void {
    for (const worker of this.#workers.values())
      worker.terminate(new LabError('closed', 'The spare worker was not needed.'));
    this.#workers.clear();
  }
}
