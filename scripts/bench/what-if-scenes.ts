// What a lecturer waits for in What if: the other ending, beside the page's start, and a flip, beside opening a view.
import { clickFigures, timeClick } from './clicks';
import { type Figures, SETTLE_MS, showView, withBenchPage } from './page-scenes';
import { openPage } from './page-startup';

interface Lecture {
  /** Each has ten actions. */
  readonly rounds: number;
  /** The lab time after each action. */
  readonly pauseMs: number;
  readonly trafficMs: number;
}

export const WHAT_IF_LECTURES: Readonly<Record<string, Lecture>> = {
  'What if after twenty actions': { rounds: 2, pauseMs: 1000, trafficMs: 0 },
  'What if after 200 actions': { rounds: 20, pauseMs: 1000, trafficMs: 0 },
  'What if after twenty actions in ten lab minutes': { rounds: 2, pauseMs: 30_000, trafficMs: 0 },
  'What if after twenty actions and 30 s of traffic': { rounds: 2, pauseMs: 1000, trafficMs: 30_000 },
  'What if after twenty actions and 300 s of traffic': { rounds: 2, pauseMs: 1000, trafficMs: 300_000 },
};

const TIMEOUT_MS = 240_000;

/** Runs in the page. */
async function giveLecture({ rounds, pauseMs, trafficMs }: Lecture): Promise<void> {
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
  for (const act of Array.from({ length: rounds }, () => round).flat()) {
    await act();
    await lab.runFor(pauseMs);
  }

  if (trafficMs > 0) {
    await lab.startLoad({ perSecond: 12, untilStopped: true });
    await lab.runFor(trafficMs);
  }
  await lab.pause();
}

const OTHER_ENDING = '[data-caption=what-if]';
const OWN_ENDING = '[data-caption]:not([data-caption=what-if])';

export const measureWhatIf = (checkout: string, lecture: Lecture): Promise<Figures> =>
  withBenchPage(checkout, async (bench) => {
    const { page, address, measure } = bench;
    page.setDefaultTimeout(TIMEOUT_MS);
    const start = await measure(() => openPage(page, address));
    await page.evaluate(giveLecture, lecture);

    await page.waitForTimeout(SETTLE_MS);
    const view = await timeClick(bench, 'radio', 'Versions', '[data-view=versions]');
    await showView(page, 'ring');
    await page.getByRole('button', { name: 'What if…' }).click();

    return clickFigures({
      'start the page': start,
      'show the other ending': await timeClick(bench, 'button', /^strict quorum/, OTHER_ENDING),
      'open Versions': view,
      'flip to My cluster': await timeClick(bench, 'radio', 'My cluster', OWN_ENDING),
      'flip to What if': await timeClick(bench, 'radio', 'What if', OTHER_ENDING),
    });
  });
