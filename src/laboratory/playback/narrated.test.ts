// What the views show for each caption, on a user's playing clock.
// @module-tag long
import { expect, it } from 'vitest';
import { messagesModel } from '../views/messages/messages-model';
import { trafficModel } from '../views/traffic/traffic-model';
import { keyAtPlayhead } from './narrated';
import { openSimulatedPage, type SimulatedPage } from './testing/simulated-page';

it('shows each caption of a put before the next step happens', async () => {
  const page = await openSimulatedPage();
  const shown = new Set<string>();
  void page.put('phone', 'pen');
  for (let i = 0; i < 150; i++) {
    await page.pass(100);
    const moment = page.moment();
    const said = moment.caption?.kind;
    if (said === undefined) continue;

    shown.add(`${said} ${page.requests()[0]?.outcome} ${moment.selection.key}`);
  }

  expect([...shown]).toEqual(['request-sent running cart:alice', 'write-succeeded ok cart:alice']);
});

it('sets a caption about another key aside, and gives it back with its own key', async () => {
  const page = await openSimulatedPage();
  const shown = async (choices: Parameters<typeof page.choose>[0]) => {
    page.choose(choices);
    await page.pass(0);
    const { caption, selection } = page.moment();
    return [selection.key, selection.request, caption?.kind, page.shown().aside?.key];
  };
  void page.put('phone', 'pen');
  await page.pass(10_000);
  void page.lab.client('laptop').put('seat', 'free');
  await page.pass(10_000);

  expect(await shown({})).toEqual(['cart:alice', 'r1', undefined, 'seat']);
  expect(await shown({ key: 'seat' })).toEqual(['seat', 'r2', 'write-succeeded', undefined]);
  expect(await shown({ key: undefined })).toEqual([undefined, undefined, undefined, 'seat']);
});

it('keeps the key throughout traffic', async () => {
  const page = await openSimulatedPage();
  void page.lab.partition([['n1', 'n2']]);
  void page.lab.startLoad({ perSecond: 12, keys: 10, durationMs: 20_000 });

  const keys = new Set<string | undefined>();
  while (page.lab.now() < 15e6) {
    await page.pass(250);
    keys.add(page.moment().selection.key);
  }
  expect([...keys]).toEqual(['cart:alice']);
});

it('has a caption about a hint for as long as the hint travels', async () => {
  const page = await openSimulatedPage();
  const whileFlying = new Set<string>();
  const watch = async (ms: number) => {
    for (let passed = 0; passed < ms; passed += 50) {
      await page.pass(50);
      const { view, caption, at } = page.moment();
      for (const { type, to, sentAt } of view.messages.inFlight.values()) {
        const isHint = type === 'DeliverHint' || (type === 'ReplicatePut' && !['n3', 'n4'].includes(to));
        if (isHint && sentAt < at && view.nodes.get(to)?.state === 'live') whileFlying.add(`${type} ${caption?.kind}`);
      }
    }
  };
  void page.fault('kill', () => page.lab.kill('n3'));
  void page.put('phone', 'pen');
  await watch(30_000);
  void page.fault('start', () => page.lab.start('n3'));
  await watch(30_000);

  expect([...whileFlying]).toEqual(['ReplicatePut timed-out', 'DeliverHint hint-sent']);
});

/** Returns the keys that are on display, one after another. */
async function keysDuring(page: SimulatedPage, ms: number) {
  const keys: (string | undefined)[] = [];
  for (let passed = 0; passed < ms; passed += 100) {
    await page.pass(100);
    const { key } = page.moment().selection;
    if (key !== keys.at(-1)) keys.push(key);
  }
  return keys;
}

it('holds a chosen key through the rest of a put and the repair of another key', async () => {
  const page = await openSimulatedPage();
  void page.fault('kill', () => page.lab.kill('n3'));
  void page.put('phone', 'pen');
  await page.pass(1000);
  page.choose({ key: 'seat' });
  expect(await keysDuring(page, 15_000)).toEqual(['seat']);

  void page.fault('start', () => page.lab.start('n3'));
  expect(await keysDuring(page, 20_000)).toEqual(['seat']);
  expect(page.playback.state.story?.outline.map(({ kind }) => kind)).toContain('hint-delivery-stored');

  void page.get('laptop');
  expect(await keysDuring(page, 5000)).toEqual(['seat']);
  expect(page.shown().aside?.key).toBe('cart:alice');
});

