// How the UI displays the protocol: settings, failure detection, rejections, hints, tombstones, merges and faults.
import {
  inPage,
  networkNode,
  nodeName,
  nodeRow,
  openAddNode,
  openQuiet,
  operations,
  showDetails,
  showTab,
  showVersions,
  stageView,
  toast,
} from '../support/lab-page';
import { pressShortcut } from '../support/runs';
import { expect, test } from '../support/test';

test.use({ viewport: { width: 1920, height: 950 } });

test('the new cluster form offers every setting, validates while typing, and resets to defaults', {
  tag: '@nightly',
}, async ({ page }) => {
  await openQuiet(page, { w: 3 });
  await page.getByRole('button', { name: 'Cluster' }).click();
  await page.getByRole('menuitem', { name: 'New cluster…' }).click();
  const dialog = page.getByRole('dialog', { name: 'New cluster' });
  const names = await inPage(page, (lab) => Object.keys(lab.config).length);
  expect(await dialog.locator('input, select').count()).toBeGreaterThan(names);
  await expect(dialog.getByRole('status')).toHaveText('Resulting cluster: N3 R2 W3 · sloppy quorum · 5 nodes');
  await dialog.getByLabel('Consistency').selectOption('ca');
  await expect(dialog.getByRole('status')).toHaveText('Resulting cluster: N3 R3 W3 · all replicas · 5 nodes'); // the form raises R automatically
  for (const label of ['N: replicas', 'R: read', 'W: write', 'Consistency', 'Conflicts', 'Nodes'])
    await expect(dialog.getByLabel(label).first()).toBeInViewport();
  await expect(dialog.getByLabel('Seed')).toBeHidden();
  await dialog.getByText('More settings').click();
  await dialog.getByLabel('Suspect after (ms)').fill('10');
  await expect(dialog.getByRole('status')).toContainText(
    '“Suspect after (ms)” must be more than “Gossip interval (ms)”',
  );
  await dialog.getByRole('button', { name: 'Defaults' }).click();
  await expect(dialog.getByRole('status')).toHaveText('Resulting cluster: N3 R2 W2 · sloppy quorum · 5 nodes');
  await dialog.getByLabel('Clock limit').fill('4');
  await dialog.getByRole('button', { name: 'Create cluster' }).click();
  await expect(dialog).toBeHidden();
  expect(await inPage(page, (lab) => [lab.config.clockLimit, lab.config.consistency])).toEqual([4, 'ap']);
});

test('suspicions, confirmations and refutations are described, also in the past (rule 23)', {
  tag: '@nightly',
}, async ({ page }) => {
  await openQuiet(page);
  await showTab(page, 'Gossip');
  await showDetails(page);
  await page.getByText('All suspicions').click();
  const stories = page.getByRole('region', { name: 'Suspicions' });
  await expect(stories).toContainText('None so far');
  await inPage(page, async (lab) => {
    await lab.runFor(2000);
    await lab.kill('n3');
    while (lab.events({ kind: 'SuspicionConfirmed' }).length === 0) await lab.runFor(5);
  });
  await expect(stories).toContainText(/n3.*suspected by \d/);
  await expect(stories).toContainText(/no heartbeat for 5\.\d s; n\d confirmed \(1 of 2\)/);
  await expect(page.locator('[data-ring] [data-doubt]')).toHaveCount(0); // only a lesson's network has these arrows

  await inPage(page, (lab) => lab.runFor(3000));
  await expect(stories).toContainText('marked down by 4');

  await inPage(page, async (lab) => {
    await lab.start('n3');
    await lab.runFor(3000);
  });
  await expect(stories).toContainText('no longer suspected');
  await expect(stories).toContainText(/up again with incarnation 2/);
  await stories.getByTitle('Go to this moment').first().click(); // jump to when the node was marked down
  await expect(page.getByText('You are viewing the past')).toBeVisible();
  await expect(stories).toContainText(/suspected by \d|marked down by \d/);
});

