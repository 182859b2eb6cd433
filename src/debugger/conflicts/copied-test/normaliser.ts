// Writes how a copied test compares its result. That is the runner's deep comparison alone, unless the function's actual
// result needs more.
import { isIdentifier } from '#simulator/sandbox/modules/call-line.ts';
import { type ApprovedResult, compareWithExpected, ignoredMetadata, leavesOf } from '../checker/expected';
import type { MergeOutcome } from '../checker/own-conflict';
import type { ResultShape } from '../checker/run-call';
import { isObject, textOf } from '../model/field';
import { rulesOf } from '../model/resolve-model';
import { tagOf, toPlain, untagUndefined } from '../model/tagged';
import type { Difference } from '../values/differences';
import { isTime } from '../values/notes';
import { quote, sourceText } from './source-text';
import type { Runner } from './test-command';

/** It does not use `instanceof`, because in Jest the values that `structuredClone` returns have foreign prototypes. */
const helperSource = (
  hasCollections: boolean,
): string => `/** Copies the data of a value, without its classes, methods and undefined fields. */
function plain(value) {
  if (typeof value !== 'object' || value === null) return value === 0 ? 0 : value;
  if (Array.isArray(value)) return Array.from(value, plain);
  const type = Object.prototype.toString.call(value).slice(8, -1);
  if (type === 'Date') return new Date(value.getTime());
${hasCollections ? COLLECTION_RULES : "  if (type === 'Set' || type === 'Map') return value;"}
  if (typeof value.toJSON === 'function') return plain(value.toJSON());
  const names = Object.keys(value).filter((name) => !['undefined', 'function'].includes(typeof value[name]));
  return Object.fromEntries(names.sort().map((name) => [name, plain(value[name])]));
}
`;

const COLLECTION_RULES = `  const idOf = (part) => JSON.stringify(part, (_, one) => (typeof one === 'bigint' ? \`\${one}n\` : one));
  if (type === 'Set') return { $type: type, members: Array.from(value, plain).sort((a, b) => (idOf(a) < idOf(b) ? -1 : 1)) };
  if (type === 'Map') return { $type: type, ...plain(Object.fromEntries(Array.from(value, ([key, part]) => [idOf(plain(key)), part]))) };`;

const accessOf = (keys: Difference['keys'] = []): string =>
  keys
    .map((key) => (typeof key === 'number' ? `[${key}]` : isIdentifier(key) ? `.${key}` : `[${quote(key)}]`))
    .join('');

/** A statement that puts the expected value in place of one that `condition` accepts. */
function acceptingLine({ keys, expected }: Pick<Difference, 'keys' | 'expected'>, condition: (part: string) => string) {
  const access = accessOf(keys);
  const action =
    untagUndefined(expected) === undefined ? `delete actual${access}` : `actual${access} = expected${access}`;
  return `if (${condition(`actual${access}`)}) ${action};`;
}

function conditionFor({ keys, actual, expected }: Difference, part: string): string {
  if (tagOf(actual) === 'Date') return `${part}?.toJSON?.() === ${sourceText(toPlain(actual))}`;
  if (typeof actual !== 'string' || !`${actual}${expected}`.includes('\n')) return `${part} === ${sourceText(actual)}`;
  return String.raw`${part}?.replace?.(/\r?\n$/, '') === expected${accessOf(keys)}.replace(/\r?\n$/, '')`;
}

/** A fix of the text's content will probably keep its ending, which the debugger accepts. */
const differsInFinalNewline = ({ keys, actual, expected }: Difference): boolean =>
  keys !== undefined &&
  typeof actual === 'string' &&
  typeof expected === 'string' &&
  actual.endsWith('\n') !== expected.endsWith('\n');

const OMIT_SOURCE = `/** Copies a value without an ignored field. In its path, '*' stands for every item or entry. */
function omit(value, [name, ...rest]) {
  if (!Array.isArray(value) && Object.prototype.toString.call(value) !== '[object Object]') return value;
  const isOnPath = (key) => name === '*' || name === key;
  const entries = Object.entries(value)
    .filter(([key]) => rest.length > 0 || !isOnPath(key))
    .map(([key, part]) => [key, isOnPath(key) ? omit(part, rest) : part]);
  return Array.isArray(value) ? entries.map(([, part]) => part) : Object.fromEntries(entries);
}
`;

export interface TestedResult extends ApprovedResult {
  readonly result?: MergeOutcome | undefined;
  readonly shape: ResultShape | undefined;
  readonly nowMs: number;
}

/** Returns the code of the comparison's two values, the `lines` that prepare it, and the helper that they need. */
export function normaliserFor(test: TestedResult, runner: Runner) {
  const { result = { error: 'it has not run' }, shape = 'plain', nowMs } = test;
  const { value: expected, ...comparison } = compareWithExpected(test, result);
  const tolerated = comparison.tolerated.filter(
    (one) => untagUndefined(one.actual) !== undefined || untagUndefined(one.expected) !== undefined,
  );
  const stamped = [...leavesOf(test, expected).values()].filter((leaf) => leaf.isStamped);

  // A stamped field may get the time only with the fix.
  const unstamped = stamped.filter(
    ({ keys, actual }) =>
      !isTime(actual, nowMs) &&
      !tolerated.some((one) => accessOf(one.keys) === accessOf(keys) && isTime(one.actual, nowMs)),
  );
  const accepting = [
    ...[...tolerated, ...comparison.differences.filter(differsInFinalNewline)].map((one) =>
      acceptingLine(one, (part) => conditionFor(one, part)),
    ),
    ...unstamped.map(({ keys, actual }) =>
      acceptingLine({ keys, expected: actual }, (part) => `new Date(${part}).getTime() === NOW`),
    ),
  ];

  // Jest and Vitest ignore prototypes and undefined fields, but may take two Sets of objects for equal that are not.
  const hasCollections = /"\$js":"(Map|Set)"/.test(textOf(expected));
  const hasUndefined = textOf([expected ?? null, ('value' in result && result.value) || null]).includes(
    '"$js":"undefined"',
  );
  const needsCopy = runner === 'node:test' ? shape !== 'plain' || hasUndefined : shape === 'encoded';
  const hasHelper = hasCollections || needsCopy || (accepting.length > 0 && shape !== 'plain');
  const copyOf = (code: string) => (hasHelper ? `plain(${code})` : code);

  // Other metadata is in a result only if the function itself has put it there.
  const mayOccur = (name: string) =>
    ['_id', '_rev'].includes(name) || ('value' in result && name in Object(result.value));
  const ignored = isObject(expected) ? ignoredMetadata(test).filter(mayOccur) : [];
  const data = copyOf(ignored.length > 0 ? 'body' : 'result');
  const omitted = rulesOf(test.model).filter(({ spec, segments }) => spec.type === 'ignore' && segments.length > 0);
  const withoutIgnored = (code: string) =>
    omitted.reduce((inner, { segments }) => `omit(${inner}, [${segments.map(quote).join(', ')}])`, code);
  return {
    expected: withoutIgnored(copyOf(sourceText(expected, 'const expected = plain('.length))),
    isStamped: stamped.length > 0,
    lines: [
      ...(ignored.length > 0 ? [`const { ${ignored.join(', ')}, ...body } = result;`] : []),
      ...(accepting.length > 0 ? [`let actual = ${data};`, '// These differences do not count.', ...accepting] : []),
    ],
    actual: withoutIgnored(accepting.length === 0 ? data : 'actual'),
    helper: [...(hasHelper ? [helperSource(hasCollections)] : []), ...(omitted.length > 0 ? [OMIT_SOURCE] : [])],
  };
}
