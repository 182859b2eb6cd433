import { expect, it } from 'vitest';
import { historyOf, summaryOf, type Write } from '../testing/value-history';
import { labelledName, valueName, versionName } from './version-names';

function namesOf(...writes: readonly Write[]) {
  const key = historyOf(writes);
  return [...key.versions.values()].map((version) => [versionName(key, version), labelledName(key, version)]);
}

const ada = (city: string, plan: string, more = {}) => ({ name: 'Ada Lovelace', city, plan, ...more });

it.each([
  [['pen', 'ink'], '“pen, ink”', '“pen, ink”'],
  [{ qty: 3 }, '“qty: 3”', '“qty: 3”'],
  [{ status: 'sold', holder: 'ben', price: 95 }, 'D1', 'D1 “status: sold, holder: ben, …”'],
  [ada('London', 'free'), 'D1', 'D1 “name: Ada Lovelace, …”'],
])('names %j', (value, name, labelled) => {
  expect(namesOf([value])).toEqual([[name, labelled]]);
});

it('does not name a version by a value that reads like an earlier, different one', () => {
  expect(namesOf([1], ['1'], [1]).map(([name]) => name)).toEqual(['“1”', 'D2', '“1”']);
});

it('names another run’s value by the write that has it, and a new merge by its differences', () => {
  const siblings = [ada('London', 'pro'), ada('Paris', 'free')];
  const key = historyOf([[ada('London', 'free')], [siblings[0], 1], [siblings[1], 1]]);
  const name = (value: unknown) => valueName(key, summaryOf(value), siblings.map(summaryOf), 'a merged value');

  expect(name(ada('London', 'pro'))).toBe('D2 “city: London, plan: pro, …”');
  expect(name(ada('Paris', 'pro'))).toBe('a merged value “city: Paris, plan: pro, …”');
  expect(name(ada('Paris', 'pro', { note: 'a long note' }))).not.toBe(
    name(ada('Paris', 'pro', { note: 'another note' })),
  );
});
