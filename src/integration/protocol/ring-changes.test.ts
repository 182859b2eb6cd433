// Scripted tests of nodes joining, leaving and being replaced (rules 5, 18, 32, 33): invalid changes are rejected and
// no data is lost.
import { describe, expect, it } from 'vitest';
import type { NodeId } from '#base/ids.ts';
import type { OperationResult } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { createPopulatedLab, expectAllKeys } from '../testing/populated-lab';
import { membersOf, violationsOf } from '../testing/queries';

const QUIET: SettingsInput = { antiEntropy: false };

describe('the lab explains why it rejects', () => {
  it('an impossible request to add, remove or replace a node (rule 32)', async () => {
    const lab = await create({ ...QUIET, nodes: 4 }, { seed: 1 });
    await lab.kill('n4');
    await expect(lab.addNode({ id: 'n2' })).rejects.toMatchObject({ code: 'bad-node' });
    await expect(lab.addNode({ capacity: 0 })).rejects.toMatchObject({ code: 'bad-node' });
    await expect(lab.addNode({ seed: 'n9' })).rejects.toMatchObject({ code: 'no-such-node' });
    await expect(lab.addNode({ seed: 'n4' })).rejects.toMatchObject({ code: 'dead-seed' });
    await expect(lab.removeNode('n9')).rejects.toMatchObject({ code: 'no-such-node' });
    await expect(lab.replaceNode('n9')).rejects.toMatchObject({ code: 'no-such-node' });
    await lab.start('n4');
    await lab.removeNode('n4');
    await expect(lab.removeNode('n4')).rejects.toMatchObject({ code: 'bad-ring-change' });
    await expect(lab.removeNode('n3')).rejects.toMatchObject({
      message: 'Cannot change the ring: without n3 there are 2 nodes for N=3 replicas: add a node first.',
    });
    expect(await lab.addNode()).toBe('n5');
    await lab.whenIdle();
    await expect(lab.start('n4')).rejects.toMatchObject({ code: 'no-such-node' });
    await expect(lab.addNode({ id: 'n4' })).rejects.toMatchObject({ code: 'bad-node' });
    expect(membersOf(lab)).toEqual(['n1', 'n2', 'n3', 'n5']);
    await lab.close();
  });

  it('a request sent through a node that has not joined the ring yet (rule 32)', async () => {
    const lab = await create({ ...QUIET, nodes: 3 }, { seed: 1 });
    await lab.kill('n2');
    await lab.kill('n3');
    const name = await lab.addNode();
    expect(await lab.put('k', 'v', { via: name })).toMatchObject({
      outcome: 'failed',
      reason: 'n4 is not a member of its current ring: send the request through another node',
    });
    await lab.close();
  });
});

describe('ring changes (rule 33)', () => {
  it('all complete without data loss when eight are requested at once', { tags: 'long' }, async () => {
    const lab = await createPopulatedLab({ nodes: 5 });
    const asked = [1, 2, 3, 4].map(() => lab.addNode());
    for (const node of ['n1', 'n2', 'n3', 'n4']) asked.push(lab.removeNode(node).then(() => node as NodeId));
    await Promise.all(asked);
    await lab.whenIdle();
    expect([...membersOf(lab)].sort()).toEqual(['n5', 'n6', 'n7', 'n8', 'n9']);
    const under = lab.events({ kind: 'RingAdopted' }).map((event) => event.kind === 'RingAdopted' && event.change);
    expect(under.filter(Boolean).length).toBeGreaterThan(8);
    await expectAllKeys(lab);
    await lab.close();
  });
});

