// Executes students' cart requests, a few at a time. A request runs once, even if the server delivers it repeatedly.
import { thrownMessage } from '#base/lab-error.ts';
import type { Participant } from '../wire/events';
import type { CartRequest, CartResponse } from '../wire/schemas';

export type RequestResult = Omit<CartResponse, 'student' | 'seq'>;

interface RequestQueueOptions {
  /** Durably marks a request as started. Returns false if it was already started before a page reload. */
  readonly claim: (student: number, seq: number) => boolean;
  readonly execute: (student: Participant, request: CartRequest) => Promise<RequestResult>;
  readonly respond: (response: CartResponse) => void;
}

/** Limits concurrency, because every concurrent write adds a sibling that holds the whole cart. */
const MAX_RUNNING = 8;
const MAX_MESSAGE_LENGTH = 500;

const INTERRUPTED: RequestResult = {
  outcome: 'unknown',
  message: 'The teacher’s page reloaded during this request, so it may or may not have taken effect.',
};

export class RequestQueue {
  readonly #options: RequestQueueOptions;
  /** The `seq` of the last request accepted since the page loaded, by student number. */
  readonly #accepted = new Map<number, number>();
  readonly #waiting = new Map<number, { readonly student: Participant; readonly request: CartRequest }>();
  #running = 0;

  constructor(options: RequestQueueOptions) {
    this.#options = options;
  }

  /** The number of requests that are waiting or running. */
  get size(): number {
    return this.#waiting.size + this.#running;
  }

  enqueueStudentRequest(student: Participant): void {
    const { number, request } = student;
    if (student.isRemoved) return void this.#waiting.delete(number);
    if (request === undefined || request.seq <= (this.#accepted.get(number) ?? 0)) return;
    this.#accepted.set(number, request.seq);
    this.#waiting.set(number, { student, request });
    this.#startWaitingRequests();
  }

  /** Drops the waiting requests. The server still has them, so another teacher page can execute them. */
  clear(): void {
    this.#waiting.clear();
  }

  #startWaitingRequests(): void {
    for (const [number, { student, request }] of this.#waiting) {
      if (this.#running >= MAX_RUNNING) return;
      this.#waiting.delete(number);
      this.#running += 1;
      const { claim, execute } = this.#options;
      void (claim(number, request.seq) ? execute(student, request) : Promise.resolve(INTERRUPTED))
        .catch((thrown: unknown): RequestResult => ({ outcome: 'unknown', message: thrownMessage(thrown) }))
        .then((result) => {
          this.#running -= 1;
          const message = result.message.slice(0, MAX_MESSAGE_LENGTH);
          this.#options.respond({ ...result, message, student: number, seq: request.seq });
          this.#startWaitingRequests();
        });
    }
  }
}
