// Tests the `debug` subcommand through its server, on projects in temporary folders.
// scripts/suites/package.test.ts opens its page.
// @module-tag long
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { type IncomingMessage, request } from 'node:http';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { execa } from 'execa';
import { beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import type { DebugRun } from '#debugger/conflicts/calls/debug-run.ts';
import { type ModuleStatus, parseResponse } from '#debugger/conflicts/debug-protocol.ts';
import { bundleModule } from '#simulator/cli/testing/bundle-module.ts';
import type { ConflictExport } from '#simulator/interop/data/database-export.ts';

const DATA = { base: { n: 10 }, siblings: [{ n: 7 }, { n: 12 }] };
let command = '';

beforeAll(async () => {
  const { folder, file, remove } = await bundleModule('src/app/cli/ringside-lab.ts');
  command = file;
  mkdirSync(join(folder, 'dist'));
  writeFileSync(join(folder, 'dist', 'index.html'), 'the page');
  return remove;
});

function start(files: Readonly<Record<string, string>>, ...args: string[]) {
  const folder = mkdtempSync(join(tmpdir(), 'ringside debug '));
  /** Saves as many editors do, by renaming a new file. */
  const write = (path: string, content: string) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, `${path}~`), content);
    renameSync(join(folder, `${path}~`), join(folder, path));
  };
  for (const [path, content] of Object.entries(files)) write(path, content);

  const child = execa(process.execPath, [command, 'debug', ...args, '--port', '0'], { cwd: folder, reject: false });
  onTestFinished(async () => {
    child.kill();
    await child;
    rmSync(folder, { recursive: true });
  });
  return { folder, write, child };
}

async function serveProject(files: Readonly<Record<string, string>>, ...args: string[]) {
  const { folder, write, child } = start(files, ...args);
  let output = '';
  await new Promise((resume) => {
    child.stdout.on('data', (part) => {
      output += part;
      if (output.includes('Ctrl-C')) resume(output);
    });
    void child.then(resume);
  });
  const [, origin = '', token] = /(http:\/\/localhost:\d+)\/#debug-conflict&token=(\w{32})$/m.exec(output) ?? [];
  const own = { origin, authorization: `Bearer ${token}` };

  const send = async (path: string, body?: unknown, headers: Record<string, string> = own) => {
    const response = await new Promise<IncomingMessage>((succeed, reject) =>
      request(origin, { path, method: body === undefined ? 'GET' : 'POST', headers }, succeed)
        .on('error', reject)
        .end(JSON.stringify(body)),
    );
    return { status: response.statusCode, body: await text(response) };
  };
  const post = async <T>(name: string, body: unknown) => parseResponse((await send(`/debug/${name}`, body)).body) as T;
  const run = (data: object = DATA) => post<DebugRun>('run', data);

  /** Waits until the server reports the change, as the page does, and runs the conflict again. */
  const save = async (path: string, content: string) => {
    const { revision } = await post<ModuleStatus>('status', {});
    write(path, content);
    expect((await post<ModuleStatus>('status', { revision })).revision).toBeGreaterThan(revision);
    return run();
  };
  return { folder, output, own, send, post, run, save, child };
}

const resultOf = ({ observed, failure }: DebugRun) => {
  const result = observed?.results[0];
  return result && 'value' in result ? result.value : failure?.error;
};

const SYNC = `import { sum } from '@/sum';
type Stock = { n: number };
export const mergeStock = (local: Stock, remote: Stock, base: Stock) => ({ n: sum(local.n, remote.n, base.n) });`;

