// The contents of a sequence diagram: a lane for each client and node, and the messages and notes between them.

import type { LabTime, MessageId, RequestId } from '#base/ids.ts';
import type { ValueSummary } from '#simulator/trace/events/event.ts';
import type { DiagramPart } from '../../guidance/parts';

/** `request` is drawn in the accent colour, `ok` green, `warn` amber and `bad` red. */
export type Tone = 'request' | 'ok' | 'warn' | 'bad' | 'plain';

export interface Moment {
  readonly at: LabTime;
  /** The trace index of the event; Infinity for the expected arrival of a message in flight. */
  readonly index: number;
  /** The running count of gossip messages. */
  readonly gossip: number;
}

export interface Lane {
  /** A node's name, or `clientLane(name)`. */
  readonly id: string;
  readonly name: string;
  readonly isClient: boolean;
  /** Such as `coordinator` or `fallback for n3`, after the datacenter if there is one. */
  readonly role: string;
  /** The index of the node's side of the diagram's partition. */
  readonly side?: number;
}

/** A value that an item's text quotes. */
export interface QuotedValue {
  readonly key: string;
  readonly value: ValueSummary;
  readonly name: string | undefined;
  readonly text: string;
  /** The index of its version's colour, if the trace has the version. */
  readonly colour: number | undefined;
}

export const quoteOf = ({ name, text }: QuotedValue): string => `${name === undefined ? '' : `${name} `}“${text}”`;

interface Part {
  text: string;
  /** The values in `text`, in order. Each appears there as its `quoteOf`. */
  quoted?: readonly QuotedValue[];
  tone: Tone;
  /** The request that caused this, if any. */
  readonly request?: RequestId | undefined;
  readonly start: Moment;
}

export interface Arrow extends Part {
  readonly kind: 'arrow';
  /** Undefined for a client's request or response, which takes no time. */
  readonly id: MessageId | undefined;
  readonly from: string;
  readonly to: string;
  end: Moment;
  state: 'in-flight' | 'delivered' | 'lost';
  /** A shorter text, without the value. */
  readonly brief?: string;
  /** Why the message was lost, and whether it got as far as the receiver's lane. */
  loss?: { readonly text: string; readonly isAtReceiver: boolean; readonly isCut: boolean };
}

/** Something that happens on one lane. A `quorum` is drawn only when the diagram is spaced by time. */
export interface Note extends Part {
  readonly kind: 'note' | 'quorum';
  readonly lane: string;
  /** Set for a timeout: how long the node has waited. */
  waitedMs?: number;
  /** A shorter text, for a diagram of one request. */
  brief?: string;
}

/** A period on one lane. `end` is undefined while it lasts. */
export interface Span extends Part {
  readonly kind: 'down' | 'paused' | 'wait' | 'disk';
  readonly lane: string;
  end: Moment | undefined;
}

/** A change of the network, drawn across all lanes. */
export interface Banner extends Part {
  readonly kind: 'banner';
}

export type Item = Arrow | Note | Span | Banner;

export interface Sequence {
  readonly lanes: readonly Lane[];
  readonly items: readonly Item[];
  /** Where the diagram begins. Only a span can start earlier. */
  readonly from: number;
  /** The trace indexes between which the lanes' sides are cut off from each other. */
  readonly partition?: { readonly from: number; readonly to: number };
}

/** Node names contain no spaces, so a client may have the name of a node. */
export const clientLane = (name: string | undefined): string => `client ${name ?? 'client'}`;

export const isOutage = (item: Item): item is Span & { readonly kind: 'down' | 'paused' } =>
  item.kind === 'down' || item.kind === 'paused';

export const isSpan = (item: Item): item is Span => isOutage(item) || item.kind === 'wait' || item.kind === 'disk';

export const lanesOf = (item: Item): readonly string[] =>
  item.kind === 'arrow' ? [item.from, item.to] : item.kind === 'banner' ? [] : [item.lane];

/** Describes an item for screen readers and tooltips. */
export function describeItem(item: Item): string {
  const [first, second] = lanesOf(item).map((lane) => lane.replace(/^client /, ''));
  if (item.kind !== 'arrow') return first === undefined ? item.text : `${first}: ${item.text}`;
  const outcome = item.loss?.text ?? (item.state === 'in-flight' ? 'in flight' : undefined);
  return `${first} to ${second}: ${item.text}${outcome === undefined ? '' : ` (${outcome})`}`;
}

/** Returns the diagram without the nodes and the partition's walls that a lesson hides. */
export function withoutHiddenParts(sequence: Sequence, hidden: readonly DiagramPart[]): Sequence {
  if (hidden.length === 0) return sequence;

  const { partition, lanes, items, from } = sequence;
  const isShown = (lane: string) => !hidden.includes(`node:${lane}`);
  return {
    from,
    lanes: lanes.filter(({ id }) => isShown(id)),
    items: items.filter((item) => lanesOf(item).every(isShown)),
    ...(partition && !hidden.includes('sides') && { partition }),
  };
}
