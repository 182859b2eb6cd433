// @module-tag long
import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { nodeId } from '../../../base/ids';
import { writeUntil } from '../../actions/sample-data';
import { StoryFeed } from '../../features/laboratory/story/story-feed';
import { createLab, mount } from '../../testing/mount';
import { compactionsOf } from './compaction-loader';
import { StorageView } from './storage-view';

const ONE_NODE = { nodes: 1, n: 1, r: 1, w: 1, memtableBytes: 8192 };
const node = nodeId('n1');

it('a Bloom filter that rules a key out names a bit that is 0', async () => {
  const lab = await createLab(ONE_NODE);
  await writeUntil(lab, node, 'flush');

  // The first bit that a read tests is often the 0. The test needs a read that has passed a 1.
  const verdict = page.getByText(/^Bit \d+ is 0$/);
  let mostProbes = 0;
  for (let i = 0; i < 20 && mostProbes < 2; i++) {
    const key = `fill1-${i}`;
    await lab.get(key);
    await mount(<StorageView />, { lab, ui: { stage: 'storage', selectedKey: key, showsDetails: true } });
    await expect.element(verdict).toBeVisible();

    const { textContent, title } = verdict.element() as HTMLElement;
    const bits = document.querySelector('[data-bits]')?.getAttribute('data-bits');
    expect(bits?.[Number(textContent.match(/\d+/))]).toBe('0');
    mostProbes = Math.max(mostProbes, title.split(',').length);
  }
  expect(mostProbes).toBeGreaterThan(1);
});

it('each step of a compaction is about the key that its caption names', async () => {
  const lab = await createLab(ONE_NODE);
  for (let i = 0; i < 200 && lab.view('storage').get(node)?.lastMerge === undefined; i++)
    await lab.client('phone').put(`cart:${i % 12}`, `item ${i}`.padEnd(1000));
  await lab.runFor(1000);

  const loader = compactionsOf(lab);
  const feed = new StoryFeed(lab.trace, loader);
  feed.catchUp(undefined, { stage: 'storage' });
  const captions = () => feed.captions({ view: 'storage', node });
  captions(); // starts to load the compaction's keys
  await loader.loaded;

  const steps = captions().filter(({ kind }) => kind === 'key-merged');
  expect(steps.length).toBeGreaterThan(1);
  for (const { key, text } of steps) expect(text).toContain(`“${key}”`);
});
