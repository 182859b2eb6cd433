// Rule 33: without a majority, the lab appoints a claimant. A ring version never has two contents.
import { describe, expect, it } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { captureRun, parseRun, serialiseRun } from '#simulator/lab/runs/run-file.ts';
import { createPopulatedLab, expectAllKeys } from '../testing/populated-lab';
import { eventsOf, membersOf } from '../testing/queries';
import { Sessions } from '../testing/sessions';

function expectOneContentPerVersion(lab: ObservableLab): void {
  const contents = new Map<string, unknown>();
  for (const { term, epoch, claimant, changes, change, queue } of eventsOf(lab, 'RingAdopted')) {
    const content = { claimant, changes, change, queue };
    expect(content).toEqual(contents.get(`${term}.${epoch}`) ?? content);
    contents.set(`${term}.${epoch}`, content);
  }
}

async function expectMembers(lab: ObservableLab, members: readonly string[]): Promise<void> {
  await lab.runFor(60_000);
  expect(membersOf(lab).toSorted()).toEqual(members);
  expect(lab.view('ring')).toMatchObject({ change: undefined, queue: [] });
  expectOneContentPerVersion(lab);
}

describe('after the user abandons nodes (rule 33)', () => {
  it.each(['ap', 'cp'] as const)('the last live member stays claimant while it leaves, in %s', async (consistency) => {
    const lab = await createPopulatedLab({ nodes: 4, w: 3, consistency }, 8);
    const keys = [...lab.view('versions')].flatMap(([key, { holders }]) =>
      [...holders.keys()].some((node) => node === 'n4') ? key : [],
    );
    await lab.kill('n3');
    await lab.removeNode('n4'); // waits for the new owner n3
    await lab.runFor(1000);
    for (const node of ['n1', 'n2']) await lab.kill(node);
    for (const node of ['n1', 'n2', 'n3']) await lab.replaceNode(node, { seed: 'n4' });
    await lab.runFor(10_000);
    for (const node of ['n1', 'n2', 'n3']) await lab.removeNode(node);
    await expectMembers(lab, ['n5', 'n6', 'n7']);
    expect(lab.view('ring').left).toEqual(['n4']);
    expect(keys.length).toBeGreaterThan(0);
    for (const key of keys) expect((await lab.get(key, { via: 'n5' })).siblings).toEqual([key.replace('k', 'v')]);
  });

  it('two groups do not get a claimant for the same term, and completed changes stay', { tags: 'long' }, async () => {
    const lab = await create({ nodes: 5 }, { seed: 1 });
    const replaceApart = async (node: string, seed: string): Promise<void> => {
      const added = await lab.replaceNode(node, { seed });
      for (const other of ['n4', 'n5']) await lab.cut(added, other);
    };
    await lab.partition([['n4', 'n5']]);
    for (const node of ['n4', 'n5']) {
      await lab.runFor(15_000);
      await replaceApart(node, 'n1');
    }
    await lab.runFor(15_000);
    for (const node of ['n1', 'n2', 'n3']) await lab.kill(node);
    await replaceApart('n1', 'n6');
    for (const node of ['n2', 'n3', 'n1', 'n2', 'n3']) await lab.removeNode(node);
    const from = lab.now();
    await lab.runFor(60_000);
    await lab.heal();
    await expectMembers(lab, ['n6', 'n7', 'n8']);
    expect(Math.min(...eventsOf(lab, 'RingAdopted', from).map(({ changes }) => changes.length))).toBe(2);
    expect(lab.view('ring').left.toSorted()).toEqual(['n4', 'n5']);
  });

  it('a joining node becomes claimant if no member is left', async () => {
    const lab = await create({ nodes: 2, n: 2, r: 1, w: 1 }, { seed: 1 });
    await lab.kill('n1');
    for (const node of ['n1', 'n2']) await lab.replaceNode(node, { seed: 'n2' });
    await lab.kill('n2');
    for (const node of ['n1', 'n2']) await lab.removeNode(node);
    await expectMembers(lab, ['n3', 'n4']);
    expect(await lab.put('k', 'v')).toMatchObject({ outcome: 'ok' });
  });

  it('the appointment waits for a node to start, and uses a term above any failed election', async () => {
    const lab = await createPopulatedLab({ nodes: 3, w: 3 }, 4);
    await lab.kill('n1');
    await lab.wipe('n2');
    await lab.runFor(1000);
    await lab.kill('n2');
    for (const node of ['n1', 'n2']) await lab.replaceNode(node, { seed: 'n3' });
    for (const node of ['n3', 'n4', 'n5']) await lab.kill(node);
    for (const node of ['n1', 'n2']) await lab.removeNode(node);
    expect(eventsOf(lab, 'ClaimantAppointed')).toEqual([]);
    for (const node of ['n3', 'n4', 'n5']) await lab.start(node);
    expect(eventsOf(lab, 'ClaimantSought')).toMatchObject([{ node: 'n2', term: 1 }]);
    expect(eventsOf(lab, 'ClaimantAppointed')).toMatchObject([{ subject: 'n3', term: 2, because: 'abandoned' }]);
    await expectMembers(lab, ['n3', 'n4', 'n5']);
    await expectAllKeys(lab, 4);
  });
});

