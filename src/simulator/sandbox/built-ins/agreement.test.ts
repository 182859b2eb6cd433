// Compares the sandbox with V8 on generated expressions. The sandbox must agree, or report that it cannot.
// @module-tag long
import { execa } from 'execa';
import { expect, it } from 'vitest';
import { loadModules } from '../modules/load-modules';
import { sandbox } from '../sandbox';

const product = (...lists: readonly (readonly string[])[]): readonly string[][] =>
  lists.reduce<string[][]>((rows, list) => rows.flatMap((row) => list.map((item) => [...row, item])), [[]]);
const joined = (...lists: readonly (readonly string[])[]) => product(...lists).map((parts) => parts.join(''));
const quote = (text: string) => JSON.stringify(text);

const ZONES = [
  '',
  'Z',
  '+02',
  '-08',
  '+02:00',
  '-0530',
  ' +02',
  ' +0200',
  ' UTC',
  ' GMT',
  ' GMT+0200',
  ' EST',
  '+25:00',
];
const TIMES = ['11:00', '09:05:07', '23:59:59.123456', '00:00:00.5', '24:00:00', '25:00'];
const ISO_DAYS = ['2026-03-01', '1969-12-31', '2026-02-30', '2026-13-01'];
const OTHER_DAYS = ['2026/3/1', '3/1/2026', '13/1/2026', 'Mar 1 2026', 'March 1, 2026', 'Sun, 01 Mar 2026', '2026-3-1'];
const DATE_TEXTS = [
  ...joined(ISO_DAYS, ['T', ' '], TIMES, ZONES),
  ...joined(OTHER_DAYS, [' ', ', '], ['9:05', '12:30:00 AM', '1:02:03 PM'], ['', ' GMT', ' +0100', ' PDT']),
  ...ISO_DAYS,
  ...OTHER_DAYS,
  ...['2026', '2026-03', '+012026-03-01T00:00:00Z', '0099-01-01', '', 'soon', '2026-03-01t10:00z', '2026-03-01 UTC'],
  'Sun Mar 01 2026 11:00:00 GMT+0200 (Eastern European Standard Time)',
];
const DATES = [
  'new Date(2026, 2, 1, 23, 59)',
  'new Date(-1)',
  'new Date(NaN)',
  'new Date(null)',
  "new Date(['2026-03-01 11:00+02'])",
];
const DATE_USES = [
  ...['toString', 'toDateString', 'toTimeString', 'toUTCString', 'toJSON', 'getDay', 'getHours', 'getYear'].map(
    (name) => `.${name}()`,
  ),
  ...['.getTimezoneOffset()', '.setMonth(14, 31)', '.setHours(25)', " + ''", ' - 1', '.constructor === Date'],
];

const WORDS = [
  'adam',
  'Adam',
  'Zoe',
  'émile',
  'Emile',
  'Émile',
  'èmile',
  'a b',
  'a-b',
  'a_b',
  'ab',
  'a2',
  'a10',
  'a02',
  'ñu',
  'nz',
  'Öl',
  '',
];
const COLLATIONS = [
  '',
  ", 'en'",
  ', undefined, { numeric: true }',
  ...['base', 'accent', 'case'].map((name) => `, 'en-US', { sensitivity: '${name}' }`),
];
const VALUES = [
  '0',
  '-0',
  '1',
  "''",
  "'1'",
  "'a'",
  "'10'",
  "'9'",
  'null',
  'undefined',
  'NaN',
  '[]',
  '[1]',
  'true',
  'new Date(1)',
];

const COMPARATORS = [
  '',
  '(a, b) => a - b',
  '(a, b) => (a % 3) - (b % 3)',
  '(a, b) => a > b',
  '(a, b) => (a > b ? 1 : -1)',
  '(a, b) => (a % 4 >= b % 4 ? -1 : 1)',
  '() => -1',
  '() => NaN',
];
const LISTS = [2, 3, 7, 20, 33, 63].map((length) =>
  JSON.stringify(Array.from({ length }, (_, i) => (i * 7919 + length) % 101)),
);

const NUMBERS = [
  '0.1 + 0.2',
  '1.005',
  '2.5',
  '-2.5',
  '0.5',
  '1e21',
  '1e-7',
  '123456789.125',
  '-0',
  '2 ** 53',
  '1 / 3',
  '1772359200000',
];
const FORMATS = ['.toString()', '.toFixed(0)', '.toFixed(2)', '.toPrecision(3)', '.toExponential(1)'];
const NUMERALS = ['0x1f', '1e3', ' 12 ', '1,000', '1_000', '.5', '5.', '12px', '', 'Infinity', '0b11', '-0', '010'];

