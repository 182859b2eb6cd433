// Decides whether the lab is under load, which means that its events come too fast to be drawn one by one.

import type { LabStatus } from '#simulator/lab/api/lab-api.ts';

/** The load begins above this many recent events. The count decays with a half-life of `HALF_LIFE_MS`. */
const LOADED_EVENTS = 250;
/** The load ends only below this count, so that it outlasts the random lulls of the default traffic. */
const UNLOADED_EVENTS = 125;
const HALF_LIFE_MS = 500;

/** `pace` is the speed at which the lab should play, and 0 if it is not playing. */
type Progress = Pick<LabStatus, 'now' | 'pace'>;

export class LoadMeter {
  #last = { events: 0, isLoaded: false, wallMs: 0, labUs: 0 };

  addEvents(count: number, progress: Progress, wallMs: number): void {
    const events = this.#recentEvents(progress, wallMs) + count;
    const isLoaded = events > LOADED_EVENTS || this.isLoaded(progress, wallMs);
    this.#last = { events, isLoaded, wallMs, labUs: progress.now };
  }

  isLoaded(progress: Progress, wallMs: number): boolean {
    return this.#last.isLoaded && this.#recentEvents(progress, wallMs) > UNLOADED_EVENTS;
  }

  // A lab that falls behind delivers fewer events in a second. So the count decays only by the time that the lab's
  // progress should have taken. Otherwise a slow machine would count as not loaded, redraw more and fall further behind.
  #recentEvents({ now, pace }: Progress, wallMs: number): number {
    const last = this.#last;
    const plannedMs = pace > 0 ? (now - last.labUs) / 1000 / pace : Number.POSITIVE_INFINITY;
    return last.events * 2 ** (-Math.min(plannedMs, wallMs - last.wallMs) / HALF_LIFE_MS);
  }
}
