// Runs copied tests with Node's test runner, in a folder without Ringside.
// @module-tag long
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, it, onTestFinished } from 'vitest';
import { runDebugCall } from '../calls/debug-run';
import { type MergeCheckInput, parseMergeCheck } from '../checker/check-input';
import { checkOwnConflict } from '../checker/own-check';
import { mentionsJsonParse } from '../model/json-strings';
import { taggedDate } from '../model/tagged';
import { draftExpected } from './draft';
import { writeTest } from './test-source';

interface Case extends MergeCheckInput {
  readonly bug: string;
  readonly fix: string;
}

/** What the page would copy for this code and data, if the user approves the draft. */
async function copyFrom(input: MergeCheckInput) {
  const {
    call = '',
    bindings = [],
    observed = expect.unreachable(),
    shape,
    skippedImports,
  } = await runDebugCall(input);
  const readsJson = mentionsJsonParse(String(input.mergeFunction));
  const { conflict, results, json, verdict } = checkOwnConflict(observed, { model: {}, readsJson });
  const draft = { conflict, result: results[0], json, model: parseMergeCheck(input).model };
  const { expected = draftExpected(draft).expected } = parseMergeCheck(input);
  return {
    call,
    bindings,
    shape,
    skippedImports,
    test: { ...draft, expected, isSymmetric: verdict.kind === 'divergent' && !input.expected },
  };
}

const TEXT = { base: 'nails\nglue\ntape', siblings: ['long nails\nglue\ntape', 'nails\nglue'] };
const STAMPED = {
  model: { fields: { updatedAt: { type: 'version', stamped: true } } } as const,
  base: { a: 1, note: 'x', updatedAt: 1770000000000 },
  siblings: [
    { a: 2, note: 'x', updatedAt: 1770000001000 },
    { a: 1, note: null, updatedAt: 1770000002000 },
  ],
};
const STAMPING_FIX = '{ a: local.a, note: remote.note, updatedAt: Date.now() }';
const TAGS = { base: { tags: ['a', 'b'] }, siblings: [{ tags: ['b'] }, { tags: ['a', 'b', 'c'] }] };
const FIXED_TAGS = 'remote.tags.filter((tag) => local.tags.includes(tag) || !base.tags.includes(tag))';
const exported = (body: string) => `export function merge(base, local, remote) { return ${body}; }`;
const row = (id: string, qty: number) => ({ id, qty });
const RECORDS = {
  base: { a: 1, b: 1 },
  siblings: [
    { a: 2, b: 1 },
    { a: 1, b: 2 },
  ],
};

