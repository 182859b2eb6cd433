// @module-tag long
// The views Gossip, Storage, Traffic and Versions.

import axe from 'axe-core';
import { assert, describe, expect, it, onTestFinished, vi } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { nodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { ConfigInput } from '../context/page-context';
import type { DiagramPart } from '../guidance/parts';
import { MainDiagram, useScreen } from '../screen/use-screen';
import { useIsImporting } from '../state/importing';
import { useUiStore } from '../state/ui-store';
import { Narrator } from '../story/narrator';
import { createLab, mount, textProblems } from '../testing/mount';
import { mountLaboratory } from '../testing/mount-page';
import { GossipFigure } from './gossip/gossip-figure';
import { GossipRow } from './gossip/gossip-row';
import { StageView } from './stage-view';
import { compactionsOf } from './storage/compaction-loader';
import { StorageView } from './storage/storage-view';

// The row, the figure and the full view of gossip, with friendly and with ugly data.
describe('Gossip', () => {
  const ROOMS = [
    { width: 376, height: 410 },
    { width: 450, height: 340 },
    { width: 390, height: 170 },
    { width: 700, height: 190 },
  ];

  const all = (selector: string, within: ParentNode = document) => [...within.querySelectorAll(selector)];
  const finding = () => document.querySelector('[data-finding]')?.textContent;
  const description = () => document.querySelector('figure [role=img]')?.ariaLabel;
  const tableOf = (node: string) =>
    all(`#room-376 [data-heard-by=${node}] [data-tone]`).map((cell) => cell.textContent);
  const names = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, i) => `n${from + i}`);

  async function started(config: ConfigInput = {}): Promise<ObservableLab> {
    const lab = await createLab({ antiEntropy: false, ...config });
    await lab.runFor(2000);
    return lab;
  }

  /** Mounts the row, and the figure in every room. */
  async function mountAll(lab: ObservableLab, isGuided = false): Promise<void> {
    const strip = (
      <div className="flex h-full flex-col flex-wrap content-start bg-panel">
        <div className="grid text-sm" style={{ width: 376, padding: '4px 12px', gridTemplateColumns: '56px 1fr' }}>
          {!isGuided && <GossipRow />}
        </div>
        {ROOMS.map((room) => (
          <div key={room.width} id={`room-${room.width}`} className="border border-line" style={room}>
            <GossipFigure />
          </div>
        ))}
      </div>
    );
    await mount(<MainDiagram value={isGuided}>{strip}</MainDiagram>, { lab, window: [1530, 460] });
  }

  function expectAllToFit(): void {
    expect(textProblems()).toEqual([]);
    const overflowing = all('figure [role=img], [data-finding]').filter(
      (box) => box.scrollWidth > box.clientWidth + 1 || box.scrollHeight > box.clientHeight + 2,
    );
    expect(overflowing.map((box) => box.closest('[id]')?.id)).toEqual([]);
  }

  describe('the row and the figure', () => {
    it('follow a partition, a crash inside it and the heal', async () => {
      const lab = await started();
      await mountAll(lab);
      expect(finding()).toBe('All nodes consider each other up');

      await lab.partition([['n1', 'n2']]);
      await lab.runFor(3000);
      await expect.poll(finding).toBe('No node has noticed the partition yet');
      await expect.poll(() => all('#room-376 [data-part=silence]').length).toBe(12);

      await lab.runFor(25_000);
      await expect.poll(finding).toBe('Each side has marked the other down');
      await expect.poll(() => tableOf('n1').join()).toMatch(/^\d\d,\d\d(,✕.[12]){3}$/);
      expect(description()).toContain('n3 has marked n1, n2 down.');
      expectAllToFit();

      await lab.kill('n4');
      await expect.poll(finding).toBe('n4 is down; its side has not noticed');
      expect(all('figure')[0]).toMatchTextContent('its side has not noticed');
      expectAllToFit();

      await lab.heal();
      await lab.runFor(25_000);
      await expect.poll(finding).toBe('n4 is marked down by 4 nodes');
    });

    it('name the first verdict while other nodes are only suspected', async () => {
      const lab = await started();
      await lab.partition([['n1', 'n2']]);
      while (lab.events({ kind: 'NodeDeclaredDown' }).length === 0) await lab.runFor(10);
      await mountAll(lab);

      await expect.poll(finding).toMatch(/^n\d is marked down; \d suspected$/);
      expectAllToFit();
    });

    const LONG_NAMES = ['frankfurt-rack-1', 'frankfurt-rack-2', 'singapore-rack-1', 'singapore-rack-2'];

    it.each<[string, ConfigInput, string[][], string]>([
      ['3 nodes', { nodes: 3 }, [['n2']], 'n2 is running, but marked down'],
      ['n1 and n4 against the rest', { consistency: 'cp' }, [['n1', 'n4']], 'Each side has marked the other down'],
      [
        '8 nodes on three sides',
        { nodes: 8 },
        [
          ['n1', 'n4', 'n7'],
          ['n2', 'n8'],
        ],
        'Each side has marked the others down',
      ],
      ['a node alone on a third side', {}, [['n1', 'n2'], ['n3']], 'Nodes on several sides are marked down'],
      ['four-digit counters', { gossipIntervalMs: 25 }, [['n1', 'n2']], 'Each side has marked the other down'],
      [
        'long names',
        { nodes: LONG_NAMES.map((id) => ({ id })) },
        [LONG_NAMES.slice(2)],
        'Each side has marked the other down',
      ],
      ['16 nodes', { nodes: 16 }, [names(3, 8)], 'Each side has marked the other down'],
      ['64 nodes', { nodes: 64 }, [names(1, 20), names(21, 40)], 'Each side has marked the others down'],
    ])('fit with %s', async (_, config, sides, expected) => {
      const lab = await started(config);
      await lab.partition(sides);
      await lab.runFor(5000);
      await mountAll(lab);
      expectAllToFit();

      await lab.runFor(25_000);
      await expect.poll(finding).toBe(expected);
      expectAllToFit();
    });

    it('summarise 1,000 nodes, and say what the row cannot tell', async () => {
      const lab = await createLab({ nodes: 1000, antiEntropy: false, suspectAfterMs: 3000 });
      await lab.kill('n700');
      await mountAll(lab);
      expect(finding()).toBe('Too many nodes to check every table');
      expect(description()).toMatch(/^n700 crashed .* no node has marked it down/);
      expectAllToFit();

      const informed = () =>
        lab.events({ kind: 'VerdictLearned' }).length + lab.events({ kind: 'NodeDeclaredDown' }).length;
      while (informed() < 100) await lab.runFor(500);
      await expect.poll(description).toContain(`${informed()} of 999 running nodes know that n700 is down`);
      expect(finding()).toBe('At least n700 is marked down');
      expectAllToFit();
    });

    it.each<DiagramPart>(['down', 'of:n3', 'node:n3', 'matrix'])(
      'neither show nor speak of a verdict if a lesson hides %s',
      async (part) => {
        const lab = await started();
        await lab.kill('n3');
        await lab.runFor(10_000);
        await mountAll(lab, true);
        const verdicts = () => document.getElementById('root')?.innerHTML.match(/marked|✕/);
        expect(verdicts()).not.toBeNull();

        useScreen.setState({ hidden: [part] });
        await expect.poll(verdicts).toBeNull();
      },
    );
  });

  describe('the full view', () => {
    const picture = page.getByRole('group', { name: /^Heartbeat tables/ });
    const card = (node: string) => all(`[data-node=${node}]`)[0] as HTMLElement;
    const mountView = (lab: ObservableLab) => mount(<StageView stage="gossip" />, { lab, size: [1110, 525] });

    it('cuts the links that a drag crosses, selects no text, and heals a link with a click', async () => {
      const lab = await mountView(await started());
      const frame = picture.element().getBoundingClientRect();
      const [left, right] = ['n1', 'n2'].map((node) => card(node).getBoundingClientRect()) as [DOMRect, DOMRect];
      const x = (left.right + right.left) / 2 - frame.x;
      const y = left.y + left.height / 2 - frame.y;

      await userEvent.dragAndDrop(picture, picture, {
        sourcePosition: { x, y: y - 30 },
        targetPosition: { x, y: y + 20 },
      });
      await expect.poll(() => [...lab.view('links').cut.keys()].sort()).toEqual(['n1>n2', 'n2>n1']);
      expect(getSelection()?.toString()).toBe('');

      await expect.poll(() => all('[data-cut]')).toHaveLength(1);
      await picture.click({ position: { x, y } });
      await expect.poll(() => lab.view('links').cut.size).toBe(0);
    });

    it('fits the headline with two causes on a phone', async () => {
      const lab = await started();
      await lab.partition([['n1', 'n2']]);
      await lab.runFor(25_000);
      await lab.kill('n4');
      await mountLaboratory({ lab, window: [390, 700], ui: { stage: 'gossip' } });

      const headline = page.getByRole('heading', { name: /because of the partition; n3 and n5 do not/ });
      await expect.element(headline).toBeVisible();
      expect(textProblems(headline.element())).toEqual([]);
    });

    it.each(['left', 'right'] as const)('opens a node’s menu with the %s button', async (button) => {
      const lab = await mountView(await started());
      await userEvent.click(card('n3'), { button, position: { x: 25, y: 18 } });
      await page.getByRole('menuitem', { name: 'Crash n3' }).click();

      await expect.poll(() => lab.events({ kind: 'NodeKilled' })).toMatchObject([{ subject: 'n3' }]);
    });

    it.each(['n1 n2', 'n1 n4', 'n2 n3', 'n4 n5', 'n3'])(
      'keeps left and right as the network has them, with %s cut off',
      async (text) => {
        const lab = await started();
        const side = text.split(' ');
        await lab.partition([side]);
        const xOf = (node: string) => card(node).getBoundingClientRect().x;
        const pairs = names(1, 5).flatMap((a) => names(1, 5).map((b) => ({ a, b })));
        const onOneSide = pairs.filter(({ a, b }) => side.includes(a) === side.includes(b));

        await mount(<StageView stage="ring" />, { lab, size: [734, 525] });
        const leftToRight = onOneSide.filter(({ a, b }) => xOf(a) + 20 < xOf(b));
        expect(leftToRight).not.toEqual([]);

        await mountView(lab);
        expect(leftToRight.filter(({ a, b }) => xOf(a) > xOf(b))).toEqual([]);
      },
    );
  });
});

