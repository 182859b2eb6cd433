// The requests that the page of `ringside-lab debug` makes. They contain only data: the module and the call come from
// the command line.
import { randomBytes, randomUUID, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { realpath } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { dirname, relative, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { thrownMessage } from '#base/lab-error.ts';
import { tryParseJson } from '#base/text/json-text.ts';
import { readText } from '#simulator/cli/files.ts';
import { isAllowedOrigin } from '#simulator/cli/origin.ts';
import { MAX_DATA_MIB } from '#simulator/interop/data/data-file.ts';
import type { ConflictExport } from '#simulator/interop/data/database-export.ts';
import type { DebugRun } from '../conflicts/calls/debug-run';
import type { MergeCheck } from '../conflicts/checker/check-input';
import {
  dataRequestSchema,
  listRequestSchema,
  type ModuleStatus,
  responseText,
  statusRequestSchema,
  TOKEN_PARAMETER,
} from '../conflicts/debug-protocol';
import { findTsconfig } from './import-module';
import type { JobFailure } from './module-jobs';
import { findTestProject, folderPrefix } from './test-project';
import type { WatchedModule } from './watched-module';

/** A `file` excludes the others, because it has its own data and model. */
export interface DebugData {
  readonly file?: MergeCheck;
  readonly model?: MergeCheck['model'] | undefined;
  readonly exported?: ConflictExport | undefined;
}

export interface DebugTarget {
  readonly path: string;
  readonly module: WatchedModule;
  readonly call: string | undefined;
  /** Reads the conflict file, if there is one. Its `call`, `mergeFunction` and `imports` are never used. */
  readConflict(): Promise<DebugData>;
}

/** An HTTP status, and the value or the error message. */
type Response = readonly [number, unknown];

/** Enough for a base, 32 siblings and an expected value of the largest size. */
const MAX_BODY_BYTES = 36 * 2 ** 20;
const MAX_LIST_BYTES = 2 * MAX_DATA_MIB * 2 ** 20;
/** How long the browser may take to open a single-use address. */
const SINGLE_USE_MS = 60_000;
/** Shorter than the time after which browsers give up on a request. */
const LONG_POLL_MS = 25_000;
const NOT_DATA: Response = [400, 'The request must contain only data.'];

/** The file may be invalid while the user edits it. */
const tryReadConflict = (target: DebugTarget): Promise<DebugData & { readonly error?: string }> =>
  target.readConflict().catch((thrown: unknown) => ({ error: thrownMessage(thrown) }));

const exportIds = new WeakMap<ConflictExport, string>();

async function moduleStatus(target: DebugTarget, seen: number | undefined): Promise<ModuleStatus> {
  const { path, module, call } = target;
  // A timeout is the usual end of the wait, and the page then asks again.
  if (seen === module.revision)
    await once(module, 'change', { signal: AbortSignal.timeout(LONG_POLL_MS) }).catch(() => {});

  const { revision } = module;
  const source = await readText(path).catch((thrown: unknown) => `// ${thrownMessage(thrown)}`);
  const { file, exported, model, error: conflictError } = await tryReadConflict(target);
  if (exported && !exportIds.has(exported)) exportIds.set(exported, randomUUID());
  const exportId = exported && exportIds.get(exported);
  const conflict = file && { ...file.asWritten, expected: file.expected, model: file.model };
  const folder = folderPrefix('.', dirname(path));
  const project = findTestProject(path, source);
  const settings = findTsconfig(dirname(resolve(path)));
  const tsconfig =
    settings === undefined || settings === resolve('tsconfig.json') ? undefined : relative('.', settings);
  return { revision, path, folder, source, project, tsconfig, call, conflict, model, exportId, conflictError };
}

/** The page marks the line of an error only in the source that it shows. */
async function failedRun({ path, call }: DebugTarget, { error, place }: JobFailure): Promise<DebugRun> {
  const isInSource = place !== undefined && place.file === (await realpath(path).catch(() => path));
  return { call, failure: { error, ...(isInSource && { file: '', line: place.line }) } };
}

async function listVerdicts(target: DebugTarget, body: unknown, signal: AbortSignal): Promise<Response> {
  const request = listRequestSchema.safeParse(body).data;
  if (request === undefined) return NOT_DATA;

  const { module, call } = target;
  const { conflicts, model, usesFileCode } = request;
  const { invariant } = (usesFileCode && (await tryReadConflict(target)).model) || {};
  const input = { conflicts, model: { ...model, invariant } };
  const reply = await module.run({ kind: 'list', input, call, choosesExport: call === undefined }, signal);
  return 'value' in reply ? [200, reply.value] : [422, reply.error];
}

async function respond(target: DebugTarget, name: string, body: unknown, signal: AbortSignal): Promise<Response> {
  if (name === 'status') {
    const request = statusRequestSchema.safeParse(body).data;
    return request ? [200, await moduleStatus(target, request.revision)] : NOT_DATA;
  }
  if (name === 'list') return listVerdicts(target, body, signal);
  if (name === 'export') {
    const { exported, error = 'The command has no export.' } = await tryReadConflict(target);
    return exported ? [200, exported] : [422, error];
  }
  if (name !== 'run' && name !== 'check') return [404, 'There is no such request.'];

  const request = dataRequestSchema.safeParse(body).data;
  if (request === undefined) return NOT_DATA;

  const { module, call } = target;
  const { file, model: fileModel = file?.model } = await tryReadConflict(target);
  const { usesFileCode, model, ...values } = request;
  const { edits, invariant } = (usesFileCode && fileModel) || {};
  const input = { ...values, model: { ...model, edits, invariant }, signature: file?.signature };
  if (name === 'check') {
    const job = { input: { ...input, conflicts: file?.conflicts }, call, choosesExport: call === undefined };
    const reply = await module.run({ kind: 'check', ...job }, signal);
    return 'value' in reply ? [200, reply.value] : [422, reply.error];
  }
  const reply = await module.run({ kind: 'debug', input, call }, signal);
  if ('error' in reply) return [200, await failedRun(target, reply)];

  const { value, printed = [], warning } = reply;
  return [200, { ...value, loadLogs: warning === undefined ? printed : [`Warning: ${warning}`, ...printed] }];
}

/** Returns the page's path, with the token that requests must carry, and a handler for all but the page's own files. */
export function debugServer(target: DebugTarget) {
  const token = randomBytes(16).toString('hex');
  const expected = Buffer.from(`Bearer ${token}`);
  const pagePath = `/#debug-conflict&${TOKEN_PARAMETER}=${token}`;

  const unusedPaths = new Set<string | undefined>();
  /** Returns a path that redirects to the page once. */
  const singleUsePath = () => {
    const path = `/debug/open-${randomUUID()}`;
    unusedPaths.add(path);
    setTimeout(() => unusedPaths.delete(path), SINGLE_USE_MS).unref();
    return path;
  };

  const handle = async (request: IncomingMessage, name: string, signal: AbortSignal): Promise<Response> => {
    const { headers, method } = request;
    const given = Buffer.from(headers.authorization ?? '');
    if (name.startsWith('open-')) return [410, 'This address works only once. Open the one that the command printed.'];
    if (method !== 'POST' || !isAllowedOrigin(headers, undefined))
      return [403, 'Only the debugger’s page may ask this.'];
    if (given.length !== expected.length || !timingSafeEqual(given, expected))
      return [403, 'This address is not that of the running command. Open the address that it printed.'];
    if (!(Number(headers['content-length']) <= (name === 'list' ? MAX_LIST_BYTES : MAX_BODY_BYTES)))
      return [413, 'The request is too large.'];

    return respond(target, name, tryParseJson(await text(request)), signal);
  };

  const intercept = (request: IncomingMessage, response: ServerResponse): boolean => {
    const send = ([status, value]: Response) =>
      response.writeHead(status, { 'Content-Type': 'application/json' }).end(responseText(value));

    // Another name that resolves to this computer may belong to an attacker (DNS rebinding).
    if (!/^(localhost|127\.0\.0\.1|\[::1\])(:\d+)?$/.test(request.headers.host ?? '')) {
      send([403, 'Open this page as localhost.']);
      return true;
    }
    if (unusedPaths.delete(request.url)) {
      response.writeHead(303, { Location: pagePath, 'Cache-Control': 'no-store' }).end();
      return true;
    }
    const name = /^\/debug\/(.*)/.exec(request.url ?? '')?.[1];
    if (name === undefined) return false;

    const closed = new AbortController();
    response.on('close', () => closed.abort());
    handle(request, name, closed.signal).then(send, (thrown: unknown) => send([500, thrownMessage(thrown)]));
    return true;
  };
  return { pagePath, singleUsePath, intercept };
}
