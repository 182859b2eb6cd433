import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { excerptOf, isDropped } from './compaction-excerpt';

const node = nodeId('n1');

/** Writes `keys` in turn until a compaction ends, and returns it with the engine's contents before and after. */
async function compact(keys: number, valueBytes: number) {
  const lab = await create({ nodes: 1, n: 1, r: 1, w: 1, memtableBytes: 8192 });
  const inspect = async () => (await lab.inspect({ kind: 'Engine', node, key: 'd/' })).result;

  for (let i = 0; ; i++) {
    const before = await inspect();
    await lab.client('shop').put(`key ${100 + ((7 * i) % keys)}`, `${i}`.padEnd(valueBytes, '.'));

    const { lastMerge, tables: live = [] } = lab.view('storage').get(node) ?? {};
    if (lastMerge === undefined) continue;

    const written = lab.events().flatMap((event) => (event.kind === 'TableWritten' ? event : []));
    const inputs = written.filter(({ table }) => lastMerge.inputs.some((input) => input.table === table));
    const outputs = live.filter(({ table }) => lastMerge.outputs.includes(table));
    const after = await inspect();
    await lab.close();
    return {
      compaction: { inputs, outputs, at: lastMerge.at },
      before,
      after,
    };
  }
}

it.each([
  ['whole', 9, 700],
  ['in part', 90, 100],
])(
  'of tables that are listed %s, the excerpt keeps exactly the newest entry of each key',
  { tags: 'long' },
  async (_, count, bytes) => {
    const { compaction, before, after } = await compact(count, bytes);
    const { keys } = excerptOf(compaction, before, after, 6);

    expect(keys).toHaveLength(6);
    expect(keys.some(({ entries }) => entries.length > 1)).toBe(true);
    for (const { entries } of keys) expect(entries.map(isDropped)).toEqual(entries.map((_, i) => i > 0));
    expect(excerptOf(compaction, after, after, 6).keys).toEqual([]); // the inputs are gone
  },
);
