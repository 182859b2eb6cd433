// Paces lab time against the wall clock with a token bucket. The bucket holds at most 200 ms of wall-clock time, so
// there is no catch-up burst after a hidden tab or a debugger pause.
import { autoPlaybackSpeed, messageSecondsOf, type Scene } from '../../wire/auto-speed';

/**
 * Lab seconds per wall-clock second. `auto` slows down so that each important message is in flight for 1.5 s, and
 * speeds through background traffic. `{messageSeconds}` replaces the 1.5 s. `max` runs as fast as possible.
 */
export type Speed = number | 'auto' | 'max' | { readonly messageSeconds: number };

const MAX_DEBT_MS = 200;
const US_PER_MS = 1000;
const SPEEDUP_HALF_LIFE_MS = 4000;
/** Playback is not sped up until more than this many requests have finished recently. */
const REQUESTS_BEFORE_SPEEDUP = 2;
const MAX_DOUBLINGS = 10;
/** `RepetitionSpeedup` never raises playback above this many lab seconds per wall-clock second. */
const MAX_SPEEDUP_PACE = 0.5;

/** Speeds up playback when many requests finish within a few seconds, because the user is not watching each one. */
export class RepetitionSpeedup {
  #level = 0;
  #lastMs = 0;

  /** Returns the pace multiplier. `answered` is the number of requests finished since the last call. */
  updateMultiplier(nowMs: number, answered: number): number {
    this.#level = this.#level * 2 ** ((this.#lastMs - nowMs) / SPEEDUP_HALF_LIFE_MS) + answered;
    this.#lastMs = nowMs;
    return 2 ** Math.min(MAX_DOUBLINGS, Math.max(0, this.#level - REQUESTS_BEFORE_SPEEDUP));
  }
}

/** Converts a speed setting to the current lab seconds per wall second; infinite for `max`. */
export function labSecondsPerWallSecond(speed: Speed, scene: Scene, speedup: number): number {
  if (typeof speed === 'number') return speed;
  if (speed === 'max') return Number.POSITIVE_INFINITY;
  const pace = autoPlaybackSpeed(scene, messageSecondsOf(speed));
  const showing = scene.followedMs !== undefined || scene.busy;
  return showing ? Math.min(Math.max(pace, MAX_SPEEDUP_PACE), pace * speedup) : pace;
}

export class Pacer {
  #lastMs: number;
  /** The tokens in the bucket: how many µs of lab time may be simulated. Fractions carry over. */
  #allowanceUs = 0;

  constructor(nowMs: number) {
    this.#lastMs = nowMs;
  }

  /** Adds the allowance earned since the last call, and returns how many whole µs of lab time may be simulated now. */
  refillAllowance(nowMs: number, pace: number): number {
    const grown = this.#allowanceUs + Math.max(0, nowMs - this.#lastMs) * US_PER_MS * pace;
    this.#lastMs = nowMs;
    this.#allowanceUs = Math.min(grown, MAX_DEBT_MS * US_PER_MS * pace);
    return Math.floor(this.#allowanceUs);
  }

  spend(us: number): void {
    this.#allowanceUs = Math.max(0, this.#allowanceUs - us);
  }
}
