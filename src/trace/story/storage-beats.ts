// Beats for one node's storage engine: writes, flushes, compactions, a crash and the recovery from it.
import type { BeatList, Draft } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import type { RequestBeats } from './request-beats';
import type { Statement } from './statements/statement';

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
      say({ kind: 'memtable-full', node });
      return;
    case 'TableWritten':
      if (event.level === 0) say({ kind: 'memtable-flushed', node, table: event.table });
      return;

    case 'CompactionStarted': {
      const { level, because, inputs, outputLevel } = event;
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
      const { inputs, outputs, droppedVersions: dropped } = event;
      say(
        { kind: 'compaction-ended', node, inputs: inputs.length, outputs: outputs.length, dropped },
        { tone: 'success' },
      );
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
