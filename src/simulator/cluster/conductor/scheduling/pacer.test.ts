import { describe, expect, it } from 'vitest';
import { labSecondsPerWallSecond, Pacer, RepetitionSpeedup } from './pacer';

describe('playback pacing', () => {
  it('allows lab time to advance by the elapsed wall time multiplied by the pace', () => {
    const pacer = new Pacer(1000);
    expect(pacer.refillAllowance(1016, 0.25)).toBe(4000);
    pacer.spend(4000);
    expect(pacer.refillAllowance(1016, 0.25)).toBe(0);
  });

  it('carries over fractions of a microsecond', () => {
    const pacer = new Pacer(0);
    let ran = 0;
    for (let ms = 1; ms <= 90; ms++) {
      const allowed = pacer.refillAllowance(ms, 0.0005);
      pacer.spend(allowed);
      ran += allowed;
    }
    expect(ran).toBe(45);
  });

  it('catches up on at most 0.2 s of wall time after the tab was hidden', () => {
    const pacer = new Pacer(0);
    expect(pacer.refillAllowance(3_600_000, 2)).toBe(400_000);
  });

  it('discards unused lab time that built up at a higher pace', () => {
    const pacer = new Pacer(0);
    pacer.refillAllowance(100, 10);
    expect(pacer.refillAllowance(100, 0.05)).toBe(10_000);
  });

  const calm = { followedMs: undefined, busy: false, unsettled: false };

  it("at 'auto' speed, shows each message for 1.5 s by default, and speeds up while the cluster reacts to a fault", () => {
    const flying = { ...calm, followedMs: 10, busy: true, unsettled: true };
    expect(10 / 1000 / labSecondsPerWallSecond('auto', flying, 1)).toBeCloseTo(1.5);
    expect(10 / 1000 / labSecondsPerWallSecond({ messageSeconds: 3 }, flying, 1)).toBeCloseTo(3);
    expect(labSecondsPerWallSecond('auto', { ...calm, unsettled: true }, 1)).toBeGreaterThan(
      labSecondsPerWallSecond('auto', calm, 1),
    );
    expect(labSecondsPerWallSecond('auto', { ...calm, followedMs: 5000 }, 1)).toBeLessThanOrEqual(1);
    expect([labSecondsPerWallSecond(7, flying, 1), labSecondsPerWallSecond('max', flying, 1)]).toEqual([
      7,
      Number.POSITIVE_INFINITY,
    ]);
  });

  it("at 'auto' speed, accelerates when many requests arrive in quick succession", () => {
    const flying = { ...calm, followedMs: 10 };
    const speedup = new RepetitionSpeedup();
    const slowly = Array.from({ length: 5 }, (_, i) =>
      labSecondsPerWallSecond('auto', flying, speedup.updateMultiplier(10_000 * (i + 1), 1)),
    );
    expect(new Set(slowly).size).toBe(1);
    const inARow = Array.from({ length: 12 }, (_, i) =>
      labSecondsPerWallSecond('auto', flying, speedup.updateMultiplier(100_000 + 100 * i, 1)),
    );
    expect(inARow[0]).toBe(slowly[0]);
    expect(inARow.at(-1)).toBe(0.5);
    expect(labSecondsPerWallSecond('auto', flying, speedup.updateMultiplier(200_000, 0))).toBe(slowly[0]);
  });
});