const PATTERNS = [
  /\d+/g,
  /(?<=a)b/,
  /(?<word>\w+) \k<word>/,
  /\p{Lu}/gu,
  /^b.*$/ms,
  /a|ab/y,
  /[^\s]+?/g,
  /(a)|(b)/g,
  /ß|É/gi,
  /\b/g,
  /(?:)/gu,
];
const SUBJECTS = ['ab ab 12\nbÉ', 'Straße é 😀', ''];

const TABLES = {
  dates: [...DATE_TEXTS.map((text) => `new Date(${quote(text)}).getTime()`), ...joined(DATES, DATE_USES)],
  comparisons: [
    ...joined(WORDS.map(quote), ['.localeCompare('], WORDS.map(quote), COLLATIONS, [')']),
    ...joined(VALUES, [' < ', ' == ', ' >= '], VALUES),
    'Array.from({ length: 95 }, (_, i) => String.fromCharCode(32 + i)).sort((a, b) => a.localeCompare(b))',
    "[...'āąa̧ȧãa̋äåǎâăàáa'.normalize('NFD').match(/a[^a]?/g)].sort((a, b) => a.localeCompare(b))",
  ],
  sorting: [...joined(LISTS, ['.sort(', '.toSorted('], COMPARATORS, [')']), 'Object.keys({ b: 1, 2: 1, a: 1, 1: 1 })'],
  'number formats': [
    ...joined(['('], NUMBERS, [')'], FORMATS),
    ...joined(['(255)', '(1772359200000)', '(0.5)', '(-7)'], ['.toString('], ['2', '16', '36'], [')']),
    ...joined(['Number(', 'parseFloat(', 'parseInt('], NUMERALS.map(quote), [')']),
    ...joined(['Math.round(', 'Math.sqrt(', 'Math.fround(', 'JSON.stringify('], NUMBERS, [')']),
  ],
  'regular expressions': joined(
    SUBJECTS.map(quote),
    ['.match(', '.split(', '.search(', '.replace('],
    PATTERNS.map(String),
    [", '[$&$1]')"],
  ),
};

/** A function that returns the text of each expression's value, or the name of its error. */
const evaluator = (
  expressions: readonly string[],
) => `() => [${expressions.map((one) => `() => ${one}`).join(',\n')}].map((get) => {
  try { const value = get(); return typeof value === 'object' ? JSON.stringify(value) : Object.is(value, -0) ? '-0' : String(value); }
  catch (error) { return error.name; }
})`;

async function inSandbox(expressions: readonly string[]) {
  const run = await sandbox();
  const modules = loadModules(run, `const table = ${evaluator(expressions)};`);
  return 'error' in modules ? modules : modules.evaluate(run, 'table', []);
}

it.each(Object.entries(TABLES))('the sandbox agrees with V8 on %s', async (_, expressions) => {
  const input = `console.log(JSON.stringify((${evaluator(expressions)})()))`;
  const { stdout } = await execa(process.execPath, [], { input, env: { TZ: 'UTC', LC_ALL: 'en_US.UTF-8' } });
  const labelled = (values: unknown) => (values as string[]).map((value, i) => `${expressions[i]} → ${value}`);

  const result = await inSandbox(expressions);
  expect({ ...result, localTime: undefined }).toEqual({ value: expect.any(Array) });
  expect(labelled('value' in result && result.value)).toEqual(labelled(JSON.parse(stdout)));
});

it.each([
  ["'я'.localeCompare('Б')", 'localeCompare'],
  ["'ä'.localeCompare('z', 'sv')", 'localeCompare'],
  ['(1234.5).toLocaleString()', 'toLocaleString'],
  ['new Date(0).toLocaleDateString()', 'toLocaleDateString'],
  ["Date.parse('item 2')", 'date format'],
  ['Array.from({ length: 99 }, (_, i) => i % 7).sort((a, b) => a > b)', 'inconsistent comparator'],
  ["/(a)/.test('a') && RegExp.$1", 'RegExp.$1'],
  ['new Intl.Collator().compare(1, 2)', 'Intl'],
])('the sandbox reports that it cannot reproduce %s', async (expression, feature) => {
  expect((await inSandbox([expression])).unsupported).toContain(feature);
});
