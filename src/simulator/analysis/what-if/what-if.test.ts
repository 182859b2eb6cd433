// @module-tag long
import { assert, describe, expect, it } from 'vitest';
import type { SettingsInput } from '#store/protocol/settings.ts';
import type { ObservableLab } from '../../lab/api/lab-api';
import { create, replay } from '../../lab/node-lab';
import { branchOf } from '../../lab/runs/branch';
import { TRACE_LIMITS, TraceLog } from '../../trace/log/trace-log';
import { hasLoad } from '../comparison/comparison';
import { runDesign } from '../comparison/run-design';
import { captionOf } from './difference-text';
import { differencesBetween } from './differences';
import { endingOf } from './ending';
import { headWithNumbers } from './original-labels';
import { baselineOf, type Changes, designOf, losesOverlap, planFor, planName } from './plan';
import { changesOfRemedy } from './remedy-changes';
import { replayChanged, replayOriginal } from './replay';

const KEY = 'cart';
const STRICT = { consistency: 'ap', hintedHandoff: false };

/** Every node of the first three is a replica of `KEY`. */
const open = (config: SettingsInput = {}) =>
  create(
    {
      nodes: ['n1', 'n2', 'n3', 'n4', 'n5'].map((id, i) => ({ id, tokens: [10 * (i + 1)] })),
      tokenRange: [0, 99],
      keyTokens: { [KEY]: 5 },
      ...config,
    },
    { seed: 1 },
  );

async function put(lab: ObservableLab, client: string, value: string, options = {}): Promise<void> {
  await lab.client(client).put(KEY, value, { via: 'n1', ...options });
  await lab.runFor(300);
}

function planIn(lab: ObservableLab, changes: Changes) {
  const plan = planFor(baselineOf(lab.config, lab.view('requests')), changes);
  assert(plan !== undefined);
  return plan;
}

async function whatIf(lab: ObservableLab, changes: Changes) {
  const plan = planIn(lab, changes);
  const run = await branchOf(lab, lab.now());
  const { order, ending: mine } = await replayOriginal(run);
  const changed = await replayChanged(run, designOf(plan, run), hasLoad(run) ? undefined : order);

  await using other = await replay(changed.run);
  const trace = new TraceLog(TRACE_LIMITS, headWithNumbers(mine.versionNumbers));
  trace.append(other.events());
  const differences = differencesBetween({ mine, other: endingOf(trace) }, changed.skipped, plan.changed);
  return { ...changed, view: trace.latest(), caption: captionOf(differences, KEY) };
}

async function conflict(): Promise<ObservableLab> {
  const lab = await open();
  await lab.partition([['n1', 'n5']]);
  await put(lab, 'phone', 'map');
  await put(lab, 'laptop', 'cup', { via: 'n2' });
  await lab.heal();
  await lab.runFor(3000);
  await lab.client('phone').get(KEY, { via: 'n1' });
  return lab;
}

describe('the caption', () => {
  it('says that nothing differs before the first action', async () => {
    await using lab = await open();
    expect((await whatIf(lab, STRICT)).caption).toBe('Nothing differs so far.');
  });

  it('names the missing hint, even if the put has only just been answered, and then the stale replica', async () => {
    await using lab = await open({ antiEntropy: false });
    await lab.kill('n3');
    await lab.client('phone').put(KEY, 'pen', { via: 'n1' });
    expect(lab.view('hints').held.size).toBe(0);
    expect((await whatIf(lab, STRICT)).caption).toBe('Same outcomes, but no hint was kept for n3.');

    await lab.runFor(300);
    await lab.start('n3');
    await lab.runFor(4000);
    expect((await whatIf(lab, STRICT)).caption).toBe(
      'Same outcomes, but no hint was kept for n3. n3 lacks the latest version.',
    );
  });

  it('puts a write that misses its quorum before the mechanism', async () => {
    await using lab = await open();
    await lab.kill('n2');
    await lab.kill('n3');
    await put(lab, 'phone', 'pen');
    expect((await whatIf(lab, STRICT)).caption).toBe(
      'phone’s put of “pen” is not acknowledged (outcome unknown). No hint was kept for n2 and n3.',
    );
  });

  it.each([
    [{ consistency: 'cp' }, 'phone’s put of “map” is rejected. phone’s get returns “cup”, not 2 siblings.'],
    [
      { conflicts: 'last-write-wins' },
      'phone’s put of “map” is acknowledged, but lost. phone’s get returns “cup”, not 2 siblings.',
    ],
  ])('says what %o does to a conflict', async (changes, caption) => {
    await using lab = await conflict();
    expect((await whatIf(lab, changes)).caption).toBe(caption);
  });

  it('counts the suspicions of running nodes, and not those of a node that is down', async () => {
    await using lab = await open();
    await lab.cut('n1', 'n2');
    await lab.kill('n5');
    await lab.runFor(40_000);
    expect(lab.events({ kind: 'NodeSuspected' }).length).toBeGreaterThan(0);
    expect((await whatIf(lab, { fanout: 1 })).caption).toMatch(
      /^Gossip had [1-9]\d* false suspicions?, not 0: n[1-4] suspected n[1-4] at \d/,
    );
  });

  it('compares traffic by its figures', async () => {
    await using lab = await open();
    await lab.startLoad({ perSecond: 10, keys: 3 });
    await lab.partition([['n1', 'n2']]);
    await lab.runFor(3000);
    expect((await whatIf(lab, { consistency: 'cp' })).caption).toMatch(
      /^Over the whole run, unsuccessful requests: \d+ %, not 0 %\./,
    );
  });
});

