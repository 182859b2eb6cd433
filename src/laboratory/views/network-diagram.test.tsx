// @module-tag long
// The network with friendly and ugly data, at the sizes that it has on the page.

import { range, sum } from 'd3';
import { useState } from 'react';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { labTime, nodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { frameClock } from '../browser/frame-clock';
import type { ConfigInput } from '../context/page-context';
import { useShortcuts } from '../keyboard/use-shortcuts';
import { OwnershipCard } from '../placement/ownership-card';
import { FloatingCards } from '../side-column/floating-cards';
import { formOf } from '../state/clients';
import { useUiStore } from '../state/ui-store';
import { clientProblems, isPluggedInto } from '../testing/client-checks';
import { createLab, type MountOptions, mount, textProblems } from '../testing/mount';
import { mountLaboratory } from '../testing/mount-page';
import { labWithSuspectedNode } from '../testing/suspected-node';
import { MovableTokenContext } from './network/scene/movable-token';
import { NetworkDiagram } from './network-diagram';
import { boxesOverlap } from './picture/geometry/label-placement';
import { OnStage } from './why/why-button';

const KEY = 'seat:14C';
const LAPTOP = [734, 525] as const;
const SIZES = [LAPTOP, [1160, 800], [700, 300], [390, 400], [390, 230]] as const;
const CLIENTS = ['phone', 'laptop', 'tablet', 'watch', 'car', 'fridge', 'kiosk', 'robot'];
const HOLDERS = ['ana', 'ben', 'cleo', 'dimitri', 'eve', 'fay', 'gus', 'hal'];

const all = (selector: string) => [...document.querySelectorAll(selector)];
const textOf = (selector: string) => document.querySelector(selector)?.textContent.replace(/\s+/g, ' ').trim();
const button = (name: string | RegExp) => page.getByRole('button', { name });

function Stage({ compact = false }) {
  useShortcuts();
  return (
    <main data-stage="ring" className="h-full bg-stage">
      <OnStage value>
        <NetworkDiagram compact={compact} />
      </OnStage>
      <FloatingCards />
    </main>
  );
}

async function show(
  lab: ObservableLab,
  size: MountOptions['size'] = LAPTOP,
  ui: MountOptions['ui'] = { selectedKey: KEY },
) {
  await mount(<Stage />, { lab, size, ui, window: [1366, 820] });
  await expect.poll(() => all('[data-client], [data-ring-client]').length).toBeGreaterThan(0);
}

interface Scenario {
  readonly config?: ConfigInput;
  readonly sides?: string[][];
  /** The entry node of each client's put. */
  readonly vias?: readonly string[];
  readonly note?: string;
  readonly endsWithGet?: boolean;
}

async function labAfter({ config, sides, vias = ['n4', 'n1'], note, endsWithGet }: Scenario) {
  const lab = await createLab(config);
  await lab.client('phone').put(KEY, { status: 'free', holder: null, price: 80 });
  await lab.client('laptop').get(KEY);
  if (sides !== undefined) await lab.partition(sides);

  for (const [i, via] of [...vias.entries()].reverse()) {
    const value = { status: 'sold', holder: HOLDERS[i] ?? '', price: 80 + 15 * i, ...(note && { note }) };
    await Promise.allSettled([lab.client(CLIENTS[i] ?? '').put(KEY, value, { via })]);
  }
  await lab.runFor(300);
  if (endsWithGet) await lab.client('laptop').get(KEY);
  return lab;
}

const SEATS = { sides: [['n1', 'n2']] };
const REGIONS = ['us', 'eu', 'asia'];
const SCENARIOS: Readonly<Record<string, Scenario>> = {
  'the seat steps': SEATS,
  'far entry nodes': { vias: ['n2', 'n3'] },
  '3 nodes': { config: { nodes: 3 }, sides: [['n1']], vias: ['n2', 'n1'] },
  '8 nodes': { config: { nodes: 8 } },
  '8 nodes on two sides': { ...SEATS, config: { nodes: 8 } },
  '16 nodes': { config: { nodes: 16 } },
  '64 nodes': { ...SEATS, config: { nodes: 64 } },
  '1000 nodes': { config: { nodes: 1000, tokensPerNode: 1 } },
  'three regions': {
    config: {
      nodes: range(9).map((i) => ({ id: `n${i + 1}`, dc: REGIONS[Math.floor(i / 3)] ?? '' })),
      replicasPerDc: { us: 2, eu: 2, asia: 2 },
    },
  },
  'three sides': { sides: [['n1', 'n2'], ['n3']], vias: ['n4', 'n2', 'n3'] },
  'n1 and n4 against the rest': { sides: [['n1', 'n4']], vias: ['n4', 'n5'] },
  'eight clients': { vias: range(8).map((i) => `n${(i % 5) + 1}`) },
  'five siblings': { vias: ['n1', 'n1', 'n4', 'n4', 'n5'], endsWithGet: true },
  'a value of 2 kB': { note: 'aisle seat '.repeat(190), endsWithGet: true },
  modulo: { ...SEATS, config: { placement: 'modulo' } },
  cp: { ...SEATS, config: { consistency: 'cp' } },
  'last-write-wins': { ...SEATS, config: { conflicts: 'last-write-wins' } },
};

/** The sizes of type of the values on the cards, of which a picture has one. */
const valueSizes = () =>
  new Set(
    all('[data-replica] > :first-child, [data-hints] > :first-child').map((each) => getComputedStyle(each).fontSize),
  );

it.each(Object.entries(SCENARIOS))('no text or dock collides with %s', async (_, scenario) => {
  const lab = await labAfter(scenario);
  for (const size of SIZES) {
    await show(lab, size);
    expect.soft([...textProblems(), ...clientProblems()], size.join('×')).toEqual([]);
    expect.soft(valueSizes().size, size.join('×')).toBeLessThanOrEqual(1);
    const latest = scenario.endsWithGet ? 'laptop' : 'phone';
    expect.soft(all(`[data-ring-client=${latest}]`), size.join('×')).toHaveLength(1);
    const counted = all('[data-client] [title^="Also here"]').map(({ textContent }) => Number(textContent));
    if (size[1] >= LAPTOP[1])
      expect.soft(all('[data-ring-client]').length + sum(counted), size.join('×')).toBe(scenario.vias?.length ?? 2);
  }
});

it('a narrow region leaves out the time of a request rather than cut it', async () => {
  const nodes = range(12).map((i) => ({ id: `n${i + 1}`, dc: REGIONS[Math.floor(i / 4)] ?? '' }));
  const lab = await createLab({ nodes, replicasPerDc: { us: 3, eu: 3, asia: 3 }, r: 5, w: 5 });
  await lab.isolateDatacenter('us');
  await Promise.allSettled([lab.client('phone').put(KEY, 'pen', { via: 'n1' })]);
  await show(lab, [390, 400]);

  expect(textOf('[data-ring-client=phone]')).toMatch(/^phone .*unknown( Why\?)?$/);
  expect([...textProblems(), ...clientProblems()]).toEqual([]);
});

it.each([...SIZES.slice(0, 4), [520, 250] as const])(
  'five nodes keep their cards on up to three sides at %i×%i',
  async (...size) => {
    for (const scenario of [{}, SEATS, SCENARIOS['three sides'] ?? {}]) {
      await show(await labAfter(scenario), size);
      expect(all('[data-card]')).toHaveLength(5);
    }
  },
);

it('the first screen has idle clients and names the replicas, and a put moves no node', async () => {
  const lab = await createLab();
  await show(lab, LAPTOP, {});
  const places = () => all('[data-node]').map((card) => card.getBoundingClientRect().toJSON());
  const before = places();
  expect(all('[data-client]').map((pill) => pill.textContent.trim())).toEqual(['laptop', 'phone']);
  expect(textOf('[data-node=n1]')).toMatch(/replica.*no value yet/);
  expect(textOf('[data-node=n2]')).toContain('not a replica');
  expect(button('Partition').query()).toBeNull();

  await lab.client('phone').put('cart:alice', 'pen');
  await expect.poll(() => textOf('[data-ring-client=phone]')).toMatch(/^phone put .*D1 W=2 n1✓ n.✓$/);
  expect(places()).toEqual(before);
});

it('offers cutting from the first write until the first fault', async () => {
  const lab = await createLab();
  const tip = page.getByText('Drag across links to cut them');
  await show(lab);
  expect(tip.query()).toBeNull();

  await lab.client('phone').put(KEY, 'pen');
  await expect.element(tip).toBeVisible();
  await lab.kill('n2');
  await expect.element(tip).not.toBeInTheDocument();
});

describe('after the seat steps', () => {
  it('docks, cards and sides say who wrote what', async () => {
    await show(await labAfter(SEATS));
    expect(textOf('[data-ring-client=laptop]')).toBe('laptop put D2 W=2 n1✓ n2✓');
    expect(textOf('[data-replica=n1]')).toMatch(/^D2 (status: sold, )?holder: ben, price: 95/);
    expect(textOf('[data-node=n3]')).toMatch(/hint for n1.*D3 .*holder: ana, price: 80.*until n1 is reachable/);
    expect(textOf('[data-side="Side A"]')).toBe('Side A can read and write');
    expect(all('button[data-controls], [data-controls] button')).toHaveLength(10);
  });

  it.each(['n1 n1', 'n4 n2', 'n3 n3', 'n4 n4', 'n5 n5'])(
    'of clients that enter through %s, each is plugged into its node',
    async (vias) => {
      const [phone = '', laptop = ''] = vias.split(' ');
      await show(await labAfter({ ...SEATS, vias: vias.split(' ') }));
      expect([isPluggedInto('phone', phone), isPluggedInto('laptop', laptop)]).toEqual([true, true]);
      expect(clientProblems()).toEqual([]);
    },
  );

  it('a shortened value opens whole', async () => {
    await show(await labAfter({ ...SEATS, note: 'next to the emergency exit, behind the last pillar on the left' }));
    await button('Show D2 on n1').click();
    await expect.element(page.getByRole('dialog')).toMatchTextContent('next to the emergency exit');
  });

  it('a get of siblings shows its quorum, and offers Resolve after their values', async () => {
    const lab = await labAfter(SEATS);
    await lab.heal();
    await lab.runFor(10_000);
    await lab.client('phone').get(KEY, { r: 3 });
    await show(lab);
    expect(textOf('[data-ring-client=phone]')).toMatch(/R=3 n.✓ n.✓ n.✓ 2 siblings: D\d.*ben.*D\d.*ana.*Resolve…$/);
  });

  it('a rejected put offers Why?', async () => {
    await show(await labAfter({ ...SEATS, config: { consistency: 'cp' } }));
    expect(textOf('[data-ring-client=laptop]')).toMatch(/(unavailable|unknown) Why\?$/);
  });

  it.each([false, true])('Undo keeps its place when Heal goes (small map: %s)', async (compact) => {
    const lab = await labAfter({});
    await lab.cut('n1', 'n2');
    await mount(<Stage compact={compact} />, { lab, size: compact ? [256, 200] : LAPTOP, ui: { selectedKey: KEY } });
    await expect.element(button(/^Undo/)).toBeVisible();
    const before = button(/^Undo/).element().getBoundingClientRect().toJSON();

    await button('heal 1 link').click();
    await expect.element(button(/^heal/)).not.toBeInTheDocument();
    expect(button(/^Undo/).element().getBoundingClientRect().toJSON()).toEqual(before);
  });

  it.each([false, true])('Undo offers to take back the last write (small map: %s)', async (compact) => {
    const lab = await labAfter(SEATS);
    await mount(<Stage compact={compact} />, { lab, size: compact ? [256, 200] : LAPTOP, ui: { selectedKey: KEY } });
    await expect.element(button(/^Undo the put of “seat:14C”/)).toBeEnabled();
  });

  it('the network is calm once the links are healed, although nodes are still marked down', async () => {
    const lab = await labAfter(SEATS);
    await lab.runFor(20_000);
    await lab.heal();
    await show(lab, LAPTOP, { selectedKey: KEY, selectedNode: lab.config.nodes[0]?.id });
    expect(lab.view('membership').get(nodeId('n3'))?.get(nodeId('n1'))?.status).toBe('down');
    expect(all('[data-doubt], [data-node].border-dashed, [data-ring] [stroke="var(--bad)"]')).toEqual([]);
    expect(textOf('[aria-label=Nodes]')).not.toMatch(/marked down|suspected/);
  });
});

it.each(['left', 'right'] as const)('a %s click on a node opens one popup, and Escape closes it', async (pressed) => {
  await show(await labAfter({}));
  const name = page.getByTitle('n2', { exact: true });
  await name.click({ button: pressed });
  await expect.element(page.getByRole('menuitem', { name: 'Crash n2' })).toBeVisible();
  expect(all('[role=menu], aside')).toHaveLength(1);

  await userEvent.keyboard('{Escape}');
  await expect.poll(() => document.activeElement?.getAttribute('data-node')).toBe('n2');
  expect(all('[role=menu], aside')).toEqual([]);

  await name.click({ button: pressed });
  await page.getByRole('menuitem', { name: 'Show details' }).click();
  await expect.element(page.getByRole('complementary', { name: 'node' })).toBeVisible();
});

it('the enlarged ring’s legend shows the uneven shares of the replicas that racks cause', async () => {
  const nodes = ['a', 'a', 'b', 'b', 'c'].map((rack, i) => ({ id: `n${i + 1}`, rack }));
  await show(await labAfter({ config: { nodes } }), [1110, 525], { selectedKey: KEY, isRingEnlarged: true });
  await expect.element(page.getByText(/^n5: 16 virtual nodes/)).toMatchTextContent('(33% of replicas)');
});

it('the enlarged ring keeps the clients on their sides, and Escape shrinks it', async () => {
  await show(await labAfter(SEATS), [1110, 525], { selectedKey: KEY, isRingEnlarged: true });
  expect(all('[data-mode=walk] [data-ring-client]')).toHaveLength(2);
  expect([isPluggedInto('phone', 'n4'), isPluggedInto('laptop', 'n1')]).toEqual([true, true]);
  expect(clientProblems()).toEqual([]);

  await userEvent.keyboard('{Escape}');
  await expect.poll(() => all('[data-mode=network]')).toHaveLength(1);
});

it('on a phone, the enlarged ring’s button and the clients cover no name', async () => {
  await mountLaboratory({ lab: await labAfter(SEATS), window: [390, 700], ui: { selectedKey: KEY } });
  useUiStore.setState({ isRingEnlarged: true });
  await expect.element(page.getByText(/^n5: 16 virtual nodes/)).toBeVisible();
  for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame); // the legend resizes the picture
  const drawn = all('[data-node], [data-card], [data-ring-client], [data-ring] text');
  const coveredBy = (cover: Element) =>
    drawn
      .filter((each) => boxesOverlap(each.getBoundingClientRect(), cover.getBoundingClientRect()))
      .map(({ textContent }) => textContent);

  expect(drawn.map(({ textContent }) => textContent)).toContain('1st');
  expect.soft(coveredBy(button('Shrink the hash ring').element())).toEqual([]);
  expect(all('[data-ring-client]').flatMap(coveredBy)).toEqual(
    all('[data-ring-client]').map(({ textContent }) => textContent),
  );
});

