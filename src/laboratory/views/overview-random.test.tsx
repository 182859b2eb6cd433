// @module-tag long
// Plays seeded random runs on the mounted laboratory. After each step, the whole Overview must be about one key, and
// agree with the nodes' disks, with the faults that the test injected, and with the responses that it got. No request
// may move a node, nor may a slice, and a client moves only if it is dragged, or if its request enters elsewhere.

import { expect, it, vi } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { labTime, nodeId } from '#base/ids.ts';
import { randomStream } from '#base/random.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import { moveTo } from '../actions/key-moves';
import { useView } from '../context/lab-context';
import { LabPage } from '../page/lab-page';
import { setKey } from '../state/selected-key';
import { openDialog, useUiStore } from '../state/ui-store';
import { clientProblems, drawnSideOf, isPluggedInto, partitionProblems } from '../testing/client-checks';
import { networkNode } from '../testing/controls';
import { createLab, mount, textProblems } from '../testing/mount';
import { dragInNetwork, middleOf } from '../testing/network-pointer';

const KEYS = ['cart', 'seat', 'lamp'];
/** A value is its key followed by a number. The traffic's keys are `user1` and so on. */
const KEY_OR_VALUE = /\b(cart|seat|lamp)(?=\d*\b)|\buser\d+\b/g;
const CLIENTS = ['phone', 'laptop'];
const FIGURES = ['gossip', 'versions', 'ring', 'merkle', undefined] as const;
const ACTIONS =
  'put put put put put get get partition slice slice cross cross cut heal power power wait wait type type escape rewind drag drag click'.split(
    ' ',
  );
const STILL_ACTIONS = ['type', 'escape', 'rewind', 'drag', 'click'];
const STEPS = 30;
/** A larger cluster has no links to slice. */
const MAX_LINKED_NODES = 12;
const LAPTOP = [1366, 650] as const;
const WINDOWS = [LAPTOP, [1920, 950], [390, 700], [844, 340]] as const;
const TRAFFIC_STEP = 22;

const all = (selector: string, within: ParentNode = document) => [...within.querySelectorAll<HTMLElement>(selector)];
const finding = (name: string) => all(`[data-mechanism=${name}] [data-finding]`)[0]?.textContent ?? '';
const namesIn = (text: string) => text.match(/\bn\d+\b/g) ?? [];
const sorted = (items: Iterable<string>) => [...new Set(items)].sort().join();

interface Known {
  /** Directed links, such as `n1>n2`. */
  readonly cut: Set<string>;
  readonly down: Set<string>;
  last?: { readonly client: string; readonly via: string; readonly key: string };
  hasHadTraffic?: boolean;
  /** The node into which each client is plugged. */
  readonly plugs: Map<string, string>;
}

async function disksOf(lab: ObservableLab, key: string) {
  const { result } = await lab.inspect({ kind: 'Records', key, nodes: [...lab.view('nodes').keys()] });
  const textsOf = (set?: (typeof result.nodes)[number]['replica']) =>
    set?.siblings.flatMap(({ value }) => (value?.type === 'string' ? value.text : [])) ?? [];
  return new Map(
    result.nodes.map(({ node, replica, hints }) => [
      node as string,
      {
        stored: textsOf(replica),
        hinted: hints.flatMap(({ set }) => textsOf(set)),
        clock: replica?.clock,
        dots: [replica, ...hints.map(({ set }) => set)].flatMap(
          (set) => set?.siblings.map(({ dot }) => JSON.stringify(dot)) ?? [],
        ),
      },
    ]),
  );
}

/** Returns the visible and the spoken words of these elements. A Merkle tree lists all the keys of its buckets. */
function wordsIn(elements: readonly Element[]): string {
  const parts = elements.flatMap((element) => [element, ...element.querySelectorAll('*')]);
  return parts
    .filter((part) => part.closest('[data-controls], [data-figure] [data-key], style') === null)
    .flatMap((part) => [
      part.getAttribute('aria-label'),
      ...[...part.childNodes].map((child) => (child.nodeType === Node.TEXT_NODE ? child.textContent : '')),
    ])
    .join(' ');
}

/** Returns what is about another key than the rest, and the nodes that the caption names but the picture lacks. */
function disagreementsOf(caption: string, picture: string): string[] {
  const keys = [...new Set(`${caption} ${picture}`.match(KEY_OR_VALUE))];
  const missing = namesIn(caption).filter((node) => !namesIn(picture).some((drawn) => drawn === node));
  return [
    ...(keys.length > 1 ? [`${keys} are all on the screen of “${caption}”`] : []),
    ...missing.map((node) => `${node} is not drawn for “${caption}”`),
  ];
}

