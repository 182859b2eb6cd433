// A whole lecture in one cluster. Its link and its slides show what the lecturer's page showed.
import type { Page } from '@playwright/test';
import {
  chooseVia,
  client,
  clientTab,
  createLab,
  guaranteeIndicator,
  HINT_LEAVES,
  inPage,
  liveNodes,
  networkNode,
  openPage,
  openQuiet,
  operations,
  putByHand,
  runCommand,
  showNodeDetails,
  showTab,
  stageView,
} from '../support/lab-page';
import { expect, test } from '../support/test';

interface Picture {
  readonly view: string | undefined;
  readonly key: string | undefined;
  readonly contents: readonly string[];
}

/** `caption` is undefined where the live view words the moment itself. */
type Moment = Picture & { readonly caption: string | undefined };

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Runs in the page. */
function readPicture(root: Element): Picture {
  const all = (selector: string) =>
    [...root.querySelectorAll<HTMLElement>(selector)].filter((each) => each.closest('[data-figure]') === null);
  const values = all('[data-replica], [data-hints]').map(
    ({ dataset, title, firstElementChild: chip }) =>
      `${dataset.replica ?? `hint on ${dataset.hints}`}: ${title || chip?.getAttribute('title')}`,
  );
  const entries = all('[data-entry]').map(({ dataset }) => `${dataset.entry} ${dataset.fate ?? ''}`);
  const stopped = all('[data-node][data-state]:not([data-state=live])').map(({ dataset }) => `${dataset.node} stopped`);
  const [named] = all('[data-sample], [data-key]');

  return {
    view: all('[data-diagram]')[0]?.dataset.diagram,
    key: all('[data-about]')[0]?.dataset.about ?? named?.dataset.sample ?? named?.dataset.key,
    contents: [...values, ...entries, ...stopped].sort(),
  };
}

async function readMoment(page: Page): Promise<Moment> {
  const stage = page.locator('[data-stage]');
  await stage.evaluate(async (root) => {
    for (let frames = 0; frames < 3; frames++) {
      await new Promise(requestAnimationFrame);
      if (root.querySelector('[aria-busy=true]') || !root.querySelector('[data-diagram]')) frames = -1;
    }
  });
  const caption = await page
    .locator('[data-caption]')
    .evaluate((text) => (text.dataset.caption ? text.textContent : undefined));
  return { caption, ...(await stage.evaluate(readPicture)) };
}

