// Load started from the UI is part of the run, and its metrics come from the trace.
import { inPage, openLanes, openPage, openQuiet } from './support/lab-page';
import { expect, test } from './support/test';

test('the load generator sends the configured requests, and the metrics show the results', async ({ page }) => {
  await openQuiet(page);
  await page.keyboard.press('Control+k');
  await page.getByRole('option', { name: 'Generate load' }).click();
  const form = page.getByRole('form', { name: 'Load' });
  await form.getByLabel('Send').fill('4');
  await form.getByLabel('Lab seconds').fill('0');
  await form.getByRole('button', { name: 'Start' }).click();
  await expect(page.getByText('durationMs must be at least 1')).toBeVisible();
  await form.getByLabel('Lab seconds').fill('1');
  await form.getByRole('button', { name: 'Start' }).click();
  await expect(page.getByRole('button', { name: 'Stop', exact: true })).toBeVisible();
  const answered = await inPage(page, async (lab) => {
    await lab.whenIdle();
    return lab.events({ kind: 'RequestAnswered' }).length;
  });
  const report = page.getByRole('region', { name: 'load1' });
  await expect(report.getByRole('row', { name: /^total/ })).toContainText(`total${answered}`);
  await expect(report.getByRole('row')).toHaveCount(6);
  await expect(form.getByRole('button', { name: 'Start' })).toBeVisible();
});

test('a load that Web Workers cannot keep up with can continue in Simulation mode with the same trace', async ({
  page,
}) => {
  await openPage(page);
  await inPage(page, async (lab) => {
    await lab.speed(100); // too fast for any machine, so the lab falls behind
    await lab.startLoad({ clients: 2, durationMs: 600_000 });
  });
  await page.getByRole('button', { name: 'Run as a Simulation' }).click();
  await expect(page.getByRole('region', { name: 'Run', exact: true })).toContainText('A branch at');
  await openLanes(page);
  await expect(page.getByRole('region', { name: 'Timeline' })).toContainText('Simulation');
  await expect
    .poll(() => inPage(page, (lab) => lab.status()))
    .toMatchObject({ executor: 'in-process', transport: 'playing' });
  await page.getByRole('button', { name: 'Pause' }).click();
  await expect(page.getByRole('complementary', { name: 'Slow load' })).toBeHidden();
  await expect(page.getByRole('region', { name: 'Run', exact: true })).not.toContainText(/differ/i);
});
