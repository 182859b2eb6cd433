import { expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import { lineMark } from './line-mark';

it.each([
  ['only slow', { latency: { minMs: 40, maxMs: 40 } }, 'var(--line-strong)'],
  ['lossy', { loss: 0.5 }, 'var(--bad)'],
])('marks a link that is %s', async (_, link, mark) => {
  await using lab = await create();
  await lab.setLink('n1', 'n2', link);
  const beats = beatsOf(lab.events()).filter(({ kind }) => kind === 'link-changed');

  expect(beats).toHaveLength(1);
  expect(lineMark({ beats }, lab.view('versions'))).toBe(mark);
});
