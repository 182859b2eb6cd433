// @module-tag long
// Requests from the form, and what the page says about their outcomes.

import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { setMainLab } from '../state/runs';
import {
  button,
  captionLine,
  chooseClient,
  chooseFromMenu,
  chooseVia,
  clientForm,
  expectCount,
  expectText,
  notice,
  region,
  requestLines,
  runCommand,
  send,
  showView,
  toggleLine,
} from '../testing/controls';
import { createLab } from '../testing/mount';
import { mountCluster } from '../testing/mount-page';

const lastRequest = () => requestLines().last();

async function putAndDelete(key: string): Promise<void> {
  await send('Put', key, 'soon');
  await send('Get');
  await expectText(clientForm(), 'from its last get');
  await send('Delete');
}

it('a deleted key is reported as not found', async () => {
  await mountCluster();
  await putAndDelete('gone');
  await expectText(lastRequest(), /delete gone .*?ok · 2 acks \(W=2\)/);
  await send('Get');
  await expectText(lastRequest(), /get gone .*?not found · 2 replies \(R=2\)/);
});

it('a deletion appears as a tombstone with a grace period countdown (rule 28)', async () => {
  const lab = await mountCluster({ tombstoneGraceMs: 20_000, antiEntropy: false });
  await putAndDelete('gone');
  await showView('Versions');

  const tombstone = page.getByCss('[data-version][data-status=current]');
  await expectText(tombstone, /✝ deleted · (19|20)\.\d s left/);
  await lab.runFor(5000);
  await expectText(tombstone, /✝ deleted · 1[45]\.\d s left/);
  await tombstone.click();
  await expectText(region('Selected version'), 'once every replica is known to have it');
});

it('a get leaves typed text in the Value field, and “use its value” fills it with the value that was read', async () => {
  const lab = await mountCluster();
  await lab.put('cart:alice', ['pen']);
  const value = clientForm().getByLabelText('Value');

  await send('Get', 'cart:alice', 'my own words');
  await expectText(clientForm(), 'from its last get');
  await expect.element(value).toHaveValue('my own words');
  await button('use its value').click();
  await expect.element(value).toHaveValue('["pen"]');
});

it('a write that misses its quorum shows which replicas responded and how many were required', async () => {
  const lab = await mountCluster({ hintedHandoff: false });
  await lab.partition([['n1', 'n3'], ['n2'], ['n4'], ['n5']]); // of the key's replicas, the client reaches n3
  await send('Put', 'alone', '1');

  await expectText(lastRequest(), /put alone .*?(unknown|failed|unavailable)/);
  await expectText(lastRequest(), /1 ack \(W=2\)|needs 2/);
  await toggleLine(lastRequest());
  await expectCount(lastRequest().getByRole('row').filter({ hasText: '✓' }), 1);
});

it('a put rejected in cp mode shows the replicas needed and reached, and suggests a retry (rule 18)', async () => {
  const lab = await mountCluster({ consistency: 'cp' }, { window: [1920, 950] });
  const replicas = (await lab.put('cart:alice', 'one')).replicas.map(({ node }) => node);
  const [first = '', second] = replicas;
  await lab.partition([[first]]);
  await lab.runFor(8000);
  await chooseVia(first);
  await send('Put', 'cart:alice', 'two');

  await expectText(lastRequest(), /put cart:alice .*?unavailable/);
  await expectText(lastRequest(), `needs 2 of ${replicas.join(' ')}, reached 1 (${first})`);
  await expectText(lastRequest(), `or retry via ${second}, which can reach enough replicas.`);
  await expectText(captionLine(), `it needed 2 replicas, and only ${first} seemed up`);
  await expectCount(notice(), 0); // it would repeat the caption, and cover a node

  const details = lastRequest().getByText(`Sent to ${first}.`);
  await toggleLine(lastRequest());
  await expect.element(details).toBeVisible();
  await toggleLine(lastRequest());
  await expectCount(details, 0);

  await lastRequest().getByRole('button', { name: 'Why?' }).click();
  await expectText(page.getByRole('region', { name: 'Why', exact: true }), `Cut off from ${first}`);
});

