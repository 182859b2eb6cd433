// Example events for messages, nodes, disks and links.
import { requestId } from '#base/ids.ts';
import { sampleSettings } from '../sample-settings';
import { ms, msg, node } from '../trace-builder';
import { type Example, key, link, request } from './example';

export const LAB_EXAMPLES: readonly Example[] = [
  [
    'n1',
    {
      kind: 'MessageSent',
      id: msg('n1>n3#1'),
      to: node('n3'),
      type: 'ReplicatePut',
      due: ms(4012),
      key,
      request,
      copyOf: undefined,
    },
    'n1 → n3: write of cart:alice sent, due in 12 ms',
  ],
  [
    'n1',
    {
      kind: 'MessageSent',
      id: msg("n1>n3#1'"),
      to: node('n3'),
      type: 'Gossip',
      due: ms(4000.3),
      key: undefined,
      request: undefined,
      copyOf: msg('n1>n3#1'),
    },
    'n1 → n3: a duplicate of gossip sent, due in 0.3 ms',
  ],
  [
    'n3',
    { kind: 'MessageDelivered', id: msg('n1>n3#1'), from: node('n1'), type: 'AcknowledgePut' },
    'n1 → n3: acknowledgement delivered',
  ],
  [
    'n3',
    { kind: 'MessageLost', id: msg('n1>n3#1'), from: node('n1'), to: node('n3'), type: 'DeliverHint', because: 'cut' },
    'n1 → n3: hint lost, because the link is cut',
  ],
  [
    'n3',
    { kind: 'ForeignMessageIgnored', channel: node('n3'), ignored: 2, detail: 'not a batch' },
    '2 messages from outside this cluster ignored on the channel of n3: not a batch',
  ],
  [
    'lab',
    { kind: 'LabOpened', settings: sampleSettings(5), seed: 7, session: 1 },
    'The lab is open: 5 nodes, N=3 R=2 W=2, seed 7, session 1',
  ],
  [
    'lab',
    { kind: 'NodeStarted', subject: node('n5'), incarnation: 2, freshDisk: true },
    'n5 started on a new disk (incarnation 2)',
  ],
  ['lab', { kind: 'NodeKilled', subject: node('n5') }, 'n5 crashed: writes that were not yet durable are lost'],
  [
    'lab',
    { kind: 'NodeCrashed', subject: node('n5'), code: 'disk-quota', reason: 'the disk is full' },
    'n5 crashed (disk-quota): the disk is full',
  ],
  [
    'lab',
    { kind: 'NodeClockSet', subject: node('n5'), offsetMs: -2500, driftPpm: 200 },
    'The clock of n5 now is 2.5 s behind and gains 200 µs each second',
  ],
  [
    'lab',
    { kind: 'OperationRequested', operation: requestId('op1'), subject: node('n5'), action: 'flush' },
    'A flush of n5 is requested (op1)',
  ],
  [
    'n5',
    {
      kind: 'OperationEnded',
      operation: requestId('op2'),
      subject: node('n5'),
      action: 'repair',
      peer: node('n1'),
      outcome: 'ok',
      totals: { ranges: 3, repairedHere: 1, repairedThere: 1 },
    },
    'The repair of n5 with n1 has finished: 3 ranges compared, 2 replicas updated (op2)',
  ],
  ['lab', { kind: 'DiskWiped', subject: node('n5') }, 'The disk of n5 was wiped'],
  [
    'lab',
    { kind: 'BitFlipped', subject: node('n5'), file: '000003.log' },
    'One bit of 000003.log on the disk of n5 is flipped',
  ],
  [
    'lab',
    { kind: 'DiskKept', subject: node('n5'), damage: 'log 3 has a hole', lost: [node('n1')] },
    'n5 stays down: log 3 has a hole. Its disk may hold the only copy of some data, because n1 lost data too, and anti-entropy has not completed since: wipe it to accept the loss',
  ],
  [
    'lab',
    { kind: 'DiskKept', subject: node('n5'), damage: 'log 3 has a hole', lost: [] },
    'n5 stays down: log 3 has a hole. Its disk may hold the only copy of some data, because a write needs only one replica: wipe it to accept the loss',
  ],
  [
    'lab',
    { kind: 'DiskPutAside', subject: node('n5'), damage: 'log 3 has a hole', files: 4, bytes: 2048 },
    'n5 switched to an empty disk because log 3 has a hole; other replicas will rebuild it, and the damaged disk is kept for export: 4 files (2 KiB)',
  ],
  [
    'lab',
    { kind: 'ClaimantAppointed', subject: node('n3'), term: 2, because: 'abandoned' },
    'n3 is appointed claimant for term 2 without an election, because a node was abandoned',
  ],
  [
    'lab',
    { kind: 'DiskRebuilt', subject: node('n5') },
    'n5 is rebuilt: it has compared all of its ranges with the other replicas since it lost data',
  ],
  [
    'lab',
    { kind: 'DiskImported', subject: node('n5'), files: 4, bytes: 2048, records: 12 },
    'The disk of n5 was imported: 12 records in 4 files (2 KiB)',
  ],
  ['lab', { kind: 'NodePaused', subject: node('n5') }, 'n5 is paused: it handles nothing until it is resumed'],
  ['lab', { kind: 'NodeResumed', subject: node('n5') }, 'n5 resumed and is processing its backlog'],
  [
    'lab',
    { kind: 'DiskChanged', subject: node('n5'), latency: { minMs: 20, maxMs: 50 } },
    'The disk of n5 now takes 20–50 ms for each access',
  ],
  [
    'lab',
    {
      kind: 'MessageRetimed',
      id: msg('n1>n2#4'),
      from: node('n1'),
      to: node('n2'),
      type: 'ReplicatePut',
      due: ms(4000),
    },
    'n1 → n2: write is due at once, rescheduled manually',
  ],
  [
    'lab',
    {
      kind: 'MessageCopied',
      id: msg('n1>n2#4*1'),
      copyOf: msg('n1>n2#4'),
      from: node('n1'),
      to: node('n2'),
      type: 'ReplicatePut',
      due: ms(4000),
      key: 'cart',
      request: undefined,
    },
    'n1 → n2: write duplicated manually',
  ],
  ['lab', { kind: 'LinkCut', from: node('n1'), to: node('n2') }, 'The link n1 → n2 is cut'],
  ['lab', { kind: 'LinkHealed', from: node('n1'), to: node('n2') }, 'The link n1 → n2 is healed'],
  [
    'lab',
    { kind: 'LinkChanged', from: node('n1'), to: node('n2'), link },
    'The link n1 → n2 now takes 5–15 ms and loses 12.5 %',
  ],
];
