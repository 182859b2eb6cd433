// Runs that lose, overwrite or bring back data, and what the checks say about them (rules 28, 31, 33).
// @module-tag long
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { evaluateGuarantees } from '#simulator/checks/guarantee-status.ts';
import { affectsGuarantees } from '#simulator/checks/relevant-events.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { checkLab, formatCheckReport } from '#simulator/lab/guarantees/check-report.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { parseScript, runScript } from '#simulator/lab/scripts/script.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { eventsOf, membersOf, violationsOf } from '../testing/queries';

/** Plays a case, or only its steps before index `end`. */
async function play(name: string, end?: number, config: SettingsInput = {}): Promise<ObservableLab> {
  const { script } = parseScript(readFileSync(fixturePath('protocol', `${name}.json`), 'utf8'));
  const lab = await create({ ...(script.config as SettingsInput), ...config }, { seed: 1 });
  await runScript(lab, { ...script, steps: script.steps.slice(0, end) });
  return lab;
}

const cart = async (lab: ObservableLab, via = 'n3') => (await lab.get('cart', { via, all: true })).siblings;

/** Returns a guarantee's state as the page computes it. */
const guaranteeIn = (events: readonly LabEvent[], name = 'nothing acknowledged is lost') =>
  evaluateGuarantees(events.filter(affectsGuarantees)).find((one) => one.name === name);

describe('in cp, an abandoned node that restarts (rule 33)', () => {
  const CASE = '1-cp-abandoned-node-overwrites';

  it('discards its data, so a write made after the recovery stays', async () => {
    const lab = await play(CASE);
    expect(await cart(lab)).toEqual(['NEW']);
    expect(eventsOf(lab, 'CopiesLeftBehind')).toMatchObject([{ node: 'n2', reasonData: { code: 'node-abandoned' } }]);
    expect(eventsOf(lab, 'NodeLeft')).toMatchObject([{ subject: 'n2' }]);
    expect(violationsOf(lab)).toEqual([]);
  });

  it('serves nothing while it is still a member', async () => {
    const lab = await play(CASE, -6);
    for (const node of ['n1', 'n2']) await lab.start(node);
    expect(await lab.get('cart', { via: 'n2' })).toMatchObject({
      outcome: 'failed',
      reason: expect.stringContaining('n2 was abandoned'),
    });
    await lab.runFor(60_000);
    expect(membersOf(lab)).toEqual(['n3', 'n4', 'n5']);
    expect(eventsOf(lab, 'NodeLeft')).toHaveLength(2);
    expect(await cart(lab)).toEqual(['a']);
    expect(violationsOf(lab)).toEqual([]);
  });

  it('and a node that was removed before the abandonment are treated alike', async () => {
    const lab = await create({ consistency: 'cp', nodes: 3 }, { seed: 1 });
    for (const value of ['a', 'b', 'OLD']) await lab.put('cart', value, { w: 'all' });
    await lab.kill('n1');
    await lab.replaceNode('n1');
    await lab.runFor(20_000);
    for (const node of ['n2', 'n3', 'n4']) {
      await lab.replaceNode(node, { seed: node });
      await lab.kill(node);
    }
    for (const node of ['n2', 'n3', 'n4']) await lab.removeNode(node);
    await lab.runFor(90_000);
    expect(await cart(lab, 'n5')).toEqual([]);
    await lab.put('cart', 'NEW', { via: 'n5' });
    await lab.start('n1');
    await lab.runFor(30_000);
    expect(await cart(lab, 'n5')).toEqual(['NEW']);
    expect(eventsOf(lab, 'NodeLeft')).toMatchObject([{ subject: 'n1' }]);
    expect(violationsOf(lab)).toEqual([]);
  });

  it('would fail the run if its older value came back', async () => {
    const lab = await play(CASE);
    const responses = eventsOf(lab, 'RequestAnswered');
    const old = responses.find(({ siblings }) => siblings?.[0]?.value?.preview === 'OLD')?.siblings;
    const events = lab.events().map((event) => (event === responses.at(-1) ? { ...event, siblings: old } : event));
    expect(checkLab({ events: () => events }).verdicts.find(({ check }) => check === 'linearizability')).toMatchObject({
      kind: 'must',
      ok: false,
    });
  });
});

