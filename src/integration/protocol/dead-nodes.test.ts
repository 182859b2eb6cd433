// Ring changes must finish even if some nodes never return (rules 32, 33).
import { describe, expect, it } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { createPopulatedLab, expectAllKeys } from '../testing/populated-lab';
import { eventsOf, membersOf } from '../testing/queries';

async function expectMembers(lab: ObservableLab, members: readonly string[]): Promise<void> {
  await lab.runFor(60_000);
  expect(membersOf(lab).toSorted()).toEqual(members);
  expect(lab.view('ring')).toMatchObject({ change: undefined, queue: [] });
}

describe('a ring change does not depend on the node that accepted it (rule 32)', () => {
  it('a node joins even if the member it contacted dies', { tags: 'long' }, async () => {
    const lab = await createPopulatedLab({ nodes: 5 });
    await lab.addNode({ seed: 'n3' });
    await lab.kill('n3');
    await expectMembers(lab, ['n1', 'n2', 'n3', 'n4', 'n5', 'n6']);
    await expectAllKeys(lab);
  });

  it('a removed node leaves even if all its peers were replaced while it was partitioned', {
    tags: 'long',
  }, async () => {
    const lab = await createPopulatedLab({ nodes: 3, n: 2, r: 1, w: 2 });
    await lab.partition([['n3']]);
    await lab.removeNode('n3');
    for (const node of ['n1', 'n2']) await lab.replaceNode(node);
    await lab.partition([['n3']]);
    await expectMembers(lab, ['n4', 'n5']);
    await lab.heal();
    await lab.runFor(60_000);
    expect(lab.view('ring').left.toSorted()).toEqual(['n1', 'n2', 'n3']);
    await expectAllKeys(lab);
  });

  it('a removal completes even if the only node that received the request dies', { tags: 'long' }, async () => {
    const lab = await createPopulatedLab({ nodes: 5 });
    await lab.partition([['n1']]);
    await lab.removeNode('n4');
    await lab.runFor(100);
    await lab.kill('n1');
    await lab.heal();
    await lab.replaceNode('n1');
    await expectMembers(lab, ['n2', 'n3', 'n5', 'n6']);
    await expectAllKeys(lab);
  });

  it('a join to a full ring is not rejected, but waits for a pending node removal to make room', {
    tags: 'long',
  }, async () => {
    const lab = await createPopulatedLab({ nodes: 4, placement: 'equal-partitions', partitions: 4 });
    await lab.partition([['n1']]);
    await lab.removeNode('n4');
    await lab.runFor(100);
    await lab.wipe('n1');
    await lab.heal();
    await lab.addNode({ seed: 'n2' });
    await expectMembers(lab, ['n1', 'n2', 'n3', 'n5']);
    expect(eventsOf(lab, 'RingChangeRefused')).toEqual([]);
    await expectAllKeys(lab);
  });
});

describe.each(['ap', 'cp'] as const)('when a dead node blocks a ring change in %s mode (rule 33)', (consistency) => {
  it('replacing the dead node runs first, so the blocked change can complete', { tags: 'long' }, async () => {
    const lab = await createPopulatedLab({ nodes: 6, consistency });
    await lab.kill('n4');
    await lab.removeNode('n1');
    await lab.replaceNode('n4');
    await expectMembers(lab, ['n2', 'n3', 'n5', 'n6', 'n7']);
    await expectAllKeys(lab);
  });

  it('replacing the dead node unblocks the change even after a new claimant has taken over', {
    tags: 'long',
  }, async () => {
    const lab = await createPopulatedLab({ nodes: 6, consistency });
    await lab.kill('n4');
    await lab.removeNode('n6');
    await lab.runFor(1000);
    await lab.kill('n1');
    await lab.runFor(20_000);
    await lab.start('n1');
    await lab.replaceNode('n4');
    await expectMembers(lab, ['n1', 'n2', 'n3', 'n5', 'n7']);
    await expectAllKeys(lab);
  });

  it.each([0, 30])('the node can be removed even if it died %i ms into its own join', { tags: 'long' }, async (ms) => {
    const lab = await createPopulatedLab({ nodes: 4, consistency });
    const name = await lab.addNode();
    await expect(lab.removeNode(name)).rejects.toMatchObject({ code: 'still-joining' });
    if (ms > 0) await lab.runFor(ms);
    await lab.kill(name);
    await lab.removeNode(name);
    await expectMembers(lab, ['n1', 'n2', 'n3', 'n4']);
    expect(lab.view('ring').changes).toHaveLength(2);
    await expectAllKeys(lab);
  });
});

