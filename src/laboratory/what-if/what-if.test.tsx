// @module-tag long
import { unzipSync } from 'fflate';
import { assert, describe, expect, it } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { nodeId } from '#base/ids.ts';
import { pick, randomStream } from '#base/random.ts';
import { type Changes, designOf } from '#simulator/analysis/what-if/plan.ts';
import { replayChanged, replayOriginal } from '#simulator/analysis/what-if/replay.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { replay } from '#simulator/lab/node-lab.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import type { Actions } from '../actions/actions';
import { useActions } from '../context/lab-context';
import { NO_GUIDANCE, setGuidance } from '../guidance/guidance';
import { labOf, MAIN_RUN, useRuns } from '../state/runs';
import { useUiStore } from '../state/ui-store';
import { endingIn, useWhatIf } from '../state/what-if';
import { button } from '../testing/controls';
import { createLab, mount, narration, textProblems } from '../testing/mount';
import { mountLaboratory } from '../testing/mount-page';
import { cancelReplay, closeWhatIf, returnToMine, showOther, tryChanges } from './flip';
import { runOf } from './other-ending';

const KEY = 'cart:alice';
const STRICT = { consistency: 'ap', hintedHandoff: false };

const panel = () => page.getByRole('region', { name: 'What if', exact: true });
const choices = (row: string) => panel().getByRole('group', { name: row, exact: true }).getByRole('button').elements();
const textsOf = (selector: string) => [...document.querySelectorAll(selector)].map((each) => each.textContent);
const shownEnding = () => useWhatIf.getState().mode.is;

function ownLab(): ObservableLab {
  const lab = labOf(MAIN_RUN);
  assert(lab !== undefined);
  return lab;
}

async function mountWithHint(window?: [number, number]): Promise<ObservableLab> {
  const lab = await createLab();
  const [first, second] = preferenceListOf(lab.config, KEY, []);
  assert(first !== undefined && second !== undefined);
  await lab.kill(second);
  await lab.client('phone').put(KEY, ['pen'], { via: first });
  await lab.runFor(300);
  return mountLaboratory({ lab, ui: { selectedKey: KEY }, ...(window && { window }) });
}

describe('the page', () => {
  it('shows the other ending in the same picture, flips, and sends a request to the user’s cluster', async () => {
    const lab = await mountWithHint();
    await expect.poll(() => narration().current).toBeDefined();
    const places = () => [...document.querySelectorAll('[data-node]')].map((node) => node.getBoundingClientRect().x);
    const before = { places: places(), figure: narration().figure, now: lab.now() };

    await button('What if…').click();
    await button(/^strict quorum/).click();
    await expect.poll(() => textsOf('[data-caption]')[0]).toMatch(/^Same outcomes, but no hint was kept for n\d\.$/);
    await expect
      .poll(() => textsOf('[data-difference]'))
      .toEqual([expect.stringMatching(/^My cluster: leaves a hint/)]);
    expect({ places: places(), figure: narration().figure, now: lab.now() }).toEqual(before);
    expect(textProblems()).toEqual([]);

    await userEvent.keyboard('i');
    await expect.poll(() => textsOf('[data-difference]')).toEqual(['What if: leaves no hint']);
    await page.getByRole('radio', { name: 'What if' }).click();
    await expect.poll(shownEnding).toBe('other');

    await button('Get').click();
    await expect.element(page.getByRole('radio', { name: 'My cluster' })).toBeChecked();
    await expect.element(page.getByText(/^This action goes to My cluster/).first()).toBeVisible();
    await expect.poll(() => lab.commandLog().length).toBe(3);
    expect(endingIn(useWhatIf.getState())?.lab.commandLog()).toHaveLength(2);

    await button('Close What if').click();
    expect([shownEnding(), useRuns.getState().runs]).toEqual(['off', []]);
  });

  it('offers only possible settings, and says when the quorums no longer overlap', async () => {
    await mountLaboratory({ lab: await createLab({ nodes: 4 }), ui: { selectedKey: KEY } });
    await button('What if…').click();
    await button('N = 4').click();
    await expect.poll(() => panel().element().textContent).toContain('R + W = 4 does not exceed N = 4');
    await expect.poll(() => textsOf('[data-caption]')).toEqual(['Nothing differs so far.']);
    expect([choices('N').length, choices('Fanout').length]).toEqual([4, 0]);

    await button('linearizable').click();
    await expect.poll(() => panel().element().textContent).toContain('This also sets R = 3 and W = 3.');
    expect([choices('Conflicts').length, choices('R').map((each) => each.textContent.trim())]).toEqual([0, ['3', '4']]);

    await page.getByRole('radio', { name: 'Gossip' }).click();
    await expect.poll(() => choices('Fanout')).toHaveLength(3);
  });

  it('lists a request that could not be sent, and has no Resolve or operator’s commands', async () => {
    const lab = await createLab({ nodes: 3 });
    await lab.client('phone').put(KEY, 'pen');
    await lab.client('laptop').put(KEY, 'ink', { w: 1 });
    await lab.runFor(300);
    await lab.client('phone').get(KEY);
    await mountLaboratory({ lab, ui: { selectedKey: KEY } });
    await expect.poll(() => button(/^Resolve/).elements()).not.toEqual([]);
    await tryChanges({ readRepair: false });
    await expect.poll(() => button(/^Resolve/).elements()).toEqual([]);

    await tryChanges({ consistency: 'cp' });
    await expect
      .poll(() => textsOf('[data-skipped]'))
      .toEqual([expect.stringMatching(/^laptop’s put could not be sent/)]);

    returnToMine();
    useUiStore.getState().choose({ stage: 'storage' });
    await expect.element(button('Disk')).toBeVisible();
    await showOther();
    await expect.element(button('Disk')).not.toBeInTheDocument();
  });

  it('fits a phone, where the panel makes way for the caption', async () => {
    await mountWithHint([390, 700]);
    await button('What if…').click();
    await button(/^strict quorum/).click();
    await expect.poll(() => textsOf('[data-caption]')[0]).toMatch(/^What if: strict quorum\. Same outcomes/);
    await expect.element(panel()).not.toBeInTheDocument();
    expect(textProblems()).toEqual([]);
  });

  it('stays as it is if the replay is cancelled, and closes when a class begins', async () => {
    await mountWithHint();
    const cancelled = tryChanges(STRICT);
    cancelReplay();
    await cancelled;
    expect(useWhatIf.getState()).toMatchObject({ mode: { is: 'off' }, replay: undefined, error: undefined });

    await tryChanges(STRICT);
    expect(shownEnding()).toBe('other');
    setGuidance({ ...NO_GUIDANCE, hasGuests: true });
    expect(shownEnding()).toBe('off');
    await expect.element(button('What if…')).not.toBeInTheDocument();
  });
});