describe('a loss beyond the guarantee (rules 32, 33)', () => {
  it('does not count the writes that the lost one had replaced', async () => {
    const lab = await create({ nodes: 1, n: 1, r: 1, w: 1 });
    for (const value of [1, 2, 3]) await lab.client('phone').put('k', value);
    await lab.kill('n1');
    await lab.wipe('n1');
    expect(checkLab(lab).lost.map(({ request }) => request)).toEqual(['r3']);
  });

  it.each([
    ['2-loss-shown-as-holding', {}, 'n1, n2, n5 were removed without a handoff'],
    ['2-loss-shown-as-holding', { conflicts: 'last-write-wins' }, 'n1, n2, n5 were removed without a handoff'],
    ['2b-without-abandoning', {}, 'n1, n2 were removed without a handoff'],
    ['5b-accepted-loss-fails-check', {}, 'n1, n2, n5 were abandoned'],
  ] as const)('is reported with its cause and fails no run: %s %j', async (name, config, cause) => {
    const lab = await play(name, undefined, config);
    const because = `${cause}, enough to lose a write with W = 2`;
    const report = checkLab(lab);
    expect(report.passed).toBe(true);
    expect(formatCheckReport(report)).toContain(`LOST 1 acknowledged write, beyond the guarantee: ${because}`);
    expect(guaranteeIn(lab.events())).toMatchObject({ state: 'lost', because, moments: [{ key: 'cart' }] });
  });

  it('ends in ap when a removed node returns and hands the write off', async () => {
    const lab = await play('2b-without-abandoning');
    await lab.start('n2');
    await lab.runFor(10_000);
    expect(await cart(lab)).toEqual(['pen']);
    expect(checkLab(lab)).toMatchObject({ passed: true, lost: [] });
    expect(guaranteeIn(lab.events())?.state).toBe('holds');
  });

  it('does not excuse replicas that differ after a dead node was replaced', async () => {
    const lab = await create({ nodes: 3 }, { seed: 1 });
    await lab.put('cart', 'pen', { w: 'all' });
    await lab.kill('n1');
    await lab.cut('n1', 'n2');
    await lab.replaceNode('n1');
    await lab.runFor(120_000);
    expect(guaranteeIn(lab.events(), 'replicas agree')?.state).toBe('holds');
    const unrepaired = lab.events().filter(({ kind, node }) => kind !== 'VersionStored' || node !== 'n4');
    expect(guaranteeIn(unrepaired, 'replicas agree')).toMatchObject({ state: 'broken', because: undefined });
    expect(guaranteeIn(unrepaired)).toMatchObject({ state: 'broken', because: undefined });
    expect(checkLab({ events: () => unrepaired }).passed).toBe(false);
  });
});

describe('under last-write-wins, a purged tombstone (rule 28)', () => {
  it.each([
    ['3-control', ['NEW']],
    ['3-purge-drops-later-write', ['NEW']],
    ['4-read-repair-undoes-purge', []],
    ['5-unrelated-skew-hides-4', []],
  ])('deletes older writes and no later ones, on every path: %s', async (name, siblings) => {
    const lab = await play(name);
    expect(await cart(lab, 'n1')).toEqual(siblings);
    expect(violationsOf(lab)).toEqual([]);
  });

  it('deletes an older write that it never saw from a restored disk (rule 31)', async () => {
    const lab = await create({ conflicts: 'last-write-wins', tombstoneGraceMs: 2000 }, { seed: 1 });
    await lab.partition([['n2']]);
    await lab.put('cart', 'ZOMBIE', { via: 'n2', w: 1 });
    const zip = await lab.exportDisk('n2');
    await lab.kill('n2');
    await lab.wipe('n2');
    await lab.heal();
    await lab.start('n2');
    await lab.delete('cart', { via: 'n1' });
    await lab.runFor(30_000);
    await lab.kill('n2');
    await lab.importDisk('n2', zip);
    await lab.start('n2');
    await lab.runFor(60_000);
    expect(await cart(lab)).toEqual([]);
  });

  it('that failed to would fail the run, despite clock skew on an uninvolved node', async () => {
    const lab = await play('5-unrelated-skew-hides-4');
    const responses = eventsOf(lab, 'RequestAnswered');
    const zombie = responses.find(({ siblings }) => siblings?.[0]?.value?.preview === 'ZOMBIE')?.siblings;
    const events = lab.events().map((event) => (event === responses.at(-1) ? { ...event, siblings: zombie } : event));
    expect(
      checkLab({ events: () => events }).verdicts.find(({ check }) => check === 'client-durability'),
    ).toMatchObject({
      kind: 'must',
      ok: false,
    });
  });
});