describe('when nodes are dead (rule 32)', { tags: 'long' }, () => {
  it('a removal completes even if the node that received the request crashes immediately', async () => {
    const lab = await create(QUIET, { seed: 1 });
    await lab.removeNode('n3');
    await lab.kill('n1');
    await lab.runFor(20_000);
    await lab.start('n1');
    await lab.whenIdle();
    expect(membersOf(lab)).toEqual(['n1', 'n2', 'n4', 'n5']);
    await lab.close();
  });

  it('a joining node reports that its seed node does not respond, and uses another seed after a restart', async () => {
    const lab = await create(QUIET, { seed: 1 });
    const warnings: string[] = [];
    lab.on('warning', (message) => warnings.push(message));
    const name = await lab.addNode();
    await lab.kill('n1');
    await lab.runFor(10_000);
    expect(warnings[0]).toMatch(/other members\. The ring change is delayed because n1 is down\.$/);
    expect(lab.view('ring').waits).toMatch(/^n6 has no response from its seed node, n1/);
    await lab.kill(name);
    await lab.start(name);
    await lab.whenIdle();
    expect(membersOf(lab)).toContain(name);
    await lab.close();
  });

  it('a ring change reports that it is waiting for a majority and continues once there is one', async () => {
    const lab = await createPopulatedLab({ nodes: 5 });
    for (const node of ['n3', 'n4', 'n5']) await lab.kill(node);
    const name = await lab.addNode({ seed: 'n1' });
    await lab.runFor(20_000);
    expect(membersOf(lab)).not.toContain(name);
    expect(lab.view('ring').waits).toMatch(/a majority must adopt ring 0\.1 first, and n3, n4, n5/);
    for (const node of ['n3', 'n4', 'n5']) await lab.start(node);
    await lab.whenIdle();
    expect(membersOf(lab)).toContain(name);
    await expectAllKeys(lab);
    await lab.close();
  });

  it('a dead node can be replaced by one with twice its capacity', async () => {
    const lab = await createPopulatedLab({ nodes: 5 });
    await lab.kill('n2');
    await lab.runFor(10_000);
    const name = await lab.replaceNode('n2', { capacity: 2 });
    await lab.runFor(10_000);
    expect(lab.view('ring').members.map(({ id, capacity }) => [id, capacity])).toEqual([
      ['n1', 1],
      [name, 2],
      ['n3', 1],
      ['n4', 1],
      ['n5', 1],
    ]);
    for (let i = 0; i < 20; i++) expect((await lab.get(`k${i}`)).siblings).toEqual([`v${i}`]);
    await lab.start('n2');
    await lab.runFor(10_000);
    expect(lab.view('nodes').has('n2' as NodeId)).toBe(false);
    await lab.close();
  });
});

describe('a node that was removed while it was dead (rule 32)', () => {
  it('restarts, accepts a write and hands it off, even if all its old peers have left (swarm seed 20745)', async () => {
    const lab = await createPopulatedLab({ nodes: 3, n: 1, r: 1, w: 1, consistency: 'ca' }, 0);
    await lab.kill('n3');
    await lab.removeNode('n3');
    await lab.whenIdle();
    for (const node of ['n1', 'n2']) {
      await lab.replaceNode(node);
      await lab.whenIdle();
    }
    expect([...lab.view('nodes').keys()]).toEqual(['n3', 'n4', 'n5']);
    await lab.start('n3');
    const key = Array.from({ length: 50 }, (_, i) => `k${i}`).find(
      (name) => preferenceListOf(lab.config, name)[0] === 'n3',
    );
    expect(await lab.put(key ?? '', 'late', { via: 'n3' })).toMatchObject({ outcome: 'ok', coordinator: 'n3' });
    await lab.whenIdle();
    await lab.runFor(5000);
    expect([...lab.view('nodes').keys()]).toEqual(['n4', 'n5']);
    expect((await lab.get(key ?? '')).siblings).toEqual(['late']);
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });
});

