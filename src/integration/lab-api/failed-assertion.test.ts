// Plants a bug in the protocol, and checks what a user of the command line or the library is told.
import { afterEach, expect, test, vi } from 'vitest';
import { assert } from '../../base/assert';
import { run } from '../../cli/lab';
import { withCluster } from '../../entrypoints/testing';
import * as invariants from '../../protocol/versions/invariants';

afterEach(() => {
  vi.restoreAllMocks();
  process.exitCode = undefined;
});

test('a failed assertion stops its node, keeps its data, and gives the seed and a link that replays it', async () => {
  vi.spyOn(invariants, 'assertStorable').mockImplementation((_, { siblings }) =>
    assert(siblings.length < 2, 'one is enough'),
  );
  const [warn, error] = (['warn', 'error', 'log'] as const).map((way) => vi.spyOn(console, way).mockReturnValue());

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

  const report = /n1 has stopped: .*“one is enough”.*seed 41.*\nReplay this run: (\S+)$/;
  expect(warn).toHaveBeenLastCalledWith(expect.stringMatching(report));

  const [, link = ''] = report.exec(warn?.mock.lastCall?.[0]) ?? [];
  await run([link], { as: 'lab', usage: '' });
  expect(error?.mock.calls).toEqual([[expect.stringMatching(report)]]);
  expect(process.exitCode).toBe(1);
});
