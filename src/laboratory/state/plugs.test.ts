// Through which nodes the form's clients send their requests.
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { avoidedNode, plugClient, routeOf, viaRegion } from './plugs';
import { useUiStore } from './ui-store';

const REGIONS = {
  nodes: ['us', 'us', 'us', 'eu', 'eu', 'eu'].map((dc, i) => ({ id: `n${i + 1}`, dc })),
  replicasPerDc: { us: 1, eu: 1 },
  w: 1,
  r: 1,
};

beforeEach(() => useUiStore.setState({ forms: new Map() }));

async function open(config: Parameters<typeof create>[0] = {}) {
  const lab = await create(config, { seed: 1 });
  onTestFinished(() => lab.close());
  const entries = (key = 'cart:alice') => ['phone', 'laptop'].map((client) => routeOf(lab, client, key).entry().via);
  return { lab, entries };
}

it.each([
  [3, 'n3'],
  [5, 'n4'],
  [8, 'n5'],
  [16, 'n16'],
])('among %i nodes, phone starts on n1 and laptop on %s, whatever the key', async (nodes, far) => {
  const { entries } = await open({ nodes });
  for (const key of ['cart:alice', 'user:42', 'stock']) expect(entries(key)).toEqual(['n1', far]);
});

it('a client whose node is down uses the next one of its side, and returns', async () => {
  const { lab, entries } = await open();
  const avoided = () => avoidedNode(useUiStore.getState(), 'phone', lab.trace.latest());
  await lab.partition([['n1', 'n3']]);
  await lab.kill('n1');
  expect([entries(), avoided()]).toEqual([['n3', 'n4'], undefined]);
  await lab.client('phone').get('cart:alice', { via: 'n3' });
  expect(avoided()).toBe('n1');

  await lab.kill('n3');
  expect(entries()).toEqual(['n1', 'n4']);
  await lab.start('n1');
  await lab.start('n3');
  expect([entries(), avoided()]).toEqual([['n1', 'n4'], undefined]);
});

it('a paused node keeps its client, a join moves none, and a removal replugs it', async () => {
  const { lab, entries } = await open();
  await lab.pauseNode('n1');
  expect(entries()).toEqual(['n1', 'n4']);

  await lab.resumeNode('n1');
  await lab.addNode();
  await lab.whenIdle();
  expect(entries()).toEqual(['n1', 'n4']);

  plugClient(lab, 'phone', 'n4');
  await lab.removeNode('n4');
  await lab.whenIdle();
  expect(entries()).toEqual(['n1', 'n5']);
});

it('with regions, clients start in successive ones and never leave theirs', async () => {
  const { lab, entries } = await open(REGIONS);
  expect(entries()).toEqual(['n1', 'n4']);

  await lab.kill('n4');
  expect(entries()).toEqual(['n1', 'n5']);
  await lab.killDatacenter('eu');
  expect(entries()).toEqual(['n1', 'n4']);

  plugClient(lab, 'laptop', viaRegion('us'));
  expect(entries()[1]).toMatch(/^n[123]$/);
});

it('a program moves only a client for which the user has chosen no node', async () => {
  const { lab, entries } = await open();
  plugClient(lab, 'laptop', 'n5');
  for (const client of ['phone', 'laptop']) await lab.client(client).get('cart:alice', { via: 'n2' });
  expect(entries()).toEqual(['n2', 'n5']);
});

it('auto leaves the choice to the lab, and a queued request keeps its plug', async () => {
  const { lab, entries } = await open();
  const queued = routeOf(lab, 'phone', 'cart:alice');
  plugClient(lab, 'phone', 'auto');
  expect([entries()[0], queued.entry().via]).toEqual([undefined, 'n1']);
});
