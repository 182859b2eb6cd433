// How the UI displays the protocol: settings, failure detection, rejections, hints, tombstones, merges and faults.
import {
  client,
  inPage,
  liveNodes,
  networkNode,
  nodeName,
  nodeRow,
  openAddNode,
  openQuiet,
  operations,
  putByHand,
  showDetails,
  showNodeDetails,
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

test('a put rejected in cp mode shows the replicas needed and reached, and suggests a retry (rule 18)', async ({
  page,
}) => {
  await openQuiet(page, { consistency: 'cp' });
  const list = await inPage(page, async (lab) => {
    const { replicas } = await lab.put('cart:alice', 'one');
    const nodes = replicas.map(({ node }) => node);
    await lab.partition([nodes.slice(0, 1)]);
    await lab.runFor(8000);
    return nodes;
  });
  const [first, second] = list;
  await page.getByRole('button', { name: /^via / }).click();
  await page.getByRole('menuitemcheckbox', { name: new RegExp(`^${first}`) }).click();
  await putByHand(page, 'cart:alice', 'two');
  const refused = operations(page).last();
  const advice = `or retry via ${second}, which can reach enough replicas.`;
  await expect(refused).toContainText(/put cart:alice .*?unavailable/);
  await expect(refused).toContainText(`needs 2 of ${[...list].join(' ')}, reached 1 (${first})`);
  await expect(refused).toContainText(advice);
  await expect(page.locator('[data-caption]')).toContainText(`it needed 2 replicas, and only ${first} seemed up`);
  await expect(toast(page)).toHaveCount(0); // it would repeat the caption, and cover a node
  await refused.getByRole('button').first().click();
  const card = refused.getByText(`Sent to ${first}.`);
  await expect(card).toBeVisible();
  await refused.getByRole('button').first().click(); // a second click deselects it
  await expect(card).toBeHidden();

  await refused.getByRole('button', { name: 'Why?' }).click();
  await expect(page.getByRole('region', { name: 'Why', exact: true })).toContainText(`Cut off from ${first}`);
});

test('a fallback lists its hints with age and expiry, and the intended node shows them as pending (rule 26)', async ({
  page,
}) => {
  await openQuiet(page, { hintWindowMs: 20_000 });
  const holder = await inPage(page, async (lab) => {
    await lab.kill('n3');
    await lab.runFor(8000);
    for (let i = 0; i < 6; i++) await lab.put(`key ${i}`, i);
    return [...lab.view('hints').held.values()][0]?.holder ?? '';
  });
  await expect(nodeRow(page, 'n3')).toContainText(/down( · )?\d hints? pending/);
  await showNodeDetails(page, holder);
  const hints = page.getByRole('region', { name: `Hints of ${holder}` });
  await expect(hints.getByRole('listitem').first()).toContainText(
    /for n3key \d0\.\d s oldexpires in \d+\.\d s · no delivery attempts/,
  );
  await showNodeDetails(page, 'n3');
  await expect(page.getByRole('region', { name: 'Hints of n3' })).toContainText(/\d hints? (is|are) pending for n3/);
  await inPage(page, (lab) => lab.runFor(25_000));
  await expect(nodeRow(page, 'n3')).not.toContainText('pending');
  await showTab(page, 'Events');
  await expect(page.getByText(/dropped its hint of key \d for n3/).first()).toBeVisible();
});

test('a deletion appears as a tombstone with a grace period countdown (rule 28)', async ({ page }) => {
  await openQuiet(page, { tombstoneGraceMs: 20_000, antiEntropy: false });
  await putByHand(page, 'gone', 'soon');
  await client(page).getByRole('button', { name: 'Get', exact: true }).click();
  await expect(client(page)).toContainText('from its last get');
  await client(page).getByRole('button', { name: 'Delete', exact: true }).click();
  await showVersions(page);
  const tombstone = page.locator('[data-version][data-status=current]');
  await expect(tombstone).toContainText(/✝ deleted · (19|20)\.\d s left/);
  await inPage(page, (lab) => lab.runFor(5000));
  await expect(tombstone).toContainText(/✝ deleted · 1[45]\.\d s left/);
  await tombstone.click();
  await expect(page.getByRole('region', { name: 'Selected version' })).toContainText(
    'once every replica is known to have it',
  );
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

test('under last-write-wins, the page shows a node’s clock skew and marks its losing write as discarded', async ({
  page,
}) => {
  await openQuiet(page, { conflicts: 'last-write-wins' });
  await page.getByRole('button', { name: 'More actions for n4' }).click();
  await page.getByRole('menuitem', { name: 'Clock and disk…' }).click();
  const dialog = page.getByRole('dialog', { name: 'Clock and disk of n4' });
  await dialog.getByRole('button', { name: '−2000 ms' }).click();
  await dialog.getByLabel('to (ms)').fill('12');
  await dialog.getByRole('button', { name: 'Set the disk latency' }).click();
  await page.keyboard.press('Escape');
  for (const fault of [/^( · )?clock −2 s$/, /^( · )?disk 1–12 ms$/])
    await expect(nodeRow(page, 'n4').getByText(fault)).toBeVisible();
  await expect(networkNode(page, 'n4')).toContainText('−2 s');
  await inPage(page, async (lab) => {
    await lab.runFor(3000);
    await Promise.all([
      lab.put('cart:alice', 'right', { via: 'n1' }),
      lab.put('cart:alice', 'late clock', { via: 'n4' }),
    ]);
    await lab.whenIdle();
  });
  await operations(page).last().getByRole('button').first().click();
  await showVersions(page);
  await showDetails(page);
  const lost = page.locator('[data-status=overruled]');
  await expect(lost).toContainText('late clock');
  await expect(lost).toHaveAttribute('aria-label', /was discarded: D\d has a later timestamp/);
  await expect(page.getByRole('region', { name: 'Key history' })).toContainText(
    /D\d \(written 1\.\d+ s\) in favour of the concurrent write D\d/,
  );
});

test('a node paused from the palette is alive but unresponsive, and resuming it can be undone', async ({ page }) => {
  await openQuiet(page);
  const runFromPalette = async (what: string) => {
    await page.keyboard.press('Control+k');
    await page.keyboard.type(what);
    await page.keyboard.press('Enter');
  };
  await runFromPalette('pause n2');
  await expect(nodeRow(page, 'n2')).toContainText('paused: unresponsive');
  await expect(networkNode(page, 'n2')).toHaveAttribute('data-state', 'live');
  await runFromPalette('resume n2');
  await expect(nodeRow(page, 'n2')).toContainText('0 keys');
  await page.keyboard.press('Control+z');
  await expect(nodeRow(page, 'n2')).toContainText('paused');
  await expect(liveNodes(page)).toHaveCount(5);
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