describe('the replay', () => {
  it('gives a version the label that the same put has in the original', async () => {
    await using lab = await conflict();
    const { view } = await whatIf(lab, { consistency: 'cp' });
    const versions = [...(view.versions.get(KEY)?.versions.values() ?? [])];
    expect(versions.map(({ label, name }) => `${label} ${name}`)).toEqual(['D2 “cup”']);
  });

  it('lets a command wait for a repair that it did not find pending, which Compare does not', async () => {
    await using lab = await open({ hintedHandoff: false });
    await lab.kill('n3');
    await put(lab, 'phone', 'pen');
    await lab.start('n3');
    await lab.runFor(1);
    await lab.kill('n1');

    const { run, view } = await whatIf(lab, { hintedHandoff: true });
    expect(view.hints.delivered).toBe(1);

    const compared = await runDesign(await branchOf(lab, lab.now()), { config: { hintedHandoff: true } }, 1, {
      timing: 'ordered',
    });
    expect(compared.run.commands.at(-1)?.at).toBe(lab.commandLog().at(-1)?.at);
    expect(run.commands.at(-1)?.at).toBeGreaterThan(lab.now());
  });

  it('reports a request that cannot be sent, and replaces the W of requests if W changes', async () => {
    await using lab = await open();
    await put(lab, 'phone', 'pen');
    await put(lab, 'phone', 'ink', { w: 1 });
    expect((await whatIf(lab, { consistency: 'cp' })).caption).toMatch(/^phone’s put cannot be sent\./);

    const { view } = await whatIf(lab, { w: 3 });
    expect([...view.requests.recent.values()].map(({ needed }) => needed)).toEqual([3, 3]);
  });
});

describe('a plan', () => {
  it('says what else has to change', async () => {
    await using lab = await open({ conflicts: 'last-write-wins', r: 1 });
    const plan = planIn(lab, { consistency: 'cp' });
    expect([planName(plan), plan.forced]).toEqual(['linearizable', ['conflicts', 'r']]);
    expect(planIn(lab, { n: 1 }).forced).toEqual(['w']);
  });

  it('knows when the quorums no longer overlap, and when no cluster can have the settings', async () => {
    await using lab = await open();
    expect([3, 4].map((n) => losesOverlap(planIn(lab, { n })))).toEqual([false, true]);
    expect(planFor(baselineOf(lab.config, lab.view('requests')), { n: 6 })).toBeUndefined();
  });

  it('takes the cluster’s own W for a change if the requests had another', async () => {
    await using lab = await open();
    expect(planIn(lab, { w: 2 }).changed).toEqual([]);
    await put(lab, 'phone', 'pen', { w: 1 });
    expect(planIn(lab, { w: 2 })).toMatchObject({ changed: ['w'], replacesQuorums: true });
  });

  it('stands for a remedy only if that is a setting', async () => {
    await using lab = await open();
    const { config } = lab;
    expect(changesOfRemedy(config, { config: { n: 3, r: 3, w: 2 } }, config)).toEqual({ r: 3 });
    expect(changesOfRemedy(config, { config: { hintedHandoff: false, r: 2 } }, config)).toBeUndefined();
    expect(changesOfRemedy(config, { config: {}, quorum: 'each_quorum' }, config)).toBeUndefined();
  });
});
