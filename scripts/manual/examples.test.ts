// Checks that the examples run and behave as their README describes.
// @module-tag long
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import type { OperationResult } from '#simulator/lab/api/lab-api.ts';
import { checkLab } from '#simulator/lab/guarantees/check-report.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { runScript, validateScript } from '#simulator/lab/scripts/script.ts';

const FOLDER = join(import.meta.dirname, '../../examples');

afterEach(() => {
  vi.restoreAllMocks();
});

/** Runs an example script, checks its guarantees, and returns the results of its gets, puts and deletes. */
async function resultsOf(name: string): Promise<readonly OperationResult[]> {
  const script = validateScript(JSON.parse(readFileSync(join(FOLDER, `${name}.json`), 'utf8')));
  const lab = await create(script.config, { seed: script.seed ?? 1 });
  const outcomes = await runScript(lab, script);
  await lab.whenIdle();
  expect(checkLab(lab).passed).toBe(true);
  await lab.close();
  return outcomes.flatMap(({ result }) => result ?? []);
}

const outcomeAndSiblings = ({ outcome, siblings }: OperationResult): unknown => [outcome, siblings];

const EXPECTATIONS: Readonly<Record<string, (results: readonly OperationResult[]) => void>> = {
  siblings: (results) => {
    expect(results.slice(3).map(outcomeAndSiblings)).toEqual([
      ['ok', ['left', 'right']],
      ['ok', ['one again']],
      ['ok', ['one again']],
    ]);
  },
  'hinted-handoff': ([, put, get]) => {
    expect(put?.replicas).toContainEqual({ node: 'n2', role: 'fallback', standsInFor: 'n3', state: 'acknowledged' });
    expect([get?.coordinator, get?.siblings]).toEqual(['n3', [['pen', 'ink']]]);
  },
  'last-write-wins': (results) => {
    expect(results.map(outcomeAndSiblings)).toEqual(results.map(() => ['ok', ['earlier']]));
  },
  'minority-partition': ([, alone, majority, get]) => {
    expect([alone?.outcome, alone?.reason]).toEqual(['failed', 'unavailable: needs 2 of n1 n3 n4, reached 1 (n1)']);
    expect([majority, get].map((result) => result?.siblings)).toEqual([['with the majority'], ['with the majority']]);
  },
  load: (results) => expect(results).toEqual([]), // generated load has no step results; the guarantee checks cover it
  'crash-and-partition': (results) => expect(results).toEqual([]), // comparison/compare.test.ts checks its figures
  'adding-and-removing-nodes': (results) => {
    expect(results.slice(3).map(({ siblings }) => siblings)).toEqual([[30], ['Alice'], [{ user: 9, open: true }]]);
    expect(results.slice(3).some(({ replicas }) => replicas.some(({ node }) => node === 'big'))).toBe(true);
  },
};

it.each(Object.entries(EXPECTATIONS))(
  'the %s example gives the results that its README describes',
  async (name, shows) => {
    shows(await resultsOf(name));
  },
);

it('every example script has expected results in this file', () => {
  const scripts = readdirSync(FOLDER).filter((name) => name.endsWith('.json'));
  expect(scripts.sort()).toEqual(
    Object.keys(EXPECTATIONS)
      .map((name) => `${name}.json`)
      .sort(),
  );
});

/** Returns the lines that an example program prints. */
async function linesOf(load: () => Promise<unknown>): Promise<readonly string[]> {
  const log = vi.spyOn(console, 'log').mockImplementation(() => {});
  await load();
  return log.mock.calls.map(([line]) => String(line));
}

it('the disk-loss example restores lost keys', async () => {
  vi.spyOn(process, 'argv', 'get').mockReturnValue(['node', 'disk-loss.ts', '40']);
  const lines = await linesOf(() => import('../../examples/disk-loss'));
  expect(lines).toEqual([
    expect.stringMatching(/^3 nodes: 40 of 40 keys are back after \d\.\d s of lab time$/u),
    expect.stringMatching(/^5 nodes: \d+ of 40 keys are back after \d\.\d s of lab time$/u),
  ]);
});

it('the replica-failures example shows how many failures each mode survives', async () => {
  const lines = await linesOf(() => import('../../examples/replica-failures'));
  const countAvailable = (consistency: string): number =>
    lines.filter((line) => line.startsWith(consistency) && /get ok .*put ok$/u.test(line)).length;
  expect([lines.length, countAvailable('ap'), countAvailable('cp'), countAvailable('ca')]).toEqual([12, 4, 2, 1]);
});

it('the jepsen-riak example loses writes only in the documented setups', async () => {
  vi.spyOn(process, 'argv', 'get').mockReturnValue(['node', 'jepsen-riak.ts', '30']);
  const lines = await linesOf(() => import('../../examples/jepsen-riak'));
  const [unlocked, locked, partitioned, strictLocked, strictUnlocked, union] = lines.map((line) => {
    const [, acknowledged, lost] = /Ringside: +(\d+) acknowledged, \d+ present, (\d+) lost/u.exec(line) ?? [];
    return { acknowledged: Number(acknowledged), lossRate: Number(lost) / Number(acknowledged) };
  });
  expect(unlocked?.acknowledged).toBe(30);
  expect(unlocked?.lossRate).toBeGreaterThan(0.5);
  expect(locked).toEqual({ acknowledged: 30, lossRate: 0 });
  expect(partitioned?.lossRate).toBeGreaterThan(0);
  // Unlike in Riak in 2013, the minority side cannot read, so it never writes a stale set (docs/comparison.md).
  expect(strictLocked?.acknowledged).toBeLessThan(30);
  expect(strictLocked?.lossRate).toBe(0);
  expect(strictUnlocked?.lossRate).toBeGreaterThan(0);
  expect(union).toEqual({ acknowledged: 30, lossRate: 0 });
});
