// @module-tag long
// The row and the figure of the hash ring.
import { expect, it } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { assert } from '../../../base/assert';
import { nodeId } from '../../../base/ids';
import { preferenceListOf, ringOf } from '../../../lab/settings/ring-queries';
import { MainDiagram, useScreen } from '../../session/use-screen';
import { useUiStore } from '../../state/ui-store';
import { createLab, mount, screenshot, textProblems } from '../../testing/mount';
import { mountLaboratory, mountLesson } from '../../testing/mount-page';
import { angleOf, TURN } from '../ring/geometry/ring-geometry';
import { walkOf } from '../walk/walk';
import { RingRow } from './ring-row';
import { WalkFigure } from './walk-figure';

const CART = { selectedKey: 'cart:alice' };
/** The figure's sizes in windows of 1366×650, 1920×950, 390×700 and 844×340. */
const WINDOW_ROOMS = [
  [359, 409],
  [460, 341],
  [390, 449],
  [445, 254],
] as const;
const SMALL_ROOMS = [
  [390, 144],
  [700, 190],
  [240, 240],
] as const;

const all = (selector: string) => [...document.querySelectorAll(selector)];
const texts = (selector: string) => all(selector).map(({ textContent }) => textContent);

function one(selector: string): Element {
  const [element] = all(selector);
  assert(element !== undefined, `the page has ${selector}`);
  return element;
}

/** The angle at which a dot is drawn, seen from the middle of its ring. */
function drawnAngle(dot: string, ring: string): number {
  const [at, whole] = [one(dot).getBoundingClientRect(), one(ring).getBoundingClientRect()];
  const x = at.x + at.width / 2 - whole.x - whole.width / 2;
  const y = at.y + at.height / 2 - whole.y - whole.height / 2;
  return (Math.atan2(x, -y) + TURN) % TURN;
}

it.each([3, 5, 12, 64].flatMap((nodes) => [1, 4, 16].map((tokensPerNode) => ({ nodes, tokensPerNode }))))(
  'draws the preference list in every window with %j',
  async (config) => {
    const lab = await createLab(config);
    for (const size of WINDOW_ROOMS) {
      await mount(<WalkFigure />, { lab, size });
      for (const selectedKey of ['cart:alice', 'stock:lamp', 'order:1042', 'seat:14C']) {
        useUiStore.setState({ selectedKey });
        await expect.poll(() => texts('h2')).toEqual([`Where ${selectedKey} is stored`]);

        const about = `${selectedKey} in ${size}`;
        expect(texts('[data-rank]'), about).toEqual(preferenceListOf(lab.config, selectedKey));
        expect(texts('svg text'), about).toEqual(expect.arrayContaining(['1st', '2nd', '3rd']));
        expect(texts('[data-part=key] text'), about).toHaveLength(1);
        expect(textProblems(), about).toEqual([]);
      }
    }
  },
);

const REGIONS = ['eu', 'us', 'asia'];

it.each([
  ['3 nodes', { nodes: 3 }, 10],
  ['8 nodes and 8 replicas', { nodes: 8, n: 8 }, 10],
  ['16 nodes', { nodes: 16 }, 1],
  ['1,000 nodes', { nodes: 1000 }, 0],
  ['modulo', { placement: 'modulo' as const }, 0],
  [
    'three regions',
    {
      nodes: REGIONS.flatMap((dc) => [1, 2, 3].map((i) => ({ id: `${dc}-storage-${i}`, dc }))),
      replicasPerDc: { eu: 2, us: 2, asia: 2 },
    },
    3,
  ],
])('the long walk of a long key fits every room with %s', async (name, config, skips) => {
  const lab = await createLab({ ...config, ...(skips === 10 && { tokensPerNode: 64 }) });
  const ring = ringOf(lab.config);
  const stepsOf = (key: string) =>
    walkOf(ring, ring.tokenOf(key), { replicas: preferenceListOf(lab.config, key), fallbacks: [] }).steps;
  const key = Array.from({ length: 3000 }, (_, i) => `${'WAREHOUSE/'.repeat(8)}${i}`).find(
    (each) => stepsOf(each).length >= lab.config.n + skips,
  );
  expect(key).toBeDefined();

  for (const size of [...WINDOW_ROOMS, ...SMALL_ROOMS]) {
    await mount(<WalkFigure />, { lab, size, ui: { selectedKey: key } });
    await screenshot(`walk of ${name} in ${size.join('x')}`);
    expect(textProblems(), `${name} in ${size}`).toEqual([]);
    expect(all('[data-rank]').length + Number(texts('[data-step=more] text')[0] ?? 0), `${size}`).toBe(lab.config.n);
  }
  await mount(<RingRow />, { lab, ui: { selectedKey: key } });
  expect(texts('[data-finding]')[0]?.length).toBeLessThanOrEqual(40);
});

