import { describe, expect, it } from 'vitest';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { compileCustomMerge } from './merge-function';

async function runMerge(
  text: string,
  base: OptionalJson = ['pen'],
  siblings: readonly OptionalJson[] = [['pen', 'ink'], []],
) {
  const given = (await compileCustomMerge({ mergeFunction: text }))(base, siblings);
  if (given.ok) return given.value;
  const { line, message } = given.error;
  return line === undefined ? message : `line ${line}: ${message}`;
}

describe('a merge function', () => {
  it.each([
    ['an arrow function', '(base, siblings) => siblings[0]'],
    ['a function declaration followed by a semicolon', 'function merge(base, siblings) {\n  return siblings[0];\n};\n'],
    [
      'a module with a named export',
      'const first = (all) => all[0];\nexport function mergeCarts(base, siblings) {\n  return first(siblings);\n}\n',
    ],
    [
      'a module with a default export',
      'const nth = (all, n) => all[n];\n\nexport default (base, siblings) => nth(siblings, 0);',
    ],
    ['one line that also defines a helper', 'const first = (all) => all[0]; function merge(b, s) { return first(s); }'],
    ['an arrow function after a helper', 'const first = (all) => all[0];\n(b, s) => first(s);'],
    [
      'a TypeScript file',
      '// @signature (a, b)\ninterface A { a: 1 }\nexport function pick<T>(a: T, b?: T): T { return a!; }',
    ],
    ['an anonymous TypeScript function', 'function (b: unknown, s: string[][]) { return s[0]; }'],
    ['TypeScript that parses as JavaScript', '(b, s) => [...new Set<string>(s[0])]'],
    ['a function with the signature (siblings)', '(all) => all[0];\n// @signature (siblings)'],
    [
      'a function that calls structuredClone',
      '(b, s) => { const copy = structuredClone(new Map([[1, s]])); s[0].pop(); return copy.get(1)[0]; }',
    ],
    ['an async function', 'async (b, s) => { await null; return s[0]; }'],
    [
      'the only export',
      'export function cart(b, s) { return nth(s, 0, 1); }\nfunction nth(all, n, _) { return all[n]; }',
    ],
    [
      'the only listed export',
      'function cart(b, s) { return nth(s); }\nconst nth = (all) => all[0];\nexport { cart };',
    ],
    [
      'the caller of the only export',
      'export const nth = (all, n) => all[n];\nfunction cart(b, s) { return nth(s, 0); }',
    ],
    [
      'a function whose @signature reorders the arguments',
      '(r, n, b, l) => n === 7 && b[0] === "pen" && !r[0] && l\n// @signature (remote, 7, base, local)',
    ],
    [
      'a function that takes its arguments in one object',
      '({ mine }) => mine\n// @signature ({ mine, other: remote })',
    ],
    [
      'a function that wraps its result in an object',
      '(a, b) => ({ merged: a, seen: new Set() })\n// @signature (a, b) => { merged }',
    ],
    [
      'a function named merge among other functions',
      'const merge = (b, siblings) => siblings[0];\nconst other = () => 1;',
    ],
  ])('is accepted when written as %s', async (_, text) => {
    expect(await runMerge(text)).toEqual(['pen', 'ink']);
  });

  it.each([
    ['empty source text', ' ', 'no function was found: write one such as (base, siblings) => …'],
    ['source text without a function', '42', 'no function was found: write one such as (base, siblings) => …'],
    ['a syntax error', '(b, s) => {\n  const all = ;\n}', 'line 2: syntax error: Unexpected token'],
    [
      'an exception',
      '(b, s) => {\n\n  return b.items.length;\n}',
      "line 3: TypeError: cannot read property 'length' of undefined",
    ],
    [
      'a dash from a word processor',
      '(b, s) => {\n  return "’" + s[0] – b;\n}',
      "line 2: syntax error: Unexpected character '–'. Replace the typographic – with a plain quote or minus sign",
    ],
    ['a syntax error in TypeScript', '(b: B) => {\n  const all = ;\n}', 'line 2: syntax error: Unexpected token'],
    ['a missing return statement', '(b, s) => {\n  s.flat();\n}', 'it returns nothing: is a “return” missing?'],
    [
      'a result that contains NaN',
      '(b, s) => {\n  return { sum: [1, s.sum - b.sum] };\n}',
      'line 2: it returns NaN at sum[1], which JSON cannot hold',
    ],
    ['a result that is a function', '(b, s) => () => s', 'it returns a function, which JSON cannot hold'],
    ['a result that is a Set', '(b, s) => new Set(s)', 'it returns a Set, which JSON cannot hold'],
    [
      'a circular result',
      '() => { const a = {}; a.me = a; return a; }',
      'line 1: it returns something that contains itself at me, which JSON cannot hold',
    ],
    [
      'NaN in a wrapper',
      '() => ({ merged: [NaN] })\n// @signature (a, b) => { merged }',
      'it returns NaN at result[0], which JSON cannot hold',
    ],
    [
      'a class instead of a function',
      'export class Resolver {}',
      'no function was found: write one such as (base, siblings) => …',
    ],
    [
      'a promise inside the result',
      '() => [Promise.resolve(1)]',
      'it returns a Promise at [0], which JSON cannot hold',
    ],
    ['a pending promise', '() => new Promise(() => {})', 'TypeError: the promise that it returns never settles'],
    ['a rejected promise', 'async () => {\n  await 0;\n  throw new Error("no");\n}', 'line 3: Error: no'],
    [
      'an infinite loop after await',
      'async () => { await 0; for (;;); }',
      'line 1: stopped after 3 million steps: check for an infinite loop',
    ],
    ['an infinite loop', '() => { for (;;); }', 'line 1: stopped after 3 million steps: check for an infinite loop'],
    [
      'infinite recursion',
      '() => { const f = () => f(); return f(); }',
      'line 1: stack overflow: check for infinite recursion',
    ],
    [
      'unbounded allocation',
      '() => { const a = []; for (;;) a.push("x".repeat(1e5) + a.length); }',
      'line 1: stopped: it exceeded the memory limit of 64 MiB, or made one very large allocation',
    ],
    [
      'one allocation of 20 MB',
      '() => new Uint8Array(20e6).length',
      'line 1: stopped: it exceeded the memory limit of 64 MiB, or made one very large allocation',
    ],
    [
      'a call to fetch',
      '() => fetch("/")',
      "line 1: 'fetch' is not defined. The function runs in a sandbox and cannot use outside variables",
    ],
    ['a thrown BigInt', '() => { throw 1n; }', 'it throws 1n'],
    ['a thrown promise', '() => { throw Promise.resolve(1); }', 'it throws {"type":"fulfilled","value":1}'],
    [
      'an unprintable error',
      '() => { throw { message: { toString: 1 } }; }',
      'Error: the function crashed the JavaScript interpreter',
    ],
    [
      'NaN with toJSON redefined',
      '() => (Object.prototype.toJSON = () => {}, NaN)',
      'it returns NaN, which JSON cannot hold',
    ],
    [
      'a call to Math.random',
      '() => Math.random()',
      'line 1: Math.random is unavailable: a merge function must be deterministic',
    ],
    [
      'a call to Date.now',
      '() => Date.now()',
      'line 1: The clock is unavailable: a merge function must be deterministic',
    ],
  ])('reports an error for %s', async (_, text, message) => {
    expect(await runMerge(text)).toBe(message);
  });

  it('still runs after many earlier calls have overflowed the host’s stack', { tags: 'long' }, async () => {
    for (let base = 0; base < 60; base++)
      for (const call of ['s.flat(Infinity)', 'String(s)'])
        expect(await runMerge(`(b, s) => { s.push(s); return ${call}; }`, base)).toBe(
          'line 1: stack overflow: check for infinite recursion',
        );
    expect(await runMerge('() => { const f = (n) => n && 1 + f(n - 1); return f(1000); }')).toBe(1000);
  });

  it('keeps no state between calls', async () => {
    const merge = await compileCustomMerge({
      mergeFunction: '() => { globalThis.calls = (globalThis.calls ?? 0) + 1; Array.prototype.x = 1; return calls; }',
    });
    expect([merge(1, [2, 3]), merge(2, [2, 3])]).toEqual([
      { ok: true, value: 1 },
      { ok: true, value: 1 },
    ]);
  });

  it('may return undefined, meaning a delete, only if one of the siblings is a tombstone', async () => {
    const text = '(base, siblings) => siblings.find((one) => one === undefined)';
    expect(await runMerge(text, 1, [2, undefined])).toBeUndefined();
    expect(await runMerge(text, 1, [2, 3])).toContain('it returns nothing');
  });

  it('parses dates independently of the host’s time zone', async () => {
    const text = '(b, s) => [b, ...s].map((time) => new Date(time).toISOString() + new Date(time).getHours())';
    expect(await runMerge(text, '2024-01-05T10:00', ['2024-01-05', '2024-01-05T10:00+02:00'])).toEqual([
      '2024-01-05T10:00:00.000Z10',
      '2024-01-05T00:00:00.000Z0',
      '2024-01-05T08:00:00.000Z8',
    ]);
  });
});

