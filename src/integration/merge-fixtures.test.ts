// Runs every conflict in the fixtures through the command line's checker, the debugger's logic and the test that the
// debugger copies, and requires them to agree. It also pins each report, because reports are public.
// @module-tag long
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { execa } from 'execa';
import { transform } from 'sucrase';
import { expect, it, onTestFinished } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { runDebugCall } from '#debugger/conflicts/calls/debug-run.ts';
import { runModuleCall } from '#debugger/conflicts/calls/module-run.ts';
import { type MergeCheckInput, parseMergeCheck } from '#debugger/conflicts/checker/check-input.ts';
import { runMergeCheck, runOwnCheck } from '#debugger/conflicts/checker/check-merge.ts';
import { checkOwnConflict, withReportedVerdict } from '#debugger/conflicts/checker/own-check.ts';
import { isDoubtful, type Verdict } from '#debugger/conflicts/checker/verdict.ts';
import { draftExpected } from '#debugger/conflicts/copied-test/draft.ts';
import { writeTest } from '#debugger/conflicts/copied-test/test-source.ts';
import { IGNORED_IMPORT } from '#debugger/conflicts/ignored-import.ts';
import { mentionsJsonParse } from '#debugger/conflicts/model/json-strings.ts';

/** The conflict files that have a function, in the file itself or in a module beside it. The command's tests run `own-conflict`. */
const FIXTURES = readdirSync(fixturePath('merging'), { recursive: true, encoding: 'utf8' })
  .map((path) => path.replaceAll('\\', '/'))
  .filter((path) => path.endsWith('.json') && !path.startsWith('own-conflict/'))
  .sort()
  .flatMap((name) => {
    const input: MergeCheckInput = JSON.parse(readFileSync(fixturePath('merging', name), 'utf8'));
    const modulePath = fixturePath('merging', name, '../merge.mjs');
    if (existsSync(modulePath)) return { name, input, modulePath };
    return 'mergeFunction' in input ? { name, input, modulePath: undefined } : [];
  });

type Fixture = (typeof FIXTURES)[number];

const readCase = (name: string) => JSON.parse(readFileSync(fixturePath('merging/debugger', `${name}.json`), 'utf8'));

/** The page's input. It has a module's source, as if the user had pasted it. */
const pasted = ({ input, modulePath }: Fixture): MergeCheckInput =>
  modulePath === undefined ? input : { ...input, mergeFunction: readFileSync(modulePath, 'utf8') };

const IN_NODE = { call: undefined, onCall: () => () => {}, locate: () => undefined, takeLogs: () => [] };

/** What the page derives from its form, or from the `debug` command's module. `own` is undefined if the code cannot run. */
async function debug(input: MergeCheckInput, module?: object) {
  const { mergeFunction: source = '', imports = {}, model, expected } = parseMergeCheck(input);
  const run = await (module ? runModuleCall(input, { ...IN_NODE, module }) : runDebugCall(input));
  const { observed, call = '', doubt, bindings = [], failure, shape } = run;

  const readsJson = module !== undefined || mentionsJsonParse(source, call, ...Object.values(imports));
  const own = observed && checkOwnConflict({ ...observed, call, doubt }, { model, expected, readsJson });
  return { own, expected, model, failure, code: { source, imports, call, bindings, shape, fileName: 'merge.mjs' } };
}

const debugged = new Map<Fixture, ReturnType<typeof debug>>();
const debugFixture = (fixture: Fixture) => debugged.getOrInsertComputed(fixture, () => debug(pasted(fixture)));

it.each(FIXTURES.map((one) => [one.name, one] as const))('%s', async (_, fixture) => {
  const module = fixture.modulePath && (await import(fixture.modulePath));
  const report = await runMergeCheck({ ...fixture.input, conflicts: 100 }, { module });
  expect(report.text.replace(/http:\S+/g, 'LINK')).toMatchSnapshot();

  const { own, code, failure } = module ? await debug(fixture.input, module) : await debugFixture(fixture);
  expect(code.call).toBe(report.callText);
  if (own === undefined) {
    expect(report.questions[0]).toContain(failure?.error ?? expect.unreachable());
    return;
  }

  const { verdict } = withReportedVerdict(own, report.own);
  expect([report.own.verdict.tone, report.text.split('\n')[0]]).toEqual([verdict.tone, verdict.text]);
  expect((await runOwnCheck({ ...fixture.input, conflicts: 100 }, { module })).own.verdict.text).toBe(verdict.text);
  if (!report.hasModel) expect(report.text).not.toContain('loses data');

  const asPasted = (await debugFixture(fixture)).own?.verdict;
  if (asPasted?.kind !== 'not-reproduced') expect(asPasted?.kind).toBe(own.verdict.kind);

  // The checker also tries other conflicts, so it may find more than the debugger, but never less.
  if (isDoubtful(verdict)) expect(report.verdict).toBe('inconclusive');
  else if (own.expectation) expect(report.verdict).toBe(verdict.outcome);
  else if (verdict.tone === 'bad') expect(report.verdict).not.toBe('passed');
});

