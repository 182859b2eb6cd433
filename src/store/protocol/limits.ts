// Size limits that only large runs reach. The randomized tests (src/simulator/swarm) lower them, so that short runs do too.

export const DEFAULT_LIMITS = {
  /** The number of purged tombstones that a node remembers (purged-keys.ts). */
  purgedKeys: 4096,
  /** The number of keys that a node tracks for handoff because it stores but does not own them (unowned-keys.ts). */
  unownedKeys: 512,
  /** Records per batch of a disk scan or range stream. */
  scanRecords: 256,
};

export type Limits = Readonly<typeof DEFAULT_LIMITS>;
