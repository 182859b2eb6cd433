// @module-tag long
// The controls of the Versions view, on the whole laboratory.

import { it } from 'vitest';
import { page } from 'vitest/browser';
import { expectCount, expectText, expectTexts, press, region, showDetails, showView } from '../../testing/controls';
import { mountCluster } from '../../testing/mount-page';

it('creates siblings, compares two clocks by keyboard and jumps to the events that caused them', async () => {
  const view = page.getByCss('[data-stage=versions]');
  await mountCluster();
  await showView('Versions');
  await view.getByRole('button', { name: 'Create two siblings' }).click();
  await expectTexts(view.getByRole('heading', { level: 2 }), [
    'cart:alice has 2 siblings: their writes were concurrent',
  ]);
  await expectCount(view.getByCss('[data-deciding]'), 2);

  await showDetails();
  await expectTexts(view.getByCss('[data-status=sibling] [data-differs]'), [/^(ink|cup)$/, /^(ink|cup)$/]);
  await expectText(region('Clock comparison'), 'D2 and D3 are concurrent');

  const picks = [/^D1, “pen”/, /^D3, “pen, /].map((name) => view.getByRole('button', { name }));
  for (const pick of picks) await press(pick, '{Enter}');
  await expectText(region('Clock comparison'), 'D3 descends from D1');
  await expectText(
    region('Selected version'),
    /with the clock \[.*\], replacing D1 \[n\d:1\]\. Change: \+ (ink|cup)\./,
  );
  for (const pick of picks) await press(pick, '{Enter}');

  await press(view.getByRole('button', { name: /of D3 .* without having seen D2/ }), '{Enter}');
  await expectText(view.getByRole('region', { name: 'Why', exact: true }), 'cart:alice has “pen, ink” and');
  await view.getByRole('button', { name: 'Close' }).click();
  await expectText(region('What happened at each replica'), 'not acknowledged to its client');
});
