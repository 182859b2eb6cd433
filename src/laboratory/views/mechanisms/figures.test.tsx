// @module-tag long
// The figures of the Overview.

import { describe, expect, it } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { assert } from '#base/assert.ts';
import { nodeId } from '#base/ids.ts';
import type { ObservableLab, PlainValue } from '#simulator/lab/api/lab-api.ts';
import { preferenceListOf, ringOf } from '#simulator/lab/settings/ring-queries.ts';
import type { ConfigInput } from '../../context/page-context';
import { elementsToSvg } from '../../image-export/element-to-svg';
import { ResolveDialog } from '../../resolve/resolve-dialog';
import { MainDiagram, useScreen } from '../../screen/use-screen';
import { setKey } from '../../state/selected-key';
import { useUiStore } from '../../state/ui-store';
import { createLab, mount, screenshot, textProblems } from '../../testing/mount';
import { mountLaboratory } from '../../testing/mount-page';
import { pointAtRing } from '../../testing/ring-pointer';
import { MerkleFigure } from '../merkle/merkle-figure';
import { MerkleRow } from '../merkle/merkle-row';
import { MerkleView } from '../merkle/merkle-view';
import { LOOKS } from '../merkle/sign';
import { angleOf, TURN } from '../picture/geometry/ring-geometry';
import { RingRow } from '../ring/ring-row';
import { placeOfToken, walkOf } from '../ring/walk/walk';
import { WalkFigure } from '../ring/walk-figure';
import { VersionsFigure } from '../versions/versions-figure';
import { VersionsRow } from '../versions/versions-row';
import { VersionsView } from '../versions/versions-view';

