// Builds and validates client requests. An invalid request uses up no request id (rule 1). By default, a named client
// (`lab.client(name)`) writes with its last context for the key. Other callers must pass a context explicitly.

import type { RequestId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import type { ClientRequest } from '#store/protocol/inputs.ts';
import { quorumField } from '#store/protocol/quorum-levels.ts';
import { checkKey, valueFrom } from '#store/protocol/value.ts';
import type { GivenContext } from '../../cluster/conductor/commands/command';
import { decodeContext } from './context-token';
import type { ClientPutOptions, GetOptions } from './lab-api';

/** Builds the request with the given id. Throws a LabError if the request is invalid. */
export type RequestBuilder = (request: RequestId) => ClientRequest<GivenContext>;

/** The option with which a script names the request whose response supplied `context`. Equal clocks have equal tokens. */
export const CONTEXT_SOURCE = Symbol('context source');

type WriteOptions = ClientPutOptions & { readonly [CONTEXT_SOURCE]?: RequestId };

export const buildGet =
  (key: string, options: GetOptions, client?: string): RequestBuilder =>
  (request) => {
    checkKey(key);
    const all = options.all === true && ({ all: true } as const);
    return { ...requestHeader(request, client, key), op: 'get', ...all, ...quorumField('get', options) };
  };

export const buildPut =
  (key: string, value: unknown, options: ClientPutOptions, client?: string): RequestBuilder =>
  (request) => {
    checkKey(key);
    const context = contextFrom(key, options, client);
    return {
      ...requestHeader(request, client, key),
      op: 'put',
      value: valueFrom(value),
      context,
      ...quorumField('put', options),
    };
  };

export const buildDelete =
  (key: string, options: ClientPutOptions, client?: string): RequestBuilder =>
  (request) => {
    checkKey(key);
    const context = contextFrom(key, options, client);
    return { ...requestHeader(request, client, key), op: 'delete', context, ...quorumField('delete', options) };
  };

const requestHeader = (request: RequestId, client: string | undefined, key: string) =>
  client === undefined ? { request, key } : { request, client, key };

function contextFrom(key: string, options: WriteOptions, client: string | undefined): GivenContext {
  const { context, blind, [CONTEXT_SOURCE]: answer } = options;
  if (context !== undefined && blind === true) {
    throw new LabError('bad-context', 'A blind write has no context: leave out `blind`, or the context.');
  }

  const clock = context === undefined ? undefined : decodeContext(key, context);
  if (answer !== undefined && blind !== true) return { answer, received: clock ?? [] };
  if (clock !== undefined) return clock;
  return client === undefined || blind === true ? undefined : 'known';
}

const MAX_NAME = 40;
const INVISIBLE_NAMES: Readonly<Record<string, string>> = {
  '\t': ' (a tab)',
  '\n': ' (a line break)',
  '\r': ' (a line break)',
  '\u200d': ' (a joiner, as in some emoji)',
};

export function parseClientName(name: unknown): string {
  // Control and format characters are rejected because they would be invisible in the UI.
  const [invisible] = (typeof name === 'string' && /\p{C}/u.exec(name)) || [];
  if (invisible !== undefined) {
    const code = invisible.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0');
    const character = `U+${code}${INVISIBLE_NAMES[invisible] ?? ''}`;
    throw new LabError(
      'bad-client',
      `A client name cannot contain the invisible character ${character}. Remove it from ${JSON.stringify(name)}.`,
    );
  }

  if (typeof name === 'string' && name.trim() !== name)
    throw new LabError('bad-client', `A client name cannot begin or end with a space; got ${JSON.stringify(name)}.`);
  if (typeof name === 'string' && name !== '' && [...name].length <= MAX_NAME) return name;
  throw new LabError(
    'bad-client',
    `A client name must have 1 to ${MAX_NAME} characters, for example 'phone'; got ${JSON.stringify(name) ?? 'nothing'}.`,
  );
}
