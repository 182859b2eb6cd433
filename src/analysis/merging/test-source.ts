// Writes a conflict as a test for Node's test runner. The test imports the user's function, and needs no Ringside.
//
// Without an expected value, its assertions come from the edits of the siblings, and not from the present result. So it
// fails while an edit is lost, and passes for any fix that keeps them.
import type { Json } from '../../protocol/value';
import type { OptionalJson } from '../../protocol/versions/three-way';
import { FRAMEWORK_FIELDS, prepareCall } from '../../sandbox/calls/calling-conventions';
import { type CallPlan, isIdentifier, parseCall } from '../../sandbox/modules/call-line';
import type { Binding } from '../../sandbox/modules/load-modules';
import { type BehaviourRow, isProblem } from './checker/behaviour-table';
import type { OwnCheck } from './checker/own-check';
import { findingsAt, isDefect, type MergeOutcome, readJsonText } from './checker/own-conflict';
import { outcomeOfRow } from './checker/report';
import { isDoubtful } from './checker/verdict';
import { locationText } from './model/diff';
import { type EditedPlace, editedPlaces, type PlaceStep, sumOfEdits } from './model/edit-outcomes';
import { type Conflict, distinct, isArray, isPresent, ROOT } from './model/field';
import { type JsonStrings, mapConflict } from './model/json-strings';
import type { FieldSpec } from './model/model-spec';
import { literalText, tagDates, tagOf, untagUndefined } from './model/tagged';
import { type TestedFile, type TestSetup, testSetupFor } from './test-command';

export interface TestCase {
  readonly title: string;
  readonly conflict: Conflict;
  /** What the function returns now. */
  readonly result: MergeOutcome;
  readonly expected?: OptionalJson;
  /** Also asserts that the order of the arguments does not matter. */
  readonly isSymmetric?: boolean;
}

/** The code that every test of one function shares. */
export interface TestedCode extends TestedFile {
  readonly call: string;
  readonly bindings: readonly Binding[];
  /** The fields that hold JSON text. The test looks inside them. */
  readonly json?: JsonStrings | undefined;
}

/** Returns undefined if the verdict leaves nothing to assert, or if the call may be the wrong one. */
export function ownTestCase(own: OwnCheck, expected: OptionalJson): TestCase | undefined {
  const { conflict, results, verdict } = own;
  const isOpen = isDoubtful(verdict) || verdict.kind === 'no-evidence' || verdict.kind === 'excused';
  if (verdict.kind === 'uncertain-call' || (isOpen && expected === undefined)) return undefined;

  // A fix may depend on the argument order in another way, so only a test of a result without defects compares both.
  const isSymmetric = expected === undefined && verdict.kind === 'divergent';
  return { title: 'merges the conflict', conflict, result: results[0], expected, isSymmetric };
}

/** Returns undefined if only the data model says that the row is wrong or right, because a test has no model. */
export function rowTestCase(row: BehaviourRow, json: JsonStrings | undefined): TestCase | undefined {
  const test = { title: row.situation, conflict: row.conflict, result: outcomeOfRow(row) };
  const { conflict, result } = readJsonText(test.conflict, test.result, json);
  const fails = 'error' in result || editedPlaces(conflict, result).flatMap(findingsAt).some(isDefect);
  return fails === isProblem(row) ? test : undefined;
}

const quote = (text: string): string => JSON.stringify(text);
const member = (name: string): string => (isIdentifier(name) ? `?.${name}` : `?.[${quote(name)}]`);

function importLines({ call, bindings, fileName }: TestedCode, { importedName, isCommonJs }: TestSetup) {
  const path = quote(`./${importedName}`);
  const words: readonly string[] = call.match(/(?<![\w$.])[\w$]+/g) ?? [];
  const used = bindings.filter(({ name }) => words.includes(name) && !['base', 'local', 'remote'].includes(name));
  const unexported = used.flatMap(({ name, exportedAs }) => (exportedAs === undefined ? name : []));

  return [
    ...(fileName === undefined ? ['// Change this path to that of your file.'] : []),
    ...(unexported.length > 0 ? [`// The file must export ${unexported.join(', ')}.`] : []),
    // Node finds only some of the names that a CommonJS file exports.
    ...(isCommonJs ? [`import exported from ${path};`] : []),
    ...used.map(({ name, exportedAs = name }) => {
      if (isCommonJs)
        return `const ${name} = exported${exportedAs === 'default' ? '.default ?? exported' : member(exportedAs)};`;
      if (exportedAs === 'default') return `import ${name} from ${path};`;
      return `import { ${exportedAs === name ? name : `${exportedAs} as ${name}`} } from ${path};`;
    }),
  ];
}

/** An expression for the id of `item`, in the form that `entriesOf` gives it. */
function idExpression({ key }: FieldSpec): string {
  const field = (path: string) => `item${path.split('.').map(member).join('')}`;
  if (key === undefined) return 'item';
  return typeof key === 'string' ? field(key) : `[${key.map(field).join(', ')}]`;
}

