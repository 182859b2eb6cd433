// Tests that a disk exported by a release (commit ca1b459, record format 2) opens with all its data.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { create } from '#simulator/lab/node-lab.ts';

const DISK = fixturePath('released/ca1b459-n1.zip');

describe('a disk exported by the first release', () => {
  it('can be imported with all its values intact', async () => {
    const lab = await create({ nodes: 1, n: 1, r: 1, w: 1 });
    await lab.kill('n1');
    await lab.importDisk('n1', new Uint8Array(readFileSync(DISK)));
    await lab.start('n1');
    const found: number[] = [];
    for (let i = 0; i < 300; i++) {
      const { siblings = [] } = await lab.get(`key:${i}`);
      if (siblings.length === 0) continue;
      found.push(i);
      expect(siblings).toEqual([{ n: i, text: `värde ${i}` }]);
    }
    // The disk holds only the 182 keys that its node owned. It lacks key:7, which was deleted, and key:3, whose last
    // write was meant for another node.
    expect(found).toHaveLength(182);
    const valuesOf = async (key: string) => (await lab.get(key)).siblings;
    expect(await valuesOf('user:1234:age')).toEqual([30]);
    expect(await valuesOf('空 key <b>')).toEqual(['<img src=x>']);
    expect(await valuesOf('empty')).toEqual(['']);
    expect(await valuesOf('cart')).toEqual(['left', 'right']);

    const { context, siblings } = await lab.put('empty', 'new');
    expect(siblings).toEqual(['new', '']);
    await lab.put('empty', 'resolved', context === undefined ? {} : { context });
    expect(await valuesOf('empty')).toEqual(['resolved']);
    await lab.close();
  });
});
