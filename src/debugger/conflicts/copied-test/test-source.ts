// Writes a conflict as a test for Vitest, Jest or Node's test runner. The test imports the user's function, and needs no
// Ringside.
// biome-ignore-all lint/style/noRestrictedGlobals: formats a given time and does not read the clock
import { LabError } from '#base/lab-error.ts';
import { textDigest } from '#base/sha256.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import {
  asPouchDbLeaves,
  FRAMEWORK_FIELDS,
  POUCHDB_FIELDS,
  prepareCall,
} from '#simulator/sandbox/calls/calling-conventions.ts';
import { fixedTimeFor } from '#simulator/sandbox/fixed-time.ts';
import { type CallPlan, parseCall, withProperty } from '#simulator/sandbox/modules/call-line.ts';
import type { Binding } from '#simulator/sandbox/modules/load-modules.ts';
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { type ApprovedResult, compareWithExpected } from '../checker/expected';
import { judgedPlaces } from '../checker/judged-places';
import { placeText, rankOfPlace } from '../checker/own-conflict';
import { readResult } from '../checker/read-result';
import { asPassed, type ResultShape } from '../checker/run-call';
import { type EditedPlace, parseId, removes, type SiblingEdit } from '../model/edited-place';
import { type Conflict, isList, textOf } from '../model/field';
import { sideName } from '../model/intended';
import { untagUndefined } from '../model/tagged';
import type { DraftInput } from './draft';
import { normaliserFor } from './normaliser';
import { indent, quote, sourceText } from './source-text';
import { type Runner, type TestedFile, type TestSetup, testSetupFor } from './test-command';

export interface TestCase extends Omit<ApprovedResult, 'withDates'>, Partial<Pick<DraftInput, 'result' | 'json'>> {
  /** By default, it names an edit that the result lacks. */
  readonly title?: string;
  /** Also requires the expected result with the arguments swapped. */
  readonly isSymmetric?: boolean;
}

/** The code that every test of one function shares. */
export interface TestedCode extends TestedFile {
  readonly call: string;
  readonly bindings: readonly Binding[];
  readonly shape?: ResultShape | undefined;
  readonly skippedImports?: readonly string[] | undefined;
}

/** Enough hexadecimal digits to tell a project's conflicts apart. */
const ID_LENGTH = 6;

/** Writes a deep comparison, from the code of its two values. */
type Comparison = (actual: string, expected: string) => string;

const EXPECT: Comparison = (actual, expected) => `expect(${actual}).toEqual(${expected});`;

interface RunnerCode {
  /** `names` are those that the test needs besides `test` and its comparison. */
  readonly imports: (...names: string[]) => readonly string[];
  readonly equal: Comparison;
}

const RUNNERS: Readonly<Record<Runner, RunnerCode>> = {
  vitest: {
    imports: (...names) => [`import { ${[...names, 'expect', 'test'].join(', ')} } from 'vitest';`],
    equal: EXPECT,
  },
  jest: { imports: () => [], equal: EXPECT },
  'node:test': {
    imports: (...names) => [
      "import assert from 'node:assert/strict';",
      `import { ${[...names, 'test'].join(', ')} } from 'node:test';`,
    ],
    equal: (actual, expected) => `assert.deepEqual(${actual}, ${expected});`,
  },
};

/** The runners' own fake clocks make `date.constructor === Date` false, and that of an old Jest also stops the timers. */
const clockSource = (nowMs: number): string => `// The clock stands still, as in the debugger.
const NOW = Date.parse(${quote(new Date(nowMs).toJSON())});
const RealDate = Date;
const StoppedDate = new Proxy(Date, {
  construct: (date, args) => new date(...(args.length > 0 ? args : [NOW])),
  get: (date, name) => (name === 'now' ? () => NOW : date[name]),
});
const setDate = (date) => void (globalThis.Date = RealDate.prototype.constructor = date);
afterEach(() => setDate(RealDate));
`;

export const skippedImportsText = (paths: readonly string[]): string =>
  `The test also loads these imports, which the debugger skipped or replaced: ${paths.map(quote).join(', ').replace(/\s/g, ' ')}.`;

