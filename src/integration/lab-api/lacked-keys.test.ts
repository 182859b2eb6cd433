// @module-tag long
import { expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { countLackedKeys } from '#simulator/trace/facts/datacenters.ts';

const DCS = ['us', 'eu'];
const nodes = DCS.flatMap((dc) => [1, 2].map((i) => ({ id: `${dc}${i}`, dc })));

async function twoRegions() {
  const lab = await create({ nodes, replicasPerDc: { us: 2, eu: 2 }, r: 1, w: 1 }, { seed: 1 });
  const lackedAfter = async (ms: number) => {
    await lab.runFor(ms);
    return Object.fromEntries(countLackedKeys(lab.trace.latest(), DCS));
  };
  return { lab, lackedAfter };
}

it('counts the keys whose acknowledged writes a region lacks, until they arrive', async () => {
  const { lab, lackedAfter } = await twoRegions();
  await lab.partition([['eu1', 'eu2']]);
  for (const key of ['a', 'd']) await lab.client('phone').put(key, 2, { via: 'us1' });
  await lab.put('b', 3, { via: 'eu1' });
  expect(await lackedAfter(1000)).toEqual({ us: 1, eu: 2 });

  await lab.heal();
  expect(await lackedAfter(60_000)).toEqual({ us: 0, eu: 0 });
  await lab.close();
});

it('does not count a write that is on its way, but one that a single replica has missed', async () => {
  const { lab, lackedAfter } = await twoRegions();
  for (const key of ['a', 'b']) await lab.put(key, 1, { via: 'us1' });
  for (let ms = 0; ms < 150; ms++) expect(await lackedAfter(1)).toEqual({ us: 0, eu: 0 });

  await lab.kill('eu2');
  await lab.put('a', 2, { via: 'us1' });
  expect(await lackedAfter(1000)).toEqual({ us: 0, eu: 1 });
  await lab.close();
});
