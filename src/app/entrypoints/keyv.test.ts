// Tests the Keyv adapter on five nodes, one of which is down.
import Keyv from 'keyv';
import Keyv5 from 'keyv5';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { realClock } from '#simulator/cluster/wall-clock.ts';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { RingsideStore } from './keyv';

let lab: Lab;
beforeEach(async () => {
  lab = await create({ nodes: 5 }, { seed: 3 });
  await lab.kill('n3');
});
afterEach(async () => {
  vi.useRealTimers();
  await lab.close();
});

describe.each([5, 6])('Keyv %i', (version) => {
  const Version = version === 5 ? (Keyv5 as unknown as typeof Keyv) : Keyv;
  const keyv = (options = {}, client = 'app') =>
    new Version({ store: new RingsideStore(lab, { client }), throwOnErrors: true, ...options });

  it('round-trips values of every type', async () => {
    const cart = keyv();
    const values = ['"', 0, false, null, { items: ['pen'] }, [1, 'two'], ''];
    for (const [i, value] of values.entries()) expect(await cart.set(`k${i}`, value)).toBe(true);
    expect(await cart.getMany(values.map((_, i) => `k${i}`))).toEqual(values);
    expect(await cart.get('never')).toBeUndefined();
    expect([await cart.has('k0'), await cart.has('never')]).toEqual([true, false]);
    expect([await cart.delete('k0'), await cart.delete('k0'), await cart.get('k0')]).toEqual([true, false, undefined]);
  });

  it('isolates namespaces, including for clear and iteration', async () => {
    const alice = keyv({ namespace: 'alice' });
    const bob = keyv({ namespace: 'bob' });
    await alice.set('cart', 'pen');
    await bob.set('cart', 'ink');
    await alice.clear();
    expect([await alice.get('cart'), await bob.get('cart')]).toEqual([undefined, 'ink']);
    const found: unknown[] = [];
    for await (const entry of bob.iterator()) found.push(entry);
    expect(found).toEqual([['cart', 'ink']]);
  });

  it.each([{}, version === 5 ? { serialize: undefined, deserialize: undefined } : { serialization: false }])(
    'expires a value after its TTL (%j)',
    async (options) => {
      vi.useFakeTimers({ toFake: ['Date'] });
      const cart = keyv(options);
      await cart.set('cart', 'pen', 1000);
      await cart.setMany([
        { key: 'short', value: 1, ttl: 1000 },
        { key: 'long', value: 2, ttl: 1.5e12 },
      ]);
      expect(await cart.getMany(['cart', 'short', 'long'])).toEqual(['pen', 1, 2]);
      vi.setSystemTime(realClock.epochMs() + 1001);
      expect(await cart.hasMany(['cart', 'short', 'long'])).toEqual([false, false, true]);
      expect([await cart.get('cart'), await new RingsideStore(lab).has('cart')]).toEqual([undefined, false]);
    },
  );

  it('returns the latest of sequential writes by different clients', async () => {
    await lab.start('n3');
    const a = keyv({}, 'a');
    const b = keyv({}, 'b');
    for (const key of ['x', 'y', 'z']) {
      await a.set(key, 'old');
      await b.set(key, 'new');
      expect([await b.get(key), await a.get(key)]).toEqual(['new', 'new']);
      await a.delete(key);
      await b.set(key, 'again');
      expect(await a.get(key)).toBe('again');
    }
  });

  it('applies overlapping writes to one key in call order', async () => {
    const cart = keyv();
    await cart.setMany([1, 2, 3].map((value) => ({ key: 'k', value })));
    expect(await cart.get('k')).toBe(3);
    expect(await cart.deleteMany(['k', 'k'])).toEqual(version === 5 ? false : [true, false]);
  });

  it('does not mix up namespaces when one name is a prefix of the other', async () => {
    const cart = keyv({ namespace: 'cart' });
    const others = ['cart:old', 'cart%3Aold'].map((namespace) => keyv({ namespace }));
    for (const [i, other] of others.entries()) await other.set('k', i);
    await cart.set('old:k', 'pen');
    await cart.clear();
    expect(await cart.get('old:k')).toBeUndefined();
    for (const [i, other] of others.entries()) expect(await other.get('k')).toBe(i);
  });

  it.each(['delete', 'clear'] as const)('removes an expired value from the cluster on %s', async (method) => {
    vi.useFakeTimers({ toFake: ['Date'] });
    const cart = keyv();
    await cart.set('k', 'pen', 1000);
    vi.setSystemTime(realClock.epochMs() + 1001);
    const [name = ''] = lab.view('versions').keys();
    expect((await lab.get(name)).siblings).toHaveLength(1);
    await cart[method]('k');
    expect((await lab.get(name)).siblings).toEqual([]);
  });
});

