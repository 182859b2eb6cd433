// The conductor's handle on one node's worker: sends requests, awaits responses and detects worker failure.

import type { NodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import type { NodeWorkerRequest, NodeWorkerResponse } from '../wire/worker-messages';

interface PendingRequest {
  readonly resolve: (response: NodeWorkerResponse) => void;
  readonly reject: (error: LabError) => void;
}

let isParentEnding = false;

/**
 * Call this in a worker that is about to be terminated, which ends the node workers inside it too. Chromium never ends
 * a worker that is terminated just as one of its own is ending, and leaks the threads and memory of both.
 */
export function endNodeWorkersWithParent(): void {
  isParentEnding = true;
}

export class NodeWorker {
  readonly #worker: Worker;
  #waiting: PendingRequest | undefined;
  /** Set once the worker has failed or been terminated. */
  #endError: LabError | undefined;

  constructor(node: NodeId) {
    this.#worker = new Worker(new URL('../node/node.worker.ts', import.meta.url), { type: 'module', name: node });
    this.#worker.addEventListener('message', ({ data }: MessageEvent<NodeWorkerResponse>) => {
      const waiting = this.#waiting;
      this.#waiting = undefined;
      waiting?.resolve(data);
    });
    this.#worker.addEventListener('error', (event) => {
      event.preventDefault();
      const what = event.message || 'its script could not be loaded';
      this.#rejectRequests(new LabError('worker-error', `The worker of ${node} has failed: ${what}. Reload the page.`));
    });
    this.#worker.addEventListener('messageerror', () => {
      this.#rejectRequests(
        new LabError('worker-error', `A response from the worker of ${node} cannot be read. Reload the page.`),
      );
    });
  }

  /**
   * Sends a request and awaits a response of the given kind. Rejects with a LabError if the worker reports an error,
   * fails or is terminated. REQUIRES: no other request is pending.
   */
  async request<Kind extends NodeWorkerResponse['kind']>(
    request: NodeWorkerRequest,
    kind: Kind,
  ): Promise<Extract<NodeWorkerResponse, { kind: Kind }>> {
    const response = await new Promise<NodeWorkerResponse>((resolve, reject) => {
      if (this.#endError !== undefined) return reject(this.#endError);
      this.#waiting = { resolve, reject };
      this.#worker.postMessage(request);
    });
    if (isOfKind(response, kind)) return response;
    if (response.kind === 'Refused') throw new LabError(response.code, response.message);
    throw new LabError('worker-error', `A worker sent an unexpected ${response.kind} response to ${request.kind}.`);
  }

  terminate(reason: LabError): void {
    this.#rejectRequests(reason);
    if (!isParentEnding) this.#worker.terminate();
  }

  #rejectRequests(reason: LabError): void {
    this.#endError ??= reason;
    const waiting = this.#waiting;
    this.#waiting = undefined;
    waiting?.reject(reason);
  }
}

const isOfKind = <Kind extends NodeWorkerResponse['kind']>(
  response: NodeWorkerResponse,
  kind: Kind,
): response is Extract<NodeWorkerResponse, { kind: Kind }> => response.kind === kind;