async function giveLecture(page: Page): Promise<readonly Moment[]> {
  const moments: Moment[] = [];
  const caption = page.locator('[data-caption]');
  const idle = (ms: number) => inPage(page, (lab, given) => lab.runFor(given), ms);
  const note = async (text: RegExp) => {
    await expect(caption).toHaveText(text);
    moments.push(await readMoment(page));
  };
  const stepTo = async (last: RegExp) => {
    do {
      const before = (await caption.textContent()) ?? '';
      await button(page, 'Next').dispatchEvent('click');
      await expect(caption).not.toHaveText(before);
      // Next can stop between two events of one instant, such as the timeouts of n3 and n4, which share a caption.
      await idle(0.001);
      if (HINT_LEAVES.test((await caption.textContent()) ?? '')) continue;

      await expect(caption).not.toContainText('n3 has not responded');
      await note(/./);
      expect(moments.length, `no caption matches ${last}`).toBeLessThan(100);
    } while (!last.test((await caption.textContent()) ?? ''));
  };
  const put = async (key: string, value: unknown, last = /succeeds|acknowledge/) => {
    await putByHand(page, key, JSON.stringify(value));
    await stepTo(last);
    await idle(100);
  };
  const get = async (key: string, last: RegExp) => {
    await client(page).getByLabel('Key').fill(key);
    await button(page, 'Get').click();
    await stepTo(last);
    await idle(100);
  };
  const pause = () => inPage(page, (lab) => lab.pause().then(() => lab.speed(1)));

  await test.step('hinted handoff', async () => {
    await pause();
    await put('cart:alice', ['pen', 'ink']);
    await inPage(page, (lab) => lab.kill('n3'));
    await note(/n3 crashes/);
    await put('cart:alice', ['pen', 'ink', 'cup'], /as a hint/);
    await inPage(page, (lab) => lab.start('n3'));
    await stepTo(/its hint/);
    await idle(3000);
  });

  await test.step('a conflict and its merge', async () => {
    await clientTab(page, 'laptop').click();
    await get('cart:alice', /gets/);
    await inPage(page, (lab) => lab.partition([['n1', 'n2']]));
    await note(/network splits/);
    await put('cart:alice', ['pen', 'cup', 'mug']);
    await idle(600);
    await clientTab(page, 'phone').click();
    await put('cart:alice', ['pen', 'ink', 'cup', 'hat']);
    await inPage(page, (lab) => lab.heal());
    await idle(5000);
    await get('cart:alice', /both|siblings/);
    await put('cart:alice', ['pen', 'cup', 'hat', 'mug']);
    await expect(page.locator('[data-replica=n1]')).toHaveText(/^D\d pen, cup, hat, mug$/);
  });

  await test.step('failure detection', async () => {
    await chooseVia(page, 'n2');
    await put('bob', ['tea']);
    await showTab(page, 'Gossip');
    await inPage(page, (lab) => lab.kill('n5'));
    await stepTo(/as down/);
    await idle(1000);
    await inPage(page, (lab) => lab.start('n5'));
    await idle(3000);
    await showTab(page, 'Overview');
    await idle(IDLE_MS);
  });

  await test.step('a reload, a wipe and its repair', async () => {
    await page.reload();
    await expect(liveNodes(page)).toHaveCount(5);
    await note(/reload/);
    await pause();
    await idle(2000);
    await chooseVia(page, 'auto');
    // By now a put is routine, and keeps only the caption of its outcome.
    await putByHand(page, 'carol', 'lamp');
    await idle(100);
    await expect(caption).toContainText('lamp');
    await inPage(page, (lab) => lab.wipe('n5'));
    await idle(1);
    await showTab(page, 'Merkle');
    await stepTo(/lamp|tea/);
    await idle(20_000);
  });

  await test.step('a compaction', async () => {
    await showTab(page, 'Storage');
    await button(page, 'Show n1').click();
    await button(page, 'Flush now').click();
    await button(page, 'Compact now').click();
    await stepTo(/has merged/);
    await idle(1000);
  });

  await test.step('a join', async () => {
    await showTab(page, 'Overview');
    await inPage(page, (lab) => lab.addNode());
    await stepTo(/has joined/);
    await idle(5000);
    await get('cart:alice', /gets|returns|reads/);
  });
  return moments;
}

const IDLE_MS = 60_000;

/** Reads each slide's picture at the moment when it is exported. */
async function printSlides(page: Page): Promise<readonly Moment[]> {
  const read = await page.evaluateHandle<typeof readPicture>(`({ read: ${readPicture} }).read.bind(null)`);
  const printed = page.evaluate((readOne) => {
    const pictures: Picture[] = [];
    const { createObjectURL } = URL;
    URL.createObjectURL = (blob) => {
      const canvas = document.querySelector('[data-slides] [inert]');
      if (canvas !== null) pictures.push(readOne(canvas));
      return createObjectURL(blob);
    };
    return new Promise<Picture[]>((resolve) => Object.assign(window, { print: () => resolve(pictures) }));
  }, read);
  await page.getByRole('button', { name: /^Print \d+ slides$/ }).click();

  const pictures = await printed;
  const slides = await page
    .locator('[data-slide]:has(img)')
    .evaluateAll((all) => all.map((slide) => [slide.dataset.slide, slide.querySelector('h2')?.textContent]));
  return pictures.flatMap((picture, i) => (slides[i]?.[0] === 'caption' ? { caption: slides[i][1], ...picture } : []));
}