describe('a node whose disk is wiped while it takes over key ranges (rules 31, 32)', () => {
  it('restarts the streaming and still joins, if it is wiped mid-stream', async () => {
    const lab = await createPopulatedLab({ nodes: 3 });
    const name = await lab.addNode();
    await lab.runFor(40);
    await lab.wipe(name);
    await lab.whenIdle();
    expect(membersOf(lab)).toContain(name);
    await expectAllKeys(lab);
    await lab.close();
  });

  it('receives the ranges again before the ring change completes, if it is wiped after streaming', {
    tags: 'long',
  }, async () => {
    const lab = await createPopulatedLab({ nodes: 5, n: 2, r: 1, w: 2 });
    await lab.setLink('n5', 'n3', { latency: { minMs: 4000, maxMs: 4000 } }, { oneWay: true }); // n3 finishes last
    await lab.removeNode('n5');
    await lab.runFor(2000);
    const received = () => lab.events({ kind: 'RangesReceived' }).map(({ node }) => node);
    expect(received().sort()).toEqual(['n1', 'n2', 'n4']);
    for (const other of ['n1', 'n3', 'n4', 'n5']) await lab.cut(other, 'n2', { oneWay: true });
    await lab.wipe('n2'); // peers learn of n2's new incarnation, but n2 receives nothing
    await lab.runFor(4000);
    expect(received()).toContain('n3');
    await lab.heal();
    await lab.runFor(60_000);
    const [, again] = lab.events({ kind: 'RangesReceived', node: 'n2' });
    const ended = lab.events({ kind: 'RingAdopted' }).find((event) => 'changes' in event && event.changes.length === 1);
    expect(again?.at).toBeLessThan(ended?.at ?? 0);
    await lab.close();
  });
});

describe('a cp coordinator that missed a ring change (rules 18, 32)', () => {
  it('is rejected by replicas on a newer ring, even if they would form a majority in the old one', async () => {
    const lab = await createPopulatedLab({ nodes: 4, consistency: 'cp' }, 5);
    const [a = '', b = '', c = ''] = preferenceListOf(lab.config, 'k1');
    await lab.kill(c);
    await lab.replaceNode(c, { seed: a });
    await lab.runFor(20_000);
    expect(membersOf(lab)).not.toContain(c);
    for (const other of lab.view('nodes').keys()) if (other !== c && other !== b) await lab.cut(c, other);
    const started = lab.start(c);
    const stale = await lab.put('k1', 'stale', { via: c });
    await started;
    expect(stale.outcome).not.toBe('ok');
    expect(lab.events({ kind: 'RequestOutdated' })).not.toEqual([]);
    expect((await lab.get('k1', { via: a })).siblings).toEqual(['v1']);
    await lab.close();
  });
});

describe('a node that gains a range in cp mode (rules 18, 32)', () => {
  it('waits until it has streamed the range from two replicas, because one may lack acknowledged writes', {
    tags: 'long',
  }, async () => {
    const keys = Array.from({ length: 12 }, (_, i) => `key ${i}`);
    const lab = await create({ consistency: 'cp', nodes: 3, readRepair: false, antiEntropy: false }, { seed: 32 });
    const receivedFrom = (): (readonly string[])[] =>
      lab.events().flatMap((event) => (event.kind === 'RangesReceived' && event.node === 'n4' ? [event.sources] : []));
    await lab.kill('n3');
    for (const key of keys) expect(await lab.put(key, 'kept', { via: 'n1' })).toMatchObject({ outcome: 'ok' });
    await lab.start('n3');
    await lab.runFor(10_000);
    await lab.addNode({ id: 'n4', seed: 'n3' });
    await lab.cut('n4', 'n1');
    await lab.cut('n4', 'n2');
    await lab.runFor(3000);
    await lab.kill('n1');
    await lab.kill('n2');
    await lab.runFor(15_000);
    const ended = lab.events().filter((event) => event.kind === 'RangeStreamEnded' && event.node === 'n4');
    expect(ended).toMatchObject([{ source: 'n3' }]);
    expect(receivedFrom()).toEqual([]);
    await lab.start('n1');
    await lab.start('n2');
    await lab.heal();
    await lab.runFor(20_000);
    await lab.whenIdle();
    expect(receivedFrom()[0]?.length).toBeGreaterThan(1);
    expect(lab.view('ring').change).toBeUndefined();
    await lab.kill('n1');
    await lab.kill('n2');
    const gets: OperationResult[] = [];
    for (const key of keys) gets.push(await lab.get(key, { via: 'n4' }));
    const answered = gets.filter(({ outcome }) => outcome === 'ok');
    expect(answered.length).toBeGreaterThan(0);
    expect(answered.map(({ siblings }) => siblings)).toEqual(answered.map(() => ['kept']));
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });
});
