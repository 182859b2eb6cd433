// How many disk losses the guarantees tolerate.
import type { Settings } from './settings';

/**
 * Returns how many nodes may lose their disks, any number of times each, without breaking a guarantee.
 *
 * `ap`, `ca`: an acknowledged write is on W distinct nodes (home replicas or their fallbacks), so it survives W − 1
 * losses. Ring changes need a majority that remembers the ring. If the ring changes, only a minority of N (the smallest
 * possible cluster) may lose disks.
 *
 * `cp`: a node that has lost data serves no reads until it has rebuilt from the other home replicas (rebuilding.ts), so
 * a value survives one loss fewer than the quorum that stored it. That quorum is W for an acknowledged write, but R for
 * a write of unknown outcome that a read has returned. The same limit on ring changes applies.
 */
export function toleratedDiskLosses({ consistency, n, r, w }: Settings, ringChanges: boolean): number {
  const budget = consistency === 'cp' ? Math.min(r, w) - 1 : w - 1;
  return ringChanges ? Math.min(budget, Math.floor((n - 1) / 2)) : budget;
}