it('the ring that a join has enlarged can be shrunk during the join', async () => {
  const lab = await labAfter({});
  await lab.addNode();
  for (let ms = 0; ms < 5000 && lab.view('ring').change === undefined; ms++) await lab.runFor(1);
  expect(lab.view('ring').change).toBeDefined();
  await show(lab, [1110, 525]);

  await button('Shrink the hash ring').click();
  await expect.poll(() => all('[data-mode=network]')).toHaveLength(1);
});

it('a node that was removed while down keeps its card, because it can still be started', async () => {
  const lab = await labAfter({});
  await lab.kill('n2');
  await lab.removeNode('n2');
  for (let ms = 0; ms < 60_000 && lab.view('ring').changes.length === 0; ms += 50) await lab.runFor(50);
  expect(lab.view('ring').changes).toHaveLength(1);
  await show(lab);
  expect(textOf('[data-card=n2]')).toContain('removed');
});

it('no arrows or dots show a suspicion in the laboratory', async () => {
  const { lab } = await labWithSuspectedNode();
  await show(lab);

  await expect.poll(() => all('[data-card=n2] .rounded-full.bg-ink')).toHaveLength(0);
  expect(all('[data-doubt]')).toEqual([]);
});

describe('among 16 nodes', () => {
  const TILES = { config: { nodes: 16 }, sides: [range(1, 8).map((i) => `n${i}`)], vias: ['n3'] };

  it('every node is a tile, which names its version or says that it is stale', async () => {
    await show(await labAfter(TILES));
    expect([all('[data-node]').length, all('[data-card]').length]).toEqual([16, 0]);
    expect(textOf('[data-node=n4] [data-tile-words]')).toBe('D2');
    expect(textOf('[data-node=n16] [data-tile-words]')).toBe('D1 stale');
    expect(all('[data-node] .lucide-mail')).toHaveLength(2);
    expect(all('[data-link][data-cut=no]')).toEqual([]);
  });

  it('a click on a tile shows its value', async () => {
    await show(await labAfter(TILES));
    await page.getByTitle('n4', { exact: true }).click();
    await expect.element(page.getByRole('menu')).toMatchTextContent('"holder":"ana"');
    expect(all('[data-card]')).toEqual([]);
  });
});

