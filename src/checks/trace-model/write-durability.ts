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
    // Hint expiry and range transfers preserve only the cluster's W.
    const limit = run.ringChanges || keysWithExpiredHints.has(event.key) ? run.settings.w : run.settings.n;
    copies.set(event.request, Math.min(quorumSize(run, event), limit));
  }
  return copies;
}

/**
 * Returns the run without the acknowledgements of writes whose W the disk losses have reached, and with no disk losses
 * left to excuse the other writes. Returns undefined if all writes use the cluster's W or no disk was lost.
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