const CASES: Readonly<Record<string, Case>> = {
  'a lost field': {
    ...RECORDS,
    bug: 'export const merge = (local, remote) => ({ ...local, ...remote });',
    fix: 'export const merge = (local, remote) => ({ a: Math.max(local.a, remote.a), b: Math.max(local.b, remote.b) });',
  },
  'a resurrected item': { ...TAGS, bug: exported('remote'), fix: exported(`{ tags: ${FIXED_TAGS} }`) },
  'a list that becomes an object': {
    ...TAGS,
    bug: exported(`{ tags: { ...${FIXED_TAGS} } }`),
    fix: exported(`{ tags: ${FIXED_TAGS} }`),
  },
  'a crash in a spread call': {
    ...TAGS,
    call: '({ ...merge(base, local, remote) })',
    bug: exported('local.list.concat()'),
    fix: exported(`{ tags: ${FIXED_TAGS} }`),
  },
  'a duplicated row': {
    base: [row('x', 1)],
    siblings: [[row('x', 2)], [row('x', 1), row('y', 1)]],
    bug: exported('[...local, ...remote]'),
    fix: exported('[...local, ...remote.filter(({ id }) => !local.some((one) => one.id === id))]'),
  },
  'an undone move': {
    base: ['a', 'b'],
    siblings: [
      ['b', 'a'],
      ['a', 'b', 'c'],
    ],
    bug: exported('remote'),
    fix: exported('[...new Set([...local, ...remote])]'),
  },
  'a Set that becomes a list, with three siblings and a class': {
    base: new Set(),
    siblings: [new Set([1]), new Set([2]), new Set([3])],
    bug: 'export default class Sync { merge(local, remote) { return [...local, ...remote]; } }',
    fix: 'export default class Sync { merge(local, remote) { return new Set([...local, ...remote]); } }',
  },
  'a tie': {
    siblings: ['two', 'one'],
    bug: 'function newest(a, b) { return a; }\nexport { newest as pick };',
    fix: 'function newest(a, b) { return a > b ? a : b; }\nexport { newest as pick };',
  },
  'an unexpected date': {
    siblings: [{ at: '2026-03-01T09:00:00Z' }, { at: '2026-03-01T10:00:00Z' }],
    expected: { at: '2026-03-01T10:00:00Z' },
    bug: 'export default (a, b) => (a.at.getTime() < b.at.getTime() ? a : b);',
    fix: 'export default (a, b) => (a.at.getTime() > b.at.getTime() ? a : b);',
  },
  'lost words': { ...TEXT, bug: exported('remote'), fix: exported('"long nails\\nglue"') },
  'lost words, with a new final newline': {
    ...TEXT,
    bug: exported('"nails\\nglue\\n"'),
    fix: exported('"long nails\\nglue\\n"'),
  },
  'a lost field in JSON text with a final newline': {
    base: '{"a":1,"b":1}\n',
    siblings: ['{"a":2,"b":1}\n', '{"a":1,"b":2}\n'],
    bug: exported('JSON.stringify(JSON.parse(local)) + "\\n"'),
    fix: exported('JSON.stringify({ ...JSON.parse(local), b: JSON.parse(remote).b }) + "\\n"'),
  },
  'a line that comes back': { ...TEXT, bug: exported('local'), fix: exported('"long nails\\nglue"') },
  'a repeated line': { ...TEXT, bug: exported('"long nails\\nglue\\nglue"'), fix: exported('"long nails\\nglue"') },
  'a fix that sets a stamped field': { ...STAMPED, bug: exported('remote'), fix: exported(STAMPING_FIX) },
  'an edit to null that is missing, against an expected value': {
    ...STAMPED,
    expected: { a: 2, note: null, updatedAt: 1770000002000 },
    bug: exported('{ a: local.a, updatedAt: remote.updatedAt }'),
    fix: exported(STAMPING_FIX),
  },
  'an old timestamp, against an expected value': {
    ...STAMPED,
    expected: { a: 2, note: null, updatedAt: 1770000002000 },
    bug: exported('local'),
    fix: exported(STAMPING_FIX),
  },
  'a function that reads the clock and tests the constructor of a date': {
    base: { due: taggedDate('2026-03-01') },
    siblings: [{ due: taggedDate('2026-03-02') }, { due: taggedDate('2026-03-01') }],
    bug: exported('Date.now() && remote'),
    fix: exported('Date.now() && local.due.constructor === Date ? local : remote'),
  },
  'a result without a prototype, and with an undefined field': {
    ...RECORDS,
    bug: exported('({ __proto__: null, ...local, photo: undefined })'),
    fix: exported('({ __proto__: null, a: local.a, b: remote.b, photo: undefined })'),
  },
  'a fix that keeps the metadata': {
    ...RECORDS,
    siblings: RECORDS.siblings.map((one, i) => ({ ...one, _id: 'record', _rev: `2-${i}` })),
    bug: exported('{ a: local.a, b: local.b }'),
    fix: exported('{ ...local, b: remote.b }'),
  },
  'a conflict to leave unresolved': {
    ...TEXT,
    expected: { $js: 'undefined' },
    bug: exported('local'),
    fix: exported('undefined'),
  },
  'a PouchDB resolver': {
    ...RECORDS,
    call: 'pouchdb(merge)',
    expected: { a: 2, b: 2 },
    bug: 'export const merge = (loser, winner) => ({ ...winner, a: 2, b: 2, _merged: true });',
    fix: 'export const merge = (loser, winner) => winner._conflicts && { ...winner, a: 2, b: 2 };',
  },
  'a WatermelonDB resolver': {
    ...RECORDS,
    call: 'watermelondb(merge)',
    bug: 'export const merge = async (table, local, remote, resolved) => resolved;',
    fix: 'export const merge = (table, local, remote, resolved) => resolved;',
  },
  'a change to the master state': {
    ...RECORDS,
    call: 'rxdb(merge)',
    bug: 'export const merge = (i) => Object.assign(i.realMasterState, { a: 2 });',
    fix: 'export const merge = (i) => ({ ...i.realMasterState, a: 2 });',
  },
  'an RxDB handler': {
    ...RECORDS,
    bug: 'export const handler = { isEqual: () => false, resolve: (i) => i.realMasterState };',
    fix: 'export const handler = { isEqual: () => false, resolve: (i) => ({ ...i.realMasterState, a: i.newDocumentState.a }) };',
  },
};

const SWAPPED = 'a tie with the arguments swapped';
const TIE_OUTCOMES = ['ok bug: a tie', `not ok bug: ${SWAPPED}`, 'ok fix: a tie', `ok fix: ${SWAPPED}`];

it('a test that is copied while the bug shows fails, and passes after the fix', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'ringside-'));
  onTestFinished(() => rm(folder, { recursive: true }));

  const imports: string[] = [];
  for (const [i, [name, { bug, fix, ...input }]] of Object.entries(CASES).entries()) {
    const { test, ...called } = await copyFrom({ ...input, mergeFunction: bug });

    for (const [version, source] of Object.entries({ bug, fix })) {
      const code = { ...called, source, fileName: 'sync.mjs' };
      await mkdir(join(folder, version + i));
      await writeFile(join(folder, version + i, 'sync.mjs'), source);
      await writeFile(
        join(folder, version + i, 'sync.test.mjs'),
        writeTest({ ...test, title: `${version}: ${name}` }, code).text,
      );
      imports.push(`import './${version + i}/sync.test.mjs';`);
    }
  }

  await writeFile(join(folder, 'all.mjs'), imports.join('\n'));
  const { stdout, stderr } = await execa(process.execPath, ['--test-reporter=tap', 'all.mjs'], {
    cwd: folder,
    reject: false,
  });
  expect(
    stdout.match(/^(not )?ok .*/gm)?.map((line) => line.replace(/\d+ - /, '')),
    stderr + stdout,
  ).toEqual(
    Object.keys(CASES).flatMap((name) =>
      name === 'a tie' ? TIE_OUTCOMES : [`not ok bug: ${name}`, `ok fix: ${name}`],
    ),
  );
});

