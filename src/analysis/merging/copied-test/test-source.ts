// Writes a conflict as a test for Vitest, Jest or Node's test runner. The test imports the user's function, and needs no
// Ringside.
// biome-ignore-all lint/style/noRestrictedGlobals: formats a given time and does not read the clock
import { LabError } from '../../../base/lab-error';
import { textDigest } from '../../../base/sha256';
import type { Json } from '../../../protocol/value';
import type { OptionalJson } from '../../../protocol/versions/three-way';
import { FRAMEWORK_FIELDS, prepareCall } from '../../../sandbox/calls/calling-conventions';
import { fixedTimeFor } from '../../../sandbox/fixed-time';
import { type CallPlan, parseCall, withProperty } from '../../../sandbox/modules/call-line';
import type { Binding } from '../../../sandbox/modules/load-modules';
import { type ApprovedResult, toleranceOf } from '../checker/expected';
import { asPassed } from '../checker/run-call';
import type { Conflict } from '../model/field';
import { literalText, untagUndefined } from '../model/tagged';
import { normaliserSource } from './normaliser';
import { type Runner, type TestedFile, type TestSetup, testSetupFor } from './test-command';

export interface TestCase extends Omit<ApprovedResult, 'withDates'> {
  readonly title: string;
  /** The time that the function read, if it did. */
  readonly nowMs?: number | undefined;
  /** Also requires the expected result with the arguments swapped. */
  readonly isSymmetric?: boolean;
}

/** The code that every test of one function shares. */
export interface TestedCode extends TestedFile {
  readonly call: string;
  readonly bindings: readonly Binding[];
}

/** Enough hexadecimal digits to tell a project's conflicts apart. */
const ID_LENGTH = 6;

const quote = (text: string): string => JSON.stringify(text);

/** Writes a deep comparison, from the code of its two values. */
type Comparison = (actual: string, expected: string) => string;

const EXPECT: Comparison = (actual, expected) => `expect(${actual}).toStrictEqual(${expected});`;

interface RunnerCode {
  readonly imports: readonly string[];
  readonly equal: Comparison;
  /** The parameter of the test's function. */
  readonly parameter: string;
  /** Stops the clock at `NOW` until the test ends, but not the timers, which the function may need. */
  readonly freezing: readonly string[];
  readonly cleanup?: string;
  readonly clockImports?: readonly string[];
}

const RUNNERS: Readonly<Record<Runner, RunnerCode>> = {
  vitest: {
    imports: ["import { expect, test } from 'vitest';"],
    equal: EXPECT,
    parameter: '',
    freezing: ["vi.useFakeTimers({ toFake: ['Date'], now: NOW });"],
    clockImports: ["import { afterEach, expect, test, vi } from 'vitest';"],
    cleanup: 'afterEach(() => void vi.useRealTimers());\n',
  },
  // Before version 28, Jest cannot replace the clock without the timers.
  jest: {
    imports: [],
    equal: EXPECT,
    parameter: '',
    freezing: [
      'globalThis.Date = new Proxy(RealDate, {',
      '  construct: (date, args) => new date(...(args.length > 0 ? args : [NOW])),',
      "  get: (date, name) => (name === 'now' ? () => NOW : date[name]),",
      '});',
    ],
    cleanup: 'const RealDate = Date;\nafterEach(() => void (globalThis.Date = RealDate));\n',
  },
  'node:test': {
    imports: ["import assert from 'node:assert/strict';", "import { test } from 'node:test';"],
    equal: (actual, expected) => `assert.deepEqual(${actual}, ${expected});`,
    parameter: '{ mock }',
    freezing: ["mock.timers.enable({ apis: ['Date'], now: NOW });"],
  },
};

function importLines({ call, bindings, fileName }: TestedCode, { importPath, isCommonJs, loading }: TestSetup) {
  const path = quote(importPath);
  const words: readonly string[] = call.replaceAll('...', ' ').match(/(?<![\w$.])[\w$]+/g) ?? [];
  const used = bindings.filter(({ name }) => words.includes(name) && !['base', 'local', 'remote'].includes(name));
  const unexported = used.flatMap(({ name, exportedAs }) => (exportedAs === undefined ? name : []));

  const wholeImports = {
    // Node finds only some of the names that a CommonJS file exports.
    import: isCommonJs ? `import exported from ${path};` : undefined,
    require: `const exported = require(${path});`,
    dynamic: `const exported = await import(${path});`,
  };
  const whole = wholeImports[loading];
  return [
    ...(fileName === undefined ? ['// Change this path to that of your file.'] : []),
    ...(unexported.length > 0 ? [`// The file must export ${unexported.join(', ')}.`] : []),
    ...(whole === undefined ? [] : [whole]),
    ...used.map(({ name, exportedAs = name }) => {
      if (whole !== undefined)
        return `const ${name} = ${exportedAs === 'default' ? 'exported.default ?? exported' : withProperty('exported', exportedAs)};`;
      if (exportedAs === 'default') return `import ${name} from ${path};`;
      return `import { ${exportedAs === name ? name : `${exportedAs} as ${name}`} } from ${path};`;
    }),
  ];
}

/** What each framework requires of the `document` that its resolver returns: a condition, and the reason for it. */
const REQUIREMENTS = {
  rxdb: [],
  watermelondb: [
    ['document.id === args[1].id', 'the id must stay'],
    [
      "document._status !== 'synced' || args[1]._changed.split(',').every((name) => !(name in document) || JSON.stringify(document[name]) === JSON.stringify(args[2][name]))",
      'unpushed changes must not be marked as synced',
    ],
  ],
  pouchdb: [['args.some(({ _id, _rev }) => _id === document._id && _rev === document._rev)', '_id and _rev must stay']],
} as const;

