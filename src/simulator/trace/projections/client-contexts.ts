// Tracks each named client's last response per key. The client's next put or delete of that key supersedes the versions
// in that response (rule 9).
import { dropOldest } from '#base/collections.ts';
import type { ClientContextView, RequestsView, RequestView } from '../views/views';

export type ClientContexts = Map<string, ClientContextView>;

/** Matches the conductor's limit on remembered client contexts, so that both evict the same entries. */
const MAX_CONTEXTS = 100_000;

/** Records a client's response. Failed requests are ignored. */
export function recordResponse(known: ClientContexts, response: RequestView): void {
  const { client, key, request, op, answeredAt, siblings, merged, context } = response;
  if (client === undefined || siblings === undefined || answeredAt === undefined) return;
  known.delete(contextKey(client, key));
  known.set(contextKey(client, key), { request, op, at: answeredAt, siblings, merged, context });
  dropOldest(known, MAX_CONTEXTS);
}

/** Returns undefined if the client has no context for the key, so its next put would be blind. */
export function lastResponseOf({ known }: RequestsView, client: string, key: string): ClientContextView | undefined {
  const shown = known.get(contextKey(client, key));
  return shown?.context.length === 0 ? undefined : shown;
}

/** The result is unambiguous, because client names cannot contain line breaks. */
const contextKey = (client: string, key: string): string => `${client}\n${key}`;
