// Tests the claimant, the single node that may change the ring, when it is unreachable or has lost its disk (rules 18,
// 31, 33).
import { describe, expect, it } from 'vitest';
import type { NodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { createPopulatedLab, expectAllKeys } from '../testing/populated-lab';
import { membersOf } from '../testing/queries';

const QUIET: SettingsInput = { antiEntropy: false };

describe('the claimant (rule 33)', () => {
  // Regression: the claimant gossiped an epoch, crashed before persisting it, and then reused the epoch for a different
  // change.
  it('does not announce an epoch before it is durable', async () => {
    const lab = await createPopulatedLab({ nodes: 3 });
    await lab.setDisk('n1', { latency: { minMs: 3000, maxMs: 3000 } });
    const first = await lab.addNode({ seed: 'n2' });
    await lab.runFor(3000); // the change has started but is not yet on disk
    expect(lab.events({ kind: 'RingAdopted' })).toEqual([]);
    await lab.kill('n1');
    await lab.setDisk('n1', { latency: { minMs: 1, maxMs: 1 } });
    await lab.start('n1');
    const second = await lab.addNode({ seed: 'n3' });
    await lab.whenIdle();
    expect(membersOf(lab).sort()).toEqual(['n1', 'n2', 'n3', first, second].sort());
    const epochs = new Map<string, string>();
    for (const event of lab.events({ kind: 'RingAdopted' })) {
      if (event.kind !== 'RingAdopted') continue;
      const { term, epoch, changes, change, queue } = event;
      const content = JSON.stringify([changes, change, queue]);
      expect(epochs.get(`${term}.${epoch}`) ?? content).toBe(content);
      epochs.set(`${term}.${epoch}`, content);
    }
    await expectAllKeys(lab);
    await lab.close();
  });
});

describe('a former claimant that was replaced during a partition (rule 33)', () => {
  it('does not reject a node’s join on the basis of its own outdated ring', async () => {
    const nodes = [{ id: 'n1' }, { id: 'n2' }, { id: 'n3', capacity: 2 }];
    const lab = await create({ ...QUIET, nodes, placement: 'equal-partitions', partitions: 4 }, { seed: 11 });
    await lab.partition([['n1'], ['n2', 'n3']]);
    await lab.runFor(15_000);
    await lab.replaceNode('n3', { id: 'n5', capacity: 1, seed: 'n2' });
    await lab.cut('n1', 'n5');
    await lab.runFor(15_000);
    expect(membersOf(lab)).toEqual(['n1', 'n2', 'n5']);
    // n1's stale ring has no free partition for n6, but n1 must not reject the join.
    const joins = await lab.addNode({ id: 'n6', seed: 'n1' });
    for (const other of ['n2', 'n3', 'n4', 'n5'])
      if (lab.view('nodes').has(other as NodeId)) await lab.cut('n6', other);
    await lab.runFor(10_000);
    expect(lab.events({ kind: 'RingChangeRefused' })).toEqual([]);
    await lab.heal();
    await lab.whenIdle();
    expect(membersOf(lab)).toEqual(['n1', 'n2', 'n5', joins]);
    await lab.close();
  });
});

describe('a change that a partitioned claimant suspends, but its successor completes (rules 18, 33)', () => {
  it('keeps the cp writes that were acknowledged under the old ring alone', { tags: 'long' }, async () => {
    const lab = await create({ ...QUIET, nodes: 8, consistency: 'cp' }, { seed: 1 });
    await lab.kill('n8');
    await lab.runFor(10_000);
    await lab.removeNode('n2'); // every new owner but n8 receives its ranges
    await lab.runFor(2000);
    await lab.partition([['n1', 'n2']]);
    await lab.removeNode('n8');
    await lab.runFor(100);
    const keys = Array.from({ length: 40 }, (_, i) => `k${i}`);
    const puts = await Promise.all(keys.map((key) => lab.put(key, key, { via: 'n1' })));
    const acknowledged = keys.filter((_, i) => puts[i]?.outcome === 'ok');
    expect(acknowledged.length).toBeGreaterThan(0);
    await lab.runFor(10_000);
    expect(lab.view('ring')).toMatchObject({ term: 1, change: { node: 'n2' } });
    await lab.kill('n2');
    await lab.heal();
    await lab.start('n8');
    await lab.runFor(20_000);
    for (const key of acknowledged) {
      const reads = await Promise.all(['n3', 'n4', 'n5', 'n6', 'n7'].map((via) => lab.get(key, { via })));
      expect(reads.map(({ siblings }) => siblings)).toEqual(reads.map(() => [key]));
    }
    expect(membersOf(lab)).not.toContain('n2');
  });
});

describe('a failed claimant election (rule 33)', () => {
  it('does not stop the nodes that voted from following the current claimant after the candidate dies', {
    tags: 'long',
  }, async () => {
    const lab = await create({}, { seed: 1 });
    await lab.partition([
      ['n2', 'n4'],
      ['n1', 'n3', 'n5'],
    ]);
    await lab.runFor(20_000);
    const added = lab.addNode({ seed: 'n2' });
    await lab.runFor(20_000);
    expect(lab.events({ kind: 'ClaimantSought' })).toMatchObject([{ node: 'n2', term: 1 }]);
    await lab.kill('n2');
    await lab.heal();
    await lab.runFor(60_000);
    await added;
    expect(lab.view('ring')).toMatchObject({ change: undefined, changes: [{ kind: 'add' }] });
    expect(lab.events({ kind: 'RingAdopted' }).map(({ node }) => node)).toContain('n4');
    await lab.close();
  });
});

describe('a new ring version that moves no ranges (rules 18, 33)', () => {
  it('does not invalidate in-flight requests', async () => {
    const lab = await create({ ...QUIET, nodes: 5, consistency: 'cp' }, { seed: 4 });
    const outsider = ['n1', 'n2', 'n3', 'n4', 'n5'].find(
      (node) => !preferenceListOf(lab.config, 'k').includes(node as NodeId),
    );
    const puts: ReturnType<ObservableLab['put']>[] = [];
    await lab.wipe(outsider ?? '');
    for (let i = 0; i < 12; i++) {
      puts.push(lab.put('k', `v${i}`));
      await lab.runFor(5);
    }
    for (const put of await Promise.all(puts)) expect(put.outcome).toBe('ok');
    expect(lab.view('ring').term).toBe(1);
    expect(lab.events({ kind: 'RequestOutdated' })).toEqual([]);
    await lab.close();
  });
});

describe('after a disk wipe (rules 31, 33)', () => {
  it('the former claimant accepts ring changes again, and they complete under a new term', async () => {
    const lab = await createPopulatedLab({ nodes: 4 });
    await lab.addNode();
    await lab.whenIdle();
    await lab.wipe('n1');
    expect(await lab.addNode({ seed: 'n1' })).toBe('n6');
    await lab.whenIdle();
    expect(membersOf(lab)).toEqual(['n1', 'n2', 'n3', 'n4', 'n5', 'n6']);
    expect(lab.view('ring').term).toBeGreaterThan(0);
    await lab.close();
  });

  it('a node follows later ring changes, and the cluster becomes idle (swarm seed 20)', { tags: 'long' }, async () => {
    const lab = await createPopulatedLab({ nodes: 4, antiEntropy: true, antiEntropyIntervalMs: 500 });
    await lab.addNode();
    await lab.whenIdle();
    await lab.wipe('n2');
    await lab.removeNode('n5');
    await lab.whenIdle();
    expect(membersOf(lab)).toEqual(['n1', 'n2', 'n3', 'n4']);
    await lab.runFor(10_000); // let anti-entropy rebuild n2 before the next wipe
    await lab.wipe('n3');
    await lab.addNode();
    await lab.whenIdle();
    await lab.runFor(10_000);
    await expectAllKeys(lab);
    await lab.close();
  });

  it('a node that missed a join counts the new node as a voter when it runs for claimant (swarm seed 24)', {
    tags: 'long',
  }, async () => {
    const lab = await createPopulatedLab({ nodes: 3 });
    await lab.partition([['n3'], ['n1', 'n2']]);
    await lab.wipe('n3');
    const added = await lab.addNode({ seed: 'n3' });
    await lab.runFor(3000);
    const replacement = await lab.replaceNode('n2', { seed: 'n1' });
    await lab.runFor(3000);
    await lab.heal();
    await lab.runFor(60_000);
    expect(membersOf(lab).sort()).toEqual(['n1', 'n3', added, replacement].sort());
    await lab.whenIdle();
    await expectAllKeys(lab);
    await lab.close();
  });
});

describe('when nodes lose their disks one after another (rule 31)', () => {
  it('each regains its vote in ring changes, so a node can join even after a majority was wiped', async () => {
    const lab = await createPopulatedLab({ nodes: 5 });
    for (const node of ['n1', 'n2', 'n3', 'n4']) {
      await lab.wipe(node);
      await lab.whenIdle();
      await lab.runFor(3000);
    }
    const added = await lab.addNode({ seed: 'n1' });
    await lab.runFor(20_000);
    expect(membersOf(lab)).toContain(added);
    await lab.close();
  });

  it('whenIdle does not wait for a wiped node that cannot regain its vote because its peers are dead', async () => {
    const lab = await createPopulatedLab({ nodes: 3 }, 0);
    await lab.kill('n2');
    await lab.kill('n3');
    await lab.wipe('n1');
    await lab.runFor(20_000);
    const from = lab.now();
    await lab.whenIdle();
    expect(lab.now() - from).toBeLessThan(5_000_000);
    await lab.close();
  });
});