test('purged tombstones are reported, and under “grace-only” a stale node resurrects the value (rule 28)', {
  tag: '@nightly',
}, async ({ page }) => {
  const graceOnly = { tombstoneGraceMs: 3000, antiEntropyIntervalMs: 1000, hintedHandoff: false } as const;
  await openQuiet(page, { ...graceOnly, tombstoneReap: 'grace-only' });
  await inPage(page, async (lab) => {
    const { replicas, context } = await lab.put('cart:alice', 'pen');
    const away = replicas.at(-1)?.node ?? '';
    await lab.kill(away);
    await lab.runFor(7000);
    await lab.delete('cart:alice', context === undefined ? {} : { context });
    while (lab.events({ kind: 'TombstoneReaped' }).length < 2) await lab.runFor(500);
    (globalThis as { away?: string }).away = away;
  });
  await operations(page).last().getByRole('button').first().click();
  await showVersions(page);
  await showDetails(page);
  const story = page.getByRole('region', { name: 'Key history' });
  await expect(story).toContainText(/n\d purged the tombstone D2: its grace period had expired/);
  await expect(page.locator('[data-status=reaped]')).toContainText(/purged.*✝ deleted/);
  await inPage(page, async (lab) => {
    await lab.start((globalThis as { away?: string }).away ?? '');
    while (lab.events({ kind: 'KeyResurrected' }).length === 0) await lab.runFor(500);
  });
  await expect(story).toContainText(/D1 was resurrected on n\d, after its tombstone was purged/);
  await expect(page.locator('[data-version][data-status=current]')).toContainText('D1');
});

test('a three-way merge marks the common ancestor and lists conflicting fields', { tag: '@nightly' }, async ({
  page,
}) => {
  await openQuiet(page, { conflicts: 'merge' });
  const write = (notes: readonly string[]) =>
    inPage(
      page,
      async (lab, [left, right]) => {
        const first = await lab.put('cart', { items: ['pen'], note: 'a' });
        const context = first.context === undefined ? {} : { context: first.context };
        await Promise.all([
          lab.put('cart', { items: ['pen', 'ink'], note: left }, { ...context, via: 'n1' }),
          lab.put('cart', { items: ['pen', 'cup'], note: right }, { ...context, via: 'n4' }),
        ]);
        await lab.get('cart');
        await lab.whenIdle();
      },
      notes,
    );
  await write(['a', 'a']);
  await operations(page).last().getByRole('button').first().click();
  await showVersions(page);
  await expect(operations(page).last()).toContainText(/get cart .*?ok · merged 2/);
  await expect(page.locator('[data-merge=merged]')).toContainText('merged by n');
  await expect(page.locator('[data-version]', { hasText: 'ancestor' })).toContainText('D1');
  await showDetails(page);
  await expect(page.getByRole('region', { name: 'Key history' })).toContainText(/merged D2 and D3 for r\d/);

  await openQuiet(page, { conflicts: 'merge' });
  await write(['b', 'c']);
  await operations(page).last().getByRole('button').first().click();
  await showVersions(page);
  await expect(page.locator('[data-merge=conflict]')).toContainText('note differs');
  await expect(page.getByRole('region', { name: 'Key history' })).toContainText(/note: "[bc]" or "[bc]"/);
});

