// Reads from one CouchDB database. Only this file sees the credentials, and no message has them or the server's own text.
import { unescape as decodeLeniently } from 'node:querystring';
import { setTimeout as sleep } from 'node:timers/promises';
import { getStreamAsBuffer, MaxBufferError } from 'get-stream';
import type { z } from 'zod';
import { LabError, tryIgnoringLabError } from '#base/lab-error.ts';
import { parseJsonDocuments } from '#simulator/interop/data/json-documents.ts';

const TIMEOUT_SECONDS = 60;
const MAX_RESPONSE_MIB = 256;
/** How often a request is repeated while the server responds with 429. */
const MAX_RETRIES = 4;
const MAX_RETRY_SECONDS = 30;
const EXAMPLE = 'such as http://localhost:5984/lists';
const SET_CREDENTIALS = 'the environment variables COUCHDB_USER and COUCHDB_PASSWORD';

/**
 * Rejects with LabError `no-database`. A body makes the request a POST, which still only reads. Numbers that would lose
 * precision are read as text, as in an export, and `notes` then says so.
 */
export type ReadDatabase = <T>(
  path: `_changes?${string}` | `_bulk_get?${string}` | '_all_docs',
  schema: z.ZodType<T>,
  body?: object,
) => Promise<{ readonly value: T; readonly notes: readonly string[] }>;

/** A request for less may succeed. */
export class ResponseTooLarge extends LabError {}

function parseAddress(address: string): URL {
  const url = URL.canParse(address) ? new URL(address) : undefined;
  // A slash in a password makes the rest of it a part of the path.
  if (!url?.protocol.match(/^https?:$/) || !/^\/[^@]+$/.test(url.pathname) || url.search || url.hash)
    throw new LabError(
      'bad-arguments',
      `--couchdb takes the address of one database, ${EXAMPLE}. Give credentials in ${SET_CREDENTIALS}.`,
    );
  return url;
}

/** Returns the Authorization header, and removes the credentials from all that the user's module would inherit. */
function takeCredentials(address: string, { username, password }: URL): string | undefined {
  const { env } = process;
  const user = decodeLeniently(username) || env.COUCHDB_USER;
  const secret = decodeLeniently(password) || env.COUCHDB_PASSWORD;
  delete env.COUCHDB_USER;
  delete env.COUCHDB_PASSWORD;

  if (username || password) {
    const userInfo = address.slice(address.indexOf('//'), address.lastIndexOf('@') + 1);
    for (const [name, value] of Object.entries(env)) if (value?.includes(userInfo)) delete env[name];
    process.argv = process.argv.map((argument) => argument.replace(userInfo, '//'));
    process.title = 'ringside-lab'; // overwrites the command line that the system shows
  }
  return user ? `Basic ${new TextEncoder().encode(`${user}:${secret ?? ''}`).toBase64()}` : undefined;
}

function statusProblem(status: number, hasCredentials: boolean): string {
  if (status === 401 && hasCredentials) return 'the user name or password is wrong';
  if (status === 401) return `it needs a login. Set ${SET_CREDENTIALS}`;
  if (status === 403)
    return 'this user may not read it, or the account is locked for some minutes after several wrong passwords';
  if (status === 429)
    return `the server rejected ${MAX_RETRIES + 1} attempts as too many requests (HTTP status 429). Try again later`;
  if (status === 404) return 'there is no such database';
  if (status < 400) return 'the server redirects to another address, which Ringside does not follow. Give that address';
  return `the server responded with HTTP status ${status}`;
}

const hasDropped = (thrown: unknown): boolean =>
  /SOCKET|ECONNRESET|EPIPE|CONTENT_LENGTH/.test(Object(thrown).cause?.code);

function connectionProblem(thrown: unknown): string {
  const { name, cause } = Object(thrown);
  const code = String(cause?.code ?? 'no response');
  if (name === 'TimeoutError') return `the server did not respond within ${TIMEOUT_SECONDS} s`;
  if (code === 'ECONNREFUSED') return 'the connection was refused. Check that CouchDB runs on this port';
  if (code === 'ENOTFOUND') return 'there is no such host';
  return hasDropped(thrown) ? 'the connection dropped. Try again' : `the connection failed (${code})`;
}

/** Repeats a request that the server rejects with 429. It waits as `Retry-After` says, or else twice as long each time. */
async function withRetries(send: () => Promise<Response>): Promise<Response> {
  for (let retries = 0; ; retries++) {
    // The server may have closed an idle connection while the last response was being parsed.
    const response = await send().catch((thrown: unknown) => (hasDropped(thrown) ? send() : Promise.reject(thrown)));
    if (response.status !== 429 || retries === MAX_RETRIES) return response;

    await response.body?.cancel();
    const asked = Number.parseInt(response.headers.get('retry-after') ?? '', 10);
    await sleep(1000 * Math.min(asked >= 0 ? asked : 2 ** retries, MAX_RETRY_SECONDS));
  }
}

/** Makes no request yet. Call it before loading the user's module. Throws LabError `bad-arguments`. */
export function openDatabase(address: string, maxResponseMib = MAX_RESPONSE_MIB): ReadDatabase {
  const url = parseAddress(address);
  const authorization = takeCredentials(address, url);
  const database = url.origin + url.pathname.replace(/\/+$/, '');
  const headers = {
    accept: 'application/json',
    'content-type': 'application/json',
    ...(authorization && { authorization }),
  };
  const fail = (problem: string, Failure = LabError): never => {
    throw new Failure('no-database', `${database} cannot be read: ${problem}.`);
  };
  const failToRead = (thrown: unknown) =>
    thrown instanceof MaxBufferError
      ? fail(`a response is larger than ${maxResponseMib} MiB`, ResponseTooLarge)
      : fail(connectionProblem(thrown));

  return async (path, schema, body) => {
    const response = await withRetries(() =>
      fetch(`${database}/${path}`, {
        headers,
        redirect: 'manual',
        signal: AbortSignal.timeout(TIMEOUT_SECONDS * 1000),
        ...(body && { method: 'POST', body: JSON.stringify(body) }),
      }),
    ).catch(failToRead);
    const reading = response.body && getStreamAsBuffer(response.body, { maxBuffer: maxResponseMib * 2 ** 20 });
    const text = (await reading?.catch(failToRead))?.toString() ?? '';
    if (!response.ok) fail(statusProblem(response.status, authorization !== undefined));

    // One line of JSON Lines is parsed without the slow search for duplicate names, which a server does not send.
    const { documents, notes = [] } =
      tryIgnoringLabError(() => parseJsonDocuments(text.replace(/[\r\n]/g, ''), true)) ?? {};
    const value = schema.safeParse(documents?.[0]?.value).data;
    return { value: value ?? fail('the response is cut off, or is not that of a CouchDB database'), notes };
  };
}
