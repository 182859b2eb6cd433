// Runs the copied tests of random conflicts in real Jest, Vitest and node:test. Each must pass on the green result from
// which it was copied, and fail on every result that the debugger calls red.
// @module-tag long
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import * as fc from 'fast-check';
import { expect, it, onTestFinished } from 'vitest';
import { runModuleCall } from '#debugger/conflicts/calls/module-run.ts';
import { checkOwnConflict } from '#debugger/conflicts/checker/own-check.ts';
import { draftExpected } from '#debugger/conflicts/copied-test/draft.ts';
import type { Runner } from '#debugger/conflicts/copied-test/test-command.ts';
import { writeTest } from '#debugger/conflicts/copied-test/test-source.ts';
import { isArray, isObject } from '#debugger/conflicts/model/field.ts';
import type { ModelSpec } from '#debugger/conflicts/model/model-spec.ts';
import { asTagged, literalText, tagDates, taggedDate, toPlain, UNDEFINED } from '#debugger/conflicts/model/tagged.ts';
import { findDifferences } from '#debugger/conflicts/values/differences.ts';
import type { Json } from '#store/protocol/value.ts';

const SEED = 1;
const CASE_COUNT = 200;
const PACKAGES = join(import.meta.dirname, '../../node_modules');

const day = (n: number) => `2024-02-0${n}T08:00:00Z`;
const set = (...value: Json[]) => ({ $js: 'Set', value });
const map = (...value: Json[]) => ({ $js: 'Map', value });
const row = (id: string, qty: number) => ({ id, qty, note: null });

/** Each field's base, local, remote and correct result. */
function fieldsWith([a = '', b = '', c = '']: readonly string[]): Record<string, readonly (Json | undefined)[]> {
  const listOf = (item: (word: string) => Json) => [[a, b], [b], [a, b, c], [b, c]].map((words) => words.map(item));
  return {
    title: [a, b, a, b],
    count: [1, 1, 0, 0],
    body: [`${a}\n-\n${b}\n`, `${a} ${c}\n-\n${b}\n`, `${a}\n-\n`, `${a} ${c}\n-\n`],
    tags: listOf((word) => word),
    pairs: listOf((word) => [word, 1]),
    rows: [[row(a, 1)], [row(a, 2)], [row(a, 1), row(b, 1)], [row(a, 2), row(b, 1)]],
    labels: listOf((word) => word).map((items) => set(...items)),
    members: listOf((word) => row(word, 1)).map((items) => set(...items)),
    scores: [map([1, a], [b, a]), map([1, c], [b, a]), map([1, a]), map([1, c])],
    dueOn: [1, 1, 2, 2].map((n) => taggedDate(day(n))),
    createdAt: [1, 1, 1, 1].map(day),
    updatedAt: [1, 1, 3, 3].map(day),
    completedAt: [null, null, null, null],
    cleared: [a, a, null, null],
    removed: [a, undefined, a, undefined],
  };
}

const conflicts = fc
  .uniqueArray(fc.stringMatching(/^[a-z]{3,6}$/), { minLength: 3, maxLength: 3 })
  .chain((words) => fc.shuffledSubarray(Object.entries(fieldsWith(words)), { minLength: 1, maxLength: 3 }))
  .map((fields) => {
    const version = (i: number): Json =>
      JSON.parse(JSON.stringify(Object.fromEntries(fields.map(([name, values]) => [name, values[i]]))));
    return { conflict: { base: version(0), siblings: [version(1), version(2)] }, expected: version(3) };
  });

/** The function evaluates the code in these strings. */
const CLOCK_READS = ['<Date.now()>', '<new Date()>', '<new Date().toJSON()>', '<Date.now() + 1>'];

/** The ways to change one part of a value. Some of them are only notes. */
function damaged(value: Json): readonly Json[] {
  const tagged = asTagged(value);
  if (tagged?.$js === 'Date') return [tagged.value, taggedDate(day(9)), {}, ...CLOCK_READS];
  if (tagged !== undefined)
    return [
      toPlain(value) ?? null,
      ...damaged(tagged.value)
        .map((part) => ({ ...tagged, value: part }))
        .filter(asTagged),
    ];
  if (isArray(value))
    return [
      value.slice(1),
      value.toReversed(),
      value.map(() => value[0] ?? null),
      [...value, UNDEFINED],
      set(...value),
      ...value.flatMap((item, i) => damaged(item).map((part) => value.with(i, part))),
    ];
  if (!isObject(value))
    return [null, UNDEFINED, '<-0>', `${value}\n`, String(value).trim(), tagDates(value) ?? null, ...CLOCK_READS];

  return [
    ...[null, UNDEFINED, '<Date.now()>'].flatMap((part) => [
      { ...value, removed: part },
      { ...value, syncedAt: part },
    ]),
    ...Object.entries(value).flatMap(([name, part], i, all) => [
      Object.fromEntries(all.toSpliced(i, 1)),
      ...damaged(part).map((one) => ({ ...value, [name]: one })),
    ]),
  ];
}

