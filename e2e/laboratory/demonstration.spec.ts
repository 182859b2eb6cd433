// A demonstration that is improvised on the page, and then sent as a link, an embed or slides.
import type { Locator, Page } from '@playwright/test';
import { client, HINT_LEAVES, inPage, networkLink, openAddNode, openQuiet } from '../support/lab-page';
import { expect, test } from '../support/test';

const button = (scope: Page | Locator, name: string) => scope.getByRole('button', { name, exact: true });
const caption = (page: Page) => page.locator('[data-caption]');
const runFor = (page: Page, ms: number) => inPage(page, (lab, given) => lab.runFor(given), ms);

async function openPaused(page: Page): Promise<void> {
  await openQuiet(page);
  await inPage(page, (lab) => lab.pause());
}

/** Two overlapping puts on the sides of a partition, and a get after it has healed. */
async function recordConflict(page: Page): Promise<void> {
  await openPaused(page);
  await inPage(page, async (lab) => {
    await lab.partition([['n1', 'n2']]);
    void lab.client('phone').put('cart:alice', 'ink', { via: 'n1' });
    await lab.runFor(1);
    void lab.client('laptop').put('cart:alice', 'cup', { via: 'n3' });
    await lab.runFor(250);
    await lab.heal();
    void lab.client('phone').get('cart:alice');
  });
}

/** Returns the captions from the title of a recording to its end, as Next shows them. */
async function stepThrough(page: Page): Promise<readonly string[]> {
  const position = page.getByRole('slider', { name: 'Position in the story' });
  await button(page, 'Play').click();
  // At the first caption, Home changes nothing, and the run would play on.
  await position.press('End');
  await expect(position).toHaveAttribute('aria-valuetext', 'now');
  await position.press('Home');

  const captions: string[] = [];
  const count = Number(await position.getAttribute('max'));
  for (let i = 0; i < count; i++) {
    await expect(position).toHaveValue(String(i));
    captions.push((await caption(page).textContent()) ?? '');
    await button(page, 'Next').dispatchEvent('click');
  }
  return captions;
}

/** Shorter than any caption. Skipping the wall clock ahead saves minutes of playing. */
const PLAY_STEP_MS = 500;

/** Like `stepThrough`, but only presses Play. */
async function playThrough(page: Page): Promise<readonly string[]> {
  const shown = await caption(page).evaluateHandle((element) => {
    const texts: string[] = [];
    const record = () => element.textContent !== '' && texts.push(element.textContent);
    new MutationObserver(record).observe(element, { childList: true, characterData: true, subtree: true });
    return texts;
  });
  await button(page, 'Play').click();

  const position = page.getByRole('slider', { name: 'Position in the story' });
  while ((await position.getAttribute('aria-valuetext')) !== 'now') await page.clock.fastForward(PLAY_STEP_MS);
  return shown.jsonValue();
}

async function printedCaptions(page: Page): Promise<readonly string[]> {
  const printed = page.evaluate(() => new Promise((resolve) => Object.assign(window, { print: resolve })));
  await page.getByRole('button', { name: /^Print \d+ slides$/ }).click();
  await printed;
  return page.locator('[data-slide=caption] h2').allTextContents();
}

const fetchSources = (images: HTMLImageElement[]) =>
  Promise.all(images.map(async ({ src }) => (await fetch(src)).text()));

/** Prints on the slides' own paper, and then as a browser that ignores `@page` does: on A4, upright and sideways. */
async function pageCounts(page: Page): Promise<readonly (number | undefined)[]> {
  const pdfs = [await page.pdf({ preferCSSPageSize: true })];
  await page.locator('[data-slides] style').evaluate((style: HTMLStyleElement) => {
    style.disabled = true;
  });
  for (const landscape of [false, true]) pdfs.push(await page.pdf({ format: 'A4', landscape }));
  return pdfs.map((pdf) => pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length);
}

test.describe(() => {
  test.use({ ownPage: true }); // a context keeps its installed clock

  for (const [how, captionsOf, tag] of [
    ['Next', stepThrough, ['@nightly']],
    ['Play', playThrough, []],
  ] as const)
    test(`with ${how}, a run has the same captions on the page, in an embed and as slides`, { tag: [...tag] }, async ({
      page,
    }) => {
      await recordConflict(page);
      await button(page, 'Share').click();
      await page.getByRole('textbox', { name: 'Name' }).fill('Two carts');
      await expect(page.getByRole('note')).toContainText('no response yet');
      await button(page, 'Run on').click();
      await expect(page.getByRole('note')).toBeHidden();
      const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();

      await button(page, 'Save as slides…').click();
      const slides = await printedCaptions(page);
      expect(slides[0]).toContain('network splits');
      expect(slides).toContainEqual(expect.stringMatching(/^laptop’s put: /));
      expect(slides).toContainEqual(expect.stringContaining('siblings'));
      await expect(page.locator('[data-slide=title] h2')).toHaveText('Two carts');
      await expect(page.locator('[data-slide=versions] h2')).toHaveText([/“ink”.*“cup”.* are siblings/]);
      const summary = (await page.locator('[data-slide=summary] h2').textContent()) ?? '';
      expect(summary).toMatch(/replicas.*“ink”.* No write was lost\.$/);
      for (const picture of await page.locator('[data-slide] img').evaluateAll(fetchSources))
        expect(picture).not.toContain('heartbeat');
      expect(await pageCounts(page)).toEqual(Array(3).fill(slides.length + 4));
      await page
        .getByRole('dialog')
        .getByRole('checkbox', { name: /network splits: n\d/ })
        .uncheck();
      if (how === 'Next') expect(await printedCaptions(page)).toEqual(slides.slice(1));

      if (how === 'Play') await page.clock.install();
      for (const address of [link, link.replace('#', '?embed#')]) {
        await page.goto('about:blank');
        if (address !== link) await page.setViewportSize({ width: 800, height: 450 });
        await page.goto(address);
        await expect(page.getByRole('heading', { name: 'Two carts' })).toBeVisible();
        await expect(page.getByText(/^Plays for \d/)).toBeVisible();
        expect((await captionsOf(page)).filter((text) => !HINT_LEAVES.test(text))).toEqual(slides);

        await button(page, 'Next').click(); // nothing follows the summary
        await expect(page.locator('[data-summary]')).toHaveText(`Summary: ${summary}`);
        await button(page, 'Back').click();
        await expect(caption(page)).toHaveText(slides.at(-1) ?? '');
      }

      await button(page, 'Take over').click();
      await expect(button(page, 'Back to the run')).toBeVisible(); // it was paused, so this is a branch from that moment
      await expect(button(client(page), 'Put')).toBeEnabled();
    });
});