it.each([4, 16])(
  'walks past a replica that is down to its fallback, with %i tokens for each node',
  async (tokensPerNode) => {
    const lab = await createLab({ tokensPerNode });
    const ring = ringOf(lab.config);
    const order = ring.walk(ring.tokenOf('cart:alice'));
    await lab.kill(order[1] ?? '');
    await lab.put('cart:alice', 'pen');
    await lab.runFor(3000);

    for (const size of WINDOW_ROOMS) {
      await mount(<WalkFigure />, { lab, size, ui: CART });
      expect(texts('[data-rank]')).toEqual(order.slice(0, 4));
      expect(texts(`[data-note=${order[1]}]`)).toContain('down');
      expect(texts(`[data-note=${order[3]}]`)).toEqual(['fallback']);
      expect(textProblems()).toEqual([]);
    }
  },
);

it.each(['stock:lamp', 'order:1042'])(
  'has %s at its own angle in the figure, the row and the enlarged ring',
  async (key) => {
    const lab = await mountLaboratory({ ui: { selectedKey: key } });
    const angle = angleOf(ringOf(lab.config).tokenOf(key));
    await expect.poll(() => all('[data-figure=ring] [data-walk]')).toHaveLength(1);
    expect(drawnAngle('circle[data-part=key]', '[data-selected-key] > circle')).toBeCloseTo(angle, 1);
    expect(drawnAngle('[data-row-key]', 'g:has(> [data-row-key]) > circle')).toBeCloseTo(angle, 1);

    await page.getByRole('button', { name: 'Enlarge Hash ring' }).click();
    await expect.poll(() => texts('[data-magnified-walk] [data-rank]')).toEqual(preferenceListOf(lab.config, key));
    expect(drawnAngle('circle[data-part=key]', 'g:has(> [data-band])')).toBeCloseTo(angle, 1);
    expect(textProblems()).toEqual([]);
  },
);

it('says that the walk skips a node across a partition', async () => {
  const lab = await createLab({ tokensPerNode: 4 });
  await lab.partition([['n1', 'n2']]);
  await lab.runFor(20_000);
  await lab.put('cart:alice', 'pen', { via: 'n1' });

  await mount(<WalkFigure />, { lab, size: WINDOW_ROOMS[0], ui: CART });
  expect(texts('[data-note=n5]')).toEqual(['cut off']);
  expect(texts('[data-note=n2]')).toEqual(['fallback']);
});

it('counts the tokens in the middle of a ring without a key', async () => {
  await mountLesson('adding-and-removing-nodes', 1);
  await expect.poll(() => texts('[data-figure=ring] svg text')).toContain('64 virtual nodes');
});

it('names all 20 tokens of the demo on a laptop', async () => {
  await mountLesson('demo', 0);
  await expect.poll(() => texts('[data-bead] text')).toHaveLength(20);
});

it('draws no walk while the replicas are secret', async () => {
  const lab = await createLab({ tokensPerNode: 4 });
  await mount(
    <MainDiagram value>
      <WalkFigure />
    </MainDiagram>,
    { lab, size: WINDOW_ROOMS[0], ui: CART },
  );
  expect(all('[data-walk]')).toHaveLength(1);

  useScreen.setState({ hidden: ['preference-list'] });
  await expect.poll(() => all('[data-walk], [data-step], [data-lens], [aria-label*="The walk"]')).toEqual([]);
  expect(all('[data-bead]')).toHaveLength(20);
});

it.each([
  ['key', 'circle[data-part=key], [data-walk]'],
  ['token', '[data-bead]:not([data-step])'],
  ['wrap', '[data-part=wrap]'],
] as const)('leaves out the part %s if a lesson hides it', async (part, selector) => {
  const lab = await createLab({ tokensPerNode: 4 });
  await mount(
    <MainDiagram value>
      <WalkFigure />
    </MainDiagram>,
    { lab, size: WINDOW_ROOMS[0], ui: CART },
  );
  expect(all(selector)).not.toEqual([]);

  useScreen.setState({ hidden: [part] });
  await expect.poll(() => all(selector)).toEqual([]);
});

it('marks all tokens of the node that is selected, or pointed at on the ring or in the network', async () => {
  await mountLaboratory({ lab: await createLab({ tokensPerNode: 4 }), ui: { ...CART, selectedNode: nodeId('n2') } });
  await expect.poll(() => all('[data-tokens-of=n2] rect')).toHaveLength(4);

  await userEvent.hover(one('[data-bead=n5]'));
  await expect.poll(() => all('[data-tokens-of=n5] rect')).toHaveLength(4);

  await page.getByRole('region', { name: 'Nodes' }).getByText('n1', { exact: true }).hover({ force: true });
  await expect.poll(() => all('[data-tokens-of=n1] rect')).toHaveLength(4);
});