test('the ring updates when nodes join and leave, and history shows the earlier ring (rule 32)', async ({ page }) => {
  await openQuiet(page);
  await inPage(page, async (lab) => {
    for (let i = 0; i < 20; i++) await lab.put(`key ${i}`, i);
  });
  await openAddNode(page);
  const dialog = page.getByRole('dialog', { name: 'Add a node' });
  await expect(dialog).toContainText(/[12]\d\s% of the keys change owner; modulo would move [78]\d\s%/);
  await dialog.getByText('More options').click();
  await dialog.getByLabel('Capacity').fill('2');
  await dialog.getByRole('button', { name: 'Add the node' }).click();
  await expect(toast(page)).toContainText('n6 is about to join the ring');
  await toast(page).hover(); // a toast under the pointer does not expire by itself
  await inPage(page, async (lab) => {
    while (lab.events({ kind: 'RangeStreamStarted' }).length === 0) await lab.runFor(10);
  });
  await expect(toast(page)).toBeHidden();
  await expect(networkNode(page, 'n6')).toContainText('joining');
  await expect(page.locator('[data-joins=n6]')).toBeVisible();
  await expect(page.locator('[data-sample]').first()).toContainText(/key \d+ is on the next.*n6.*3 replicas/);
  const midway = await inPage(page, (lab) => lab.now());

  await inPage(page, (lab) => lab.whenIdle());
  await expect(nodeRow(page, 'n6')).toContainText(/^n6.*cap 2×.*\d+ keys/);
  // The last caption can be about the handoff of another key than the form's, which no picture draws.
  await expect(async () => {
    for (const link of await page.locator('[data-caption-link]').all()) await link.click({ timeout: 5000 });
    expect(await page.locator('[data-band="n6"]').count()).toBe(1);
  }).toPass();

  await page.getByRole('button', { name: 'More actions for n2' }).click();
  await page.getByRole('menuitem', { name: 'Remove from the ring…' }).click();
  const question = page.getByRole('dialog', { name: 'Remove n2 from the ring?' });
  await expect(question).toContainText('of the keys change owner');
  await question.getByRole('button', { name: 'Remove n2' }).click();
  await inPage(page, (lab) => lab.whenIdle());
  await expect(networkNode(page, 'n2')).toHaveCount(0);
  await expect(page.locator('[data-band="n2"]')).toHaveCount(0);

  await pressShortcut(page, 'Home');
  await expect(page.getByText('You are viewing the past')).toBeVisible();
  await expect(page.locator('[data-ring] [data-node]')).toHaveCount(5); // the original n1 to n5
  await page.getByRole('button', { name: 'Enlarge Hash ring' }).click();
  await expect(page.getByRole('region', { name: 'Shares of the ring' })).toContainText('n2: 16 virtual nodes');
  expect(midway).toBeGreaterThan(0);
});

test('the page’s advice lets a ring of N nodes recover after a majority of them die (rule 33)', {
  tag: '@nightly',
}, async ({ page }) => {
  await openQuiet(page, { nodes: 3 });
  const advance = () => inPage(page, (lab) => lab.runFor(20_000));
  const dialog = page.getByRole('dialog');
  const openRemoval = async (node: string) => {
    await page.getByRole('button', { name: `More actions for ${node}` }).click();
    await page.getByRole('menuitem', { name: 'Remove from the ring…' }).click();
  };
  const expectRejection = async (node: string, reason: string) => {
    await openRemoval(node);
    await expect(dialog).toContainText(reason);
    await expect(dialog.getByRole('button', { name: `Remove ${node}` })).toBeDisabled();
    await dialog.getByRole('button', { name: 'Cancel' }).click();
  };
  await inPage(page, async (lab) => {
    await lab.put('k', 'v');
    await lab.kill('n2');
    await lab.kill('n3');
  });
  await expectRejection('n2', 'Add a node first, or replace n2');

  await inPage(page, async (lab) => {
    await lab.addNode();
    await lab.addNode();
  });
  await advance();
  for (const again of ['', ' again']) {
    for (const node of ['n2', 'n3']) {
      await openRemoval(node);
      await dialog.getByRole('button', { name: `Remove ${node}${again}`, exact: true }).click();
      await inPage(page, (lab) => lab.runFor(20));
      await expect(nodeRow(page, node)).toContainText('down · leaving');
    }
    await advance();
  }
  await expect(nodeRow(page, 'n2')).toContainText('down · removed');
  await expect(networkNode(page, 'n3')).toHaveCount(0);
  await expect(page.getByTitle('All settings of this cluster')).toContainText('3 nodes');
  await expect(page.locator('[data-stage]').getByText('n2 and n3 are down')).toBeHidden();
  await expectRejection('n2', 'n2 has already left the ring');
  expect(await inPage(page, async (lab) => (await lab.get('k')).siblings)).toEqual(['v']);
});

