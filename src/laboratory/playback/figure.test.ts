// Which figure the Overview opens, on a user's playing clock.
// @module-tag long
import { expect, it } from 'vitest';
import { figureOfCaption } from './figure';
import { openSimulatedPage } from './testing/simulated-page';

async function openPage(config = {}) {
  const page = await openSimulatedPage(config);
  const figures = ['ring'];
  page.playback.store.subscribe(() => page.shown().figure !== figures.at(-1) && figures.push(page.shown().figure));
  void page.put('phone', 'pen');
  void page.get('laptop', 'n4');
  await page.pass(15_000);
  return { ...page, figures };
}

it('follows detection and a fallback, and lets concurrent writes outrank the walk', async () => {
  const page = await openPage();
  void page.fault('partition', () => page.lab.partition([['n1', 'n2']]));
  await page.pass(30_000);
  void page.put('phone', 'ink');
  await page.pass(20_000);
  void page.put('laptop', 'cup', 'n4');
  void page.get('phone');
  await page.pass(40_000);
  expect(page.figures).toEqual(['ring', 'gossip', 'ring', 'versions']);

  // A replay has the whole story, and must choose the same.
  const beats = page.playback.state.story?.beats ?? [];
  const replayed = beats.map((beat) => figureOfCaption(beat, beats));
  expect(replayed.filter((figure, i) => figure !== replayed[i - 1])).toEqual(page.figures);

  page.choose({ key: 'another' });
  await page.pass(5000);
  expect(page.figures.at(-1)).toBe('ring');
});

it('opens the trees when anti-entropy repairs a wiped node', async () => {
  const page = await openPage();
  void page.fault('wipe', () => page.lab.wipe('n3'));
  await page.pass(90_000);
  expect(page.figures).toContain('merkle');
});

it('keeps a figure under the pointer, and catches up afterwards', async () => {
  const page = await openPage();
  page.choose({ heldFigure: 'ring' });
  void page.fault('kill', () => page.lab.kill('n3'));
  await page.pass(30_000);
  expect(page.figures).toEqual(['ring']);

  page.choose({ heldFigure: undefined });
  await page.pass(0);
  expect(page.figures).toEqual(['ring', 'gossip']);
});

it('does not change for the keys, hints, siblings and repairs of generated traffic', async () => {
  const page = await openPage();
  void page.lab.partition([['n1', 'n2']]);
  void page.lab.startLoad({ perSecond: 12, keys: 5, durationMs: 10_000 });
  await page.pass(40_000);
  void page.fault('heal', () => page.lab.heal());
  await page.pass(40_000);

  expect(page.captions.map(({ kind }) => kind)).toContain('traffic-hints-drained');
  expect(page.figures).toEqual(['ring', 'gossip']);
});