it('a partition cross-fades: the new picture is complete at once, beneath a still copy of the old one', async () => {
  const lab = await labAfter({});
  await mount(<Stage />, { lab, size: LAPTOP, ui: { selectedKey: KEY }, hasMotion: true });
  await expect.poll(() => all('[data-client]')).toHaveLength(2);
  const animate = Element.prototype.animate;
  const fades: Animation[] = [];
  const spy = vi.spyOn(Element.prototype, 'animate').mockImplementation(function (this: Element, ...args) {
    fades.unshift(animate.apply(this, args));
    fades[0]?.pause();
    return fades[0] as Animation;
  });
  onTestFinished(() => spy.mockRestore());

  await lab.partition([['n1', 'n4']]);
  await expect.poll(() => all('[data-region]')).toHaveLength(2);
  expect([all('[data-fading]').length, all('[data-node]').length]).toEqual([1, 5]);
  expect([...textProblems(all('[data-mode]')[0]), ...clientProblems()]).toEqual([]);
  expect(
    document.getAnimations().filter((each) => /^(top|left|d)$/.test((each as CSSTransition).transitionProperty)),
  ).toEqual([]);

  fades[0]?.finish();
  await expect.poll(() => all('[data-fading]')).toEqual([]);
});

describe('a client', () => {
  const nodeOf = (name: string) => all(`[data-client=${name}]`)[0]?.getAttribute('data-on');
  const viaOf = (name: string) => formOf(useUiStore.getState(), name).via;

  it('is chosen by a click, and replugged by a drag or an arrow key, without cutting a link', async () => {
    const lab = await labAfter({ vias: ['n1', 'n4'] });
    await show(lab);
    await button(/^Client laptop/).click();
    expect([useUiStore.getState().client, viaOf('laptop')]).toEqual(['laptop', undefined]);

    await userEvent.dragAndDrop(button(/^Client phone/), all('[data-node=n3]')[0] as Element);
    await expect.poll(() => nodeOf('phone')).toBe('n3');
    expect([useUiStore.getState().client, viaOf('phone'), lab.view('links').cut.size]).toEqual(['phone', 'n3', 0]);

    await userEvent.type(button(/^Client phone/), '{ArrowRight}');
    await expect.poll(() => nodeOf('phone')).toBe('n4');
    expect([useUiStore.getState().viewPosition, ...clientProblems()]).toEqual(['live']);
  });

  it('says that it avoids its crashed node, and returns when that restarts', async () => {
    const lab = await mountLaboratory({ lab: await labAfter({ vias: ['n1', 'n4'] }) });
    await button('Crash n1').last().click();
    await lab.runFor(100);
    expect(nodeOf('phone')).toBe('n1');

    await page.getByRole('button', { name: 'Get', exact: true }).click();
    await expect.poll(() => nodeOf('phone')).toBe('n2');
    expect(textOf('[data-client=phone]')).toContain('(n1 is down)');
    await expect.poll(() => lab.view('requests').entries.get('phone')?.via).toBe('n2');
    const { startedAt } = [...lab.view('requests').recent.values()].at(-1) ?? expect.unreachable();
    await lab.runFor(500);
    useUiStore.getState().goTo({ at: labTime(startedAt + 1) });
    await expect.poll(() => textOf('[data-caption]')).toMatch(/^n1 is down, so phone uses n2\. phone asks/);

    useUiStore.getState().goTo('live');
    await lab.start('n1');
    await lab.runFor(500);
    await expect.poll(() => nodeOf('phone')).toBe('n1');
  });
});