test('the ring warns only about an isolated node, not about its peers or a ring’s only member', {
  tag: '@nightly',
}, async ({ page }) => {
  await openQuiet(page, { nodes: 3, n: 1, r: 1, w: 1 });
  await inPage(page, async (lab) => {
    await lab.partition([['n1']]);
    await lab.runFor(20_000);
  });
  await expect(nodeRow(page, 'n1')).toContainText('up, but isolated');
  await expect(nodeRow(page, 'n2').locator(':not(.sr-only)', { hasText: 'suspected' })).toHaveCount(0);

  await inPage(page, async (lab) => {
    for (const node of ['n2', 'n3']) await lab.kill(node);
    for (const node of ['n2', 'n3', 'n2', 'n3']) await lab.removeNode(node);
    await lab.runFor(30_000);
  });
  await expect(nodeRow(page, 'n3')).toContainText('removed');
  await expect(nodeRow(page, 'n1')).not.toContainText('isolated');
});

test('the Storage tab exports a node’s disk as a zip and imports it into a stopped node (rules 15, 31)', async ({
  page,
}) => {
  await openQuiet(page, { nodes: 4, antiEntropy: false, readRepair: false, hintedHandoff: false });
  const preference = await inPage(page, async (lab) =>
    (await lab.put('cart', 'milk')).replicas.map(({ node }) => node),
  );
  const owner = preference[0] ?? '';
  const stranger = ['n1', 'n2', 'n3', 'n4'].find((node) => !preference.includes(node as never)) ?? '';
  await showTab(page, 'Storage');
  const openMenu = () => page.getByRole('button', { name: 'Disk', exact: true }).click();
  const disk = page.getByRole('menu', { name: 'Disk' });

  await nodeName(page, owner).click();
  await openMenu();
  await expect(disk.getByRole('menuitem', { name: 'Import disk' })).toBeDisabled();
  await expect(disk).toContainText(`${owner} must be down first.`);
  const downloading = page.waitForEvent('download');
  await disk.getByRole('menuitem', { name: 'Export disk' }).click();
  const download = await downloading;
  expect(download.suggestedFilename()).toBe(`${owner}-leveldb.zip`);
  const zip = await download.path();

  await inPage(page, (lab, node) => lab.kill(node), stranger);
  await nodeName(page, stranger).click();
  const chosen = page.waitForEvent('filechooser');
  await openMenu();
  await disk.getByRole('menuitem', { name: 'Import disk' }).click();
  await (await chosen).setFiles({ name: 'holiday.zip', mimeType: 'application/zip', buffer: Buffer.from('no zip') });
  await expect(toast(page)).toContainText('This file cannot be imported: it is not a zip file.');

  await page.getByLabel(`Zip to import as the disk of ${stranger}`).setInputFiles(zip);
  await expect.poll(() => inPage(page, (lab) => lab.events({ kind: 'DiskImported' }).length)).toBe(1);
  await expect(toast(page).filter({ hasText: `Restart ${stranger} to use it.` })).toBeVisible();
  await expect(stageView(page, 'Storage')).toContainText(/Imported: \d+ records? in \d+ files?/);
  await inPage(page, (lab, node) => lab.start(node), stranger);
  await expect(page.getByRole('region', { name: 'Engine' })).toBeVisible();
  expect(
    await inPage(
      page,
      (lab, node) => [...(lab.view('versions').get('cart')?.holders.keys() ?? [])].includes(node as never),
      stranger,
    ),
  ).toBe(true);
});
