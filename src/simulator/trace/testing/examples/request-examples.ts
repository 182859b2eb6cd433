// Example events for client requests.
import { answered, clock, dot, ms, node, nodes, sibling, value } from '../trace-builder';
import { type Example, key, request, token } from './example';

const merge = {
  kind: 'SiblingsMerged',
  request,
  key,
  ancestor: [],
  merged: [dot('n1:2'), dot('n3:1')],
  value: undefined,
  conflicts: [],
} as const;

export const REQUEST_EXAMPLES: readonly Example[] = [
  [
    'n2',
    { kind: 'RequestReceived', request, op: 'put', key, token, value: value('milk'), context: clock('n1:2 n3:1') },
    'n2 received put r4 of cart:alice: “milk”, context [n1:2 n3:1]',
  ],
  [
    'n2',
    { kind: 'RequestReceived', request, op: 'delete', key, token, value: undefined, context: undefined },
    'n2 received delete r4 of cart:alice, blind (no context)',
  ],
  [
    'n2',
    { kind: 'RequestReceived', request, op: 'get', key, token, value: undefined, context: undefined, client: 'phone' },
    'n2 received get r4 of cart:alice from phone',
  ],
  [
    'n2',
    { kind: 'RequestReceived', request, op: 'get', key, token, value: undefined, context: undefined },
    'n2 received get r4 of cart:alice',
  ],
  [
    'n2',
    { kind: 'RequestForwarded', request, key, to: node('n1') },
    'n2 → n1: forwarded r4 of cart:alice, because a node of the preference list must store it',
  ],
  [
    'n1',
    {
      kind: 'CoordinationStarted',
      request,
      op: 'put',
      key,
      token,
      needed: 2,
      preference: nodes('n1 n4 n5'),
      targets: [
        { node: node('n1'), standsInFor: undefined },
        { node: node('n3'), standsInFor: node('n5') },
      ],
    },
    'n1 coordinates put r4 of cart:alice: asks n1, n3 for n5 and needs W=2 (preference list n1 n4 n5)',
  ],
  [
    'n2',
    { kind: 'NodeSkipped', request, skipped: node('n5'), because: 'suspected', since: ms(3100), standIn: node('n3') },
    'n2 skipped n5: suspected since 3.1 s; n3 is the fallback',
  ],
  [
    'n2',
    { kind: 'StorePhaseStarted', request, needed: 2, held: nodes('n1') },
    'n2 found the newest version for r4: 2 replicas must now store that version or the write that replaces it; n1 has it already',
  ],
  [
    'n2',
    {
      kind: 'RequestRefused',
      request,
      needed: 2,
      preference: nodes('n1 n2 n4'),
      reached: nodes('n2'),
      skipped: [{ node: node('n1'), because: 'down', since: ms(3100) }],
    },
    'n2 rejected r4: it needs a quorum of 2 (preference list n1 n2 n4) but reaches n2; n1 is down since 3.1 s',
  ],
  [
    'n1',
    { kind: 'ReplicaAnswered', request, replica: node('n4'), answered: 1, needed: 2, found: undefined },
    'n4 answered r4: 1 of 2',
  ],
  [
    'n1',
    { kind: 'ReplicaAnswered', request, replica: node('n4'), answered: 1, needed: 2, found: false },
    'n4 answered r4 with no version: 1 of 2',
  ],
  [
    'n1',
    { kind: 'ReplicaRefused', request, replica: node('n4'), because: 'no-hint', replacement: node('n5') },
    'n4 rejected r4 (it cannot store a hint): retrying with n5',
  ],
  [
    'n1',
    { kind: 'ReplicaRefused', request, replica: node('n4'), because: 'disk-full', replacement: undefined },
    'n4 rejected r4 (it has a full disk): no fallback is left',
  ],
  [
    'n1',
    { kind: 'CoordinatorSilent', request, asked: node('n5'), afterUs: 100_000, next: node('n3') },
    'n5 did not accept r4 within 100 ms: retrying with n3',
  ],
  [
    'n1',
    { kind: 'ReplicaTimedOut', request, replica: node('n5'), afterUs: 100_000, replacement: node('n3') },
    'n5 did not respond to r4 within 100 ms: retrying with n3',
  ],
  ['n1', answered(4, key), 'put r4 of cart:alice succeeded: 2 of W=2 answered'],
  [
    'n1',
    answered(4, key, { op: 'get', siblings: [sibling('n1:2', 'a'), sibling('n3:1', 'b')] }),
    'get r4 of cart:alice succeeded: 2 of R=2 answered, found 2 siblings (n1:2, n3:1)',
  ],
  [
    'n1',
    answered(4, key, {
      op: 'get',
      siblings: [sibling('n1:2', 'a'), sibling('n3:1', 'b')],
      merged: { value: value('a and b') },
    }),
    'get r4 of cart:alice succeeded: 2 of R=2 answered, found 2 siblings (n1:2, n3:1), merged into “a and b”',
  ],
  [
    'n1',
    answered(4, key, { outcome: 'unknown', answered: 1, reason: 'W=2: 1 of 2 acknowledged (n1)' }),
    'put r4 of cart:alice has an unknown outcome: it may have taken effect (W=2: 1 of 2 acknowledged (n1))',
  ],
  [
    'lab',
    answered(4, key, { outcome: 'failed', answered: 0, needed: 0, reason: 'no node is running' }),
    'put r4 of cart:alice failed, nothing was stored (no node is running)',
  ],
  [
    'n1',
    {
      kind: 'RequestClosed',
      request,
      replicas: [
        { node: node('n1'), role: 'primary', standsInFor: undefined, state: 'acknowledged' },
        { node: node('n5'), role: 'primary', standsInFor: undefined, state: 'timed-out' },
      ],
    },
    'n1 finished handling r4: n1 acknowledged, n5 timed-out',
  ],
  [
    'n1',
    {
      kind: 'WriteOverruled',
      key,
      winner: { dot: dot('n1:2'), writtenMs: 4100 },
      losers: [{ dot: dot('n3:1'), writtenMs: 3900 }],
    },
    'n1 dropped n3:1 (written at 3900 ms) of cart:alice: n1:2 (written at 4100 ms) has the later timestamp (last write wins)',
  ],
  [
    'n1',
    {
      kind: 'CustomFunctionCalled',
      name: 'compareClocks',
      key: undefined,
      input: '[{"n1":1},{"n1":2}]',
      output: '"before"',
      error: undefined,
    },
    'n1 called compareClocks({"n1":1},{"n1":2}), which returned "before"',
  ],
  [
    'n1',
    { kind: 'ClockTruncated', key, dropped: clock('n3:1'), kept: clock('n1:2 n4:1') },
    'n1 truncated its 3-entry vector clock of cart:alice: dropped [n3:1], kept [n1:2 n4:1]',
  ],
  [
    'n1',
    { ...merge, outcome: 'merged', ancestor: [dot('n1:1')], value: value('milk') },
    'n1 merged n1:2, n3:1 of cart:alice for r4 from their common ancestor n1:1: “milk”',
  ],
  [
    'n1',
    { ...merge, outcome: 'conflict', conflicts: [{ path: 'items.pen', ours: '2', theirs: undefined }] },
    'n1 cannot merge n1:2, n3:1 of cart:alice for r4 with no common ancestor: items.pen is 2 in one sibling and gone in the other; the siblings stay',
  ],
  [
    'n1',
    { ...merge, outcome: 'failed', ancestor: [dot('n1:1')], problem: 'line 2: it returns NaN, which JSON cannot hold' },
    'n1 cannot merge n1:2, n3:1 of cart:alice for r4 from their common ancestor n1:1: the merge function failed (line 2: it returns NaN, which JSON cannot hold); the siblings stay',
  ],
  [
    'n1',
    { ...merge, outcome: 'too-many' },
    'n1 does not merge 2 siblings of cart:alice for r4: they exceed the merge limit and are kept',
  ],
  [
    'n1',
    { ...merge, outcome: 'no-ancestor' },
    'n1 cannot merge n1:2, n3:1 of cart:alice for r4: their common ancestor is not available on this node; the siblings stay',
  ],
];
