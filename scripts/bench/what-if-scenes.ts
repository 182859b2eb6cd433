// What a lecturer waits for in What if: the other ending, beside the page's start, and a flip, beside opening a view.
import type { Page } from 'playwright';
import { type Figures, SETTLE_MS, showView, withBenchPage } from './page-scenes';
import { openPage } from './page-startup';

interface Lecture {
  readonly idleMs: number;
  readonly trafficMs: number;
}

export const WHAT_IF_LECTURES: Readonly<Record<string, Lecture>> = {
  'What if after twenty actions': { idleMs: 0, trafficMs: 0 },
  'What if after twenty actions and ten idle lab minutes': { idleMs: 600_000, trafficMs: 0 },
  'What if after twenty actions and 30 s of traffic': { idleMs: 0, trafficMs: 30_000 },
};

const TIMEOUT_MS = 240_000;
/** The time that the lecturer takes to find a setting in the panel. */
const READING_MS = 1500;

/** Runs in the page. Each of two rounds has ten actions, a lab second apart. */
async function giveLecture({ idleMs, trafficMs }: Lecture): Promise<void> {
  const lab = await window.ringside?.create();
  if (lab === undefined) throw new Error('The page has no lab.');

  const put = (client: string, via: string) => () => lab.client(client).put('cart:alice', [client, lab.now()], { via });
  const get = (client: string, via: string) => () => lab.client(client).get('cart:alice', { via });
  const round = [
    ...[put('phone', 'n1'), () => lab.kill('n3'), put('phone', 'n1'), () => lab.start('n3'), get('laptop', 'n4')],
    ...[
      () => lab.partition([['n1', 'n2']]),
      put('laptop', 'n4'),
      put('phone', 'n1'),
      () => lab.heal(),
      get('phone', 'n1'),
    ],
  ];
  for (const act of [...round, ...round]) {
    await act();
    await lab.runFor(1000);
  }

  if (trafficMs > 0) await lab.startLoad({ perSecond: 12 });
  if (idleMs + trafficMs > 0) await lab.runFor(idleMs + trafficMs);
  await lab.pause();
}

/** Clicks in the page, so that Playwright's searches are not measured. Resolves after the first paint with `selector`. */
async function clickUntil(page: Page, role: 'button' | 'radio', name: string | RegExp, selector: string) {
  const target = await page.getByRole(role, { name, exact: true }).elementHandle();
  return () =>
    target?.evaluate(async (element: HTMLElement, wanted) => {
      element.click();
      while (document.querySelector(wanted) === null) await new Promise((resolve) => setTimeout(resolve, 5));
      await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    }, selector) ?? Promise.reject(new Error(`The page has no ${role} named ${name}.`));
}

const OTHER_ENDING = '[data-caption=what-if]';
const OWN_ENDING = '[data-caption]:not([data-caption=what-if])';

export const measureWhatIf = (checkout: string, lecture: Lecture): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address, measure }) => {
    page.setDefaultTimeout(TIMEOUT_MS);
    const start = await measure(() => openPage(page, address));
    await page.evaluate(giveLecture, lecture);
    const timed = async (...given: [role: 'button' | 'radio', name: string | RegExp, selector: string]) => {
      const click = await clickUntil(page, ...given);
      await page.waitForTimeout(READING_MS);
      return measure(click);
    };

    await page.waitForTimeout(SETTLE_MS);
    const view = await timed('radio', 'Versions', '[data-view=versions]');
    await showView(page, 'ring');
    await page.getByRole('button', { name: 'What if…' }).click();
    const ending = await timed('button', /^strict quorum/, OTHER_ENDING);
    const back = await timed('radio', 'My cluster', OWN_ENDING);
    const forth = await timed('radio', 'What if', OTHER_ENDING);

    const times = { 'start the page': start, 'show the other ending': ending, 'open Versions': view };
    const flips = { 'flip to My cluster': back, 'flip to What if': forth };
    return Object.fromEntries(
      Object.entries({ ...times, ...flips }).flatMap(([name, { wall, browser }]) => [
        [`ms to ${name}`, 1000 * wall],
        [`CPU s to ${name}`, browser],
      ]),
    );
  });
