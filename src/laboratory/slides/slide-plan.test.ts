import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { parseScript, runScript } from '#simulator/lab/scripts/script.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import { captionsOf } from '../story/captions';
import { ADA, healAndRead, USER, writeOnBothSides } from '../testing/lecture-run';
import { defaultSlides } from './default-slides';
import { scenesOf } from './scenes';
import { planSlides } from './slide-plan';

const CART = fixturePath('story', 'cart.json');
const { script } = parseScript(readFileSync(CART, 'utf8'));

async function slidesOf(steps = script.steps, config = {}) {
  const lab = (await create(config, { seed: 7 })) as ObservableLab;
  await runScript(lab, { steps });
  const slides = planSlides(
    'Cart',
    captionsOf(beatsOf(lab.events()), lab.view('requests').recent),
    lab.trace,
    lab.now(),
  );
  await lab.close();

  const graphs = slides.flatMap(({ kind, text }, i) => (kind === 'versions' ? [[slides[i - 1]?.text, text]] : []));
  return { slides, graphs };
}

it('a partition, two writes and a merge take at most 22 slides after the title, with graphs after the get and the merge', async () => {
  const { slides, graphs } = await slidesOf();

  expect(slides.length - 1).toBeLessThanOrEqual(22);
  expect(slides[0]).toEqual({ kind: 'title', text: 'Cart' });
  expect(slides[1]).toMatchObject({ kind: 'ring', text: expect.stringMatching(/^Where does cart\S* belong/) });
  expect(slides.at(-1)?.text).toBe('All three replicas hold “pen, ink, cup”. No write was lost.');
  expect(graphs).toEqual([
    [expect.stringContaining('returns both'), expect.stringMatching(/^D2 .* and D3 .* are siblings/)],
    [expect.stringContaining('put succeeds'), expect.stringMatching(/^D4 .* descends from D2 .* and D3 /)],
  ]);
});

it('siblings that no get returns are drawn when a replica first holds them', { tags: 'long' }, async () => {
  const { graphs } = await slidesOf(script.steps.slice(0, -4));
  expect(graphs).toEqual([[expect.stringMatching(/n3 keeps .* as siblings/), expect.stringContaining('are siblings')]]);
});

it('last-write-wins has no siblings to draw, and an empty run has no slides', { tags: 'long' }, async () => {
  const { slides, graphs } = await slidesOf(script.steps, { conflicts: 'last-write-wins' });
  expect(graphs).toEqual([]);
  expect(slides.at(-1)?.text).toContain('1 acknowledged write was lost.');
  expect((await slidesOf([])).slides).toEqual([]);
});

it('a crash is not named as the cause of a hint’s delivery', async () => {
  const steps = [
    { kill: 'n3' },
    { put: ['cart:alice', 'pen'], via: 'n1' },
    { whenIdle: true },
    { start: 'n3' },
    { kill: 'n5' },
    { runFor: 10_000 },
  ];
  const { slides } = await slidesOf(parseScript(JSON.stringify({ steps })).script.steps);
  expect(scenesOf(slides, () => 'ring').map(({ name }) => name)).toContain(
    'n5 crashes; meanwhile, hints are delivered',
  );
});

it('a shortened deck still names the change that a merge drops', { tags: 'long' }, async () => {
  await using lab = (await create({}, { seed: 1 })) as ObservableLab;
  for (const node of ['n3', 'n4', 'n5']) {
    await lab.kill(node);
    await lab.client('phone').put(USER, ADA, { via: 'n1' });
    await lab.runFor(1000);
    await lab.start(node);
    await lab.runFor(4000);
  }
  await writeOnBothSides(lab);
  await healAndRead(lab);
  await lab.client('phone').put(USER, { ...ADA, plan: 'pro' }, { via: 'n1' });

  const captions = captionsOf(beatsOf(lab.events()), lab.view('requests').recent);
  const scenes = scenesOf(planSlides('Ada', captions, lab.trace, lab.now()), () => 'ring');
  const texts = defaultSlides(scenes, () => 'ring').map(({ text }) => text);
  expect(texts).toContainEqual(expect.stringContaining('drops city: Paris'));
});
