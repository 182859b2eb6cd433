// @module-tag long
import { expect, it } from 'vitest';
import { pick, randomStream } from '#base/random.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { StoryEvents } from '#simulator/trace/log/story-events.ts';
import { layoutProblems, randomRoom } from '../picture/testing/layout-problems';
import { describeItem } from './sequence';
import { layOutSequence } from './sequence-layout';
import { briefSequence, storySequence, withSides } from './sequence-scope';

/** Its replicas are n1, n3 and n4. */
const KEY = 'cart:alice';
const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];

/** Returns the diagrams of the latest request without and with Details. */
function diagramsOf({ trace }: Awaited<ReturnType<typeof create>>) {
  const view = trace.latest();
  const request = [...view.requests.recent.values()].at(-1);
  if (request === undefined) throw new Error('no request was sent');

  const events = new StoryEvents(trace, [KEY]).before(trace.length);
  return [briefSequence(events, view, request), storySequence(events, view, undefined, request)].map((sequence) =>
    withSides(sequence, request.request, (index) => trace.atIndex(index)),
  );
}

it.each(['ap', 'cp'] as const)(
  'labels all of a random %s run, with each note at its own node',
  async (consistency) => {
    const random = randomStream(1, `sequence layout ${consistency}`);
    const lab = await create({ consistency, link: { loss: 0.1, duplicate: 0.1 } }, { seed: 1 });
    for (let step = 0; step < 25; step++) {
      if (random.chance(0.3)) await lab.heal();
      if (random.chance(0.3)) await lab.partition([random.sample(NODES, 2)]);
      const client = lab.client(pick(random, ['phone', 'laptop']));
      const options = { via: pick(random, NODES) };
      await (random.chance(0.5) ? client.put(KEY, `a long value ${step}`, options) : client.get(KEY, options));
      await lab.runFor(random.integer(1, 400));

      for (const sequence of diagramsOf(lab))
        for (let trial = 0; trial < 10; trial++) {
          const showsDisk = random.chance(0.3);
          const layout = layOutSequence(sequence, { ...randomRoom(random), spacing: 'order', showsDisk });
          const { placed, xOf } = layout;
          expect(
            layoutProblems(
              layout,
              placed.flatMap(({ label }) => label ?? []),
            ),
            `step ${step}`,
          ).toEqual([]);

          const wrong = placed.filter(({ item, x1, y1, y2, label }) => {
            if (item.kind !== 'arrow' && item.kind !== 'note') return false;
            if (label === undefined || y2 < y1) return true;

            const distanceTo = (x: number) => Math.max(0, label.x - x, x - label.x - label.width);
            return item.kind === 'note' && sequence.lanes.some(({ id }) => distanceTo(xOf(id)) < distanceTo(x1) - 5);
          });
          expect(wrong.map(({ item }) => describeItem(item))).toEqual([]);
        }
    }
    await lab.close();
  },
  60_000,
);

it('puts each client on the side of its node', async () => {
  const lab = await create({ antiEntropy: false }, { seed: 1 });
  await lab.partition([['n1', 'n2']]);
  await lab.client('phone').put(KEY, 'pen', { via: 'n1' });
  await lab.client('laptop').put(KEY, 'ink', { via: 'n4' });

  const [, story] = diagramsOf(lab);
  const names = story?.lanes.map(({ name }) => name) ?? [];
  expect([names.slice(0, 2), names.slice(-3)]).toEqual([
    ['laptop', expect.stringMatching(/n[345]/)],
    ['n1', 'n2', 'phone'],
  ]);
  await lab.close();
});

it('keeps the roles with Details, and draws the wall only while the partition lasts', async () => {
  const lab = await create({ antiEntropy: false }, { seed: 1 });
  await lab.put(KEY, 'pen', { via: 'n1', w: 3 });
  await lab.partition([['n1', 'n2']]);
  await lab.put(KEY, 'ink', { via: 'n1' });
  await lab.heal();
  await lab.runFor(3000);

  const [brief, story] = diagramsOf(lab);
  if (story === undefined) throw new Error('no diagram');
  expect(story.lanes).toEqual(brief?.lanes);
  expect(story.lanes.slice(1, 3)).toMatchObject([{ role: 'coordinator' }, { role: 'fallback for n3' }]);

  const { walls, placed } = layOutSequence(story, {
    width: 900,
    height: 400,
    spacing: 'order',
    showsDisk: false,
  });
  const [cut = 0, healed = 0] = placed.flatMap(({ item, y1 }) => (item.kind === 'banner' ? y1 : []));
  expect(walls.map(({ top, bottom }) => cut < top && top < bottom && bottom < healed)).toEqual([true]);
  const lost = placed.filter(({ item }) => item.kind === 'arrow' && item.state === 'lost');
  expect(new Set(lost.map(({ x2 }) => x2))).toEqual(new Set([walls[0]?.x]));
  await lab.close();
});
