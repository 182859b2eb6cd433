// Drives a single node with a full disk, one input at a time. The node must reject or ignore data writes. The only
// writes that it attempts are retries of its own pending metadata.

import { describe, expect, it } from 'vitest';
import { type LabTime, labTime, nodeId, requestId, usFromMs } from '#base/ids.ts';
import { reasonFor } from '#base/reasons.ts';
import type { Input } from './inputs';
import type { Message } from './messages';
import type { ProtocolNode } from './node';
import type { Output, WriteEntry } from './outputs';
import {
  dataKey,
  decodeNumber,
  decodeText,
  encodeHint,
  encodeSet,
  hintKey,
  INCARNATION_KEY,
  REBUILDING_KEY,
  RING_KEY,
} from './records';
import { initialConfiguration, type RingConfiguration } from './ring/configuration';
import { rangesOf } from './ring/ranges';
import { sharedRing } from './ring/shared-ring';
import { type SettingsInput, settingsFrom } from './settings';
import { freshNode } from './testing/fresh-node';
import { valueFrom } from './value';
import type { VersionSet } from './versions/version-set';

// The preference list of this key is n1, n3, n4, so n2 is not a home replica.
const KEY = 'cart:alice';
const request = requestId('r1');

/** A version set that holds one tombstone with the given counter. */
const tombstone = (counter: number): VersionSet => ({
  clock: [{ actor: 'n1', counter, timeMs: 1 }],
  siblings: [{ dot: { actor: 'n1', counter }, value: undefined, digest: '', writtenUs: 1 }],
});

/** A node with a fake disk that serves reads and fails writes until `hasRoom` is set. */
class FullNode {
  readonly node: ProtocolNode;
  readonly disk: Map<string, Uint8Array>;
  readonly started: readonly Output[];
  /** When set, reads fail. */
  isDamaged = false;
  /** When set, writes succeed. */
  hasRoom = false;
  /** The batches that the node attempted to write. */
  readonly tried: (readonly WriteEntry[])[] = [];
  #now: LabTime = labTime(0);

  constructor(self: string, config: SettingsInput = {}, held: Record<string, VersionSet> = {}, incarnation = 1) {
    const recovered = Object.entries(held).map(([key, set]) => ({ key: dataKey(key), value: encodeSet(set) }));
    this.disk = new Map(recovered.map(({ key, value }) => [key, value]));
    this.node = freshNode(self, { settings: settingsFrom(config), recovered, incarnation });
    this.started = this.node.start(labTime(0), reasonFor('disk-full'));
  }

