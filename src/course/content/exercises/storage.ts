// An exercise on crash recovery in the LSM storage engine.
import type { Exercise } from '../../exercises/exercise';
import { recoversFromTableAndLog } from '../../exercises/goals/failures';
import { restartedNodeTarget } from '../../exercises/targets';

export const CRASH_RECOVERY: Exercise = {
  name: 'crash-recovery',
  title: 'SSTables and the write-ahead log',
  line: 'Restart a node that has outgrown its memtable',
  goal: 'Crash and restart a node so that it replays its write-ahead log and comes back with at least one SSTable. The memtable holds 1 KiB.',
  settings: { memtableBytes: 1024 },
  actions: ['kill'],
  show: { stage: 'storage' },
  par: 4,
  hints: [
    'Select a replica of the key and watch its Storage view while you write.',
    'A full memtable is frozen by the next write and then flushed to an SSTable.',
    'Put a value over 1 KiB to cart:alice and then a short one, or repeat short puts until n4 has an SSTable. Then kill and start n4.',
  ],
  explains:
    'A crash loses the memtable. Flushed writes survive in immutable SSTables, and the LSM engine restores the rest by replaying its write-ahead log.',
  goalOf: recoversFromTableAndLog,
  variation: { key: 'cart:alice', target: restartedNodeTarget('n4') },
};
