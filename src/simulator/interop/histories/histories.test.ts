// Tests parsing and checking Jepsen histories and ShiViz logs, including Ringside's own exports.

import { existsSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { fixturePath, thirdPartyPath } from '#base/testing/fixtures.ts';
import type { Lab } from '../../lab/api/lab-api';
import { create } from '../../lab/node-lab';
import { exportTrace } from '../exporters/exporters';
import { detectHistoryFormat, parseHistory } from './history-file';
import { runMinimisation } from './minimisation';
import { filterRows } from './space-time';

const parse = (text: string) =>
  parseHistory({ format: detectHistoryFormat(text) ?? expect.unreachable('not a history'), text });
const check = (text: string, initial?: string) => parse(text).check?.(initial) ?? expect.unreachable('not checkable');
const diagramOf = (text: string) => parse(text).file.executions[0]?.diagram ?? expect.unreachable('no execution');

function textsOf(text: string): readonly string[] {
  const smallest = [...check(text).counterexamples].at(-1);
  return filterRows(diagramOf(text), new Set(smallest?.rows)).diagram.rows.map((row) => row.text);
}

/** Builds a history.txt from sequential operations such as `write 1`. */
const sequentialHistory = (...operations: readonly string[]): string =>
  operations
    .map((operation) => `0 :invoke :${operation.replace(/^read .*/, 'read nil')}\n0 :ok :${operation}\n`)
    .join('');

const STALE = `; a comment
{:index 0 :type :invoke, :process 0, :f :write, :value 1, :time 1}
{:index 1 :type :ok, :process 0, :f :write, :value 1}
{:type :info, :process :nemesis, :f :start, :value nil}
{:type :invoke, :process 1, :f :read, :value nil}
{:type :ok, :process 1, :f :read, :value 1}
{:type :invoke, :process 0, :f :write, :value 2}
{:type :ok, :process 0, :f :write, :value 2}
{:type :invoke, :process 2, :f :cas, :value [7 8]}
{:type :fail, :process 2, :f :cas, :value [7 8], :error :timeout}
{:type :invoke, :process 1, :f :read, :value nil}
{:type :ok, :process 1, :f :read, :value 1}
`;

it('a stale-read counterexample is minimised to the read and two writes', () => {
  expect(check(STALE).verdict).toMatchObject({
    linearizable: false,
    message: expect.stringMatching(/^Not linearizable\. Process 1 read 1: /),
  });
  const all = ['write 1', 'write 1 ✓', 'write 2', 'write 2 ✓', 'read', 'read 1 ✓'];
  expect(textsOf(STALE)).toEqual(all);
  expect(textsOf(`[${STALE}]`)).toEqual(all);
  expect(textsOf(STALE.replaceAll(/^\{/gm, '#jepsen.history.Op{'))).toEqual(all);
});

it.each([
  ['a comment that ends in a carriage return', STALE.replace('[7 8]}', '[7 8]} ; fails').replaceAll('\n', '\r')],
  ['no-break spaces', STALE.replaceAll(':value ', ':value\u00a0')],
])('an EDN history with %s is read whole', (_, text) => {
  expect(textsOf(text)).toEqual(textsOf(STALE));
});

it.each(['##Inf', '##-Inf', '##NaN'])('%s in an EDN history is one value', (value) => {
  expect(textsOf(STALE.replaceAll(':value ', `:latency ${value} :value `))).toEqual(textsOf(STALE));
});

it('an EDN history below a title is rejected, and not taken for a table', () => {
  expect(() => parse(`Results of run 3\n${STALE}`)).toThrow('entry 1 is not a Jepsen operation');
});

it('the linearizability checker checks each key separately, and allows that an indeterminate write took effect', () => {
  const text = `{:type :invoke, :process 0, :f :write, :value [a 1]}
{:type :info, :process 0, :f :write, :value [a 1]}
{:type :invoke, :process 1, :f :read, :value [b nil]}
{:type :ok, :process 1, :f :read, :value [b nil]}
{:type :invoke, :process 1, :f :read, :value [a nil]}
{:type :ok, :process 1, :f :read, :value [a 1]}`;
  expect(check(text).verdict).toMatchObject({
    linearizable: true,
    message: 'Linearizable: checked 3 operations on 2 registers.',
  });
  expect(
    check(text.replace('read, :value [b nil]}\n{:type :invoke', 'read, :value [b 1]}\n{:type :invoke')).verdict
      ?.linearizable,
  ).toBe(false);
});

it.each<[string, string, boolean | undefined]>([
  ['a set as the register’s value', sequentialHistory('write #{1 2}', 'read #{2 1}'), true],
  ['nested maps in another order', sequentialHistory('write [{:a {1 2, 3 4}}]', 'read [{:a {3 4, 1 2}}]'), true],
  ['different 64-bit integers', sequentialHistory('write 9007199254740993', 'read 9007199254740992'), false],
  ['different instants', sequentialHistory('write #inst "2020-01-01"', 'read #inst "2021-01-01"'), false],
  ['a bank with only reads', sequentialHistory('read {0 10, 1 10}'), undefined],
  ['a bank with transfers', sequentialHistory('transfer {:from 0, :to 1}', 'read {0 9, 1 11}'), undefined],
  ['a grow-only set', sequentialHistory('write 1', 'read #{1}', 'write 2', 'read #{1 2}'), undefined],
  ['a list', sequentialHistory('write 1', 'read [1]'), undefined],
  ['transactions', sequentialHistory('txn [[:r 0 nil]]'), undefined],
  [
    'transactions named read and write',
    `${sequentialHistory('write [[:w 0 1]]')}0 :invoke :read [[:r 0 nil]]\n0 :ok :read [[:r 0 1]]`,
    undefined,
  ],
  [
    'a log with timestamps',
    sequentialHistory('write 1', 'read 2').replace(/^0/gm, 'INFO jepsen.util: [ 17 ] 0'),
    false,
  ],
  ['a missing invocation', `1 :ok :write 2\n${sequentialHistory('read 2', 'write 1')}`, undefined],
])('the linearizability checker gives the right verdict, or none, for %s', (_what, text, linearizable) => {
  expect(check(text).verdict.linearizable).toBe(linearizable);
});

it('the checker treats nil as an ordinary value when the initial value is not nil', () => {
  expect(check(sequentialHistory('cas [0 nil]', 'read nil'), '0').verdict.linearizable).toBe(true);
  expect(check(sequentialHistory('read nil', 'write 1'), '0').verdict.linearizable).toBe(false);
});

it('cancelling minimisation still returns a valid counterexample', async () => {
  const { counterexamples } = check(STALE);
  const controller = new AbortController();
  const result = await runMinimisation(async () => counterexamples.next().value, {
    signal: controller.signal,
    budgetSeconds: 600,
    onProgress: ({ isConflict }) => isConflict && controller.abort(),
  });
  expect(result).toMatchObject({ state: 'cancelled', rows: expect.arrayContaining([0, 5, 9]) });
  expect(counterexamples.next().done).toBe(false);
});

it.each([
  [STALE.slice(0, -5), 'truncated'],
  ['INFO [main] jepsen.core: Running test\n', 'no Jepsen operations'],
  ['(?<host>.*) (?<clock>.*) (?<event>\n\nx', 'header is not valid'],
  ['(?<host>.*) (?<clock>.*) (?<event>.*)\n\na {"b":1} x', 'includes its host “a”'],
])('a malformed history is rejected (case %#)', (text, message) => {
  expect(() => parse(text)).toThrow(message);
});

it('a ShiViz log is split at the delimiter that it declares', () => {
  const { executions } = parse(
    '(?<event>.*)@(?<host>\\w+)(?<clock>.*)\nrun (?<trace>.*)\nrun A\nx@a{"a":1}\nrun B\ny@a{"a":1}\n',
  ).file;
  expect(executions.map(({ name, diagram }) => [name, diagram.rows])).toEqual([
    ['A', [{ host: 0, text: 'x' }]],
    ['B', [{ host: 0, text: 'y' }]],
  ]);
});

it('GoVector’s timestamped log is read with and without its header', () => {
  const text = readFileSync(fixturePath('imports/govector-timestamps.log'), 'utf8');
  for (const log of [text, text.replace(/.*\n\n/, ''), text.replace('\n\n', '\n'), text.replaceAll('}\n', '} \n')])
    expect(diagramOf(log)).toMatchObject({ hosts: ['east', 'west'], rows: [{ text: 'ask' }, { text: 'hear' }] });
});

it.each([
  ['the event first', 'ask\nalice {"alice":1}\nanswer\nbob {"alice":1,"bob":1}\n'],
  ['the clock first, grouped by host', 'bob {"alice":1, "bob":1}\nanswer\nalice {"alice":1}\nask\n'],
  ['one line each', 'alice {"alice":1} ask\nbob {"alice":1,"bob":1} answer\n'],
])('a ShiViz log with %s is parsed', (_form, text) => {
  expect(detectHistoryFormat(text)).toBe('shiviz');
  const { hosts, rows, arrows } = diagramOf(text);
  expect(rows.map((row) => `${hosts[row.host]} ${row.text}`.replace(/^(\w+) \1/, '$1'))).toEqual([
    'alice ask',
    'bob answer',
  ]);
  expect(arrows).toEqual([{ from: 0, to: 1 }]);
});

it.each(['{"a":1}\n{"a":2}\n', 'id,n\na,1\n', '[{"type":"invoke"}]'])('%j is not detected as a history', (text) => {
  expect(detectHistoryFormat(text)).toBeUndefined();
});

const MARKUP = '<script>alert(1)</script> "=1+1\\';
let lab: Lab;
beforeAll(async () => {
  lab = await create({ nodes: 5 }, { seed: 7 });
  await lab.partition([['n1', 'n2']]);
  await lab.client('phone').put(MARKUP, 'left', { via: 'n1' });
  await lab.client('laptop').put(MARKUP, MARKUP, { via: 'n4' });
  await lab.heal();
  await lab.whenIdle();
  await lab.client('laptop').put('votes', { n1: 1 });
  await lab.client('laptop').get(MARKUP);
});
afterAll(() => lab.close());

it('Ringside’s own exports can be imported, and a read that returns siblings is not linearizable', async () => {
  const jepsen = check(String(await exportTrace('jepsen', lab.events(), 0)));
  expect(jepsen.verdict).toMatchObject({ linearizable: false, message: expect.stringContaining('siblings') });
  expect(jepsen.verdict?.message).toContain(MARKUP);
  const { rows, arrows, hosts } = diagramOf(String(await exportTrace('shiviz', lab.events(), 0)));
  expect(hosts).toEqual(expect.arrayContaining(['n1', 'n2', 'n3']));
  expect(rows.some(({ text }) => text.includes(MARKUP))).toBe(true);
  expect(rows.some(({ text }) => text.includes('{"n1":1}'))).toBe(true);
  expect(arrows.length).toBeGreaterThan(5);
  expect(arrows.every(({ from, to }) => from < to)).toBe(true);
});

const CORPUS = thirdPartyPath('corpora/porcupine');
it.runIf(existsSync(CORPUS))('the checker agrees with Porcupine on Porcupine’s Jepsen etcd logs', () => {
  const read = (name: string): string => readFileSync(`${CORPUS}/${name}`, 'utf8');
  for (const [name, expected] of Object.entries(JSON.parse(read('verdicts.json')).linearizable))
    if (read(name) !== '') expect(check(read(name)).verdict.linearizable, name).toBe(expected);
  expect(textsOf(read('etcd_006.log'))).toHaveLength(6);
});
