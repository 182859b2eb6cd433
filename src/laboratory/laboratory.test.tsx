// @module-tag long
// The controls and dialogs of the laboratory.

import { assert, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type Locator, page, userEvent } from 'vitest/browser';
import { labTime, nodeId } from '#base/ids.ts';
import { STAGES, type Stage } from '#base/view-names.ts';
import { type Comparison, validateComparison } from '#simulator/analysis/comparison/comparison.ts';
import { summarise } from '#simulator/analysis/comparison/report.ts';
import { OutcomeTable } from './compare/outcome-table';
import { ShareComparisonDialog } from './compare/share-comparison-dialog';
import { useResults } from './compare/use-results';
import { ClockAndDiskDialog } from './faults/clock-and-disk-dialog';
import { elementsToSvg, outerHeadline, pictureParts, toSvgBlob } from './image-export/element-to-svg';
import { RemoveNodeDialog } from './membership/remove-node-dialog';
import { PlacementDialog } from './placement/placement-dialog';
import { playHistory } from './playback/replay';
import { NewClusterDialog } from './settings/new-cluster-dialog';
import { RecordingLength } from './sharing/recording-text';
import { changeForm } from './state/clients';
import { setKey } from './state/selected-key';
import { useUiStore } from './state/ui-store';
import { button } from './testing/controls';
import { createLab, mount, narration, screenshot } from './testing/mount';
import { mountLaboratory } from './testing/mount-page';
import { StageView } from './views/stage-view';
import { compactionsOf } from './views/storage/compaction-loader';
import { VersionsView } from './views/versions/versions-view';

