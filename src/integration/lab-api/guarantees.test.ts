// Checks the guarantees on arbitrary prefixes of a trace: in-flight work must never be reported as a violation.
// @module-tag long
import { describe, expect, it } from 'vitest';
import { checkRun } from '#simulator/checks/check-registry.ts';
import { evaluateGuarantees } from '#simulator/checks/guarantee-status.ts';
import { affectsGuarantees } from '#simulator/checks/relevant-events.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { PRESETS, playRandomHistory } from '../testing/random-history';

const CONFIGS: readonly SettingsInput[] = [{}, { consistency: 'cp' }, { antiEntropy: false }, { conflicts: 'merge' }];
const MOMENTS = 60;

const statesOf = (lab: ObservableLab, count = Number.POSITIVE_INFINITY) =>
  Object.fromEntries(
    evaluateGuarantees(lab.events().filter(affectsGuarantees).slice(0, count)).map(({ name, state }) => [name, state]),
  );

describe.each(CONFIGS)('with the settings %j', (config) => {
  it.each([1, 2, 3])(
    'no guarantee is violated at any sampled point of a run with random faults (seed %i)',
    async (seed) => {
      const lab = await create({ antiEntropyIntervalMs: 1000, ...config }, { seed });
      await playRandomHistory(lab, seed, PRESETS.faults);
      const events = lab.events().filter(affectsGuarantees);
      for (let i = 1; i <= MOMENTS; i++) {
        const count = Math.ceil((i * events.length) / MOMENTS);
        const broken = evaluateGuarantees(events.slice(0, count)).filter(({ state }) => state === 'broken');
        expect(broken.map(({ name, moments }) => [name, count, moments[0]])).toEqual([]);
      }
      expect(evaluateGuarantees(events)).toEqual(evaluateGuarantees(lab.events()));
      await lab.close();
    },
  );
});

describe('the guarantees', () => {
  it('depend on the settings', async () => {
    const named = async (config: SettingsInput) => {
      const lab = await create(config);
      const names = Object.keys(statesOf(lab));
      await lab.close();
      return names;
    };
    const kept = 'nothing acknowledged is lost';
    const contexts = 'contexts honoured';
    const agree = 'replicas agree';
    expect(await named({})).toEqual([kept, contexts, agree, 'available']);
    expect(await named({ consistency: 'cp' })).toEqual([kept, contexts, agree, 'linearizable', 'available']);
    expect(await named({ conflicts: 'last-write-wins' })).toEqual(['highest timestamp survives', agree, 'available']);
  });

  it('are not violated while a read repair is on its way', async () => {
    const lab = await create({ nodes: 3, r: 3, hintedHandoff: false, antiEntropy: false });
    await lab.cut('n1', 'n3');
    await lab.put('k', 1, { via: 'n1' });
    await lab.whenIdle();
    await lab.heal();
    await lab.get('k', { via: 'n2' });
    expect(lab.events({ kind: 'ReadRepairSent' })).toHaveLength(1);
    expect(statesOf(lab)).toMatchObject({ 'nothing acknowledged is lost': 'holds', 'replicas agree': 'not-yet' });

    await lab.whenIdle();
    expect(statesOf(lab)).toMatchObject({ 'replicas agree': 'holds' });
    await lab.close();
  });

  it('are not checked until a request has tested them', async () => {
    const lab = await create({ consistency: 'cp' });
    expect(new Set(Object.values(statesOf(lab)))).toEqual(new Set(['not-checked']));
    await lab.put('k', 1);
    await lab.get('k');
    await lab.whenIdle();
    expect(new Set(Object.values(statesOf(lab)))).toEqual(new Set(['holds']));
    await lab.close();
  });

  it('follow keys and Merkle ranges to their new owners after a ring change', async () => {
    const lab = await create({ antiEntropyIntervalMs: 1000 });
    for (let i = 0; i < 20; i++) await lab.put(`k${i}`, i);
    await lab.addNode();
    await lab.runFor(5000);
    const merkle = () => checkRun(lab.events()).find(({ check }) => check === 'merkle-agreement');
    const before = merkle()?.examined ?? 0;
    await lab.runFor(5000);
    expect(evaluateGuarantees(lab.events())[2]).toMatchObject({ state: 'holds', examined: '20 keys' });
    expect(merkle()).toMatchObject({ ok: true, kind: 'must' });
    expect(merkle()?.examined).toBeGreaterThan(before);
    await lab.close();
  });

  it('are pending while a partition keeps replicas apart, and report a loss if every disk loses a write', async () => {
    const lab = await create({ hintedHandoff: false });
    await lab.put('k', 1);
    await lab.whenIdle();
    expect(statesOf(lab)).toMatchObject({ 'replicas agree': 'holds' });
    const stored = lab.events().findIndex(({ kind }) => kind === 'VersionStored');
    expect(evaluateGuarantees(lab.events().slice(0, stored + 1))[2]).toMatchObject({
      state: 'not-yet',
      because: 'put r1 is still in progress',
    });
    const [first = '', second = '', third = ''] = lab.view('requests').recent.values().next().value?.preference ?? [];
    await lab.cut(first, third);
    await lab.put('k', 2, { via: first });
    expect(statesOf(lab)).toMatchObject({ 'replicas agree': 'not-yet', 'nothing acknowledged is lost': 'holds' });
    await lab.heal();
    for (const node of [first, second, third]) {
      await lab.kill(node);
      await lab.wipe(node);
    }
    const [kept] = evaluateGuarantees(lab.events());
    expect(kept).toMatchObject({
      state: 'lost',
      because: '3 disks were lost or damaged, enough to lose a write with W = 2',
    });
    expect(kept?.moments[0]).toMatchObject({
      key: 'k',
      message: expect.stringContaining('no member’s disk has it any more'),
    });
    await lab.close();
  });
});
