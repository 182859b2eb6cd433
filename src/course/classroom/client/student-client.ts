// The student's client for a live class: tracks the class state and sends votes and cart requests.
import type { StudentCalls, StudentSnapshot } from '../wire/events';
import { randomSecret } from '../wire/random-secret';
import type { Auth, CartRequest, ClassState } from '../wire/schemas';
import { Connection, type ConnectionStatus } from './connection';
import { newerBySequence } from './newest';

export type Credentials = { readonly token: string } | { readonly code: string; readonly name: string };
export type CartOperation = { readonly op: 'read' } | { readonly op: 'add' | 'remove'; readonly item: string };

export class StudentClient {
  /** Undefined until the student has joined. Contains only the vote and request that the server has acknowledged. */
  view: StudentSnapshot | undefined;
  readonly #connection: Connection<StudentCalls>;
  readonly #onChange: () => void;
  #lastVoteSeq = 0;
  #voting: Promise<unknown> = Promise.resolve();
  /** The newest class state received. It can arrive before the first snapshot and be newer than that snapshot. */
  #state: ClassState | undefined;

  constructor(url: string, credentials: Credentials, onChange: () => void = () => undefined) {
    const first: Auth =
      'token' in credentials
        ? { role: 'student', ...credentials }
        : { role: 'newcomer', ...credentials, nonce: randomSecret() };
    this.#onChange = onChange;
    this.#connection = new Connection<StudentCalls>({
      url,
      auth: () => (this.view === undefined ? first : { role: 'student', token: this.view.token }),
      onSnapshot: (snapshot) => {
        this.view ??= snapshot;
        this.#mergeIntoView(snapshot);
      },
      onStatus: onChange,
      isExpectingEvents: () => this.view?.request !== undefined,
    });
    this.#connection.socket.on('state', (state) => this.#mergeIntoView({ state }));
    this.#connection.socket.on('voted', (vote) => this.#mergeIntoView({ vote }));
    this.#connection.socket.on('response', (response) => this.#mergeIntoView({ response }));
  }

  get status(): ConnectionStatus {
    return this.#connection.status;
  }

  get problem(): string | undefined {
    return this.#connection.problem;
  }

  /** Replaces the student's earlier vote in the poll. Resolves once it is stored, or rejects with a RejectedError. */
  async vote(poll: number, choice: number): Promise<void> {
    this.#lastVoteSeq = Math.max(this.#lastVoteSeq, this.view?.vote?.seq ?? 0) + 1;
    const vote = { seq: this.#lastVoteSeq, poll, choice };
    // Send one vote at a time, because the server rejects a vote that is resent after a later one.
    const sent = this.#voting.then(() => this.#connection.call('vote', vote));
    this.#voting = sent.catch(() => undefined);
    this.#mergeIntoView({ vote: await this.#resyncIfRejected(sent) });
  }

  /** Resolves once the request is stored, or rejects with a RejectedError. The response arrives later, in `view`. */
  async request(operation: CartOperation): Promise<void> {
    const request: CartRequest = { seq: (this.view?.response?.seq ?? 0) + 1, ...operation };
    await this.#resyncIfRejected(this.#connection.call('request', request));
    this.#mergeIntoView({ request });
  }

  sync = (): Promise<void> => this.#connection.sync();
  close = (): void => this.#connection.close();

  /** Fetches a new snapshot if the call is rejected, because a rejection usually means that `view` is out of date. */
  #resyncIfRejected<Value>(call: Promise<Value>): Promise<Value> {
    return call.catch((thrown: unknown) => {
      void this.sync();
      throw thrown;
    });
  }

  #mergeIntoView(update: Partial<StudentSnapshot>): void {
    const { view } = this;
    if ((update.state?.version ?? 0) > (this.#state?.version ?? 0)) this.#state = update.state;
    if (view === undefined) return;
    const request = newerBySequence(view.request, update.request);
    const response = newerBySequence(view.response, update.response);
    this.view = {
      ...view,
      state: this.#state ?? view.state,
      vote: newerBySequence(view.vote, update.vote),
      request: (request?.seq ?? 0) > (response?.seq ?? 0) ? request : undefined,
      response,
    };
    this.#onChange();
  }
}
