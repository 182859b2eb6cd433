// @module-tag long
// The demo's picture shows what each of its sentences says.
import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { labTime } from '../../../../base/ids';
import { continueLesson, replayStep, setAutoplay, shownLesson } from '../../../session/commands';
import { useUiStore } from '../../../state/ui-store';
import { mountLesson } from '../../../testing/mount-page';

const textsOf = (selector: string) => [...document.querySelectorAll(selector)].map(({ textContent }) => textContent);
const cardOf = (node: string) => textsOf(`[data-replica=${node}]`).join();
const figure = () => textsOf('[data-figure]').join();
/** Returns one node's row of the gossip figure. */
const heardBy = (node: string) => textsOf(`[data-heard-by=${node}] [data-tone]`);

function playingStretch() {
  const { viewPosition } = useUiStore.getState();
  return viewPosition === 'live' ? undefined : viewPosition.stretch;
}

/** Ends the step that is playing, or goes to the end of the next. */
async function finishStep(text: RegExp): Promise<void> {
  if (page.getByText(text).query() === null) continueLesson();
  await expect.element(page.getByText(text).first()).toBeVisible();
  await expect.poll(() => shownLesson()?.phase === 'finished' || playingStretch()).toBeTruthy();
  if (shownLesson()?.phase === 'playing') continueLesson();
  await expect.poll(() => shownLesson()?.phase).toBe('finished');
}

it('heartbeats rise, stop across the partition, and end in nodes that are marked down', async () => {
  await mountLesson('demo', 1);
  await finishStep(/Watch the counters in the table rise/);
  await expect.poll(() => heardBy('n1').filter((counter) => Number(counter) >= 3)).toHaveLength(5);
  const before = heardBy('n1');

  await finishStep(/Counters from across the cut stop rising/);
  await expect.poll(() => heardBy('n1').slice(2)).toEqual(before.slice(2).map((counter) => `✕ ${counter}`));
  for (const i of [0, 1]) expect(Number(heardBy('n1')[i])).toBeGreaterThan(Number(before[i]) + 3);
  expect(document.querySelectorAll('[data-heard-by] [data-tone=down]')).toHaveLength(12);
});

it('Merkle trees find and repair the replica that no hint reached', async () => {
  await mountLesson('demo', 5);
  await finishStep(/There was no hint for n4/);
  await expect.poll(() => ['n1', 'n3', 'n4'].map((node) => cardOf(node).includes('ink'))).toEqual([true, true, false]);

  await finishStep(/from the root down to the cart/);
  await expect.poll(figure).toMatch(/n1 (\w{4})\s+n4 (?!\1).*cart:alice/);
  expect(cardOf('n4')).not.toContain('ink');

  await finishStep(/the two roots match again/);
  await expect.poll(figure).toMatch(/n1 (\w{4})\s+n4 \1/);
  expect(cardOf('n4')).toContain('ink');
});

it.each([
  { step: 1, what: 'each round of heartbeats', seconds: 2 },
  { step: 6, what: 'each level of the trees', seconds: 3 },
])('autoplay leaves time to see $what', async ({ step, seconds }) => {
  await mountLesson('demo', step, { hasMotion: true });
  setAutoplay(true);
  replayStep();

  await expect.poll(playingStretch).toBeDefined();
  const { from = 0, to = 0, tempo } = playingStretch() ?? {};
  expect(tempo?.after(labTime(from), seconds)).toBeLessThan(to);
  expect(tempo?.after(labTime(from), 2 * seconds)).toBe(to);
});
