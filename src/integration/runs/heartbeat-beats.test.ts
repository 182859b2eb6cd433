import { expect, it } from 'vitest';
import { labTime, nodeId } from '#base/ids.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { trailOf } from '#simulator/trace/story/beat.ts';
import { HeartbeatStory } from '#simulator/trace/story/heartbeat-beats.ts';

const n1 = nodeId('n1');

it('has a beat for the first entry of each table that is at least the followed heartbeat', async () => {
  const lab = await create({ fanout: 1, suspectAfterMs: 60_000, antiEntropy: false }, { seed: 1 });
  await lab.runFor(20_000);
  const { trace } = lab;
  const texts: string[] = [];

  for (let second = 1; second < 9; second++) {
    const beats = new HeartbeatStory(trace, { node: n1, since: labTime(second * 1e6) }).beats();
    const { heartbeat = 0 } = trailOf(beats[0]) ?? {};
    const tablesWithIt = (index: number) =>
      [...trace.atIndex(index).membership.values()].filter((table) => (table.get(n1)?.heartbeat ?? 0) >= heartbeat);

    expect(heartbeat).toBe(second + 1);
    expect(beats.map(({ index }) => tablesWithIt(index - 1).length)).toEqual([0, 1, 2, 3, 4]);
    expect(beats.map(({ index }) => tablesWithIt(index).length)).toEqual([1, 2, 3, 4, 5]);
    texts.push(...beats.map(({ text }) => text));
  }
  expect(texts.join(' ')).toContain('skips ahead');
  await lab.close();
});

it('ends a trail when the faults change', async () => {
  const lab = await create({ antiEntropy: false }, { seed: 1 });
  const story = new HeartbeatStory(lab.trace, { node: n1, since: labTime(1) });
  while (story.beats().length < 2) await lab.step();
  await lab.kill('n3');
  await lab.runFor(3000);

  expect(story.beats().map(({ kind }) => kind)).toEqual(['heartbeat-raised', 'heartbeat-learned']);
  await lab.close();
});
