// Tests how the debugger loads pasted code, and which call it proposes.
import { describe, expect, it } from 'vitest';
import { readLiteral } from '#simulator/interop/data/read-literal.ts';
import type { MergeCheckInput } from '../checker/check-input';
import { checkOwnConflict } from '../checker/own-check';
import { IGNORED_IMPORT } from '../ignored-import';
import { editedPlaces } from '../model/edit-outcomes';
import { literalText } from '../model/tagged';
import { runDebugCall } from './debug-run';

const MERGED = '{"a":1,"b":2}';
const JOIN = 'function join(a, b) { return { ...a, ...b }; }';

async function debug(mergeFunction: string, input: Partial<MergeCheckInput> = {}) {
  const run = await runDebugCall({ base: {}, siblings: [{ a: 1 }, { b: 2 }], mergeFunction, ...input });
  const result = run.observed?.results[0];
  return { ...run, text: result && 'value' in result ? literalText(result.value) : run.failure?.error };
}

it.each([
  ['CommonJS', `#!/usr/bin/env node\nvar fs = require('fs');\nmodule.exports = { join: ${JOIN} };`],
  [
    'UMD',
    `(function (r, f) { typeof exports === 'object' ? (module.exports = f()) : (r.x = f()); })(this, () => ${JOIN});`,
  ],
  ['a browser script', `(function () { leaked = 1; window.join = ${JOIN}; })();\ndocument.title = '';`],
  ['TypeScript with CRLF', `\uFEFFenum E { A }\r\nconst s = new Set<string>([]);\r\nexport ${JOIN}`],
  ['JSX', `import React from 'react';\nexport const View = () => <p>{import.meta.url}</p>;\n${JOIN}`],
  [
    'a module that uses imports elsewhere',
    `import { z, B } from 'z';\nexport const s = z.f();\nclass A extends B {}\n${JOIN}`,
  ],
  ['a module with top-level await', `const db = await open();\nexport ${JOIN}`],
])('%s loads', async (_, source) => {
  expect(await debug(source)).toMatchObject({ call: 'join(local, remote)', text: MERGED, replay: { run: {} } });
});

it.each([
  ['merge(base, [local, remote])', '(base, list) => Object.assign({}, ...list)'],
  ['merge(base, [local, remote])', '(...all) => Object.assign({}, ...all.flat())'],
  [
    'merge(local, remote)',
    'export const merge = (...objects) => Object.assign({}, ...objects);\nmerge.withOptions = (options, ...objects) => merge(...objects);',
  ],
  ['merge(local, remote)', 'function () { return Object.assign({}, ...arguments); }'],
  ['merge(local, remote).merged', 'async (a, b) => ({ merged: { ...a, ...b }, conflicts: undefined })'],
  ['(merge(local, remote), local)', 'function (to, from, options) { Object.assign(to, from); }'],
  ['(await merge(local, remote), local)', 'async (a, b) => { await 0; Object.assign(a, b); }'],
  ['Object.assign(new C(), local).merge(remote)', 'class C { merge(other) { return Object.assign(this, other); } }'],
  [
    '((local = Object.assign(new C(), local)).merge(remote), local)',
    'function C() {}\nC.prototype.merge = function (other) { Object.assign(this, other); };',
  ],
  [
    'new S().resolve(local, remote)',
    'import { I } from "di";\n@I({ a: 1 })\nexport class S { constructor(@I() private x: X) {}\n resolve(a, b) { return { ...a, ...b }; } }',
  ],
  [
    'rxdb(handler.resolve)',
    '{ isEqual: () => false, resolve: (i) => ({ ...i.newDocumentState, ...i.realMasterState }) }',
  ],
  [
    'merge(remote, "x", { mine: local })',
    '(r, x, o) => ({ ...o.mine, ...r });\n// @signature (remote, "x", { mine: local })',
  ],
])('the call %s is proposed', async (call, source) => {
  expect(await debug(source)).toMatchObject({ call, text: MERGED, replay: { run: {} } });
});