function importLines(code: TestedCode, { importPath, isCommonJs, loading }: TestSetup) {
  const { call, bindings, fileName, skippedImports = [] } = code;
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
    ...(skippedImports.length > 0 ? [`// ${skippedImportsText(skippedImports)}`] : []),
    ...(whole === undefined ? [] : [whole]),
    ...used.map(({ name, exportedAs = name }) => {
      if (whole !== undefined)
        return `const ${name} = ${exportedAs === 'default' ? 'exported.default ?? exported' : withProperty('exported', exportedAs)};`;
      if (exportedAs === 'default') return `import ${name} from ${path};`;
      return `import { ${exportedAs === name ? name : `${exportedAs} as ${name}`} } from ${path};`;
    }),
  ];
}

const declaration = (head: string, value: OptionalJson): string =>
  `${head} = ${sourceText(value, head.length + ' = '.length)};`;

/** What each framework requires of the `document` that its resolver returns: a condition, and the reason for it. */
const REQUIREMENTS = {
  rxdb: [
    [
      'JSON.stringify(passed[0].realMasterState) === JSON.stringify(args[0].realMasterState)',
      'realMasterState must not change',
    ],
  ],
  watermelondb: [
    ["document._status !== 'deleted'", 'the record must stay'],
    ['document.id === args[1].id', 'the id must stay'],
    [
      "document._status !== 'synced' || args[1]._changed.split(',').every((name) => !(name in document) || JSON.stringify(document[name]) === JSON.stringify(args[2][name]))",
      'unpushed changes must not be marked as synced',
    ],
  ],
  pouchdb: [
    ['args.some(({ _id, _rev }) => _id === document._id && _rev === document._rev)', '_id and _rev must stay'],
    [
      `Object.keys(document).every((name) => !/^_(?!replication_|(${POUCHDB_FIELDS.map((name) => name.slice(1)).join('|')})$)/.test(name))`,
      'PouchDB rejects other fields that begin with an underscore',
    ],
  ],
} as const;

/** Lines that call a framework's resolver with the arguments that the framework builds, and define `result`. */
function frameworkLines(
  plan: CallPlan,
  framework: keyof typeof REQUIREMENTS,
  conflict: Conflict,
  equal: Comparison,
  expected: Json,
) {
  const { base, siblings } = conflict;
  const prepared = prepareCall(
    plan.signature,
    base,
    framework === 'pouchdb' ? asPouchDbLeaves(siblings, conflict.namedWinner) : siblings,
    'own',
  );
  if (!('args' in prepared))
    return [`// ${framework} resolves this without calling the function.`, declaration('const result', prepared.value)];

  const isAdded = (name: string) => siblings.every((one) => !(name in Object(one)));
  const returned = `${framework === 'watermelondb' ? '' : 'await '}(${plan.caller})(...passed)`;
  const whole = plan.wrapper === undefined ? returned : withProperty(`(${returned})`, plan.wrapper);
  const argumentLines = [
    `const newArgs = () => ${sourceText(prepared.args as Json, 'const newArgs = () => '.length)};`,
    'const passed = newArgs();',
  ];
  if (framework === 'pouchdb' && !untagUndefined(expected))
    return [
      ...argumentLines,
      `const document = ${whole};`,
      'const result = document?._deleted ? undefined : document;',
    ];

  const edited = ['newDocumentState', 'realMasterState'].find((_, i) => textOf(siblings[i]) !== textOf(base));
  const testsIsEqual = plan.isEqualCaller !== undefined && base !== undefined && edited !== undefined;
  const comparison = `(${plan.isEqualCaller})(args[0].assumedMasterState, args[0].${edited}, 'upstream-check-if-equal')`;
  return [
    ...argumentLines,
    'const args = newArgs();',
    ...(testsIsEqual ? [`${equal(comparison, 'false')} // isEqual must notice the edit`] : []),
    `const whole = ${whole};`,
    `const document = ${framework === 'rxdb' ? 'whole.isEqual === true ? args[0].realMasterState : whole.isEqual === false ? whole.documentData : whole' : 'whole'};`,
    ...REQUIREMENTS[framework].map(([condition, reason]) => `${equal(condition, 'true')} // ${reason}`),
    `const { ${[...FRAMEWORK_FIELDS[framework].filter(isAdded), '...fields'].join(', ')} } = document;`,
    `const result = ${isAdded('_deleted') ? 'document._deleted === true ? undefined : ' : ''}fields;`,
  ];
}

