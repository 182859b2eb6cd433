// A connection to the classroom server that reconnects, resends unacknowledged events and reads a snapshot after every
// connect. Socket.IO's `retries` option is not used, because it sends only one event per round trip.
import { io, type Socket } from 'socket.io-client';
import type { Reply, ServerEvents } from '../wire/events';
import { OBSTACLES, type Obstacle, REJECTIONS, RejectedError, type Rejection } from '../wire/rejections';
import type { Auth } from '../wire/schemas';

export type ConnectionStatus = 'connecting' | 'connected' | { readonly closed: Rejection };

type Calls = Readonly<Record<'sync', (input: never) => unknown>>;
type Input<Call> = Call extends (input: infer Value) => unknown ? Value : never;
type Output<Call> = Call extends (input: never) => infer Value ? Value : never;

interface ConnectionOptions<Snapshot> {
  /** The URL of the directory that the page is served from. */
  readonly url: string;
  /** Called for every connection attempt. */
  readonly auth: () => Auth;
  readonly onSnapshot: (snapshot: Snapshot) => void;
  readonly onStatus: () => void;
  /** While this returns true, the client polls for snapshots, in case a server crashed before forwarding an event. */
  readonly isExpectingEvents: () => boolean;
}

const SYNC_INTERVAL_MS = 5000;
const FINAL: readonly Rejection[] = ['ended', 'removed'];

const isRejection = (value: unknown): value is Rejection =>
  typeof value === 'string' && Object.hasOwn(REJECTIONS, value);

export class Connection<Api extends Calls> {
  status: ConnectionStatus = 'connecting';
  /** Why the status is `connecting`, if the server has given a reason. */
  problem: string | undefined;
  readonly socket: Socket<ServerEvents, Record<string, (input: unknown, done: never) => void>>;
  readonly #options: ConnectionOptions<Output<Api['sync']>>;
  readonly #timer: ReturnType<typeof setInterval>;
  readonly #pending = new Set<{ readonly send: () => void; readonly reject: (error: RejectedError) => void }>();
  #isSyncing = false;

  constructor(options: ConnectionOptions<Output<Api['sync']>>) {
    this.#options = options;
    const { origin, pathname } = new URL('socket.io/', options.url);
    this.socket = io(origin, {
      path: pathname,
      transports: ['websocket'],
      forceNew: true,
      extraHeaders: { origin }, // for Node; browsers send their own
      auth: (send) => send(options.auth()),
    });
    this.socket.on('connect', () => {
      for (const { send } of this.#pending) send();
      void this.sync();
    });
    this.socket.on('disconnect', () => this.#setStatus('connecting'));
    this.socket.on('closed', (reason) => this.close(reason));
    this.socket.on('connect_error', (error) => {
      const reason = 'data' in error ? error.data : undefined;
      if (reason === 'unavailable') this.#setProblem(REJECTIONS.unavailable);
      else if (isRejection(reason)) this.close(reason);
      else void this.#diagnoseFailure(new URL(`${pathname}?${new URLSearchParams({ origin })}`, origin));
    });
    this.#timer = setInterval(() => {
      // Socket.IO does not reconnect by itself after the server has rejected or closed the connection.
      if (!this.socket.active) this.socket.connect();
      else if (this.status !== 'connected' || options.isExpectingEvents()) void this.sync();
    }, SYNC_INTERVAL_MS);
  }

  /** Sends an event and resolves once the server has stored its effect. Rejects with a RejectedError. */
  call<Name extends keyof Api & string>(event: Name, input: Input<Api[Name]>): Promise<Output<Api[Name]>> {
    return new Promise((resolve, reject) => {
      if (typeof this.status === 'object') return reject(new RejectedError(this.status.closed));
      const onReply = (reply: Reply<Output<Api[Name]>>): void => {
        this.#pending.delete(pending);
        if ('value' in reply) resolve(reply.value);
        else reject(new RejectedError(reply.rejected));
        if ('rejected' in reply && FINAL.includes(reply.rejected)) this.close(reply.rejected);
      };
      const send = () => void (this.socket.connected && this.socket.emit<string>(event, input, onReply as never));
      const pending = { send, reject };
      this.#pending.add(pending);
      send();
    });
  }

  /** Fetches a snapshot; the timer retries on failure. This also detects a connection that died during device sleep. */
  async sync(): Promise<void> {
    if (this.#isSyncing || !this.socket.connected) return;
    this.#isSyncing = true;
    const snapshot = await this.call('sync', {} as Input<Api['sync']>).catch(() => undefined);
    this.#isSyncing = false;
    if (snapshot === undefined) return;
    this.#options.onSnapshot(snapshot);
    this.#setStatus('connected');
  }

  close(reason: Rejection = 'ended'): void {
    if (typeof this.status === 'object') return;
    this.#setStatus({ closed: reason });
    clearInterval(this.#timer);
    this.socket.disconnect();
    for (const { reject } of this.#pending) reject(new RejectedError(reason));
  }

  async #diagnoseFailure(address: URL): Promise<void> {
    const obstacle = await fetch(address)
      .then((response) => response.text())
      .catch(() => ''); // the server is unreachable
    this.#setProblem(Object.hasOwn(OBSTACLES, obstacle) ? OBSTACLES[obstacle as Obstacle] : undefined);
  }

  #setProblem(problem: string | undefined): void {
    if (this.status !== 'connecting' || this.problem === problem) return;
    this.problem = problem;
    this.#options.onStatus();
  }

  #setStatus(status: ConnectionStatus): void {
    if (typeof this.status === 'object' || this.status === status) return;
    this.status = status;
    this.problem = undefined;
    this.#options.onStatus();
  }
}
