// A `cp` node that is wiped while joining loses the writes that it acknowledged for its new ranges. It must rebuild
// those ranges, although it does not own them yet (rules 18, 31, 32).
import { expect, it } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';

const CONFIG = { consistency: 'cp', nodes: 3, readRepair: false, antiEntropy: false } as const;
const SLOW = { latency: { minMs: 3000, maxMs: 3000 } };

/** Runs until the node emits another event of this kind. */
async function runUntilEvent(lab: ObservableLab, kind: 'RangesReceived' | 'RingAdopted', node: string): Promise<void> {
  const before = lab.events({ kind, node }).length;
  for (let i = 0; i < 10_000 && lab.events({ kind, node }).length === before; i++) await lab.runFor(1);
  expect(lab.events({ kind, node }).length).toBeGreaterThan(before);
}

it('a cp node that is wiped while joining serves no reads until it has rebuilt its new ranges', {
  tags: 'long',
}, async () => {
  const lab = await create(CONFIG, { seed: 3 });
  await lab.replaceNode('n3', { id: 'n4', seed: 'n2' });
  await lab.setLink('n4', 'n1', SLOW, { oneWay: true });
  await runUntilEvent(lab, 'RingAdopted', 'n4');
  await lab.cut('n1', 'n2');
  expect(await lab.put('k', 'kept', { via: 'n2' })).toMatchObject({ outcome: 'ok' }); // n1 misses this write
  await lab.heal('n1', 'n2');
  await runUntilEvent(lab, 'RangesReceived', 'n4'); // n4's report takes 3 s to reach the claimant, n1

  for (const other of ['n2', 'n3']) await lab.cut('n4', other, { oneWay: true });
  await lab.wipe('n4'); // n1 receives n4's report before it learns of this wipe
  await lab.kill('n3'); // otherwise n3 would hand off its data
  await lab.runFor(3500);
  expect(lab.view('ring').members.map(({ id }) => id)).toEqual(['n1', 'n2', 'n4']);

  await lab.kill('n2');
  await lab.setLink('n4', 'n1', { latency: { minMs: 5, maxMs: 10 } }, { oneWay: true });
  expect(await lab.get('k', { via: 'n1' })).toMatchObject({ outcome: 'failed' });
  await lab.start('n2');
  await lab.heal();
  await lab.runFor(15_000);
  expect(await lab.get('k', { via: 'n4' })).toMatchObject({ outcome: 'ok', siblings: ['kept'] });
  await lab.close();
});

it('a cp node that is wiped while joining waits one request timeout before fetching its ranges again', async () => {
  const lab = await create({ ...CONFIG, requestTimeoutMs: 3000 }, { seed: 4 });
  await lab.put('k', 'kept');
  await lab.replaceNode('n3', { id: 'n4', seed: 'n2' });
  await runUntilEvent(lab, 'RingAdopted', 'n4');
  await lab.wipe('n4');
  const wipedAt = lab.now();
  await lab.whenIdle();
  const asked = lab.events().find(({ at, kind, ...event }) => {
    return at > wipedAt && kind === 'MessageSent' && 'type' in event && event.type === 'StreamRange';
  });
  expect((asked?.at ?? 0) - wipedAt).toBeGreaterThan(3_000_000);
  const rebuilt = lab.events({ kind: 'CopiesRebuilt', node: 'n4' });
  expect(rebuilt).toMatchObject([{ sources: expect.arrayContaining(['n1', 'n2']) }]);
  expect(lab.view('ring').members.map(({ id }) => id)).toEqual(['n1', 'n2', 'n4']);
  expect(await lab.get('k', { via: 'n4' })).toMatchObject({ outcome: 'ok', siblings: ['kept'] });
  await lab.close();
});
