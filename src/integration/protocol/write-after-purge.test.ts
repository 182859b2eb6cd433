// Under last-write-wins, a write made after a purge survives, although the delete had a higher timestamp (rule 28).
// @module-tag long
import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { checkRun, failedVerdicts } from '#simulator/checks/check-registry.ts';
import { storedKeysOnDisks } from '#simulator/interop/data/stored-keys.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { parseScript, runScript } from '#simulator/lab/scripts/script.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import * as cutoffs from '#store/protocol/repair/purge-cutoffs.ts';
import { mergeLww } from '#store/protocol/versions/last-write-wins.ts';
import { EMPTY_SET } from '#store/protocol/versions/version-set.ts';
import { holdersOf, membersOf, violationsOf } from '../testing/queries';

afterEach(() => vi.restoreAllMocks());

describe.each([
  ['purge-recreates-tombstone', 'cart:alice', 'new'],
  ['purged-tombstone-returns', 'cart:alice', 'new'],
  ['first-purge-outlives-second', 'k', 'b'],
])('%s', (name, key, value) => {
  async function play() {
    const { script } = parseScript(readFileSync(fixturePath('purges', `${name}.json`), 'utf8'));
    const lab = await create(script.config, { seed: 1 });
    await runScript(lab, script);
    return lab;
  }

  it('keeps the write in reads, checks, the story and exported data', async () => {
    const lab = await play();

    expect((await lab.get(key, { via: 'n1' })).siblings).toEqual([value]);
    expect(checkRun(lab.events()).filter(({ ok }) => !ok)).toEqual([]);
    expect(beatsOf(lab.events()).filter(({ kind }) => kind === 'write-discarded')).toEqual([]);

    const disks = await Promise.all(membersOf(lab).map((node) => lab.exportDisk(node)));
    expect(storedKeysOnDisks(disks, lab.config)).toEqual([{ key, values: [value] }]);
  });

  it('fails the checks if replicas merge the purge record as a tombstone', async () => {
    vi.spyOn(cutoffs, 'mergeSurvivors').mockImplementation((_settings, all, sets) => {
      const tombstones = all.map(({ seen, dot, writtenUs }) => ({
        clock: seen,
        siblings: [{ dot, writtenUs, value: undefined, digest: '' }],
      }));
      return [...sets, ...tombstones].reduce(mergeLww, EMPTY_SET);
    });

    const failed = failedVerdicts(checkRun((await play()).events())).map(({ check }) => check);
    expect(failed).toEqual(expect.arrayContaining(['client-durability', 'highest-timestamp']));
  });
});

describe.each([{ readRepair: false }, { antiEntropy: false }])('a disk from before the delete, with %j', (repair) => {
  it.each([[[]], [['new']]])('drops its value with a higher timestamp and ends with %j', async (values) => {
    const config = { nodes: 3, tokensPerNode: 1, tombstoneGraceMs: 1000, antiEntropyIntervalMs: 500, ...repair };
    const lab = await create({ ...config, conflicts: 'last-write-wins' }, { seed: 1 });
    await lab.setClock('n1', { offsetMs: 600_000 });
    await lab.put('k', 'old', { via: 'n1' });
    const backup = await lab.exportDisk('n1');
    await lab.delete('k', { via: 'n1' });
    await lab.runFor(10_000);
    for (const value of values) await lab.put('k', value, { via: 'n2' });

    await lab.kill('n1');
    await lab.importDisk('n1', backup);
    await lab.start('n1');
    expect((await lab.get('k', { via: 'n1' })).siblings).toEqual(values);

    await lab.runFor(10_000);
    expect((await lab.get('k', { via: 'n1', r: 1 })).siblings).toEqual(values);
    expect(holdersOf(lab, 'k')).toHaveLength(3 * values.length);
    expect(violationsOf(lab)).toEqual([]);
  });
});
