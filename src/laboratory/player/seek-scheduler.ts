// Decides when a drag of the timeline redraws the page. Drawing a caption blocks the thread, and with it the handle, so
// a slow computer skips captions while the pointer moves.

/** A seek is slow if this much time passes before the page is painted. */
const SLOW_SEEK_MS = 50;
/** After a slow seek, the handle has the thread to itself for this many times the excess, unless the pointer rests. */
const PAUSE_FACTOR = 5;
const REST_MS = 120;

export class SeekScheduler {
  private pending: (() => void) | undefined;
  private restTimer: ReturnType<typeof setTimeout> | undefined;
  private busyUntilMs = 0;

  /** Replaces the seek that is waiting. `undefined` withdraws it. */
  request(seek: (() => void) | undefined): void {
    this.pending = seek;
    clearTimeout(this.restTimer);
    if (performance.now() < this.busyUntilMs) this.restTimer = setTimeout(() => this.flush(), REST_MS);
    else this.flush();
  }

  /** Runs the seek that is waiting, if any. */
  flush(): void {
    const seek = this.pending;
    this.pending = undefined;
    if (seek === undefined) return;

    const startMs = performance.now();
    this.busyUntilMs = Number.POSITIVE_INFINITY;
    seek();
    // A timer that is set in a frame fires after its paint.
    requestAnimationFrame(() => setTimeout(() => this.onPainted(performance.now() - startMs)));
  }

  private onPainted(tookMs: number): void {
    const isSlow = tookMs > SLOW_SEEK_MS;
    this.busyUntilMs = isSlow ? performance.now() + PAUSE_FACTOR * (tookMs - SLOW_SEEK_MS) : 0;
    if (!isSlow) this.flush();
  }
}
