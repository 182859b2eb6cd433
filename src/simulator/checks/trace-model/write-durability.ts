// Decides how many disk losses an acknowledged write must survive (rules 31, 38).
import type { CheckReason, LostDisks } from './check-reasons';
import type { DiskLoss, KeyLosses, QuorumLoss } from './disk-losses';
import { versionCoverageTest } from './key-history';
import { quorumSize } from './requested-quorum';
import type { Run } from './run';
import type { Subject } from './verdict';

/**
 * Returns the fewest lost disks that can break a `cp` register. A node rebuilds before it serves reads, so that is
 * min(R, W). A lost disk also loses the ring state, so with ring changes it is at most half of N, rounded up.
 */
export const registerLossLimit = ({
  settings: { n, r, w },
  ringChanges,
}: Pick<Run, 'settings' | 'ringChanges'>): number => Math.min(r, w, ringChanges ? Math.ceil(n / 2) : n);

/** Returns why the subject's write need not have survived, or undefined if it must have. */
export function lostWriteReason(run: Run, losses: KeyLosses, { request }: Subject): CheckReason | undefined {
  const write = request && run.requests.get(request)?.received;
  if (write === undefined || write.op === 'get') return undefined;
  const { settings, ringChanges, keysWithExpiredHints } = run;
  // After a hint expires or the ring changes, no more copies are guaranteed than the cluster's default W.
  const limit = ringChanges || keysWithExpiredHints.has(write.key) ? settings.w : settings.n;
  const requested = quorumSize(run, write);
  const w = Math.min(requested, limit);
  const all = losses.quorumLosses(write.key, w, write.at);

  // Any of them exempts the write, but the cause is the last that took a copy of it.
  const history = run.histories.get(write.key);
  const versions = history?.byRequest.get(write.request) ?? [];
  const tookCopy = ({ causes }: QuorumLoss) => {
    const held = causes.flatMap((cause) => cause.held);
    return history !== undefined && versions.some(({ dot }) => versionCoverageTest(settings, history, held)(dot));
  };
  const loss = (all.length > 1 ? all.findLast(tookCopy) : undefined) ?? all.at(-1);
  return loss && { kind: 'disks-lost', ...lostDisksOf(loss), w, isDefault: w < requested };
}

export function lostDisksOf({ causes }: QuorumLoss): LostDisks {
  const nodesOf = (how: DiskLoss['how']) => causes.flatMap((cause) => (cause.how === how ? cause.node : []));
  return { removed: nodesOf('removed'), abandoned: nodesOf('abandoned'), damaged: nodesOf(undefined) };
}
