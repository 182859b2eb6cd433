import { expect, it } from 'vitest';
import { parseHistory } from './history-file';

const check = (text: string) => parseHistory({ format: 'jepsen', text }).check?.() ?? expect.unreachable();

/**
 * Builds a Jepsen history from sequential operations such as `add 1`, `add 2 info` and `read [1]`, one process each.
 */
const history = (operations: readonly string[], prefix = '') =>
  operations
    .map((operation, i) => {
      const [, f, value, type = 'ok'] = /^(\w+) (.*?)(?: (info|fail))?$/.exec(operation) ?? [];
      const argument = f === 'read' ? value?.replace(/^\[(:\w+) .*/, '[$1 nil]').replace(/^(?!\[:).*/, 'nil') : value;
      return `${prefix}${i}\t:invoke\t:${f}\t${argument}\n${prefix}${i}\t:${type}\t:${f}\t${value}\n`;
    })
    .join('');

it.each([
  [['add 1', 'add 2', 'read #{1 2}'], true, 'Valid set: 2 of 2'],
  [['add 1', 'add 2', 'read [2]'], false, '1 of 2 acknowledged or observed elements lost (1)'],
  [['add 1', 'read []', 'read [1]'], true, '1 missing from a stale read'],
  [['add 1', 'add 2 info', 'add 3 fail', 'read [1]'], true, 'none lost'],
  [['add 1', 'add 2 info', 'read [1 2]', 'read [1]'], false, 'lost (2)'],
  [['add 1', 'read [1]', 'add 2'], true, '1 of 2'],
  [['add 1', 'read [1 9]'], false, 'never added (9)'],
  [['add 1', 'read nil'], false, 'lost (1)'],
  [['add 1', 'read nil fail'], undefined, 'no read succeeded'],
  [['add [:a 1]', 'add [:b 1]', 'read [:a [1]]', 'read [:b []]'], false, 'This result is for key "b". 1 of 2 keys'],
  [['add 2', 'add 3 info', 'add 4 fail', 'read 2', 'read 5'], true, 'Valid counter: 2 reads'],
  [['add 2', 'add 4 fail', 'read 6'], false, 'read 6, but the value was between 2 and 2'],
  [['add 2', 'read 0', 'read 2'], false, 'may only be stale'],
  [['add 2', 'add -3 info', 'read -1', 'read 2'], true, 'Valid counter'],
  [['add 2', 'add -3', 'read 2'], false, 'between -1 and -1'],
  [['add 1', 'read "one"'], undefined, 'Not checked'],
])('the set or counter history %j gets the verdict valid = %s', (operations, valid, message) => {
  expect(check(history(operations)).verdict).toMatchObject({
    valid,
    linearizable: undefined,
    message: expect.stringContaining(message),
  });
});

it('a counter read may include or miss a concurrent add', () => {
  const concurrentHistory = (value: string) =>
    `0 :invoke :read nil\n1 :invoke :add 1\n1 :ok :add 1\n0 :ok :read ${value}\n`;
  expect(['0', '1', '2', '[]'].map((value) => check(concurrentHistory(value)).verdict.valid)).toEqual([
    true,
    true,
    false,
    undefined,
  ]);
});

it('the counterexample for a lost element consists of its add and the final read', () => {
  expect([...check(history(['add 1', 'add 2', 'read [1]'])).counterexamples]).toMatchObject([{ rows: [2, 3, 4, 5] }]);
});

it.each([
  [2, true],
  [4, false],
  [7, true],
])('only the final read of a Maelstrom counter is checked (final value %i)', (value, valid) => {
  const prefix = 'INFO [2026-01-01] jepsen worker - jepsen.util ';
  const log = `INFO maelstrom.net Starting\n${history(['add 2', 'add 5 info', 'read 0'], prefix)}INFO Waiting for recovery...\n${history([`read ${value}`], prefix)}`;
  const edn = `{:process 0 :type :invoke :f :add :value 2} {:process 0 :type :ok :f :add :value 2}
    {:process 1 :type :invoke :f :add :value 5}
    {:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value 0}
    {:process 0 :type :invoke :f :read :final? true} {:process 0 :type :ok :f :read :value ${value} :final? true}`;
  expect([log, edn].map((text) => check(text).verdict.valid)).toEqual([valid, valid]);
});