// What the laboratory's controls pass on to the lab and to the views.
describe('the controls', () => {
  const KEY = 'cart:alice';

  it.each([
    [true, ['pen']],
    [false, []],
  ])('Delete with the blind option %s leaves %j', async (blind, left) => {
    const lab = await createLab({ nodes: 3 });
    await lab.client('phone').put(KEY, 'pen');
    await mountLaboratory({ lab, ui: { selectedKey: KEY } });
    changeForm('phone', (form) => ({ ...form, blind }));

    await button('Delete').click();
    await expect.poll(() => [...lab.view('requests').recent.values()][1]?.outcome).toBe('ok');
    expect((await lab.get(KEY)).siblings).toEqual(left);
  });

  it('the Clock and disk dialog gives each number to its own setting', async () => {
    const node = nodeId('n2');
    const lab = await mount(<ClockAndDiskDialog node={node} onClose={() => undefined} />);
    const numbers = {
      'Offset from lab time (ms)': '2000',
      'Drift (ppm)': '50',
      'Latency from (ms)': '3',
      'to (ms)': '9',
    };
    for (const [label, typed] of Object.entries(numbers)) await page.getByLabelText(label, { exact: true }).fill(typed);
    await button('Set the clock').click();
    await button('Set the disk latency').click();

    await expect
      .poll(() => lab.view('nodes').get(node))
      .toMatchObject({ clock: { offsetMs: 2000, driftPpm: 50 }, disk: { minMs: 3, maxMs: 9 } });
  });

  it('choosing a pair in the Merkle view keeps the chosen range', async () => {
    const lab = await createLab();
    for (let i = 0; i < 30; i++) await lab.put(`key${i}`, i);
    await lab.runFor(500);
    await mountLaboratory({ lab, ui: { stage: 'merkle' } });
    const picker = (name: string) => page.getByRole('combobox', { name });
    const select = (name: string) => picker(name).element() as HTMLSelectElement;
    await expect.element(picker('Range')).toBeVisible();

    const first = select('Range').value;
    const nodesOf = ({ text }: HTMLOptionElement) => text.match(/n\d/g) ?? [];
    const range = [...select('Range').options].findLast(({ value }) => value !== first) ?? expect.unreachable();
    const [a, b, c] = nodesOf(range);
    await picker('Range').selectOptions(range.value);
    await expect.poll(() => select('Range').value).toBe(range.value);

    for (const pair of [`${a},${b}`, `${a},${c}`, `${b},${c}`]) {
      await picker('Pair').selectOptions(pair);
      await expect.poll(() => select('Pair').value).toBe(pair);
      expect(select('Range').value).toBe(range.value);
    }
  });

  it('a stretch of history plays to its end, and not on into the present', async () => {
    const lab = await createLab({ nodes: 3 });
    await lab.runFor(3000);
    await mount(null, { lab });
    const [from, to] = [labTime(1_000_000), labTime(1_600_000)];
    playHistory(from, { from, to, tempo: { after: (us, seconds) => us + seconds * 1e6 } });

    await expect.poll(() => useUiStore.getState().viewPosition).toEqual({ at: to });
  });

  it('the Remove dialog allows a removal that leaves N nodes, but not fewer', async () => {
    const dialog = <RemoveNodeDialog node={nodeId('n2')} onClose={() => undefined} />;
    await mount(dialog, { lab: await createLab({ nodes: 4, n: 3 }) });
    await expect.element(button('Remove n2')).toBeVisible();
    expect(button('Remove n2')).toBeEnabled();

    await mount(dialog, { lab: await createLab({ nodes: 3, n: 3 }) });
    await expect.element(page.getByText('That would leave 2 nodes for N=3 replicas.')).toBeVisible();
    expect(button('Remove n2')).toBeDisabled();
  });

  it('a node’s button in the placement comparison has the colour of its bar and its ranges after another node is removed', async () => {
    await mount(<PlacementDialog onClose={() => undefined} />);
    await button('n1').click();
    await page.getByRole('menuitem', { name: 'Remove n1' }).click();
    await expect.element(button('n3')).toBeVisible();
    expect(button('n1').query()).toBeNull();

    const colourIn = (parent: Locator) =>
      getComputedStyle(parent.element().querySelector('[style*=background]') ?? expect.unreachable()).backgroundColor;
    const bar = page.getByRole('listitem').filter({ hasText: 'n3' }).first();
    expect(colourIn(button('n3'))).toBe(colourIn(bar));

    const ranges = [...document.querySelectorAll('[data-band=n3] > :first-child')];
    expect(new Set(ranges.map((range) => getComputedStyle(range).fill))).toEqual(new Set([colourIn(bar)]));
  });

  it.each([
    [65, 'Workers'],
    [5, 'Simulation'],
  ])('after a Simulation of %i nodes, a small new cluster has the executor %s', async (nodes, executor) => {
    await mount(<NewClusterDialog onClose={() => undefined} />, { lab: await createLab({ nodes }) });
    await button('Blackboard').click();
    await page.getByText('More settings').click();

    await expect.element(page.getByRole('radio', { name: executor })).toBeChecked();
  });

  it('a new cluster has three tokens a node, or 16 if it is large or has regions, until the user sets a number', async () => {
    await mount(<NewClusterDialog onClose={() => undefined} />);
    await page.getByText('More settings').click();
    const nodes = page.getByLabelText('Nodes', { exact: true });
    const tokens = page.getByLabelText('Tokens per capacity', { exact: true });
    const expectTokens = (count: string) => expect.element(tokens).toHaveDisplayValue(count);
    await expectTokens('16'); // the present cluster's

    for (const [preset, count] of Object.entries({ Defaults: '3', 'Two regions': '16', Linearizable: '3' })) {
      await button(preset).click();
      await expectTokens(count);
    }
    await nodes.fill('9');
    await expectTokens('16');
    await nodes.fill('8');
    await expectTokens('3');

    await tokens.fill('4');
    await nodes.fill('12');
    await expectTokens('4');
  });

  it('Storage opens on a replica of the key on display', async () => {
    const lab = await mountLaboratory({ lab: await createLab({ tokensPerNode: 3 }) });
    setKey('user:42');
    await lab.client('phone').put('user:42', 'Ada'); // on n3, n5 and n4
    await expect.element(page.getByText('Where user:42 is stored')).toBeVisible();
    await page.getByRole('radio', { name: 'Storage' }).click();
    await expect.element(button('Show n3')).toHaveAttribute('aria-pressed', 'true');
  });

  it('Enter in the key search prefers an exact match to an earlier key that contains it', async () => {
    const lab = await createLab({ nodes: 3 });
    for (const key of ['big-cart', 'cart', 'lamp']) await lab.put(key, 'pen');
    await mount(<VersionsView />, { lab, ui: { selectedKey: 'lamp' } });

    await button('lamp').click();
    await page.getByRole('textbox', { name: 'Find' }).fill('cart');
    await userEvent.keyboard('{Enter}');
    await expect.element(page.getByRole('textbox', { name: 'Find' })).not.toBeInTheDocument();
    expect(page.getByRole('button', { name: /^(big-)?cart$/ })).toMatchTextContent(/^cart$/);
  });

  it('a key press wakes a cluster that rests after five minutes without input', async () => {
    const lab = await mountLaboratory();
    await button('Play').click();

    const now = performance.now.bind(performance);
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + 5 * 60_000);
    onTestFinished(() => clock.mockRestore());
    const notice = page.getByText('The cluster is resting.');
    await expect.element(notice).toBeVisible();

    await userEvent.keyboard('{Shift}');
    expect(notice.query()).toBeNull();
    await expect.poll(() => lab.status().transport).toBe('playing');
  });
});

