// An expired hint is dropped only when W home replicas have its data (rule 26). A tombstone is not purged while a hint
// for its key may still exist (rule 28).
// @module-tag long
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { checkLab } from '#simulator/lab/guarantees/check-report.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { runScript, validateScript } from '#simulator/lab/scripts/script.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { extendedPreferenceList, holdersOf, violationsOf } from '../testing/queries';

const WINDOW: SettingsInput = { hintWindowMs: 20_000, antiEntropy: false };

/** Partitions the key's two fallbacks away from its home replicas, and makes a put that only they acknowledge. */
async function writeToFallbacks(config: SettingsInput) {
  const lab = await create(config, { seed: 1 });
  const [first, second, third, fourth, fifth] = extendedPreferenceList(lab, 'k');
  await lab.partition([[fourth, fifth]]);
  const put = await lab.put('k', 'v', { via: fourth });
  expect(put.outcome).toBe('ok');
  expect(put.replicas.flatMap(({ node, state }) => (state === 'acknowledged' ? [node] : [])).sort()).toEqual(
    [fourth, fifth].sort(),
  );
  return { lab, primaries: [first, second, third], fallbackActors: [fourth, fifth] as const };
}

describe('a write that is stored only on fallbacks (rule 26)', () => {
  it('outlives the hint window, stays readable and is delivered when the partition heals', async () => {
    const { lab, primaries, fallbackActors } = await writeToFallbacks(WINDOW);
    await lab.runFor(60_000);
    expect(lab.events({ kind: 'HintExpired' })).toEqual([]);
    expect(lab.events({ kind: 'HintKept' }).map(({ node }) => node)).toEqual([...fallbackActors].sort());
    expect(lab.events({ kind: 'HintKept' })[0]).toMatchObject({ key: 'k', primaries: [], needed: 2, held: 1 });
    expect([...lab.view('hints').held.values()].map(({ kept }) => kept)).toEqual(
      Array(2).fill({ primaries: [], needed: 2 }),
    );
    expect((await lab.get('k', { via: fallbackActors[0] })).siblings).toEqual(['v']);
    await lab.heal();
    await lab.runFor(20_000);
    expect(lab.view('hints')).toMatchObject({ delivered: 2, expired: 0 });
    expect(lab.view('hints').held.size).toBe(0);
    expect((await lab.get('k', { via: primaries[0] ?? '' })).siblings).toEqual(['v']);
    await lab.close();
  });

  it('also outlives the default hint window of three hours', { tags: 'nightly' }, async () => {
    const slow = { gossipIntervalMs: 60_000, suspectAfterMs: 200_000 };
    const { lab, primaries } = await writeToFallbacks({ ...slow, antiEntropy: false });
    await lab.runFor(4 * 3_600_000);
    await lab.heal();
    await lab.runFor(3_600_000);
    expect((await lab.get('k', { via: primaries[0] ?? '' })).siblings).toEqual(['v']);
    await lab.close();
  });

  it('survives a restart of the fallbacks', async () => {
    const { lab, primaries, fallbackActors } = await writeToFallbacks(WINDOW);
    await lab.runFor(30_000);
    for (const node of fallbackActors) await lab.kill(node);
    for (const node of fallbackActors) await lab.start(node);
    await lab.runFor(30_000);
    await lab.heal();
    await lab.runFor(20_000);
    expect((await lab.get('k', { via: primaries[0] ?? '' })).siblings).toEqual(['v']);
    await lab.close();
  });

  it('is kept alongside later blind puts on the same side of the partition', async () => {
    const { lab, fallbackActors } = await writeToFallbacks(WINDOW);
    for (const value of ['w', 'x', 'y']) {
      await lab.runFor(15_000);
      expect((await lab.put('k', value, { via: fallbackActors[0] })).outcome).toBe('ok');
    }
    await lab.heal();
    await lab.runFor(20_000);
    for (const _ of ['repairs', 'finds no more to repair']) {
      expect([...((await lab.get('k')).siblings ?? [])].sort()).toEqual(['v', 'w', 'x', 'y']);
      await lab.whenIdle();
    }
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });

  const CASE = fixturePath('protocol/hint-expired.json');
  it('is readable after the partition heals in the recorded script hint-expired.json', async () => {
    const script = validateScript(JSON.parse(readFileSync(CASE, 'utf8')));
    const lab = await create(script.config, { seed: script.seed ?? 1 });
    const outcomes = await runScript(lab, script);
    expect(outcomes.at(-1)?.result?.siblings).toEqual(['order 4711']);
    await lab.whenIdle();
    expect(checkLab(lab).passed).toBe(true);
    await lab.close();
  });
});