it('a value lights up its version under the pointer, and a click offers it whole for the form', async () => {
  await show(await labAfter({ ...SEATS, note: 'aisle seat '.repeat(40) }));
  await button('Show D2 on n1').hover();
  expect(all('[data-lit]').map((each) => each.textContent.slice(0, 2))).toEqual(['D2', 'D2', 'D2']);

  await button('Show D2 on n1').click();
  expect(all('[role=menu]')).toEqual([]);
  await expect.element(page.getByRole('dialog')).toMatchTextContent(/vector clock.*n1:\d/);
  await button('Copy into the form').click();
  const { selectedKey: key } = useUiStore.getState();
  const { drafts } = formOf(useUiStore.getState(), 'phone');
  expect([key, JSON.parse(drafts.get(KEY)?.text ?? '').note]).toEqual([KEY, 'aisle seat '.repeat(40)]);
});

it('a frame between two renders shows no running timer beside the hint that its timeout caused', async () => {
  const drawnTexts = () => [
    ...((document.querySelector('[data-ring] canvas') as { written?: Map<string, number> }).written?.keys() ?? []),
  ];
  const lab = await createLab({ w: 3 });
  await lab.kill('n3');
  await lab.pause();
  void lab
    .client('phone')
    .put('cart:alice', 'pen', { via: 'n1' })
    .catch(() => undefined);
  await lab.runFor(60);
  await show(lab, LAPTOP, { selectedKey: 'cart:alice' });
  await expect.poll(drawnTexts).toContainEqual(expect.stringMatching(/^n3: /));

  // With time stopped, the views do not render again.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  await lab.runFor(45);
  lab.trace.latest(); // any reader of the trace updates the live view in place
  frameClock.setSource({ motion: 'still', pace: 0, now: labTime(lab.now() - 1) }); // a time not drawn yet
  await new Promise(requestAnimationFrame);

  expect(drawnTexts()).toContain('hint for n3');
  expect(drawnTexts()).not.toContainEqual(expect.stringMatching(/^n3: /));
});

