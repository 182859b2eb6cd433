// Chooses a playback speed that a user can follow: important messages take a second or more, and repetitive activity
// passes quickly. Used for both live playback and replay.

/** A summary of the cluster's current activity, from which the playback speed is chosen. */
export interface Scene {
  /** The lowest mean latency among links that carry a request or suspicion message now; undefined if none does. */
  readonly followedMs: number | undefined;
  /** Whether other work is pending: a request waiting for a disk or timeout, anti-entropy, or a range transfer. */
  readonly busy: boolean;
  /** True if a link is cut or a node is unavailable. Playback speeds up, because the effects take seconds to appear. */
  readonly unsettled: boolean;
}

/** By default, a message's journey lasts this many wall-clock seconds on screen. */
export const MESSAGE_SECONDS = 1.5;

type AutoSpeed = 'auto' | { readonly messageSeconds: number };

export const isAutoSpeed = (speed: AutoSpeed | number | 'max'): speed is AutoSpeed =>
  speed === 'auto' || typeof speed === 'object';

/** Returns the default for a speed that names no time of its own. */
export const messageSecondsOf = (speed: AutoSpeed | number | 'max'): number =>
  typeof speed === 'object' ? speed.messageSeconds : MESSAGE_SECONDS;

/** A message between datacenters that takes this long lasts twice as long on screen as a local one. */
const DOUBLING_MS = 100;

/** Returns the latency by which playback paces a message. It is lower between datacenters, so that distance shows. */
export const pacedLatencyMs = (meanMs: number, crossesDatacenters: boolean): number =>
  crossesDatacenters ? meanMs / (1 + meanMs / DOUBLING_MS) : meanMs;

const BUSY_PACE = 0.1;
const IDLE_PACE = 0.25;
const FAULT_PACE = 1;

/** Returns the playback speed for this activity, in lab seconds per wall-clock second. */
export function autoPlaybackSpeed(
  { followedMs, busy, unsettled }: Scene,
  messageSeconds: number = MESSAGE_SECONDS,
): number {
  if (followedMs !== undefined) return Math.min(FAULT_PACE, followedMs / 1000 / messageSeconds);
  if (busy) return BUSY_PACE;
  return unsettled ? FAULT_PACE : IDLE_PACE;
}