  /** Delivers an input to the node, completes any reads and writes that it requests, and returns all outputs. */
  step(input: Input): readonly Output[] {
    this.#now = labTime(this.#now + 1000);
    const outputs = this.node.step(input, this.#now, this.#now / 1000);
    return outputs.flatMap((output) => [output, ...this.#answer(output)]);
  }

  take = (message: Message, from = 'n1'): readonly Output[] =>
    this.step({ kind: 'Message', from: nodeId(from), message });

  /** Advances by one gossip interval. */
  tick(): readonly Output[] {
    this.#now = labTime(this.#now + usFromMs(1000));
    return this.step({ kind: 'Timer', timer: { kind: 'GossipTick' } });
  }

  #answer(output: Output): readonly Output[] {
    if (output.kind === 'Read') {
      const failed = { kind: 'Failed', code: 'corrupt', reason: reasonFor('error', 'damaged') } as const;
      const read = { kind: 'Read', values: output.keys.map((key) => this.disk.get(key)) } as const;
      return this.step({ kind: 'StorageDone', op: output.op, result: this.isDamaged ? failed : read });
    }
    if (output.kind !== 'Write') return [];
    this.tried.push(output.batch);
    if (!this.hasRoom) {
      const result = { kind: 'Failed', code: 'disk-quota', reason: reasonFor('disk-full') } as const;
      return this.step({ kind: 'StorageDone', op: output.op, result });
    }
    for (const { key, value } of output.batch) if (value !== undefined) this.disk.set(key, value);
    return [...output.release, ...this.step({ kind: 'StorageDone', op: output.op, result: { kind: 'Written' } })];
  }
}

const sentOf = (outputs: readonly Output[]): readonly Message[] =>
  outputs.flatMap((output) => (output.kind === 'Send' ? [output.message] : []));
const kindsSent = (outputs: readonly Output[]): readonly string[] => sentOf(outputs).map(({ kind }) => kind);
const eventsOf = (outputs: readonly Output[]): readonly string[] =>
  outputs.flatMap((output) => (output.kind === 'Event' ? [output.event.kind] : []));

describe('a node with a full disk (rule 34)', () => {
  const put = (hintFor?: string): Message => ({
    kind: 'ReplicatePut',
    request,
    key: KEY,
    ring: undefined,
    set: tombstone(2),
    hintFor: hintFor === undefined ? undefined : nodeId(hintFor),
  });

  it('rejects replica writes and hints immediately', () => {
    const full = new FullNode('n3', {}, { [KEY]: tombstone(1) });
    expect(kindsSent(full.take(put()))).toEqual(['RefuseWrite']);
    expect(kindsSent(new FullNode('n2').take(put('n4')))).toEqual(['RefuseWrite']);
    expect(full.tried).toEqual([]);
  });

  it.each([{ action: 'flush' }, { action: 'compact' }, { action: 'repair', peer: nodeId('n1') }] as const)(
    'rejects an operator’s $action without touching its disk',
    (work) => {
      const request = { operation: requestId('op1'), subject: nodeId('n3'), ...work };
      const outputs = new FullNode('n3').step({ kind: 'Operate', request });
      expect(outputs).toMatchObject([{ event: { kind: 'OperationEnded', outcome: 'disk-full' } }]);
    },
  );

  it('acknowledges a version that it already has', () => {
    expect(kindsSent(new FullNode('n3', {}, { [KEY]: tombstone(2) }).take(put()))).toEqual(['AcknowledgePut']);
  });

  it.each<Message>([
    { kind: 'RepairReplica', key: KEY, set: tombstone(2) },
    { kind: 'DeliverHint', key: KEY, set: tombstone(2) },
    { kind: 'HandOffKey', ring: { term: 0, epoch: 0 }, key: KEY, set: tombstone(2) },
  ])('neither stores nor acknowledges a $kind message, so that the sender retries', (message) => {
    const full = new FullNode('n3');
    expect(kindsSent(full.take(message))).toEqual([]);
    expect(full.tried).toEqual([]);
    full.hasRoom = true;
    full.tick();
    full.take(message);
    expect(full.disk.has(dataKey(KEY))).toBe(true);
  });

  it('keeps a hint even if the hint’s owner acknowledges it (rule 26)', () => {
    const full = new FullNode('n2');
    const hint = hintKey(nodeId('n4'), KEY);
    full.disk.set(hint, encodeHint({ storedAtMs: 0, set: tombstone(1) }));
    expect(full.take({ kind: 'AcknowledgeHint', key: KEY, clock: tombstone(1).clock }, 'n4')).toEqual([]);
    expect(full.disk.has(hint)).toBe(true);
  });

  it('responds to anti-entropy requests, but starts no anti-entropy round and repairs nothing (rule 30)', () => {
    const full = new FullNode('n3', {}, { [KEY]: tombstone(1) });
    const round = {
      kind: 'ExchangeCopies',
      round: 'n1.1.1',
      step: 2,
      entries: [{ key: KEY, set: tombstone(2) }],
    } as const;
    expect(sentOf(full.take(round))).toMatchObject([
      { kind: 'ReturnCopies', repaired: 0, entries: [{ key: KEY, set: tombstone(1) }] },
    ]);
    const tick = full.step({ kind: 'Timer', timer: { kind: 'AntiEntropyTick', number: 1 } });
    expect(kindsSent(tick)).toEqual([]);
    expect(tick).toMatchObject([{ kind: 'SetTimer', timer: { kind: 'AntiEntropyTick' } }]);
  });

  it('in cp mode, waits for free space before persisting that one of its replicas is unreadable (rule 37)', () => {
    const full = new FullNode('n3', { consistency: 'cp', antiEntropy: false }, { [KEY]: tombstone(1) });
    full.isDamaged = true;
    expect(kindsSent(full.take({ ...put(), ring: undefined } as Message))).toEqual(['RefuseWrite']);
    expect(kindsSent(full.take({ kind: 'ReadReplica', request, key: KEY, ring: undefined }))).toEqual(['RefuseRead']);
    expect(full.tried).toEqual([]);
    full.hasRoom = true;
    full.tick();
    expect(decodeText(full.disk.get(REBUILDING_KEY) ?? new Uint8Array())).toBe('unreadable');
  });

  it('does not start rebuilding lost replicas until it has space (rule 18)', () => {
    const full = new FullNode('n3', { nodes: 3, consistency: 'cp', antiEntropy: false }, {}, 2);
    expect(eventsOf(full.started)).toContain('CopiesForgotten');
    const receiveGossip = (heartbeat: number): readonly Output[] => {
      const table = ['n1', 'n2'].map((node) => ({ node: nodeId(node), incarnation: 1, heartbeat, down: false }));
      return full.take({ kind: 'Gossip', table, ring: { term: 0, epoch: 0 } });
    };
    for (let i = 1; i <= 30; i++) {
      receiveGossip(i);
      expect(kindsSent(full.tick())).not.toContain('StreamCopies');
    }
    full.hasRoom = true;
    full.tick();
    expect(kindsSent(full.tick())).toContain('StreamCopies');
  });

  it('neither confirms nor purges tombstones (rule 28)', () => {
    const full = new FullNode('n3', { tombstoneGraceMs: 1 }, { [KEY]: tombstone(1) });
    const settings = settingsFrom({ tombstoneGraceMs: 1 });
    const ring = sharedRing(settings);
    const { layout } = rangesOf(ring, settings.n).rangeOf(ring.tokenOf(KEY));
    const question = { key: KEY, number: 1, layout, set: tombstone(1) };
    expect(sentOf(full.take({ kind: 'ConfirmTombstone', ...question }))).toMatchObject([{ ready: false }]);
    expect(sentOf(full.take({ kind: 'ReapTombstone', ...question }))).toMatchObject([{ gone: false }]);
    for (let i = 0; i < 30; i++) full.tick();
    expect(full.disk.has(dataKey(KEY))).toBe(true);
    expect(full.tried.flat().map(({ key }) => key)).not.toContain(dataKey(KEY));
  });
});

describe('a coordinator with a full disk (rule 16)', () => {
  const client = (): Input => ({
    kind: 'Client',
    request: { request, op: 'put', key: KEY, value: valueFrom('v'), context: undefined },
  });

  it.each(['ap', 'cp'] as const)('forwards a write to another home replica in %s mode (rule 7)', (consistency) => {
    const full = new FullNode('n1', { consistency });
    expect(full.step(client())).toContainEqual(
      expect.objectContaining({
        kind: 'Send',
        to: 'n3',
        message: expect.objectContaining({ kind: 'CoordinateWrite' }),
      }),
    );
    expect(full.tried).toEqual([]);
  });

  it.each<SettingsInput>([{ consistency: 'ca' }, { replication: 'primary-secondary' }])(
    'rejects a write if no other node may coordinate it: %j',
    (config) => {
      const outputs = new FullNode('n1', config).step(client());
      expect(outputs).toContainEqual(
        expect.objectContaining({
          kind: 'Reply',
          reply: expect.objectContaining({ outcome: 'failed', reason: reasonFor('coordinator-disk-full', 'n1') }),
        }),
      );
    },
  );

  it('rejects a forwarded write, and does not execute a duplicate of it once there is space', () => {
    const full = new FullNode('n1');
    const handed: Message = { kind: 'CoordinateWrite', request, key: KEY, value: valueFrom('v'), context: [] };
    expect(kindsSent(full.take(handed, 'n2'))).toEqual(['RefuseWrite']);
    full.hasRoom = true;
    full.tick();
    expect(eventsOf(full.take(handed, 'n2'))).toEqual([]);
    expect(full.disk.has(dataKey(KEY))).toBe(false);
  });

  it('does not count itself towards the write-back quorum of a cp read (rule 18)', () => {
    const full = new FullNode('n1', { consistency: 'cp' }, { [KEY]: tombstone(1) });
    full.step({ kind: 'Client', request: { request, op: 'get', key: KEY } });
    const found: Message = { kind: 'ReturnReplica', request, key: KEY, set: tombstone(2) };
    const stored = full.take(found, 'n3');
    expect(kindsSent(stored)).toEqual(['ReplicatePut']);
    const late = full.take({ kind: 'RefuseWrite', request }, 'n4');
    expect([...stored, ...late]).toContainEqual(
      expect.objectContaining({
        kind: 'Event',
        event: expect.objectContaining({ kind: 'ReplicaRefused', replica: 'n1' }),
      }),
    );
    expect(full.tried).toEqual([]);
  });
});

describe('a node that forwards a write to a node with a full disk (rules 7, 16)', () => {
  const refusal = (from: string): Input => ({
    kind: 'Message',
    from: nodeId(from),
    message: { kind: 'RefuseWrite', request },
  });
  const put: Input = {
    kind: 'Client',
    request: { request, op: 'put', key: KEY, value: valueFrom('v'), context: undefined },
  };
  const silence = (from: string): Input => ({
    kind: 'Timer',
    timer: { kind: 'ReplicaTimeout', request, replica: nodeId(from) },
  });

  function play(config: SettingsInput, inputs: readonly Input[]): { handedTo: string[]; answers: string[] } {
    const node = freshNode('n2', { settings: settingsFrom(config) });
    node.start(labTime(0));
    const outputs = inputs.flatMap((input, i) => node.step(input, labTime(1000 * i), i));
    return {
      handedTo: outputs.flatMap((one) =>
        one.kind === 'Send' && one.message.kind === 'CoordinateWrite' ? [one.to] : [],
      ),
      answers: outputs.flatMap((one) => (one.kind === 'Reply' ? [one.reply.outcome] : [])),
    };
  }

  it('tries the next node immediately', () => {
    expect(play({}, [put, refusal('n1'), refusal('n3')])).toEqual({ handedTo: ['n1', 'n3', 'n4'], answers: [] });
    expect(play({ consistency: 'cp' }, [put, refusal('n1')])).toEqual({ handedTo: ['n1', 'n3'], answers: [] });
  });

  it("reports 'failed' if all nodes reject the write", () => {
    const inputs = [put, refusal('n1'), refusal('n3'), refusal('n4')];
    expect(play({ consistency: 'cp' }, inputs)).toEqual({ handedTo: ['n1', 'n3', 'n4'], answers: ['failed'] });
  });

  it.each<SettingsInput>([{ consistency: 'ca' }, { replication: 'primary-secondary' }])(
    "reports 'failed' if no other node may coordinate the write: %j",
    (config) => expect(play(config, [put, refusal('n1')])).toEqual({ handedTo: ['n1'], answers: ['failed'] }),
  );

  it("reports 'unknown' if a node that it tried earlier never responded", () => {
    // With strict quorums only the home replicas may coordinate, so no candidate is left after n4.
    const inputs = [put, silence('n1'), refusal('n3'), refusal('n4')];
    expect(play({ hintedHandoff: false }, inputs)).toEqual({ handedTo: ['n1', 'n3', 'n4'], answers: ['unknown'] });
  });

  it('ignores a duplicate rejection', () => {
    expect(play({}, [put, refusal('n1'), refusal('n1')]).handedTo).toEqual(['n1', 'n3']);
  });
});

describe('a node that cannot persist ring state because its disk is full (rule 33)', () => {
  const settings = settingsFrom({});
  const next: RingConfiguration = { ...initialConfiguration(settings), epoch: 1, claimant: nodeId('n1') };

  it('does not vote in an election of the claimant, the node that leads ring changes', () => {
    const full = new FullNode('n3');
    expect(kindsSent(full.take({ kind: 'ClaimRing', term: 1, incarnation: 1 }))).toEqual([]);
    full.hasRoom = true;
    full.tick();
    expect(kindsSent(full.take({ kind: 'ClaimRing', term: 1, incarnation: 1 }))).toEqual(['PromiseRing']);
  });

  it('acknowledges a newer ring with `voting: false` until it has space', () => {
    const full = new FullNode('n3');
    expect(sentOf(full.take({ kind: 'AdoptRing', ring: next }))).toEqual([
      { kind: 'AcknowledgeRing', ring: { term: 0, epoch: 1 }, voting: false },
    ]);
    full.hasRoom = true;
    full.tick();
    expect(sentOf(full.take({ kind: 'AdoptRing', ring: next }))).toMatchObject([{ voting: true }]);
  });

  it('neither announces a new ring nor starts an election, even if it is the claimant', () => {
    const full = new FullNode('n1', {}, {}, 2);
    const outputs = [
      full.step({ kind: 'ChangeRing', change: { kind: 'remove', node: nodeId('n5') } }),
      full.tick(),
      full.tick(),
      full.take(
        {
          kind: 'PromiseRing',
          term: 3,
          granted: false,
          incarnation: 1,
          incarnations: {},
          ring: initialConfiguration(settings),
        },
        'n2',
      ),
    ].flat();
    expect(kindsSent(outputs)).not.toContain('AdoptRing');
    expect(kindsSent(outputs)).not.toContain('ClaimRing');
  });

  it('still sends its proposed ring change to the claimant, and persists the proposal once it has space', () => {
    const full = new FullNode('n3');
    expect(eventsOf(full.step({ kind: 'ChangeRing', change: { kind: 'remove', node: nodeId('n5') } }))).toEqual([
      'RingChangeProposed',
    ]);
    expect(kindsSent(full.tick())).toContain('ProposeRingChange');
    full.hasRoom = true;
    full.tick();
    expect(decodeText(full.disk.get(RING_KEY) ?? new Uint8Array())).toContain('"proposals":[{"kind":"remove"');
  });
});

describe('a node waiting for disk space', () => {
  it('retries its deferred writes once per gossip interval, unless an attempt is in progress', () => {
    const full = new FullNode('n3');
    expect(eventsOf(full.started)).toContain('DiskFull');
    for (let i = 1; i <= 5; i++) {
      expect(eventsOf(full.tick())).not.toContain('DiskHasRoom');
      expect(full.tried).toHaveLength(i);
    }
    const slow = freshNode('n3');
    slow.start(labTime(0), reasonFor('disk-full'));
    const ticks = [1000, 2000, 3000].flatMap((ms) =>
      slow.step({ kind: 'Timer', timer: { kind: 'GossipTick' } }, labTime(usFromMs(ms)), ms),
    );
    expect(ticks.filter(({ kind }) => kind === 'Write')).toHaveLength(1);
  });

  it('stores its deferred writes first once there is space, then accepts other writes', () => {
    const full = new FullNode('n3');
    full.tick();
    full.hasRoom = true;
    expect(eventsOf(full.tick())).toContain('DiskHasRoom');
    const put: Message = {
      kind: 'ReplicatePut',
      request,
      key: KEY,
      ring: undefined,
      set: tombstone(1),
      hintFor: undefined,
    };
    expect(kindsSent(full.take(put))).toEqual(['AcknowledgePut']);
    expect(full.disk.has(dataKey(KEY))).toBe(true);
    expect(full.tick().some(({ kind }) => kind === 'Write')).toBe(false);
  });

  it('refutes a suspicion immediately, and persists its new incarnation once there is space (rule 24)', () => {
    const full = new FullNode('n3');
    const doubt: Message = {
      kind: 'Gossip',
      table: [
        { node: nodeId('n1'), incarnation: 1, heartbeat: 1, down: false },
        { node: nodeId('n3'), incarnation: 1, heartbeat: 0, down: true },
      ],
      ring: { term: 0, epoch: 0 },
    };
    const outputs = full.take(doubt);
    expect(eventsOf(outputs)).toContain('SuspicionRefuted');
    expect(full.tried).toEqual([]);
    full.hasRoom = true;
    full.tick();
    expect(decodeNumber(full.disk.get(INCARNATION_KEY) ?? new Uint8Array())).toBe(2);
  });
});