it('a replica’s only value is whole in two lines, and siblings have one each', async () => {
  const lab = await createLab();
  await lab.put(KEY, { name: 'Ada', city: 'London', plan: 'free' });
  await lab.runFor(100);
  await show(lab);
  const label = () => document.querySelector('[data-replica=n1] > span') as HTMLElement;
  await expect.poll(() => label().textContent).toBe('D1 name: Ada, city: London, plan: free');
  expect([label().scrollHeight - label().clientHeight, ...textProblems()]).toEqual([0]);

  await lab.put(KEY, { name: 'Ada', city: 'Paris', plan: 'free' });
  await lab.runFor(100);
  await expect.poll(() => textOf('[data-card=n1] [role=group]')).toMatch(/^D. city: \w+, …D. city: \w+, …$/);
});

it('a drag that begins on a card opens no menu, and a request ends a node’s selection', async () => {
  await mountLaboratory({ lab: await labAfter({}) });
  await expect.poll(() => all('[data-card]')).toHaveLength(5);
  await userEvent.dragAndDrop(all('[data-card=n2]')[0] as Element, all('[data-card=n3]')[0] as Element);
  expect([useUiStore.getState().selectedNode, all('[role=menu]')]).toEqual([undefined, []]);

  await button('More actions for n2').last().click();
  await userEvent.keyboard('{Escape}');
  expect(useUiStore.getState().selectedNode).toBe('n2');
  await page.getByRole('button', { name: 'Get', exact: true }).click();
  expect(useUiStore.getState().selectedNode).toBeUndefined();
});

