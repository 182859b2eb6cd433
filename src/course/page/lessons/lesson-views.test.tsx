// @module-tag long
// What the laboratory's views draw differently in a lesson.

import { assert, describe, expect, it } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { createLab } from '#laboratory/testing/mount.tsx';
import { pointAtRing } from '#laboratory/testing/ring-pointer.ts';
import { labWithSuspectedNode } from '#laboratory/testing/suspected-node.ts';
import { useTeaching } from '../state/teaching';
import { mountLesson, mountWithCourse } from '../testing/mount-course';

const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
const texts = (selector: string) => all(selector).map(({ textContent }) => textContent);
const textOf = (selector: string) => texts(selector)[0]?.replace(/\s+/g, ' ').trim();
const figures = () => all('[data-figure]').map(({ dataset }) => dataset.figure);
const button = (name: RegExp) => page.getByRole('button', { name });

it('opens a step of a lesson', async () => {
  await mountLesson('hinted-handoff', 1);
  await expect.poll(() => document.title).toContain('(step 2)');
});

it.each([
  [{}, ['ring'], 3],
  [{ hide: ['preference-list'] }, ['ring'], 0],
  [{ hide: ['ranges'] }, [], 0],
  [{ highlight: ['graph'] }, ['versions'], 0],
  [{ highlight: ['heartbeat'], hide: ['gossip', 'ranges'] }, [], 0],
])('a lesson’s step with %j opens %j, whatever its captions say', async (show, open, ranks) => {
  const writes = ['phone', 'laptop'].map((client) => ({ put: ['cart', client], client }));
  const steps = [{ do: writes, say: 'Two writes.' }, { say: 'Look.', show: { key: 'cart', ...show } }, { say: 'End.' }];
  await mountLesson(
    JSON.stringify({
      format: 'ringside-lesson',
      version: 8,
      name: 'figures',
      title: 'Figures',
      about: 'Figures.',
      part: 'Tests',
      minutes: 1,
      steps,
    }),
    1,
  );
  await expect.element(page.getByRole('region', { name: 'Lesson', exact: true })).toMatchTextContent('Look.');

  await expect.poll(figures).toEqual(open);
  await expect.poll(() => all('[data-rank]')).toHaveLength(ranks);
  expect(all('[aria-label*="The walk from"]')).toHaveLength(Math.sign(ranks));
  expect(all('[data-mechanism]')).toEqual([]);
});

describe('the row of recent keys', () => {
  const row = () => all('[aria-label="Recent keys"] button');

  async function labWithThreeKeys() {
    const lab = await createLab();
    for (const key of ['lamp', 'tea', 'user:42']) await lab.client('phone').put(key, 7);
    return lab;
  }

  it('offers no other key in a lesson, or while student text is hidden', async () => {
    await mountWithCourse({ lab: await labWithThreeKeys() });
    await expect.poll(row).toHaveLength(3);
    useTeaching.setState({ hidesStudentText: true });
    await expect.poll(row).toEqual([]);

    useTeaching.setState({ hidesStudentText: false });
    await mountLesson('leaderless-replication', 1);
    await expect.poll(() => all('.lesson-stage [data-node]').length).toBeGreaterThan(0);
    expect(row()).toEqual([]);
  });
});

describe('the network', () => {
  it('arrows and dots show a suspicion', async () => {
    const { lab, confirmations } = await labWithSuspectedNode();
    const steps = [{ do: [{ pauseNode: 'n2' }, { runFor: lab.now() / 1000 }], say: 'Wait.' }, { say: 'Look.' }];
    const lesson = {
      format: 'ringside-lesson',
      version: 8,
      name: 's',
      title: 'S',
      about: 'S.',
      part: 'Tests',
      minutes: 1,
    };
    await mountLesson(JSON.stringify({ ...lesson, seed: 1, steps }), 1);

    await expect.poll(() => all('[data-card=n2] .rounded-full.bg-ink')).toHaveLength(confirmations);
    expect(all('[data-doubt]')).not.toEqual([]);
  });

  it('the demo’s hint holder has one outline, which covers its border', async () => {
    await mountLesson('demo', 3);
    await button(/^Skip$/).click();
    await expect.poll(() => all('[data-card=n2] [data-hints]')).toHaveLength(1);

    const outlines = all('[data-card=n2], [data-card=n2] *').map((each) => getComputedStyle(each));
    expect(outlines.filter(({ outlineStyle }) => outlineStyle !== 'none').map((style) => style.outlineOffset)).toEqual([
      '-2px',
    ]);
  });

  it('the demo’s cards name the versions as its figure does', async () => {
    await mountLesson('demo', 5);
    await button(/^Skip$/).click();

    await expect.poll(() => textOf('[data-figure=versions]')).toMatch(/D2.*D3/);
    await expect.poll(() => textOf('[data-nodes]')).toMatch(/D2.*D3|D3.*D2/);
  });
});

describe('the figure of the ring', () => {
  it('marks every node on the walk that the coordinator cannot reach', async () => {
    await mountLesson('demo', 3);
    await expect.poll(() => texts('[data-note]').filter((text) => text === 'cut off')).toHaveLength(2);
    for (const node of ['n3', 'n4']) expect(texts(`[data-note=${node}]`)).toContain('cut off');
  });

  it('shows no walk from the pointer in a lesson', async () => {
    await mountLesson('demo', 0);
    await expect.poll(() => all('[data-bead]')).toHaveLength(15);
    await pointAtRing(215);
    const [bead] = all('[data-bead=n5]');
    assert(bead !== undefined);
    await userEvent.hover(bead);
    await expect.poll(() => all('[data-tokens-of=n5]')).toHaveLength(1);
    expect(all('[data-probed], [data-probe]')).toEqual([]);
  });

  it('counts the tokens in the middle of a ring without a key', async () => {
    await mountLesson('adding-and-removing-nodes', 1);
    await expect.poll(() => texts('[data-figure=ring] svg text')).toContain('64 virtual nodes');
  });

  it('names all tokens of the demo on a laptop, three for each node as in the user’s own cluster', async () => {
    await mountLesson('demo', 0);
    await expect.poll(() => texts('[data-bead] text')).toHaveLength(15);
  });
});
