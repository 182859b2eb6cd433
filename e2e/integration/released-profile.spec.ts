// Browser profiles written by earlier releases open with all their data.

import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, type Page } from '@playwright/test';
import { execaSync } from 'execa';
import { fixturePath } from '#base/testing/fixtures.ts';
import { replay } from '#simulator/lab/node-lab.ts';
import { parseRun } from '#simulator/lab/runs/run-file.ts';
import { decodeLessonLink, decodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { browserLaunchOptions, pageLaunchOptions } from '../../scripts/browsers/find-browser.mjs';
import { client, inPage, liveNodes, networkNode, showTab } from '../support/lab-page';
import { pressShortcut, runsButton } from '../support/runs';
import { logInAgain, storedWork } from '../support/stored-work';
import { expect, test } from '../support/test';

/** The origin that the profile's data belongs to. */
const ORIGIN = 'http://localhost:4173';

/** Unpacks a profile fixture into a temporary folder for the duration of `use`. */
async function withProfile(fixture: string, use: (profile: string) => Promise<void>): Promise<void> {
  const profile = mkdtempSync(join(tmpdir(), 'ringside-released-'));
  try {
    mkdirSync(join(profile, 'Default'));
    // Pass the archive through stdin, because GNU tar takes a Windows drive letter for a host name.
    execaSync('tar', ['-xzf', '-'], { inputFile: fixturePath(fixture), cwd: join(profile, 'Default') });
    await use(profile);
  } finally {
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  }
}

/** Opens the current build at the origin that the released profile's data belongs to. */
async function openIn(
  profile: string,
  baseURL: string,
  origin = ORIGIN,
  { args, ...options } = pageLaunchOptions(),
): Promise<{ page: Page; close: () => Promise<void> }> {
  const rule = `--host-resolver-rules=MAP ${new URL(origin).host} 127.0.0.1:${new URL(baseURL).port}`;
  const context = await chromium.launchPersistentContext(profile, { ...options, args: [...args, rule] });
  const page = context.pages()[0] ?? (await context.newPage());
  await page.goto(origin);
  return { page, close: () => context.close() };
}

/**
 * Asserts that all data from the first release is present. The pending hint listed in the fixture's README is not
 * checked, because the first release itself cannot find it in this profile.
 */
async function expectReleasedData(page: Page): Promise<void> {
  await expect(liveNodes(page)).toHaveCount(5);
  await expect(networkNode(page, 'n2')).toHaveAttribute('data-state', 'dead');
  const found = await inPage(page, async (lab) => {
    await lab.speed(2);
    const valuesOf = async (key: string) => (await lab.get(key)).siblings ?? [];
    const numbered = await Promise.all(Array.from({ length: 300 }, (_, i) => valuesOf(`key:${i}`)));
    const wrong = numbered.flatMap((values, i) => {
      const expected = i === 7 ? [] : [i === 3 ? { n: 'hinted' } : { n: i, text: `värde ${i}` }];
      return JSON.stringify(values) === JSON.stringify(expected) ? [] : [`key:${i} ${JSON.stringify(values)}`];
    });
    const blob = (await valuesOf('blob')).map((value) => [...(value as Uint8Array)]);
    const keys = ['user:1234:name', 'user:1234:age', '空 key <b>', 'empty', 'cart'];
    return {
      wrong,
      blob,
      others: Object.fromEntries(await Promise.all(keys.map(async (key) => [key, await valuesOf(key)]))),
      members: lab.view('ring').members.map(({ id }) => id),
    };
  });
  expect(found).toEqual({
    wrong: [],
    blob: [[0, 1, 2, 254, 255]],
    others: {
      'user:1234:name': ['Alice'],
      'user:1234:age': [30],
      '空 key <b>': ['<img src=x>'],
      empty: [''],
      cart: ['left', 'right'],
    },
    members: ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'],
  });
}

/** Asserts that the run exports to a file and replays from the disk snapshots in it. */
async function expectShared(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Share' }).click();
  const downloading = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download file' }).click();
  const run = parseRun(await readFile(await (await downloading).path(), 'utf8'));
  const again = await replay(run);
  expect(await again.traceHash()).toBe(run.trace);
  await again.close();
}

/** Asserts that the stored ring can still change. */
async function expectNodeToJoin(page: Page): Promise<void> {
  const { added, members } = await inPage(page, async (lab) => {
    await lab.pause();
    const added = await lab.addNode();
    await lab.runFor(10_000);
    return { added, members: lab.view('ring').members.map(({ id }) => id) };
  });
  expect(members).toContain(added);
}

/** Asserts that a write can be undone on the workers, and that the data from before stays. */
async function expectUndo(page: Page, oldKey = 'key:1'): Promise<void> {
  const read = (key: string) => inPage(page, async (lab, given) => (await lab.get(given)).siblings, key);
  await inPage(page, (lab) => lab.speed(2).then(() => lab.play()));
  const before = await read(oldKey);
  await inPage(page, (lab) => lab.put('typo', 1));

  await page.getByRole('button', { name: 'Undo the put of “typo”' }).click();
  await expect(page.getByText('Undone: the put of “typo”').first()).toBeVisible();
  expect([await read('typo'), await read(oldKey), before?.length]).toEqual([[], before, 1]);
  expect(await inPage(page, (lab) => lab.executor)).toBe('workers');
}

test('a cluster saved by the first release keeps its data, can be shared, and can restart its dead node', async ({
  baseURL,
}) => {
  await withProfile('released/ca1b459-profile.tgz', async (profile) => {
    const first = await openIn(profile, baseURL ?? '');
    await expect(first.page.getByText('The history before the last reload could not be restored')).toBeVisible();
    await expectReleasedData(first.page);
    expect(await first.page.evaluate(() => localStorage.getItem('ringside/demo'))).toBeNull();
    await expectUndo(first.page);
    await expectShared(first.page);
    await first.close();

    const second = await openIn(profile, baseURL ?? '');
    await expectReleasedData(second.page);
    const healed = await inPage(second.page, async (lab) => {
      await lab.start('n2');
      await lab.runFor(30_000);
      await lab.whenIdle();
      return (await lab.get('key:3', { via: 'n2' })).siblings;
    });
    expect(healed).toEqual([{ n: 'hinted' }]);
    await expect(liveNodes(second.page)).toHaveCount(6);
    await expectNodeToJoin(second.page);
    await second.close();
  });
});

test('a browser profile from release b12e556 opens with its data, history and saved run', async ({ baseURL }) => {
  await withProfile('released/b12e556/profile.tgz', async (profile) => {
    const { page, close } = await openIn(profile, baseURL ?? '');
    await expect(liveNodes(page)).toHaveCount(5);
    await expect(networkNode(page, 'n2')).toHaveAttribute('data-state', 'dead');
    const found = await inPage(page, async (lab) => {
      await lab.speed(2);
      const keys = ['cart', ...Array.from({ length: 40 }, (_, i) => `key:${i}`)];
      const [cart, ...numbered] = await Promise.all(keys.map(async (key) => (await lab.get(key)).siblings));
      await lab.pause();
      return { cart: cart?.toSorted(), numbered, members: lab.view('ring').members.length };
    });
    expect(found).toEqual({
      cart: ['left', 'right'],
      numbered: Array.from({ length: 40 }, (_, n) => [{ n }]),
      members: 6,
    });

    await expect.poll(() => inPage(page, (lab) => lab.events({ from: 0 })[0]?.at)).toBe(0);
    await pressShortcut(page, 'Home');
    await expect(page.getByTestId('lab-clock')).toHaveText('0.000 s');
    await expect(networkNode(page, 'n2')).toHaveAttribute('data-state', 'live');
    await page.getByRole('button', { name: 'Back to now' }).click();
    await expectNodeToJoin(page);

    await page.getByRole('button', { name: 'Cluster' }).click();
    await page.getByRole('menuitem', { name: 'Open a run…' }).click();
    await page.getByRole('list', { name: 'Saved runs' }).getByRole('button', { name: 'Week 3' }).first().click();
    await expectMatchingRun(page);
    await close();
  });
});

test('a cluster from release 3992a629 keeps its data and its elected claimant, and can grow', async ({ baseURL }) => {
  await withProfile('released/3992a629/profile.tgz', async (profile) => {
    const { page, close } = await openIn(profile, baseURL ?? '', 'http://127.0.0.1:4173');
    await expect(liveNodes(page)).toHaveCount(5);
    const found = await inPage(page, async (lab) => {
      await lab.speed(2);
      const keys = ['cart', ...Array.from({ length: 20 }, (_, i) => `key:${i}`)];
      const [cart, ...numbered] = await Promise.all(keys.map(async (key) => (await lab.get(key)).siblings));
      return { cart: cart?.toSorted(), numbered, term: lab.view('ring').term };
    });
    expect(found).toEqual({
      cart: ['left', 'right'],
      numbered: Array.from({ length: 20 }, (_, n) => [{ n }]),
      term: 1,
    });
    await expectNodeToJoin(page);
    await close();
  });
});

async function expectTwentyKeys(page: Page): Promise<void> {
  const values = await inPage(page, async (lab) => {
    await lab.speed(2);
    return Promise.all(Array.from({ length: 20 }, async (_, i) => (await lab.get(`key:${i}`)).siblings));
  });
  expect(values).toEqual(Array.from({ length: 20 }, (_, n) => [{ n }]));
}

const debuggerHas = (call: string) => async (page: Page) => {
  await page.goto(new URL('#debug-conflict', page.url()).href);
  await expect(page.getByText('// kept by the developer')).toBeVisible();
  await expect(page.getByRole('textbox', { name: 'Call', exact: true })).toHaveValue(call);
};

/** What each profile holds besides its twenty keys. */
const SAVED_WORK = {
  ada1fe61: async (page: Page) => {
    expect(await inPage(page, async (lab) => (await lab.get('cart')).siblings?.toSorted())).toEqual(['left', 'right']);
    await page.getByRole('button', { name: 'Course', exact: true }).click();
    await expect(page.locator('[data-chapter="1"]')).toContainText('Task skipped');
  },
  cf2f4f18: debuggerHas('merge(local, remote)'),
  f3726980: debuggerHas('join(remote, local).value'),
};

for (const [release, expectSavedWork] of Object.entries(SAVED_WORK))
  test(`a browser profile from release ${release} opens with its keys and saved work`, async ({ baseURL }) => {
    await withProfile(`released/${release}/profile.tgz`, async (profile) => {
      const { page, close } = await openIn(profile, baseURL ?? '', 'http://127.0.0.1:4173');
      await expect(liveNodes(page)).toHaveCount(5);

      await expectTwentyKeys(page);
      await expectSavedWork(page);
      await close();
    });
  });

test('a cluster from release ece28458 opens with its three regions and its keys', async ({ baseURL }) => {
  await withProfile('released/ece28458/profile.tgz', async (profile) => {
    const { page, close } = await openIn(profile, baseURL ?? '', 'http://127.0.0.1:4173');
    await expect(liveNodes(page)).toHaveCount(9);

    expect(await inPage(page, (lab) => lab.config.replicasPerDc)).toEqual({ us: 3, eu: 3, asia: 3 });
    await expectTwentyKeys(page);
    await close();
  });
});

for (const release of ['75c538af', '45c0b4f1', 'd6ebba60'])
  test(`a cluster from release ${release} opens with its keys`, async ({ baseURL }) => {
    await withProfile(`released/${release}/profile.tgz`, async (profile) => {
      const { page, close } = await openIn(profile, baseURL ?? '', 'http://127.0.0.1:4173');
      await expect(liveNodes(page)).toHaveCount(5);
      await expectTwentyKeys(page);
      await close();
    });
  });

for (const release of ['490dd679', 'bd2fd933', '10f0e110'])
  test(`a profile from release ${release} keeps all its work if localStorage is emptied after one visit`, async ({
    baseURL,
  }) => {
    const link = (await readFile(fixturePath('released/490dd679/homework/link.txt'), 'utf8')).trim();
    const origin = 'http://127.0.0.1:4173';
    await withProfile(`released/${release}/profile.tgz`, async (profile) => {
      // One profile opens in the full browser. The others use its headless shell, which starts much faster.
      const usesLocalStorage = release === '490dd679';
      const options = usesLocalStorage ? browserLaunchOptions() : pageLaunchOptions();
      const { page: first, close } = await openIn(profile, baseURL ?? '', origin, options);
      for (const name of usesLocalStorage ? ['progress', 'assignments', 'assignment-draft', 'conflict'] : [])
        await expect.poll(() => storedWork(first, `ringside.${name}`, 'legacy')).not.toBe('');

      const page = await logInAgain(first);
      await page.goto(origin);
      await expect(liveNodes(page)).toHaveCount(5);
      await expectTwentyKeys(page);
      await runsButton(page).click();
      await expect(page.getByRole('menuitem')).toHaveText([/^Branch/, 'Open a run…']);

      await page.goto(`${origin}/#lessons`);
      await expect(page.getByText(/^2 of \d+ chapters done/)).toBeVisible();
      await page.goto(`${origin}/#assign`);
      await expect(page.getByLabel('Title')).toHaveValue('Draft for week 9');
      await page.goto(`${origin}/#debug-conflict`);
      await expect(page.getByText('quince').first()).toBeVisible();
      await page.goto(origin + new URL(link).hash);
      await expect(page.getByText('Student C')).toBeVisible();
      await expect(page.getByText('cannot read some of your saved work')).toHaveCount(0);
      await close();
    });
  });

test('the branch of an Undo from release 2d20365e stays under Runs', async ({ baseURL }) => {
  await withProfile('released/2d20365e/profile.tgz', async (profile) => {
    const { page, close } = await openIn(profile, baseURL ?? '', 'http://127.0.0.1:4173');
    const read = (key: string) =>
      inPage(
        page,
        async (lab, given) => {
          await Promise.all([lab.speed(2), lab.play()]);
          return (await lab.get(given)).siblings;
        },
        key,
      );
    await expect(liveNodes(page)).toHaveCount(5);
    expect(await read('door:2')).toEqual(['oops']);

    await runsButton(page).click();
    await page.getByRole('menuitem', { name: 'My run (continued)' }).click();
    await expectMatchingRun(page);
    expect([await read('door:2'), await read('lamp:3')]).toEqual([['open'], ['on']]);

    await page.getByRole('button', { name: 'Back to my cluster' }).click();
    await expectUndo(page, 'door:2');
    await close();
  });
});

test('the disks that an Undo of release eab4b4f76 rewrote open, with its saved run and its form', async ({
  baseURL,
}) => {
  await withProfile('released/eab4b4f76/profile.tgz', async (profile) => {
    const { page, close } = await openIn(profile, baseURL ?? '', 'http://127.0.0.1:4173');
    await expect(networkNode(page, 'n2')).toHaveAttribute('data-state', 'dead');
    await expect(client(page).getByLabel('Key')).toHaveValue('lamp:3');
    await expect(client(page).getByLabel('Value', { exact: true })).toHaveValue('unsent');

    const values = await inPage(page, async (lab) => {
      await Promise.all([lab.speed(2), lab.play()]);
      return Promise.all(['door:2', 'lamp:3', 'desk:4', 'dor:2'].map(async (key) => (await lab.get(key)).siblings));
    });
    expect(values).toEqual([['open'], ['on'], [{ by: 'A', days: 2 }], []]);
    await expectUndo(page, 'door:2');

    await runsButton(page).click();
    await page.getByRole('menuitem', { name: /^Before Undo of the put of “dor:2”/ }).click();
    await expectMatchingRun(page);
    await close();
  });
});

// CI undoes a write in the oldest profile and in the newest.
for (const release of readdirSync(fixturePath('released')))
  if (existsSync(fixturePath(`released/${release}/profile.tgz`)))
    test(`an Undo works in the profile of release ${release}`, { tag: '@nightly' }, async ({ baseURL }) => {
      await withProfile(`released/${release}/profile.tgz`, async (profile) => {
        const { page, close } = await openIn(
          profile,
          baseURL ?? '',
          release === 'b12e556' ? ORIGIN : 'http://127.0.0.1:4173',
        );
        await expect(liveNodes(page).first()).toBeVisible();
        await showTab(page, 'Overview');
        // That student's cluster has no data.
        if (release === '00dde93') await inPage(page, (lab) => lab.put('key:1', 1));
        await expectUndo(page, release === 'eab4b4f76' ? 'door:2' : 'key:1');
        await close();
      });
    });

test('homework saved by release 00dde93 keeps its points and code after its database is migrated', async ({
  baseURL,
}) => {
  const link = (await readFile(fixturePath('released/00dde93/homework/link.txt'), 'utf8')).trim();
  await withProfile('released/00dde93/profile.tgz', async (profile) => {
    for (const _launch of ['migrating', 'migrated']) {
      const { page, close } = await openIn(profile, baseURL ?? '', link);
      await expect(page.getByText('9 of 9 points')).toBeVisible();
      const names = await page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name));
      expect(names).not.toContain('ringside-code');
      await page.getByRole('link', { name: 'Coding:' }).click();
      await expect(page.getByRole('textbox', { name: 'Your JavaScript code' })).toContainText('return');
      await close();
    }
  });
});

test('links created by release b12e556 still open', async ({ page }) => {
  const links = (await readFile(fixturePath('released/b12e556/links.txt'), 'utf8')).trim().split('\n');
  for (const link of links.slice(0, 2)) {
    await page.goto(`/${new URL(link).hash}`);
    await expectMatchingRun(page);
    expect((await inPage(page, (lab) => lab.traceHash())).slice(0, 12)).toBe(decodeRunLink(link)?.trace);
    await page.goto('about:blank');
  }
  const lessonLink = links[2] ?? '';
  await page.goto(`/${new URL(lessonLink).hash}`);
  await expect(page.getByText(JSON.parse(decodeLessonLink(lessonLink) ?? '').title).first()).toBeVisible();
});

/** Asserts that a run is open, with no warning that its trace differs from the recorded one. */
async function expectMatchingRun(page: Page): Promise<void> {
  const banner = page.getByRole('region', { name: 'Run', exact: true });
  await expect(banner).toBeVisible();
  await expect(banner).not.toContainText('version of Ringside');
}
