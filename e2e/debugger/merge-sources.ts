// Merge functions in many forms, all for one conflict. `node` is the call as a program would make it on the module `m`.

export interface MergeSource {
  readonly source: string;
  /** The file's extension in Node. Default: `mjs`. */
  readonly extension?: string;
  /** Default: `m.default(base, [local, remote])`. */
  readonly node?: string;
  readonly call?: string;
  readonly imports?: Readonly<Record<string, string>>;
}

export const CONFLICT = {
  base: { n: 10, at: '2026-03-01 08:00:00+00', names: ['mia'] },
  local: { n: 7, at: '2026-03-01 11:00:00+02', names: ['mia', 'Zoe'] },
  remote: { n: 12, at: '2026-03-01 10:00:00+00', names: ['mia', 'adam', 'Émile'] },
};

const SUM = '({ ...b, n: a.n + b.n - o.n })';
const ARROW = `(o, [a, b]) => ${SUM}`;
const ADD = `function add(o, [a, b]) { return ${SUM}; }`;
const HELPER = 'function first(o, [a]) { return a; }';
const NAMED = 'm.add(base, [local, remote])';
const TWO_SIDES = 'm.default(local, remote)';

const withNames = (names: string): MergeSource => ({
  source: `export default (o, [a, b]) => ({ ...a, names: [...new Set([...a.names, ...b.names])]${names} });`,
});
const importing = (statement: string, imports: MergeSource['imports'], extension = 'mjs'): MergeSource => ({
  source: `${statement}\nexport default (o, [a, b]) => ({ ...a, n: bigger(a.n, b.n) });`,
  extension,
  ...(imports && { imports }),
});
const BIGGER = 'export const bigger = (x, y) => Math.max(x, y);';

export const MERGE_SOURCES: Readonly<Record<string, MergeSource>> = {
  'a default export': { source: `export default ${ARROW};` },
  'an aliased default export before a helper': { source: `${ADD}\n${HELPER}\nexport { add as default };` },
  'a sole export before its helper': {
    source: `export function add(o, s) { return first(o, s); }\n${HELPER}`,
    node: NAMED,
  },
  'an export list with a new name': {
    source: `${HELPER}\n${ADD}\nexport { add as combine };`,
    node: 'm.combine(base, [local, remote])',
  },
  'an export named merge among others': {
    source: `export const merge = ${ARROW};\nexport ${HELPER}`,
    node: 'm.merge(base, [local, remote])',
  },
  'a wrapped function': { source: `const wrap = (f) => (...args) => f(...args);\nexport default wrap(${ARROW});` },
  CommonJS: { source: `${ADD}\n${HELPER}\nmodule.exports = add;`, extension: 'cjs' },
  UMD: {
    source: `(function (root, make) { if (typeof module === 'object') module.exports = make(); else root.add = make(); })(this, () => ${ARROW});`,
    extension: 'cjs',
  },
  TypeScript: {
    source: `enum Step { One = 1 }\ninterface Doc { n: number }\nexport default <T extends Doc>(o: T, [a, b]: T[]) => ({ ...b, n: a!.n + Step.One });`,
    extension: 'mts',
  },
  'a shebang and CRLF': { source: `#!/usr/bin/env node\r\n${ADD}\r\nexport default add;\r\n` },
  'two sides': { source: 'export default (local, remote) => ({ ...local, ...remote });', node: TWO_SIDES },
  'two sides and a base': {
    source: 'export default (ours, theirs, base) => ({ ...ours, n: theirs.n - base.n });',
    node: 'm.default(local, remote, base)',
  },
  'siblings under the names of sides': {
    source: 'export default (local, remote) => ({ ...local, n: remote[0].n + remote[1].n });',
  },
  'a signature comment': {
    source:
      '// @signature (remote, local) => { merged }\nexport default (a, b) => ({ merged: { ...a, n: b.n }, log: [] });',
    node: 'm.default(remote, local).merged',
  },
  'a call with options': {
    source: 'export const join = (a, b, { step }) => ({ value: { ...a, n: b.n + step } });',
    call: 'join(local, remote, { step: 2 }).value',
    node: 'm.join(local, remote, { step: 2 }).value',
  },
  'a function that changes its target': {
    source: 'export function into(a, b) { a.n += b.n; }',
    call: '(into(local, remote), local)',
    node: '(m.into(local, remote), local)',
  },
  'a method': {
    source: `export class Sync { #bonus = 1; merge(o, [a, b]) { return { ...a, n: b.n + this.#bonus }; } }`,
    node: 'new m.Sync().merge(base, [local, remote])',
  },
  'a static method': {
    source: `export class Sync { static merge(o, [a, b]) { return ${SUM}; } }`,
    node: 'm.Sync.merge(base, [local, remote])',
  },
  'an instance as the result': {
    source: 'export class Doc { merge(other) { this.n += other.n; return this; } }',
    call: 'Object.assign(new Doc(), local).merge(remote)',
    node: 'Object.assign(new m.Doc(), local).merge(remote)',
  },
  'an async function': { source: `export default async (o, [a, b]) => { await null; return ${SUM}; };` },
  'an async wrapper': {
    source: 'export const sync = async (a, b) => ({ doc: (await Promise.all([a, b]))[1] });',
    call: 'sync(local, remote).doc',
    node: '(await m.sync(local, remote)).doc',
  },
  'an RxDB handler': {
    source:
      'export const handler = { isEqual: () => false, resolve: async (i) => ({ ...i.realMasterState, n: i.newDocumentState.n }) };',
    node: 'm.handler.resolve({ newDocumentState: local, realMasterState: remote })',
  },
  'a Postgres time': { source: 'export default (o, [a, b]) => (new Date(a.at) > new Date(b.at) ? a : b);' },
  'a formatted time': {
    source: 'export default (o, [a, b]) => ({ ...a, at: new Date(Date.parse(a.at) + 1).toISOString() });',
  },
  'Date objects': {
    source: 'export const gap = (a, b) => ({ n: b.at.getTime() - a.at.getTime() });',
    call: 'withDates(gap(local, remote))',
    node: 'm.gap({ at: new Date(local.at) }, { at: new Date(remote.at) })',
  },
  localeCompare: withNames('.sort((x, y) => x.localeCompare(y))'),
  'a boolean comparator': withNames('.sort((x, y) => x > y)'),
  'structuredClone and console': {
    source:
      'export default (o, s) => { const [a, b] = structuredClone(s); console.assert(a); return { ...a, n: b.n }; };',
  },
  'an unused import': { source: `import { readFile } from 'node:fs';\nexport default ${ARROW};` },
  'an imported file': importing("import { bigger } from './lib/max.mjs';", { './lib/max.mjs': BIGGER }),
  'an index file': importing(
    "import { bigger } from './lib';",
    { './lib/index.ts': "export * from './max.js';", './lib/max.ts': BIGGER },
    'ts',
  ),
  'a package': importing("import { bigger } from 'maths';", {
    './node_modules/maths/package.json': '{ "exports": { "import": "./esm.mjs" } }',
    './node_modules/maths/esm.mjs': BIGGER,
  }),
  'required JSON': {
    source: "const { step } = require('./settings');\nmodule.exports = (o, [a]) => ({ ...a, n: a.n + step });",
    extension: 'cjs',
    imports: { './settings.json': '{ "step": 5 }' },
  },
};
