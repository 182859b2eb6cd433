// The causal contexts that clients have received. The command log refers to them instead of storing vector clocks.
import { dropOldest, setNewest } from '#base/collections.ts';
import type { RequestId } from '#base/ids.ts';
import type { ClientRequest } from '#store/protocol/inputs.ts';
import type { ClientReply } from '#store/protocol/outputs.ts';
import type { Clock } from '#store/protocol/versions/clock.ts';
import type { GivenContext } from '../commands/command';

/** Maximum number of responses whose contexts are kept. A put that refers to an evicted one becomes a blind write. */
const MAX_RESPONSES = 10_000;
/** One context is kept per client and key, up to this many. A put whose context was evicted becomes a blind write. */
const MAX_KNOWN = 100_000;

export class ClientContexts {
  readonly #responses = new Map<RequestId, { readonly key: string; readonly context: Clock }>();
  /** The latest request whose response returned a given key and context. */
  readonly #requestByContext = new Map<string, RequestId>();
  /** The last context that each client received for each key. */
  readonly #known = new Map<string, Clock>();

  /** Records the causal context of a response. Failed responses carry none. */
  recordReply({ request, key, client }: ClientRequest<unknown>, { siblings, context }: ClientReply): void {
    if (siblings === undefined) return;
    this.#responses.set(request, { key, context });
    dropOldest(this.#responses, MAX_RESPONSES);
    setNewest(this.#requestByContext, contextKey(key, context), request, MAX_RESPONSES);
    if (client !== undefined) setNewest(this.#known, clientKey(client, key), context, MAX_KNOWN);
  }

  /** Resolves the request's context to the vector clock to send. Returns undefined for a get or a blind write. */
  resolveContext(request: ClientRequest<GivenContext>): Clock | undefined {
    const { key, client } = request;
    const given = request.op === 'get' ? undefined : request.context;
    if (given === undefined || isClock(given)) return given;
    const answer = given === 'known' ? undefined : this.#responses.get(given.answer);
    const clock = given === 'known' ? this.#known.get(clientKey(client ?? '', key)) : answer?.context;
    return clock?.length === 0 || (answer !== undefined && answer.key !== key) ? undefined : clock;
  }

  /** Returns the context as it is logged. A clock without a named source refers to the latest response that had it. */
  toReference(key: string, given: GivenContext): GivenContext {
    if (given === undefined || given === 'known') return given;
    if (isClock(given)) {
      const answer = this.#requestByContext.get(contextKey(key, given));
      return answer !== undefined && this.#responses.has(answer) ? { answer } : given;
    }

    const { answer, received } = given;
    if (received === undefined) return given;
    const response = this.#responses.get(answer);
    const kept = response?.key === key ? response.context : [];
    return contextKey(key, kept) === contextKey(key, received) ? { answer } : received;
  }
}

const isClock = (given: Exclude<GivenContext, undefined>): given is Clock => Array.isArray(given);

const contextKey = (key: string, context: Clock): string =>
  `${context.map(({ actor, counter, timeMs }) => `${actor}:${counter}:${timeMs}`).join(' ')} ${key}`;

/** Client names cannot contain line breaks, so these map keys cannot collide. */
const clientKey = (client: string, key: string): string => `${client}\n${key}`;
