import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import type { ReadStep } from '#simulator/trace/headlines/read-steps.ts';
import type { StorageHeadline } from '#simulator/trace/headlines/storage-headline.ts';
import type { DiagramPart } from '../../guidance/parts';
import { layoutProblems, randomRoom } from '../picture/testing/layout-problems';
import { arrowsOf } from './storage-arrows';
import { layOutEngine } from './storage-layout';
import type { Card, StoragePicture, TableCard } from './storage-picture';

const node = nodeId('n1');
const ENTRY = { key: 'd/cart', sequence: 1, value: undefined, isShadowed: false };
const PARTS: readonly DiagramPart[] = ['log', 'memtable', 'disk', 'entries', 'table-entries', 'bloom', 'range'];

function randomEngine(random: RandomStream): readonly [StoragePicture, StorageHeadline] {
  const card = (): Card => {
    const entries = Array.from({ length: random.integer(0, 16) }, () => ENTRY);
    return { title: '', size: '', listing: { entries, total: entries.length, hasEarlier: false, hasLater: false } };
  };
  let files = 0;
  const tablesAt = (level: number) =>
    Array.from({ length: random.integer(1, 7) }, (): TableCard => {
      const file = { table: ++files, level, bytes: 1, smallest: 'a', largest: 'z' };
      return { ...card(), ...file, span: [0, 1] };
    });

  const levels = Array.from({ length: random.integer(0, 4) }, (_, level) => ({ level, tables: tablesAt(level) }));
  const memory = { memtable: { ...card(), share: 0.5 }, immutable: random.chance(0.3) ? card() : undefined };
  const picture = {
    ...memory,
    focus: 'd/cart',
    keyAt: 0,
    log: card(),
    levels,
    read: undefined,
    compacting: [],
    compacted: [],
  };
  const tables = levels.flatMap((level) => level.tables.map(({ table }) => table));

  const kind = pick(random, ['get', 'get', 'put', 'replayed', 'flushed']);
  if (kind === 'put') return [picture, { node, kind, name: 'cart', entry: ENTRY }];
  if (kind === 'flushed' && files > 0) return [picture, { node, kind, table: pick(random, tables) }];
  if (kind !== 'get') return [picture, { node, kind: 'replayed' }];

  const places = [
    'memtable',
    ...(memory.immutable ? ['immutable' as const] : []),
    ...tables.filter(() => random.chance(0.4)),
  ] as const;
  const steps = places.map(
    (place): ReadStep => ({
      place,
      outcome: typeof place === 'number' ? pick(random, ['miss', 'filtered', 'false-positive'] as const) : 'miss',
    }),
  );
  return [
    { ...picture, read: { key: 'd/cart', tookPlace: true, steps, isDeleted: false } },
    { node, kind: 'empty' },
  ];
}

it('draws every step of a read, with no card overlapped, clipped or crossed by an arrow', { tags: 'long' }, () => {
  const random = randomStream(1, 'storage layout');
  for (let trial = 0; trial < 2000; trial++) {
    const [picture, headline] = randomEngine(random);
    const omitted = PARTS.filter(() => random.chance(0.3));
    const layout = layOutEngine(picture, headline, omitted, randomRoom(random), { isSteady: random.chance(0.5) });

    const { cards, vacancies } = layout;
    const { arrows, label } = arrowsOf(layout, picture, headline);
    const boxes = [...cards, ...vacancies, ...(label ? [label] : [])].map(({ box }) => box);
    expect(layoutProblems(layout, boxes, arrows), `trial ${trial}: ${headline.kind}`).toEqual([]);

    if (picture.read === undefined || omitted.includes('memtable') || omitted.includes('disk')) continue;
    expect(cards.map(({ place }) => place)).toEqual(
      expect.arrayContaining(picture.read.steps.map(({ place }) => place)),
    );

    // A false positive has one arrow to the filter, which is in memory, and one down to the table.
    const wasted = picture.read.steps.filter(({ outcome }) => outcome === 'false-positive');
    expect(arrows).toHaveLength(picture.read.steps.length + wasted.length);
    for (const { place, box } of cards)
      if (`${place}`.startsWith('filter')) expect(box.y).toBeLessThan(layout.memory?.height ?? 0);
  }
});