test.each(['module', 'commonjs'])('a saved import runs again, and errors have their place (%s)', async (type) => {
  const { run, save, post } = await serveProject(
    {
      'package.json': JSON.stringify({ type }),
      'tsconfig.json': '{ "files": [], "references": [{ "path": "./tsconfig.app.json" }] }',
      'tsconfig.app.json': '{ "compilerOptions": { "paths": { "@/*": ["./src/*"] } } }',
      'src/sync.ts': SYNC,
      'src/sum.ts': "export const sum = (a: number, b: number) => (console.log('adding', a), a + b);",
      'src/lib/unused.ts': '',
    },
    'src/sync.ts',
  );
  expect(await run()).toMatchObject({
    call: 'mergeStock(local, remote, base)',
    observed: { results: [{ value: { n: 19 }, logs: ['adding 7'] }, { logs: ['adding 12'] }] },
  });

  expect(await post('status', {})).toMatchObject({ folder: 'src/', tsconfig: 'tsconfig.app.json' });

  expect(resultOf(await save('src/sum.ts', '\nexport const sum = (;'))).toMatch(/src.sum\.ts, line 2: syntax error/);
  expect(resultOf(await save('src/sum.ts', "\n\nexport * from './lib/add';"))).toMatch(/sum\.ts, line 3: Cannot find/);
  const throwing = 'type N = number;\nexport const sum = (a: any): N =>\n  a.b.c;';
  expect(resultOf(await save('src/lib/add.ts', throwing))).toMatch(/^src.lib.add\.ts, line 3: TypeError/);
  expect(resultOf(await save('src/lib/add.ts', 'export const sum = (a, b, o) => a + b - o;'))).toEqual({ n: 9 });

  expect(await post('check', { ...DATA, model: { fields: { n: 'counter' } } })).toMatchObject({ verdict: 'passed' });
  const deleted = await run({ ...DATA, siblings: [{ n: 7 }, { $js: 'undefined' }] });
  expect(deleted.observed?.conflict.siblings).toStrictEqual([{ n: 7 }, undefined]);
  expect(deleted.failure).toMatchObject({ file: '', line: 3 });
});

test('the command survives an endless loop, an exit and a crash of Node', async () => {
  const merge = (body: string) => `export default (local, remote) => {\n  ${body}\n};`;
  const { run, save } = await serveProject({ 'merge.mjs': merge('for (;;);') }, 'merge.mjs', '--timeout', '0.5');

  expect(resultOf(await run())).toMatch(/^merge\.mjs, line \d: .*did not return within 0\.5 s/);
  expect(resultOf(await save('merge.mjs', merge('process.exit(3);')))).toContain('process.exit(3)');
  // V8 also ends the whole process if a loop fills the memory, but that takes seconds.
  expect(resultOf(await save('merge.mjs', merge('process.kill(process.pid, 9);')))).toContain('Node crashed');
  expect(resultOf(await save('merge.mjs', merge('return (;')))).toContain('merge.mjs, line 2: ');
  expect(resultOf(await save('merge.mjs', merge('return remote;')))).toEqual({ n: 12 });
});

test('a tsconfig.json that extends a missing package is a warning, and the files that it extends are watched', async () => {
  const aliasTo = (name: string) => JSON.stringify({ compilerOptions: { paths: { pick: [`./${name}.ts`] } } });
  const files = {
    'tsconfig.json': JSON.stringify({ extends: 'shared/base.json', ...JSON.parse(aliasTo('config/first')) }),
    'config/paths.json': aliasTo('first'),
    'config/first.ts': 'export const pick = (a, b) => a;',
    'config/second.ts': 'export const pick = (a, b) => b;',
    'a.ts': "export { pick } from 'pick';",
  };
  const { run, save } = await serveProject(files, 'a.ts', '--call', 'pick(local, remote)');

  const first = await run();
  expect([resultOf(first), first.loadLogs]).toEqual([{ n: 7 }, [expect.stringMatching(/^Warning: tsconfig.*shared/)]]);
  expect((await save('node_modules/shared/base.json', '{}')).loadLogs).toEqual([]);
  expect(resultOf(await save('tsconfig.json', '{ "extends": "./config/paths" }'))).toEqual({ n: 7 });
  expect(resultOf(await save('config/paths.json', aliasTo('second')))).toEqual({ n: 12 });
});

test('a misspelt call is not blamed on the function', async () => {
  const files = { 'a.mjs': 'export class Notes { merge(a) { return a; } }' };
  const { run } = await serveProject(files, 'a.mjs', '--call', 'new Notes().marge(local)');
  expect(await run()).toEqual({
    call: 'new Notes().marge(local)',
    failure: { error: expect.stringContaining(`unknown method "marge" (did you mean 'merge'?)`) },
  });
});

