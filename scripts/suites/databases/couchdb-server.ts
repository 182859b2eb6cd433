// Starts a throwaway CouchDB on loopback, from where `.ci/install` puts it.
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { freePort } from '#course/classroom/testing/redis-server.ts';

export const CACHE = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'ringside');
const PREFIX = join(CACHE, 'couchdb');
const PROGRAM = join(PREFIX, 'bin', 'couchdb');
const POLL_MS = 100;
const START_LIMIT_MS = 120_000;

export const LOGIN = { COUCHDB_USER: 'tester', COUCHDB_PASSWORD: 'se/cr@et-7' };

export const hasCouchDb = (): boolean => existsSync(PROGRAM);

/** Automatic compaction is off, so that a base is gone only if a test says so. */
const settingsFor = (folder: string, port: number): string => `[couchdb]
single_node = true
database_dir = ${folder}
view_index_dir = ${folder}
[smoosh]
state_dir = ${folder}
db_channels = upgrade_dbs
[cluster]
n = 1
[chttpd]
bind_address = 127.0.0.1
port = ${port}
[replicator]
startup_jitter = 1
[admins]
${LOGIN.COUCHDB_USER} = ${LOGIN.COUCHDB_PASSWORD}
[log]
level = error
`;

async function waitUntil(what: string, isDone: () => Promise<boolean>): Promise<void> {
  for (let waitedMs = 0; !(await isDone()); waitedMs += POLL_MS) {
    if (waitedMs > START_LIMIT_MS) throw new Error(`CouchDB did not ${what}.`);
    await sleep(POLL_MS);
  }
}

export type CouchDb = Awaited<ReturnType<typeof startCouchDb>>;

export async function startCouchDb() {
  if (!hasCouchDb()) throw new Error('CouchDB is not installed. Install micromamba, and run .ci/install.');

  const folder = mkdtempSync(join(tmpdir(), 'ringside-couchdb-'));
  const port = await freePort();
  writeFileSync(join(folder, 'local.ini'), settingsFor(folder, port));
  // Without -name, Erlang opens no other port. The rest keeps it from spinning while it waits.
  writeFileSync(join(folder, 'vm.args'), '+Bd -noinput +S 1 +sbwt none +sbwtdcpu none +sbwtdio none\n');
  const env = {
    COUCHDB_ARGS_FILE: join(folder, 'vm.args'),
    COUCHDB_INI_FILES: `${PREFIX}/lib/couchdb/etc/default.ini ${folder}/local.ini`,
  };
  const server = execa(PROGRAM, { env, cwd: folder, reject: false, all: true });

  const origin = `http://127.0.0.1:${port}`;
  const authorization = `Basic ${btoa(`${LOGIN.COUCHDB_USER}:${LOGIN.COUCHDB_PASSWORD}`)}`;
  const headers = { authorization, accept: 'application/json', 'content-type': 'application/json' };
  const send = async <T>(method: string, path: string, body?: object | string): Promise<T> => {
    const text = typeof body === 'string' ? body : JSON.stringify(body);
    const response = await fetch(`${origin}/${path}`, { method, headers, body: text });
    if (!response.ok) throw new Error(`${method} ${path}: ${await response.text()}`);
    return response.json();
  };
  await waitUntil('start', async () => {
    if (server.nodeChildProcess.exitCode !== null) throw new Error(`CouchDB failed: ${(await server).all}`);
    return send('GET', '_replicator').then(Boolean, () => false);
  });

  const endpoint = (name: string) => ({ url: `${origin}/${name}`, headers: { Authorization: authorization } });
  return {
    origin,
    send,
    addressWithLogin: (name: string) =>
      `http://${LOGIN.COUCHDB_USER}:${encodeURIComponent(LOGIN.COUCHDB_PASSWORD)}@127.0.0.1:${port}/${name}`,
    replicate: (from: string, to: string) =>
      send('POST', '_replicate', { source: endpoint(from), target: endpoint(to), use_checkpoints: false }),
    async compact(name: string) {
      await send('POST', `${name}/_compact`, {});
      await waitUntil('compact', async () => !(await send<{ compact_running: boolean }>('GET', name)).compact_running);
    },
    async stop() {
      server.kill('SIGKILL');
      await server;
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
