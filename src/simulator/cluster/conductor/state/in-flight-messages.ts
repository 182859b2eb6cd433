// Tracks in-flight messages, so that the trace records each one's outcome even if its receiver is down. When a node
// goes down, messages in flight to it are lost at once. Messages sent to it afterwards are lost at their arrival time.
import TinyQueue from 'tinyqueue';
import { type MessageId, type NodeId, nodeId } from '#base/ids.ts';
import { countsAsPendingWork, slowsPlayback } from '../../wire/envelope';
import type { LabEvent } from '../../wire/lab-event';

export type InFlightMessage = Extract<LabEvent, { readonly kind: 'MessageSent' }>;

/** The fields that name the message in the events about it. */
export const messageEventFields = ({ id, node, to, type }: InFlightMessage) => ({ id, from: nodeId(node), to, type });

export class InFlightMessages {
  /** All in-flight messages, in sending order. One map for all nodes is faster than a map per node. */
  readonly #messages = new Map<MessageId, InFlightMessage>();
  /** `work` by destination node. Zero counts are removed. */
  readonly #workTo = new Map<NodeId, number>();
  /** Messages sent to a node that was down, ordered by arrival time. May include some that are no longer in flight. */
  readonly #undeliverable = new TinyQueue<{ readonly message: InFlightMessage; readonly order: number }>(
    [],
    (a, b) => a.message.due - b.message.due || a.order - b.order,
  );
  #nextOrder = 0;
  #work = 0;
  #followed = 0;

  /** Number of in-flight messages other than gossip and suspicion checks. */
  get work(): number {
    return this.#work;
  }

  /** True if Merkle hash comparisons are the only in-flight messages that count as `work`. */
  get hasOnlyMerkleWork(): boolean {
    return [...this.#messages.values()].every(
      ({ type }) => !countsAsPendingWork(type) || type === 'CompareMerkle' || type === 'AnswerMerkle',
    );
  }

  add(message: InFlightMessage, receiverLives: boolean): void {
    this.#messages.set(message.id, message);
    this.#adjustCounts(message, 1);
    if (!receiverLives) this.#undeliverable.push({ message, order: this.#nextOrder++ });
  }

  find(id: MessageId): InFlightMessage | undefined {
    return this.#messages.get(id);
  }

  /** Whether the message was sent to a dead node. It never arrives, even if the node has restarted since. */
  isUndeliverable(message: InFlightMessage): boolean {
    return this.#undeliverable.data.some((one) => one.message === message);
  }

  stopTracking(id: MessageId): void {
    const message = this.#messages.get(id);
    if (message === undefined) return;
    this.#messages.delete(id);
    this.#adjustCounts(message, -1);
  }

  hasPendingMessageTo(isAwake: (node: NodeId) => boolean): boolean {
    for (const node of this.#workTo.keys()) if (isAwake(node)) return true;
    return false;
  }

  /** Returns up to `limit` messages that slow playback down, among those whose receiver satisfies `isAwake`. */
  messagesThatSlowPlayback(isAwake: (node: NodeId) => boolean, limit: number): InFlightMessage[] {
    const found: InFlightMessage[] = [];
    if (this.#followed === 0) return found;
    for (const message of this.#messages.values()) {
      if (found.length >= limit) break;
      if (slowsPlayback(message.type) && isAwake(message.to)) found.push(message);
    }
    return found;
  }

  /** Drops all in-flight messages to a node, and returns them in send order. */
  dropAllTo(to: NodeId): InFlightMessage[] {
    const messages = [...this.#messages.values()].filter((message) => message.to === to);
    for (const { id } of messages) this.stopTracking(id);
    return messages;
  }

  /** The earliest arrival time of a message sent to a dead node, or Infinity. */
  get nextUndeliverableAt(): number {
    this.#pruneUndeliverable();
    return this.#undeliverable.peek()?.message.due ?? Number.POSITIVE_INFINITY;
  }

  /** Drops the next message that is addressed to a dead node and due before `time`. */
  dropNextUndeliverable(time: number): InFlightMessage | undefined {
    if (this.nextUndeliverableAt >= time) return undefined;
    const next = this.#undeliverable.pop();
    if (next !== undefined) this.stopTracking(next.message.id);
    return next?.message;
  }

  #adjustCounts({ type, to }: InFlightMessage, by: 1 | -1): void {
    if (slowsPlayback(type)) this.#followed += by;
    if (!countsAsPendingWork(type)) return;
    this.#work += by;
    const left = (this.#workTo.get(to) ?? 0) + by;
    if (left === 0) this.#workTo.delete(to);
    else this.#workTo.set(to, left);
  }

  #pruneUndeliverable(): void {
    for (let next = this.#undeliverable.peek(); next !== undefined; next = this.#undeliverable.peek()) {
      if (this.#messages.get(next.message.id) === next.message) return;
      this.#undeliverable.pop();
    }
  }
}
