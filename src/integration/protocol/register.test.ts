// Rule 18: whatever a `cp` response shows or acknowledges, later reads must find.
import { describe, expect, it } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { MessageKind } from '#simulator/trace/events/event.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { nextMessage } from '../testing/message-faults';
import { eventsOf, violationsOf } from '../testing/queries';

const REGISTER: SettingsInput = { nodes: 3, consistency: 'cp', antiEntropy: false };

describe('a write whose coordinator missed a delete that `grace-only` has purged (rules 18, 28)', () => {
  it.each([
    ['still remembers the purge', async () => {}],
    [
      'has restarted',
      async (lab: ObservableLab) => {
        await lab.kill('n1');
        await lab.start('n1');
      },
    ],
  ])('outlives the tombstone on a third replica, if the replica that purged it %s', async (_, afterPurge) => {
    const lab = await create({ ...REGISTER, tombstoneReap: 'grace-only', tombstoneGraceMs: 5000 }, { seed: 1 });
    await lab.kill('n3');
    await lab.put('k', 'old', { via: 'n1' });
    await lab.delete('k', { via: 'n1' });
    await lab.kill('n2');
    await lab.runFor(8000);
    expect(eventsOf(lab, 'TombstoneReaped')).toMatchObject([{ node: 'n1' }]);
    await afterPurge(lab);
    await lab.start('n3');
    await lab.runFor(3000);
    expect(await lab.put('k', 'new', { via: 'n3' })).toMatchObject({ outcome: 'ok' });
    await lab.start('n2');
    for (const via of ['n2', 'n1', 'n3']) expect((await lab.get('k', { via })).siblings).toEqual(['new']);
    expect(eventsOf(lab, 'KeyResurrected')).toEqual([]);
    expect(violationsOf(lab)).toEqual([]);
  });
});

/** Drops the next two messages of this kind: one to each other replica. */
async function dropBoth(lab: ObservableLab, type: MessageKind): Promise<void> {
  for (let i = 0; i < 2; i++) await lab.message((await nextMessage(lab, type)).id, 'drop');
}

async function finish<T>(lab: ObservableLab, request: Promise<T>): Promise<T> {
  await lab.runFor(500);
  return request;
}

/** Returns a paused lab in which every node stores "old", and the context of that write. */
async function labWithOldValue(): Promise<{ lab: ObservableLab; context: string }> {
  const lab = await create(REGISTER, { seed: 1 });
  const { context = '' } = await lab.put('k', 'old');
  await lab.whenIdle();
  await lab.pause();
  return { lab, context };
}

describe('a value that only one replica stores (rule 18)', () => {
  async function labWithUnfinishedWrite(): ReturnType<typeof labWithOldValue> {
    const { lab, context } = await labWithOldValue();
    const put = lab.put('k', 'new', { via: 'n1', context });
    await dropBoth(lab, 'ReplicatePut');
    expect(await finish(lab, put)).toMatchObject({ outcome: 'unknown' });
    return { lab, context };
  }

  it('is written back before a conflict shows it', async () => {
    const { lab, context } = await labWithUnfinishedWrite();
    const conflict = await finish(lab, lab.put('k', 'mine', { via: 'n1', context }));
    expect(conflict).toMatchObject({ outcome: 'failed', reasonCode: 'conflict', siblings: ['new'] });
    await lab.kill('n1');
    expect((await finish(lab, lab.get('k', { via: 'n2' }))).siblings).toEqual(['new']);
    expect(violationsOf(lab)).toEqual([]);
  });

  it.each(['put', 'get'])('is not shown by a %s that cannot write it back', async (op) => {
    const { lab, context } = await labWithUnfinishedWrite();
    const request = op === 'get' ? lab.get('k', { via: 'n1' }) : lab.put('k', 'mine', { via: 'n1', context });
    await dropBoth(lab, 'ReplicatePut');
    const response = await finish(lab, request);
    expect(response.outcome).toBe('failed');
    expect(response.reasonCode).not.toBe('conflict');
    expect(response.siblings).toBeUndefined();
  });

  it('is written back if the conflict appears only when the coordinator locks the key', async () => {
    const { lab, context } = await labWithOldValue();
    const puts = ['a', 'b'].map((value) => lab.put('k', value, { via: 'n1', context }));
    await dropBoth(lab, 'ReplicatePut');
    const responses = await finish(lab, Promise.all(puts));
    const shown = responses.find(({ reasonCode }) => reasonCode === 'conflict')?.siblings;
    expect(shown).toHaveLength(1);
    await lab.kill('n1');
    expect((await finish(lab, lab.get('k', { via: 'n2' }))).siblings).toEqual(shown);
  });
});
