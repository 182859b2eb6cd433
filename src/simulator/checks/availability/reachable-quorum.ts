// Decides whether a set of nodes can serve a request. It shares only the ring's placement with the protocol, so that a
// mistake in choosing fallbacks is not repeated here.
import { groupBy } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { sharedRing } from '#store/protocol/ring/shared-ring.ts';
import type { RingChange } from '../../trace/events/event';
import { describeUnmetLevel, quorumSize, type ReceivedEvent } from '../trace-model/requested-quorum';
import type { AdoptedRing } from '../trace-model/ring-history';
import type { Run } from '../trace-model/run';

/** A get with `all` queries this many nodes at most (rule 21). */
const MAX_READ_ALL_NODES = 64;

/** Returns the key's extended preference list and, during a ring change, that of the next ring. */
export function preferenceLists({ settings }: Run, key: string, adopted: AdoptedRing | undefined) {
  const listAfter = (changes: readonly RingChange[]): readonly NodeId[] => {
    const ring = sharedRing(settings, changes);
    return ring.walk(ring.tokenOf(key));
  };

  return {
    current: listAfter(adopted?.changes ?? []),
    next: adopted?.change && listAfter([...adopted.changes, adopted.change]),
  };
}

/**
 * Returns working nodes that form the request's quorum, or undefined if there are too few. An `overloaded` node does
 * not count, and no fallback replaces it (rule 47).
 */
export function findQuorum(
  run: Run,
  received: ReceivedEvent,
  ring: AdoptedRing | undefined,
  isWorking: (node: NodeId) => boolean,
  overloaded: readonly NodeId[] = [],
): readonly NodeId[] | undefined {
  const { consistency, replication } = run.settings;
  const { current, next } = preferenceLists(run, received.key, ring);

  const needsPrimary = replication === 'primary-secondary' && received.op !== 'get';
  if (needsPrimary && !current.slice(0, 1).every(isWorking)) return undefined;

  const needsNextRing = consistency !== 'ap' && next !== undefined;
  if (needsNextRing && quorumIn(run, received, next, isWorking, overloaded) === undefined) return undefined;

  return quorumIn(run, received, current, isWorking, overloaded);
}

function quorumIn(
  run: Run,
  received: ReceivedEvent,
  list: readonly NodeId[],
  isWorking: (node: NodeId) => boolean,
  overloaded: readonly NodeId[],
) {
  const serves = (node: NodeId): boolean => isWorking(node) && !overloaded.includes(node);
  const homes = list.slice(0, run.settings.n).filter(serves);
  const nodes = [...homes, ...usableFallbacks(run, received, list, serves, overloaded)];

  const isMet =
    nodes.length >= quorumSize(run, received) && describeUnmetLevel(run, received, nodes, homes) === undefined;
  return isMet ? nodes : undefined;
}

// Each fallback stands in for one missing home replica of its own datacenter (rules 17, 42).
function usableFallbacks(
  { settings, datacenters }: Run,
  received: ReceivedEvent,
  list: readonly NodeId[],
  isWorking: (node: NodeId) => boolean,
  overloaded: readonly NodeId[],
): readonly NodeId[] {
  const { consistency, hintedHandoff, n } = settings;
  if (consistency !== 'ap' || !hintedHandoff) return [];
  if (received.all) return list.slice(n, MAX_READ_ALL_NODES).filter(isWorking);

  const dcOf = (node: NodeId): string => datacenters.get(node) ?? '';
  const missing = list.slice(0, n).filter((node) => !isWorking(node));
  const fallbacks = list.slice(n).filter(isWorking);

  return [...groupBy(missing, dcOf)].flatMap(([dc, { length }]) => {
    const isLocal = (node: NodeId): boolean => dcOf(node) === dc;
    const vacancies = Math.max(0, length - overloaded.filter(isLocal).length);
    return fallbacks.filter(isLocal).slice(0, vacancies);
  });
}
