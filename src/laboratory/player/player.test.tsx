// @module-tag long
// Moving through a run with the player, the keys and the story's lines.

import { expect, it } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import {
  button,
  captionLine,
  expectCount,
  expectText,
  expectTexts,
  liveNodes,
  nodeRow,
  notice,
  press,
  region,
  requestLines,
  send,
  toggleLine,
} from '../testing/controls';
import { mountCluster } from '../testing/mount-page';
import { dragInNetwork } from '../testing/network-pointer';

const beats = () => page.getByCss('[data-beat]');
const pastBanner = () => page.getByText('You are viewing the past');
const expectCaption = (text: string | RegExp) => expectTexts(captionLine(), [text]);

it('with Every step, the list of beats, Back, Next and the presenter’s keys move the playhead', async () => {
  const asks = 'phone asks n1 to put cart = “pen”.';
  const stores = 'n1 stores “pen” and sends it to n2 and n5. It needs W=2 copies stored.';
  const succeeds =
    /^n1 and n\d have acknowledged \(W=2\), so n1 tells phone that the put succeeded, without waiting for n\d\.$/;
  await mountCluster();
  await button(/^Speed/).click();
  await page.getByRole('dialog', { name: 'Speed' }).getByLabelText('Every step').click();
  await button(/^Speed/).click();
  await send('Put', 'cart', 'pen');
  await expectCaption(succeeds);

  await toggleLine(requestLines().last());
  await beats().first().click();
  await expect.element(pastBanner()).toBeVisible();
  await expectCaption(asks);
  await userEvent.keyboard('{PageDown}');
  await expectCaption(stores);
  await expect.element(beats().nth(1)).toHaveAttribute('aria-current', 'step');
  await button('Next').click();
  await expectCaption(succeeds);
  await button('Back').click();
  await expectCaption(stores);
  await userEvent.keyboard('{PageUp}');
  await expectCaption(asks);

  await press(page.getByRole('main'), '{ArrowRight}');
  await expect.element(captionLine()).toHaveAttribute('data-caption', 'event');
  await expectText(captionLine(), 'cart');
});

it('a caption shows markup as text', async () => {
  await mountCluster();
  await send('Put', '<i>k</i>', '<b>v</b>');
  await toggleLine(requestLines().last());
  await beats().first().click();
  await expectText(captionLine(), 'put <i>k</i> = “<b>v</b>”');
});

it('the story has one line for each request, fault and repair, and the scrubber moves through them', async () => {
  const lab = await mountCluster();
  await lab.kill('n5');
  await lab.put('cart', 'pen');
  await lab.runFor(500);
  await lab.start('n5');
  await lab.runFor(3000);
  await lab.get('cart');

  const lines = region('Story').getByRole('listitem');
  await expectTexts(lines, [
    /^n5 crashes/,
    /^put cart = penok.* · 1 hint$/,
    /^n5 restarts/,
    /^Hinted handoff updates n5/,
    /^get cart → penok/,
  ]);

  const scrubber = page.getByRole('slider', { name: 'Position in the story' });
  await press(scrubber, '{Home}');
  await expectCaption('n5 crashes.');
  await press(scrubber, '{ArrowRight}');
  await expect.element(lines.nth(1)).toHaveAttribute('data-current');
  await expect.element(lines.last()).not.toMatchTextContent('ok'); // it has not happened yet
  await press(scrubber, '{End}');
  await expectCount(pastBanner(), 0);
});

it('the event feed describes events, and clicking one jumps to its time', async () => {
  const lab = await mountCluster();
  await lab.runFor(1500);
  await lab.cut('n2', 'n3');
  await lab.runFor(500);

  await page.getByRole('tab', { name: 'Events', exact: true }).click();
  await page.getByRole('list', { name: 'Events, newest last' }).getByText('The link n2 → n3 is cut').click();
  await expect.element(pastBanner()).toBeVisible();
  await expect.element(page.getByTestId('lab-clock')).toHaveTextContent('1.500 s');
});

