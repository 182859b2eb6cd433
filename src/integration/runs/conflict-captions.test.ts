// The captions of a conflict between objects, and of the put that resolves it.
import { expect, it } from 'vitest';
import type { Lab, PlainValue } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';

const SEAT = { holder: 'nobody', price: 80, meal: 'none' };
const ANN = { ...SEAT, holder: 'ann', meal: 'veg' };
const DEARER = { ...SEAT, price: 95 };

async function fork(lab: Lab, base: PlainValue | undefined, left: PlainValue, right: PlainValue): Promise<void> {
  if (base !== undefined) await lab.client('phone').put('user:42', base, { via: 'n1' });
  await lab.client('laptop').get('user:42', { via: 'n3' });
  await lab.partition([['n1', 'n5']]);
  await lab.client('phone').put('user:42', left, { via: 'n1' });
  await lab.client('laptop').put('user:42', right, { via: 'n3' });
}

async function resolve(lab: Lab, value: PlainValue): Promise<void> {
  await lab.heal();
  await lab.client('phone').get('user:42', { all: true });
  await lab.client('phone').put('user:42', value);
  await lab.client('phone').get('user:42');
}

const captions = (lab: Lab, kind?: string) =>
  beatsOf(lab.events()).flatMap((beat) => (kind === undefined || beat.kind === kind ? beat.text : []));

it.each([
  ['one sibling', SEAT, {}, DEARER, ['D4 drops holder: ann and meal: veg, changes made in D2.']],
  ['a complete merge', SEAT, {}, { ...ANN, price: 95 }, []],
  ['siblings without an ancestor', undefined, {}, DEARER, []],
  ['an edit of the store’s own merge', SEAT, { conflicts: 'merge' }, DEARER, []],
] as const)('names the dropped changes after a put of %s', async (_, base, config, value, expected) => {
  await using lab = await create(config, { seed: 1 });
  await fork(lab, base, ANN, DEARER);
  await resolve(lab, value);
  expect(captions(lab, 'changes-dropped')).toEqual(expected);
});

it('calls a merge by its name, and not by a hash, if its label reads like a sibling’s', async () => {
  await using lab = await create({}, { seed: 1 });
  await fork(lab, SEAT, { ...DEARER, holder: 'ann' }, { ...SEAT, meal: 'veg' });
  await resolve(lab, { ...ANN, price: 95 });
  expect(captions(lab).filter((text) => text.includes('#'))).toEqual([]);
  expect(captions(lab).join(' ')).toContain('returns D4 to phone');
});

it('names both siblings in the same way, although only one is short', async () => {
  await using lab = await create({}, { seed: 1 });
  await fork(lab, { items: ['pen'], qty: 1 }, { items: ['pen', 'ink', 'cup'], qty: 1 }, { items: ['pen'], qty: 7 });
  expect(captions(lab, 'conflict-accepted')).toEqual([expect.stringContaining('so D2 and D3 conflict')]);
});