const STAMPED = { type: 'version', stamped: true } as const;
const WRAPPERS = [
  '(',
  '(',
  'structuredClone(',
  'Object.freeze(',
  'Object.assign(new (class {})(), ',
  'Object.assign(Object.create(null), ',
  'Object.assign({ method() {} }, ',
  '((data) => ({ toJSON: () => data }))(',
];

const sourcesFor = (expected: Json) =>
  fc
    .tuple(
      fc.constantFrom(...WRAPPERS),
      fc.oneof({ weight: 6, arbitrary: fc.constantFrom(...damaged(expected)) }, fc.constant(expected)),
    )
    .map(([wrapper, result]) => `() => ${wrapper}${literalText(result).replace(/"<(.*?)>"/g, '$1')})`);

const CASES = await fc.sample(
  fc.noBias(
    conflicts.chain((merge) =>
      fc.record({
        conflict: fc.constant(merge.conflict),
        expected: fc.constant(merge.expected),
        /** The function from which the test is copied, and a later version of it. */
        sources: fc.tuple(sourcesFor(merge.expected), sourcesFor(merge.expected)),
        model: fc.constantFrom<ModelSpec>({}, { fields: { createdAt: STAMPED, syncedAt: STAMPED } }),
        withDates: fc.boolean(),
      }),
    ),
  ),
  { seed: SEED, numRuns: CASE_COUNT },
);

const IN_NODE = { onCall: () => () => {}, locate: () => undefined, takeLogs: () => [] };

/** What the page knows of a function under `debug`. */
async function debug({ conflict, expected, model, withDates }: (typeof CASES)[number], title: string, source: string) {
  const call = withDates ? `withDates(${title}(base, local, remote))` : `${title}(base, local, remote)`;
  const module = { [title]: new Function(`return ${source}`)() };
  const { observed = expect.unreachable(), shape } = await runModuleCall(conflict, { ...IN_NODE, module, call });
  const { verdict } = checkOwnConflict(observed, { model, expected, readsJson: true });
  const test = { conflict: observed.conflict, expected, model, result: observed.results[0] };
  return { title, source, call, test, shape, headline: verdict.text, isRed: verdict.tone === 'bad' };
}

/** A case's test, with the function from which it was copied and with the later one. */
async function testsOf(one: (typeof CASES)[number], i: number) {
  const copied = await debug(one, `copied${i}`, one.sources[0]);
  const later = await debug(one, `later${i}`, one.sources[1]);
  return [
    { ...copied, isLater: false },
    { ...later, test: copied.test, shape: copied.shape, isLater: true },
  ];
}

// One call at a time, because each stops the clock at its own time.
const TESTS: Awaited<ReturnType<typeof testsOf>> = [];
for (const [i, one] of CASES.entries()) TESTS.push(...(await testsOf(one, i)));

const COMMANDS: Readonly<Record<Runner, readonly string[]>> = {
  jest: [
    join(PACKAGES, 'jest/bin/jest.js'),
    '--json',
    '--outputFile=report.json',
    '--runInBand',
    '--no-watchman',
    '--config={"transform":{}}',
    '--cacheDirectory=cache',
  ],
  vitest: [join(PACKAGES, 'vitest/vitest.mjs'), 'run', '--no-cache', '--reporter=json', '--outputFile=report.json'],
  'node:test': ['--test-reporter=tap', 'all.test.js'],
};

