// Buffers a node's outgoing messages during a window, one batch per destination.

import { getOrInsert } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import type { Batch, Envelope } from '../wire/envelope';
import type { SentCount } from '../wire/grant';

export class Outboxes {
  /** Created for each window that sends. Clearing a long-lived map would allocate its table in the old generation. */
  #byDestination: Map<NodeId, Envelope[]> | undefined;

  outboxFor(node: NodeId): Envelope[] {
    this.#byDestination ??= new Map();
    return getOrInsert(this.#byDestination, node, () => []);
  }

  /** Posts all batches and returns the counts per destination. `lastNumberTo` includes lost messages. */
  postAll(
    { session, window, from, source }: Omit<Batch, 'to' | 'envelopes'>,
    lastNumberTo: (to: NodeId) => number,
    post: (batch: Batch) => void,
  ): SentCount[] {
    const sent: SentCount[] = [];
    if (this.#byDestination === undefined) return sent;
    for (const [to, envelopes] of this.#byDestination) {
      let earliestDue = Number.POSITIVE_INFINITY;
      for (const { due } of envelopes) if (due < earliestDue) earliestDue = due;
      sent.push({ to, count: envelopes.length, earliestDue, lastNumber: lastNumberTo(to) });
      if (envelopes.length > 0) post({ session, window, from, to, source, envelopes }); // empty if all were lost
    }
    this.clear();
    return sent;
  }

  clear(): void {
    this.#byDestination = undefined;
  }
}