it('history plays from the playhead to the present at the chosen speed, and can be paused', async () => {
  const lab = await mountCluster();
  await lab.put('k', 'early');
  await lab.runFor(10_000);
  await lab.put('k', 'late');
  await lab.speed(0.25);
  const shownMs = () => Number(page.getByTestId('lab-clock').element().textContent.replace(/\D/g, ''));
  const before = [lab.now(), lab.events().length];

  await expectCount(requestLines(), 2);
  await press(page.getByRole('main'), '{Home}');
  await button('Play').click();
  await expect.poll(shownMs).toBeGreaterThan(500);
  await button('Pause').click();
  const paused = shownMs();
  expect(paused).toBeLessThan(10_000);
  await expectCount(requestLines(), 1);

  await userEvent.keyboard(' ');
  await expect.poll(shownMs).toBeGreaterThan(paused);
  await lab.speed(100);
  await expectCount(pastBanner(), 0);
  await expectCount(requestLines(), 2);
  expect([lab.now(), lab.events().length]).toEqual(before);
});

it('Speed has seven controls, and Slower and Faster keep the kind of speed', async () => {
  await mountCluster();
  await button(/^Speed/).click();
  const options = page.getByRole('dialog', { name: 'Speed' });
  await expectCount(options.getByCss('button, input, select'), 7);

  for (const [name, speed] of [
    ['Auto', 'auto'],
    ['Slower', 'auto 2 s'],
    ['Faster', 'auto'],
    ['Real time', '1×'],
    ['Slower', '0.25×'],
    ['Max', 'max'],
    ['Slower', '100×'],
  ] as const) {
    await options.getByRole('button', { name }).click();
    await expect.element(button(`Speed ${speed}`)).toBeVisible();
  }
});

it('Next runs a paused lab to each beat in turn', async () => {
  const lab = await mountCluster();
  await lab.put('other', 1);
  await lab.play();
  await expectText(captionLine(), 'succeeds');
  await button('Pause').click();
  await expect.poll(() => lab.status().transport).toBe('paused');

  await send('Put', 'cart', 'pen');
  await button('Next').click();
  await expectCaption('phone puts cart = “pen”. n1 stores it, and sends it to n2 and n5.');
  await button('Next').click();
  await expectCaption(/^n1 and n\d acknowledge “pen” \(W=2\), so phone’s put succeeds/);

  await expect.poll(() => lab.status().transport).toBe('paused');
  await expectCount(pastBanner(), 0);
});

it('dragging the slider back shows history and disables actions until returning to the present', async () => {
  const lab = await mountCluster();
  await lab.put('k', 'early');
  await lab.runFor(1000);
  await lab.kill('n2');
  await lab.cut('n3', 'n4');
  await lab.runFor(1000);
  await expectCount(liveNodes(), 4);

  const slider = await page.getByRole('slider', { name: 'Position in the story' }).findElement();
  const { left, right, top, height } = slider.getBoundingClientRect();
  const y = top + height / 2;
  await dragInNetwork({ x: right - 8, y }, { x: left, y });
  await expect.element(pastBanner()).toBeVisible();
  await expectCount(liveNodes(), 5);
  await expectCount(page.getByCss('[data-cut=both]'), 0);
  await expect.element(button('Put')).toBeDisabled();
  await expect.element(nodeRow('n2').getByRole('button', { name: 'Crash n2' })).toBeDisabled();
  await userEvent.keyboard('2k');
  await expectText(notice(), 'You are viewing the past');

  await page.getByRole('button', { name: 'Back to now' }).first().click();
  await expectCount(page.getByText('You are viewing the past ·'), 0);
  await expectCount(liveNodes(), 4);
  await expect.element(button('Put')).toBeEnabled();
  expect(lab.commandLog().filter(({ command }) => command.kind === 'Start')).toEqual([]);
});
