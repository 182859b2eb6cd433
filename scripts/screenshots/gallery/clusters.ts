// The cluster scenarios for the screenshot gallery, set up through user-level actions. The clock advances only on
// demand, so they are reproducible.
import type { Page } from 'playwright';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';

const KEY = 'cart:alice';

export interface Cluster {
  readonly name: string;
  readonly settings: SettingsInput;
  /** Sets up the scenario. Runs in the page, so it must not capture outer variables. */
  readonly happens: (lab: Lab) => Promise<void>;
  readonly isPast?: boolean;
}

async function setUpQuietCluster(lab: Lab): Promise<void> {
  const phone = lab.client('phone');
  const laptop = lab.client('laptop');
  for (let i = 0; i < 12; i++) await phone.put(`user:${1200 + i}`, { name: `user ${i}`, visits: i * 7 });
  await phone.put('cart:alice', ['pen']);
  await laptop.get('cart:alice');
  await laptop.put('cart:alice', ['pen', 'ink']);
  await lab.runFor(3000);
}

/** An active partition with writes on both sides, a dead node with pending hints, and a read that returns siblings. */
async function setUpPartition(lab: Lab): Promise<void> {
  const nodes = lab.config.nodes.map(({ id }) => id as string);
  const phone = lab.client('phone');
  const laptop = lab.client('laptop');
  for (let i = 0; i < 6; i++) await phone.put(`user:${1200 + i}`, { name: `user ${i}` });
  await phone.put('cart:alice', ['pen']);
  await laptop.get('cart:alice');
  await Promise.all([phone.put('cart:alice', ['pen', 'ink']), laptop.put('cart:alice', ['pen', 'cup'])]);
  await lab.runFor(2000);
  await lab.kill(nodes[nodes.length > 3 ? 3 : 2] as string);
  await lab.put('a key that is rather longer than anyone would want it to be, but is allowed', 'x'.repeat(300));
  await lab.runFor(6000);
  const side = nodes.slice(0, Math.min(10, Math.floor(nodes.length / 2)));
  await lab.partition([side]);
  await Promise.all([
    phone.put('cart:alice', ['pen', 'ink', 'nib'], { via: side[0] as string }),
    laptop.put('cart:alice', ['cup'], { via: nodes.at(-1) as string }),
  ]);
  await lab.runFor(1500);
  await laptop.get('cart:alice');
}

/** Many keys, a few of them hot, with some nodes dead and others partitioned. */
async function setUpBusyCluster(lab: Lab): Promise<void> {
  const nodes = lab.config.nodes.map(({ id }) => id as string);
  await Promise.all(Array.from({ length: 200 }, (_, i) => lab.put(`user:${1200 + i}`, { visits: i })));
  await lab.put('cart:alice', ['pen']);
  for (let i = 0; i < 40; i++) await lab.get(i % 2 === 0 ? 'cart:alice' : `user:${1200 + (i % 8)}`);
  await Promise.all(nodes.slice(40, 46).map((node) => lab.kill(node)));
  await lab.partition([nodes.slice(0, 10)]);
  await lab.runFor(300);
}

/** Creates a thousand keys, and thirty siblings of one key. */
async function setUpCrowdedCluster(lab: Lab): Promise<void> {
  for (let batch = 0; batch < 4; batch++)
    await Promise.all(Array.from({ length: 250 }, (_, i) => lab.put(`user:${batch * 250 + i}`, { visits: i })));
  await lab.partition([['n1', 'n2']]);
  for (let i = 0; i < 30; i++) await lab.put('cart:alice', ['pen', `item ${i}`], { via: `n${1 + (i % 5)}` });
  await lab.get('cart:alice');
}

/** A sixth node is partway through streaming its ranges. */
async function setUpJoiningNode(lab: Lab): Promise<void> {
  for (let i = 0; i < 40; i++) await lab.put(`user:${1200 + i}`, { name: `user ${i}`, note: 'x'.repeat(2000) });
  await lab.put('cart:alice', ['pen']);
  await lab.addNode();
  const streamedKeyCount = () => [...lab.view('transfers').values()].reduce((sum, { keys }) => sum + keys, 0);
  for (let i = 0; i < 400 && streamedKeyCount() < 20; i++) await lab.runFor(5);
}

/** Two concurrent writes under last-write-wins, after membership changes. */
async function setUpLastWriteWins(lab: Lab): Promise<void> {
  const phone = lab.client('phone');
  const laptop = lab.client('laptop');
  await lab.addNode();
  await lab.whenIdle();
  await lab.removeNode('n2');
  await lab.whenIdle();
  await lab.addNode();
  await lab.whenIdle();
  await Promise.all([phone.put('cart:alice', ['pen']), laptop.put('cart:alice', ['cup'])]);
  await lab.runFor(2000);
  await laptop.get('cart:alice');
}

export const CLUSTERS = {
  calm: { name: '5 nodes, calm', settings: {}, happens: setUpQuietCluster },
  torn: { name: '5 nodes in a partition', settings: {}, happens: setUpPartition },
  past: { name: '5 nodes, in the past', settings: {}, happens: setUpPartition, isPast: true },
  three: { name: '3 nodes in a partition', settings: { nodes: 3 }, happens: setUpPartition },
  twelve: { name: '12 nodes in a partition', settings: { nodes: 12 }, happens: setUpPartition },
  many: { name: '32 nodes in a partition', settings: { nodes: 32 }, happens: setUpPartition },
  largest: { name: '64 nodes in a partition', settings: { nodes: 64 }, happens: setUpPartition },
  crowded: { name: '1,000 keys and 30 siblings', settings: {}, happens: setUpCrowdedCluster },
  heat: { name: '300 nodes in a partition', settings: { nodes: 300 }, happens: setUpBusyCluster },
  modulo: { name: 'joining under modulo', settings: { placement: 'modulo' }, happens: setUpJoiningNode },
  wins: { name: 'last write wins', settings: { conflicts: 'last-write-wins' }, happens: setUpLastWriteWins },
} as const satisfies Readonly<Record<string, Cluster>>;

/** Creates the cluster in the page, runs its scenario and selects the key `cart:alice`. */
export async function setUpClusterInPage(page: Page, { settings, happens, isPast }: Cluster): Promise<void> {
  await page.evaluate(async (given) => {
    await window.ringside?.create(given, { executor: 'in-process' });
  }, settings);
  await page.evaluate(`(${happens.toString()})(window.ringside)`);
  await page.keyboard.press('Control+k');
  await page.keyboard.type(`select ${KEY}`);
  await page.keyboard.press('Enter');
  if (isPast !== true) return;
  await page.getByRole('slider', { name: 'Position in the story' }).press('ArrowLeft');
}
