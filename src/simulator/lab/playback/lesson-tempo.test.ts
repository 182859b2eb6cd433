import { describe, expect, it } from 'vitest';
import { labTime } from '#base/ids.ts';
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

  it('holds each caption until it has been read, even within one instant, but plays for under 20 s', () => {
    const captionAt = (us: number) =>
      ({ at: labTime(us), kind: 'request-sent', tone: 'neutral', text: 'So.', seconds: 3, isResult: false }) as const;
    const from = labTime(0);
    const to = labTime(50_000);
    const two = lessonTempo([], from, to, 1, [captionAt(10), captionAt(11)]);
    expect(secondsOf(two, 10, 11)).toBeCloseTo(3, 0);
    expect(secondsOf(two, 11, to)).toBeCloseTo(3, 0);
    const many = Array.from({ length: 40 }, (_, i) => captionAt(1000 * (i + 1)));
    expect(secondsOf(lessonTempo([], from, to, 1, many), from, to)).toBeLessThan(20);
  });
});