function subjectProblems(): string[] {
  // A caption about another key has a link to that key.
  const caption = all('[data-caption-link]').length > 0 ? '' : (all('[data-caption]')[0]?.textContent ?? '');
  const key = all('[data-about]')[0]?.dataset.about;
  const title = all('[data-network-key]')[0]?.textContent;
  return [
    ...disagreementsOf(caption, wordsIn(all('[data-ring], [aria-label=Mechanisms]'))),
    ...(key === undefined || title === key ? [] : [`the network does not name ${key}`]),
    ...(key === undefined || useUiStore.getState().selectedKey === key ? [] : [`the form does not have ${key}`]),
  ];
}

/** The views are refreshed some time after the cluster has changed. */
const ShownTime = () => <span hidden data-shown-at={useView().at} />;

/** Returns what the page gets wrong about the present. */
async function problemsOf(lab: ObservableLab, { cut, down, last, hasHadTraffic, plugs }: Known): Promise<string[]> {
  const problems: string[] = [];
  const same = (what: string, shown: unknown, real: unknown) =>
    shown === real || problems.push(`${what}: shows ${shown}, but is ${real}`);
  const ring = ringOf(lab.config, lab.view('ring').changes);
  const homeOf = (key: string): readonly string[] => ring.preference(ring.tokenOf(key), lab.config.n);
  same('the time', Number(all('[data-shown-at]')[0]?.dataset.shownAt), lab.now());

  // 1. Each card has its node's state, values and hints.
  const key = all('[data-about]')[0]?.dataset.about ?? '';
  const disks = await disksOf(lab, key || 'cart');
  for (const card of all('[data-card]')) {
    const node = card.dataset.card ?? '';
    same(`${node} is live`, card.dataset.state === 'live', !down.has(node));
    const { stored = [], hinted = [] } = disks.get(node) ?? {};
    const chips = (kind: string) =>
      all(`[data-${kind}]`, card).flatMap(({ title }) => title.match(/^[a-z]+\d+$/) ?? []);
    for (const value of chips('replica')) same(`${node} stores ${value}`, true, stored.includes(value));
    for (const value of chips('hints')) same(`${node} has a hint with ${value}`, true, hinted.includes(value));
    if (stored.length + hinted.length === 1 && KEYS.includes(key))
      same(`${node}'s chips`, chips('replica').length + chips('hints').length, 1);
  }

  // 2. Each link is cut in the directions that were cut.
  for (const { dataset } of all('[data-link]')) {
    const [a, b] = namesIn(dataset.link ?? '');
    const real = ['no', 'forth', 'back', 'both'][Number(cut.has(`${a}>${b}`)) + 2 * Number(cut.has(`${b}>${a}`))];
    same(`link ${dataset.link}`, dataset.cut, real);
  }

  // The drawn sides are the real ones: two running nodes share one if, and only if, messages can pass between them.
  const cards = all('[data-ring] [data-node]').filter(({ dataset }) => !down.has(dataset.node ?? ''));
  const running = cards.map(({ dataset }) => dataset.node ?? '');
  for (const card of cards) {
    const reached = new Set([card.dataset.node ?? '']);
    for (const a of reached)
      for (const b of running) if (!cut.has(`${a}>${b}`) || !cut.has(`${b}>${a}`)) reached.add(b);
    const beside = running.filter((_, i) => drawnSideOf(cards[i]) === drawnSideOf(card));
    same(`the side of ${card.dataset.node}`, sorted(beside), sorted(reached));
  }

  // 3. Each client is plugged into its node, the latest shows its request, and nothing collides.
  if (last?.key === key) same('entry node', all(`[data-ring-client=${last.client}]`)[0]?.dataset.via, last.via);
  for (const [client, node] of plugs) same(`${client} is plugged into ${node}`, isPluggedInto(client, node), true);
  problems.push(...partitionProblems(), ...clientProblems(), ...textProblems(all('[data-ring]')[0]));

  // 4. The rows agree with the ring and the disks.
  const home = homeOf(key);
  if (key && /belongs|Replicas/.test(finding('ring')))
    same('replicas', namesIn(finding('ring')).slice(0, home.length).join(), home.join());

  const copies = home.filter((node) => disks.get(node)?.stored.length);
  const values = new Set(copies.flatMap((node) => disks.get(node)?.stored ?? []));
  if (KEYS.includes(key) && /every replica/.test(finding('versions')))
    same('copies', `${home.length}, 1`, `${copies.length}, ${values.size}`);
  if (key && copies.some((node) => (disks.get(node)?.stored.length ?? 0) > 1))
    same('siblings', /concurrent|of \d replicas/.test(finding('versions')), true);

  // A forwarded write that two nodes coordinate makes two versions with one value.
  const versions = new Set([...disks.values()].flatMap(({ dots }) => dots));
  if (KEYS.includes(key) && /concurrent/.test(finding('versions')))
    same('has several versions', true, versions.size > 1);

  let [storedKeys, differing] = [0, 0];
  for (const each of KEYS) {
    const held = await disksOf(lab, each);
    storedKeys += Number([...held.values()].some(({ clock }) => clock));
    differing += Number(
      new Set(homeOf(each).map((node) => JSON.stringify({ ...held.get(node), hinted: 0, dots: 0 }))).size > 1,
    );
  }
  const agreeing = storedKeys > 0 ? `agree on ${storedKeys}|in hints` : 'Nothing|in hints';
  const merkle = differing > 0 ? `${differing} (other )?keys? differ|on its way` : agreeing;
  const isExpected = new RegExp(`${merkle}|their trees|repair(ed)? \\d`).test(finding('merkle'));
  if (!hasHadTraffic) same(`“${finding('merkle')}” matches ${merkle}`, isExpected, true);

  // 5. The Gossip figure has each running node's own verdicts.
  const columns = all('[data-heard-by]').map(({ dataset }) => dataset.heardBy ?? '');
  for (const row of all('[data-heard-by]').filter(({ dataset }) => !down.has(dataset.heardBy ?? ''))) {
    const table = lab.view('membership').get(nodeId(row.dataset.heardBy ?? ''));
    const shown = columns.filter((_, i) => row.children[i + 1]?.querySelector('[data-part~=down]'));
    const real = columns.filter((node) => table?.get(nodeId(node))?.status === 'down');
    same(`verdicts of ${row.dataset.heardBy}`, sorted(shown), sorted(real));
  }
  return problems;
}

