// Helpers for writing realistic test traces concisely.
import {
  type LabTime,
  labTime,
  type MessageId,
  messageId,
  type NodeId,
  nodeId,
  type RequestId,
  requestId,
} from '#base/ids.ts';
import type { Clock, Dot, EventBody, LabEvent, SiblingSummary, StoreCause, ValueSummary } from '../events/event';

export const node = nodeId;
export const ms = (value: number): LabTime => labTime(value * 1000);
export const req = (number: number): RequestId => requestId(`r${number}`);
export const msg = (text: string): MessageId => messageId(text);

/** Builds events in order, with a sequence number per source. */
export class TraceBuilder {
  readonly events: LabEvent[] = [];
  private now = labTime(0);
  private readonly seqs = new Map<string, number>();

  /** Sets the lab time, in ms, of the following events. */
  at(timeMs: number): this {
    this.now = ms(timeMs);
    return this;
  }

  by(source: string, body: EventBody): this {
    const seq = this.seqs.get(source) ?? 0;
    this.seqs.set(source, seq + 1);
    this.events.push({ ...body, at: this.now, node: source === 'lab' ? 'lab' : nodeId(source), seq });
    return this;
  }
}

/** Parses a dot such as `n1:2`. */
export function dot(text: string): Dot {
  const [actor = '', counter] = text.split(':');
  return { actor, counter: Number(counter) };
}

/** Parses a clock such as `n1:2 n4:1`; an empty string is the empty clock. */
export const clock = (text: string): Clock =>
  text
    .split(' ')
    .filter((pair) => pair !== '')
    .map((pair) => ({ ...dot(pair), timeMs: 0 }));

export const value = (text: string): ValueSummary => ({
  type: 'string',
  preview: text,
  sizeBytes: text.length,
  digest: `digest of ${text}`,
});

/** Builds a version with this value, or a tombstone if `text` is omitted. */
export const sibling = (dotText: string, text?: string): SiblingSummary => ({
  dot: dot(dotText),
  value: text === undefined ? undefined : value(text),
});

export const nodes = (names: string): readonly NodeId[] => names.split(' ').map(nodeId);

/** Appends the events of a put being received, versioned and stored at its coordinator. */
export function put(
  trace: TraceBuilder,
  {
    request,
    at,
    key,
    text,
    dot: dotText,
    context = '',
    clock: storedClock,
    siblings,
    preference = 'n1 n2 n3',
    writtenMs = 0,
    client,
  }: Put,
): TraceBuilder {
  return trace
    .by(at, {
      kind: 'RequestReceived',
      request: req(request),
      op: 'put',
      key,
      token: '0',
      value: value(text),
      context: clock(context),
      client,
    })
    .by(at, {
      kind: 'CoordinationStarted',
      request: req(request),
      op: 'put',
      key,
      token: '0',
      needed: 2,
      preference: nodes(preference),
      targets: nodes(preference).map((name) => ({ node: name, standsInFor: undefined })),
    })
    .by(at, {
      kind: 'VersionMinted',
      request: req(request),
      key,
      dot: dot(dotText),
      context: clock(context),
      clock: clock(storedClock),
      value: value(text),
      writtenMs,
      replaced: [],
    })
    .by(at, stored(key, storedClock, siblings ?? [sibling(dotText, text)], 'coordinated'));
}

export interface Put {
  readonly request: number;
  /** The coordinator, which is also the entry node. */
  readonly at: string;
  readonly key: string;
  readonly text: string;
  readonly client?: string;
  readonly dot: string;
  readonly context?: string;
  /** The clock of the stored version set. */
  readonly clock: string;
  /** The stored siblings. Default: only the new version. */
  readonly siblings?: readonly SiblingSummary[];
  readonly preference?: string;
  /** The coordinator's wall-clock timestamp. */
  readonly writtenMs?: number;
}

export const stored = (
  key: string,
  clockText: string,
  siblings: readonly SiblingSummary[],
  cause: StoreCause = 'replicated',
): EventBody => ({
  kind: 'VersionStored',
  key,
  cause,
  clock: clock(clockText),
  siblings,
});

export const answered = (request: number, key: string, more: Partial<Answer> = {}): EventBody => ({
  kind: 'RequestAnswered',
  request: req(request),
  op: 'put',
  key,
  outcome: 'ok',
  reason: undefined,
  answered: 2,
  needed: 2,
  siblings: undefined,
  context: [],
  ...more,
});

type Answer = Extract<EventBody, { readonly kind: 'RequestAnswered' }>;

export const received = (request: number, key: string): EventBody => ({
  kind: 'RequestReceived',
  request: req(request),
  op: 'put',
  key,
  token: '0',
  value: value('v'),
  context: undefined,
});
