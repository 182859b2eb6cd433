// Builds traces that hold only what clients see: requests, responses and injected faults.
import type { Operation, Outcome, Settings, SiblingSummary } from '../../trace/events/event';
import { answered, clock, req, type TraceBuilder, value } from '../../trace/testing/trace-builder';
import { opened } from './run-check';

interface Exchange {
  readonly text?: string;
  /** The context that the client sends. */
  readonly sends?: string;
  /** The versions in the response. Their dots form its context. */
  readonly shows?: readonly SiblingSummary[];
  readonly outcome?: Outcome;
  /** The node that receives and coordinates the request. */
  readonly via?: string;
}

export class ClientTrace {
  readonly trace: TraceBuilder;
  #requests = 0;

  constructor(settings: Partial<Settings>) {
    this.trace = opened(settings);
  }

  /** Adds a request for key `k` that takes half a millisecond. A get asks all nodes. */
  request(
    atMs: number,
    op: Operation,
    { text, sends = '', shows = [], outcome = 'ok', via = 'n1' }: Exchange = {},
  ): this {
    const request = req(++this.#requests);
    const sent = { value: text === undefined ? undefined : value(text), context: clock(sends) };
    const context = shows.map(({ dot }) => ({ ...dot, timeMs: 0 }));
    this.trace
      .at(atMs)
      .by(via, { kind: 'RequestReceived', request, op, key: 'k', token: '0', ...sent, all: true })
      .at(atMs + 0.5)
      .by(via, answered(this.#requests, 'k', { op, outcome, siblings: shows, context }))
      .by(via, { kind: 'RequestClosed', request, replicas: [] });
    return this;
  }
}
