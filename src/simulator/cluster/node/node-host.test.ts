import { describe, expect, it } from 'vitest';
import { assert } from '#base/assert.ts';
import { type LabTime, labTime, messageId, nodeId, type RequestId, requestId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { isPromise, type MaybePromise } from '#base/maybe-promise.ts';
import { describeReason, reasonFor } from '#base/reasons.ts';
import type { Input } from '#store/protocol/inputs.ts';
import type { Message } from '#store/protocol/messages.ts';
import type { Output } from '#store/protocol/outputs.ts';
import { MerkleIndex } from '#store/protocol/repair/merkle-index.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { memoryDisk } from '#store/storage/disk/memory-disk.ts';
import { type Engine, openEngine } from '#store/storage/engine/engine.ts';
import { expectSync } from '../testing/scripts';
import { startSpec } from '../testing/start-spec';
import type { Batch } from '../wire/envelope';
import type { Grant, HostCommand } from '../wire/grant';
import { type HostPorts, NodeHost } from './node-host';

const n1 = nodeId('n1');
const n2 = nodeId('n2');
const n3 = nodeId('n3');
const r1 = requestId('r1');
const gossip: Message = { kind: 'Gossip', table: [], ring: { term: 0, epoch: 0 } };
const tick: Output = { kind: 'SetTimer', afterUs: 100, timer: { kind: 'GossipTick' } };
const toN2: Output = { kind: 'Send', to: n2, message: gossip };

const spec = startSpec(n1, settingsFrom({ nodes: 3, disk: { minMs: 1, maxMs: 3 } }), 1);

const grant = (until: number, more: Partial<Grant> = {}): Grant => ({
  window: 2,
  from: labTime(0),
  until: labTime(until),
  maxEvents: undefined,
  logged: 0,
  expect: 0,
  skippedTimeouts: 0,
  commands: [],
  ...more,
});

const client = (request: RequestId, at = 0): HostCommand => ({
  kind: 'Client',
  at: labTime(at),
  request: { request, key: 'cart', op: 'get' },
});

interface Scripted {
  host: NodeHost;
  /** The inputs that the node received, each as a string such as '100 Timer' (time in µs, then kind). */
  inputs: string[];
  posted: Batch[];
}

/** Creates a host with a fake node that responds to each input with the outputs that `script` returns. */
function hostOf(
  script: (input: Input, at: LabTime) => Output[],
  { first = [], wrap = (engine) => engine }: { first?: Output[]; wrap?: (engine: Engine) => Engine } = {},
): Scripted {
  const inputs: string[] = [];
  const posted: Batch[] = [];
  const disk = memoryDisk();
  const ports: HostPorts = {
    openEngine: (onEvent) => wrap(expectSync(openEngine(disk, { onEvent }))),
    post: (batch) => posted.push(batch),
    boot: () => ({
      writes: [],
      freshDisk: true,
      node: {
        incarnation: () => 1,
        start: () => first,
        step(input, at) {
          inputs.push(`${at} ${input.kind}`);
          return script(input, at);
        },
        merkleIndex: new MerkleIndex({ n: 1, merkleBuckets: 1 }),
        isOver: () => false,
        busy: () => false,
        isOnlyComparingRoots: () => false,
      },
    }),
  };
  return { host: new NodeHost(spec, ports), inputs, posted };
}

/** The engine with some methods overridden by `changes`. */
const withOverrides = (engine: Engine, changes: Partial<Engine>): Engine => ({
  ...engine,
  get: (key) => engine.get(key),
  append: (batch) => engine.append(batch),
  scan: (prefix) => engine.scan(prefix),
  iterator: (options) => engine.iterator(options),
  commit: () => engine.commit(),
  ...changes,
});

const from = (sender: typeof n1, number: number, due: number): Batch => ({
  session: 1,
  window: 1,
  from: sender,
  to: n1,
  source: 2 + ['n1', 'n2', 'n3'].indexOf(sender),
  envelopes: [{ id: messageId(`${sender}>n1#${number}`), order: 2 * number, due: labTime(due), message: gossip }],
});

const write = (op: number, key: string, release: Output[] = []): Output => ({
  kind: 'Write',
  op,
  batch: [{ key, value: Uint8Array.of(op) }],
  release,
});

describe('NodeHost', () => {
  it('handles simultaneous inputs in order: commands, then timers, then messages by sender', () => {
    const { host, inputs } = hostOf(() => [], { first: [tick] });
    expectSync(host.start());
    host.receive(from(n3, 1, 100));
    host.receive(from(n2, 2, 100));
    host.receive(from(n2, 1, 100));
    const { events } = expectSync(host.run(grant(101, { commands: [client(r1, 100)], expect: 3 })));
    expect(inputs).toEqual(['100 Client', '100 Timer', '100 Message', '100 Message', '100 Message']);
    expect(events.flatMap((event) => (event.kind === 'MessageDelivered' ? [event.id] : []))).toEqual([
      'n2>n1#1',
      'n2>n1#2',
      'n3>n1#1',
    ]);
  });

  it('handles no input at or after the time limit of a run() call, and only one input when single-stepping', () => {
    const { host, inputs } = hostOf(() => [tick], { first: [tick] });
    expect(expectSync(host.start()).nextAt).toBe(100);
    expect(expectSync(host.run(grant(100))).nextAt).toBe(100);
    expect(inputs).toEqual([]);
    expect(expectSync(host.run(grant(1000, { maxEvents: 1 }))).nextAt).toBe(200);
    expect(inputs).toEqual(['100 Timer']);
  });

  it('gives each trace event the time of the input that caused it, and the next sequence number', () => {
    const { host } = hostOf(() => [tick, { kind: 'Event', event: { kind: 'SelfDoubted', lastHeardAt: 0 } }, toN2], {
      first: [tick],
    });
    const started = expectSync(host.start()).events.length;
    const { events } = expectSync(host.run(grant(201)));
    expect(events.map(({ at, node, seq, kind }) => [at, node, seq - started, kind])).toEqual([
      [100, 'n1', 0, 'SelfDoubted'],
      [100, 'n1', 1, 'MessageSent'],
      [200, 'n1', 2, 'SelfDoubted'],
      [200, 'n1', 3, 'MessageSent'],
    ]);
  });

  it('sends one batch per destination in each run() call, and reports each batch’s size and earliest arrival time', () => {
    const { host, posted } = hostOf(() => [toN2, { ...toN2, to: n3 }, toN2], { first: [tick] });
    expectSync(host.start());
    const { sent } = expectSync(host.run(grant(101, { window: 7 })));
    expect(posted.map(({ to, window, envelopes }) => [to, window, envelopes.length])).toEqual([
      [n2, 7, 2],
      [n3, 7, 1],
    ]);
    const dues = posted[0]?.envelopes.map(({ due }) => due) ?? [];
    expect(sent[0]).toEqual({ to: n2, count: 2, earliestDue: Math.min(...dues), lastNumber: 2 });
  });

  it('drops a batch of messages that was sent before the node started or in another session', () => {
    const { host } = hostOf(() => []);
    expect(host.receive({ ...from(n2, 1, 100), window: 0 })).toBe(false);
    expect(host.receive({ ...from(n2, 1, 100), session: 2 })).toBe(false);
    expect(host.missingMessageCount(grant(101, { window: 9, expect: 1 }))).toBe(1);
  });

  it('sends the messages that depend on a write only when that write completes', () => {
    const { host, inputs, posted } = hostOf((input) => (input.kind === 'Client' ? [write(1, 'a', [toN2])] : []));
    expectSync(host.start());
    expectSync(host.run(grant(500, { commands: [client(r1)] })));
    expect([inputs, posted]).toEqual([['0 Client'], []]);
    expectSync(host.run(grant(4000)));
    expect(inputs).toHaveLength(2);
    expect(inputs[1]).toMatch(/^[123]\d{3} StorageDone$/);
    expect(posted).toHaveLength(1);
  });

  it('completes storage operations in order', () => {
    const ops = Array.from({ length: 20 }, (_, i) => write(i, `k${i}`));
    const done: number[] = [];
    const { host } = hostOf((input) => {
      if (input.kind === 'StorageDone') done.push(input.op);
      return input.kind === 'Client' ? ops : [];
    });
    expectSync(host.start());
    expectSync(host.run(grant(10_000, { commands: [client(r1)] })));
    expect(done).toEqual(ops.map((_, i) => i));
  });

  it('sends nothing until the node’s writes are durable, and commits once per run() call', async () => {
    const commits: (() => void)[] = [];
    let waits = false;
    const wrap = (engine: Engine): Engine =>
      withOverrides(engine, {
        commit: (): MaybePromise<void> => (waits ? new Promise((resolve) => commits.push(resolve)) : engine.commit()),
      });
    const script = (input: Input): Output[] => (input.kind === 'Client' ? [write(1, 'a', [toN2]), write(2, 'b')] : []);
    const { host, posted } = hostOf(script, { wrap });
    expectSync(host.start());
    waits = true;
    const report = host.run(grant(10_000, { commands: [client(r1)] }));
    expect(isPromise(report)).toBe(true);
    await Promise.resolve();
    expect([commits.length, posted.length]).toEqual([1, 0]);
    commits[0]?.();
    expect((await report).sent).toHaveLength(1);
    expect([commits.length, posted.length]).toEqual([1, 1]);
  });

  it('reports a crash if the node throws, and still delivers the node’s earlier messages and events', () => {
    const { host, posted } = hostOf(
      (input) => {
        if (input.kind === 'Timer') throw new Error('oh');
        return [toN2];
      },
      { first: [tick] },
    );
    expectSync(host.start());
    const report = expectSync(host.run(grant(200, { commands: [client(r1)] })));
    expect(report.failure).toEqual({ at: 100, code: 'crash', reason: reasonFor('error', 'oh') });
    expect(posted).toHaveLength(1);
    expect(report.events.map(({ kind }) => kind)).toEqual(['MessageSent']);
  });

  it('stops a node whose assertion fails, and reports the invariant and the seed', () => {
    const { host, inputs } = hostOf(() => {
      assert(false, 'two must be three (rule 1)');
    });
    expectSync(host.start());

    const { failure } = expectSync(host.run(grant(200, { commands: [client(r1), client(r1, 50)] })));

    expect(inputs).toHaveLength(1);
    expect(failure?.code).toBe('crash');
    expect(failure && describeReason(failure.reason)).toBe(
      `a bug in Ringside broke the invariant “two must be three (rule 1)”, but no data was deleted. Save or share this run (seed ${spec.seed}) to reproduce the bug`,
    );
  });

  it('discards the messages and events of a run() call whose disk commit failed', () => {
    let broken = false;
    const wrap = (engine: Engine): Engine =>
      withOverrides(engine, {
        commit() {
          if (broken) throw new LabError('disk-quota', 'The disk is full: delete something.');
          return engine.commit();
        },
      });
    const { host, posted } = hostOf((input) => (input.kind === 'Client' ? [toN2, write(1, 'a')] : []), { wrap });
    expectSync(host.start());
    broken = true;
    const report = expectSync(host.run(grant(9000, { commands: [client(r1)] })));
    expect(report).toMatchObject({ events: [], sent: [], failure: { at: 0, code: 'disk-quota' } });
    expect(posted).toEqual([]);
  });

  it('reports a corrupt record to the node as a failed read, but crashes the node on other disk errors', () => {
    for (const code of ['corrupt', 'disk-lost'] as const) {
      const results: string[] = [];
      const wrap = (engine: Engine): Engine =>
        withOverrides(engine, {
          get() {
            throw new LabError(code, 'no');
          },
        });
      const { host } = hostOf(
        (input) => {
          if (input.kind === 'StorageDone') results.push(input.result.kind);
          return input.kind === 'Client' ? [{ kind: 'Read', op: 1, keys: ['a'] }] : [];
        },
        { wrap },
      );
      expectSync(host.start());
      const { failure } = expectSync(host.run(grant(9000, { commands: [client(r1)] })));
      expect([results, failure?.code]).toEqual(code === 'corrupt' ? [['Failed'], undefined] : [[], 'disk-lost']);
    }
  });

  it('reports a node that cannot start', () => {
    const { host } = hostOf(() => [], {
      wrap() {
        throw new LabError('disk-blocked', 'Another tab has this disk.');
      },
    });
    expect(expectSync(host.start()).failure).toEqual({
      at: 0,
      code: 'disk-blocked',
      reason: reasonFor('error', 'Another tab has this disk.'),
    });
  });
});