/** The title card gives the playing time only once all captions have loaded, so their number is then final. */
async function watchLink(page: Page, link: string, keysBesideOthers: string[] = []): Promise<readonly Moment[]> {
  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.getByText(/^Plays for/)).toBeVisible();
  await button(page, 'Play').click();
  const position = page.getByRole('slider', { name: 'Position in the story' });
  await position.press('End');
  await expect(position).toHaveAttribute('aria-valuetext', 'now');
  await position.press('Home');

  const moments: Moment[] = [];
  const besideOtherKeys: (string | undefined)[] = [];
  const count = Number(await position.getAttribute('max'));
  for (let i = 0; i < count; i++) {
    await expect(position).toHaveValue(String(i));
    // A link keeps its author's key beside a caption about another, whereas a slide draws the key of its text.
    const otherKey = page.locator('[data-caption-link]');
    const shown = await readMoment(page);
    if (await otherKey.isVisible()) {
      besideOtherKeys.push(shown.key);
      await otherKey.click();
      moments.push(await readMoment(page));
    } else moments.push(shown);
    await button(page, 'Next').dispatchEvent('click');
  }
  expect(besideOtherKeys).toEqual(keysBesideOthers);
  return moments.filter(({ caption = '' }) => !HINT_LEAVES.test(caption));
}

test.use({ ownPage: true, viewport: { width: 1366, height: 650 } });

test('the link and the slides of a lecture show the views, keys and contents that the audience saw', async ({
  page,
}) => {
  await openPage(page);
  await createLab(page, {}, { executor: 'workers', seed: 1 });
  const lectured = await giveLecture(page);

  await button(page, 'Share').click();
  await page.getByRole('textbox', { name: 'Name' }).fill('A replicated key-value store');
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();
  await button(page, 'Save as slides…').click();
  const ticked = page.getByRole('dialog').getByRole('checkbox', { checked: true });
  await expect(ticked.and(page.getByRole('checkbox', { name: /^Title: / }))).toHaveCount(1);
  await expect(page.getByRole('checkbox', { name: /^Level 3/ })).not.toBeChecked();
  await button(page, 'None').click();
  await expect(ticked).toHaveCount(0);
  await button(page, 'All').click();
  const slides = await test.step('slides', () => printSlides(page));
  expect(new Set(slides.map(({ view }) => view))).toEqual(new Set(['ring', 'gossip', 'merkle', 'storage']));

  const svgOf = (hasText: string) =>
    page
      .locator('[data-slide]', { hasText })
      .locator('img')
      .evaluate(async ({ src }: HTMLImageElement) => (await fetch(src)).text());

  // A picture that is older than its caption says so.
  expect(await svgOf('From the exchange')).toContain('before repair');
  expect(await svgOf('announces a new ring')).toContain('its old replicas');

  // The replicas of a join's key stand in a row. Their places come from CSS, which the export must keep.
  const svg = await svgOf('has joined');
  expect(new Set(svg.match(/matrix\(1, 0, 0, 1, [-\d.]+, 22\)/g)).size).toBe(4);

  let from = 0;
  for (const { caption, ...picture } of lectured) {
    const rest = slides.slice(from);
    const found = rest.findIndex((slide) => slide.caption === caption);
    if (caption === undefined) expect.soft(rest).toContainEqual(expect.objectContaining(picture));
    else expect.soft(rest[found]).toEqual({ caption, ...picture });
    from += found + 1;
  }

  await page.getByRole('checkbox', { name: 'phone puts cart:alice: it succeeds' }).first().uncheck();
  await expect(page.getByRole('dialog').getByRole('checkbox', { checked: false, name: /pen, ink/ })).toHaveCount(2);

  // The link keeps the recorded view for a caption that this view cannot draw, and the slide has the Overview.
  const inRecordedViews = slides.map((slide) =>
    slide.caption?.endsWith('so it is rebuilt.') ? { ...slide, view: 'merkle', contents: [] } : slide,
  );
  expect(slides.find(({ caption }) => caption?.endsWith('so it is rebuilt.'))?.view).toBe('ring');
  expect(await test.step('link', () => watchLink(page, link, ['carol']))).toEqual(inRecordedViews);

  // The recipient's own choice of a view lasts.
  await button(page, 'Back').click();
  await showTab(page, 'Versions');
  await page.getByRole('slider', { name: 'Position in the story' }).press('Home');
  await expect(stageView(page, 'Versions')).toContainText('cart:alice');
});

