// @module-tag long
// What a flush, a compaction and a crash do to the Storage view of the whole page.

import { expect, it, onTestFinished, vi } from 'vitest';
import { page } from 'vitest/browser';
import {
  button,
  captionLine,
  expectCount,
  expectText,
  expectTexts,
  press,
  region,
  showDetails,
  showView,
} from '../../testing/controls';
import { mountCluster } from '../../testing/mount-page';

const view = () => page.getByCss('[data-view=storage]');
const memtable = () => page.getByCss('[data-place=memtable]');

it('shows memtable flushes, and a kill loses the memtable but not the log (rules 34–36)', async () => {
  const lab = await mountCluster({ nodes: 3, memtableBytes: 16_384 });
  const engine = region('Engine');
  await showView('Storage');
  await expectText(engine, 'No SSTables yet');
  await lab.put('pen', 1, { w: 3 });
  await expectText(engine, 'of 16.0 KiB');
  await button('Flush now').click();
  await expect.element(engine.getByCss('[data-table]').first()).toBeVisible();
  await expectText(engine, 'new, sorted');

  await lab.put('ink', 2, { w: 3 });
  await showDetails();
  await view().getByRole('button', { name: 'Crash n1' }).click();
  await expectText(memtable(), 'Empty: erased by the crash');
  await expectText(view(), 'replayed on startup');
  await expect.element(engine.getByCss('[data-place=log] [data-entry]').first()).toBeVisible();
  await lab.wipe('n1');
  await expectText(view(), 'its disk is empty');
});

it('a flush moves the entries from the memtable into the file, and then nothing moves', async () => {
  const lab = await mountCluster({ nodes: 3, memtableBytes: 16_384 }, { hasMotion: true });
  await showView('Storage');
  await Promise.all(['pen', 'ink'].map((key) => lab.put(key, 1, { w: 3 })));
  await expectCount(memtable().getByCss('[data-entry]'), 2);

  const animate = vi.spyOn(Element.prototype, 'animate');
  onTestFinished(() => animate.mockRestore());
  await button('Flush now').click();
  const entries = page.getByCss('[data-table] [data-entry]');
  await expectTexts(entries, [/^ink/, /^pen/]);
  const moved = () => animate.mock.contexts.filter((_, i) => 'translate' in (animate.mock.calls[i]?.[0] ?? {}));
  await expect.poll(() => entries.elements().map((entry) => moved().includes(entry))).toEqual([true, true]);

  await expectText(memtable(), 'Empty: flushed to disk');
  await expect.poll(() => view().element().getAnimations({ subtree: true })).toEqual([]);
});

it('counts a memtable’s keys, and its heading waits for the picture', async () => {
  const lab = await mountCluster({ nodes: 3 }, { window: [1366, 650] });
  await Promise.all(Array.from({ length: 26 }, (_, i) => lab.put(`key${i}`, 'pen', { w: 3 })));
  await showView('Storage');
  await expectText(memtable(), /\+ 2\d more/);

  const headline = page.getByCss('[data-headline]');
  await button('Play').click();
  await button('Compact now').click();
  await expectText(captionLine(), 'n1 rewrites its SSTable');
  await expectText(headline, 'is compacting');
  await press(page.getByRole('slider', { name: 'Position in the story' }), '{ArrowLeft}');
  await expectText(headline, 'n1 compacted');
});

it('hands its replay of the run to Merkle, and gets it back', async () => {
  const lab = await mountCluster({ nodes: 3 });
  await lab.put('pen', 1, { w: 3 });
  const started = vi.spyOn(window, 'Worker');
  onTestFinished(() => started.mockRestore());
  const replays = () => started.mock.calls.filter(([, options]) => options?.name === 'inspection').length;

  await showView('Storage');
  await expect.poll(replays).toBe(1);
  await showView('Merkle');
  await expect.element(button('Repair now')).toBeVisible();
  await showView('Storage');
  await button('Compact now').click();
  await expectTexts(region('Engine').getByCss('[data-fate=kept]'), [/^pen/]);
  expect(replays()).toBe(1);
});
