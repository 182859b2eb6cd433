// Plants a bug in the protocol, and checks what a user of the library is told.
import { afterEach, expect, test, vi } from 'vitest';
import { withCluster } from '#app/entrypoints/testing.ts';
import { assert } from '#base/assert.ts';
import * as invariants from '#store/protocol/versions/invariants.ts';

afterEach(() => {
  vi.restoreAllMocks();
});

test('a failed assertion stops its node, keeps its data, and gives the seed and a link', async () => {
  vi.spyOn(invariants, 'assertStorable').mockImplementation((_, { siblings }) =>
    assert(siblings.length < 2, 'one is enough'),
  );
  const warn = vi.spyOn(console, 'warn').mockReturnValue();

  await withCluster(
    { nodes: 1, n: 1, r: 1, w: 1 },
    async (lab) => {
      await lab.put('cart', 'pen');
      expect((await lab.put('cart', 'ink')).outcome).not.toBe('ok');
      expect([...lab.view('nodes').values()]).toMatchObject([{ state: 'crashed' }]);

      await lab.start('n1');
      expect((await lab.get('cart')).siblings).toEqual(['pen']);
    },
    { seed: 41 },
  )();

  const report = /n1 has stopped: .*“one is enough”.*seed 41.*\nReplay this run: \S+#run=/;
  expect(warn).toHaveBeenLastCalledWith(expect.stringMatching(report));
});
