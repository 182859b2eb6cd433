// A `cp` node that has lost data could make a read quorum miss an acknowledged write. It therefore serves no reads and
// creates no versions until it is rebuilt from the other home replicas (rules 18, 31, 37).
import { describe, expect, it } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { violationsOf } from '../testing/queries';

const CONFIG: SettingsInput = { consistency: 'cp', readRepair: false, antiEntropy: false };

const kindsIn = (lab: ObservableLab, ...kinds: string[]): string[] =>
  lab.events().flatMap(({ kind, node }) => (kinds.includes(kind) ? [`${node} ${kind}`] : []));

/** Writes `k` to its first two home replicas, then wipes the second while the first is unavailable. */
async function lostOfTwo(more: SettingsInput = {}) {
  const lab = await create({ ...CONFIG, ...more }, { seed: 18 });
  const [first = '', second = '', third = ''] = preferenceListOf(lab.config, 'k');
  await lab.kill(third);
  expect(await lab.put('k', 'kept', { via: first })).toMatchObject({ outcome: 'ok' });
  await lab.kill(first);
  await lab.wipe(second);
  await lab.start(third);
  return { lab, first, second, third };
}

describe('a wiped replica in a cp cluster (rule 18)', () => {
  it('serves no reads, so a write acknowledged by a bare majority is never reported missing', async () => {
    const { lab, first, second, third } = await lostOfTwo();
    await lab.runFor(20_000);
    for (const via of [second, third]) {
      expect(await lab.get('k', { via })).toMatchObject({
        outcome: 'failed',
        reason: expect.stringContaining('lost data'),
        reasonCode: 'quorum-not-met',
      });
    }
    expect(await lab.put('k', 'blind', { via: second })).toMatchObject({ outcome: 'failed' });
    await lab.start(first);
    await lab.runFor(20_000);
    expect(kindsIn(lab, 'CopiesForgotten', 'CopiesRebuilt')).toEqual([
      `${second} CopiesForgotten`,
      `${second} CopiesRebuilt`,
    ]);
    await lab.kill(first);
    expect(await lab.get('k', { via: second })).toMatchObject({ outcome: 'ok', siblings: ['kept'] });
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });

  it('resumes rebuilding after a restart, and serves no reads until it has finished', async () => {
    const { lab, first, second } = await lostOfTwo();
    await lab.kill(second);
    await lab.start(second);
    expect(await lab.get('k', { via: second })).toMatchObject({ outcome: 'failed' });
    await lab.start(first);
    await lab.runFor(20_000);
    expect(kindsIn(lab, 'CopiesRebuilt')).toEqual([`${second} CopiesRebuilt`]);
    await lab.kill(first);
    expect(await lab.get('k', { via: second })).toMatchObject({ outcome: 'ok', siblings: ['kept'] });
    await lab.close();
  });

  it('finishes rebuilding, with no data, if all other replicas were wiped too', async () => {
    const lab = await create({ ...CONFIG, nodes: 3 }, { seed: 19 });
    await lab.put('k', 'gone');
    for (const node of ['n1', 'n2', 'n3']) await lab.wipe(node);
    await lab.runFor(20_000);
    expect(kindsIn(lab, 'CopiesRebuilt').sort()).toEqual(['n1 CopiesRebuilt', 'n2 CopiesRebuilt', 'n3 CopiesRebuilt']);
    expect(await lab.get('k')).toMatchObject({ outcome: 'ok', siblings: [] });
    expect(await lab.put('k', 'new')).toMatchObject({ outcome: 'ok' });
    await lab.close();
  });

  it('acknowledges replica writes but lets another home replica coordinate a client’s put', async () => {
    const lab = await create({ ...CONFIG, n: 3, nodes: 3 }, { seed: 20 });
    await lab.wipe('n1');
    const put = await lab.put('k', 'value', { via: 'n1' });
    expect(put).toMatchObject({ outcome: 'ok' });
    expect(put.coordinator).not.toBe('n1');
    expect(put.replicas.filter(({ state }) => state === 'acknowledged').map(({ node }) => node)).toContain('n1');
    await lab.close();
  });

  it('waits one request timeout before rebuilding, so that requests from before the wipe have ended', async () => {
    const lab = await create({ ...CONFIG, nodes: 3, requestTimeoutMs: 5000 }, { seed: 21 });
    await lab.wipe('n1');
    const wipedAt = lab.now();
    await lab.runFor(20_000);
    const [asked] = lab.events().filter((event) => event.kind === 'MessageSent' && event.type === 'StreamCopies');
    expect((asked?.at ?? 0) - wipedAt).toBeGreaterThan(5_000_000);
    await lab.close();
  });
});

it('a wiped replica in an ap cluster keeps serving reads, unlike one in a cp cluster (rule 18)', async () => {
  const { lab, second } = await lostOfTwo({ consistency: 'ap', hintedHandoff: false });
  expect(await lab.get('k', { via: second })).toMatchObject({ outcome: 'ok', siblings: [] });
  expect(kindsIn(lab, 'CopiesForgotten')).toEqual([]);
  await lab.close();
});
