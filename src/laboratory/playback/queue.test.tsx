// @module-tag long
// On the page, a click means "and then": requests and faults take effect in the order of the presses.

import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { displayedLab } from '../state/what-if';
import {
  button,
  captionLine,
  chooseClient,
  chooseVia,
  clientForm,
  expectCount,
  expectText,
  expectTexts,
  liveNodes,
  nodeRow,
  requestLines,
  runCommand,
  send,
  showView,
} from '../testing/controls';
import { mountCluster } from '../testing/mount-page';

const queue = () => page.getByTestId('queue');
const next = () => page.getByTestId('next-action');
const now = () => next().getByRole('button', { name: 'Now', exact: true });

/** Runs in short steps, because the page sends a queued request only between two of them. */
async function runFor(ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += 20) {
    await displayedLab()?.runFor(20);
    await new Promise((resolve) => setTimeout(resolve));
  }
}

async function mountPaused(): Promise<ObservableLab> {
  const lab = await mountCluster();
  await lab.pause();
  return lab;
}

it('Heal waits for the put before it, which therefore does not reach its quorum', async () => {
  const lab = await mountCluster({ w: 3 });
  await lab.partition([['n1', 'n2']]);
  await lab.speed('auto');
  await lab.play();

  await chooseVia('n1');
  await send('Put', 'cart:alice', 'pen');
  await button('heal 6 links').click();

  await expectText(captionLine(), 'The network heals');
  await expectText(requestLines().last(), 'unknown');
  await expectCount(page.getByCss('[data-meanwhile]'), 0);
});

it('Now makes a race, a fault can interrupt a write, and the Story says both', async () => {
  const lab = await mountPaused();
  await send('Put', 'seat', 'Alice');
  await chooseClient('laptop');
  await send('Get');
  await expectText(next(), 'Next: laptop’s get, after phone’s put.');
  await now().click();
  await runFor(200);
  await expectText(requestLines().last(), 'Overlapped phone’s put of “Alice”.');

  await chooseVia('n2');
  await send('Put', 'seat', 'Bob');
  await lab.runFor(3);
  await nodeRow('n2').getByRole('button', { name: 'Crash n2' }).click();
  await runFor(20);
  await expectText(requestLines().last(), 'During this put: n2 crashes.');
});

it('Now is offered only in a paused lab, for a client’s second request and for a queued fault', async () => {
  const lab = await mountCluster();
  await lab.pauseNode('n2');
  await lab.play();
  await chooseVia('n2');
  await send('Put', 'cart:alice', 'pen');
  await chooseVia('n1');
  await send('Get');
  await expectText(next(), 'which waits for a paused node');
  await expectCount(now(), 0);

  await button('Pause').click();
  await now().click();
  await expectText(queue(), 'phone gave up on its put');

  await chooseClient('laptop');
  await send('Get');
  await runCommand('Crash n1');
  await expectText(next(), 'Then: crash n1');
  await now().click();
  await expectText(next(), 'Next: crash n1');
  await now().click();
  await expect.poll(() => lab.events({ kind: 'NodeKilled' })).toHaveLength(1);
  expect(lab.events().filter((event) => event.kind === 'RequestAnswered' && event.outcome === 'ok')).toEqual([]);
});

it('a client’s put waits for its get, a double click sends one, and Give up frees the client', async () => {
  const lab = await mountPaused();
  await send('Put', 'seat', 'free');
  await runFor(200);

  await chooseClient('laptop');
  await send('Get');
  await clientForm().getByLabelText('Value', { exact: true }).fill('Bob');
  await button('Put').dblClick();
  await expectText(queue(), 'laptop is waiting for a response.');
  await expectText(next(), 'Next: laptop’s put of “Bob”, after laptop’s get.');
  await runFor(200);
  await expectText(clientForm(), /laptop has context .* from its last put/);
  await expectTexts(page.getByCss('[data-replica]'), [/ Bob$/, / Bob$/, / Bob$/]);
  expect(lab.commandLog()).toHaveLength(3);

  await lab.pauseNode('n2');
  await chooseVia('n2');
  await send('Put');
  await chooseVia('n1');
  await send('Get');
  await button('Give up on the put').click();
  await runFor(300);
  await expectTexts(queue(), [
    'laptop gave up on its put of “Bob”, so the outcome is unknown unless a late response comes.',
  ]);
  await expectText(clientForm(), 'from its last get');
});

it('Undo drops an action that is still queued, and does not wait for one that has begun', async () => {
  await mountPaused();
  await runCommand('Crash n2');
  for (const name of ['phone', 'laptop']) {
    await chooseClient(name);
    await send('Get');
  }

  await button('Undo laptop’s get').click();
  await button('Undo the get of “cart:alice”').click();
  await showView('Versions');
  await expectTexts(button('Undo crash n2'), ['Undo']);
  await expectCount(liveNodes(), 4);

  await runFor(500);
  const commands = displayedLab()?.commandLog();
  expect(commands?.map(({ command }) => command.kind)).toEqual(['Kill']);
});
