// Exercises about stale reads and quorum rejections.
import { put, schedule } from '../../exercises/commands';
import type { Exercise } from '../../exercises/exercise';
import { hasStaleQuorumRead, hasStaleRead, isRejectedByMinority } from '../../exercises/goals/quorums';
import { getVia } from '../../exercises/targets';

export const READ_THE_PAST: Exercise = {
  name: 'read-the-past',
  title: 'Stale reads',
  line: 'Read an old value after a newer one was acknowledged',
  goal: 'Cause a stale read: make a get return an old value although a newer write was acknowledged before the get began.',
  settings: { r: 1, w: 1 },
  actions: ['kill', 'cut'],
  par: 3,
  hints: [
    'With W = 1, a put succeeds once one replica stores it. The marks 1, 2 and 3 on the ring show the key’s preference list.',
    'With R = 1, one response completes a get. It must come from a replica that has only the old value.',
    'Put cart:alice. Isolate n4 and put another value via n1. Then get the key via n4.',
  ],
  explains:
    'A read can be stale when none of the nodes in its quorum has the latest write. With R + W ≤ N, read and write quorums need not overlap, even when nothing fails.',
  goalOf: hasStaleRead,
  variation: { key: 'cart:alice', target: getVia('n4') },
};

export const STRICT_AND_STALE: Exercise = {
  name: 'strict-and-stale',
  title: 'Sloppy quorums and stale reads',
  line: 'Cause a stale read although R + W > N',
  goal: 'Make a get return an old value after a newer write was acknowledged, although R + W > N.',
  settings: {},
  actions: ['kill', 'cut'],
  par: 4,
  hints: [
    'Watch which node the coordinator contacts when a home replica does not respond.',
    'The read and write quorums must have no node in common. A fallback can count towards either one.',
    'Put cart:alice. Partition n1 and n2 from the rest. Put another value via n1, then get the key via n3.',
  ],
  explains:
    'R + W > N guarantees overlap only if both quorums come from the same N nodes. A sloppy quorum also counts fallbacks, which improves availability but loses that guarantee.',
  goalOf: hasStaleQuorumRead,
  variation: { key: 'cart:alice', target: getVia('n3') },
};

export const REFUSED: Exercise = {
  name: 'refused',
  title: 'Strict quorums in a partition',
  line: 'Make a write fail on one side while a read succeeds on the other',
  goal: 'Partition the cluster so that a put of cart:alice is rejected for lack of a quorum on one side, while a get succeeds on the other.',
  settings: { consistency: 'cp' },
  given: () => schedule([[500, put('phone', 'cart:alice', ['pen'])]]),
  actions: ['kill', 'cut'],
  par: 3,
  hints: [
    'This cluster uses strict quorums: a put needs two of the key’s three home replicas, and fallbacks do not count.',
    'Leave one home replica on one side and two on the other. Use “via” to send a request to each side.',
    'Isolate n1. Put cart:alice via n1, then get it via n3.',
  ],
  explains:
    'At most one side of a partition has a majority of a key’s replicas. Strict majority quorums give up availability on the other side so that both cannot accept writes. This is the trade-off in the CAP theorem.',
  goalOf: isRejectedByMinority,
  variation: { key: 'cart:alice', target: getVia('n3') },
};