test('the status follows the conflict file, also through a mistake', async () => {
  const files = { 'a.mjs': 'export default (a, b) => b;', 'conflict.json': JSON.stringify(DATA) };
  const { save, post } = await serveProject(files, 'a.mjs', 'conflict.json');

  await save('conflict.json', '{ "local": 1');
  expect(await post('status', {})).toMatchObject({ conflictError: expect.stringContaining('conflict.json') });
  await save('conflict.json', '{ "local": 1, "remote": 2, "expected": 3 }');
  expect(await post('status', {})).toMatchObject({
    conflict: { siblings: [1, 2], expected: 3 },
    conflictError: undefined,
  });
});

test('what a module prints as it loads is shown, and its processes end with each save and with the command', async () => {
  const server =
    "require('net').createServer().listen(0, '127.0.0.1', function () { console.log(this.address().port); })";
  const source = `import { spawn } from 'node:child_process';
    import { once } from 'node:events';
    console.log(String(await once(spawn(process.execPath, ['-e', "${server}"]).stdout, 'data')));
    export default (a, b) => b;`;
  const { run, save, child } = await serveProject({ 'a.mjs': source }, 'a.mjs');
  const isListening = ({ loadLogs }: DebugRun) =>
    new Promise((succeed) => {
      const socket = connect(Number(loadLogs?.[0]), '127.0.0.1', () => succeed(Boolean(socket.destroy())));
      socket.on('error', () => succeed(false));
    });

  const first = await run();
  expect(await isListening(first)).toBe(true);
  const second = await save('a.mjs', `${source}\n`);
  await expect.poll(() => isListening(first), { timeout: 20_000 }).toBe(false);
  expect(await isListening(second)).toBe(true);
  child.kill('SIGKILL');
  await expect.poll(() => isListening(second), { timeout: 20_000 }).toBe(false);
});

test.runIf(process.platform === 'linux')(
  '--open gives the browser a single-use address, and not the token',
  async () => {
    const opener = mkdtempSync(join(tmpdir(), 'ringside-'));
    onTestFinished(() => rmSync(opener, { recursive: true }));
    writeFileSync(join(opener, 'xdg-open'), '#!/bin/sh\necho "$@" > "$0.tmp" && mv "$0.tmp" "$0.txt"', { mode: 0o755 });
    vi.stubEnv('PATH', `${opener}:${process.env.PATH}`);
    onTestFinished(() => void vi.unstubAllEnvs());

    const { own } = await serveProject({ 'a.mjs': 'export default (a, b) => b;' }, 'a.mjs', '--open');
    const token = own.authorization.replace('Bearer ', '');
    const given = await vi.waitFor(() => readFileSync(join(opener, 'xdg-open.txt'), 'utf8').trim(), 20_000);
    expect(given).not.toContain(token);
    const open = async () => (await fetch(given, { redirect: 'manual' })).headers.get('location');
    expect(await open()).toContain(`token=${token}`);
    expect(await open()).toBeNull();
  },
);

test('the conflicts of an export are judged again after a save', async () => {
  const path = fixturePath('couchdb', 'deep.with-base.json');
  const { post, save } = await serveProject({ 'a.mjs': 'export default (local, remote) => local;' }, 'a.mjs', path);
  const exported = await post<ConflictExport>('export', {});
  const conflicts = exported.conflicts.map(({ key, base, siblings }) => ({ key, base, siblings }));
  expect(await post('list', { conflicts })).toMatchObject([{ key: 'deep', group: 'brought back' }]);
  expect(await post('list', { conflicts, call: 'local' })).toContain('only data');

  await save('a.mjs', 'export default (local, remote) => remote;');
  expect(await post('list', { conflicts })).toMatchObject([{ key: 'deep', group: 'lost' }]);
});

