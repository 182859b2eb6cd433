// Tests hint placement, limits and durability (rules 17, 26). Expiry is tested in hint-window.test.ts.
import { describe, expect, it } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { extendedPreferenceList, holdersOf } from '../testing/queries';

/** Returns keys with the same extended preference list as `key 0`. */
const keysWithSameReplicas = (lab: ObservableLab, count: number): readonly string[] => {
  const walk = extendedPreferenceList(lab, 'key 0').join();
  return Array.from({ length: 3000 }, (_, i) => `key ${i}`)
    .filter((key) => extendedPreferenceList(lab, key).join() === walk)
    .slice(0, count);
};

const CONFIG = { antiEntropy: false, hintLimit: 1 };

describe('when a fallback has reached the hint limit (rule 26)', () => {
  it('it rejects a new hint immediately and the next fallback stores it', async () => {
    const lab = await create(CONFIG, { seed: 1 });
    const [, , third, fourth, fifth] = extendedPreferenceList(lab, 'key 0');
    const [one = '', two = '', three = ''] = keysWithSameReplicas(lab, 3);
    await lab.kill(third);
    await lab.runFor(9000);
    expect((await lab.put(one, 'v')).replicas.at(-2)).toMatchObject({ node: fourth, state: 'acknowledged' });
    const put = await lab.put(two, 'v');
    expect(put.outcome).toBe('ok');
    expect(put.replicas.filter(({ role }) => role === 'fallback')).toMatchObject([
      { node: fourth, state: 'refused' },
      { node: fifth, state: 'acknowledged', standsInFor: third },
    ]);
    expect(lab.events({ kind: 'HintRefused' })).toMatchObject([
      { node: fourth, key: two, owner: third, because: 'full', held: 1, limit: 1 },
    ]);
    expect(lab.events({ kind: 'ReplicaRefused' })).toMatchObject([{ replica: fourth, replacement: fifth }]);
    const late = await lab.put(three, 'v');
    expect(late.outcome).toBe('ok');
    expect(late.replicas.filter(({ state }) => state === 'refused')).toHaveLength(2);
    expect(lab.view('hints')).toMatchObject({ refused: 3 });
    // Every accepted hint is kept and delivered.
    expect(lab.view('hints').held.size).toBe(2);
    await lab.start(third);
    await lab.runFor(5000);
    expect(lab.view('hints')).toMatchObject({ delivered: 2, expired: 0 });
    await lab.close();
  });

  it('it still accepts updates to a hint that it already holds', async () => {
    const lab = await create(CONFIG, { seed: 1 });
    await lab.kill(extendedPreferenceList(lab, 'key 0')[2]);
    await lab.runFor(9000);
    for (const value of ['a', 'b']) await lab.put('key 0', value);
    expect(lab.events({ kind: 'HintStored' })).toHaveLength(2);
    expect(lab.events({ kind: 'HintRefused' })).toEqual([]);
    await lab.close();
  });

  it('a write that misses its quorum names that fallback in its failure reason', async () => {
    const lab = await create({ ...CONFIG, nodes: 4, w: 3 }, { seed: 1 });
    const [one = '', two = ''] = keysWithSameReplicas(lab, 2);
    await lab.kill(extendedPreferenceList(lab, one)[2]);
    await lab.runFor(9000);
    expect((await lab.put(one, 'v')).outcome).toBe('ok');
    const put = await lab.put(two, 'v');
    expect(put.outcome).toBe('unknown');
    expect(put.reason).toContain(`${extendedPreferenceList(lab, one)[3]} reached the hint limit`);
    await lab.close();
  });

  it('a write that every possible coordinator rejects stores nothing', async () => {
    const lab = await create({ ...CONFIG, w: 1, r: 1 }, { seed: 1 });
    const [first, second, third, fourth, fifth] = extendedPreferenceList(lab, 'key 0');
    const [one = '', two = ''] = keysWithSameReplicas(lab, 2);
    await lab.partition([[first, second, third]]);
    await lab.runFor(12_000);
    expect((await lab.put(one, 'v', { via: fourth })).outcome).toBe('ok');
    const put = await lab.put(two, 'v', { via: fourth });
    expect(put.outcome).toBe('failed');
    expect(put.reason).toContain(`${fifth} would have to keep a hint for`);
    expect(lab.events({ kind: 'VersionMinted' })).toHaveLength(1);
    await lab.close();
  });
});

describe('a stored hint (rule 26)', () => {
  it('is kept if it gains a write while its acknowledgement is on the way', async () => {
    const lab = await create({ nodes: 4, w: 3, antiEntropy: false }, { seed: 1 });
    const [via, second, owner, fallback] = extendedPreferenceList(lab, 'cart');
    const phone = lab.client('phone');
    await lab.cut(via, owner);
    await lab.setLink(owner, fallback, { latency: 3000 }, { oneWay: true });
    await phone.put('cart', 'pen', { via });
    await lab.runFor(1100);
    expect(holdersOf(lab, 'cart')).toContain(owner);

    // Only the hint can bring the second write to its owner, and not before the first one's acknowledgement arrives.
    await lab.cut(fallback, owner, { oneWay: true });
    expect((await phone.put('cart', 'ink', { via })).outcome).toBe('ok');
    expect(lab.events({ kind: 'HintDeleted' })).toEqual([]);
    await lab.runFor(4000);

    await lab.heal();
    await lab.runFor(6000);
    for (const node of [via, second, fallback]) await lab.kill(node);
    expect(await lab.get('cart', { via: owner, r: 1 })).toMatchObject({ siblings: ['ink'] });
    await lab.close();
  });

  it('survives a crash of the fallback that holds it', async () => {
    const lab = await create({}, { seed: 27 });
    const [, , third] = extendedPreferenceList(lab, 'k');
    await lab.kill(third);
    const put = await lab.put('k', 'v');
    const holder = put.replicas.find(({ role }) => role === 'fallback')?.node ?? '';
    await lab.kill(holder);
    await lab.start(holder);
    await lab.start(third);
    await lab.runFor(10_000);
    expect(lab.events({ kind: 'HintDeleted', node: holder })).toHaveLength(1);
    expect([...(lab.view('versions').get('k')?.holders.keys() ?? [])]).toContain(third);
    await lab.close();
  });
});

describe('without hinted handoff (rules 17, 26)', () => {
  it('no fallback is contacted', async () => {
    const lab = await create({ hintedHandoff: false }, { seed: 28 });
    const [, , third] = extendedPreferenceList(lab, 'k');
    await lab.kill(third);
    const put = await lab.put('k', 'v');
    expect(put.outcome).toBe('ok');
    expect(put.replicas.map(({ role }) => role)).toEqual(['primary', 'primary', 'primary']);
    expect(lab.events({ kind: 'HintStored' })).toEqual([]);
    await lab.close();
  });

  it('a forwarded write is never handed to a fallback', async () => {
    const lab = await create({ hintedHandoff: false }, { seed: 17 });
    for (const node of preferenceListOf(lab.config, 'cart:alice')) await lab.cut('n5', node);
    const put = await lab.put('cart:alice', 'v', { via: 'n5' });
    expect(put.outcome).toBe('unknown');
    expect(lab.events({ kind: 'HintStored' })).toEqual([]);
    await lab.close();
  });
});