it('a request through a dead node without a neighbour says that the node is down', async () => {
  const lab = await mountCluster();
  await Promise.all([lab.partition([['n2']]), lab.kill('n2')]);
  await chooseVia('n2');
  await send('Put', 'k', 'v');
  await expectText(lastRequest(), /put k .*?(failed|unavailable).*n2/);

  for (const node of ['n1', 'n3', 'n4', 'n5']) await lab.kill(node);
  await chooseVia('auto');
  await send('Get');
  await expectText(lastRequest(), /get k .*?(failed|unavailable)/);
});

it('Resolve… and the palette’s Get use the client’s side of a partition', async () => {
  const lab = await mountCluster();
  const answered = () =>
    [...lab.view('requests').recent.values()].flatMap(({ op, via, outcome }) =>
      outcome === 'ok' ? `${op} ${via}` : [],
    );
  await send('Put', 'cart:alice', 'pen');
  await expect.poll(answered).toHaveLength(1);
  await lab.partition([['n1', 'n2']]);
  await chooseClient('laptop');
  await chooseVia('n4');
  await send('Put', 'cart:alice', 'ink');

  await page.getByText('Resolve…', { exact: true }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Keep this: sibling 2' }).click();
  await expect.poll(answered).toHaveLength(4);
  await runCommand('Get cart:alice');
  await expect.poll(() => answered().slice(1)).toEqual(['put n4', 'get n4', 'put n4', 'get n4']);
});

it('the steppers set the quorum of every client’s next requests, within what the cluster allows', async () => {
  const lab = await mountCluster({}, { window: [1366, 768] });
  const header = page.getByRole('banner');
  await button('Lower R').click();
  await button('Raise W').click();
  await expectText(header, 'N3R1W3');
  for (const name of ['Lower R', 'Raise W']) await expect.element(button(name)).toBeDisabled();

  await chooseClient('laptop');
  await send('Put', 'cart', 'pen');
  await expectText(lastRequest(), '3 acks (W=3)');
  await send('Get');
  await expectText(lastRequest(), 'R=1');
  expect([lab.config.r, lab.config.w]).toEqual([2, 2]);

  await chooseFromMenu(button('Cluster'), 'New cluster…');
  for (const name of ['Linearizable', 'Create cluster']) await button(name).click();
  await expectCount(page.getByRole('dialog'), 0);
  await expectText(header, /linearizable.*N3R2W2/);
  await expect.element(button('Lower R')).toBeDisabled();
  await expect.element(button('Raise R')).toBeEnabled();

  setMainLab(await createLab({ consistency: 'ca' }));
  await expectText(header, 'N3R3W3');
  await expect.element(button('Lower W')).toBeDisabled();
});

it('a stale read can be made by hand in projector mode, and its row offers Why?', async () => {
  await mountCluster({}, { window: [1366, 768] });
  await send('Put', 'cart:alice', 'old');
  await expectText(lastRequest(), 'ok');
  await button('Help and appearance').click();
  await page.getByRole('menuitemcheckbox', { name: /^Projector/ }).click();
  await button('Lower R').click();

  // A node's first button is for screen readers.
  await button('Crash n3').last().click();
  await send('Put', 'cart:alice', 'new');
  await expectText(lastRequest(), '1 hint');
  await button('Restart n3').last().click();
  await chooseVia('n3');
  await send('Get');

  await expectText(lastRequest(), /old.*stale/);
  await expect.element(lastRequest().getByRole('button', { name: /^Why/ })).toBeInViewport({ ratio: 1 });
});

it('the form shows the causal context at the viewed time, and can put without it', async () => {
  const blind = clientForm().getByRole('checkbox', { name: 'blind' });
  await mountCluster();
  await send('Put');
  await expectText(clientForm(), /phone has context n\d:1/);

  await button('Options').click();
  await blind.click();
  await expectText(clientForm(), 'a blind put omits the context and replaces nothing');
  await send('Put', undefined, 'beside it');
  await showView('Versions');
  await expectCount(page.getByCss('[data-version][data-status=sibling]'), 2);
  await blind.click();
  await expectText(clientForm(), 'phone has the context of 2 siblings');

  await toggleLine(requestLines().first());
  await requestLines().first().getByTitle('Go to this moment').click();
  await expectText(clientForm(), /phone has context n\d:1 from its last put/);
});