it('setMany stays below a node’s limit of 1,000 concurrent requests', async () => {
  let open = 0;
  let most = 0;
  const put = async () => {
    most = Math.max(most, ++open);
    await Promise.resolve();
    open--;
    return { outcome: 'ok' };
  };
  const store = new RingsideStore({ client: () => ({ put, get: put }) } as never);
  const entries = Array.from({ length: 2500 }, (_, i) => ({ key: `k${i}`, value: 'v' }));
  expect(await store.setMany(entries)).toEqual(entries.map(() => true));
  expect(most).toBeLessThan(1000);
});

describe('during an outage', () => {
  const REASON = /^unavailable: needs 2 of /;
  interface AnyKeyv {
    get(key: string): Promise<unknown>;
    set(key: string, value: string): Promise<unknown>;
    delete(key: string): Promise<unknown>;
  }
  const calls = (keyv: AnyKeyv) => [keyv.get('cart'), keyv.set('cart', 'pen'), keyv.delete('cart')];
  let store: RingsideStore;
  beforeEach(async () => {
    await lab.close();
    lab = await create({ nodes: 5, consistency: 'cp' }, { seed: 3 });
    await lab.partition([['n1']]);
    await lab.runFor(8000);
    store = new RingsideStore(lab, { via: 'n1' });
  });

  it.each([
    ['Keyv 5 with throwOnErrors', () => new Keyv5({ store, throwOnErrors: true })],
    ['Keyv 6', () => new Keyv({ store })],
  ])('%s rejects with the reason', async (_, keyv) => {
    await Promise.all(calls(keyv()).map((call) => expect(call).rejects.toThrow(REASON)));
  });

  it('Keyv 5 hides the error by default', async () => {
    expect(await Promise.all(calls(new Keyv5({ store })))).toEqual([undefined, false, false]);
  });

  it('Keyv 6 passes the error to a listener', async () => {
    const keyv = new Keyv({ store });
    const listener = vi.fn();
    keyv.on('error', listener);
    expect(await Promise.all(calls(keyv))).toEqual([undefined, false, false]);
    expect(listener).toHaveBeenCalledWith(expect.objectContaining({ message: expect.stringMatching(REASON) }));
  });
});

it.each([
  ['n1', 'n4'],
  ['n4', 'n1'],
])('an expired sibling from %s does not hide an unexpired one from %s', async (expiring, lasting) => {
  const storeAt = (via: string) => new RingsideStore(lab, { client: via, via });
  await lab.partition([['n1', 'n2']]);
  await storeAt(expiring).set('cart', 'pen', realClock.epochMs() - 1);
  await storeAt(lasting).set('cart', 'ink');
  await lab.heal();
  await lab.runFor(30_000);

  expect((await lab.get('cart')).siblings).toHaveLength(2);
  expect(await storeAt('n2').get('cart')).toBe('ink');
});

describe('on one node with many keys', { tags: 'long' }, () => {
  async function storeAfter(otherKeys: number): Promise<RingsideStore> {
    await lab.close();
    lab = await create({ nodes: 1, n: 1, r: 1, w: 1 });
    const store = new RingsideStore(lab);
    store.namespace = 'cart';
    await store.set('7', 'pen');
    for (let i = 0; i < otherKeys; i += 500)
      await Promise.all(Array.from({ length: 500 }, (_, j) => lab.put(`other:${i + j}`, 'x')));
    return store;
  }

  it('iterator and clear find a key that the trace has forgotten', async () => {
    const store = await storeAfter(10_000);
    expect(lab.view('versions').has('cart:7')).toBe(false);

    expect((await store.iterator().next()).value).toEqual(['7', 'pen']);
    await store.clear();
    expect([await store.get('7'), (await lab.get('other:0')).siblings]).toEqual([undefined, ['x']]);
  });

  it('clear fails if an imported disk may have keys that are not known', async () => {
    const store = await storeAfter(2000);
    await lab.kill('n1');
    await lab.importDisk('n1', await lab.exportDisk('n1'));
    await lab.start('n1');

    await expect(store.clear()).rejects.toMatchObject({ code: 'incomplete-trace' });
  });
});
