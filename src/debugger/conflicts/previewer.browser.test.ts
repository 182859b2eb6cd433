import { expect, it, onTestFinished, vi } from 'vitest';
import type { DebugRun } from './calls/debug-run';
import { Previewer } from './previewer';

/** Each search is one step, so the sandbox's limit of steps does not end it for hours. */
const SLOW = "() => { for (const text = 'a'.repeat(4e6); ; ) text.indexOf('ab'); }";
const JOIN = '(base, siblings) => siblings.flat().sort().join("+")';

it('stops a slow function but not a slow start, and then previews the next function', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  let finish = (_: DebugRun): void => {};
  const previewer = new Previewer((_, preview) => finish(preview));
  onTestFinished(() => previewer.close());
  const preview = (mergeFunction: string) =>
    new Promise<DebugRun>((resolve) => {
      finish = resolve;
      previewer.request({ mergeFunction, siblings: [['pen'], ['ink']] });
    });
  const resultOf = async (run: Promise<DebugRun>) => (await run).observed?.results[0];

  const first = preview(JOIN);
  vi.advanceTimersByTime(60_000);
  expect(await resultOf(first)).toMatchObject({ value: 'ink+pen' });

  // After a slow start, the function gets more time.
  const second = preview(JOIN);
  vi.advanceTimersByTime(30_000);
  expect(await resultOf(second)).toMatchObject({ value: 'ink+pen' });

  const slow = preview(SLOW);
  vi.advanceTimersByTime(60_000);
  expect((await slow).failure?.error).toContain('stopped after 60 seconds');

  expect(await resultOf(preview(JOIN))).toMatchObject({ value: 'ink+pen' });
  const slowAgain = preview(SLOW);
  vi.advanceTimersByTime(10_000);
  expect((await slowAgain).failure?.error).toContain('stopped after 10 seconds');
});
