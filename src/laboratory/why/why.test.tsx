// @module-tag long
// The remedies that Why? offers, on the whole laboratory.

import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { expectCount, expectText, expectTexts, requestLines, toggleLine } from '../testing/controls';
import { mountCluster } from '../testing/mount-page';

const WHY = { name: 'Why?' };

const answer = () => page.getByRole('region', { name: 'Why', exact: true });

it('the remedy for siblings is Resolve', async () => {
  const lab = await mountCluster({ nodes: 3 });
  await lab.client('phone').put('basket', ['pen']);
  await lab.client('laptop').put('basket', ['ink']);
  await lab.client('phone').get('basket');
  await lab.runFor(200);

  await expectCount(requestLines(), 3);
  await toggleLine(requestLines().last());
  await requestLines().last().getByRole('button', WHY).click();
  await answer().getByRole('button', { name: 'Resolve…' }).click();
  await expectText(page.getByRole('dialog', { name: /Resolve.*basket/ }), /pen.*ink|ink.*pen/);
});

it('a low window shows the cause, the remedy and its price at once, and has room to watch the remedy', async () => {
  const noRepair = { hintedHandoff: false, readRepair: false, antiEntropy: false };
  const lab = await mountCluster(
    { nodes: 3, r: 1, w: 1, ...noRepair },
    { window: [683, 325], ui: { selectedKey: 'seat' } },
  );
  await lab.partition([['n3']]);
  await lab.client('phone').put('seat', { row: 12, place: 'window' }, { via: 'n1' });
  await lab.runFor(900);
  await lab.client('laptop').get('seat', { via: 'n3' });
  await lab.runFor(200);

  await page.getByCss('[data-ring-client=laptop]').getByRole('button', WHY).click();
  await expectTexts(answer().getByCss('[data-experiments=finished] dt'), ['Cause', 'Remedy', 'Price']);
  await expect.element(answer().getByCss('dl')).toBeInViewport({ ratio: 0.99 });

  await answer().getByRole('button', { name: 'Try in What if' }).click();
  await expect.element(page.getByCss('[data-caption=what-if]')).toBeInViewport();
  await expectCount(page.getByCss('[data-ring] [data-card]'), 3);
});
