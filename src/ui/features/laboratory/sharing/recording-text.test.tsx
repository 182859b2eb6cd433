// @module-tag long
import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { nodeId } from '../../../../base/ids';
import { writeUntil } from '../../../actions/sample-data';
import { useStoryStore } from '../../../state/story-store';
import { createLab, mount } from '../../../testing/mount';
import { compactionsOf } from '../../../views/storage/compaction-loader';
import { RecordingLength } from './recording-text';

it('the playing time waits for the captions of a compaction’s keys', async () => {
  const lab = await createLab({ nodes: 1, n: 1, r: 1, w: 1, memtableBytes: 8192 });
  await writeUntil(lab, nodeId('n1'), 'compaction');
  await lab.speed('auto');
  let startLoading: (() => void) | undefined;
  compactionsOf(lab).loaded = new Promise((resolve) => {
    startLoading = resolve;
  });

  await mount(<RecordingLength />, { lab, isNarrated: true, ui: { stage: 'storage' } });
  await expect.poll(() => useStoryStore.getState().beats.map(({ kind }) => kind)).toContain('compaction-merging');
  expect(page.getByText(/^Plays for/).query()).toBeNull();

  startLoading?.();
  await expect.element(page.getByText(/^Plays for/)).toBeVisible();
  expect(useStoryStore.getState().beats.map(({ kind }) => kind)).toContain('key-merged');
});
