// Decides which acknowledged writes must survive the disk losses of a run, given each write's own W (rule 38).
import type { RequestId } from '../../base/ids';
import { quorumSize } from './requested-quorum';
import type { Run } from './run';

/** For each write that sets its own quorum, returns how many disks are guaranteed to hold it. */
function countDurableCopies(run: Run): ReadonlyMap<RequestId, number> {
  const copies = new Map<RequestId, number>();
  const keysWithExpiredHints = new Set(run.events.flatMap((event) => (event.kind === 'HintExpired' ? event.key : [])));
  for (const event of run.events) {
    if (event.kind !== 'RequestReceived' || event.op === 'get' || event.quorum === undefined) continue;
    // After a hint expires or the ring changes, no more copies are guaranteed than the cluster's default W.
    const limit = run.ringChanges || keysWithExpiredHints.has(event.key) ? run.settings.w : run.settings.n;
    copies.set(event.request, Math.min(quorumSize(run, event), limit));
  }
  return copies;
}

/**
 * Returns a copy of the run that keeps a write's response only if the write's W exceeds the number of lost disks. The
 * copy has `diskLosses` set to 0, so the checks excuse no loss. Returns undefined if no disk was lost or no write sets
 * its own quorum.
 */
export function runWithGuaranteedWritesOnly(run: Run): Run | undefined {
  if (run.diskLosses === 0) return undefined;
  const copies = countDurableCopies(run);
  if (copies.size === 0) return undefined;
  const events = run.events.filter(
    (event) => event.kind !== 'RequestAnswered' || run.diskLosses < (copies.get(event.request) ?? run.settings.w),
  );
  return { ...run, events, diskLosses: 0 };
}