describe('a function without a call', () => {
  const RECORDS = [{ n: 1 }, { n: 1, x: 2 }, { n: 3 }];
  const LISTS = [['a'], ['a', 'b'], ['a', 'c']];

  it.each<[string, OptionalJson[], OptionalJson]>([
    ['(local, remote) => ({ ...local, ...remote })', RECORDS, { n: 3, x: 2 }],
    ['(p, q) => Object.assign({}, p, q)', RECORDS, { n: 3, x: 2 }],
    ['(a, b) => (b.n > a.n ? b : a)', RECORDS, { n: 3 }],
    ['(a, b) => (b.at > a.at ? b : a)', [{ at: 1 }, { at: 2 }, { at: 3 }], { at: 3 }],
    ['async (mine, theirs) => ({ n: Math.max(mine.n, theirs.n) })', RECORDS, { n: 3 }],
    ['(x, y) => Math.max(x, y)', [1, 2, 3], 3],
    ['(a, b) => [...new Set([...a, ...b])]', LISTS, ['a', 'b', 'c']],
    ['(ours, theirs) => ours.concat(theirs.filter((item) => !ours.includes(item)))', LISTS, ['a', 'b', 'c']],
    ['(local, remote, base) => local + remote - base', [10, 7, 12], 9],
    ['({ local, remote }) => local + remote', [10, 7, 12], 19],
  ])('is called with two sides if it plainly takes them: %s', async (text, [base, ...siblings], merged) => {
    expect(await runMerge(text, base, siblings)).toEqual(merged);
  });

  it.each<[string, OptionalJson[], OptionalJson]>([
    ['(local, remote) => [...new Set(remote.flat())]', LISTS, ['a', 'b', 'c']],
    ['(a, b) => [...new Set(a.concat(...b))]', LISTS, ['a', 'b', 'c']],
    ['(a, b) => Object.assign({}, a, ...b)', RECORDS, { n: 3, x: 2 }],
    ['(x, y) => y[0] + y[1] - x', [10, 7, 12], 9],
    ['(x, y) => Math.max(x, ...y)', [10, 7, 12], 12],
    ['(a, b) => b', [10, 7, 12], [7, 12]],
    ['(a, b) => a', [10, 7, 12], 10],
    ['(ours, theirs, base) => theirs.at(-1)', [10, 7, 12], 12],
    ['const pick = (o, [, last]) => last;\nexport default (a, b) => pick(a, b);', [10, 7, 12], 12],
    ['export default (base, [a, b]) => { total = a + b; return total; }', [10, 7, 12], 19],
  ])('still gets (base, siblings) if it works that way: %s', async (text, [base, ...siblings], merged) => {
    expect(await runMerge(text, base, siblings)).toEqual(merged);
  });
});

it('with mergeCall, the clock and Math.random depend only on the data', async () => {
  const code = { mergeFunction: 'const f = () => [new Date(), Math.random()];', mergeCall: 'f()' };
  const results = await Promise.all(
    [code, { ...code, mergeCall: 'f( )' }].map(async (one) =>
      (await compileCustomMerge(one))(1, ['2026-03-01 11:00+02', 3]),
    ),
  );
  expect(results[0]).toEqual({ ok: true, value: ['2026-03-01T09:01:00.000Z', expect.any(Number)] });
  expect(results[1]).toEqual(results[0]);
});
