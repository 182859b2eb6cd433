// @module-tag long
import { expect, it, onTestFinished } from 'vitest';
import { cdp, page, userEvent } from 'vitest/browser';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { MainDiagram } from '../../screen/use-screen';
import { useUiStore } from '../../state/ui-store';
import { button } from '../../testing/controls';
import { createLab, mount, screenshot, textProblems } from '../../testing/mount';
import { mountLaboratory } from '../../testing/mount-page';
import { StorageView } from './storage-view';

const texts = (selector: string) =>
  [...document.querySelectorAll(selector)].map(({ textContent }) => textContent.trim());
const view = () => document.querySelector('[data-view=storage]') ?? document.body;
const PATIENT = { timeout: 20_000 };

const WINDOWS = [
  [1366, 650],
  [1920, 950],
  [390, 700],
  [844, 340],
] as const;

async function expectLegible(lab: ObservableLab, selectedKey: string, name: string, ready: string) {
  for (const window of WINDOWS) {
    await mountLaboratory({
      lab,
      window,
      ui: {
        stage: 'storage',
        selectedKey,
        selectedNode: lab.config.nodes[0]?.id,
        theme: window[0] === 1920 ? 'dark' : 'light',
      },
    });
    await expect.poll(() => texts(ready), PATIENT).not.toEqual([]);
    expect(textProblems(view()), `${name} at ${window}`).toEqual([]);
  }
}

/** The test's page is a scaled frame, and a touch is given in the coordinates of the page around it. */
async function tap(element: Element): Promise<void> {
  await cdp().send('Emulation.setTouchEmulationEnabled', { enabled: true });
  onTestFinished(async () => void (await cdp().send('Emulation.setTouchEmulationEnabled', { enabled: false })));

  const frame = frameElement?.getBoundingClientRect() ?? new DOMRect(0, 0, innerWidth, innerHeight);
  const scale = frame.width / innerWidth;
  const { x, y, width, height } = element.getBoundingClientRect();
  const touchPoints = [{ x: frame.x + scale * (x + width / 2), y: frame.y + scale * (y + height / 2) }];
  await cdp().send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints });
  await cdp().send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

it('names a delete, shows the field that a compaction drops, and explains a purge', async () => {
  const lab = await createLab({ nodes: 3, tombstoneGraceMs: 3000 });
  const phone = lab.client('phone');
  await phone.put('user:bo', { name: 'Bo', age: 21 });
  await phone.put('fruit', 'apple');
  await lab.flush('n1');
  await phone.put('user:bo', { name: 'Bo', age: 22 });
  await phone.delete('fruit');
  await mountLaboratory({ lab, window: [1366, 650], ui: { stage: 'storage', selectedNode: lab.config.nodes[0]?.id } });
  await expect.element(page.getByLabelText('Operation: delete'), PATIENT).toBeVisible();
  expect(texts('[data-place=memtable] [data-entry]')).toContain('user:bo D2 name: Bo, age: 22');

  await lab.compact('n1');
  await expect.poll(() => texts('[data-fate=dropped]').at(-1), PATIENT).toMatch(/^user:bo (D1 )?age: 21, …/);
  await screenshot('storage-dropped-field');

  await lab.runFor(10_000);
  await expect
    .poll(() => texts('[data-headline]'), PATIENT)
    .toEqual(['n1 purged “fruit” by writing an engine tombstone']);
  expect(view().textContent).toContain('The next full compaction drops them');
  await screenshot('storage-purge');
});

it('flushes on a tap under traffic, and keeps the disk of a node that is down', async () => {
  const lab = await createLab({ nodes: 3 });
  await lab.startLoad({ perSecond: 20, keys: 50 });
  await lab.runFor(1000);
  await lab.pause();
  await mountLaboratory({ lab, ui: { stage: 'storage', selectedNode: lab.config.nodes[0]?.id } });
  await expect.poll(() => texts('[data-place=memtable] [data-entry]'), PATIENT).not.toEqual([]);
  expect(textProblems(view())).toEqual([]);

  await tap(button('Flush now').element());
  await expect.poll(() => lab.commandLog().at(-1)?.command.kind).toBe('Flush');

  await lab.stopLoad();
  await lab.runFor(500);
  await lab.kill('n1');
  await lab.runFor(100);
  await expect.poll(() => texts('[data-headline]'), PATIENT).toEqual(['n1 is down: only its disk remains']);
  await expect.poll(() => texts('[data-table] [data-entry]'), PATIENT).not.toEqual([]);
});