test('the page gets the model of --model, also after a save', async () => {
  const files = { 'a.mjs': 'export default (local, remote) => local;', 'model.json': '{"fields":{"by":"writer"}}' };
  const { post, save } = await serveProject(files, 'a.mjs', '--model', 'model.json');
  expect(await post('status', {})).toMatchObject({ model: { fields: { by: { type: 'writer' } } } });

  await save('model.json', '{"fields":{"by":"author"}}');
  expect(await post('status', {})).toMatchObject({ conflictError: expect.stringContaining('Invalid fields.by') });
});

test('a request without the token, from another origin or with code runs nothing', async () => {
  const mark = (name: string) => `process.getBuiltinModule('fs').writeFileSync('${name}', '')`;
  const code = mark('injected');
  const { folder, own, send, post, run } = await serveProject(
    {
      'merge.mjs': `export const merge = (local) => (${mark('called')}, local);`,
      'other.mjs': code,
      'conflict.json': JSON.stringify({
        ...DATA,
        call: code,
        mergeFunction: code,
        model: { invariant: "() => typeof process.pid === 'number' ? 'in Node' : 'in the sandbox'" },
      }),
    },
    ...['merge.mjs', 'conflict.json', '--call', 'merge(local, remote)'],
  );
  const { origin, authorization } = own;
  const elsewhere = origin.replace('localhost', 'other.test');

  for (const headers of [
    { origin },
    { origin, authorization: `Bearer ${'0'.repeat(32)}` },
    { authorization },
    { authorization, origin: elsewhere },
    { authorization, origin: 'http://localhost:1' },
    { authorization, origin: elsewhere, host: new URL(elsewhere).host },
  ])
    for (const name of ['status', 'run', 'check'])
      expect((await send(`/debug/${name}`, name === 'status' ? {} : DATA, headers)).status).toBe(403);

  for (const extra of [
    { call: code },
    { mergeFunction: code },
    { imports: { './x': code } },
    { signature: '(a, b)' },
    { module: 'other.mjs' },
    { model: { invariant: `() => ${code}` } },
    { model: { edits: { edit: `() => ${code}` } } },
  ])
    for (const name of ['run', 'check']) expect((await send(`/debug/${name}`, { ...DATA, ...extra })).status).toBe(400);
  expect(existsSync(join(folder, 'called'))).toBe(false);

  expect(await send('/')).toEqual({ status: 200, body: 'the page' });
  expect((await send('/', undefined, { host: new URL(elsewhere).host })).status).toBe(403);
  for (const path of ['/merge.mjs', '/conflict.json', '/../command.js', '/%2e%2e%2fcommand.js'])
    expect((await send(path)).status).toBe(404);

  expect(resultOf(await run({ siblings: [code, 'b'] }))).toBe(code);
  expect(JSON.stringify(await post('status', {}))).not.toContain('injected');
  expect(JSON.stringify(await post('check', { ...DATA, usesFileCode: true }))).toMatch(
    /^(?!.*in Node").*in the sandbox/,
  );
  expect(['called', 'injected'].filter((name) => existsSync(join(folder, name)))).toEqual(['called']);
});

test('without --call, the call of a conflict file is not run, and several candidates are listed', async () => {
  const conflict = JSON.stringify({ ...DATA, call: 'mergeTags(local, remote)' });
  const source =
    'export const isMergeable = (a) => true, mergeTags = (local, remote, base) => local; export class Notes { resolve(local, remote) { return remote; } }';
  const files = { 'conflict.json': conflict, 'a.js': source, 'b.js': `${source} export default (a, b) => b;` };

  const { failed, stderr } = await start(files, 'a.js').child;
  expect(failed).toBe(true);
  expect(stderr.match(/^ {2}--call .*/gm)?.sort()).toEqual([
    '  --call "mergeTags(local, remote, base)"',
    '  --call "new Notes().resolve(local, remote)"',
  ]);

  const { output, run } = await serveProject(files, 'b.js', 'conflict.json');
  expect(output).toContain('The call in conflict.json is not used');
  expect(await run()).toMatchObject({
    call: 'merge(local, remote)',
    observed: { results: [{ value: { n: 12 } }, {}] },
  });
});