// The row and the figure of the hash ring.
describe('the ring', () => {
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
          setKey(selectedKey);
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
      walkOf(ring, placeOfToken(ring, ring.tokenOf(key)), {
        replicas: preferenceListOf(lab.config, key),
        fallbacks: [],
      }).steps;
    const key = Array.from({ length: 3000 }, (_, i) => `${'WAREHOUSE/'.repeat(8)}${i}`).find(
      (each) => stepsOf(each).length >= lab.config.n + skips,
    );
    assert(key !== undefined, 'some key has that many skips');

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
      await expect.poll(() => texts('[data-enlarged-ring] [data-rank]')).toEqual(preferenceListOf(lab.config, key));
      expect(drawnAngle('circle[data-part=key]', '[data-selected-key] > circle')).toBeCloseTo(angle, 1);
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

  const litCards = () => all('[data-probed=true]').map((card) => card.getAttribute('data-node'));

  it('shows the walk from the pointer or the arrow keys, lights up its cards, and changes nothing', async () => {
    const lab = await createLab({ tokensPerNode: 3 });
    await lab.put(CART.selectedKey, 'pen');
    await mountLaboratory({ lab, ui: CART });
    const commands = lab.commandLog().length;
    const values = () => all('[data-replica]').filter((chip) => chip.checkVisibility({ visibilityProperty: true }));
    const own = preferenceListOf(lab.config, CART.selectedKey);
    await expect.poll(() => texts('[data-rank]')).toEqual(own);

    await pointAtRing(215);
    await expect.poll(() => texts('[data-rank]')).toEqual(['n5', 'n4', 'n1']);
    expect(litCards()).toEqual(['n1', 'n4', 'n5']);
    expect(one('[data-card=n5]').textContent).toContain('1st for this place');
    expect(values()).toEqual([]);
    await userEvent.hover(one('[data-figure=ring] h2'));
    await expect.poll(litCards).toEqual([]);
    expect(texts('[data-rank]')).toEqual(own);
    expect(values()).not.toEqual([]);

    const slider = page.getByRole('slider', { name: 'Place on the hash ring' });
    slider.element().focus();
    await userEvent.keyboard('{ArrowRight}');
    await expect.element(slider).toHaveAttribute('aria-valuetext', 'Range 1 of 15: stored on n4, n1 and n2');
    expect(texts('[data-rank]')).toEqual(['n4', 'n1', 'n2']);
    await userEvent.tab();
    await expect.poll(litCards).toEqual([]);
    expect([useUiStore.getState().selectedKey, lab.commandLog().length]).toEqual([CART.selectedKey, commands]);
  });

  it('names the keys on the enlarged ring, where a click chooses one and a drag cuts nothing', async () => {
    const lab = await createLab({ tokensPerNode: 3 });
    for (const key of ['user:42', 'stock:lamp', 'cart:alice']) await lab.put(key, 'pen');
    await mountLaboratory({ lab, ui: { ...CART, isRingEnlarged: true } });
    await expect.poll(() => texts('[data-key-name]')).toEqual(['stock:lamp', 'user:42']);
    expect(all('[data-band]')).toEqual([]);
    expect(all('[data-range]').map((range) => range.getAttribute('data-range'))).toEqual(texts('[data-bead]'));
    await expect.element(page.getByText(/Walk clockwise .*to 3 distinct nodes/)).toBeVisible();
    expect(textProblems()).toEqual([]);

    await userEvent.hover(page.getByText(/^n2: 3 virtual nodes, \d+%$/));
    await expect.poll(() => one('[data-ranges-of=n2]').getAttribute('d')?.match(/M/g)).toHaveLength(3);

    await userEvent.click(one('[data-key-name="user:42"] text'));
    await expect.poll(() => texts('[data-rank]')).toEqual(preferenceListOf(lab.config, 'user:42'));

    await userEvent.dragAndDrop(one('[data-bead=n1]'), one('[data-card=n3]'));
    expect([lab.view('links').cut.size, getSelection()?.toString()]).toEqual([0, '']);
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
      { lab, size: WINDOW_ROOMS[0], ui: { selectedKey: 'stock:lamp' } },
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
});

// The rows, figures and full views of Versions and Merkle trees, with friendly and with ugly data.
describe('the figures of data', () => {
  const SEAT = 'seat:14C';
  const SEATS = [
    { status: 'free', holder: null, price: 80 },
    { status: 'sold', holder: 'ben', price: 95 },
    { status: 'sold', holder: 'ana', price: 80 },
  ] as const;

  /** A figure beside the network in a laptop's and a tall window, and below it on a phone and a tablet. */
  const ROOMS = [
    { width: 376, height: 410 },
    { width: 450, height: 340 },
    { width: 390, height: 170 },
    { width: 700, height: 190 },
  ];
  const MECHANISMS = [
    { name: 'versions', Figure: VersionsFigure, Row: VersionsRow },
    { name: 'merkle', Figure: MerkleFigure, Row: MerkleRow },
  ];

  const all = (selector: string) => [...document.querySelectorAll(selector)];
  const textsOf = (selector: string) => all(selector).map(({ textContent }) => textContent.replace(/\s+/g, ' ').trim());
  const findings = () => textsOf('[data-finding]');
  const inspections = () => expect.poll(() => all('[aria-busy=true]')).toEqual([]);

  /** Mounts both rows, and both figures in every room. */
  async function mountAll(lab: ObservableLab, selectedKey: string, rooms = ROOMS): Promise<void> {
    const strips = MECHANISMS.map(({ name, Figure, Row }) => (
      <div key={name} id={name} className="flex flex-col flex-wrap content-start bg-panel" style={{ height: 460 }}>
        <div
          className="grid text-sm"
          style={{ width: 376, height: 48, padding: '0 12px', gridTemplateColumns: '56px 1fr' }}
        >
          <Row />
        </div>
        {rooms.map((room) => (
          <div key={room.width} className="border border-line" style={room}>
            <Figure />
          </div>
        ))}
      </div>
    ));
    await mount(strips, { lab, window: [1530, 920], ui: { selectedKey } });
    await inspections();
  }

  /** Writes a value, cuts off the key's first replica, and replaces the value on both sides. */
  async function fork(
    lab: ObservableLab,
    key: string,
    [base, left, right]: readonly [PlainValue, PlainValue | undefined, PlainValue] = SEATS,
  ) {
    const [first = 'n1', second = 'n2'] = preferenceListOf(lab.config, key);
    const laptop = lab.client('laptop');
    await lab.client('phone').put(key, base, { via: second });
    await laptop.get(key);
    await lab.runFor(100);

    await lab.partition([[first]]);
    const alone = { via: first, ...(lab.config.consistency === 'ap' && { w: 1 }) };
    await (left === undefined ? laptop.delete(key, alone) : laptop.put(key, left, alone));
    await lab.client('phone').put(key, right, { via: second });
    await lab.runFor(100);
  }

  async function forkedSeat(config?: ConfigInput): Promise<ObservableLab> {
    const lab = await createLab(config);
    await fork(lab, SEAT);
    return lab;
  }

  const writeSiblings = (count: number) => async (lab: ObservableLab, key: string) => {
    const { context = '' } = await lab.put(key, SEATS[0]);
    for (let i = 0; i < count; i++)
      await lab
        .client(`travel-agent-${i}`)
        .put(key, { ...SEATS[1], price: 100 + i }, { context, via: `n${1 + (i % 5)}` });
    await lab.runFor(100);
  };

  const profile = (city: string, visits: number) => ({
    ...Object.fromEntries(
      Array.from({ length: 40 }, (_, i) => [`preference_number_${i}`, 'a rather long setting text']),
    ),
    address: { city },
    visits,
  });

  interface Case {
    readonly config?: ConfigInput;
    readonly key?: string;
    readonly act: (lab: ObservableLab, key: string) => Promise<unknown>;
    readonly findings: readonly [versions: string, merkle: string];
    /** A part of the largest Versions figure. */
    readonly shows?: string;
  }

  const AGREE = 'The replicas agree on 1 key';
  const WAITS = '1 key differs; repair waits for the heal';
  const CONFLICT = ['D2 and D3 are concurrent', WAITS] as const;

  const CASES: Readonly<Record<string, Case>> = {
    'no data': { act: (lab) => lab.runFor(10), findings: ['Nothing is written yet', 'Nothing to compare yet'] },
    'a conflict': { act: fork, findings: CONFLICT, shows: 'No node has both yet' },
    'a blind write beside a version that the other side has replaced': {
      async act(lab, key) {
        const [first = 'n1', second = 'n2'] = preferenceListOf(lab.config, key);
        await lab.client('phone').put(key, SEATS[0], { via: second });
        await lab.runFor(100);
        await lab.partition([[first]]);
        await lab.client('phone').put(key, SEATS[2], { via: second });
        await lab.client('laptop').put(key, SEATS[1], { via: first, w: 1 });
        await lab.runFor(100);
      },
      findings: CONFLICT,
      shows: 'n4 still keeps D1 as a sibling',
    },
    'a resolved conflict': {
      async act(lab, key) {
        await fork(lab, key);
        await lab.heal();
        await lab.client('phone').get(key, { all: true });
        await lab.client('phone').put(key, { ...SEATS[2], price: 70 });
        await lab.runFor(100);
      },
      findings: ['D4 is on every replica', AGREE],
      shows: 'D4 replaces D2 and D3',
    },
    'two writes through one node': {
      async act(lab, key) {
        const { context = '' } = await lab.put(key, ['pen'], { via: 'n1' });
        for (const item of ['ink', 'cup']) await lab.put(key, ['pen', item], { context, via: 'n1', w: 3 });
      },
      findings: [CONFLICT[0], AGREE],
      shows: 'context n1:1 +n1:3',
    },
    'five siblings': { act: writeSiblings(5), findings: ['5 versions are concurrent', AGREE], shows: 'price: 100' },
    'thirty siblings': { act: writeSiblings(30), findings: ['30 versions are concurrent', AGREE], shows: ' more' },
    'a long history': {
      config: { nodes: 8, n: 8 },
      async act(lab, key) {
        for (let i = 0; i < 230; i++)
          await lab.client('phone').put(key, `draft ${i}`, { via: `n${1 + (i % 8)}`, w: 8 });
      },
      findings: ['D230 is on every replica', AGREE],
    },
    'values of 2 kB under a long key': {
      key: `customer:${'WM0123456789'.repeat(20)}`,
      act: (lab, key) =>
        fork(lab, key, [profile('Rome', 1), profile('Paris', 1234567), profile('Llanfairpwllgwyngyll', 1 / 3)]),
      findings: CONFLICT,
      shows: '1234567',
    },
    'a tombstone beside long text': {
      act: (lab, key) => fork(lab, key, ['W'.repeat(2000), undefined, 'a long sentence '.repeat(125)]),
      findings: CONFLICT,
      shows: 'deleted',
    },
    '1,024 leaves': {
      config: { nodes: 3, merkleBuckets: 1024, antiEntropy: false },
      async act(lab, key) {
        await fork(lab, key);
        const via = preferenceListOf(lab.config, key)[1] ?? '';
        await Promise.all(Array.from({ length: 99 }, (_, i) => lab.put(`key ${i}`, i, { via })));
      },
      findings: [CONFLICT[0], '100 keys differ; anti-entropy is off'],
    },
    '1,000 nodes': { config: { nodes: 1000 }, act: fork, findings: CONFLICT },
    modulo: { config: { placement: 'modulo' }, act: fork, findings: CONFLICT },
    cp: { config: { consistency: 'cp' }, act: fork, findings: ['D2 is on 2 of 3 replicas', WAITS] },
    'last-write-wins': {
      config: { conflicts: 'last-write-wins', hintedHandoff: false },
      async act(lab, key) {
        await fork(lab, key);
        await lab.heal();
        await lab.runFor(60_000);
      },
      findings: ['Last-write-wins discarded D2', AGREE],
      shows: 'D3 wins by its timestamp',
    },
    'a lost write': {
      config: { n: 1, r: 1, w: 1 },
      async act(lab, key) {
        await lab.put(key, 'pen');
        await lab.wipe(preferenceListOf(lab.config, key)[0] ?? '');
        await lab.runFor(1000);
      },
      findings: ['The acknowledged write D1 is lost', 'With N = 1, there is nothing to compare'],
    },
  };

  /** Lists the cards and labels that reach beyond their figure's drawing. */
  const escapedBoxes = () =>
    all('figure [role=img]').flatMap((drawing) => {
      const room = drawing.getBoundingClientRect();
      return [...drawing.querySelectorAll('[data-version], p')].flatMap((element) => {
        const { left, top, right, bottom } = element.getBoundingClientRect();
        const excess = Math.max(room.left - left, room.top - top, right - room.right, bottom - room.bottom);
        return excess > 1.5 ? element.textContent : [];
      });
    });

  it.each(Object.entries(CASES))(
    'the rows and figures fit %s',
    async (name, { config, key = SEAT, act, ...expected }) => {
      const lab = await createLab(config);
      await act(lab, key);
      await mountAll(lab, key);
      await screenshot(`figures of ${name}`);

      expect(findings()).toEqual(expected.findings);
      expect(textsOf('[data-finding].text-bad')).toEqual(expected.findings.filter((text) => /lost|discard/.test(text)));
      expect(textsOf('#versions figure')[0]).toContain(expected.shows ?? 'The versions of');
      expect(all('[data-hash="1"][data-state=differs]')).toHaveLength(
        /differ/.test(expected.findings[1]) ? ROOMS.length : 0,
      );
      expect([...textProblems(), ...escapedBoxes()]).toEqual([]);
    },
  );

  describe('a seat that was sold on both sides of a partition', () => {
    const CHANGES = ['sold', 'ben', '95', 'sold', 'ana'];
    const ui = { selectedKey: SEAT };

    it('has level siblings in the figure, and goes back with the playhead', async () => {
      const lab = await forkedSeat();
      await mountAll(lab, SEAT, ROOMS.slice(0, 1));
      const tops = all('[data-status=sibling]').map((card) => card.getBoundingClientRect().top);
      expect(tops).toEqual([tops[0], tops[0]]);
      expect(textsOf('[data-differs]')).toEqual(CHANGES);
      expect(textsOf('#merkle h2')).toEqual(['If n1 and n4 compared their trees']);
      expect(all(`#merkle [data-key="${SEAT}"] path`).map((sign) => sign.getAttribute('d'))).toEqual([
        LOOKS.differs.sign,
      ]);

      const [cut] = lab.trace.latest().links.cut.values();
      useUiStore.getState().goTo({ at: cut?.since ?? lab.now() });
      await expect.poll(findings).toEqual(['D1 is on every replica', AGREE]);
      // The replicas of the past take a while to read. Even until then, the figure does not contradict its row.
      expect(all('[data-state=differs]')).toEqual([]);
      await expect.element(page.getByText(/^The roots match/)).toBeVisible();
    });

    it('has the changes from the parent marked in Versions', async () => {
      await mount(<VersionsView />, { lab: await forkedSeat(), ui, size: [1110, 525] });
      await screenshot('versions view');
      expect(textsOf('[data-field] [data-differs]')).toEqual(CHANGES);
      expect(textProblems()).toEqual([]);
    });

    it('has all differences of the pair marked in Merkle', async () => {
      await mount(<MerkleView />, { lab: await forkedSeat(), ui, size: [1110, 525] });
      await expect
        .poll(() => textsOf('[data-differs]'))
        .toEqual(['holder: ana', 'price: 80', 'holder: ben', 'price: 95']);
      await screenshot('merkle view');
      expect(textProblems()).toEqual([]);
    });

    it.each([
      ['clock', /n4:0|clock/i],
      ['label', /D1/],
      ['ancestry', /free/],
      ['change', /Changes|data-differs=/],
      ['hash', /(n4 has |>)[\da-f]{4}[<"]/],
      ['keys', /n1 has D3|data-key=/],
      ['difference-count', /1 differing key/],
    ] as const)('has no %s in a figure or its description if a lesson hides that', async (part, pattern) => {
      const figures = MECHANISMS.map(({ name, Figure }) => <Figure key={name} />);
      await mount(<MainDiagram value>{figures}</MainDiagram>, { lab: await forkedSeat(), ui, size: [376, 820] });
      await expect.poll(() => all('#root')[0]?.innerHTML).toMatch(pattern);

      useScreen.setState({ hidden: [part] });
      await expect.poll(() => all('#root')[0]?.innerHTML).not.toMatch(pattern);
    });

    it('has one field on each line in Resolve', async () => {
      const lab = await forkedSeat();
      await lab.heal();
      await mount(<ResolveDialog onClose={() => undefined} />, { lab, ui, window: [390, 700] });
      await expect
        .poll(() => textsOf('li p'))
        .toEqual(expect.arrayContaining(['holder: ben', 'price: 95', 'price: 80']));
      await screenshot('resolve');
      expect(textProblems()).toEqual([]);
    });
  });

  it.each([
    ['n1', 'left'],
    ['n2', 'right'],
  ])('the arrow of a repair of %s points %s, also in a saved picture', async (node, side) => {
    const lab = await createLab({ nodes: 2, n: 2 });
    await lab.put(SEAT, 'pen');
    await lab.wipe(node);
    await lab.runFor(30_000);
    await mount(<MerkleView />, { lab, ui: { selectedKey: SEAT } });
    await expect.poll(() => all('[data-head]').map((head) => head.getAttribute('data-head'))).toEqual([side]);

    const [head] = all('[data-head]');
    expect(elementsToSvg([document.body])).toContain(`d="${head?.getAttribute('d')}"`);
  });
});