describe('Storage', () => {
  const ONE_NODE = { nodes: 1, n: 1, r: 1, w: 1, memtableBytes: 8192 };
  const node = nodeId('n1');

  it('a Bloom filter that rules a key out names a bit that is 0', async () => {
    const lab = await createLab(ONE_NODE);
    for (const key of ['fill1', 'fill2', 'fill3']) await lab.put(key, 'pen');
    await lab.flush(node);

    // The first bit that a read tests is often the 0. The test needs a read that has passed a 1.
    const verdict = page.getByText(/^Bit \d+ is 0$/);
    let mostProbes = 0;
    for (let i = 0; i < 20 && mostProbes < 2; i++) {
      const key = `fill1-${i}`;
      await lab.get(key);
      await mount(<StorageView />, { lab, ui: { stage: 'storage', selectedKey: key, showsDetails: true } });
      await expect.element(verdict).toBeVisible();

      const { textContent, title } = verdict.element() as HTMLElement;
      const bits = document.querySelector('[data-bits]')?.getAttribute('data-bits');
      expect(bits?.[Number(textContent.match(/\d+/))]).toBe('0');
      mostProbes = Math.max(mostProbes, title.split(',').length);
    }
    expect(mostProbes).toBeGreaterThan(1);
  });

  it('each step of a compaction is about the key that its caption names', async () => {
    const lab = await createLab(ONE_NODE);
    for (let i = 0; i < 200 && lab.view('storage').get(node)?.lastMerge === undefined; i++)
      await lab.client('phone').put(`cart:${i % 12}`, `item ${i}`.padEnd(1000));
    await lab.runFor(1000);

    const loader = compactionsOf(lab);
    const narrator = new Narrator(lab.trace, { compactions: loader });
    const captions = () => narrator.narrate({ open: { stage: 'storage', node } }).beats;
    captions(); // starts to load the compaction's keys
    await loader.loaded;

    const steps = captions().filter(({ kind }) => kind === 'key-merged');
    expect(steps.length).toBeGreaterThan(1);
    for (const { key, text } of steps) expect(text).toContain(`“${key}”`);
  });
});