/** An expression for the items of `list` that have the step's id. */
const matchingItems = (list: string, { spec, id }: PlaceStep): string =>
  `[...(${list} ?? [])].filter((item) => same(${idExpression(spec)}, ${literalText(JSON.parse(id))}))`;

function accessor(steps: readonly PlaceStep[]): string {
  return steps.reduce((container, step) => {
    if (step.spec.type !== 'record') return `${matchingItems(container, step)}[0]`;
    if (step.tag !== 'Map') return container + member(step.id);
    return `[...(${container} ?? [])].find(([key]) => String(key) === ${quote(step.id)})?.[1]`;
  }, 'result');
}

const wordsAdded = (base: OptionalJson, text: string): readonly string[] =>
  text.split(/\s+/).filter((word) => word !== '' && !String(base).split(/\s+/).includes(word));

/** If several sides edited one place, any one of their edits may win, unless they can be combined. */
function contestedAssertion({ base, edits, merged }: EditedPlace, actual: string, label: string): string {
  if (edits.some(({ outcome }) => outcome === 'combined'))
    return typeof merged === 'number' && !Number.isInteger(merged)
      ? `assert.ok(Math.abs(${actual} - ${merged}) < 1e-9, ${label});`
      : `assert.deepEqual(${actual}, ${literalText(merged)}, ${label});`;

  const values = edits.map(({ value }) => value);
  const added = values.flatMap((value) =>
    typeof value === 'string' && /\s/.test(value) ? [wordsAdded(base, value)] : [],
  );
  const isSum = [base ?? 0, ...values].every((value) => typeof value === 'number');
  const allowed = distinct(isSum ? [...values, sumOfEdits(base, values)] : values).map(literalText);

  const isAllowed = `[${allowed.join(', ')}].some((value) => same(${actual}, value))`;
  const hasWords = added
    .filter((words) => words.length > 0)
    .map(
      (words) =>
        ` || ${JSON.stringify(words)}.every((word) => typeof ${actual} === 'string' && ${actual}.includes(word))`,
    );
  return `assert.ok(${isAllowed}${hasWords.join('')}, ${label});`;
}

function orderAssertion({ edits, list = { type: 'set' } }: EditedPlace, actual: string, label: string): string {
  const orders = edits.map(({ value }) => literalText(value)).join(', ');
  return `assert.ok([${orders}].some((ids) => inOrder(ids, ${actual}.map((item) => ${idExpression(list)}))), ${label});`;
}

function assertionFor(place: EditedPlace): string {
  const { at, steps, base, edits, kind } = place;
  const actual = accessor(steps);
  const label = quote(locationText(at));
  const last = steps.at(-1);

  if (findingsAt(place).some(({ fate }) => fate === 'unexplained'))
    return `// Not checked, because only you know its correct value: ${label}.`;
  if (kind === 'order') return orderAssertion(place, actual, label);
  if (kind === 'duplicated' && last !== undefined)
    return `assert.ok(${matchingItems(accessor(steps.slice(0, -1)), last)}.length <= 1, ${quote(`${locationText(at)} is duplicated`)});`;
  if (edits.length > 1) return contestedAssertion(place, actual, label);
  return `assert.deepEqual(${actual}, ${literalText(edits.length === 0 ? base : edits[0]?.value)}, ${label});`;
}

/** A container of the wrong type hides the edits inside it, so they come from the siblings alone. */
function editAssertions(conflict: Conflict, result: MergeOutcome): readonly string[] {
  const edited = editedPlaces(conflict);
  if ('error' in result)
    return [...edited.map(assertionFor), "assert.notEqual(result, undefined, 'there is no result');"];

  const isWithin = (inner: EditedPlace, outer: EditedPlace) =>
    outer.steps.every(({ id }, i) => inner.steps[i]?.id === id);
  return editedPlaces(conflict, result).flatMap((place) => {
    const inner = edited.filter((one) => one.steps.length > place.steps.length && isWithin(one, place));
    const sample = [place.base, ...place.edits.map(({ value }) => value)].find(isPresent);
    const isBroken = place.kind === 'retyped' || !isPresent(place.merged);
    if (!isBroken || inner.length === 0 || sample === undefined) return assertionFor(place);
    return [typeAssertion(place, sample), ...inner.map(assertionFor)];
  });
}

function typeAssertion({ at, steps }: EditedPlace, sample: Json): string {
  const type = tagOf(sample) ?? (isArray(sample) ? 'Array' : 'Object');
  return `assert.equal(${accessor(steps)}?.constructor, ${type}, ${quote(`the type of ${locationText(at)}`)});`;
}

/** Wraps the expression for a merged value, so that the assertions can read it. */
type ResultReader = (expression: string) => string;

