// Selecting and dropping an in-flight message on the ring while the lab is paused.
import type { DrawnTexts } from '#laboratory/testing/text-checks.ts';
import { inPage, openQuiet } from '../support/lab-page';
import { watchCanvases } from '../support/readable';
import { expect, test } from '../support/test';

test('dropping an in-flight message leaves its replica without the write', async ({ page }) => {
  await watchCanvases(page);
  await openQuiet(page, { antiEntropy: false });
  const { to } = await inPage(page, async (lab) => {
    await lab.setLink('n1', 'n3', { latency: 40 });
    await lab.pause();
    void lab.put('cart:alice', 'pen', { via: 'n1' });
    const findWriteMessage = () =>
      [...lab.view('messages').inFlight.values()].find(({ type }) => type === 'ReplicatePut');
    while (findWriteMessage() === undefined) await lab.step();
    await lab.runFor(20);
    const flight = findWriteMessage();
    if (flight === undefined) throw new Error('it has arrived already');
    return { to: flight.to };
  });
  const card = page.getByRole('complementary', { name: 'message' });
  const findChip = () =>
    page.locator('[data-ring] canvas').evaluate((canvas: HTMLCanvasElement & DrawnTexts) => {
      const { x, y } = canvas.getBoundingClientRect();
      const text = canvas.textBoxes?.find((each) => each.text === 'pen');
      return text && { x: x + text.left, y: y + text.top };
    });
  await expect.poll(findChip).toBeDefined();
  const { x = 0, y = 0 } = (await findChip()) ?? {};
  await page.mouse.click(x, y);
  await expect(card).toContainText('in flight');
  await card.getByRole('button', { name: 'Drop' }).click();
  await expect(card).toContainText('it was dropped manually');
  await inPage(page, (lab) => lab.runFor(100));
  expect(await inPage(page, (lab, node) => lab.view('nodes').get(node as never)?.keys, to)).toBe(0);
});
