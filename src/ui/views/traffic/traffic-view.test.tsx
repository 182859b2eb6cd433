// @module-tag long
import axe from 'axe-core';
import { assert, expect, it, onTestFinished, vi } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { createLab } from '../../testing/mount';
import { mountLaboratory } from '../../testing/mount-page';

const press = (name: string) => page.getByRole('button', { name, exact: true }).click();

it('the rate and the workload change running traffic, and untraced requests are aggregated', async () => {
  const lab = await mountLaboratory({
    lab: await createLab({ serviceRate: 50 }),
    window: [1440, 900],
    ui: { stage: 'traffic' },
  });
  const sending = () =>
    [...lab.view('loads').all.values()].flatMap(({ plan, stoppedAt }) => (stoppedAt === undefined ? plan : []));
  const view = document.querySelector<HTMLElement>('[data-stage=traffic]');

  await press('Start traffic');
  await expect.element(page.getByRole('region', { name: 'How busy each node is' })).toHaveTextContent(/n5[1-9]\d* %/);
  await userEvent.type(page.getByRole('slider', { name: 'Operations per second' }), '{ArrowRight}');
  await expect.poll(sending).toMatchObject([{ perSecond: 16, keys: 40 }]);

  await press('Workload');
  const keys = page.getByLabelText('Keys', { exact: true });
  await keys.fill('0');
  await press('Apply');
  await expect.element(keys).toHaveFocus();
  await keys.fill('7');
  await page.getByLabelText('Tracing').selectOptions('metrics only');
  await press('Apply');
  await expect.poll(sending).toMatchObject([{ perSecond: 16, keys: 7, trace: 'counts' }]);
  await expect.element(view).toHaveTextContent(/not checked for stale reads.*Bars aggregate/);
  expect(page.getByRole('cell').last()).toHaveTextContent('not measured'); // the keys whose replicas differ

  await press('Stop traffic');
  await expect.poll(sending).toEqual([]);
  expect(view).not.toHaveTextContent('coordinated omission');

  await lab.load({ clients: 1, durationMs: 200 });
  await expect.element(view).toHaveTextContent('coordinated omission');
  expect((await axe.run('[data-stage=traffic]', { resultTypes: ['violations'] })).violations).toEqual([]);
});

it('marks the detection of a new fault, but not of a partition that was detected before the traffic', async () => {
  const lab = await createLab();
  await lab.runFor(2000);
  await lab.partition([
    ['n1', 'n2'],
    ['n3', 'n4', 'n5'],
  ]);
  await lab.runFor(8000);
  await lab.startLoad({ perSecond: 1, untilStopped: true });
  await lab.runFor(15_000);
  // The small side marks its last peer down much later than the others (rule 23).
  expect(lab.view('traffic').periods).toMatchObject([{ markedDown: { node: 'n4' } }]);

  const fillText = vi.spyOn(CanvasRenderingContext2D.prototype, 'fillText');
  onTestFinished(() => fillText.mockRestore());
  const labels = () => fillText.mock.calls.map(([text]) => text);
  await mountLaboratory({ lab, window: [1440, 900], ui: { stage: 'traffic' } });
  await expect.poll(labels).toContain('100 ms');
  expect(labels()).not.toContain('detected');

  await lab.kill('n5');
  await lab.runFor(12_000);
  await expect.poll(labels).toContain('detected');
});

it('counts the hints of a partition’s last moment among its most hints, also after the repair', async () => {
  const lab = await createLab();
  await lab.runFor(1000);
  await lab.partition([['n1', 'n3']]);
  await lab.startLoad({ perSecond: 40, keys: 40, reads: 0, untilStopped: true });
  await lab.runFor(2200);
  const sample = lab.view('traffic').backlog;
  const hints = [...lab.view('nodes').values()].reduce((sum, { hintsHeld }) => sum + hintsHeld, 0);
  expect(hints).toBeGreaterThan(sample.hints);
  expect(sample.differing).toBeGreaterThan(0);

  await lab.heal();
  await lab.runFor(3000);
  await mountLaboratory({ lab, window: [1440, 900], ui: { stage: 'traffic' } });

  const cells = page.getByRole('row', { name: /^partition/ }).getByRole('cell');
  const figures = () => cells.elements().map(({ textContent }) => Number(textContent));
  await expect.poll(figures).not.toHaveLength(0);
  expect(figures().slice(-2)).toEqual([hints, sample.differing]);
});

it('the table counts a write of unknown outcome once, and not also as failed', async () => {
  const lab = await createLab({ nodes: 3, w: 3 });
  await lab.partition([['n1']]);
  await lab.load({ perSecond: 20, reads: 0, durationMs: 500 });
  await lab.runFor(3000);
  const [period] = lab.view('traffic').periods;
  assert(period);
  const { failed, unknown } = period.counts;
  expect(unknown).toBeGreaterThan(0);
  await mountLaboratory({ lab, window: [1440, 900], ui: { stage: 'traffic' } });

  const cells = page.getByRole('row', { name: /^partition/ }).getByRole('cell');
  await expect.poll(() => cells.elements()).not.toHaveLength(0);
  const figures = cells.elements().map(({ textContent }) => Number(textContent));
  expect(figures.slice(2, 4)).toEqual([failed - unknown, unknown]);
});
