// @module-tag long
// Makes two replicas differ and repairs them, with the controls of the whole page.

import { expect, it } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import type { ObservableLab, PlainValue } from '#simulator/lab/api/lab-api.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import type { ConfigInput } from '../../context/page-context';
import { setKey } from '../../state/selected-key';
import { useUiStore } from '../../state/ui-store';
import { button, expectText, press, showView } from '../../testing/controls';
import { createLab, type MountOptions, narration, screenshot, textProblems } from '../../testing/mount';
import { mountCluster, mountLaboratory } from '../../testing/mount-page';

const BLACKBOARD = { nodes: 3, merkleBuckets: 4, hintedHandoff: false };
const FRUIT = 'apple banana cherry date elder fig grape kiwi lemon mango olive peach'.split(' ');

const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(`[data-view=merkle] ${selector}`)];
const textOf = (selector: string) => () => all(selector)[0]?.textContent;
const headline = textOf('[data-headline]');
const panel = textOf('[data-found]');
const caption = () => narration().current?.text;
const problems = () => textProblems(document.querySelector('[data-view=merkle]') ?? undefined);

async function labWithFruit(config: ConfigInput, value: PlainValue = 'v1'): Promise<ObservableLab> {
  const lab = await createLab(config);
  for (const key of FRUIT) await lab.client('phone').put(key, value, { via: 'n1' });
  await lab.runFor(200);
  return lab;
}

async function open(lab: ObservableLab, key: string, options: MountOptions = {}): Promise<void> {
  await mountLaboratory({ lab, ...options, ui: { stage: 'merkle', ...options.ui } });
  setKey(key);
  await expect.poll(() => all(`[data-key="${key}"]`), { timeout: 5000 }).toHaveLength(1);
}

/** Presses Next step until the round has ended, and returns its captions. */
async function descend(onStep?: (step: number) => Promise<void>): Promise<readonly string[]> {
  await expect.element(button('Next step'), { timeout: 5000 }).toBeVisible();
  const captions = [caption() ?? ''];
  while (button('Next step').query() !== null) {
    await onStep?.(captions.length);
    await button('Next step').click();
    await expect.poll(caption).not.toBe(captions.at(-1));
    captions.push(caption() ?? '');
  }
  return captions;
}

it.each([
  ['three nodes and four buckets', BLACKBOARD, 2],
  ['the default cluster', {}, 6],
])('the user’s own key differs, and is repaired level by level, on %s', async (name, config, depth) => {
  const lab = await labWithFruit(config);
  await open(lab, 'olive');
  await screenshot(`merkle ${name} 0`);

  const target = button(/^Cut off n\d$/)
    .element()
    .textContent.slice(-2);
  const other = preferenceListOf(lab.config, 'olive')
    .toSorted()
    .find((node) => node !== target);
  useUiStore.getState().select({ selectedNode: other });
  await button(`Cut off ${target}`).click();
  await expect.element(page.getByLabelText('Value', { exact: true })).toHaveFocus();
  await expect.poll(headline).toContain(target);
  await userEvent.fill(page.getByLabelText('Value', { exact: true }), 'v2');
  await screenshot(`merkle ${name} 1`);
  await button('Put').click();
  await lab.runFor(1000);
  await expect.poll(panel).toMatch(/^olive: n\d is stale.*the clocks decide/);
  expect([...lab.view('versions').keys()].sort()).toEqual(FRUIT);
  await screenshot(`merkle ${name} 2`);

  await lab.pause();
  const pressedAt = lab.now();
  await button('Repair now').click();
  const captions = await descend((step) => screenshot(`merkle ${name} 3-${step}`));
  expect(lab.commandLog().slice(-2)).toMatchObject([
    { at: pressedAt, command: { kind: 'Heal' } },
    { at: pressedAt, command: { kind: 'Repair' } },
  ]);
  expect(captions.flatMap((text) => /^Level (\d)/.exec(text)?.[1] ?? []).join('')).toBe('123456'.slice(0, depth));
  expect(captions.at(-1)).toContain(`made 1 repair by comparing ${1 + 2 * depth} hashes`);

  await expect.poll(headline).toMatch(/^The roots match/);
  await expect.element(page.getByText(/^Sent: \d+ hashes of the tree, .* only the key olive\./)).toBeVisible();
  expect(panel()).toMatch(/is repaired.*had v1/);
  await screenshot(`merkle ${name} 4`);
  expect(problems()).toEqual([]);

  await page.getByRole('checkbox', { name: 'Details' }).click();
  await expect.element(page.getByText('A tree pays off only with more data')).toBeVisible();
  await screenshot(`merkle ${name} 5`);
  await button('Heal the other links').click();
  await expect.poll(() => lab.view('links').cut.size).toBe(0);
});

it('marks a tombstone, draws the empty halves of a tree of one key, and offers Blackboard', async () => {
  const lab = await createLab({ tokensPerNode: 3 });
  for (const key of ['pet', 'city', 'fruit', 'user:bo']) await lab.client('phone').put(key, 'v1');
  await lab.client('phone').delete('pet');
  await lab.runFor(200);
  await open(lab, 'pet', { window: [1366, 650] });

  await expect.poll(textOf('[data-key=pet]')).toMatch(/^pet tombstone/);
  expect(all('[data-stub]').map(({ textContent }) => textContent)).toEqual(['empty', '4 empty', 'empty']);
  await screenshot('merkle one key');
  expect(problems()).toEqual([]);

  await button('One tree: Blackboard…').click();
  const dialog = page.getByRole('dialog');
  await expect.element(dialog, { timeout: 20_000 }).toBeVisible();
  expect(dialog.element().textContent).toContain('Three nodes hold every key');
  expect(dialog.getByLabelText('Nodes', { exact: true }).element()).toHaveDisplayValue('3');
  await screenshot('merkle blackboard');
});