it('a click on empty space closes the placement explanation', async () => {
  await mount(
    <>
      <Stage />
      <OwnershipCard />
    </>,
    { size: LAPTOP, ui: { selectedKey: KEY, explained: 'key' } },
  );
  const explanation = page.getByRole('complementary', { name: 'Placement explanation' });
  await expect.element(explanation).toBeVisible();

  await page.getByRole('main').click({ position: { x: 2, y: LAPTOP[1] / 2 } });
  expect(explanation.query()).toBeNull();
});

it('a click on empty space closes a node’s details', async () => {
  await show(await labAfter({}));
  await page.getByTitle('n2', { exact: true }).click();
  await page.getByRole('menuitem', { name: 'Show details' }).click();
  const details = page.getByRole('complementary', { name: 'node' });
  await expect.element(details).toBeVisible();

  await page.getByRole('main').click({ position: { x: 2, y: LAPTOP[1] / 2 } });
  expect(details.query()).toBeNull();
});

function StageWithMovableToken({ start }: { readonly start: number }) {
  const [position, onMove] = useState(start);
  return (
    <MovableTokenContext value={{ node: 'n1', position, onMove, onRelease: () => undefined }}>
      <Stage />
    </MovableTokenContext>
  );
}

it('the arrow keys move a token past other tokens and across zero, in both directions', async () => {
  const nodes = [1, 0, 63].map((token, i) => ({ id: `n${i + 1}`, tokens: [token] }));
  const lab = await createLab({ nodes, tokenRange: [0, 63] });
  await mount(<StageWithMovableToken start={1} />, { lab, ui: { isRingEnlarged: true } });
  const handle = page.getByRole('slider', { name: 'n1’s token' });

  await userEvent.type(handle, '{ArrowLeft}');
  expect(handle.element().ariaValueNow).toBe('62');
  await userEvent.type(handle, '{ArrowRight}');
  expect(handle.element().ariaValueNow).toBe('1');
});