/** Lines that call a framework's resolver with the arguments that the framework builds, and define `result`. */
function frameworkLines(plan: CallPlan, framework: keyof typeof REQUIREMENTS, conflict: Conflict, equal: Comparison) {
  const { base, siblings } = conflict;
  const prepared = prepareCall(plan.signature, base, siblings);
  if (!('args' in prepared))
    return [
      `// ${framework} resolves this without calling the function.`,
      `const result = ${literalText(prepared.value)};`,
    ];

  const isAdded = (name: string) => siblings.every((one) => !(name in Object(one)));
  const returned = `await (${plan.caller})(...newArgs())`;
  return [
    `const newArgs = () => ${literalText(prepared.args as Json)};`,
    'const args = newArgs();',
    `const whole = ${plan.wrapper === undefined ? returned : withProperty(`(${returned})`, plan.wrapper)};`,
    `const document = ${framework === 'rxdb' ? 'whole.isEqual === true ? args[0].realMasterState : whole.isEqual === false ? whole.documentData : whole' : 'whole'};`,
    ...REQUIREMENTS[framework].map(([condition, reason]) => `${equal(condition, 'true')} // ${reason}`),
    `const { ${[...FRAMEWORK_FIELDS[framework].filter(isAdded), '...fields'].join(', ')} } = document;`,
    `const result = ${isAdded('_deleted') ? 'document._deleted === true ? undefined : ' : ''}fields;`,
  ];
}

/** Lines that define `result`. Each call gets its own base, because the function may change its arguments. */
function callLines({ expression, signature }: CallPlan, { base, siblings }: Conflict): readonly string[] {
  const call = prepareCall(signature.replace(/ =>.*/, ''), base, siblings);
  const mayDelete = siblings.includes(undefined) && 'args' in call && call.read(null).value === undefined;
  const merging = /^[\w$.]+\([^()]*\)$/.test(expression) ? expression : `(${expression})`;
  const inputs = (local: string, remote: OptionalJson) => [
    `const base = ${literalText(base)};`,
    `const local = ${local};`,
    `const remote = ${literalText(remote)};`,
    ...(/\bsiblings\b/.test(expression) ? ['const siblings = [local, remote];'] : []),
  ];
  if (siblings.length === 2 && !mayDelete)
    return [...inputs(literalText(siblings[0]), siblings[1]), `const result = await ${merging};`];

  const deletion = mayDelete ? ['if (result === null || result === false) result = undefined; // a deletion'] : [];
  const merges = siblings
    .slice(1)
    .flatMap((remote) => [
      '{',
      ...indent([...inputs('result', remote), `result = await ${merging};`, ...deletion]),
      '}',
    ]);
  return [`let result = ${literalText(siblings[0])};`, ...merges];
}

const indent = (lines: readonly string[]): readonly string[] => lines.map((line) => line && `  ${line}`);

/** Throws LabError `bad-arguments` if the call is invalid, or if no test could agree with the debugger. */
export function writeTest(test: TestCase, code: TestedCode): TestSetup & { readonly text: string } {
  const { title, expected, isSymmetric } = test;
  const plan = parseCall(code.call);
  const conflict = asPassed(plan, test.conflict);
  const { base, siblings } = conflict;
  if (plan.framework !== undefined && siblings.length > 2)
    throw new LabError('bad-arguments', `A test for ${plan.framework} takes two versions. Remove the other siblings.`);
  if (plan.framework === undefined && untagUndefined(expected) === undefined && !siblings.includes(undefined))
    throw new LabError('bad-arguments', 'Expected is a deletion, but no side deleted the key. Give the merged value.');

  const setup = testSetupFor(code, textDigest(JSON.stringify([code.call, base, siblings])).slice(0, ID_LENGTH));
  const { imports, clockImports = imports, equal, parameter, freezing, cleanup = '' } = RUNNERS[setup.runner];
  const loads = importLines(code, setup);
  const isDynamic = setup.loading === 'dynamic';

  const tolerance = toleranceOf({ ...test, conflict, withDates: plan.withDates });
  const { nowMs = fixedTimeFor([base, siblings]) } = test;
  // If the data has times, the fix may read the clock although the bug does not.
  const hasTimes = fixedTimeFor([base, siblings, expected]) !== fixedTimeFor([]);
  const hasClock = test.nowMs !== undefined || hasTimes || tolerance.stamps.size > 0;
  const clock = `const NOW = Date.parse(${quote(new Date(nowMs).toJSON())}); // the clock stands still, as in the debugger`;

  const testLines = (name: string, inputs: Conflict) => [
    `test(${quote(name)}, async (${hasClock ? parameter : ''}) => {`,
    ...indent([
      ...(isDynamic ? loads : []),
      ...(hasClock ? freezing : []),
      ...(plan.framework ? frameworkLines(plan, plan.framework, inputs, equal) : callLines(plan, inputs)),
      '',
      `const expected = ${literalText(expected)};`,
      equal('comparable(result)', 'comparable(expected)'),
    ]),
    '});\n',
  ];
  const text = [
    `// Run with: ${setup.command}`,
    ...(/\.[cm]?tsx?$/.test(setup.testName) ? ['// @ts-nocheck -- recorded data may lack fields of its types'] : []),
    ...(hasClock ? clockImports : imports),
    ...(isDynamic ? [] : loads),
    '',
    ...(hasClock ? [clock, cleanup] : []),
    ...testLines(title, conflict),
    ...(isSymmetric ? testLines(`${title} with the arguments swapped`, { base, siblings: siblings.toReversed() }) : []),
    normaliserSource(expected, tolerance, nowMs),
  ].join('\n');
  return { ...setup, text };
}