describe('Traffic', () => {
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();

  /** Returns texts, because the report of a failure cuts objects short. */
  async function violations() {
    const results = await axe.run('[data-stage=traffic]', { resultTypes: ['violations'] });
    return results.violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html}`));
  }

  it('the rate and the workload change running traffic, and untraced requests are aggregated', async () => {
    const lab = await mountLaboratory({
      lab: await createLab({ serviceRate: 50 }),
      window: [1440, 900],
      ui: { stage: 'traffic' },
    });
    const sending = () =>
      [...lab.view('loads').all.values()].flatMap(({ plan, stoppedAt }) => (stoppedAt === undefined ? plan : []));
    const view = document.querySelector<HTMLElement>('[data-stage=traffic]');

    await press('Start traffic');
    await expect
      .element(page.getByRole('region', { name: 'How busy each node is' }))
      .toMatchTextContent(/n5[1-9]\d* %/);
    await userEvent.type(page.getByRole('slider', { name: 'Operations per second' }), '{ArrowRight}');
    await expect.poll(sending).toMatchObject([{ perSecond: 16, keys: 40 }]);

    await press('Workload');
    const keys = page.getByLabelText('Keys', { exact: true });
    await keys.fill('0');
    await press('Apply');
    await expect.element(keys).toHaveFocus();
    await keys.fill('7');
    await page.getByLabelText('Tracing').selectOptions('metrics only');
    await press('Apply');
    await expect.poll(sending).toMatchObject([{ perSecond: 16, keys: 7, trace: 'counts' }]);
    await expect.element(view).toMatchTextContent(/not checked for stale reads.*Bars aggregate/);
    expect(page.getByRole('cell').last()).toMatchTextContent('not measured'); // the keys whose replicas differ

    await press('Stop traffic');
    await expect.poll(sending).toEqual([]);
    expect(view).not.toMatchTextContent('coordinated omission');

    await lab.load({ clients: 1, durationMs: 200 });
    await expect.element(view).toMatchTextContent('coordinated omission');
    expect(await violations()).toEqual([]);
  });

  it('names a narrow period by the short text that it shows', async () => {
    const lab = await createLab();
    await lab.startLoad({ perSecond: 12, durationMs: 10_000 });
    await lab.runFor(10_000);
    await lab.startLoad({ perSecond: 16, durationMs: 1300 });
    await lab.runFor(1300);
    await lab.startLoad({ perSecond: 20, untilStopped: true });
    await lab.runFor(1000);
    await mountLaboratory({ lab, window: [1440, 900], ui: { stage: 'traffic' } });

    await expect.element(page.getByTitle('16 per second')).toHaveAccessibleName(/^16\/s/);
    expect(await violations()).toEqual([]);
  });

  it('marks the detection of a new fault, but not of a partition that was detected before the traffic', async () => {
    const lab = await createLab();
    await lab.runFor(2000);
    await lab.partition([
      ['n1', 'n2'],
      ['n3', 'n4', 'n5'],
    ]);
    await lab.runFor(8000);
    await lab.startLoad({ perSecond: 1, untilStopped: true });
    await lab.runFor(15_000);
    // The small side marks its last peer down much later than the others (rule 23).
    expect(lab.view('traffic').periods).toMatchObject([{ markedDown: { node: 'n4' } }]);

    const fillText = vi.spyOn(CanvasRenderingContext2D.prototype, 'fillText');
    onTestFinished(() => fillText.mockRestore());
    const labels = () => fillText.mock.calls.map(([text]) => text);
    await mountLaboratory({ lab, window: [1440, 900], ui: { stage: 'traffic' } });
    await expect.poll(labels).toContain('100 ms');
    expect(labels()).not.toContain('detected');

    await lab.kill('n5');
    await lab.runFor(12_000);
    await expect.poll(labels).toContain('detected');
  });

  it('counts the hints of a partition’s last moment among its most hints, also after the repair', async () => {
    const lab = await createLab();
    await lab.runFor(1000);
    await lab.partition([['n1', 'n3']]);
    await lab.startLoad({ perSecond: 40, keys: 40, reads: 0, untilStopped: true });
    await lab.runFor(2200);
    const sample = lab.view('traffic').backlog;
    const hints = [...lab.view('nodes').values()].reduce((sum, { hintsHeld }) => sum + hintsHeld, 0);
    expect(hints).toBeGreaterThan(sample.hints);
    expect(sample.differing).toBeGreaterThan(0);

    await lab.heal();
    await lab.runFor(3000);
    await mountLaboratory({ lab, window: [1440, 900], ui: { stage: 'traffic' } });

    const cells = page.getByRole('row', { name: /^partition/ }).getByRole('cell');
    const figures = () => cells.elements().map(({ textContent }) => Number(textContent));
    await expect.poll(figures).not.toHaveLength(0);
    expect(figures().slice(-2)).toEqual([hints, sample.differing]);
  });

  it('the table counts a write of unknown outcome once, and not also as failed', async () => {
    const lab = await createLab({ nodes: 3, w: 3 });
    await lab.partition([['n1']]);
    await lab.load({ perSecond: 20, reads: 0, durationMs: 500 });
    await lab.runFor(3000);
    const [period] = lab.view('traffic').periods;
    assert(period);
    const { failed, unknown } = period.counts;
    expect(unknown).toBeGreaterThan(0);
    await mountLaboratory({ lab, window: [1440, 900], ui: { stage: 'traffic' } });

    const cells = page.getByRole('row', { name: /^partition/ }).getByRole('cell');
    await expect.poll(() => cells.elements()).not.toHaveLength(0);
    const figures = cells.elements().map(({ textContent }) => Number(textContent));
    expect(figures.slice(2, 4)).toEqual([failed - unknown, unknown]);
  });
});

it('Versions has current rows for its replicas if it is drawn between two refreshes', async () => {
  const lab = await createLab({ nodes: 3, w: 3 });
  await lab.put('cart', 'pen');
  await mount(<StageView stage="versions" />, { lab, ui: { selectedKey: 'cart', showsDetails: true } });
  const rows = page.getByRole('list', { name: 'Replicas', exact: true });
  await expect.element(rows.getByText(/Stored D1/)).toBeVisible();

  useIsImporting.setState(true); // holds the refreshes, while the live view changes in place
  const { request } = await lab.put('cart', 'ink');
  lab.trace.latest();
  useUiStore.setState({ selectedRequest: request });
  await expect.element(page.getByText('ink', { exact: true }).first()).toBeVisible();
  useIsImporting.setState(false);

  await expect.poll(() => rows.element().textContent).toContain('D2');
});