it('a typed call that returns nothing is kept, and one that yields its target is offered', async () => {
  expect(
    await debug('const into = (a, b) => void Object.assign(a, b);', { call: 'into(remote, local);' }),
  ).toMatchObject({
    text: 'it returns no merged value',
    targetCall: '(into(remote, local), remote)',
  });
});

describe('a missing import', () => {
  it.each([
    ['is called', 'import { f } from "./f.js";\nexport default (a, b) => f(a, b);', 2],
    ['is only compared', 'const { f } = require("./f.js");\nmodule.exports = (a, b) => (a === f ? a : b);', 1],
    ['is behind an export', 'import f from "./f.js";\nexport const g = f;\nexport default (a, b) => (g ? a : b);', 2],
    ['is caught', 'import f from "./f.js";\nexport default (a, b) => { try { f(); } catch {} return a; };', 2],
  ])('is named if it %s', async (_, source, line) => {
    expect((await debug(source)).text).toBe(`line ${line}: the import "./f.js" is missing`);
  });

  it('can be supplied, with its own imports and line numbers', async () => {
    const source = 'import { join } from "./lib/all.js";\nexport default (a, b) => join(a, b);';
    const withJoin = async (text: string) =>
      (await debug(source, { imports: { './lib/all': 'export { join } from "../join";', './join': text } })).text;

    expect(await withJoin('')).toContain('the import "./join" is missing');
    expect(await withJoin('\nexport const join = (a) => a.b.c;')).toMatch(/^\.\/join, line 2: TypeError/);
    expect(await withJoin(`export ${JOIN}`)).toBe(MERGED);
  });
});

it.each([
  ['const a: A = 1;\nconst b = ;', undefined, /^line 2: syntax error/],
  ['const f = (a: A) => {\n\n  const b = ;\n};', undefined, /^line 3: syntax error/],
  ['const a = 1;', undefined, /^no function was found/],
  ['for (;;);', undefined, /infinite loop/],
  ['const n = [];\nfunction f(a, b) { n = 1; }', undefined, /^line 2: TypeError/],
  [JOIN, 'join(local,', /^Invalid call: syntax error/],
  [JOIN, 'jion(local, remote)', /^'?jion'? is not defined/],
  [JOIN, '[typeof fetch, typeof process.exit].join()', /^"undefined,undefined"$/],
])('the source %j with the call %s gives %s', async (source, call, text) => {
  expect((await debug(source, { call })).text).toMatch(text);
});

it('dates, maps, sets, undefined and NaN reach the function, and the clock is just after the data', async () => {
  const local = readLiteral('{ at: 2026-03-01T09:00:00.000Z, m: Map(1) { 1 => Set(1) { NaN } }, u: undefined }', '');
  const call = "[new Date() - local.at, local.at instanceof Date, local.m.get(1).add(2), 'u' in local, local.u]";

  expect(await debug('', { siblings: [local, {}], call })).toMatchObject({
    text: '[60000,true,new Set([NaN,2]),true,undefined]',
    replay: { obstacle: expect.stringContaining('only JSON') },
  });
});

it('a list item that is not JSON is named by its literal', () => {
  const local = readLiteral('[new Set([1]), NaN]', '');
  const places = editedPlaces({ base: [], siblings: [local, []] });

  expect(places.map(({ at }) => at)).toEqual(['[new Set([1])]', '[NaN]']);
});

it('a source of nearly a million characters runs, and can be replayed', { tags: 'nightly' }, async () => {
  const helper = (i: number) =>
    `export function step${i}(list: number[]) {\n${'  for (const item of list) if (item > list.length) list.push(item * 2);\n'.repeat(8)}}\n`;
  const source = `${Array.from({ length: 1550 }, (_, i) => helper(i)).join('')}export ${JOIN}`;

  expect(source.length).toBeGreaterThan(900_000);
  expect(await debug(source)).toMatchObject({
    text: MERGED,
    replay: { run: {} },
  });
  expect((await debug(source + source)).text).toContain('at most 1,000,000 characters');
});

