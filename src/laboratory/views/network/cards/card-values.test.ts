import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { chipsText } from '../scene/value-chips';
import { cardValues, type ValueOptions } from './card-values';

/** Its home replicas are n1, n3 and n4, and its first fallback is n2. */
const KEY = 'cart:alice';

function shown(lab: ObservableLab, options: Partial<ValueOptions> = {}) {
  return ['n1', 'n2', 'n3', 'n4'].flatMap((node) =>
    cardValues(lab.trace.latest(), KEY, nodeId(node), node !== 'n2', {
      lines: 3,
      perLine: 2,
      naming: 'value',
      ...options,
    }).map((row) => `${node} ${chipsText(row)}${row[0]?.stacked ? ` +${row[0].stacked}` : ''} (${row[0]?.status})`),
  );
}

it('a card says which value its replica holds and whether it is current, stale or a sibling', async () => {
  const lab = await create({ hintedHandoff: false, antiEntropy: false, w: 1 }, { seed: 1 });
  const phone = lab.client('phone');
  const laptop = lab.client('laptop');
  expect(shown(lab)).toEqual([]);

  await lab.kill('n4');
  await phone.put(KEY, 'pen', { via: 'n1' });
  await lab.runFor(500);
  expect(shown(lab)).toEqual(['n1 pen (current)', 'n3 pen (current)', 'n4 no value (stale)']);
  expect(shown(lab, { naming: 'value only', namesKey: true }).slice(1)).toEqual([
    'n3 cart:alice = pen (stored)',
    'n4 no value (stored)',
  ]);
  expect(shown(lab, { naming: 'version' })[0]).toBe('n1 D1 (current)');

  await lab.start('n4');
  await lab.partition([['n1'], ['n3']]);
  await phone.put(KEY, 'ink', { via: 'n1' });
  await laptop.put(KEY, 'cup', { via: 'n4' });
  await lab.runFor(500);
  expect(shown(lab)).toEqual(['n1 ink (sibling)', 'n3 pen (stale)', 'n4 cup (sibling)']);
  // Siblings that may have to share a line leave out the key.
  expect(shown(lab, { namesKey: true })[0]).toBe('n1 cart:alice = ink (sibling)');
  expect(shown(lab, { namesKey: true, lines: 1 })[0]).toBe('n1 ink (sibling)');
  await lab.close();
});

it('a card shows a hint’s value, and lets siblings share a line or stacks them', async () => {
  const lab = await create({}, { seed: 1 });
  await lab.kill('n3');
  for (const qty of [2, 3]) await lab.client(`c${qty}`).put(KEY, { name: 'Alice', qty, city: 'Oslo' }, { via: 'n1' });
  await lab.runFor(500);
  expect(shown(lab).slice(0, 4)).toEqual([
    'n1 qty: 2, … (sibling)',
    'n1 qty: 3, … (sibling)',
    'n2 qty: 2, … (hint)',
    'n2 qty: 3, … (hint)',
  ]);
  expect(shown(lab, { lines: 1 })[0]).toBe('n1 qty: 2, … | qty: 3, … (sibling)');
  expect(shown(lab, { lines: 1, perLine: 1 })[0]).toBe('n1 qty: 3, … +1 (sibling)');
  await lab.close();
});

it('marks both sides of a conflict, although last-write-wins has a winner', async () => {
  const lab = await create({ conflicts: 'last-write-wins', w: 1, hintedHandoff: false }, { seed: 1 });
  await lab.partition([['n1'], ['n3']]);
  await lab.put(KEY, 'ink', { via: 'n1' });
  expect(shown(lab, { marksConflicts: true })[0]).toBe('n1 ink (current)');

  await lab.put(KEY, 'cup', { via: 'n3' });
  expect(shown(lab, { marksConflicts: true }).slice(0, 2)).toEqual(['n1 ink (conflict)', 'n3 cup (conflict)']);
  await lab.close();
});

it('a replica is stale only once the write has given up on it', async () => {
  const lab = await create({ hintedHandoff: false }, { seed: 1 });
  await lab.cut('n1', 'n3');
  await lab.pause();
  void lab.put(KEY, 'pen', { via: 'n1' });
  await lab.runFor(60);
  expect(shown(lab)).toEqual(['n1 pen (current)', 'n3 no value (pending)', 'n4 pen (current)']);

  await lab.runFor(500);
  expect(shown(lab)).toContain('n3 no value (stale)');
  await lab.close();
});

it.each(['phone', 'laptop'])('a replica that missed a write stays stale while %s writes again', async (second) => {
  const lab = await create({ hintedHandoff: false }, { seed: 1 });
  await lab.client('phone').put(KEY, 'pen', { via: 'n1' });
  await lab.runFor(100);
  await lab.cut('n1', 'n3');
  await lab.client('phone').put(KEY, 'ink', { via: 'n1' });
  expect(shown(lab)).toContain('n3 pen (pending)');

  await lab.runFor(500);
  await lab.client(second).put(KEY, 'cup', { via: 'n1' });
  expect(shown(lab)).toContain('n3 pen (stale)');
  await lab.close();
});

it('an old value names its key only if the current value has room to', async () => {
  const lab = await create({ hintedHandoff: false }, { seed: 1 });
  await lab.client('phone').put(KEY, 'pen', { via: 'n1' });
  await lab.runFor(100);
  await lab.kill('n3');
  await lab.client('phone').put(KEY, 'pen, ink', { via: 'n1' });
  expect(shown(lab, { naming: 'value only', namesKey: true }).slice(0, 2)).toEqual([
    'n1 pen, ink (stored)',
    'n3 pen (stored)',
  ]);
  await lab.close();
});

it('marks the values of a load, which are not animated, and no others', async () => {
  const lab = await create({}, { seed: 1 });
  await lab.load({ clients: 1, durationMs: 100, reads: 0, keys: 1 });
  await lab.put(KEY, 'pen', { w: 3 });
  await lab.runFor(500);
  const view = lab.trace.latest();
  const marksOf = (key: string) =>
    [...view.nodes.keys()]
      .flatMap((node) => cardValues(view, key, node, false, { lines: 3, perLine: 1, naming: 'value' }).flat())
      .map(({ isOfLoad = false }) => isOfLoad);

  expect([...view.versions.keys()].map(marksOf)).toEqual([
    [true, true, true],
    [false, false, false],
  ]);
});