describe('when two of five nodes are dead (rule 33)', { tags: 'long' }, () => {
  it('removing a live node would leave no live majority, so it waits until the dead nodes are replaced', async () => {
    const lab = await createPopulatedLab({ nodes: 5, w: 3 });
    for (const node of ['n4', 'n5']) await lab.kill(node);
    await lab.removeNode('n3');
    await lab.runFor(1000);
    for (const node of ['n4', 'n5']) await lab.replaceNode(node);
    await expectMembers(lab, ['n1', 'n2', 'n6', 'n7']);
    await expectAllKeys(lab);
  });

  it('in cp mode, replacing them could lose data, so the user must confirm by removing them again', async () => {
    const lab = await createPopulatedLab({ nodes: 5, consistency: 'cp' });
    for (const node of ['n4', 'n5']) await lab.kill(node);
    for (const node of ['n4', 'n5']) await lab.replaceNode(node);
    await lab.runFor(30_000);
    expect(lab.view('ring').changes).toEqual([]);
    expect(eventsOf(lab, 'RingChangeWaits').map(({ reason }) => reason)).toContainEqual(
      expect.stringContaining('remove it again'),
    );
    for (const node of ['n4', 'n5']) await lab.removeNode(node);
    await expectMembers(lab, ['n1', 'n2', 'n3', 'n6', 'n7']);
    expect(await lab.put('k0', 'again')).toMatchObject({ outcome: 'ok' });
  });
});

describe.each(['ap', 'cp'] as const)(
  'removing a dead node a second time excludes it from ring votes in %s mode (rule 33)',
  (consistency) => {
    it('so the only survivor of three nodes can replace the other two', { tags: 'long' }, async () => {
      const lab = await createPopulatedLab({ nodes: 3, w: 3, consistency });
      for (const node of ['n1', 'n2']) await lab.kill(node);
      for (const node of ['n1', 'n2']) await lab.replaceNode(node);
      await lab.removeNode('n1');
      await lab.runFor(20_000);
      expect(lab.view('ring')).toMatchObject({ changes: [], leaving: ['n1', 'n2'] });
      expect(lab.view('ring').waits).toContain('remove it again');
      await lab.removeNode('n2');
      await expectMembers(lab, ['n3', 'n4', 'n5']);
      expect(lab.view('ring').leaving).toEqual([]);
      await expectAllKeys(lab);
    });

    it('so a node can leave even if two of five nodes die, including the claimant', { tags: 'long' }, async () => {
      const lab = await createPopulatedLab({ nodes: 5, w: 3, consistency });
      await lab.kill('n2');
      await lab.removeNode('n5');
      await lab.runFor(1000);
      await lab.kill('n1');
      for (const node of ['n1', 'n2']) await lab.replaceNode(node);
      await lab.runFor(20_000);
      expect(lab.view('ring').changes).toEqual([]);
      for (const node of ['n1', 'n2']) await lab.removeNode(node);
      await expectMembers(lab, ['n3', 'n4', 'n6', 'n7']);
      await expectAllKeys(lab);
    });

    it('so excluded nodes cannot commit a conflicting ring after they restart', { tags: 'long' }, async () => {
      const lab = await createPopulatedLab({ nodes: 3, w: 3, consistency });
      for (const node of ['n1', 'n2']) await lab.kill(node);
      for (const node of ['n1', 'n2']) await lab.replaceNode(node);
      for (const node of ['n1', 'n2']) await lab.removeNode(node);
      await expectMembers(lab, ['n3', 'n4', 'n5']);
      await lab.partition([['n1', 'n2']]);
      for (const node of ['n1', 'n2']) await lab.start(node);
      await lab.addNode({ seed: 'n1' });
      await lab.runFor(20_000);
      const claimants = eventsOf(lab, 'RingAdopted').map(({ claimant }) => claimant);
      expect([...new Set(claimants)]).toEqual(['n3']);
      await lab.heal();
      await expectMembers(lab, ['n3', 'n4', 'n5', 'n6']);
      expect(lab.view('ring').left.toSorted()).toEqual(['n1', 'n2']);
      await expectAllKeys(lab);
    });
  },
);