/** Saves the code as the module that its copied test imports, and returns the path of that test. */
function saveCopiedTest(
  folder: string,
  title: string,
  { own, expected, model, code }: Awaited<ReturnType<typeof debug>>,
) {
  if (own === undefined || isDoubtful(own.verdict)) return undefined;

  const draft = { conflict: own.conflict, result: own.results[0], json: own.json, model };
  // The user confirms each value that the debugger cannot judge.
  const picks = new Map(draftExpected(draft).choices.map(({ place }) => [place, 'your function']));
  const test = { ...draft, expected: expected ?? draftExpected(draft, picks).expected };

  // The test asks the user to export what the call needs. Pasted code may be TypeScript, or a bare function.
  const toModule = (source: string) =>
    transform(source, { transforms: ['typescript'], disableESTransforms: true }).code;
  const isBare = code.bindings.some(({ name }) => name === 'merge') && !/\bmerge\b/.test(code.source);
  const unexported = code.bindings.flatMap(({ name, exportedAs }) => (exportedAs || name.startsWith('_') ? [] : name));
  // A fixture leaves out the files that its merge does not use.
  const complete = Object.keys(code.imports).length > 0 ? code.source : code.source.replace(/^import .*/gm, '');
  const source = isBare ? complete.replace(/^(?=\(|async|function ?\()/m, 'const merge = ') : complete;
  const isFolder = (path: string) => Object.keys(code.imports).some((other) => other.startsWith(`${path}/`));
  const fileOf = (path: string) => (isFolder(path) ? `${path}/index.js` : path.replace(/(\.[jt]s)?$/, '.js'));
  const files = {
    ...Object.fromEntries(Object.entries(code.imports).map(([path, text]) => [fileOf(path), toModule(text)])),
    'merge.mjs': `${toModule(source)}\nexport { ${unexported.join()} };`,
    'merge.test.mjs': writeTest({ ...test, title }, code).text,
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return `./${basename(folder)}/merge.test.mjs`;
}

const shouldFail = ({ tone, kind }: Verdict): boolean => tone === 'bad' || kind === 'unresolved';

it('the copied test of every fixture fails if the verdict is red or unresolved, and passes otherwise', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'ringside-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const shelf = readCase('json-in-string');
  const fixedShelf = { ...shelf, mergeFunction: shelf.mergeFunction.replace('.sort()', '.sort().slice(0, 2)') };
  const fixed = { name: 'fixed shelf', input: fixedShelf, modulePath: undefined };

  const imports: string[] = [];
  const wanted: string[] = [];
  const redWithoutTest: string[] = [];
  for (const [i, fixture] of [...FIXTURES, fixed].entries()) {
    const page = await debugFixture(fixture);
    const path = saveCopiedTest(join(folder, String(i)), fixture.name, page);
    if (path === undefined && page.own?.verdict.tone === 'bad') redWithoutTest.push(fixture.name);
    if (path === undefined || page.own === undefined) continue;
    imports.push(`import '${path}';`);
    wanted.push(`${shouldFail(page.own.verdict) ? 'not ok' : 'ok'} ${fixture.name}`);
  }

  for (const [name, replacement, outcome] of [
    ['test-rejects-fix', 'merge.mjs', 'not ok'],
    ['test-rejects-fix', 'fixed.mjs', 'ok'],
    ['test-accepts-loss', 'merge.mjs', 'not ok'],
    ['test-accepts-loss', 'wrong.mjs', 'not ok'],
  ] as const) {
    const read = (file: string) => readFileSync(fixturePath('merging/own-conflict', name, file), 'utf8');
    const page = await debug({ ...JSON.parse(read('conflict.json')), mergeFunction: read('merge.mjs') });
    const title = `${name}-${replacement}`;
    imports.push(`import '${saveCopiedTest(join(folder, title), title, page)}';`);
    writeFileSync(join(folder, title, 'merge.mjs'), read(replacement));
    wanted.push(`${outcome} ${title}`);
  }

  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(folder, 'all.mjs'), imports.join('\n'));
  const { all } = await execa(
    process.execPath,
    ['--import', import.meta.resolve('tsx'), '--test-reporter=tap', 'all.mjs'],
    {
      cwd: folder,
      reject: false,
      all: true,
    },
  );
  const outcomes = all.match(/^(not )?ok .*/gm)?.map((line) => line.replace(/\d+ - /, ''));
  expect(outcomes, all.slice(-2000)).toEqual(wanted);
  expect(wanted).toEqual(expect.arrayContaining(['not ok debugger/json-in-string.json', 'ok fixed shelf']));
  expect(redWithoutTest).toEqual([]);
  expect(wanted.length).toBeGreaterThan(FIXTURES.length * 0.8);
});

it.each([
  ['optional-call', 'good', '2 edits, none lost.'],
  ['json-in-string', 'bad', 'local removed books["ulysses"]'],
  ['ignored-import-red', 'neutral', 'a value from the ignored import ./checks.js'],
  ['guess-wrong-function', 'neutral', '2 calls fit this code'],
  ['guess-whole-as-diff', 'neutral', '2 calls fit this code'],
  ['undefined-name-blames-call', 'neutral', "line 2: 'changesOf' is not defined"],
  ['headline-timestamp', 'bad', '2 lost: remote marked the record as deleted with removedAt'],
])('the debugger finds %s %s', async (name, tone, text) => {
  const { own } = await debug({ ...readCase(name), imports: { './checks.js': IGNORED_IMPORT } });
  expect(own?.verdict).toMatchObject({ tone, text: expect.stringContaining(text) });
});

it('a loss that the data model allows is amber in the debugger, and passes the check', async () => {
  const input = {
    base: ['a', 'b'],
    siblings: [['b'], ['a', 'b', 'c']],
    mergeFunction: '(local, remote) => [...new Set([...local, ...remote])].sort()',
    model: { intended: ['removes an item', 'empties it'].map((edit) => `$: only local ${edit} (or vice versa)`) },
    conflicts: 100,
  };
  const { own = expect.unreachable() } = await debug(input);
  const report = await runMergeCheck(input);

  expect(own.verdict.tone).toBe('bad');
  expect([report.verdict, withReportedVerdict(own, report.own).verdict.tone]).toEqual(['passed', 'warning']);
});

it('a result that breaks a framework’s requirement is not as expected, because its test fails', async () => {
  const input = { siblings: [{ n: 1 }, { n: 2 }], expected: { n: 2 }, call: 'pouchdb(merge)' };
  const { own } = await debug({ ...input, mergeFunction: '(a, b) => ({ n: Math.max(a.n, b.n) })' });
  expect(own?.verdict.text).toMatch(/^Not as expected: the result lacks the _id and _rev/);
});

it.each(['createdAt', 'doneAt', 'syncedAt'])(
  'the current time in %s is as expected only if it is declared',
  async (name) => {
    const [base, edited] = [1, 2].map((n) => ({ n, createdAt: 1_770_000_000_000, doneAt: null }));
    const mergeFunction = `(local, remote) => ({ ...local, n: 2, ${name}: Date.now() })`;
    const input = { base, siblings: [edited, base], expected: edited, mergeFunction };
    const { tone, text } = (await runOwnCheck(input)).own.verdict;
    const model = JSON.parse(text.slice(text.indexOf('{')));

    expect([tone, (await runMergeCheck({ ...input, model, conflicts: 100 })).own.verdict.tone]).toEqual([
      'bad',
      'good',
    ]);
  },
);

it.each([
  [6, 6, 6, 7],
  [7, 9, 9, 11],
  [6, 5, 11, 6],
  [5, 5, 10, 5],
])('a declared counter that goes from 5 to %i and %i is not %i, but %i', async (local, remote, result, sum) => {
  const input = { base: 5, siblings: [local, remote], model: { fields: { $: 'counter' } } } as const;
  const { own } = await debug({ ...input, mergeFunction: `() => ${result}`, call: 'merge()' });
  expect(own?.verdict).toMatchObject({ tone: 'bad', text: expect.stringContaining(`must be ${sum}.`) });
});
