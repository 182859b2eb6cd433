// @module-tag long
// The guarantees indicator, and the details that it opens.

import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { expectText, requestLines, toggleLine } from '../testing/controls';
import { mountCluster } from '../testing/mount-page';

const indicator = () => page.getByCss('[data-indicator]');
const details = () => page.getByRole('dialog', { name: 'Guarantees in detail' });

it('a request that fails although a quorum was reachable shows the exception that applied', async () => {
  const lab = await mountCluster({ consistency: 'cp' });
  await lab.kill('n1');
  await lab.put('cart:alice', 'pen', { via: 'n2' });

  await expect.element(indicator()).toHaveTextContent('Not guaranteed: available');
  await indicator().click();
  await expectText(
    details().getByCss('[data-promise]').filter({ hasText: 'available' }),
    'forwarded to an unreachable coordinator',
  );
});

it('a write that last-write-wins discards is named with its cause, and a selected put says what became of it', async () => {
  const lab = await mountCluster({ conflicts: 'last-write-wins' });
  await lab.setClock('n1', { offsetMs: 60_000 });
  await lab.put('cart:alice', 'pen', { via: 'n1' });
  await lab.put('cart:alice', 'ink', { via: 'n3' });
  await lab.runFor(500);

  await expect.element(indicator()).toHaveTextContent('1 acknowledged write discarded');
  await toggleLine(requestLines().first());
  await expectText(requestLines().first(), '“pen” is the current version');
  await indicator().click();
  await details()
    .getByRole('button', { name: /“ink” was discarded: “pen” has a later timestamp/ })
    .click();
  await expectText(page.getByCss('[data-stage=versions]'), 'ink');
});