it.each([
  ['return a.list.map(String);', 'a.list is undefined'],
  ['return a.a.x.y + b.b;', 'a.a.x is undefined'],
  ['return [...a.list, ...b.list];', 'a.list is undefined'],
  ['for (const item of b.list) a.push(item);', 'b.list is undefined'],
  ['return String(a.merge(b));', 'a.merge is not a function'],
  ['return Object.keys(b.map);', 'b.map is not an object'],
])('the error of `%s` names the expression', async (body, cause) => {
  const { failure } = await debug(`export default (a, b) => {\n  ${body}\n};`);
  expect(failure).toMatchObject({ line: 2, error: expect.stringContaining(`, because ${cause}`) });
});

describe('an ignored import', () => {
  const ignoring = async (body: string) => {
    const source = `import Base, { create } from 'lib';\nconst log = create('sync');\nclass Helper extends Base {}\nexport default async (a, b) => { ${body} };`;
    return (await debug(source, { imports: { lib: IGNORED_IMPORT } })).observed?.results[0];
  };

  it('does nothing, and its calls are recorded', async () => {
    const result = await ignoring('await log.debug(new Helper()); return { ...a, ...b };');
    expect(result).toMatchObject({
      value: { a: 1, b: 2 },
      ignored: [{ path: 'lib', name: 'create' }, { name: 'create().debug' }],
    });
    expect(result?.unsupported).toBeUndefined();
  });

  it.each([
    'return { ...a, id: create() };',
    'return { a: create() + 1 };',
    'return { ...a, ...create(b) };',
    'return create(a.a) ? a : b;',
    'if (await create(1)) return a; return b;',
    'return create(1) === "list" ? a : b;',
    'return a.kind === create.DELETED ? a : b;',
    'return log ? a : b;',
    'return { n: [1, 2].filter(create).length };',
    'create(a, b); return a;',
    'create("rw", () => Object.assign(a, b)); return a;',
    'if (create(1)) return a.x.y; return b;',
  ])('makes the result of `%s` unreliable', async (body) =>
    expect((await ignoring(body))?.unsupported).toBe('a value from the ignored import lib'),
  );

  it('is blamed for an endless loop that it causes', { tags: 'long' }, async () =>
    expect((await ignoring('while (create());'))?.unsupported).toBe('a value from the ignored import lib'),
  );

  it('decides a branch while the file loads', async () => {
    const source =
      "const { isOn } = require('lib');\nconst side = isOn() ? 0 : 1;\nmodule.exports = (a, b) => [a, b][side];";
    expect((await debug(source, { imports: { lib: IGNORED_IMPORT } })).observed?.results[0].unsupported).toBeDefined();
  });

  it.each(['create("merged", a);', 'void log.info({ a }, "merging");', 'a.a && log.warn?.(a);', 'new Helper();'])(
    'has no influence through `%s`',
    async (body) => expect(await ignoring(`${body} return a;`)).not.toHaveProperty('unsupported'),
  );
});

it.each([
  ['export const f = (a, b, { deep }) => ({ ...a, ...b });', { kind: 'omitted-parameters', names: ['{ deep }'] }],
  [
    'export const f = (local, remote, schema) => schema.keys.map(String);',
    { kind: 'omitted-parameters', names: ['schema'] },
  ],
  ['export const mergeUrls = (a, b) => a.split("/");\nexport const apply = (x) => x;', { kind: 'misfit' }],
  ['export const f = (a, b, options) => [Object.assign({}, options), a.b.c];', { kind: 'misfit' }],
  ['export const f = (a, b) => missing(a);\nexport const apply = (x) => x;', undefined],
  ['export const f = (a, b, aTime = 0) => (aTime ? b : a);', { kind: 'omitted-parameters', names: ['aTime'] }],
  ['export const f = (a, b, onLoss) => (onLoss?.(), a);', undefined],
  ['export const f = (a, b) => a.b.c;\nconst other = (x) => x;', { kind: 'misfit' }],
  ['export function merge(a, b) { return a.a === b.a ? a : a.b.c; }\nexport const other = (x) => x;', undefined],
])('the guess for %j has the doubt %j', async (source, doubt) => {
  expect((await debug(source)).doubt).toEqual(doubt);
});

