// Checks the safety of ring changes (rule 33): a ring version has one content, a term has one claimant, and a completed
// change is never undone. Must hold at all times.
import { getOrInsert } from '#base/collections.ts';
import {
  isDroppedJoin,
  isNewerRing,
  membersAfter,
  sameChange,
  versionText,
} from '#store/protocol/ring/configuration.ts';
import type { RingChange, Settings } from '../../trace/events/event';
import type { AdoptedRing } from '../trace-model/ring-history';
import type { Run } from '../trace-model/run';
import { type CheckResult, nodeOf } from '../trace-model/verdict';

export function checkRingAgreement({ events, settings }: Run): CheckResult {
  const examined = events.filter((event) => event.kind === 'RingAdopted');
  const versions = new Map<string, AdoptedRing>();
  const problemOf = (ring: AdoptedRing): string | undefined => {
    const first = getOrInsert(versions, versionText(ring), () => ring);
    if (contentText(first) !== contentText(ring))
      return `ring ${versionText(ring)} has two contents: (${contentText(first)}) and (${contentText(ring)})`;
    for (const other of first === ring ? versions.values() : []) {
      const [older, newer] = isNewerRing(ring, other) ? [other, ring] : [ring, other];
      const problem = secondClaimantProblem(settings, older, newer) ?? undoneChangeProblem(older, newer);
      if (problem !== undefined) return problem;
    }
    return undefined;
  };
  const reported = new Set<string>();
  const violations = examined.flatMap((ring) => {
    const message = problemOf(ring);
    if (message === undefined || reported.has(message)) return [];
    reported.add(message);
    return { at: ring.at, node: nodeOf(ring.node), message };
  });
  return { examined, violations };
}

function changeText(change: RingChange): string {
  if (change.kind !== 'remove' && change.isDropped) return `drop the join of ${change.member.id}`;
  if (change.kind === 'add') return `add ${change.member.id}`;
  return change.kind === 'remove' ? `remove ${change.node}` : `replace ${change.node} with ${change.member.id}`;
}

const listText = (changes: readonly RingChange[]): string => `[${changes.map(changeText).join(', ')}]`;

const contentText = ({ claimant, changes, change, queue }: AdoptedRing): string =>
  `claimant ${claimant}, completed ${listText(changes)}, in progress ${listText(change ? [change] : [])}, queued ${listText(queue)}`;

// Within a term, only a claimant that is no longer a member names a successor.
function secondClaimantProblem({ nodes }: Settings, older: AdoptedRing, newer: AdoptedRing): string | undefined {
  if (older.term !== newer.term || older.claimant === newer.claimant) return undefined;
  if (!membersAfter(nodes, newer.changes).some(({ id }) => id === older.claimant)) return undefined;
  return `term ${older.term} has two claimants: ${older.claimant} and ${newer.claimant}`;
}

// A new claimant may have missed the epoch that completed the last change. It then has that change in progress.
function undoneChangeProblem(older: AdoptedRing, newer: AdoptedRing): string | undefined {
  const undone = older.changes.find((change, i) => {
    const kept = i === newer.changes.length ? newer.change : newer.changes[i];
    return kept === undefined || !sameChange(kept, change) || isDroppedJoin(kept) !== isDroppedJoin(change);
  });
  return undone && `“${changeText(undone)}” was complete in term ${older.term}, but is undone in term ${newer.term}`;
}
