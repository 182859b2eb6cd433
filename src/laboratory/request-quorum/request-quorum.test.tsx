// @module-tag long
// The quorum of generated requests, in the workload form.

import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { button, expectText, showView } from '../testing/controls';
import { mountCluster } from '../testing/mount-page';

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