/** Lines that define `result`. Each call gets its own base, because the function may change its arguments. */
function callLines({ expression, signature, takesAll }: CallPlan, { base, siblings }: Conflict): readonly string[] {
  const call = prepareCall(signature.replace(/ =>.*/, ''), base, siblings);
  const mayDelete = siblings.includes(undefined) && 'args' in call && call.read(null).value === undefined;
  const merging = /^[\w$.]+\([^()]*\)$/.test(expression) ? expression : `(${expression})`;
  const usesBase = /\bbase\b/.test(expression);
  const deletion = mayDelete ? ['if (result === null || result === false) result = undefined; // a deletion'] : [];
  const baseLines = usesBase ? [declaration('const base', base)] : [];
  const resultLines = [`${mayDelete ? 'let' : 'const'} result = await ${merging};`, ...deletion];

  if (takesAll) {
    const list = ['const siblings = [', ...siblings.map((one) => indent(`${sourceText(one, 2)},`)), '];'];
    const sides = /\b(local|remote)\b/.test(expression) ? ['const [local, remote] = siblings;'] : [];
    return [...baseLines, ...list, ...sides, ...resultLines];
  }
  if (siblings.length === 2)
    return [
      ...baseLines,
      declaration('const local', siblings[0]),
      declaration('const remote', siblings[1]),
      ...resultLines,
    ];

  const step = [
    ...(usesBase ? ['const base = newBase();'] : []),
    'const local = result;',
    `result = await ${merging};`,
    ...deletion,
  ];
  return [
    ...(usesBase ? [`const newBase = () => (${sourceText(base, 'const newBase = () => ('.length)});`] : []),
    declaration('let result', siblings[0]),
    'const others = [',
    ...siblings.slice(1).map((one) => indent(`${sourceText(one, 2)},`)),
    '];',
    'for (const remote of others) {',
    ...step.map(indent),
    '}',
  ];
}

const MAX_NAME_LENGTH = 40;
const MAX_NAMED_EDITS = 2;

/** Such as `removal of tea`. Of a text's changes, it names one that the result lacks. */
function editName(place: EditedPlace, edit: SiblingEdit): string {
  const { at, steps, base, kind, text } = place;
  const changes = text?.changes.filter((one) => one.sibling === edit.sibling) ?? [];
  const { added = '', removed = '' } = changes.find(({ loss }) => loss) ?? changes[0] ?? {};
  const words = (added || removed).trim().replace(/\s+/g, ' ');
  if (words !== '' && words.length <= MAX_NAME_LENGTH)
    return `${added === '' ? 'removal of' : removed === '' ? 'addition of' : 'change to'} ${words}`;
  if (kind === 'order') return at;

  const step = steps.at(-1);
  const id = step && isList(step.spec) ? parseId(step.id) : undefined;
  const name = typeof id === 'string' && id.length <= MAX_NAME_LENGTH ? id : placeText(place);
  if (place.kind === 'moved') return `move of ${name}`;
  if (removes(edit)) return `removal of ${name}`;
  return `${base === undefined ? 'addition of' : 'change to'} ${name}`;
}

