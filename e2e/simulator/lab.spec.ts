import { expect, type Page, test } from '@playwright/test';
import type { ExecutorName, Lab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { runAllFaultsScenario } from './scenarios';

/** Replaces the page's initial lab with a new one whose clock advances on demand. */
async function openLab(page: Page, executor: ExecutorName, seed: number): Promise<void> {
  await page.goto('/');
  await page.waitForFunction(() => window.ringside !== undefined);
  await page.evaluate(([name, number]) => window.ringside?.create({}, { executor: name, seed: number }), [
    executor,
    seed,
  ] as const);
}

const inPage = <Result>(page: Page, work: (lab: Lab) => Promise<Result>): Promise<Result> =>
  page.evaluate(`(${work.toString()})(window.ringside)`) as Promise<Result>;

test('the lab starts five nodes, each with its own worker and database, and serves requests', {
  tag: '@main',
}, async ({ page, browser }) => {
  // The welcome card would start the demo's cluster too.
  await page.addInitScript(() => localStorage.setItem('ringside.choices', '{"promptDismissed":true}'));
  const opened = Date.now();
  await page.goto('/');
  await page.waitForFunction(
    () =>
      window.ringside !== undefined &&
      [...window.ringside.view('nodes').values()].filter((node) => node.state === 'live').length === 5,
  );
  const put = await inPage(page, (lab) => lab.put('first', 'value'));
  const get = await inPage(page, (lab) => lab.get('first'));
  expect([put.outcome, get.outcome, get.siblings]).toEqual(['ok', 'ok', ['value']]);
  test
    .info()
    .annotations.push({ type: 'ms from opening to the answer of a get', description: String(Date.now() - opened) });

  const session = await browser.newBrowserCDPSession();
  const { targetInfos } = await session.send('Target.getTargets', { filter: [{ type: 'worker' }] });
  const nodeWorkers = targetInfos.filter(
    ({ type, title, url }) => type === 'worker' && `${title} ${url}`.includes('node.worker'),
  );
  expect(nodeWorkers).toHaveLength(5);
  const databases = await page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name).sort());
  expect(databases).toEqual(['.logbook', 'n1', 'n2', 'n3', 'n4', 'n5'].map((name) => `ringside/demo/${name}`));
});

test('when a home replica is down, a fallback stores a hint and later hands it off to that replica’s disk', {
  tag: '@main',
}, async ({ page }) => {
  await openLab(page, 'workers', 3);
  const story = await inPage(page, async (lab) => {
    await lab.cut('n1', 'n3');
    // Find a key that produces exactly one deliverable hint when its third replica is killed. To avoid the cut link,
    // skip keys whose replicas include both n1 and n3, or whose third replica is n1 or n3.
    let key = '';
    let started = await lab.put('key 0', 'before');
    for (let i = 0; key === ''; i++) {
      started = await lab.put(`key ${i}`, 'before');
      const list = started.replicas.map(({ node }) => `${node}`);
      const ends = ['n1', 'n3'];
      if (!ends.every((end) => list.includes(end)) && !ends.includes(list[2] ?? 'n1')) key = `key ${i}`;
    }

    await lab.runFor(5000);
    const heldBefore = lab.view('hints').held.size;
    const deliveredBefore = lab.events({ kind: 'HintDeleted' }).length;
    const third = started.replicas[2]?.node ?? 'n1';
    await lab.kill(third);
    const put = await lab.put(key, 'after', started.context === undefined ? {} : { context: started.context });
    const held = lab.view('hints').held.size - heldBefore;

    await lab.start(third);
    await lab.runFor(10_000);
    const delivered = lab.events({ kind: 'HintDeleted' }).length - deliveredBefore;
    const left = lab.view('hints').held.size - heldBefore;

    await lab.kill(third);
    const from = lab.now();
    await lab.start(third);
    const recovered = lab.events({ kind: 'VersionStored', node: third, from }).map((event) => JSON.stringify(event));
    return { third, put, held, delivered, left, recovered };
  });

  expect(story.put.outcome).toBe('ok');
  expect(
    story.put.replicas.filter(
      (replica) =>
        replica.role === 'fallback' && replica.standsInFor === story.third && replica.state === 'acknowledged',
    ),
  ).toHaveLength(1);
  expect(story.held).toBe(1);
  expect([story.delivered, story.left]).toEqual([1, 0]);
  expect(story.recovered.join()).toContain('"preview":"after"');
});

test('a script and seed give the same trace in Node, in the page and on workers; another seed does not', {
  tag: '@nightly',
}, async ({ page }) => {
  const inNode = async (seed: number): Promise<string> => runAllFaultsScenario(await create({}, { seed }));
  const hash = await inNode(7);
  expect(await inNode(7)).toBe(hash);
  for (const executor of ['in-process', 'workers', 'in-process', 'workers'] as const) {
    await openLab(page, executor, 7);
    expect(await inPage(page, runAllFaultsScenario), executor).toBe(hash);
  }
  expect(await inNode(8)).not.toBe(hash);
});
