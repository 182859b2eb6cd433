import { describe, expect, it } from 'vitest';
import { create } from '../node-lab';
import { lessonTempo } from './lesson-tempo';

/** Returns the wall-clock seconds that playback takes. */
function secondsOf(tempo: ReturnType<typeof lessonTempo>, from: number, to: number): number {
  let seconds = 0;
  for (let at = from; at < to && seconds < 100; seconds += 0.1) {
    const next = tempo.after(at, 0.1);
    expect(next).toBeGreaterThan(at);
    at = next;
  }
  return seconds;
}

describe('lesson playback tempo', () => {
  it('plays a put that took milliseconds over several seconds, and speeds through a long wait', async () => {
    const lab = await create();
    const begins = lab.now();
    await lab.put('cart', 'pen');
    const answered = lab.now();
    await lab.runFor(10_000);
    const tempo = (from: typeof begins, to: typeof begins, slowness?: number) =>
      lessonTempo(lab.events({ from: from + 1, to }), from, to, slowness);
    const put = secondsOf(tempo(begins, answered), begins, answered);
    expect(put).toBeGreaterThan(3);
    expect(secondsOf(tempo(begins, answered, 2), begins, answered)).toBeCloseTo(2 * put, 0);
    expect(secondsOf(tempo(begins, lab.now()), begins, lab.now())).toBeLessThan(12);
    await lab.close();
  });
});
