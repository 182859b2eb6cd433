import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { historyOf, summaryOf, type Write } from '../testing/value-history';
import { labelRoom, valueLabel } from './value-label';
import { versionLabel } from './version-label';

function labels(...writes: readonly Write[]): readonly string[] {
  const key = historyOf(writes);
  return [...key.versions.values()].map((version) => versionLabel(key, version).text);
}
const siblingLabels = (values: readonly unknown[]) => labels(...values.map((value): Write => [value]));

const ada = (city: string, plan: string, more = {}) => ({ name: 'Ada Lovelace', city, plan, ...more });
const CART = ['notebook', 'pen', 'ink', 'cup'];
const NOTES = { notes: 'lorem ipsum '.repeat(170) };

it.each([
  [{ status: 'sold', holder: 'ben', price: 95 }, 'status: sold, holder: ben, …'],
  [{ items: ['pen'], coupon: null }, 'items: pen, coupon: null'],
  [{ qty: 3 }, 'qty: 3'],
  [{ items: ['pen', 'ink'] }, 'pen, ink'],
  [{ items: [] }, 'items: none'],
  [[], '[]'],
  [Array.from({ length: 200 }, (_, i) => 1000 + i), '1000, 1001, …'],
  ['', '""'],
  ['deleted', '"deleted"'],
  ['two\nlines', 'two lines'],
  [CART, 'notebook, pen, …'],
  ['please send the red one by Friday', 'please send the…'],
  ['Donaudampfschifffahrtsgesellschaft', 'Donaudampfschifff…'],
  ['invoice-number-20240117', 'invoice-number…'],
  [0.1 + 0.2, '0.30000000000000004'],
  [NOTES, 'notes: lorem ipsum lorem…'],
])('labels value %# alone', (value, label) => {
  expect(labels([value])).toEqual([label]);
});

it.each([
  [
    [ada('Paris', 'free'), ada('London', 'pro')],
    ['city: Paris, plan: free, …', 'city: London, plan: pro, …'],
  ],
  [
    [ada('Paris', 'free'), ada('Rome', 'free')],
    ['city: Paris, …', 'city: Rome, …'],
  ],
  [
    [ada('Paris', 'free'), ada('Rome', 'enterprise plus')],
    ['city: Paris, …', 'city: Rome, …'],
  ],
  [
    [ada('Paris', 'free', NOTES), ada('Rome', 'free', NOTES)],
    ['city: Paris, …', 'city: Rome, …'],
  ],
  [
    [ada('Paris', 'free'), ada('Paris', 'free', { age: 36 })],
    ['without age', 'age: 36, …'],
  ],
  [
    [
      [...CART, 'hat'],
      [...CART, 'stapler'],
    ],
    ['…, ink, cup, hat', '…, cup, stapler'],
  ],
  [
    ['please send the red one by Friday', 'please send the blue one by Friday'],
    ['…red one by Friday', '…the blue one by…'],
  ],
])('shows where the siblings of case %# differ', (values, expected) => {
  expect(siblingLabels(values)).toEqual(expected);
});

it('shows what a write changed until it has a sibling, and keeps the siblings’ labels after their merge', () => {
  const writes: Write[] = [
    [ada('London', 'free')],
    [ada('Paris', 'free'), 1],
    [ada('London', 'pro'), 1],
    [ada('Paris', 'pro'), 2, 3],
  ];
  expect(labels(...writes.slice(0, 2))).toEqual(['name: Ada Lovelace, …', 'city: Paris, …']);
  expect(labels(...writes.slice(0, 3))).toEqual([
    'name: Ada Lovelace, …',
    'city: Paris, plan: free, …',
    'city: London, plan: pro, …',
  ]);
  expect(labels(...writes)).toEqual([...labels(...writes.slice(0, 3)), 'city: Paris, plan: pro, …']);
});

it('names all fields in the order written if there is room, and leaves out the shared ones first', () => {
  const key = historyOf([[{ plan: 'pro', name: 'Ada', city: 'Paris' }], [{ plan: 'free', name: 'Ada', city: 'Rome' }]]);
  const [first = {}] = key.versions.values();
  expect([40, 28].map((room) => versionLabel(key, first, undefined, room).text)).toEqual([
    'plan: pro, name: Ada, city: Paris',
    'plan: pro, city: Paris, …',
  ]);
});

it('labels a put on its way as its version will be labelled', () => {
  const label = versionLabel(historyOf([[ada('London', 'free')]]), { value: summaryOf(ada('Paris', 'free')) });
  expect(label).toEqual({ name: undefined, text: 'city: Paris, …', isWhole: false });
});

it('ends in the digest if siblings differ only beyond their previews', () => {
  const [first, second] = siblingLabels([1, 2].map((qty) => ({ ...NOTES, qty })));
  expect(first).toMatch(/^notes: lorem ipsum… #[0-9a-f]{4}$/);
  expect(second).not.toBe(first);
});

it('fits, tells long siblings apart, and splits no number or character', { tags: 'long' }, async () => {
  const word = fc.constantFrom('a', 'b', ' 12345 ', ' ', '\n', ', ', '…', '"', 'e\u0301', '😀', '😁');
  const text = fc.array(word, { maxLength: 4 }).map((words) => words.join(''));
  const padding = fc.constantFrom('x'.repeat(30), 'some long text that is shared', 'long text '.repeat(30));
  const family = padding.chain((shared) => {
    const value = fc.oneof(
      text.map((own) => shared + own),
      fc.array(text, { maxLength: 3 }).map((items) => [shared, ...items]),
      fc.record({ qty: text, tags: fc.array(text, { maxLength: 2 }), shared: fc.constant(shared) }),
    );
    return fc.uniqueArray(value, { minLength: 2, maxLength: 5, selector: (each) => JSON.stringify(each) });
  });

  const property = fc.property(family, (values) => {
    const texts = siblingLabels(values);
    expect(new Set(texts).size).toBe(values.length);
    for (const [i, label] of texts.entries()) {
      expect(label.length).toBeLessThanOrEqual(labelRoom(summaryOf(values[i])));
      expect(label.replace(/12345|#\w+/g, '')).not.toMatch(/\d|\p{Surrogate}/u);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 200 });
});

it('marks a cut at the start of a list', () => {
  const packing = summaryOf(['boots', 'map', 'tent']);
  expect(valueLabel(packing, [summaryOf(['boots', 'map', 'stove'])], 6)).toBe('…tent');
});