it.each([
  ['JavaScript', 'sync.mjs', 'node', { 'sync.mjs': 'export const add = (base, a, b) => a + b - base;' }],
  ['CommonJS', 'sync.js', 'node', { 'sync.js': 'module.exports = { n: 1, add: (base, a, b) => a + b - base };' }],
  ['pasted TypeScript', undefined, 'npx tsx', { 'merge.ts': 'export default (base: number, a, b) => a + b - base;' }],
  [
    'an import without an extension',
    'sync.js',
    'npx tsx',
    {
      'sync.js': "import { sum } from './sum';\nexport const add = (base, a, b) => sum(a, b) - base;",
      './sum.js': 'export const sum = (a, b) => a + b;',
    },
  ],
])('the command that a test names can load %s', async (_, fileName, runner, files) => {
  const folder = await mkdtemp(join(tmpdir(), 'ringside-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const [[, source] = ['', ''], ...others] = Object.entries(files);
  const imports = Object.fromEntries(others);
  const conflict = { base: 10, siblings: [7, 12] };
  const { call, bindings, test } = await copyFrom({ ...conflict, mergeFunction: source, imports });

  const { text } = writeTest(test, { call, bindings, source, imports, fileName });
  const [, named, testName = ''] = /^\/\/ Run with: (.+) --test (.+)/.exec(text) ?? [];
  expect([named, testName]).toEqual([runner, expect.stringMatching(/\.conflict-\w{6}\.test\./)]);

  for (const [path, content] of Object.entries({ ...files, [testName]: text }))
    await writeFile(join(folder, path), content);
  const tsx = runner === 'node' ? [] : [createRequire(import.meta.url).resolve('tsx/cli')];
  const { exitCode, stdout } = await execa(process.execPath, [...tsx, '--test', testName], {
    cwd: folder,
    reject: false,
  });
  expect(exitCode, stdout).toBe(0);
});

async function testText(input: MergeCheckInput): Promise<string> {
  const { test, ...called } = await copyFrom(input);
  return writeTest(test, { ...called, source: String(input.mergeFunction), fileName: 'sync.mjs' }).text;
}

it('a test of plain JSON has the lost edit as its title, formatted data, and no helper, clock or unused base', async () => {
  const note = (id: string) => ({
    id,
    text: "It's a note that is too long to share its line",
    at: '2026-03-01T09:00:00Z',
  });
  const text = await testText({
    base: { 'my notes': [note('a')], body: 'one\ntwo' },
    siblings: [
      { 'my notes': [note('a')], body: 'one\ntwo' },
      { 'my notes': [], body: 'one\ntwo' },
    ],
    mergeFunction: 'export const merge = (local, remote) => ({ ...remote, ...local });',
  });
  expect(text.slice(text.indexOf('test('))).toMatchInlineSnapshot(`
    "test("keeps remote's removal of a", async () => {
      const local = {
        'my notes': [
          {
            id: 'a',
            text: "It's a note that is too long to share its line",
            at: '2026-03-01T09:00:00Z',
          },
        ],
        body: 'one\\n' +
          'two',
      };
      const remote = {
        'my notes': [],
        body: 'one\\n' +
          'two',
      };
      const result = await merge(local, remote);

      const expected = {
        'my notes': [],
        body: 'one\\n' +
          'two',
      };
      assert.deepEqual(result, expected);
    });
    "
  `);
});

it.each([
  [{ ...TEXT, mergeFunction: exported('remote') }, 'test("keeps local\'s addition of long"'],
  [{ ...RECORDS, mergeFunction: exported('local') }, 'test("keeps remote\'s change to b"'],
  [{ ...RECORDS, mergeFunction: exported('({ a: 2, b: 2 })') }, "keeps local's change to a and remote's change to b\""],
  [{ ...RECORDS, mergeFunction: exported('local.c.d') }, "keeps local's change to a and remote's change to b\""],
  [
    { base: [], siblings: [['a', 'b'], ['c']], mergeFunction: exported('[...local, ...remote].sort()') },
    "test('keeps every edit'",
  ],
  [
    { ...RECORDS, mergeFunction: `import log from 'pino';\nimport './setup';\n${exported('local')}` },
    "which the debugger skipped or replaced: 'pino', './setup'.",
  ],
  [
    { ...RECORDS, expected: { a: 2, b: 2 }, mergeFunction: exported('({ a: 2, b: 2, due: null })') },
    'if (actual.due === null) delete actual.due;',
  ],
])('the test of %j has %s', async (input, text) => {
  expect(await testText(input)).toContain(text);
});
