// Beats for one node's storage engine: writes, flushes, compactions, a crash and the recovery from it.
import { countText } from '../text/units';
import type { BeatList, Draft } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import type { RequestBeats } from './request-beats';

export function addStorageBeat(event: NodeEvent, list: BeatList, requests: RequestBeats, facts: ClusterFacts): void {
  const node = 'subject' in event ? event.subject : event.node;
  const say = (kind: string, text: Draft['text'], more: Partial<Draft> = {}) =>
    void list.add({ kind, topic: 'storage', text, nodes: [node], onlyIn: 'storage', ...more });

  switch (event.kind) {
    case 'VersionStored': {
      const { key, cause, siblings } = event;
      const request = requests.followed.at(-1);
      if (request?.received.key !== key || request.detail === 'brief' || request.isClosed) return;
      if (cause !== 'coordinated' && cause !== 'replicated') return;
      const stores = (what: string) =>
        `${node} appends ${what} to its write-ahead log on disk, and keeps it in its memtable in memory.`;
      say('log-appended', [stores(facts.versionsText(key, siblings)), stores('the write')], { key });
      return;
    }

    case 'MemtableRotated':
      say('memtable-full', `${node}’s memtable is full, so ${node} starts a new memtable and a new write-ahead log.`);
      return;
    case 'TableWritten':
      if (event.level > 0) return;
      say(
        'memtable-flushed',
        `${node} flushes ${countText(event.entries, 'entry', 'entries')} from memory to a sorted file on disk, SSTable ${event.table}.`,
      );
      return;

    case 'CompactionStarted': {
      const why = event.because === 'level-0-full' ? 'has too many SSTables' : 'is too large';
      say(
        'compaction-started',
        `Level ${event.level} ${why}, so ${node} starts to merge ${countText(event.inputs.length, 'SSTable')} into level ${event.outputLevel}.`,
      );
      return;
    }
    case 'CompactionEnded':
      say(
        'compaction-ended',
        `${node} has merged ${countText(event.inputs.length, 'SSTable')} into ${event.outputs.length} and dropped ${countText(event.droppedVersions, 'obsolete version')}.`,
        { tone: 'success' },
      );
      return;

    case 'NodeKilled':
      say('memtable-lost', `The crash erases ${node}’s memtable, which was only in memory. Its files on disk remain.`, {
        tone: 'failure',
      });
      return;
    case 'EngineRecovered':
      if (event.records === 0) return;
      say('log-replayed', `${node} replays its write-ahead log from disk to rebuild its memtable.`, {
        tone: 'success',
        onlyIn: undefined,
      });
      return;
    case 'CorruptionFound':
      if (!list.follows('corruption', `${node} ${event.where}`)) return;
      say('corruption-found', `${node} finds corrupt data on its disk.`, { tone: 'failure', onlyIn: undefined });
      return;
    default:
  }
}