/** Lines that call a framework's resolver with the arguments that the framework builds, and define `result`. */
function frameworkLines(
  plan: CallPlan,
  framework: keyof typeof FRAMEWORK_FIELDS,
  { base, siblings }: Conflict,
  asResult: ResultReader,
) {
  const prepared = prepareCall(plan.signature, base, siblings);
  if (!('args' in prepared))
    return [
      `// ${framework} resolves this without calling the function.`,
      `const result = ${asResult(literalText(prepared.value))};`,
    ];

  const added = FRAMEWORK_FIELDS[framework].filter((name) => siblings.every((one) => !(name in Object(one))));
  const requirements = {
    rxdb: [],
    watermelondb: [
      "assert.equal(document.id, args[1].id, 'the id');",
      "assert.ok(document._status !== 'synced' || args[1]._changed.split(',').every((name) => !name || same(document[name], args[2][name])), 'unpushed changes are marked as synced');",
    ],
    pouchdb: [
      "assert.ok(args.some(({ _id, _rev }) => _id === document._id && _rev === document._rev), '_id and _rev');",
    ],
  };
  return [
    `const args = ${literalText(prepared.args as Json)};`,
    `const returned = await (${plan.caller})(...structuredClone(args));`,
    `const whole = returned${plan.wrapper === undefined ? '' : member(plan.wrapper)};`,
    `const document = ${framework === 'rxdb' ? 'whole.isEqual === true ? args[0].realMasterState : (whole.documentData ?? whole)' : 'whole'};`,
    ...requirements[framework],
    `const { ${[...added, '...fields'].join(', ')} } = document;`,
    `const result = ${added.includes('_deleted') ? '_deleted ? undefined : ' : ''}${asResult('fields')};`,
  ];
}

function callLines(plan: CallPlan, { base, siblings }: Conflict, isSymmetric: boolean, asResult: ResultReader) {
  const parameters = /\bsiblings\b/.test(plan.expression)
    ? 'base, local, remote, siblings = [local, remote]'
    : 'base, local, remote';
  const merging = (order: readonly number[]) =>
    asResult(
      order.map((i) => `versions[${i}]`).reduce((merged, next) => `await mergeCopies(ancestor, ${merged}, ${next})`),
    );
  const order = siblings.map((_, i) => i);

  return [
    `const ancestor = ${literalText(base)};`,
    'const versions = [',
    ...siblings.map((sibling) => `  ${literalText(sibling)},`),
    '];',
    `const call = async (${parameters}) => (${plan.expression});`,
    'const mergeCopies = async (...values) => structuredClone(await call(...structuredClone(values)));',
    '',
    `const result = ${merging(order)};`,
    ...(isSymmetric
      ? [`assert.deepEqual(${merging(order.toReversed())}, result, 'two devices end up different');`]
      : []),
  ];
}

const IN_ORDER = `/** True if the ids that both lists have are in the same order. */
function inOrder(a, b) {
  const shared = (list, other) => list.filter((id) => other.some((one) => same(one, id)));
  return same(shared(a, b), shared(b, a));
}
`;

/** If the whole value is JSON text, the function may return it parsed. */
const PARSE_WHOLE_TEXT = "const parsed = (value) => (typeof value === 'string' ? JSON.parse(value) : value);\n";

const parseJsonText = (names: readonly string[]) => `/** Parses the fields that hold JSON text. */
function parsed(value, name = '${ROOT}') {
  if (value != null && ${JSON.stringify(names)}.includes(name)) return JSON.parse(value);
  if (Array.isArray(value)) return value.map((item) => parsed(item, \`\${name}[]\`));
  if (value?.constructor !== Object) return value;
  return Object.fromEntries(Object.entries(value).map(([key, part]) => [key, parsed(part, key)]));
}
`;

/** Throws LabError `bad-arguments` if the call is invalid. */
export function testSource(test: TestCase, code: TestedCode): string {
  const { title, expected, isSymmetric = false } = test;
  const plan = parseCall(code.call);
  const asPassed = (value: OptionalJson) => (plan.withDates ? tagDates(value) : value);
  const conflict = mapConflict(test.conflict, asPassed);
  const json = expected === undefined ? code.json : undefined;
  const read = readJsonText(conflict, test.result, json);

  const assertions =
    expected === undefined
      ? editAssertions(read.conflict, read.result)
      : [`assert.deepEqual(result, ${literalText(asPassed(untagUndefined(expected)))});`];
  const asResult = (value: string) => (json === undefined ? value : `parsed(${value})`);
  const calling =
    plan.framework === undefined
      ? callLines(plan, conflict, isSymmetric, asResult)
      : frameworkLines(plan, plan.framework, conflict, asResult);
  const body = [...calling, ...assertions].map((line) => line && `  ${line}`).join('\n');
  const needsOrder = body.includes('inOrder(');

  const setup = testSetupFor(code);
  return [
    `// Run with: ${setup.command}`,
    "import assert from 'node:assert/strict';",
    "import { test } from 'node:test';",
    ...(needsOrder || body.includes('same(') ? ["import { isDeepStrictEqual as same } from 'node:util';"] : []),
    ...importLines(code, setup),
    '',
    ...(needsOrder ? [IN_ORDER] : []),
    ...(json === undefined ? [] : [json.names.includes(ROOT) ? PARSE_WHOLE_TEXT : parseJsonText(json.names)]),
    `test(${quote(title)}, async () => {\n${body}\n});\n`,
  ].join('\n');
}
