// Decides how many disk losses an acknowledged write must survive (rules 31, 38).
import type { DiskLoss, KeyLosses, QuorumLoss } from './disk-losses';
import { quorumSize } from './requested-quorum';
import type { Run } from './run';
import type { Subject } from './verdict';

/**
 * Returns the fewest lost disks that can break a `cp` register. A node rebuilds before it serves reads, so that is
 * min(R, W). A lost disk also loses the ring state, so with ring changes it is at most half of N, rounded up.
 */
export const registerLossLimit = ({ settings: { n, r, w }, ringChanges }: Run): number =>
  Math.min(r, w, ringChanges ? Math.ceil(n / 2) : n);

/** Returns why the subject's write need not have survived, or undefined if it must have. */
export function lostWriteReason(run: Run, losses: KeyLosses, { request }: Subject): string | undefined {
  const write = request && run.requests.get(request)?.received;
  if (write === undefined || write.op === 'get') return undefined;
  const { settings, ringChanges, keysWithExpiredHints } = run;
  // After a hint expires or the ring changes, no more copies are guaranteed than the cluster's default W.
  const limit = ringChanges || keysWithExpiredHints.has(write.key) ? settings.w : settings.n;
  const w = Math.min(quorumSize(run, write), limit);
  const loss = losses.quorumLosses(write.key, w, write.at).at(-1);
  return loss && `${describeLoss(loss)}, enough to lose a write with W = ${w}`;
}

/** Names the nodes that were removed or abandoned, and counts the disks that were lost in other ways. */
export function describeLoss({ causes }: QuorumLoss): string {
  const describeNodes = (how: DiskLoss['how'], what: string): readonly string[] => {
    const nodes = causes.flatMap((cause) => (cause.how === how ? cause.node : []));
    return nodes.length === 0 ? [] : [`${nodes.join(', ')} ${nodes.length === 1 ? 'was' : 'were'} ${what}`];
  };
  const gone = [...describeNodes('removed', 'removed without a handoff'), ...describeNodes('abandoned', 'abandoned')];
  const damaged = causes.filter(({ how }) => how === undefined).length;
  const rest = damaged === 0 ? [] : [`${damaged} ${damaged === 1 ? 'disk was' : 'disks were'} lost or damaged`];
  return [...gone, ...rest].join(' and ');
}
