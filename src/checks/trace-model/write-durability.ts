// Decides whether disk losses excuse the loss of one acknowledged write, based on that write's own W (rule 38).
import type { RequestId } from '../../base/ids';
import { quorumSize } from './requested-quorum';
import type { Run } from './run';

/** Returns the number of disk losses that can destroy each write that has its own quorum. */
function countDurableCopies(run: Run): ReadonlyMap<RequestId, number> {
  const copies = new Map<RequestId, number>();
  const keysWithExpiredHints = new Set(run.events.flatMap((event) => (event.kind === 'HintExpired' ? event.key : [])));
  for (const event of run.events) {
    if (event.kind !== 'RequestReceived' || event.op === 'get' || event.quorum === undefined) continue;
    // After a hint expires or the ring changes, only the cluster's W replicas are guaranteed.
    const limit = run.ringChanges || keysWithExpiredHints.has(event.key) ? run.settings.w : run.settings.n;
    copies.set(event.request, Math.min(quorumSize(run, event), limit));
  }
  return copies;
}

/**
 * Returns a copy of the run without acknowledgements for writes that lost at least their own W disks. The copy counts
 * no disk losses, so all other writes must survive. Returns undefined if no write sets W or no disk was lost.
 */
export function withoutExcusedWrites(run: Run): Run | undefined {
  if (run.diskLosses === 0) return undefined;
  const copies = countDurableCopies(run);
  if (copies.size === 0) return undefined;
  const events = run.events.filter(
    (event) => event.kind !== 'RequestAnswered' || run.diskLosses < (copies.get(event.request) ?? run.settings.w),
  );
  return { ...run, events, diskLosses: 0 };
}
