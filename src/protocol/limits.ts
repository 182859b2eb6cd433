// Size limits that normally only large runs reach. The swarm lowers them, so that its short runs reach them too.

export const DEFAULT_LIMITS = {
  /** Purged tombstones that a node remembers (purged-keys.ts). */
  purgedKeys: 4096,
  /** Unowned keys that a node tracks at once (unowned-keys.ts). */
  unownedKeys: 512,
  /** Records per batch of a disk scan or range stream. */
  scanRecords: 256,
};

export type Limits = Readonly<typeof DEFAULT_LIMITS>;
