// Finds the parts of a node that a request passed, from the events of its coordinator.
import { joinWithAnd } from '#base/text/format-list.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import type { RequestView } from '#simulator/trace/views/views.ts';

export type NodePart = 'coordination' | 'replication' | 'detection' | 'conflicts' | 'repair' | 'storage';

/** By chapter number. */
export type Topics = Readonly<Record<number, string>>;

export const NODE_PARTS: Readonly<Record<NodePart, readonly [name: string, job: string, topics: Topics]>> = {
  coordination: ['Request coordination', 'Have enough replicas responded?', { 5: 'quorums', 6: 'CAP' }],
  detection: ['Failure detection', 'Which nodes are up?', { 10: 'gossip' }],
  conflicts: ['Conflict resolution', 'Which versions are current?', { 8: 'vector clocks', 9: 'merging' }],
  replication: ['Replication', 'Which nodes hold a copy?', { 4: 'N replicas', 7: 'hints' }],
  repair: ['Repair', 'Which replicas are stale?', { 11: 'Merkle trees' }],
  storage: ['Storage', 'What survives a crash?', { 12: 'log, memtable, SSTables' }],
};

/**
 * Returns what each part last did for the request, in the order in which the parts were first used.
 * REQUIRES: `events` begin at the start of the request, and no other request for its key overlaps it.
 */
export function requestPath(request: RequestView, events: readonly LabEvent[]): ReadonlyMap<NodePart, string> {
  const own = events.filter(
    (event) => event.node === request.coordinator && (!('request' in event) || event.request === request.request),
  );
  return new Map(own.flatMap((event) => visitOf(event, request)));
}

function visitOf(event: LabEvent, request: RequestView): readonly (readonly [NodePart, string])[] {
  const { op, key, needed, targets, coordinator } = request;
  const quorum = `${op === 'get' ? 'R' : 'W'} = ${needed}`;
  switch (event.kind) {
    case 'CoordinationStarted':
      return [['coordination', `waits for ${quorum} responses`]];
    case 'NodeSkipped':
      return [['detection', `${event.skipped} is ${event.because === 'down' ? 'marked down' : 'suspected'}: skip it`]];
    case 'VersionMinted':
      return [['conflicts', 'gives the value its vector clock']];
    case 'VersionStored':
      return event.key === key && event.cause === 'coordinated' ? [['storage', 'writes its log and memtable']] : [];
    case 'ReadServed':
      return op === 'get' && event.key.endsWith(key) && event.found
        ? [['storage', `finds the key in ${event.tables.length === 0 ? 'the memtable' : 'an SSTable'}`]]
        : [];
    case 'MessageSent': {
      if (event.type !== 'ReplicatePut' && event.type !== 'ReadReplica') return [];
      const others = targets
        .filter(({ node }) => node !== coordinator)
        .map(({ node, standsInFor }) => (standsInFor === undefined || op === 'get' ? node : `a hint to ${node}`));
      return [['replication', `${op === 'get' ? 'reads from' : 'sends it to'} ${joinWithAnd(others)}`]];
    }
    case 'RequestAnswered': {
      if (event.outcome !== 'ok') return [['coordination', `has only ${event.answered} of ${quorum} responses`]];
      const reply = ['coordination', `takes the request; replies after ${quorum}`] as const;
      const count = event.siblings?.length ?? 0;
      if (op !== 'get' || count === 0) return [reply];
      return [reply, ['conflicts', count === 1 ? 'finds one current version' : `finds ${count} siblings`]];
    }
    case 'ReadRepairSent':
      return [['repair', `updates stale ${event.to}`]];
    default:
      return [];
  }
}