it('credits a hint that arrives during a round, and draws no arrow', async () => {
  const lab = await labWithFruit({ antiEntropy: false });
  const [first = '', , last = ''] = preferenceListOf(lab.config, 'kiwi').toSorted();
  await lab.kill(last);
  await lab.client('phone').put('kiwi', 'v2', { via: first });
  await lab.runFor(1000);
  const [hint] = lab.view('hints').held.values();
  await lab.pauseNode(hint?.holder ?? '');
  await lab.start(last);
  await lab.runFor(3000);

  // Slow replies keep the round descending until the hint has arrived.
  await lab.setLink(last, first, { latency: [80, 80] });
  await lab.resumeNode(hint?.holder ?? '');
  const sent = lab.events({ kind: 'HintSent' }).length;
  await lab.setLink(hint?.holder ?? '', last, { latency: [700, 700] });
  while (lab.events({ kind: 'HintSent' }).length === sent) await lab.runFor(10);
  await open(lab, 'kiwi');
  await expect.poll(panel).toMatch(/is stale/);
  await lab.pause();
  await button('Repair now').click();
  await descend();

  await expect.poll(caption).toMatch(`${hint?.holder}’s hint reached ${last} first`);
  await expect.poll(panel).toMatch(`${hint?.holder}’s hint reached ${last} first`);
  expect(all('[data-head]')).toEqual([]);
});

it('stays on the key’s range under traffic, and narrates a requested repair', async () => {
  const lab = await labWithFruit({});
  await lab.partition([['n5']]);
  await lab.startLoad({ perSecond: 50, keys: 200 });
  await lab.runFor(3000);
  await lab.pause();
  await open(lab, 'kiwi');
  await expect
    .element(page.getByLabelText('Range'))
    .toHaveValue(preferenceListOf(lab.config, 'kiwi').toSorted().join());
  await screenshot('merkle under traffic');
  expect(problems()).toEqual([]);

  await button('Repair now').click();
  await expect.poll(caption, { timeout: 5000 }).toMatch('compare Merkle root hashes');
});

const SEAT = { status: 'free', holder: 'nobody', price: 80 };

it.each([
  [1366, 650, 'dark'],
  [1920, 950, 'light'],
  [390, 700, 'light'],
  [844, 340, 'dark'],
] as const)('concurrent JSON values among 1,000 keys are legible at %i×%i', async (width, height, theme) => {
  const lab = await labWithFruit({ nodes: 3, hintedHandoff: false, merkleBuckets: width < 1000 ? 4 : 64 }, SEAT);
  if (width > 1000) await Promise.all(Array.from({ length: 1000 }, (_, i) => lab.put(`product:${i}`, i)));
  await lab.client('laptop').get('kiwi');
  await lab.partition([['n3']]);
  await lab.client('phone').put('kiwi', { ...SEAT, status: 'sold', holder: 'ana' }, { via: 'n1' });
  await lab.client('laptop').put('kiwi', { ...SEAT, holder: 'ben' }, { via: 'n3', w: 1 });
  await lab.runFor(500);
  await open(lab, 'kiwi', { window: [width, height], ui: { theme } });

  await expect.poll(panel).toMatch(/^kiwi: concurrent.*both versions are kept/);
  await screenshot(`merkle at ${width}`);
  const sizes = all('[data-found] button [translate=no]').map((value) => getComputedStyle(value).fontSize);
  expect(sizes).toEqual([sizes[0], sizes[0]]);
  expect(problems()).toEqual([]);
});

it('keeps a chosen range when a move through the story changes the key', async () => {
  await open(await labWithFruit({}), 'kiwi');
  const picker = page.getByLabelText('Range');
  const { options, value } = picker.element() as HTMLSelectElement;
  const other = [...options].find((option) => option.value !== value)?.value ?? '';
  await userEvent.selectOptions(picker, other);

  await button('Back').click();
  setKey('apple', 'move');
  await expect.poll(() => useUiStore.getState().merkle?.range).toBe(other);
  await expect.element(picker).toHaveValue(other);
});

it('works by keyboard with 1,024 buckets, even with anti-entropy off', async () => {
  const lab = await mountCluster({ nodes: 3, merkleBuckets: 1024, antiEntropy: false });
  const item = (name: RegExp) => page.getByRole('treeitem', { name });
  await Promise.all(Array.from({ length: 200 }, (_, i) => lab.put(`key ${i}`, i)));
  await lab.partition([['n3']]);
  await Promise.all(Array.from({ length: 30 }, (_, i) => lab.put('cart', i, { via: 'n1' })));

  await showView('Merkle');
  await expect.poll(headline).toBe('n1 and n3 differ in 1 of 201 keys');
  await expectText(page.getByCss('[data-view=merkle]'), 'Anti-entropy is off in this cluster');
  await expect.poll(textOf('[data-found=cart]')).toMatch(/n3 is stale \(no value\).*30 siblings/);

  await press(item(/^root/), '{ArrowRight}');
  await expect.element(item(/^buckets 0 to 511/)).toHaveFocus();
  await press(item(/keys skipped/).first(), '{Enter}');
  await expect.element(page.getByCss('[data-view=merkle] [data-key^="key "]').first()).toBeVisible();

  await page.viewport(390, 844);
  await expect.element(item(/^bucket \d+: differs/)).toBeVisible();
});
