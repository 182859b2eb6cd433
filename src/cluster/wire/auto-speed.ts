// Chooses a playback speed that a user can follow: important messages take a second or more, and repetitive activity
// passes quickly. Used for both live playback and replay.

/** The visible activity at one moment. */
export interface Scene {
  /** The lowest mean latency (ms) among links that carry a message worth slowing down for; undefined if none does. */
  readonly followedMs: number | undefined;
  /** Whether other work is pending: a request waiting for a disk or timeout, anti-entropy, or a range transfer. */
  readonly busy: boolean;
  /** Whether a fault is active. Its effects take seconds of lab time to appear. */
  readonly unsettled: boolean;
}

/** Default wall-clock seconds for which a message is shown. */
export const MESSAGE_SECONDS = 1.5;

const BUSY_PACE = 0.1;
const IDLE_PACE = 0.25;
const FAULT_PACE = 1;

/** Lab seconds per wall second. */
export function autoPace({ followedMs, busy, unsettled }: Scene, messageSeconds: number = MESSAGE_SECONDS): number {
  if (followedMs !== undefined) return Math.min(FAULT_PACE, followedMs / 1000 / messageSeconds);
  if (busy) return BUSY_PACE;
  return unsettled ? FAULT_PACE : IDLE_PACE;
}