it('gives a move the key of its caption, or else the last one before it', async () => {
  const page = await openSimulatedPage();
  const actions = [
    () => page.lab.kill('n2'),
    () => page.lab.client('phone').put('seat', 'free'),
    () => page.lab.start('n2'),
    () => page.lab.client('phone').put('lamp', 7),
    () => page.lab.pauseNode('n2'),
  ];
  for (const act of actions) {
    void act();
    await page.pass(20_000);
  }
  // The live story's last caption has no key, and Next must not take back one that the user has typed.
  expect(keyAtPlayhead(page.playback.state)).toBeUndefined();

  const faults = page.shown().beats.filter(({ topic }) => topic === 'fault');
  const keys = faults.map((position) => {
    page.change({ position });
    return keyAtPlayhead(page.playback.state);
  });
  expect(keys).toEqual(['seat', 'seat', 'lamp']);
  expect(page.moment().selection.key).toBe('cart:alice');
});

it('names the replica whose hint a second fallback gets', async () => {
  const page = await openSimulatedPage();
  void page.fault('kill', () => Promise.all([page.lab.kill('n3'), page.lab.kill('n2')]));
  void page.put('phone', 'pen');
  const captions = new Set<string | undefined>();
  for (let i = 0; i < 300; i++) {
    await page.pass(100);
    captions.add(page.moment().caption?.text);
  }
  expect([...captions]).toContain('The fallback n2 has not responded, so n1 sends n5 the hint for n3.');
});

it('does not say that a wiped node crashes, because it is never drawn as down', async () => {
  const page = await openSimulatedPage();
  void page.fault('wipe', () => page.lab.wipe('n2'));
  const kinds = new Set<string | undefined>();
  for (let i = 0; i < 100; i++) {
    await page.pass(100);
    kinds.add(page.moment().caption?.kind);
  }
  expect([...kinds]).toContain('disk-wiped');
  expect([...kinds]).not.toContain('node-crashed');
});

it('gives Messages a caption about the selected request, until another request is narrated', async () => {
  const page = await openSimulatedPage();
  const shown = () => [
    page.moment().caption?.request,
    messagesModel(page.moment(), { steps: [], isBrief: true }).request?.request,
  ];
  void page.put('phone', 'pen');
  void page.get('laptop');
  await page.pass(15_000);

  page.choose({ request: page.requests()[0]?.request });
  page.change({ stage: 'messages' });
  await page.pass(0);
  expect(shown()).toEqual(['r1', 'r1']);

  void page.get('phone');
  await page.pass(3000);
  expect(shown()).toEqual(['r3', 'r3']);
});

it.each(['traffic', 'ring'] as const)(
  'in %s, the hints of stopped traffic drain at speed, with one caption',
  async (stage) => {
    const page = await openSimulatedPage();
    const hints = () => trafficModel(page.moment()).data.backlog.at(-1)?.hints;
    page.change({ stage });
    void page.lab.partition([['n1', 'n2']]);
    void page.lab.startLoad({ perSecond: 12, keys: 40, durationMs: 10_000 });
    while (page.lab.now() < 13e6) await page.pass(1000);
    expect(hints()).toBeGreaterThan(30);

    page.captions.length = 0;
    void page.fault('heal', () => page.lab.heal());
    await page.pass(10_000);
    expect(hints()).toBe(0);
    expect(page.captions.map(({ kind }) => kind).filter((kind) => /hint|sibling/.test(kind))).toEqual([
      'traffic-hints-drained',
    ]);
  },
);

it('heads Traffic with the latest period, unless the user has selected another', async () => {
  const page = await openSimulatedPage({ nodes: 3 });
  page.change({ stage: 'traffic' });
  void page.lab.startLoad({ perSecond: 12, keys: 40, durationMs: 10_000 });
  while (page.lab.now() < 3e6) await page.pass(500);
  const healthy = trafficModel(page.moment());
  for (const node of ['n2', 'n3']) void page.lab.kill(node);
  while (page.lab.now() < 6e6) await page.pass(500);

  expect(trafficModel(page.moment()).headline).toMatch(/^With n2 and n3 down/);
  expect(trafficModel(page.moment(), { selectedFrom: healthy.period?.from }).headline).toMatch(/succeeded/);
});

it('redraws Messages when only Details changes', async () => {
  const page = await openSimulatedPage();
  void page.put('phone', 'pen');
  void page.get('laptop');
  await page.pass(15_000);
  const [moment, steps, cache] = [page.moment(), [], {}];
  const itemCount = (isBrief: boolean) => messagesModel(moment, { steps, isBrief }, cache).sequence.items.length;

  const brief = itemCount(true);
  expect(itemCount(false)).toBeGreaterThan(brief);
  expect(itemCount(true)).toBe(brief);
});
