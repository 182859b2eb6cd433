import { expect, it } from 'vitest';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { captureRun, parseRun, serialiseRun } from '#simulator/lab/runs/run-file.ts';
import { createRing } from '#store/protocol/ring/ring.ts';
import { settingsFrom } from '#store/protocol/settings.ts';

const CONFIG = {
  nodes: [
    { id: 'A', tokens: [22, 51] },
    { id: 'B', tokens: [5] },
    { id: 'C', tokens: [45] },
  ],
  n: 2,
  tokenRange: [0, 63],
  keyTokens: { lamp: 41, hit: 22, wrap: 60 },
};

it('places keys by the chosen numbers, also after a join and in a saved run (rule 2)', async () => {
  const lab = await create(CONFIG);
  const replicasOf = async (key: string) => (await lab.put(key, 1)).replicas.map(({ node }) => node).join('');
  expect([await replicasOf('lamp'), await replicasOf('hit'), await replicasOf('wrap')]).toEqual(['CA', 'AC', 'BA']);
  await expect(lab.addNode({ id: 'D', tokens: [45] })).rejects.toThrow('token 45 of D already belongs to C');
  await lab.addNode({ id: 'D', tokens: [41] });
  await lab.whenIdle();
  expect(await replicasOf('lamp')).toBe('DC');
  await lab.replaceNode('D', { id: 'E' });
  await lab.whenIdle();
  expect(await replicasOf('lamp')).toBe('EC');
  await lab.addNode({ id: 'F' });
  await lab.whenIdle();
  expect(lab.view('ring').members.at(-1)).toMatchObject({ id: 'F', tokens: [31] });
  const run = parseRun(serialiseRun(await captureRun(lab)));
  expect(await (await replay(run)).traceHash()).toBe(run.trace);
});

it.each([[[-7, 9]], [[1, 360]], [[0, 2 ** 32 - 1]]])('shows the chosen numbers and hashes keys into %j', (range) => {
  const [low = 0, high = 0] = range;
  const nodes = [low, low + 3, high].map((token, i) => ({ id: `n${i}`, tokens: [token] }));
  const ring = createRing(settingsFrom({ nodes, tokenRange: range }));
  expect(ring.tokens.map(({ token }) => Number(ring.displayed(token)))).toEqual([low, low + 3, high]);
  const hashed = ['constructor', 'a', 'b', 'c'].map((key) => Number(ring.displayed(ring.tokenOf(key))));
  expect(hashed.filter((token) => token >= low && token <= high)).toHaveLength(4);
});

it.each([
  [{ nodes: [...CONFIG.nodes, { id: 'D', tokens: [5] }] }, 'token 5 of D already belongs to B'],
  [{ tokenRange: [0, 50], keyTokens: {} }, 'token 51 of A is outside tokenRange: choose a number from 0 to 50'],
  [{ keyTokens: { lamp: 64 } }, '"lamp" is at 64, outside tokenRange'],
  [{ tokenRange: undefined, keyTokens: undefined }, 'A has tokens, which need a tokenRange'],
  [{ tokenRange: [9, 3] }, 'the lowest token must be less than the highest'],
  [{ nodes: 5, tokenRange: [0, 3], keyTokens: {} }, 'n5 has no token'],
])('rejects %j', (change, message) => {
  expect(() => settingsFrom({ ...CONFIG, ...change })).toThrow(message);
});