describe('after a reload (rule 33)', () => {
  it('a node that was down during a recovery still gets its ring, and a saved run keeps it', {
    tags: 'long',
  }, async () => {
    const sessions = new Sessions();
    const before = await sessions.create({ nodes: 5 });
    for (const node of ['n1', 'n2', 'n3']) await before.kill(node);
    for (const node of ['n1', 'n1']) await before.removeNode(node);
    await before.close();
    const lab = await sessions.resume();
    await lab.partition([['n1', 'n2', 'n3']]);
    for (const node of ['n1', 'n2', 'n3']) await lab.start(node);
    await lab.addNode({ seed: 'n1' });
    await lab.runFor(10_000);
    expect(eventsOf(lab, 'RingChangeBegun')).toEqual([]); // three of five, but n1 has no vote
    expect(eventsOf(lab, 'ClaimantAppointed')).toEqual([]);
    const saved = serialiseRun(await captureRun(lab));
    expect(parseRun(saved).sessions?.[1]?.standing?.recovery).toMatchObject({ extras: { abandoned: ['n1'] } });
    await lab.heal();
    await expectMembers(lab, ['n2', 'n3', 'n4', 'n5', 'n6']);
    await lab.close();
  });

  it('an appointment skips the term of an election that failed before it', async () => {
    const sessions = new Sessions();
    const before = await sessions.create({ nodes: 4 });
    await before.partition([['n1']]);
    await before.wipe('n1');
    await before.runFor(1000);
    await before.kill('n1');
    await before.close();
    const lab = await sessions.resume();
    for (const node of ['n1', 'n1']) await lab.removeNode(node);
    expect(eventsOf(lab, 'ClaimantAppointed')).toMatchObject([{ term: 2 }]);
    await lab.close();
  });
});

describe('when disks are wiped (rules 31, 33)', () => {
  it('a minority regains its votes by election, even if its candidates compete', async () => {
    const lab = await create({ nodes: 5 }, { seed: 1 });
    for (const node of ['n1', 'n2']) await lab.wipe(node);
    await lab.runFor(10_000);
    const claimants = new Set(eventsOf(lab, 'RingAdopted').map(({ claimant }) => claimant));
    expect([...claimants].toSorted()).toEqual(['n1', 'n2']);
    expect(eventsOf(lab, 'ClaimantAppointed')).toEqual([]);
  });

  it('the lab restores the newest ring although no disk has it', async () => {
    const lab = await create({ nodes: 3 }, { seed: 1 });
    await lab.replaceNode('n1');
    await lab.runFor(10_000);
    for (const node of ['n2', 'n3', 'n4']) await lab.kill(node);
    for (const node of ['n2', 'n3', 'n4']) await lab.wipe(node);
    for (const node of ['n2', 'n3', 'n4']) await lab.start(node);
    expect(eventsOf(lab, 'ClaimantAppointed')).toMatchObject([{ subject: 'n2', because: 'votes-lost' }]);
    await lab.addNode();
    await expectMembers(lab, ['n2', 'n3', 'n4', 'n5']);
  });

  it('the only node of a cluster is appointed', async () => {
    const lab = await create({ nodes: 1, n: 1, r: 1, w: 1 }, { seed: 1 });
    await lab.wipe('n1');
    await lab.addNode();
    await expectMembers(lab, ['n1', 'n2']);
  });
});