test('a link opens in the player, also after a reload, and plays for as long as it says', async ({ page }) => {
  await openPaused(page);
  await inPage(page, (lab) => lab.kill('n2'));
  await button(page, 'Share').click();
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();

  const recipient = await page.context().newPage();
  await recipient.addInitScript(() => {
    const note = () => {
      if (document.querySelector('[aria-label=Client], [aria-label=Welcome]')) sessionStorage.sawLaboratory = true;
    };
    new MutationObserver(note).observe(document, { childList: true, subtree: true });
  });
  await recipient.goto(link);
  const length = recipient.getByText(/^Plays for \d+ s$/);
  await expect(length).toBeVisible();
  await recipient.reload();
  const seconds = Number((await length.textContent())?.match(/\d+/));
  const crash = recipient.locator('[data-card=n1]').getByTitle('Crash n1');
  await expect(crash).toBeDisabled();
  await expect(crash).toBeHidden(); // the recipient cannot use it

  const startedMs = Date.now();
  await button(recipient, 'Play').click();
  await expect(recipient.locator('[data-summary]')).toContainText('n2 is down.');
  expect(Date.now() - startedMs).toBeGreaterThan(1000 * (seconds - 1)); // a busy machine can only take longer
  expect(await recipient.evaluate(() => sessionStorage.sawLaboratory)).toBeUndefined();

  await button(recipient, 'Take over').click();
  await expect(button(client(recipient), 'Put')).toBeEnabled();
  expect(await recipient.evaluate(() => sessionStorage.sawLaboratory)).toBe('true');
  await recipient.close();
});

test('a node that is added during a partition joins the chosen side', { tag: '@nightly' }, async ({ page }) => {
  await openPaused(page);
  await inPage(page, (lab) => lab.partition([['n1', 'n2']]));
  await openAddNode(page);
  await expect(page.getByLabel('Rack')).toBeHidden();
  await page.getByLabel('Side of the partition').selectOption('Side A');

  const name = page.getByLabel('Name', { exact: true });
  await name.fill('n2');
  await name.press('Enter'); // the name is taken, and the node that has it keeps its links
  await expect(name).toHaveAccessibleDescription(/The name n2 has been used/);
  await expect(button(page, 'Add the node')).toBeDisabled();

  await name.fill('n6');
  await button(page, 'Add the node').click();
  await runFor(page, 3000);
  await expect(page.getByRole('img', { name: 'separates n1, n2 and n6 from n3, n4 and n5' })).toBeVisible();
  await expect(networkLink(page, 'n1-n2')).not.toHaveAttribute('data-cut', 'both');
  await expect(page.getByRole('complementary', { name: 'Ring membership change' })).toContainText(
    /a majority of the nodes|not yet agreed/,
  );
});

test('on a phone, both clients write without leaving the picture', { tag: '@nightly' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await openQuiet(page);
  await button(client(page), 'Put').click();
  await button(client(page), 'Client: phone via n1').click();
  await page.getByRole('menuitemcheckbox', { name: 'laptop' }).click();
  await button(client(page), 'Put').click();
  await expect(page.locator('[data-ring-client]')).toContainText([/^laptop D2 also got D1/, /^phone put D1/]);
});

test('a link opens the figure that its author kept, from the moment at which they chose it', async ({ page }) => {
  await openQuiet(page);
  await inPage(page, (lab) => lab.put('cart:alice', 'pen'));
  await runFor(page, 2000);
  await button(page, 'Merkle trees').click();
  await inPage(page, (lab) => lab.put('cart:bob', 'ink'));
  await runFor(page, 2000);
  await button(page, 'Share').click();
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();

  await page.goto('about:blank');
  await page.goto(link);
  await button(page, 'Play').click();
  await page.getByRole('slider', { name: 'Position in the story' }).press('Home');
  await expect(page.locator('[data-figure]').first()).toHaveAttribute('data-figure', 'ring');
  await button(page, 'Play').click();
  await expect(button(page, 'Merkle trees')).toHaveAttribute('aria-pressed', 'true');
});
