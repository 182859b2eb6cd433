// Packs the package, installs it offline into an empty folder, and tests each way of using it.

import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import type { Readable } from 'node:stream';
import { execa, execaSync } from 'execa';
import { unzipSync } from 'fflate';
import { chromium } from 'playwright';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { assignmentText } from '#course/assignments/assignment-file.ts';
import { assignmentOf, exerciseItem, solvedSubmission } from '#course/assignments/testing/simulated-students.ts';
import { startClassProcess } from '#course/classroom/testing/class-process.ts';
import { hasRedis, startRedis } from '#course/classroom/testing/redis-server.ts';
import { CODING_EXERCISES } from '#course/content/coding/index.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { pageLaunchOptions } from '../browsers/find-browser.mjs';
import { addItem, classBar, clickButton, joinClass, startTeaching } from '../browsers/live-class';
import { bundledPackageNames } from '../build.mjs';
import { root } from '../install.mjs';
import { codeBlocksOf, completeProgram } from '../manual/code-blocks';
import { killProcessGroup, OWN_PROCESS_GROUP } from '../test/kill-processes.mjs';
import { hasCouchDb, LOGIN, startCouchDb } from './databases/couchdb-server';

const MAX_PACKAGES = 12;
/** esbuild, which tsx needs, has a binary of 11 MB. */
const MAX_BYTES = 27.5 * 1024 * 1024;
/** The package's dependencies. npm may not have cached their metadata, so they are packed from this checkout. */
const DEPENDENCIES = ['tsx', 'esbuild', `@esbuild/${process.platform}-${process.arch}`];

const home = realpathSync(mkdtempSync(join(tmpdir(), 'ringside package ')));
const installed = join(home, 'node_modules', 'ringside-lab');
const command = join(home, 'node_modules', '.bin', 'ringside-lab');
// Drop the variables set by the parent npm process, which would point the nested npm at this checkout.
// With Vitest's NODE_ENV, the page would be built with React's development version.
const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(npm_|INIT_CWD$|NODE_ENV$)/.test(name)),
);

/** Runs a program (by default in the install folder), asserts that it succeeds, and returns its output. */
function run(program: string, args: readonly string[], cwd = home): string {
  return execaSync(program, args, { cwd, env, extendEnv: false }).stdout;
}

beforeAll(() => {
  run('npm', ['pack', '--pack-destination', home], root);
  const [tarball = ''] = readdirSync(home);
  const pack = (name: string) => run('npm', ['pack', '--ignore-scripts', join(root, 'node_modules', name)]);
  const overrides = Object.fromEntries(DEPENDENCIES.map((name) => [name, `file:${join(home, pack(name))}`]));
  writeFileSync(join(home, 'package.json'), JSON.stringify({ private: true, type: 'module', overrides }));
  run('npm', ['install', '--offline', '--ignore-scripts', '--no-audit', '--no-fund', join(home, tarball)]);
}, 600_000);

afterAll(() => rmSync(home, { recursive: true, force: true }));

test('the installed package stays within its size budget', () => {
  const files = readdirSync(join(home, 'node_modules'), { recursive: true, encoding: 'utf8' });
  // esbuild's install script replaces its launcher with a hard link to the binary, which packing has made a copy.
  const counted = files.filter((file) => !/(^|[\\/])(\.bin|(?<!@)esbuild[\\/]bin)[\\/]esbuild$/.test(file));
  const bytes = counted.reduce((sum, file) => sum + statSync(join(home, 'node_modules', file)).size, 0);
  const { packages } = JSON.parse(readFileSync(join(home, 'node_modules', '.package-lock.json'), 'utf8'));
  expect(Object.keys(packages).length).toBeLessThanOrEqual(MAX_PACKAGES);
  expect(bytes).toBeLessThanOrEqual(MAX_BYTES);
});

