// Selecting and dropping an in-flight message on the ring while the lab is paused.
import { inPage, middleOf, openQuiet, ringNode } from './support/lab-page';
import { expect, test } from './support/test';

test('dropping an in-flight message leaves its replica without the write', async ({ page }) => {
  await openQuiet(page, { antiEntropy: false });
  const { from, to, along } = await inPage(page, async (lab) => {
    await lab.setLink('n1', 'n3', { latency: 40 });
    await lab.pause();
    void lab.put('cart:alice', 'pen', { via: 'n1' });
    const findWriteMessage = () =>
      [...lab.view('messages').inFlight.values()].find(({ type }) => type === 'ReplicatePut');
    while (findWriteMessage() === undefined) await lab.step();
    await lab.runFor(20);
    const flight = findWriteMessage();
    if (flight === undefined) throw new Error('it has arrived already');
    return { from: flight.from, to: flight.to, along: (lab.now() - flight.sentAt) / (flight.due - flight.sentAt) };
  });
  const a = await middleOf(ringNode(page, from));
  const b = await middleOf(ringNode(page, to));
  const card = page.getByRole('complementary', { name: 'message' });
  const rim = ((await ringNode(page, from).boundingBox())?.width ?? 0) / 2 / Math.hypot(b.x - a.x, b.y - a.y);
  const part = rim + along * (1 - 2 * rim); // messages travel between node edges, not centres
  await page.mouse.click(a.x + (b.x - a.x) * part, a.y + (b.y - a.y) * part);
  await expect(card).toContainText('in flight');
  await card.getByRole('button', { name: 'Drop' }).click();
  await expect(card).toContainText('it was dropped manually');
  await inPage(page, (lab) => lab.runFor(100));
  expect(await inPage(page, (lab, node) => lab.view('nodes').get(node as never)?.keys, to)).toBe(0);
});
