// Tests named clients: their programs run concurrently in lab time, and each put supersedes what its own client has
// read (rules 8, 9).
import { describe, expect, it } from 'vitest';
import { realClock } from '#simulator/cluster/wall-clock.ts';
import type { Lab, ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { threePrograms } from '../testing/programs';

const SEED = 5;

async function inLab<T>(work: (lab: ObservableLab) => Promise<T>, config = {}): Promise<T> {
  await using lab = await create(config, { seed: SEED });
  return await work(lab);
}

const writers = (lab: ObservableLab): (string | undefined)[] =>
  lab.events({ kind: 'RequestReceived' }).map((event) => ('client' in event ? event.client : undefined));

describe('concurrent client programs', () => {
  it('produce the same trace for a seed, regardless of wall-clock delays', async () => {
    const run = (think: () => Promise<void>): Promise<[string, unknown]> =>
      inLab(async (lab) => {
        await think();
        await threePrograms(lab);
        await lab.runFor(1000);
        return [await lab.traceHash(), writers(lab)];
      });
    const first = await run(async () => undefined);
    expect(await run(() => new Promise<void>((resolve) => realClock.after(30, resolve)))).toEqual(first);
    expect(new Set(first[1] as string[])).toEqual(new Set(['phone', 'laptop']));
  });

  it('keep running while another call advances the clock', () =>
    inLab(async (lab) => {
      const times: number[] = [];
      const phone = lab.client('phone');
      const program = (async () => {
        for (let i = 0; i < 5; i++) {
          times.push((await phone.put('cart', i)).at);
          await phone.wait(100);
        }
      })();
      await lab.runFor(350);
      expect(lab.now()).toBe(350_000);
      expect(times).toHaveLength(3);
      await program;
      const pauses = times.slice(1).map((at, i) => at - (times[i] ?? 0));
      expect(Math.min(...pauses)).toBeGreaterThan(100_000);
      expect(Math.max(...pauses)).toBeLessThan(150_000);
    }));

  it('resume after W acknowledgements, so with R = W = 1 another client can read a stale value', () =>
    inLab(
      async (lab) => {
        const phone = lab.client('phone');
        const laptop = lab.client('laptop');
        await phone.put('cart', 'old');
        await lab.whenIdle();
        const { replicas } = await phone.put('cart', 'new', { via: 'n1' });
        expect(replicas.filter(({ state }) => state === 'acknowledged')).toHaveLength(1);
        const via = replicas.find(({ state }) => state === 'waiting')?.node ?? '';
        expect((await laptop.get('cart', { via })).siblings).toEqual(['old']);
      },
      { r: 1, w: 1 },
    ));
});

describe('a client’s remembered causal context', () => {
  const values = async (lab: Lab): Promise<readonly unknown[]> => {
    await lab.whenIdle();
    return [...((await lab.get('cart')).siblings ?? [])].sort();
  };

  it('makes its next put supersede what it read, leaving unseen values as siblings', () =>
    inLab(async (lab) => {
      const phone = lab.client('phone');
      const laptop = lab.client('laptop');
      await phone.put('cart', 'pen');
      await laptop.get('cart');
      await lab.client('phone').put('cart', 'pen, ink');
      expect(await values(lab)).toEqual(['pen, ink']);
      await laptop.put('cart', 'pen, paper');
      expect(await values(lab)).toEqual(['pen, ink', 'pen, paper']);
      expect([...(lab.view('versions').get('cart')?.versions.values() ?? [])].map(({ client }) => client)).toEqual([
        'phone',
        'phone',
        'laptop',
      ]);
    }));

  it('is not used for a blind put or when a context is passed explicitly', () =>
    inLab(async (lab) => {
      const phone = lab.client('phone');
      const { context = '' } = await phone.put('cart', 'a');
      await phone.put('cart', 'b', { blind: true });
      expect(await values(lab)).toEqual(['a', 'b']);
      await phone.put('cart', 'c', { context });
      expect(await values(lab)).toEqual(['b', 'c']);
      expect(
        lab
          .commandLog()
          .flatMap(({ command }) =>
            command.kind === 'Request' && command.request.op === 'put' ? [command.request.context] : [],
          ),
      ).toEqual(['known', undefined, { answer: 'r1' }]);
      await phone.get('cart');
      await phone.delete('cart');
      expect(await values(lab)).toEqual([]);
    }));
});

describe('invalid input', () => {
  it.each(['', 'phone ', 'x'.repeat(41), 'a\nb', undefined])('rejects the client name %j', (name) =>
    inLab(async (lab) => {
      expect(() => lab.client(name as string)).toThrow(expect.objectContaining({ code: 'bad-client' }));
    }),
  );
});
