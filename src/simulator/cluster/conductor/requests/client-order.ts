// Preserves each client's request order in a replay. A client originally sent each request after the previous response.
// With another seed or other settings that response may arrive later, so the next request is held until it does.

import { getOrInsert, insertByTime } from '#base/collections.ts';
import type { LabTime, RequestId } from '#base/ids.ts';
import type { RequestCommand } from '../commands/command';

interface HeldRequest {
  readonly command: RequestCommand;
  /** Requests whose responses this one waits for. */
  readonly before: Set<RequestId>;
}

interface DueRequest {
  readonly at: LabTime;
  readonly command: RequestCommand;
}

export class ClientOrder {
  /** Unanswered requests by client name, including those not sent yet. */
  readonly #unanswered = new Map<string, Set<RequestId>>();
  readonly #held = new Map<RequestId, HeldRequest>();
  /** Requests whose dependencies have been answered, in order of their scheduled send time. */
  readonly #due: DueRequest[] = [];

  /** Number of requests that are logged but not sent yet. */
  get waiting(): number {
    return this.#held.size + this.#due.length;
  }

  isHeldBack(request: RequestId): boolean {
    return this.#held.has(request) || this.#due.some(({ command }) => command.request.request === request);
  }

  isAwaitingResponse(client: string | undefined): boolean {
    return client !== undefined && this.#unanswered.has(client);
  }

  /** The earliest send time in `#due`, or Infinity. */
  get nextAt(): number {
    return this.#due[0]?.at ?? Number.POSITIVE_INFINITY;
  }

  /** Returns true, and holds the request back, if it depends on an unanswered request (according to `isOpen`). */
  holdIfDependent(command: RequestCommand, isOpen: (request: RequestId) => boolean): boolean {
    const { request, meanwhile } = command;
    const before = new Set(meanwhile === true ? [] : this.#unanswered.get(request.client ?? ''));
    const context = request.op === 'get' ? undefined : request.context;
    if (typeof context === 'object' && 'answer' in context && isOpen(context.answer)) before.add(context.answer);
    if (request.client !== undefined)
      getOrInsert(this.#unanswered, request.client, () => new Set()).add(request.request);
    if (before.size > 0) this.#held.set(request.request, { command, before });
    return before.size > 0;
  }

  /** Records a response. Held requests that now have all the responses they need are scheduled for lab time `next`. */
  markAnswered({ client, request }: RequestCommand['request'], next: LabTime): void {
    const unanswered = this.#unanswered.get(client ?? '');
    if (unanswered?.delete(request) === true && unanswered.size === 0) this.#unanswered.delete(client ?? '');
    for (const [id, { command, before }] of this.#held) {
      if (!before.delete(request) || before.size > 0) continue;
      this.#held.delete(id);
      insertByTime(this.#due, { at: next, command });
    }
  }

  takeDueRequest(at: number): RequestCommand | undefined {
    return this.nextAt === at ? this.#due.shift()?.command : undefined;
  }
}
