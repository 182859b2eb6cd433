// Read-only mode for a node whose disk is full. The mode begins only at start-up: a running node that fills its disk
// crashes and is restarted. The disk then counts as full until the write that failed would fit. The node serves reads,
// and rejects or ignores anything that needs a write. Each gossip interval it retries its deferred metadata writes
// (such as actor ID and incarnation), and it resumes normal work when they succeed. Because nothing else is written
// meanwhile, no other write can fail, and no version, promise or acknowledgement depends on state that a crash would
// lose.

import { probe } from '#base/probe.ts';
import { type Reason, reasonFields } from '#base/reasons.ts';
import { type Core, trace, tryWrite, write } from './core';
import type { WriteEntry } from './outputs';

export const isDiskFull = ({ fullDisk }: Core): boolean => fullDisk !== undefined;

/** Enters read-only mode after the start-up writes have failed. */
export function enterDiskFullMode(core: Core, deferred: readonly WriteEntry[], reason: Reason): void {
  probe('started-on-full-disk');
  core.fullDisk = { deferred: new Map(deferred.map((entry) => [entry.key, entry])), attempts: 1, trying: false };
  trace(core, { kind: 'DiskFull', ...reasonFields(reason) });
}

/** Queues a write until the disk has space. REQUIRES: the disk is full. */
export function deferWrite(core: Core, entry: WriteEntry): void {
  core.fullDisk?.deferred.set(entry.key, entry);
}

const noop = (): void => {};

/** Retries the deferred writes. Called every gossip interval. */
export function retryDeferredWrites(core: Core): void {
  const { fullDisk } = core;
  if (fullDisk === undefined || fullDisk.trying) return;
  fullDisk.trying = true;
  const batch = [...fullDisk.deferred.values()];
  const { attempts } = fullDisk;
  tryWrite(
    core,
    batch,
    () => trace(core, { kind: 'DiskHasRoom', attempts }),
    (result) => {
      fullDisk.trying = false;
      if (result.kind === 'Failed') {
        fullDisk.attempts += 1;
        return;
      }
      probe('disk-no-longer-full');
      core.fullDisk = undefined;
      const newer = [...fullDisk.deferred.values()].filter((entry) => !batch.includes(entry));
      if (newer.length > 0) write(core, newer, noop, noop);
    },
  );
}
