import { button, card } from '../course/chapter-steps';
import { wcagViolations } from '../support/accessibility';
import { client, inPage, openQuiet } from '../support/lab-page';
import { expect, test } from '../support/test';

test.use({ simulated: true });

const WINDOWS = [
  { width: 1366, height: 650, colorScheme: 'light', tag: [] },
  { width: 683, height: 325, colorScheme: 'dark', tag: ['@nightly'] },
  { width: 1366, height: 650, colorScheme: 'dark', tag: ['@nightly'] },
  { width: 390, height: 700, colorScheme: 'light', tag: ['@nightly'] },
] as const;

for (const { width, height, colorScheme, tag } of WINDOWS)
  test(`the laboratory and an exercise have no violation at ${width}×${height}, ${colorScheme}`, {
    tag: [...tag],
  }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme });
    await openQuiet(page);
    await inPage(page, async (lab) => {
      await lab.client('phone').put('cart:alice', { item: 'pen' });
      await lab.kill('n3');
      await lab.client('phone').get('cart:alice');
      await lab.runFor(15_000);
    });
    await expect(page.locator('[data-caption]')).not.toBeEmpty();
    await expect.poll(() => wcagViolations(page), { timeout: 20_000 }).toEqual([]);

    const exercise = page.getByRole('complementary', { name: 'Exercise' });
    await page.goto('/#exercise=zombie');
    await button(page, 'Tip 1 of 3').click();
    await client(page).getByRole('button', { name: 'Delete' }).click();
    await expect(exercise).toContainText('Not yet.');
    await expect.poll(() => wcagViolations(page), { timeout: 20_000 }).toEqual([]);
  });

test('in a chapter, arrow keys choose an answer, and no button leads to a form that is absent', async ({ page }) => {
  await page.goto('/#chapter=5/2');
  const answers = card(page).getByRole('radio');
  await answers.first().focus();
  await page.keyboard.down('ArrowDown');
  await expect(answers.nth(1)).toBeChecked();
  await page.keyboard.up('ArrowDown');

  await expect(button(page, 'Skip this list')).toBeAttached();
  await expect(button(page, 'Go to the client form')).toHaveCount(0);
  expect(await wcagViolations(page)).toEqual([]);
});