it('a function that copies the array of siblings is not taken for one that wraps its result', async () => {
  const source = 'function () { return Object.assign({}, ...arguments, { b: 0 }); }';
  expect((await debug(source, { base: { a: 0, b: 0 } })).call).toBe('merge(local, remote)');
});

describe('a guess with a rival', () => {
  const RECORDS = {
    base: { a: 0, b: 0 },
    siblings: [
      { a: 1, b: 0 },
      { a: 0, b: 2 },
    ],
  };
  const MOST = '(a, b) => ({ a: Math.max(a.a, b.a), b: Math.max(a.b, b.b) })';
  const candidatesFor = async (source: string, input = {}) => {
    const { doubt } = await debug(source, { ...RECORDS, ...input });
    if (doubt?.kind !== 'candidates') return doubt;
    return doubt.candidates.map(({ result }) => ('value' in result ? literalText(result.value) : 'fails')).sort();
  };

  it.each([
    ['another function', `export const mergeOld = ${MOST};\nexport const mergeNew = (a, b) => b;`, '{"a":0,"b":2}'],
    [
      'a function that fails on this conflict',
      `export const mergeOld = ${MOST};\nexport const mergeNew = (a, b) => (a.a === b.a ? a : a.x.y);`,
      'fails',
    ],
    ['another position of the base', '(p, q, w) => ({ a: q.a + w.a - p.a, b: q.b + w.b - p.b })', '{"a":-1,"b":2}'],
    ['a parameter that may be a diff', '(server, localPatch) => ({ ...server, ...localPatch })', '{"a":1,"b":0}'],
  ])('is in doubt if the rival is %s', async (_, source, other) => {
    expect(await candidatesFor(source)).toEqual(expect.arrayContaining([MERGED, other]));
  });

  it.each([
    ['agrees', `export const mergeOld = ${MOST};\nexport const mergeNew = ${MOST};`],
    ['is a helper', `export const mergeAll = (a, b) => mergeOne(b, a);\nexport const mergeOne = (a, b) => a;`],
    ['is not exported', `export const mergeNew = ${MOST};\nconst mergeOld = (a, b) => a;`],
    ['is for other data', `export const mergeNew = ${MOST};\nexport const mergeTags = (a, b) => ({ tags: a.tags });`],
    ['would drop every edit', '(p, q) => (q.a > p.a ? q : p)'],
  ])('stands if the rival %s', async (_, source) => {
    expect(await candidatesFor(source)).toBeUndefined();
  });

  it('is settled by a call', async () => {
    expect(
      await candidatesFor('(doc, patch) => ({ ...doc, ...patch })', { call: 'merge(local, remote)' }),
    ).toBeUndefined();
  });
});

const FIELDS = {
  base: { a: 1, b: 1 },
  siblings: [
    { a: 2, b: 1 },
    { a: 1, b: 2 },
  ],
};

it.each([
  [
    "export const A: string = 'a',\n  B = 'b';\nexport const merge = (local, remote) => ({ a: local[A], b: remote[B] });",
    undefined,
    'warning',
    /2 edits, none lost/,
  ],
  ['export const merge = (input) => input.sides.first;', undefined, 'neutral', /the guessed call may not fit/],
  ['export const merge = (input) => input.sides.first;', 'merge({ local, remote })', 'bad', /input.sides is undefined/],
  [
    'export const merge = (a, b) => JSON.stringify(JSON.parse(a));',
    'merge(local, remote)',
    'bad',
    /it throws SyntaxError.*JSON.parse\(merge\(JSON.stringify\(local\), JSON.stringify\(remote\)\)\)$/,
  ],
])('%s, called as %s, is %s', async (mergeFunction, given, tone, text) => {
  const {
    observed = expect.unreachable(),
    call,
    doubt,
  } = await runDebugCall({ ...FIELDS, mergeFunction, call: given });
  const { verdict } = checkOwnConflict({ ...observed, call, doubt }, { model: {}, readsJson: true });
  expect(verdict).toMatchObject({ tone, text: expect.stringMatching(text) });
});
