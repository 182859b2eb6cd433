// Why the replicas that served a stale read were still behind: how each missed the write, and what became of its hint.
import type { NodeId } from '#base/ids.ts';
import type { VersionNode } from '../views/views';
import type { Clause, Lag, MissReason } from './answer';
import type { Evidence } from './evidence';

/** With these, the write is still on its way, or was never meant for the node. */
const NOT_A_LAG: readonly MissReason[] = ['in-flight', 'not-replica', 'old-ring', 'unsent'];

/** `hasGap`: the evidence is incomplete, so it may lack a hint. */
export function lagsOf(evidence: Evidence, missed: VersionNode, hasGap: boolean): readonly Lag[] {
  const readers = [...evidence.replies].flatMap(([node, { is }]) => (is === 'read' ? node : []));

  return readers.sort().flatMap((node): Lag | [] => {
    const miss = evidence.clauses.get(node)?.find((each) => each.kind === 'missed' && each.version.id === missed.id);
    if (miss?.kind !== 'missed' || NOT_A_LAG.includes(miss.because)) return [];

    const wasRepaired = evidence.clauses.get(node)?.some((each) => each.kind === 'stored' && brings(each, missed));
    return wasRepaired ? [] : { node, because: miss.because, ...hintOf(evidence, node, missed, hasGap) };
  });
}

const brings = ({ versions }: Extract<Clause, { kind: 'stored' | 'hinted' }>, { id }: VersionNode): boolean =>
  versions.some((version) => version.id === id);

function hintOf(
  { view, clauses, inquiry }: Evidence,
  owner: NodeId,
  missed: VersionNode,
  hasGap: boolean,
): Pick<Lag, 'hint' | 'holder'> {
  const pending = [...view.hints.held.values()].find(
    (hint) => hint.key === inquiry.key && hint.owner === owner && hint.holds.includes(missed.id),
  );
  if (pending) return { hint: 'pending', holder: pending.holder };

  for (const [holder, own] of clauses) {
    const made = own.findLastIndex((each) => each.kind === 'hinted' && each.owner === owner && brings(each, missed));
    if (made < 0) continue;

    const end = own.slice(made).find((each) => each.kind === 'hint-ended' && each.owner === owner);
    return { hint: end?.kind === 'hint-ended' && end.how === 'expired' ? 'expired' : undefined, holder };
  }
  return { hint: hasGap ? undefined : 'never-made', holder: undefined };
}
