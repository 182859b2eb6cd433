// A hook that runs when `window.ringside` is assigned, before the page uses the lab.

import type { Page } from 'playwright';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import { observe } from './observed-lab';

type Work = (lab: Lab) => void;

/** Runs `work` on every page load until the returned script is disposed. It must not capture outer variables. */
export const whenLabOpens = (page: Page, work: Work): ReturnType<Page['addInitScript']> =>
  page.addInitScript(`(${interceptLabGlobal.toString()})((lab) => (${work.toString()})((${observe.toString()})(lab)))`);

function interceptLabGlobal(work: Work): void {
  const atHand = { configurable: true, enumerable: true };
  Object.defineProperty(window, 'ringside', {
    ...atHand,
    get: () => undefined,
    set: (lab: Lab) => {
      Object.defineProperty(window, 'ringside', { ...atHand, writable: true, value: lab });
      work(lab);
    },
  });
}
