// Beats for one node's storage engine: writes, reads, flushes, compactions, a crash and the recovery from it.
import { hasTraffic } from '../facts/request-progress';
import { inReadOrder, tablesOutOfRange, tracedReadToSteps } from '../headlines/read-steps';
import { clientKeyOfRecord } from '../headlines/record-text';
import type { BeatList, Draft } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import type { RequestBeats } from './request-beats';
import type { Statement } from './statements/statement';

/** Gives a beat to each place in which a node looks for the key of a followed get. */
export function addReadBeats(
  event: NodeEvent<'ReadServed'>,
  list: BeatList,
  requests: RequestBeats,
  facts: ClusterFacts,
): void {
  const { node, at, memtable, immutable, tables, found } = event;
  const key = clientKeyOfRecord(event.key);
  const { received, isClosed } = requests.followed.at(-1) ?? {};
  if (received?.op !== 'get' || received.key !== key || isClosed || hasTraffic(facts.view)) return;
  if (list.mention(`read ${node} ${received.request}`) > 1) return;

  const read = { key: event.key, at, isOutdated: false, memtable, immutable, tables, found };
  const path = tracedReadToSteps(read);
  const outOfRange = [...tablesOutOfRange(inReadOrder(facts.view.storage.get(node)?.tables ?? []), path)];
  for (const [step, { place, outcome }] of path.steps.entries()) {
    const result = { isFound: outcome === 'found', isSkipped: outcome === 'filtered' };
    const statement = { kind: 'place-searched', node, key: facts.keyName(key), place, ...result } as const;
    const subject = { view: 'storage', node, operation: 'read', read, step } as const;
    const draft = { topic: 'storage', nodes: [node], key, onlyIn: 'storage', subject } as const;
    list.add({ ...draft, statement });

    const skipped = outOfRange.filter(([, after]) => after === step).map(([table]) => table);
    if (skipped.length > 0)
      list.add({ ...draft, statement: { kind: 'tables-out-of-range', node, key: statement.key, tables: skipped } });
  }
}

export function addStorageBeat(event: NodeEvent, list: BeatList, requests: RequestBeats, facts: ClusterFacts): void {
  const node = 'subject' in event ? event.subject : event.node;
  const say = (statement: Statement, more: Partial<Draft> = {}) =>
    void list.add({ statement, topic: 'storage', nodes: [node], onlyIn: 'storage', ...more });

  switch (event.kind) {
    case 'VersionStored': {
      const { key, cause, siblings } = event;
      const request = requests.followed.at(-1);
      if (request?.received.key !== key || request.detail === 'brief' || request.isClosed) return;
      if (cause !== 'coordinated' && cause !== 'replicated') return;
      say({ kind: 'log-appended', node, versions: facts.names(key, siblings) }, { key });
      return;
    }

    case 'MemtableRotated':
      if (!event.requested) say({ kind: 'memtable-full', node });
      return;
    case 'TableWritten':
      if (event.level === 0) say({ kind: 'memtable-flushed', node, table: event.table, isFull: !event.requested });
      return;

    case 'CompactionStarted': {
      const { level, because, inputs, outputLevel } = event;
      if (because === 'requested') return; // it ends in the same instant
      say({
        kind: 'compaction-started',
        node,
        level,
        isFull: because === 'level-0-full',
        inputs: inputs.length,
        outputLevel,
      });
      return;
    }
    case 'CompactionEnded': {
      const { inputs, outputs } = event;
      const subject = { view: 'storage', node, operation: 'compaction', step: 'ended' } as const;
      say(
        { kind: 'compaction-ended', node, inputs: inputs.length, outputs: outputs.length },
        { tone: 'success', subject: hasTraffic(facts.view) ? undefined : subject },
      );
      return;
    }

    case 'OperationEnded': {
      // This gives the user's action a line in Story. The Storage view has narrated its steps.
      const { action, outcome } = event;
      if (action !== 'repair' && outcome === 'ok')
        say({ kind: 'engine-operated', node, action }, { topic: 'fault', onlyIn: undefined, exceptIn: 'storage' });
      return;
    }

    case 'NodeKilled':
      say({ kind: 'memtable-lost', node }, { tone: 'failure' });
      return;
    case 'DiskWiped': {
      // A wipe begins with a crash, but then no files remain.
      const crash = list.current(({ kind, nodes }) => kind === 'memtable-lost' && nodes[0] === node);
      if (crash !== undefined) list.remove(crash);
      return;
    }
    case 'EngineRecovered': {
      // A flush during the replay would be narrated before it, just after the crash has erased the memtable.
      const flush = list.current(({ kind, nodes }) => kind === 'memtable-flushed' && nodes[0] === node);
      if (flush !== undefined) list.remove(flush);
      if (event.records > 0) say({ kind: 'log-replayed', node }, { tone: 'success', onlyIn: undefined });
      return;
    }
    case 'CorruptionFound':
      if (list.mention(`corruption ${node} ${event.where}`) > 1 || !list.follows('corruption', node)) return;
      say({ kind: 'corruption-found', node, where: event.where }, { tone: 'failure', onlyIn: undefined });
      return;
    default:
  }
}