/** The places of the nodes and the clients, and what may change them. */
function placesNow() {
  const boxes = (selector: string) => all(selector).map((each) => each.getBoundingClientRect().toJSON());
  return {
    reasons: JSON.stringify([
      boxes('[data-ring], [data-region]'),
      all('[data-mode]')[0]?.dataset.mode,
      all('[data-node]').map(drawnSideOf),
    ]),
    nodes: boxes('[data-node]').map(({ x, y }) => `${x} ${y}`),
    clients: new Map(
      all('[data-cable]').map((cable) => [
        cable.dataset.cable,
        cable.firstElementChild?.getAttribute('points')?.split(' ')[0],
      ]),
    ),
  };
}

/** A dock may grow or shrink around its cable. */
function movesSince(before: ReturnType<typeof placesNow>): string[] {
  const { reasons, nodes, clients } = placesNow();
  if (reasons !== before.reasons)
    return [`the picture, its mode or its sides changed from ${before.reasons} to ${reasons}`];

  const moved = [...clients].filter(([name, at]) => at !== before.clients.get(name));
  return [...moved.map(([name]) => `${name} moved`), ...(`${nodes}` === `${before.nodes}` ? [] : ['a node moved'])];
}

const centreOfCard = (node: string) => middleOf(`[data-ring] [data-node=${node}]`);

function setCuts({ cut }: Known, side: readonly string[], others: readonly string[], isCut: boolean): void {
  const links = side.flatMap((a) => others.flatMap((b) => [`${a}>${b}`, `${b}>${a}`]));
  for (const link of links) cut[isCut ? 'add' : 'delete'](link);
}

/** Drags across the whole picture through the widest gap between two rows of cards. Returns the nodes above it. */
async function slice(nodes: readonly string[]): Promise<readonly string[]> {
  const boxes = all('[data-ring] [data-node]').map((card) => card.getBoundingClientRect());
  const gaps = boxes.flatMap(({ bottom }) => {
    const next = Math.min(...boxes.filter((box) => box.bottom > bottom + 1).map(({ top }) => top));
    return Number.isFinite(next) ? { y: (bottom + next) / 2, height: next - bottom } : [];
  });
  const { y } = gaps.reduce((a, b) => (b.height > a.height ? b : a));
  const { left, right } = all('[data-ring]')[0]?.getBoundingClientRect() ?? new DOMRect();
  const above = nodes.filter((node) => centreOfCard(node).y < y);

  await dragInNetwork({ x: left + 16, y }, { x: right - 16, y });
  return above;
}