/** Names what the result gets wrong. If that is nothing or everything, the title is about the whole expected value. */
function titleOf({ conflict: given, expected, result = { value: expected }, json, model }: TestCase): string {
  if (
    untagUndefined(expected) === undefined
      ? !given.siblings.includes(undefined)
      : 'error' in result && result.declinedWith === expected
  )
    return 'leaves the conflict unresolved';

  const placesIn = (outcome: typeof result) => {
    const read = readResult(given, outcome, json, model);
    return judgedPlaces(read.conflict, 'value' in read.result ? read.result : undefined, model);
  };
  const editsOf = (places: readonly EditedPlace[]) =>
    places.flatMap((place) => place.edits.map((edit) => ({ place, edit, id: textOf([place.at, edit.sibling]) })));
  const isKept = ({ edit }: { readonly edit: SiblingEdit }) => edit.outcome === 'kept' || edit.outcome === 'combined';
  const nameOf = ({ place, edit }: { readonly place: EditedPlace; readonly edit: SiblingEdit }) =>
    `${sideName(edit.sibling, place.sideNames)}'s ${editName(place, edit)}`;

  const approved = placesIn({ value: untagUndefined(expected) });
  const actual = placesIn(result);
  const required = editsOf(approved).filter(isKept);
  const wrong = editsOf(actual).filter((one) => !isKept(one) || one.place.kind === 'duplicated');
  const missed = wrong.filter(({ id }) => required.some((one) => one.id === id));
  const [worst] = missed.toSorted((a, b) => rankOfPlace(a.place) - rankOfPlace(b.place));
  if (worst !== undefined && 'value' in result) return `keeps ${nameOf(worst)}`;

  // The result may have every edit, and still differ from the expected value.
  const differs = ({ at, merged }: EditedPlace, others: readonly EditedPlace[]) =>
    !others.some((other) => other.at === at && textOf(other.merged) === textOf(merged));
  const failing =
    'value' in result
      ? (actual.find((one) => differs(one, approved)) ?? approved.find((one) => differs(one, actual)))
      : undefined;
  if (failing !== undefined) return `gets ${placeText(failing)} right`;

  const isFailing =
    'value' in result &&
    compareWithExpected({ conflict: given, expected, model, withDates: false }, result).isReordered;
  if (isFailing) return 'gets the order right';
  if (required.length > 0 && required.length <= MAX_NAMED_EDITS) return `keeps ${joinWithAnd(required.map(nameOf))}`;

  const keepsAll = required.length > 0 && required.length === editsOf(approved).length;
  return keepsAll ? 'keeps every edit' : 'merges the conflict';
}

/** Throws LabError `bad-arguments` if the call is invalid, or if no test could agree with the debugger. */
export function writeTest(test: TestCase, code: TestedCode): TestSetup & { readonly text: string } {
  const { title = titleOf(test), expected, result, isSymmetric } = test;
  const plan = parseCall(code.call);
  const conflict = asPassed(plan, test.conflict);
  const { base, siblings } = conflict;
  if (plan.framework !== undefined && siblings.length > 2)
    throw new LabError('bad-arguments', `A test for ${plan.framework} takes two versions. Remove the other siblings.`);

  const setup = testSetupFor(code, textDigest(JSON.stringify([code.call, base, siblings])).slice(0, ID_LENGTH));
  const { imports, equal } = RUNNERS[setup.runner];
  const loads = importLines(code, setup);
  const isDynamic = setup.loading === 'dynamic';

  const nowMs = result?.nowMs ?? fixedTimeFor([base, siblings]);
  const compared = normaliserFor(
    { ...test, conflict, withDates: plan.withDates, shape: code.shape, nowMs },
    setup.runner,
  );
  const hasClock = result?.nowMs !== undefined || compared.isStamped;

  const checksLength = setup.runner === 'jest' && /\[/.test(compared.expected) && !textOf(expected).includes('BigInt');
  const lengthCheck = `// toEqual overlooks an undefined at the end of a list.
expect(JSON.stringify(${compared.actual})).toHaveLength(JSON.stringify(expected).length);`;

  const testLines = (name: string, inputs: Conflict) => [
    `test(${quote(name)}, async () => {`,
    ...[
      ...(isDynamic ? loads : []),
      ...(hasClock ? ['setDate(StoppedDate);'] : []),
      ...(plan.framework ? frameworkLines(plan, plan.framework, inputs, equal, expected) : callLines(plan, inputs)),
      '',
      `const expected = ${compared.expected};`,
      ...compared.lines,
      equal(compared.actual, 'expected'),
      ...(checksLength ? [lengthCheck] : []),
    ].map(indent),
    '});\n',
  ];
  const text = [
    `// Run${setup.place} with: ${setup.command}`,
    ...(/\.[cm]?tsx?$/.test(setup.testName) ? ['// @ts-nocheck -- recorded data may lack fields of its types'] : []),
    ...(hasClock ? imports('afterEach') : imports()),
    ...(isDynamic ? [] : loads),
    '',
    ...(hasClock ? [clockSource(nowMs)] : []),
    ...testLines(title, conflict),
    ...(isSymmetric ? testLines(`${title} with the arguments swapped`, { base, siblings: siblings.toReversed() }) : []),
    ...compared.helper,
  ].join('\n');
  return { ...setup, text };
}
