// @module-tag long
// Per-request quorums and datacenters, through the page's forms.

import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { TWO_REGIONS } from '#simulator/lab/settings/region-presets.ts';
import {
  button,
  clientForm,
  expectCount,
  expectText,
  expectTexts,
  liveNodes,
  requestLines,
  runCommand,
  send,
  showView,
  toggleLine,
} from '../testing/controls';
import { mountCluster } from '../testing/mount-page';

it('with a datacenter cut off, local_quorum requests succeed and each_quorum requests fail', async () => {
  await mountCluster(TWO_REGIONS);
  const level = clientForm().getByLabelText('Consistency level');
  const link = page.getByCss('[data-region-link]');
  await expect.element(page.getByRole('img', { name: 'Datacenter west: n5, n6, n7, n8.' })).toBeVisible();
  await expectTexts(link, ['80 ms']);
  await button('Cut off west').click();
  await expectTexts(link, ['✕ cut']);

  await level.selectOptions('local_quorum');
  await send('Put');
  await toggleLine(requestLines().last());
  await expectText(requestLines().last(), /ok.*W=2.*W=local_quorum/);
  await level.selectOptions('each_quorum');
  await send('Put');
  await expectText(requestLines().last(), /unknown.*W=each_quorum/);
  await expectText(page.getByCss('[data-client=phone]'), /W=4 n\d✓ n\d✓ ✕ ✕.*unknown/);
  await button('Reconnect west').click();

  const chooseOnLink = async (name: string) => {
    await link.click();
    await page.getByRole('menu').getByText(name).click();
  };
  await chooseOnLink('Cut only west → east');
  await expectTexts(link, ['✕ west → east']);
  await chooseOnLink('Heal');
  await chooseOnLink('250 ms one way');
  await expect.element(page.getByText(/round trip of 500 ms does not fit in replicaTimeoutMs/)).toBeVisible();
  await chooseOnLink('90 ms one way');
  await expectTexts(link, ['90 ms']);

  await page.getByLabelText('Crash n5').click();
  await runCommand('Crash datacenter west');
  await expectCount(liveNodes(), 4);
  await button(/^Undo /).click();
  await expectCount(liveNodes(), 7);
});

it('the workload form explains an invalid quorum and accepts a valid one', async () => {
  const lab = await mountCluster({ consistency: 'cp' });
  const form = page.getByRole('form', { name: 'Workload' });
  const r = form.getByRole('combobox', { name: 'R', exact: true });
  await showView('Traffic');
  await button('Workload').click();
  await form.getByRole('button', { name: 'Request quorum' }).click();

  await r.selectOptions('one');
  await expectText(form.getByRole('alert'), 'to stay linearizable');
  await r.selectOptions('3');
  await button('Apply').click();
  await button('Start traffic').click();

  const gets = () => [...lab.view('requests').recent.values()].filter(({ op }) => op === 'get');
  await expectText(page.getByCss('[data-headline]'), 'With no fault');
  await expect.poll(() => new Set(gets().map(({ quorum }) => quorum?.r))).toEqual(new Set([3]));
});