function Table({ comparison }: { readonly comparison: Comparison }) {
  const results = useResults(comparison);
  return <OutcomeTable summary={summarise(comparison, results.rows)} results={results} />;
}

describe('the outcomes of a comparison', () => {
  /** The designs differ only at the last put, when one replica is down. */
  function comparisonAfterEqualPuts(count: number): Comparison {
    const puts = Array.from({ length: count }, (_, i) => ({ put: [`early${i}`, 'pen'], via: 'n1' }));
    return validateComparison({
      format: 'ringside-comparison',
      version: 2,
      scenario: { config: { nodes: 3 }, steps: [...puts, { kill: 'n3' }, { put: ['late', 'ink'], via: 'n1' }] },
      designs: [
        { name: 'Majority', config: { w: 2 } },
        { name: 'All', config: { w: 3 } },
      ],
    });
  }

  async function showAfterEqualPuts(count: number): Promise<void> {
    await mount(<Table comparison={comparisonAfterEqualPuts(count)} />);
    await expect.poll(() => document.querySelector('[data-differs]')).not.toBeNull();
  }

  const earlyPuts = () => page.getByRole('rowheader', { name: /put.*early/ }).elements();
  const unfold = page.getByRole('button', { name: /earlier lines with equal outcomes/ });

  it('lists every line if the designs differ early', async () => {
    await showAfterEqualPuts(2);
    expect(earlyPuts()).toHaveLength(2);
    expect(unfold.query()).toBeNull();
  });

  it('folds the equal lines before a late difference, until the user asks for them', async () => {
    await showAfterEqualPuts(10);
    expect(earlyPuts()).toHaveLength(5);
    await unfold.click();
    await expect.poll(earlyPuts).toHaveLength(10);
  });

  it('the Share dialog offers the results as CSV only once every design has run', async () => {
    const comparison = comparisonAfterEqualPuts(0);
    const ignore = () => undefined;
    const runs = { rows: [], done: 0, error: undefined, canRetry: false, cancel: ignore, resume: ignore };
    const csv = page.getByRole('button', { name: 'CSV' });

    for (const status of ['running', 'cancelled', 'finished'] as const) {
      await mount(<ShareComparisonDialog comparison={comparison} results={{ ...runs, status }} onClose={ignore} />);
      await expect.element(csv).toBeVisible();
      expect(csv.element().matches(':enabled'), status).toBe(status === 'finished');
    }
  });
});

describe('the text of a recording', () => {
  it('the playing time waits for the captions of a compaction’s keys', async () => {
    const lab = await createLab({ nodes: 1, n: 1, r: 1, w: 1, memtableBytes: 8192 });
    for (const value of ['pen', 'ink']) {
      await lab.client('phone').put('cart', value);
      await lab.flush('n1');
    }
    await lab.compact('n1');
    await lab.speed('auto');
    let startLoading: (() => void) | undefined;
    compactionsOf(lab).loaded = new Promise((resolve) => {
      startLoading = resolve;
    });

    await mount(<RecordingLength />, { lab, isNarrated: true, ui: { stage: 'storage' } });
    await expect.poll(() => narration().beats.map(({ kind }) => kind)).toContain('compaction-merging');
    expect(page.getByText(/^Plays for/).query()).toBeNull();

    startLoading?.();
    await expect.element(page.getByText(/^Plays for/)).toBeVisible();
    expect(narration().beats.map(({ kind }) => kind)).toContain('key-merged');
  });
});