/** Returns whether each case's test passed. */
async function runCopiedTests(runner: Runner): Promise<readonly boolean[]> {
  const folder = mkdtempSync(join(tmpdir(), 'ringside-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  symlinkSync(PACKAGES, join(folder, 'node_modules'), 'junction');
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text);

  const isJest = runner === 'jest';
  const exportOf = ({ title, source }: (typeof TESTS)[number]) =>
    `${isJest ? 'exports.' : 'export const '}${title} = ${source};\n`;
  write('package.json', JSON.stringify({ type: isJest ? 'commonjs' : 'module' }));
  write('sync.js', TESTS.map(exportOf).join(''));
  write(
    'all.test.js',
    TESTS.map(({ title }) => (isJest ? `require('./${title}.js');` : `import './${title}.js';`)).join('\n'),
  );

  const layout = { command: '', root: '', testFolder: '', sourceFolder: './', suffix: 'test.js' };
  const project =
    runner === 'node:test' ? undefined : ({ ...layout, runner, loading: isJest ? 'require' : 'import' } as const);
  for (const one of TESTS) {
    const bindings = [{ name: one.title, exportedAs: one.title }];
    write(
      `${one.title}.js`,
      writeTest(one.test, {
        call: one.call,
        shape: one.shape,
        bindings,
        fileName: 'sync.js',
        source: exportOf(one),
        project,
      }).text,
    );
  }

  const { stdout } = await execa(process.execPath, COMMANDS[runner], { cwd: folder, reject: false });
  if (runner === 'node:test') return stdout.match(/^(not )?ok/gm)?.map((line) => line === 'ok') ?? [];
  return JSON.parse(readFileSync(join(folder, 'report.json'), 'utf8')).testResults[0].assertionResults.map(
    ({ status }: { status: string }) => status === 'passed',
  );
}

it.each(['jest', 'vitest', 'node:test'] as const)(
  'the verdict and the copied test agree in %s',
  { timeout: 120_000 },
  async (runner) => {
    const passed = await runCopiedTests(runner);
    expect(passed).toHaveLength(TESTS.length);
    expect(TESTS.filter(({ isRed }, i) => isRed && passed[i])).toEqual([]);
    expect(TESTS.filter(({ isRed, isLater }, i) => !isRed && !isLater && !passed[i])).toEqual([]);

    const copied = TESTS.filter(({ isLater }) => !isLater);
    for (const headline of ['As expected.', 'As expected, except', 'Not as expected'])
      expect(copied.filter((one) => one.headline.startsWith(headline)).length).toBeGreaterThan(CASE_COUNT / 10);
  },
);

it('the draft is the correct result if the function returns one of its inputs, or fails', () => {
  for (const { conflict, expected } of CASES)
    for (const result of [
      { error: 'it throws' },
      ...[conflict.base, ...conflict.siblings].map((value) => ({ value })),
    ]) {
      const draft = draftExpected({ conflict, result, model: {}, json: undefined });
      expect([findDifferences(expected, draft.expected), draft.choices]).toEqual([[], []]);
    }
});

it('the draft keeps the function’s winner where the sides compete, until the user chooses the other', () => {
  const local = { title: 'b', body: 'one red\ntwo\nthree' };
  const remote = { title: 'c', body: 'one blue\ntwo\nthree\nfour' };
  const conflict = { base: { title: 'a', body: 'one pink\ntwo\nthree' }, siblings: [local, remote] };
  const input = { conflict, result: { value: { ...local, title: 'c' } }, model: {}, json: undefined };
  expect(draftExpected(input).expected).toEqual({ title: 'c', body: `${local.body}\nfour` });

  const picks = new Map(Object.entries({ title: 'local', 'line 1, column 5 of body': 'remote' }));
  expect(draftExpected(input, picks).expected).toEqual({ title: 'b', body: remote.body });
});

it.each<[string, Json, Json[], Json, Json]>([
  ['a doubled word', 'Plan\nGo.', ['Plan\nGo now.', 'Team\nGo now.'], 'Team\nGo now now.', 'Team\nGo now.'],
  ['a word that no side wrote', 'a\nb', ['x\nb', 'a\ny'], 'x\ny z', 'x\ny'],
  [
    'a value that no side wrote',
    { n: 1, m: 1 },
    [
      { n: 2, m: 1 },
      { n: 1, m: 1 },
    ],
    { n: 3, m: 4 },
    { n: 2, m: 1 },
  ],
  [
    'an item in two lists',
    { a: [1], b: [], c: [] },
    [
      { a: [], b: [1], c: [] },
      { a: [], b: [], c: [1] },
    ],
    { a: [], b: [1], c: [1] },
    { a: [], b: [1], c: [] },
  ],
])('the draft does not preselect %s', (_, base, siblings, value, expected) => {
  expect(
    draftExpected({ conflict: { base, siblings }, result: { value }, model: {}, json: undefined }).expected,
  ).toEqual(expected);
});

it('the draft does not ask for the order of an item that it removes', () => {
  const [a, b, c] = [row('a', 1), row('b', 1), row('c', 1)];
  const conflict = { base: [a, b], siblings: [[a], [a, b, c]] };
  expect(draftExpected({ conflict, result: { value: [b, a, c] }, model: {}, json: undefined })).toEqual({
    expected: [a, c],
    choices: [],
  });
});
