// Every request on a client's behalf goes through the node that the client's form has chosen.
import { chooseVia, clientTab, inPage, openQuiet, putByHand, runCommand } from '../support/lab-page';
import { expect, test } from '../support/test';

test('Resolve… and the palette’s Get use the client’s side of a partition', async ({ page }) => {
  const answered = () =>
    inPage(page, (lab) =>
      [...lab.view('requests').recent.values()].flatMap(({ op, via, outcome }) =>
        outcome === 'ok' ? `${op} ${via}` : [],
      ),
    );
  await openQuiet(page);
  await putByHand(page, 'cart:alice', 'pen');
  await expect.poll(answered).toHaveLength(1);
  await inPage(page, (lab) => lab.partition([['n1', 'n2']]));
  await clientTab(page, 'laptop').click();
  await chooseVia(page, 'n4');
  await putByHand(page, 'cart:alice', 'ink');
  await page.getByText('Resolve…', { exact: true }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Keep this: sibling 2' }).click();
  await expect.poll(answered).toHaveLength(4);
  await runCommand(page, 'Get cart:alice');
  await expect.poll(async () => (await answered()).slice(1)).toEqual(['put n4', 'get n4', 'put n4', 'get n4']);
});