describe('a hint older than the hint window (rule 26)', () => {
  it('is dropped when its owner is unavailable and W home replicas have its data', async () => {
    const lab = await create(WINDOW, { seed: 1 });
    const [first, second, third, fourth] = extendedPreferenceList(lab, 'k');
    await lab.kill(third);
    await lab.put('k', 'v', { via: first });
    await lab.runFor(19_000);
    expect(lab.events({ kind: 'HintExpired' })).toEqual([]);
    await lab.runFor(3000);
    const [expired, ...more] = lab.events({ kind: 'HintExpired' });
    expect(expired).toMatchObject({ node: fourth, owner: third, held: 0 });
    expect(expired?.kind === 'HintExpired' && [...expired.heldBy].sort()).toEqual([first, second].sort());
    expect(more).toEqual([]);
    expect(lab.events({ kind: 'HintKept' })).toEqual([]);
    await lab.close();
  });

  it('repairs a stale home replica before it is dropped', async () => {
    const lab = await create(WINDOW, { seed: 1 });
    const [first, second, third, fourth] = extendedPreferenceList(lab, 'k');
    await lab.kill(second);
    await lab.kill(third);
    expect((await lab.put('k', 'v', { via: first })).outcome).toBe('ok');
    expect(holdersOf(lab, 'k')).toEqual([first]);
    await lab.runFor(30_000);
    expect(lab.events({ kind: 'HintExpired' })).toEqual([]);
    expect(lab.events({ kind: 'HintKept', node: fourth })).toMatchObject([{ primaries: [first], needed: 2 }]);
    await lab.start(second);
    await lab.runFor(10_000);
    expect(holdersOf(lab, 'k').sort()).toEqual([first, second].sort());
    expect(lab.view('hints').held.size).toBe(0);
    await lab.close();
  });

  it('is dropped only when the oldest version that it still holds has exceeded the window', async () => {
    const lab = await create(WINDOW, { seed: 1 });
    await lab.kill(extendedPreferenceList(lab, 'k')[2]);
    await lab.runFor(9000);
    const { context = '' } = await lab.put('k', 'a');
    await lab.runFor(15_000);
    await lab.put('k', 'b', { context }); // supersedes “a”
    await lab.runFor(15_000);
    expect(lab.events({ kind: 'HintExpired' })).toEqual([]);
    await lab.put('k', 'c'); // blind write, so “b” remains as a sibling
    await lab.runFor(7000);
    expect(lab.events({ kind: 'HintExpired' })).toHaveLength(1);
    await lab.close();
  });

  it('is delivered to the key’s current owners when its intended owner has left the ring', async () => {
    const { lab, primaries, fallbackActors } = await writeToFallbacks({ ...WINDOW, nodes: 5 });
    await lab.runFor(30_000);
    const [first = '', second = '', third = ''] = primaries;
    for (const node of primaries) await lab.kill(node);
    await lab.heal();
    await lab.start(first);
    await lab.start(second);
    await lab.kill(fallbackActors[1]);
    await lab.runFor(5000);
    await lab.start(fallbackActors[1]);
    await lab.removeNode(third);
    await lab.runFor(60_000);
    expect(lab.view('hints').held.size).toBe(0);
    expect(holdersOf(lab, 'k')).toHaveLength(3);
    expect((await lab.get('k')).siblings).toEqual(['v']);
    await lab.close();
  });
});

describe('a tombstone (rules 26, 28)', () => {
  const GRACE: SettingsInput = { hintWindowMs: 3000, tombstoneGraceMs: 3000, antiEntropyIntervalMs: 1000 };

  /** Leaves a hint of the key's value on a fallback, kills that fallback, and deletes the key on all other nodes. */
  async function hintForDeletedKey() {
    const lab = await create(GRACE, { seed: 1 });
    const [first, second, third, fourth, fifth] = extendedPreferenceList(lab, 'k');
    await lab.partition([[fourth, fifth]]);
    await lab.put('k', 'value', { via: fourth });
    await lab.kill(fifth);
    await lab.heal();
    await lab.runFor(10_000);
    const read = await lab.get('k', { via: first });
    expect(read.siblings).toEqual(['value']);
    expect((await lab.delete('k', { context: read.context ?? '', via: first })).outcome).toBe('ok');
    await lab.runFor(60_000);
    expect(lab.events({ kind: 'TombstoneReaped' })).toEqual([]);
    return { lab, primaries: [first, second, third], fifth };
  }

  it('is kept while a node that may hold a hint is down, so the hint cannot resurrect the value', async () => {
    const { lab, fifth } = await hintForDeletedKey();
    await lab.start(fifth);
    await lab.runFor(60_000);
    expect(lab.events({ kind: 'TombstoneReaped' })).toHaveLength(3);
    expect(lab.view('hints').held.size).toBe(0);
    expect(holdersOf(lab, 'k')).toEqual([]);
    expect((await lab.get('k')).siblings).toEqual([]);
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });

  it('is purged without waiting for a removed node, whose hint cannot resurrect the value', async () => {
    const { lab, fifth } = await hintForDeletedKey();
    await lab.removeNode(fifth);
    await lab.runFor(60_000);
    expect(lab.events({ kind: 'TombstoneReaped' })).toHaveLength(3);
    await lab.start(fifth);
    await lab.runFor(60_000);
    expect(lab.events({ kind: 'NodeLeft' })).toMatchObject([{ subject: fifth }]);
    expect((await lab.get('k')).siblings).toEqual([]);
    expect(violationsOf(lab)).toEqual([]);
    await lab.close();
  });
});
