// Exercises about failed and unreachable nodes, and recovery after a crash.

import { put, scheduleSteps } from '../../exercises/commands';
import type { Exercise } from '../../exercises/exercise';
import {
  hasRecoveredSSTable,
  isFalselyMarkedDown,
  isHintDelivered,
  isKeyResurrected,
} from '../../exercises/goals/failures';
import { hintTarget, markedDownTarget, restartedNodeTarget } from '../../exercises/targets';

export const BRING_IT_HOME: Exercise = {
  name: 'bring-it-home',
  title: 'Hinted handoff',
  line: 'Make a fallback store a hint and deliver it',
  goal: 'Make a fallback node store a hint for an unreachable replica, deliver it, and then delete it.',
  settings: {},
  takesMs: 10_000,
  actions: ['kill', 'cut'],
  needs: ['requests'],
  par: 3,
  hints: [
    'The ring names the key’s three home replicas. Watch where a write goes when one is down.',
    'A home replica must be unreachable during the put and reachable afterwards.',
    'Crash n4 with its power button, and put cart:alice. Restart n4, and wait until the hint is delivered.',
  ],
  explains:
    'A fallback stores the write with a hint that names the intended replica. It delivers the write once that replica is reachable, and deletes the hint only after the replica acknowledges it.',
  goalOf: isHintDelivered,
  variation: { key: 'cart:alice', target: hintTarget('n4') },
};

export const LIVING_DEAD: Exercise = {
  name: 'living-dead',
  title: 'Failure detection',
  line: 'Make two nodes disagree about whether a third is down',
  goal: 'Make one node mark a running node as down while another node still considers it up.',
  settings: {},
  takesMs: 15_000,
  actions: ['kill', 'cut'],
  needs: [],
  show: { stage: 'gossip' },
  par: 1,
  hints: [
    'Each card shows what one node knows about its peers. Click a link to cut or heal it.',
    'A node marks a peer down only after others confirm its suspicion. Some other node must still reach that peer.',
    'Partition n1 and n2 from the other three nodes. Then press “Wait 10 s”.',
  ],
  explains:
    'A failure detector sees only missing heartbeats. It cannot distinguish a crashed node from an unreachable one, so the two sides disagree. The smaller side has fewer peers to confirm a suspicion, so some of its verdicts take longer.',
  goalOf: isFalselyMarkedDown,
  variation: { target: markedDownTarget('n1') },
};

export const ZOMBIE: Exercise = {
  name: 'zombie',
  title: 'Tombstones and data resurrection',
  line: 'Make a deleted key reappear',
  goal: 'Make the value of cart:alice reappear after you delete it, without another put. Replicas purge a tombstone after 5 s.',
  settings: { tombstoneReap: 'grace-only', tombstoneGraceMs: 5000, hintedHandoff: false, antiEntropyIntervalMs: 2000 },
  given: () => scheduleSteps([[500, put('phone', 'cart:alice', ['pen'])]]),
  takesMs: 20_000,
  actions: ['kill', 'cut'],
  needs: ['requests', 'delete', 'context', 'merkle'],
  show: { stage: 'versions' },
  par: 3,
  hints: [
    'A delete writes a tombstone. Until it is purged, it replaces the value on every replica that it reaches.',
    'One replica must miss the delete and stay unreachable until the others purge the tombstone.',
    'Crash n4 from its menu, and delete cart:alice as phone. Press “Wait 10 s”, restart n4, and wait again until anti-entropy has run.',
  ],
  explains:
    'Once a tombstone is purged, a replica cannot distinguish a deleted value from a write it missed, so repair restores the value. Every replica must be repaired within the grace period.',
  goalOf: isKeyResurrected,
  variation: { key: 'cart:alice' },
};

export const CRASH_RECOVERY: Exercise = {
  name: 'crash-recovery',
  title: 'SSTables and the write-ahead log',
  line: 'Restart a node that has outgrown its memtable',
  goal: 'Crash and restart a node so that it replays its write-ahead log and comes back with at least one SSTable. The memtable holds 1 KiB.',
  settings: { memtableBytes: 1024 },
  actions: ['kill'],
  needs: ['requests'],
  show: { stage: 'storage' },
  par: 4,
  hints: [
    'Only the key’s three replicas store your writes. Watch one of them while you fill its memtable.',
    'Waiting does not flush an immutable memtable here. The next put does, and so does the recovery after a crash.',
    'Press “Fill the memtable”. Select n4, whose full memtable is now immutable. Then crash and restart n4.',
  ],
  explains:
    'A crash loses the memtable. Flushed writes survive in immutable SSTables, and the LSM engine restores the rest by replaying its write-ahead log. All files share one counter, so SSTable numbers have gaps.',
  goalOf: hasRecoveredSSTable,
  variation: { key: 'cart:alice', target: restartedNodeTarget('n4') },
};
