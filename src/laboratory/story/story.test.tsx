// @module-tag long
// Story, and the answers that Why? gives about it.

import { describe, expect, it } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { labTime } from '#base/ids.ts';
import { STAGES } from '#base/view-names.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { captureRun } from '#simulator/lab/runs/run-file.ts';
import { playbackActions } from '../actions/playback-actions';
import { openSharedRun } from '../sharing/shared-view-state';
import { labOf, useRuns } from '../state/runs';
import { setKey } from '../state/selected-key';
import { showTab, useUiStore } from '../state/ui-store';
import { createLab, mount, nextCaption, playUntil, screenshot, textProblems } from '../testing/mount';
import { mountLaboratory } from '../testing/mount-page';
import { WhyView } from '../why/why-view';

describe('Story', () => {
  const KEY = 'seat:14C';
  const seat = (status: string, holder: string | null, price: number) => ({ status, holder, price });

  const story = () => page.getByRole('region', { name: 'Story' });
  const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
  const headings = () => all('[aria-label=Story] li > button');
  const caption = () => document.querySelector('[data-caption]')?.textContent;
  const marks = (within: string) => all(`${within} [data-line-mark]`);

  /** The visible words of each line. */
  const titles = () =>
    headings().map((heading) => {
      const copy = heading.cloneNode(true) as HTMLElement;
      for (const hidden of copy.querySelectorAll('.sr-only')) hidden.remove();
      return [...copy.children].flatMap(({ textContent }) => textContent || []).join(' — ');
    });

  async function seatSteps(more = {}): Promise<ObservableLab> {
    const lab = await createLab();
    await lab.client('phone').put(KEY, { ...more, ...seat('free', null, 80) }, { via: 'n4' });
    await lab.client('laptop').get(KEY, { via: 'n1' });
    await lab.runFor(100);
    await lab.partition([
      ['n1', 'n2'],
      ['n3', 'n4', 'n5'],
    ]);
    await lab.client('laptop').put(KEY, { ...more, ...seat('sold', 'ben', 95) }, { via: 'n1' });
    await lab.runFor(15_000);
    await lab.client('phone').put(KEY, { ...more, ...seat('sold', 'ana', 80) }, { via: 'n4' });
    await lab.runFor(100);
    return lab;
  }

  async function show(lab: ObservableLab): Promise<void> {
    await mountLaboratory({ lab, ui: { selectedKey: KEY } });
    await expect.poll(() => marks('[data-timeline]').length).toBeGreaterThan(0);
    await expect.poll(() => all('[aria-label=Story] [data-current]')).toHaveLength(1);
  }

  it('has one line, mark and control for each action or finding, and ends on the conflict', async () => {
    await show(await seatSteps());
    await screenshot('story-conflict');

    expect(titles()).toEqual([
      'phone put D1 — ok',
      'laptop get → D1 — ok',
      'Partition: n1 n2 | n3 n4 n5',
      'laptop put D2 — ok · 1 hint',
      'Gossip marks cut-off nodes down',
      'phone put D3 — ok · 1 hint',
    ]);
    expect(caption()).toBe('Both sides have now accepted a write to seat:14C, so D2 and D3 conflict.');
    expect(all('[aria-label=Story] [data-current] p').map(({ textContent }) => textContent?.trim())).toEqual(['Why?']);
    expect(story().getByRole('button').elements()).toHaveLength(7);

    const colours = ['version-0', 'version-0', 'bad', 'version-1', 'bad', 'version-2'].map((name) => `var(--${name})`);
    for (const place of ['[aria-label=Story]', '[data-timeline]'])
      expect(marks(place).map(({ style }) => style.background)).toEqual(colours);
    expect(new Set(headings().map((heading) => getComputedStyle(heading.children[1] ?? heading).color)).size).toBe(1);
  });

  it('keeps its lines and the timeline’s marks in every view, and unfolds a view’s steps in their line', async () => {
    const lab = await seatSteps();
    await show(lab);
    useUiStore.setState({ stage: 'gossip' });
    await lab.heal();
    await lab.runFor(15_000);
    await lab.wipe('n4');
    await lab.runFor(40_000);
    await lab.kill('n3');
    await expect.poll(() => titles().at(-1)).toBe('n3 crashes');

    const history = () => [titles(), marks('[data-timeline]').map(({ style }) => style.cssText)];
    const before = history();
    for (const stage of STAGES) {
      useUiStore.setState({ stage });
      await expect.poll(() => all(`[data-stage=${stage}]`)).not.toHaveLength(0);
      expect(history(), stage).toEqual(before);
    }
    expect(titles().filter((title) => title.startsWith('n4'))).toEqual(['n4’s disk is wiped', 'n4 is rebuilt']);

    await story()
      .getByRole('button', { name: /^Anti-entropy/ })
      .last()
      .click();
    expect(all('[data-beat=merkle-level]')).toHaveLength(0);
    useUiStore.setState({ stage: 'merkle' });
    await expect.poll(() => all('[data-beat=merkle-level]')).not.toHaveLength(0);
  });

  it('goes to a line by a click on its mark, and on from there by keyboard', async () => {
    await show(await seatSteps());
    await userEvent.click(marks('[data-timeline]')[2] as HTMLElement);
    await expect.poll(caption).toMatch(/^The network splits/);
    await expect.poll(() => titles().at(-1)).toBe('phone put');

    await userEvent.hover(marks('[data-timeline]')[5] as HTMLElement); // the drag has ended
    await userEvent.keyboard('{ArrowRight}');
    await expect.poll(caption).toMatch(/^laptop puts D2 “status: sold, price: 95, …”/);
    await userEvent.keyboard('{End}');
    expect(useUiStore.getState().viewPosition).toBe('live');
  });

  it('moves the timeline’s handle with the pointer before the picture follows', async () => {
    await show(await seatSteps());
    const [timeline, handle] = all('[data-timeline], [data-timeline] [data-handle]');
    const centreOf = (element: Element | undefined) => {
      const { left = 0, width = 0 } = element?.getBoundingClientRect() ?? {};
      return left + width / 2;
    };
    const [first, split = 0] = [0, 2].map((line) => centreOf(marks('[data-timeline]')[line]));
    const send = (type: string, clientX = 0) =>
      timeline?.dispatchEvent(new PointerEvent(type, { bubbles: true, pointerId: 1, clientX }));

    // All of this happens in one task, as when the page is still drawing the first caption.
    send('pointerdown', first);
    const { viewPosition } = useUiStore.getState();
    for (const x of [split + 100, split + 1]) {
      send('pointermove', x);
      expect(centreOf(handle)).toBeCloseTo(x, 0);
      expect(useUiStore.getState().viewPosition).toBe(viewPosition);
    }

    send('lostpointercapture');
    await expect.poll(caption).toMatch(/^The network splits/);
    expect(centreOf(handle)).toBeCloseTo(centreOf(marks('[data-timeline]')[2]), 0);
  });

  it('lets the caption lead only in a view that draws it, and links to that view', async () => {
    const lab = await createLab();
    await lab.kill('n3');
    await lab.client('phone').put('cart:alice', 'pen');
    await lab.runFor(1000);
    await mountLaboratory({ lab, ui: { selectedKey: 'cart:alice', stage: 'storage' } });
    const weight = () => all('[data-caption]').map((text) => getComputedStyle(text).fontWeight);

    await expect.poll(caption).toMatch(/as a hint/);
    expect(weight()).toEqual(['400']);
    await page.getByRole('button', { name: 'Show in Overview' }).click();
    await expect.poll(weight).toEqual(['600']);
    expect(useUiStore.getState().stage).toBe('ring');
  });

  it('shows the recorded views of a shared run without choosing them, until the recipient opens their own', async () => {
    const lab = await createLab({ nodes: 3 });
    const views = [{ at: labTime(0), stage: 'ring' }];
    for (const [i, stage] of ['versions', 'messages', 'versions'].entries()) {
      await lab.client('phone').put(KEY, `v${i}`);
      await lab.runFor(100);
      views.push({ at: lab.now(), stage });
    }
    await lab.client('phone').put(KEY, 'last');
    await mountLaboratory();
    await openSharedRun(await captureRun(lab, 'Lecture', { fromStart: true, views }));
    const stages = () => [all('[data-stage]')[0]?.dataset.stage, useUiStore.getState().stage];

    await playUntil(/“v1”/);
    await expect.poll(stages).toEqual(['versions', 'ring']);

    // A selection keeps the view, but does not leave the recording.
    setKey('other');
    await expect.element(page.getByRole('button', { name: `Switch to ${KEY}` })).toBeVisible();
    expect(stages()[0]).toBe('versions');
    await playUntil(/“v2”/);
    await expect.poll(stages).toEqual(['messages', 'versions']);

    showTab('versions');
    await nextCaption();
    await playbackActions(labOf(useRuns.getState().shown) ?? lab).toStart();
    await playUntil(/“v0”/);
    expect(stages()).toEqual(['versions', 'versions']);
  });

  it('marks the last line as current when earlier lines are folded away', async () => {
    const lab = await createLab({ nodes: 3 });
    for (let i = 1; i <= 36; i++) await lab.client('phone').put(KEY, `v${i}`);
    await lab.runFor(100);
    await show(lab);

    await expect.element(story().getByRole('button', { name: 'Show earlier lines' })).toBeInTheDocument();
    expect(all('[aria-label=Story] [data-current]')[0]).toMatchTextContent('= v36');
  });

  it('names the keys if there are two, and keeps long names, values and sides on one line', async () => {
    const lab = await createLab({ nodes: 16 });
    await lab.client('phone').put(KEY, seat('free', null, 80));
    await lab.client('phone').put('show:hamlet', 'lorem ipsum '.repeat(170));
    await lab.client('the-box-office').put('tenant/europe/west/user/17/cart', 'pen, ink, cup, hat');
    for (const item of ['pen', 'ink', 'cup', 'hat', 'map']) await lab.put('cart', item);
    await lab.partition([
      ['n1', 'n4'],
      lab.config.nodes.map(({ id }) => id).filter((id) => id !== 'n1' && id !== 'n4'),
    ]);
    await lab.client('laptop').get('cart', { via: 'n2' });
    await show(lab);
    await screenshot('story-ugly');

    expect(titles().slice(0, 2)).toEqual(['phone put seat:14C = D1 — ok', 'phone put show:hamlet = D1 — ok']);
    expect(titles()).toContain('Partition: n1 n4 | 14 more');
    expect(new Set(headings().map(({ offsetHeight }) => offsetHeight)).size).toBe(1);
    expect(textProblems(story().element())).toEqual([]);
  });

  it.each([
    [1366, 650],
    [390, 700],
    [844, 340],
  ])('clips no caption at %i × %i', async (width, height) => {
    const ui = { selectedKey: KEY, theme: 'dark', viewPosition: { at: labTime(0) } } as const;
    await mountLaboratory({ lab: await seatSteps(), ui, window: [width, height] });

    for (let text = ''; !text.startsWith('Both sides');) {
      text = await nextCaption();
      expect(all('[data-caption]').map(textProblems), text).toEqual([[]]);
    }
    await screenshot(`caption-${width}`);
  });

  it.each([1366, 390])('has room for the caption of a forwarded put at a width of %i', async (width) => {
    const lab = await createLab();
    await lab.client('phone').put('user:42', 'Ada', { via: 'n1' });
    await mountLaboratory({ lab, window: [width, 700], ui: { viewPosition: { at: labTime(0) } } });

    await playUntil(
      /^n1 is not a replica of user:42, so it forwards phone’s put to n3, which stores it and sends it to /,
    );
    expect(all('[data-caption]').map(textProblems)).toEqual([[]]);
  });

  function labelsOnCards(name: string): readonly string[] {
    const chips = all('[data-card] div[title]').filter(({ textContent }) => textContent?.startsWith(`${name} `));
    // A card with a line to spare has the whole value. It must end in the fields of the shortened label.
    return [...new Set(chips.map(({ title }) => title.replace(/^status: sold, |, …$/g, '')))];
  }

  const fieldsInFigure = (name: string) =>
    all('[data-figure=versions] [data-version]')
      .filter((card) => card.querySelector('[data-part=label]')?.textContent === name)
      .flatMap((card) =>
        [...card.querySelectorAll('[data-field] > :last-child')].map(({ textContent }) => textContent),
      );

  const labels = { D2: 'holder: ben, price: 95', D3: 'holder: ana, price: 80', D4: 'holder: ana, price: 95' };

  it.each([
    ['short', {}],
    ['long', { show: 'Hamlet' }],
  ])(
    'names the fields in which a %s value differs in captions, cards and figures, from the conflict to its merge',
    async (_, more) => {
      const lab = await seatSteps(more);
      await lab.heal();
      await lab.runFor(5000);
      await lab.client('laptop').get(KEY);
      await lab.client('laptop').put(KEY, { ...more, ...seat('sold', 'ana', 95) });
      await lab.runFor(100);
      await mountLaboratory({ lab, ui: { selectedKey: KEY, viewPosition: { at: labTime(0) } } });

      const expectLabels = async (...names: readonly (keyof typeof labels)[]) => {
        for (const name of names) {
          await expect.poll(() => labelsOnCards(name)).toEqual([expect.stringContaining(labels[name])]);
          await expect.poll(() => fieldsInFigure(name).join(', ')).toContain(labels[name].replace(/\w+: /g, ''));
        }
      };

      await playUntil(/^laptop puts/);
      expect(caption()).toContain('D2 “status: sold, price: 95, …”');

      await playUntil(/^phone has not seen D2/);
      expect(caption()).toContain(`D3 “${labels.D3}, …”`);
      await expectLabels('D2', 'D3');

      await playUntil(/returns both D2 and D3/);
      await expectLabels('D2', 'D3');

      await playUntil(/replaces both/);
      expect(caption()).toContain(`D4 “${labels.D4}, …”`);
      await expectLabels('D4');
    },
  );

  it.each([
    ['Details', { showsDetails: true }],
    ['the Overview', { stage: 'ring' }],
  ] as const)('returns to a handoff that Messages has no caption for, with %s', async (_, choice) => {
    const lab = await createLab();
    await lab.kill('n3');
    await lab.client('phone').put('cart:alice', 'pen');
    await lab.runFor(1000);
    await lab.start('n3');
    await lab.runFor(8000);
    await mountLaboratory({ lab, ui: { selectedKey: 'cart:alice' } });
    await expect.poll(() => titles().at(-1)).toBe('Hinted handoff updates n3');
    const before = [titles(), caption()];

    useUiStore.setState({ stage: 'messages' });
    await expect.poll(caption).toBe('n3 restarts.');
    useUiStore.setState(choice);
    await expect.poll(() => [titles(), caption()]).toEqual(before);
  });

  it('lists the places that a routine get searches under that get', async () => {
    const lab = await createLab({ nodes: 3 });
    await lab.client('phone').put(KEY, 'free');
    for (let i = 0; i < 4; i++) await lab.client('phone').get(KEY, { via: 'n1' });
    await lab.runFor(100);
    await lab.client('phone').put(KEY, 'sold');
    await lab.runFor(100);
    await mountLaboratory({ lab, ui: { selectedKey: KEY, stage: 'storage', viewPosition: { at: labTime(0) } } });

    for (let i = 0; i < 4; i++) {
      await playUntil(/looks for/);
      await expect.poll(() => headings().findIndex((each) => each.closest('[data-current]'))).toBe(1 + i);
    }
  });
});

describe('Why?', () => {
  it('shows a conflict on the version graph of its moment, although it has been resolved since', async () => {
    const lab = await createLab({ nodes: 5 });
    const [phone, laptop] = [lab.client('phone'), lab.client('laptop')];
    await phone.put('seat:14C', { status: 'free', holder: null, price: 80 });
    await laptop.get('seat:14C');
    await lab.partition([['n1', 'n2']]);
    await laptop.put('seat:14C', { status: 'sold', holder: 'ben', price: 95 }, { via: 'n1' });
    await phone.put('seat:14C', { status: 'sold', holder: 'ana', price: 80 }, { via: 'n4' });
    await lab.heal();
    const { request } = await phone.get('seat:14C', { all: true });
    await phone.put('seat:14C', { status: 'sold', holder: 'ana', price: 95 });
    await mount(<WhyView question={{ request }} />, { lab });

    await expect
      .element(page.getByRole('definition').first())
      .toMatchTextContent(/Both clients changed D1.* without seeing each other’s write, during a partition/);
    await expect.element(page.getByRole('img', { name: /^(?!.*D4).*D1.*D2.*D3/ })).toBeVisible();
    expect(textProblems()).toEqual([]);
  });
});