// Compares each view's saved picture with a screenshot of the same moment.
describe('saving a picture', () => {
  const SEAT = 'seat:14C';
  /** Ink that is darker than `STRONG` in one picture needs at least `FAINT` ink within `REACH` px in the other. */
  const STRONG = 150;
  const FAINT = 225;
  const REACH = 3;
  /** A saved picture has other fonts, so its letters only need to be near those of the page. */
  const TEXT_REACH = 24;
  const MAX_STRAY_PIXELS = 8;

  async function showView(stage: Stage): Promise<readonly Element[]> {
    const lab = await createLab();
    await lab.client('phone').put(SEAT, { status: 'free', holder: null, price: 80 }, { w: 3 });
    await lab.client('laptop').get(SEAT);
    if (stage === 'merkle') await lab.wipe('n4');
    else {
      await lab.partition([['n1', 'n2']]);
      await lab.client('laptop').put(SEAT, { status: 'sold', holder: 'ben', price: 95 }, { via: 'n1' });
      await lab.client('phone').put(SEAT, { status: 'sold', holder: 'ana', price: 80 }, { via: 'n4' });
    }
    if (stage === 'traffic') await lab.load({ clients: 2, durationMs: 2000 });
    else await lab.runFor(20_000);

    const view = (
      <div className="paper exporting flex h-full flex-col" style={{ containerType: 'size', background: 'white' }}>
        <style>{'[data-controls], [data-controls] *, [data-enlarges] { visibility: hidden !important }'}</style>
        <StageView stage={stage} />
      </div>
    );
    await mount(view, { lab, window: [1200, 800], ui: { selectedKey: SEAT, theme: 'light', stage } });
    await expect.poll(() => document.querySelector('[data-diagram]')).not.toBeNull();
    await expect.poll(() => document.querySelector('[aria-busy=true]')).toBeNull();
    return pictureParts(document, '[data-diagram]');
  }

  /** Returns the brightness at a point of the window, with the image drawn at `origin`. */
  async function brightnessOf(url: string, origin = new DOMRect()) {
    const image = Object.assign(new Image(), { src: url });
    await image.decode();
    const context = new OffscreenCanvas(innerWidth, innerHeight).getContext('2d');
    assert(context !== null);
    context.fillStyle = 'white';
    context.fillRect(0, 0, innerWidth, innerHeight);
    context.drawImage(image, origin.x, origin.y);

    const { data, width } = context.getImageData(0, 0, innerWidth, innerHeight);
    const channel = (index: number) => data[index] ?? 255;
    return (x: number, y: number) => {
      const index = 4 * (y * width + x);
      return (channel(index) + channel(index + 1) + channel(index + 2)) / 3;
    };
  }

  type Brightness = Awaited<ReturnType<typeof brightnessOf>>;

  function hasInkNear(picture: Brightness, x: number, y: number, across: number): boolean {
    for (let dy = -REACH; dy <= REACH; dy++)
      for (let dx = -across; dx <= across; dx++) if (picture(x + dx, y + dy) < FAINT) return true;
    return false;
  }

  /** The boxes of the saved picture's texts, in the window. */
  function textBoxes(svg: string, { x, y }: DOMRect): readonly DOMRect[] {
    const holder = document.body.appendChild(document.createElement('div'));
    holder.style.cssText = `position: fixed; left: ${x}px; top: ${y}px`;
    holder.innerHTML = svg;
    const boxes = [...holder.querySelectorAll('text')].map((text) => text.getBoundingClientRect());
    holder.remove();
    return boxes;
  }

  /** Lists the points at which only one of the two pictures has ink. */
  async function strayInk([diagram]: readonly Element[]): Promise<readonly string[]> {
    assert(diagram !== undefined);
    const box = diagram.getBoundingClientRect();
    const svg = elementsToSvg([diagram], { keepsSize: true });
    const shown = await brightnessOf(`data:image/png;base64,${await page.screenshot({ save: false })}`);
    const saved = await brightnessOf(URL.createObjectURL(toSvgBlob(svg)), box);
    const texts = textBoxes(svg, box);
    const reachAt = (x: number, y: number) => {
      const text = texts.find(({ left, right, top, bottom, width }) => {
        const margin = TEXT_REACH + width / 6;
        return y >= top && y <= bottom && x >= left - margin && x <= right + margin;
      });
      return text === undefined ? REACH : Math.round(TEXT_REACH + text.width / 6);
    };

    const stray: string[] = [];
    let inked = 0;
    for (let y = Math.ceil(box.top); y < Math.min(box.bottom, innerHeight); y++) {
      for (let x = Math.ceil(box.left); x < box.right; x++) {
        if (Math.min(shown(x, y), saved(x, y)) >= STRONG) continue;
        inked++;
        if (!hasInkNear(saved, x, y, reachAt(x, y))) stray.push(`page ${x},${y}`);
        if (!hasInkNear(shown, x, y, reachAt(x, y))) stray.push(`file ${x},${y}`);
      }
    }
    expect(inked).toBeGreaterThan(1000);
    return stray;
  }

  it.each(STAGES)('the saved picture of %s equals the page', async (stage) => {
    const parts = await showView(stage);
    await screenshot(`saved-${stage}`);
    const stray = await strayInk(parts);
    expect(stray.length, stray.filter((_, i) => i % 20 === 0).join('; ')).toBeLessThanOrEqual(MAX_STRAY_PIXELS);
  });

  it('notices an arrow that only the page turns round', async () => {
    const parts = await showView('merkle');
    const arrow = document.querySelector('[data-head]')?.closest('svg');
    assert(arrow != null);
    arrow.style.rotate = '180deg';

    expect((await strayInk(parts)).length).toBeGreaterThan(MAX_STRAY_PIXELS);
  });

  it('gives Messages the headline that stands above its scrolling picture', async () => {
    const parts = await showView('messages');
    const headline = document.querySelector('[data-headline]')?.textContent;

    expect(elementsToSvg(parts, { headline: outerHeadline(parts) })).toContain(headline?.slice(0, 30));
  });
});