test('the header, the dialogs, the via menu and the ring say what a lecturer needs', async ({ page }) => {
  await openQuiet(page, { conflicts: 'last-write-wins' });
  await putByHand(page, 'cart:alice', 'pen');
  await expect(page.getByTitle('All settings of this cluster')).toContainText('last-write-wins');
  await expect(page.locator('[data-figure=ring] [data-rank]')).toHaveCount(3);

  await client(page).getByRole('button', { name: /via/ }).click();
  await expect(page.getByRole('menu').getByText('replica', { exact: true })).toHaveCount(3);
  await page.keyboard.press('Escape');

  await button(page, 'Back').click();
  await button(page, 'Branch from here').click();
  await expect(button(page, 'Close this run')).toBeVisible();
  await runCommand(page, 'New cluster');
  await button(page, 'Compare designs').click();
  await page.getByRole('link', { name: 'Back to the run' }).click();
  await expect(button(page, 'Close this run')).toBeVisible();
});

test('on a playing clock, each view draws what its caption or the user names', async ({ page }) => {
  const caption = page.locator('[data-caption]');
  const headline = page.locator('[data-headline]');
  await openQuiet(page);
  await button(page, 'Play').click();
  await putByHand(page, 'bob', 'tea');
  await putByHand(page, 'cart:alice', 'pen');
  await expect(caption).toContainText(/pen.*succeeds/);

  await button(page, 'Enlarge Hash ring').click();
  await expect(page.locator('[data-enlarged-ring]')).toContainText('hash(cart:alice)');
  await expect(stageView(page, 'Overview').locator('text', { hasText: 'bob' })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Shares of the ring' })).toContainText(/n5: \d+ virtual nodes, \d+%/);
  await button(page, 'Compare placements…').click();
  await expect(page.getByRole('dialog')).toContainText('Tokens per node: 16');
  await page.keyboard.press('Escape');

  await operations(page).first().getByRole('button').first().click();
  await showTab(page, 'Messages');
  await expect(headline).toContainText('put of bob succeeded');
  await expect(caption).toContainText('tea');
  await showTab(page, 'Versions');
  await expect(stageView(page, 'Versions')).toContainText('tea');
  await showTab(page, 'Traffic');
  await expect(headline).toHaveText('With no fault, both requests succeeded');
  await showTab(page, 'Merkle');
  await expect(headline).toContainText('The roots match');
  await showTab(page, 'Gossip');
  await page.locator('[data-observer=n3][data-subject=n3]').click();
  await expect(caption).toContainText('n3 raises its heartbeat');
  await page.getByRole('button', { name: 'Stop following' }).click();

  await showTab(page, 'Overview');
  await expect(networkNode(page, 'n3')).toBeVisible();
  await expect(page.getByRole('complementary', { name: 'node', exact: true })).toBeHidden();
  await showNodeDetails(page, 'n3');
  await expect(page.getByRole('complementary', { name: 'node', exact: true })).toBeVisible();
  await page.keyboard.press('Escape');

  await client(page).getByLabel('Key').fill('seat:12A');
  await expect(page.locator('[data-mechanism=ring]')).toContainText('seat:12A belongs');

  await runCommand(page, 'Make a partition');
  await expect(page.getByRole('dialog')).toContainText('Replicas of seat:12A: n5, n2 and n3');
  await expect(page.locator('[data-replica-mark]')).toHaveCount(3);
});

test('in a link and an embed of one view, each moment has its own key, and the badge covers no card', async ({
  page,
}) => {
  await openQuiet(page);
  await inPage(page, async (lab) => {
    await lab.kill('n3');
    await lab.client('phone').put('cart:alice', 'pen');
    await lab.runFor(500);
  });
  await putByHand(page, 'bob', 'tea');
  await expect(page.locator('[data-caption]')).toContainText('tea');
  await showTab(page, 'Gossip');
  await button(page, 'Share').click();
  await page.getByRole('combobox', { name: 'Shows' }).selectOption('Only Overview');
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();

  for (const address of [link, link.replace('#', '?embed#')]) {
    const moments = await watchLink(page, address);
    expect([...new Set(moments.map(({ view, key }) => `${view} ${key}`))]).toEqual(['ring cart:alice', 'ring bob']);

    const badgeBottom = await guaranteeIndicator(page).evaluate((badge) => badge.getBoundingClientRect().bottom);
    expect((await networkNode(page, 'n2').boundingBox())?.y).toBeGreaterThanOrEqual(badgeBottom);
  }
});