/** The actions of the ending on display. */
let actions: Actions;
function Probe() {
  actions = useActions();
  return null;
}

describe('random actions, changes and Undos', () => {
  const NODES = ['n1', 'n2', 'n3', 'n4'].map(nodeId);
  const CHANGES: readonly Changes[] = [
    STRICT,
    { consistency: 'cp' },
    { consistency: 'ca' },
    { conflicts: 'last-write-wins' },
    { n: 2, r: 1 },
    { w: 3, readRepair: false },
  ];
  const STEPS = 14;
  const FIRST_CHANGE = 4;

  const rendered = () => new Promise(requestAnimationFrame);

  /** Takes the seed's actions, and returns what they leave in the user's cluster. */
  async function act(seed: number, afterStep: (step: number) => Promise<void>) {
    const random = randomStream(seed, 'actions');
    await mount(<Probe />, { lab: await createLab({ nodes: NODES.length }, seed) });

    for (let step = 0; step < STEPS; step++) {
      const client = pick(random, ['phone', 'laptop']);
      const node = pick(random, NODES);
      const put = () => actions.put(client, KEY, step, {});
      const undo = () => actions.undoLastAction();
      await pick<() => Promise<unknown>>(random, [
        ...[put, put, put, undo, undo],
        () => actions.get(client, KEY),
        () => actions.toggleNode(node),
        () => actions.isolateNode(node),
        () => actions.healAll(),
        () => actions.skipTime(1),
      ])();
      expect(shownEnding()).not.toBe('other');
      await afterStep(step);
      await rendered();
    }

    closeWhatIf();
    const lab = ownLab();
    const run = { log: [...lab.commandLog()], now: lab.now(), hash: await lab.traceHash() };
    const disks = await Promise.all(NODES.map(async (node) => unzipSync(await lab.exportDisk(node))));
    return { ...run, disks };
  }

  async function expectSeparateReplay(): Promise<void> {
    const { mode, error } = useWhatIf.getState();
    assert(mode.is === 'other', error);
    const { lab, plan } = mode.ending;

    const run = await runOf(ownLab());
    const expected = (await replayChanged(run, designOf(plan, run), (await replayOriginal(run)).order)).run;
    expect([lab.config, lab.commandLog()]).toEqual([expected.settings, expected.commands]);
    expect(lab.now()).toBeGreaterThanOrEqual(expected.until ?? 0);

    await using separate = await replay({ ...expected, until: lab.now() });
    expect(await lab.traceHash()).toBe(await separate.traceHash());
  }

  async function expectBothEndings(seed: number): Promise<void> {
    const untouched = await act(seed, async () => undefined);

    const random = randomStream(seed, 'changes');
    const watched = await act(seed, async (step) => {
      const move = step === FIRST_CHANGE ? 'change' : pick(random, ['change', 'flip', 'flip', 'stay']);
      if (step < FIRST_CHANGE || move === 'stay') return;

      await (move === 'change' ? tryChanges(pick(random, CHANGES)) : showOther());
      await expectSeparateReplay();
    });
    expect(watched).toEqual(untouched);
  }

  it.for([1, 2])('equal a separate replay, and leave the cluster alone: seed %i', expectBothEndings);
  it.for([3, 4, 5, 6, 7, 8, 9, 10, 11, 12])('so they do with seed %i', { tags: 'nightly' }, expectBothEndings);
});