async function frames(count: number) {
  for (let i = 0; i < count; i++) await new Promise(requestAnimationFrame);
}

/** Prints the default deck, and returns the problems of its slides. */
async function slideProblems(): Promise<string[]> {
  const print = vi.spyOn(window, 'print').mockImplementation(() => undefined);
  openDialog('share');
  await page.getByRole('button', { name: /Save as slides/ }).click();
  await page.getByRole('button', { name: /^Print [1-9]/ }).click();
  await expect.poll(() => print.mock.calls).toHaveLength(1);
  print.mockRestore();

  const problems: string[] = [];
  const slides = all('[data-slide=caption], [data-slide=versions]');
  for (const slide of slides) {
    const svg = await (await fetch(slide.querySelector('img')?.src ?? '')).text();
    const picture = new DOMParser().parseFromString(svg, 'image/svg+xml').documentElement;
    problems.push(...disagreementsOf(slide.querySelector('h2')?.textContent ?? '', wordsIn([picture])));
  }
  return slides.length > 5 ? problems : ['the deck is too short to check'];
}

async function playRandomRun(
  seed: number,
  config: Parameters<typeof createLab>[0],
  window: readonly [number, number],
): Promise<void> {
  const random = randomStream(seed, 'overview');
  const pick = <Item,>(items: readonly Item[]) => random.sample(items, 1)[0] as Item;
  const screen = (
    <>
      <LabPage />
      <ShownTime />
    </>
  );
  const lab = await mount(screen, { lab: await createLab(config, seed), window });
  await expect.poll(() => all('[data-finding]')).toHaveLength(4);
  await lab.runFor(100);
  const plugs = new Map(all('[data-client]').map(({ dataset }) => [dataset.client ?? '', dataset.on ?? '']));
  expect([...plugs.keys()].sort()).toEqual(CLIENTS.toSorted());
  const known: Known = { cut: new Set(), down: new Set(), plugs };
  const log: string[] = [];
  const opening = seed % 2 && config?.nodes === undefined ? ['put', 'join', 'put'] : ['put'];

  for (let step = 0; step < STEPS; step++) {
    const nodes: string[] = [...lab.view('nodes').keys()];
    const running = nodes.filter((node) => !known.down.has(node));
    const [a = '', b = ''] = random.sample(nodes, 2);
    const action = step === TRAFFIC_STEP ? 'traffic' : (opening[step] ?? pick(ACTIONS));
    log.push(action);
    const client = pick(CLIENTS);
    const grip = page.getByRole('button', { name: `Client ${client},` });
    const hasRequest = action === 'put' || action === 'get';
    const drags = action === 'drag' || (hasRequest && known.down.has(plugs.get(client) ?? ''));
    // On a phone, an open figure covers the network.
    if (drags || ['click', 'slice', 'cross', 'heal'].includes(action)) useUiStore.setState({ keptFigure: undefined });
    if (drags) {
      const node = pick(running);
      // The locator that Vitest derives from an element has its text, which changes while a client is dragged over it.
      await userEvent.dragAndDrop(grip, networkNode(node));
      plugs.set(client, node);
    }
    const canSlice = action === 'slice' && nodes.length <= MAX_LINKED_NODES;
    if (canSlice) {
      await lab.heal();
      await lab.runFor(1);
      known.cut.clear();
      await expect.poll(() => all('[data-region], [data-link]:not([data-cut=no])')).toEqual([]);
    }
    await frames(3); // the picture needs them to measure a new size, and to draw in it
    const before = placesNow();

    if (hasRequest) {
      const [key, via] = [pick(KEYS), plugs.get(client) ?? ''];
      // A request that has waited in the queue can be for another key than the form's.
      if (random.chance(0.7)) setKey(key);
      await frames(3);
      const isShown = all('[data-about]')[0]?.dataset.about === key;

      // 6. A side that says it can or cannot serve a request is right.
      const side = drawnSideOf(all(`[data-node=${via}]`)[0]);
      const claim = all('[data-ring] text').find(
        ({ textContent }) => side && textContent.startsWith(side),
      )?.textContent;
      const own = lab.client(client);
      const { outcome } = await (action === 'put' ? own.put(key, `${key}${step}`, { via }) : own.get(key, { via }));
      if (isShown && claim?.match(/can read and write|cannot read or write/))
        expect(outcome === 'ok', `${log}: ${claim}`).toBe(!claim.includes('cannot'));
      known.last = { client, via, key };
    } else if (action === 'partition') {
      const side = random.sample(nodes, random.integer(1, 2));
      await lab.heal();
      await lab.partition([side]);
      known.cut.clear();
      setCuts(
        known,
        side,
        nodes.filter((node) => !side.includes(node)),
        true,
      );
    } else if (canSlice) {
      const above = await slice(nodes);
      setCuts(
        known,
        above,
        nodes.filter((node) => !above.includes(node)),
        true,
      );
      await expect.poll(() => lab.view('links').cut.size, { message: `seed ${seed}: ${log}` }).toBe(known.cut.size);
    } else if (action === 'cross') {
      const sideOf = (node: string) => drawnSideOf(all(`[data-ring] [data-node=${node}]`)[0]);
      const joined = nodes.filter((node) => sideOf(node) === sideOf(b));
      if (!joined.includes(a)) {
        const commands = lab.commandLog().length;
        await dragInNetwork(centreOfCard(a), centreOfCard(b));
        await expect.poll(() => lab.commandLog().length, { message: `seed ${seed}: ${log}` }).toBeGreaterThan(commands);
        setCuts(
          known,
          [a],
          nodes.filter((node) => node !== a),
          true,
        );
        setCuts(known, [a], joined, false);
      }
    } else if (action === 'cut') {
      await lab.cut(a, b, { oneWay: true });
      known.cut.add(`${a}>${b}`);
    } else if (action === 'heal') {
      if (known.cut.size > 0) await page.getByRole('button', { name: /^heal / }).dblClick();
      await expect.poll(() => lab.view('links').cut.size).toBe(0);
      known.cut.clear();
    } else if (action === 'power') {
      const [stopped] = known.down;
      await (stopped ? lab.start(stopped) : lab.kill(a));
      if (!known.down.delete(stopped ?? '')) known.down.add(a);
    } else if (action === 'click') {
      await grip.click();
      expect(useUiStore.getState().client).toBe(client);
    } else if (action === 'type') await page.getByRole('textbox', { name: 'Key' }).fill(pick(KEYS));
    else if (action === 'escape') await userEvent.keyboard('{Escape}{Escape}');
    else if (action === 'traffic') {
      await lab.startLoad({ perSecond: 10, keys: 4, prefix: 'user', durationMs: 3000, via: running });
      known.hasHadTraffic = true;
    } else if (action === 'join') {
      await lab.addNode();
      await lab.whenIdle();
      continue; // the large ring has the stage until the next request
    }
    if (!STILL_ACTIONS.includes(action)) await lab.runFor(action === 'wait' ? 9000 : 500);
    useUiStore.setState({ keptFigure: FIGURES[step % FIGURES.length] });

    // The parts of the screen may lag behind the cluster, but never behind each other.
    const moments = action === 'rewind' ? [1, 2, 3].map(() => ({ at: labTime(random.integer(0, lab.now())) })) : [];
    for (const position of [...moments, 'live' as const]) {
      moveTo(lab, position);
      await frames(2);
      expect(subjectProblems(), `seed ${seed}: ${log}`).toEqual([]);
    }
    await expect.poll(() => problemsOf(lab, known), { message: `seed ${seed}: ${log}`, interval: 30 }).toEqual([]);
    // The first request ends the welcome, which makes the picture larger.
    if (step >= opening.length && (hasRequest || action === 'wait' || STILL_ACTIONS.includes(action)))
      await expect.poll(() => movesSince(before), { message: `seed ${seed}: ${log}`, interval: 30 }).toEqual([]);
    if (canSlice) expect(placesNow().nodes, `seed ${seed}: ${log}`).toEqual(before.nodes);
    expect(subjectProblems(), `seed ${seed}: ${log}`).toEqual([]);
  }
  if (config?.nodes === undefined && window === LAPTOP)
    expect(await slideProblems(), `seed ${seed}: ${log}`).toEqual([]);
}

it.each([
  [1, {}, LAPTOP],
  [2, { consistency: 'cp' }, LAPTOP],
  [4, { nodes: 8 }, WINDOWS[2]],
  [6, { nodes: 16 }, WINDOWS[3]],
] as const)(
  'the Overview has one key, agrees with the nodes and stays still, in random run %i with %j at %j',
  playRandomRun,
);

it.for([4, 5, 6, 7, 8, 9])('so it does in random run %i', { tags: 'nightly' }, (seed) =>
  playRandomRun(seed, {}, LAPTOP),
);

it.for([3, 5, 8, 12, 16, 64].flatMap((nodes) => WINDOWS.map((window) => [nodes, window] as const)))(
  'so it does with %i nodes at %j',
  { tags: 'nightly' },
  ([nodes, window]) => playRandomRun(nodes + window[0], { nodes }, window),
);
