// Example events for ring changes.
import { node, nodes } from '../trace-builder';
import { type Example, key, request } from './example';

const n4 = { id: node('n4'), capacity: 2, rack: undefined };
const addition = { kind: 'add', member: n4 } as const;

export const RING_EXAMPLES: readonly Example[] = [
  [
    'lab',
    { kind: 'NodeAdded', subject: node('n4'), capacity: 2, rack: 'west', seed: node('n1'), replaces: node('n2') },
    'n4 is added (capacity 2, rack west); it joins through n1, replacing n2',
  ],
  ['lab', { kind: 'NodeLeft', subject: node('n2') }, 'n2 has left the cluster: it finished its handoffs and stopped'],
  ['n4', { kind: 'RingChangeProposed', change: addition }, 'n4 proposes the addition of n4'],
  [
    'n1',
    { kind: 'RingChangeRefused', change: { kind: 'remove', node: node('n2') }, reason: 'add a node first' },
    'n1 rejected the removal of n2: add a node first',
  ],
  [
    'n1',
    {
      kind: 'RingChangeBegun',
      change: addition,
      ownedShare: 0.251,
      share: 0.75,
      gains: [{ node: node('n4'), share: 0.75, ranges: 12 }],
    },
    'n1 begins the addition of n4: 25.1 % of the ring changes owner, 75 % gets a new replica (n4 75 % in 12 ranges)',
  ],
  [
    'n1',
    { kind: 'RingChangeWaits', change: addition, reason: 'n4 has not received its ranges' },
    'the addition of n4 is waiting at n1: n4 has not received its ranges',
  ],
  [
    'n2',
    { kind: 'ClaimantSought', term: 1, instead: node('n1') },
    'n2 requests votes to become claimant in term 1, replacing n1',
  ],
  [
    'n2',
    {
      kind: 'RingAdopted',
      term: 0,
      epoch: 3,
      claimant: node('n1'),
      changes: [],
      change: { kind: 'replace', node: node('n2'), member: n4 },
      queue: [addition],
    },
    'n2 adopted ring 0.3 from claimant n1: the replacement of n2 by n4 in progress, 1 change waiting',
  ],
  [
    'n4',
    { kind: 'RangeStreamStarted', source: node('n1'), ranges: 2, share: 0.125, keys: 3 },
    'n1 → n4: stream of 2 ranges (12.5 % of the ring) begins, resuming after 3 keys',
  ],
  ['n4', { kind: 'RangeStreamProgressed', source: node('n1'), keys: 64, bytes: 1 }, 'n1 → n4: 64 keys, 1 byte so far'],
  [
    'n4',
    { kind: 'RangeStreamEnded', source: node('n1'), keys: 1, bytes: 420 },
    'n1 → n4: stream complete, 1 key, 420 bytes',
  ],
  [
    'n4',
    { kind: 'RangeStreamEnded', source: node('n1'), keys: 2, bytes: 420, unreadable: 'block 3 fails its checksum' },
    'n1 → n4: stream complete, 2 keys, 420 bytes, skipping unreadable data: block 3 fails its checksum',
  ],
  [
    'n4',
    { kind: 'CopiesLeftBehind', reason: 'block 3 fails its checksum' },
    'n4 leaves without handing off all its data: the new owners have that data only if another replica sent it; block 3 fails its checksum',
  ],
  [
    'n4',
    { kind: 'RangesReceived', sources: nodes('n1 n3') },
    'n4 received its new ranges from enough previous owners (n1, n3)',
  ],
  [
    'n3',
    { kind: 'KeyHandedOff', key, to: nodes('n1 n2 n4'), hintFor: undefined },
    'n3 handed off cart:alice to n1, n2, n4 and deleted its own copy',
  ],
  [
    'n1',
    { kind: 'RequestOutdated', request, replica: node('n3'), ring: '0.2' },
    'n3 rejected r4: it uses ring 0.2, which is newer than that of the request',
  ],
];