it('flushes and compacts by keyboard, and says what became of each value', async () => {
  const lab = await createLab({ nodes: 3 });
  const phone = lab.client('phone');
  const press = async (name: string) => {
    await expect.element(button(name)).toBeEnabled();
    (button(name).element() as HTMLElement).focus();
    await userEvent.keyboard('{Enter}');
  };
  await phone.put('mango', 'ripe');
  await phone.put('apple', 'red');
  await mountLaboratory({ lab, ui: { stage: 'storage' } });
  await press('Flush now');
  await expect.poll(() => texts('[data-table] [data-entry]'), PATIENT).toEqual(['apple red', 'mango ripe']);
  expect(useUiStore.getState().selectedKey).toBe('apple');

  await phone.put('mango', 'rotten');
  await phone.delete('apple');
  await press('Compact now');
  await expect
    .poll(() => texts('[data-fate=dropped]'), PATIENT)
    .toEqual(['apple red deleted: dropped', 'mango ripe overwritten: dropped']);
  expect(texts('[data-fate=kept]')[0]).toMatch(
    /^apple tombstone .*kept 10 days more, in case a replica missed the delete$/,
  );

  await page.getByRole('button', { name: 'apple', exact: true }).first().click();
  expect(useUiStore.getState().selectedKey).toBe('apple');

  await press('Flush now');
  await expect.element(page.getByText('n1 has nothing to flush, because its memtable is empty.').first()).toBeVisible();
});

it('is legible in four windows, with 1,000 keys and JSON values', { timeout: 120_000 }, async () => {
  const lab = await createLab({ nodes: 3 });
  const phone = lab.client('phone');
  await Promise.all(Array.from({ length: 1000 }, (_, i) => lab.client('samples').put(`item:${i}`, { stock: i })));
  await phone.put('seat:14C', { status: 'free', holder: null, price: 80 });
  await phone.put('apple', 'red');
  await phone.put('kiwi', 'green');
  await lab.flush('n1');
  await phone.put('seat:14C', { status: 'held', holder: 'ben', price: 95 });
  await phone.delete('apple');
  await lab.flush('n1');

  await phone.get('kiwi');
  await expectLegible(lab, 'kiwi', 'get', '[data-step=found]');
  await mountLaboratory({
    lab,
    window: [1366, 650],
    ui: { stage: 'storage', selectedKey: 'kiwi', showsDetails: true },
  });
  await expect.element(page.getByText('tested 1'), PATIENT).toBeVisible();
  await screenshot('storage-bloom-legend');
  useUiStore.getState().choose({ showsDetails: false });

  await lab.compact('n1');
  await expectLegible(lab, 'seat:14C', 'compaction', '[data-fate=dropped]');

  await mountLaboratory({ lab, ui: { stage: 'storage', showsDetails: true } });
  await expect.element(button('Flush now')).toBeVisible();
  const middleOf = (element: Element) => Math.round(element.getBoundingClientRect().bottom / 20);
  expect(middleOf(button('Disk').element())).toBe(
    middleOf(page.getByText('Details').element().closest('label') ?? view()),
  );
});

it('marks a delivered hint as deleted, and says that its fallback is no replica', async () => {
  const lab = await createLab({ nodes: 2, n: 1, r: 1, w: 1 });
  await lab.put('cart', 'pen');
  const [home] = lab.view('versions').get('cart')?.holders.keys() ?? [];
  const fallback = [...lab.view('nodes').keys()].find((node) => node !== home);
  await lab.kill(`${home}`);
  await lab.runFor(10_000);
  await lab.put('cart', 'ink', { via: `${fallback}` });
  await lab.start(`${home}`);
  await lab.runFor(5000);

  await mount(<StorageView />, { lab, ui: { stage: 'storage', selectedKey: 'cart', selectedNode: fallback } });
  await expect.poll(() => texts('[data-place=memtable] [data-entry]')).toEqual([`hint for ${home}: cart deleted`]);
  await expect
    .element(page.getByText(`${fallback} is not a replica of “cart”, which belongs on ${home}.`))
    .toBeVisible();

  await mount(
    <MainDiagram value>
      <StorageView />
    </MainDiagram>,
    { lab },
  );
  await expect.element(page.getByText('Memtable', { exact: true })).toBeVisible();
  expect([button('Flush now').query(), button('Compact now').query()]).toEqual([null, null]);
});
