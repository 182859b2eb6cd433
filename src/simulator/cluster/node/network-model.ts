// Simulates the network on the sending side. Each directed link has its own seeded random stream for loss, duplication
// and latency, so traffic on one link never affects another. Receivers know only which of their incoming links are cut.
import { assert } from '#base/assert.ts';
import { getOrInsert } from '#base/collections.ts';
import { defaultLink } from '#base/default-link.ts';
import { addTime, type LabTime, type MessageId, messageId, type NodeId } from '#base/ids.ts';
import { type RandomStream, randomStream } from '#base/random.ts';
import type { Message } from '#store/protocol/messages.ts';
import { type Datacenters, datacentersOf } from '#store/protocol/ring/datacenters.ts';
import type { Settings } from '#store/protocol/settings.ts';
import { type Envelope, keyOf, requestOf } from '../wire/envelope';
import type { NetworkEvent } from '../wire/lab-event';
import { type LinkChange, type LinkSettings, type LinkState, maxLatencyUs, minLatencyUs } from '../wire/link';

export interface NetworkOptions {
  readonly self: NodeId;
  readonly seed: number;
  readonly session: number;
  /** How many times the node has started. A restart keeps message numbering but uses new random streams. */
  readonly start: number;
  readonly defaultLinkTo: (to: NodeId) => LinkSettings;
  /** Links to or from this node that differ from their defaults. */
  readonly links: readonly LinkChange[];
  /** The sequence number of the last message sent to each destination. */
  readonly lastNumbers: readonly (readonly [NodeId, number])[];
}

const UNTRACED_ID = messageId('');

const envelopeOf = (id: MessageId, order: number, due: LabTime, message: Message, untraced: boolean): Envelope =>
  untraced ? { id, order, due, message, untraced } : { id, order, due, message };

interface OutgoingLink {
  state: LinkState;
  lastNumber: number;
  readonly prefix: string;
  readonly random: RandomStream;
}

type Trace = (event: NetworkEvent) => void;

/** By list of nodes. All nodes in one thread share the list, so a large cluster builds its map once. */
const datacenterMaps = new WeakMap<Settings['nodes'], Datacenters>();

/** Returns the defaults of a node's links. The conductor lists those of added nodes that cross datacenters. */
export function configuredLinksFrom(settings: Settings, self: NodeId): NetworkOptions['defaultLinkTo'] {
  const datacenters = getOrInsert(datacenterMaps, settings.nodes, () => datacentersOf(settings.nodes));

  return (to) =>
    datacenters.has(self) && datacenters.has(to)
      ? defaultLink(settings, datacenters.get(self), datacenters.get(to))
      : settings.link;
}

export class NetworkModel {
  readonly #options: NetworkOptions;
  /** Links that have been used or changed; all others have the defaults. */
  readonly #outgoing = new Map<NodeId, OutgoingLink>();
  readonly #incomingCut = new Set<NodeId>();
  readonly #trace: Trace;

  constructor(options: NetworkOptions, trace: Trace) {
    this.#options = options;
    this.#trace = trace;
    for (const change of options.links) this.applyLinkChange(change);
    for (const [to, number] of options.lastNumbers) this.#linkTo(to).lastNumber = number;
  }

  applyLinkChange({ from, to, state }: LinkChange): void {
    if (from === this.#options.self) this.#linkTo(to).state = state;
    else if (state.cut) this.#incomingCut.add(from);
    else this.#incomingCut.delete(from);
  }

  isLinkCutFrom(sender: NodeId): boolean {
    return this.#incomingCut.has(sender);
  }

  lastMessageNumberTo(to: NodeId): number {
    return this.#linkTo(to).lastNumber;
  }

  /** Appends the message to `outbox` once, twice (duplicated) or not at all (lost). Traces it unless `untraced`. */
  send(to: NodeId, message: Message, now: LabTime, outbox: Envelope[], untraced = false): void {
    assert(to !== this.#options.self, 'a node must not send a message to itself');
    const link = this.#linkTo(to);
    const { settings, cut } = link.state;
    const number = ++link.lastNumber;
    const id = untraced ? UNTRACED_ID : messageId(link.prefix + number);
    const lost = link.random.chance(settings.loss);
    const duplicated = link.random.chance(settings.duplicate);
    const due = addTime(now, this.#drawLatency(link));
    if (!untraced) this.#traceSent(id, to, message, due, undefined);
    if (cut || lost) {
      const because = cut ? 'cut' : 'loss';
      if (!untraced)
        this.#trace({ kind: 'MessageLost', id, from: this.#options.self, to, type: message.kind, because });
      return;
    }
    outbox.push(envelopeOf(id, 2 * number, due, message, untraced));
    if (!duplicated) return;
    const copy = messageId(`${id}'`);
    const copyDue = addTime(now, this.#drawLatency(link));
    if (!untraced) this.#traceSent(copy, to, message, copyDue, id);
    outbox.push(envelopeOf(copy, 2 * number + 1, copyDue, message, untraced));
  }

  #drawLatency({ state, random }: OutgoingLink): number {
    return random.integer(minLatencyUs(state.settings), maxLatencyUs(state.settings));
  }

  #traceSent(id: MessageId, to: NodeId, message: Message, due: LabTime, copyOf: MessageId | undefined): void {
    const key = keyOf(message);
    const request = requestOf(message);
    this.#trace({ kind: 'MessageSent', id, to, type: message.kind, due, key, request, copyOf });
  }

  #linkTo(to: NodeId): OutgoingLink {
    let link = this.#outgoing.get(to);
    if (link === undefined) {
      const { seed, session, self, start, defaultLinkTo } = this.#options;
      const random = randomStream(seed, `session ${session} start ${start} link ${self}>${to}`);
      const state = { settings: defaultLinkTo(to), cut: false };
      link = { state, lastNumber: 0, prefix: `${self}>${to}#`, random };
      this.#outgoing.set(to, link);
    }
    return link;
  }
}
