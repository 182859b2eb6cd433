// What the views show for each caption, on a user's playing clock.
// @module-tag long
import { expect, it } from 'vitest';
import { messagesModel } from '../views/messages/messages-model';
import { ringModel } from '../views/ring/scene/ring-model';
import { trafficModel } from '../views/traffic/traffic-model';
import { openSimulatedPage } from './testing/simulated-page';

it('shows each caption of a put before the next step happens, and a typed key only after the last', async () => {
  const page = await openSimulatedPage();
  const shown = new Set<string>();
  void page.put('phone', 'pen');
  for (let i = 0; i < 150; i++) {
    await page.pass(100);
    const moment = page.moment();
    if (moment.caption === undefined) continue;

    page.choose({ formKey: 'seat:12A' });
    shown.add(
      `${moment.caption.kind} ${page.requests()[0]?.outcome} ${ringModel(moment, page.playback.state.focus).key}`,
    );
  }

  expect([...shown]).toEqual([
    'request-sent running cart:alice',
    'write-succeeded ok cart:alice',
    'write-succeeded ok seat:12A',
  ]);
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
