// Reading a long trace again blocks the page, so the reader does it only if the selection can change the story.

import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { OpenView } from './open-view';
import { StoryReader } from './story-reader';

const OVERVIEW: OpenView = { stage: 'ring' };
const MERKLE_OF_N3: OpenView = { stage: 'merkle', node: nodeId('n3') };

/** Leaves n3 without two keys. */
async function missWrites(lab: ObservableLab): Promise<void> {
  await lab.partition([['n3']]);
  await Promise.all(['pen', 'ink'].map((key) => lab.put(key, 1, { via: 'n1' })));
  await lab.runFor(1000);
  await lab.heal();
}

function readerOf(lab: ObservableLab) {
  const reader = new StoryReader(lab.trace, false);
  return (key: string, open: OpenView) => reader.catchUp({ key, open, isGuided: false, recording: undefined });
}

it('after a requested repair, reads again for another key but not for other replicas', async () => {
  await using lab = await create({ nodes: 3, hintedHandoff: false, antiEntropy: false }, { seed: 1 });
  await missWrites(lab);
  await lab.repair('n1', 'n3');

  const read = readerOf(lab);
  const story = read('pen', OVERVIEW);
  expect(story.beats().map(({ kind }) => kind)).toContain('merkle-roots-differ');
  expect(read('pen', MERKLE_OF_N3)).toBe(story);
  expect(readerOf(lab)('pen', MERKLE_OF_N3).beats({ view: 'merkle' })).toEqual(story.beats({ view: 'merkle' }));
  expect(read('ink', MERKLE_OF_N3)).not.toBe(story);
});

it('after a scheduled round has found a difference, reads again for other replicas', async () => {
  await using lab = await create({ nodes: 3, hintedHandoff: false }, { seed: 1 });
  await missWrites(lab);
  await lab.runFor(30_000);

  const read = readerOf(lab);
  const story = read('pen', OVERVIEW);
  expect(story.beats().map(({ kind }) => kind)).toContain('merkle-roots-differ');
  expect(read('pen', MERKLE_OF_N3)).not.toBe(story);
});