test('the package includes the license of every library bundled into the page', () => {
  const builtIn = bundledPackageNames();
  expect(builtIn).toContain('react');
  const licenses = readFileSync(join(installed, 'dist', 'licenses.md'), 'utf8');
  const licensed = [...licenses.matchAll(/^## (\S+) - \d/gm)].map(([, name]) => name);
  expect(licensed).toEqual(expect.arrayContaining([...builtIn, '@fontsource-variable/inter', 'tailwindcss']));
});

test.each(['dist', 'lib'])('every entry of %s/licenses.md has the text of its licence', (folder) => {
  const [, ...entries] = readFileSync(join(installed, folder, 'licenses.md'), 'utf8').split(/^## (?=\S+ - \d)/m);
  const grant =
    /Permission (is hereby granted|to use)|Redistribution and use|Grant of Copyright|Licensed under the Apache/i;
  expect(entries.length).toBeGreaterThan(10);
  expect(entries.filter((entry) => !grant.test(entry))).toEqual([]);
});

test('the package has every page of the manual, and everything that they link to', () => {
  const pagesIn = (folder: string) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) => /(?<!licenses)\.md$/.test(name));
  const targets = pagesIn(installed).flatMap((page) => {
    const prose = readFileSync(join(installed, page), 'utf8').replace(/^```.*?^```$/gms, '');
    return [...prose.matchAll(/\]\((?![a-z]+:)([^)#\s]+)/g)].map(([, target = '']) => join(dirname(page), target));
  });

  expect(pagesIn(join(installed, 'docs'))).toEqual(pagesIn(join(root, 'docs')));
  expect(targets).toContainEqual(expect.stringMatching(/\.png$/));
  expect(targets.filter((target) => !existsSync(join(installed, target)))).toEqual([]);
});

test('the CLI runs a script and produces the same trace as the source', async () => {
  writeFileSync(join(home, 'script.json'), '{ "seed": 3, "steps": [{ "put": ["k", "v"] }, { "get": "k" }] }');
  const { steps, traceHash } = JSON.parse(run(command, ['lab', 'script.json', '--json']));
  expect(steps[1].result).toMatchObject({ outcome: 'ok', siblings: ['v'] });
  const lab = await create({}, { seed: 3 });
  await lab.put('k', 'v');
  await lab.get('k');
  expect(traceHash).toBe(await lab.traceHash());
  await lab.close();
});

test('the CLI runs a swarm of randomised tests on worker threads', () => {
  const output = run(command, ['swarm', '--seeds', '1..4', '--operations', '40', '--jobs', '2']);
  expect(output).toMatch(/^4 seeds in/m);
  expect(output).toContain('No seed failed.');
});

test('the CLI lists its subcommands and has help for each', () => {
  expect(run(command, ['--help'])).toMatch(
    /^ {2}page .*\n {2}lab .*\n {2}grade .*\n {2}check-merge .*\n {2}debug .*\n {2}swarm .*\n {2}assign .*\n {2}class /ms,
  );
  expect(run(command, ['lab', '--help'])).toMatch(/^Usage: ringside-lab lab \[options\] \[input\]/);
});

const PROGRAM = `import { RingsideStore } from 'ringside-lab/keyv';
import { withCluster } from 'ringside-lab/testing';
import { create, type ErrorCode, type Lab, LabError, type OperationResult } from 'ringside-lab';
const lab: Lab = await create({ nodes: 3, consistency: 'cp' }, { seed: 7 });
const { outcome, siblings = [] }: OperationResult = await lab.put('cart', ['pen']);
const stored: readonly string[] = lab.events({ kind: 'VersionStored' }).map(({ kind }) => kind);
// @ts-expect-error: there is no such consistency
const refused: unknown = await create({ consistency: 'perhaps' }).catch((thrown: unknown) => thrown);
// @ts-expect-error: there is no such code
export const misspelt: ErrorCode = 'bad-confg';
class OwnError extends LabError {}
const own: LabError = new OwnError('my-code', 'Programs may use their own codes.');
if (own.code !== 'my-code') throw own;
const store = new RingsideStore(lab);
await store.set('tool', 'hammer');
const failure = withCluster({ nodes: 3 }, () => Promise.reject(new Error('no')))().then(() => '', String);
export const results = [outcome, siblings, stored.length > 0, refused instanceof LabError && refused.code, await store.get('tool'), (await failure).includes('#run=')];
await lab.close();
`;

test.each([
  ['typescript/bin/tsc6', 'nodenext', 'nodenext'],
  ['@typescript/native/bin/tsc', 'esnext', 'bundler'],
])(
  'a program that imports the package type-checks under --strict (%s, module %s, resolution %s)',
  (compiler, module, resolution) => {
    writeFileSync(join(home, 'program.ts'), PROGRAM);
    const strict = [
      '--strict',
      '--exactOptionalPropertyTypes',
      '--noUncheckedIndexedAccess',
      '--skipLibCheck',
      'false',
    ];
    const kind = ['--module', module, '--moduleResolution', resolution, '--target', 'es2022', '--lib', 'es2022'];
    run(process.execPath, [join(root, 'node_modules', compiler), 'program.ts', ...strict, ...kind]);
    const results = run(process.execPath, [
      '--input-type=module',
      '--eval',
      'console.log(JSON.stringify((await import("./program.js")).results))',
    ]);
    expect(JSON.parse(results)).toEqual(['ok', [['pen']], true, 'bad-config', 'hammer', true]);
  },
);

test('the manual’s programs compile with the settings of a new TypeScript project', () => {
  const project = join(home, 'new-project');
  mkdirSync(join(project, 'node_modules'), { recursive: true });
  for (const name of ['@types', 'keyv'])
    symlinkSync(join(root, 'node_modules', name), join(project, 'node_modules', name), 'junction');

  const pages = ['README.md', ...readdirSync(join(root, 'docs')).map((name) => `docs/${name}`)];
  const programs = pages
    .filter((page) => page.endsWith('.md'))
    .flatMap((page) =>
      codeBlocksOf(readFileSync(join(root, page), 'utf8'))
        .filter(({ language, file, text }) => language === 'js' && file === undefined && text.includes('await '))
        .map(({ text }, i) => ({ name: `${basename(page, '.md')}-${i + 1}.ts`, text })),
    );
  programs.push({ name: 'context.ts', text: "await lab.put('k', 'v', { context: (await lab.get('k')).context });" });
  expect(programs.length).toBeGreaterThan(5);
  for (const { name, text } of programs) writeFileSync(join(project, name), completeProgram(text));
  writeFileSync(join(project, 'sync.d.mts'), 'export function resolve(...versions: object[]): object;'); // the reader's

  const tsc = join(root, 'node_modules', '@typescript/native/bin/tsc');
  run(process.execPath, [tsc, '--init'], project);
  expect(run(process.execPath, [tsc, '--noEmit', '--types', 'node'], project)).toBe('');
});

test('the CLI serves a working page', async () => {
  const browser = await chromium.launch(pageLaunchOptions());
  const server = execa(command, ['--port', '0'], {
    cwd: home,
    env,
    extendEnv: false,
    stderr: 'inherit',
    reject: false,
    ...OWN_PROCESS_GROUP,
  });
  try {
    const address = await addressIn(server.stdout);
    const page = await browser.newPage();
    await page.goto(address);
    await page.waitForFunction(() => window.ringside !== undefined);
    const put = await page.evaluate(async () => {
      await window.ringside?.speed('max');
      return window.ringside?.put('k', 'v');
    });
    expect(put).toMatchObject({ outcome: 'ok' });
  } finally {
    await browser.close();
    killProcessGroup(server.nodeChildProcess);
  }
});

test('the CLI debugs a function with its imports, and the page follows a saved fix', async () => {
  const files = {
    'tsconfig.json': '{ "compilerOptions": { "paths": { "@/*": ["./src/*"] } } }',
    'conflict.json': '{ "base": ["jam", "tea"], "siblings": [["jam"], ["jam", "oil", "tea"]] }',
    'node_modules/sets/index.js': 'exports.union = (a, b) => [...new Set([...a, ...b])].sort();',
    'src/kept.ts': 'export const isKept = (): boolean => true;',
    'src/sync.ts': `import { union } from 'sets';
      import { isKept } from '@/kept';
      export const mergeItems = (base: string[], local: string[], remote: string[]) =>
        union(local, remote).filter((item: string) => isKept(item, base, [local, remote]));`,
  };
  const app = join(home, 'app');
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(app, path)), { recursive: true });
    writeFileSync(join(app, path), text);
  }
  const options = { cwd: app, env, extendEnv: false, reject: false, ...OWN_PROCESS_GROUP };
  const server = execa(command, ['debug', 'src/sync.ts', 'conflict.json', '--port', '0'], options);
  onTestFinished(() => killProcessGroup(server.nodeChildProcess));
  const browser = await chromium.launch(pageLaunchOptions());
  onTestFinished(() => browser.close());

  const page = await browser.newPage();
  page.setDefaultTimeout(90_000);
  const shows = (text: string) => page.getByText(text).first().waitFor();
  await page.goto(await addressIn(server.stdout));
  await shows('but the result still has it');
  expect(await page.getByText(/^(Replay on a cluster|No replay|Share$|No link|Load an example)/).count()).toBe(0);

  const fix =
    'export const isKept = (item, base, sides) => !base.includes(item) || sides.every((s) => s.includes(item));';
  writeFileSync(join(app, 'src/kept.ts'), fix);
  await shows('2 edits, none lost.');
  await page.getByText('Also tried').click();
  await shows('invented situations');

  await page.getByRole('textbox', { name: 'Local' }).fill('');
  await page.reload();
  await shows('The call is guessed once');
  await page.getByRole('textbox', { name: 'Local' }).fill('["jam", "rye"]');
  await page.reload();
  await shows('3 edits, none lost.');
  writeFileSync(join(app, 'conflict.json'), '{ "base": [], "local": ["jam"], "remote": [], "expected": [] }');
  await shows('Not as expected');
  server.kill();
  await shows('The debug command has stopped');
});

test.runIf(hasCouchDb() || process.env.CI === 'true')('the debugger’s page stores nothing of a database', async () => {
  const couch = await startCouchDb();
  onTestFinished(couch.stop);
  const leaves = ['a', 'b'].map((hash) => ({ _rev: `2-${hash}`, _revisions: { start: 2, ids: [hash, 'f'] } }));
  const docs = ['private-1', 'private-2'].flatMap((_id) =>
    [{ _rev: '1-f' }, ...leaves].map((ids) => ({ _id, ...ids, title: `private ${ids._rev}` })),
  );
  await couch.send('PUT', 'notes');
  for (const doc of docs) await couch.send('POST', 'notes/_bulk_docs', { new_edits: false, docs: [doc] });

  writeFileSync(join(home, 'keep.mjs'), 'export const merge = (local, remote) => local;');
  const options = { cwd: home, env: { ...env, ...LOGIN }, extendEnv: false, reject: false, ...OWN_PROCESS_GROUP };
  const server = execa(command, ['debug', 'keep.mjs', '--couchdb', `${couch.origin}/notes`, '--port', '0'], options);
  onTestFinished(() => killProcessGroup(server.nodeChildProcess));
  const browser = await chromium.launch(pageLaunchOptions());
  onTestFinished(() => browser.close());

  const page = await browser.newPage();
  page.setDefaultTimeout(90_000);
  const field = (name: string) => page.getByRole('textbox', { name, exact: true });
  const showVersionsOf = async (key: string) => {
    await page.getByText(`Read "${key}"`).waitFor({ state: 'attached' });
    await page.getByText('Versions and Expected').click();
  };
  await page.goto(await addressIn(server.stdout));
  await showVersionsOf('private-1');
  await field('Expected').fill('{ "title": "private result" }');
  const list = page.getByRole('region', { name: 'Conflicts' });
  await list.getByRole('button', { expanded: false }).first().click();
  await list.getByText('private-2').first().click();
  await page.getByText('Restore your previous work').waitFor();
  await page.reload();
  await showVersionsOf('private-1');
  expect(await field('Local').inputValue()).toContain('private 2-b');

  // The reload has saved all that was pending.
  const stored = JSON.stringify(await page.context().storageState({ indexedDB: true }));
  const ofTab = await page.evaluate('JSON.stringify([sessionStorage, history.state])');
  expect(stored).toContain('"conflict"');
  expect(stored + ofTab).not.toContain('private');
});

test('the CLI hosts a live class', async () => {
  const bin = join(installed, 'lib', 'ringside-lab.js');
  const redis = hasRedis() ? await startRedis() : undefined; // tests the bundled Redis client
  onTestFinished(() => redis?.stop());
  const server = await startClassProcess([process.execPath, bin, 'class'], redis && ['--redis', redis.url], {
    cwd: home,
  });
  onTestFinished(server.kill);
  const browser = await chromium.launch(pageLaunchOptions());
  onTestFinished(() => browser.close());
  const teacher = await browser.newPage({ viewport: { width: 1366, height: 768 }, reducedMotion: 'reduce' });
  const code = await startTeaching(teacher, server.link);
  const student = await joinClass(browser, `${server.url}join.html`, 'Ann', code);
  await clickButton(teacher, 'Continue');

  // The request goes from the phone through the server to the teacher's cluster, and its response comes back.
  await clickButton(classBar(teacher), 'Open the shared cart');
  await addItem(student, 'notebook');
  expect(await student.getByRole('listitem').count()).toBe(1);
});

function addressIn(stdout: Readable): Promise<string> {
  return new Promise((resolve, reject) => {
    let output = '';
    stdout.setEncoding('utf8').on('data', (part: string) => {
      output += part;
      const [address] = /http:\/\/localhost:\d+\/\S*(?=\n)/.exec(output) ?? [];
      if (address !== undefined) resolve(address);
    });
    stdout.on('end', () => reject(new Error(`The command ended: ${output}`)));
  });
}

test.skipIf(process.platform === 'win32')('the autograder runs in Gradescope’s layout within 768 MB', () => {
  const assignment = assignmentOf(exerciseItem('bring-it-home'), {
    kind: 'code',
    name: CODING_EXERCISES[0]?.name ?? '',
    points: 3,
  });
  writeFileSync(join(home, 'quorums.json'), assignmentText(assignment));
  expect(run(command, ['assign', 'quorums.json', '--gradescope', 'autograder.zip'])).toContain('#assignment=1');
  const folder = mkdtempSync(join(tmpdir(), 'autograder-')); // outside the installation
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const write = (path: string, content: string | Uint8Array): void => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content, { mode: 0o755 });
  };
  for (const [path, bytes] of Object.entries(unzipSync(readFileSync(join(home, 'autograder.zip')))))
    write(`source/${path}`, bytes);
  write('run_autograder', readFileSync(join(folder, 'source', 'run_autograder')));
  write('submission_metadata.json', '{ "users": [{ "name": "Bo Chen", "email": "bo@example.edu", "id": 1 }] }');
  write('peak.cjs', 'process.on("exit", () => console.log(process.resourceUsage().maxRSS))');
  run('bash', ['-n', 'source/setup.sh'], folder);
  const grade = (submission: string): unknown => {
    write('submission/work.json', submission);
    const { stdout } = execaSync(join(folder, 'run_autograder'), {
      cwd: folder,
      env: { NODE_OPTIONS: '--require ./peak.cjs' },
    });
    expect(Number.parseInt(stdout.split('\n').at(-1) ?? '', 10) * 1024).toBeLessThan(768e6);
    return JSON.parse(readFileSync(join(folder, 'results', 'results.json'), 'utf8'));
  };
  expect(grade(solvedSubmission(assignment, 'Ann', 'a1'))).toMatchObject({
    score: 5,
    output_format: 'text',
    extra_data: { flags: [expect.stringContaining('do not match the Gradescope account')] },
    tests: [{ score: 2, max_score: 2, status: 'passed' }, { score: 3 }],
  });
  expect(grade('{')).toMatchObject({ score: 0, output: expect.stringContaining('No readable submission') });
});
