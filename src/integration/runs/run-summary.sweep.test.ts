// The closing summary of a run: its text in typical runs, and its claims against the nodes' records in random ones.
// @module-tag long
import { expect, it, onTestFinished } from 'vitest';
import { sweep } from '#base/testing/sweep.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { runScript, type ScriptStep } from '#simulator/lab/scripts/script.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { covers, versionId } from '#simulator/trace/events/causality.ts';
import { type RunSummary, runSummaryText, summariseRun } from '#simulator/trace/headlines/run-summary.ts';
import { TRACE_LIMITS, TraceLog } from '#simulator/trace/log/trace-log.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { EMPTY_SET, type VersionSet } from '#store/protocol/versions/version-set.ts';
import { versioningOf } from '#store/protocol/versions/versioning.ts';
import { PRESETS, playRandomHistory } from '../testing/random-history';

async function open(settings: SettingsInput, seed = 7): Promise<ObservableLab> {
  const lab = (await create(settings, { seed })) as ObservableLab;
  onTestFinished(() => lab.close());
  return lab;
}

const put = (value: string, via = 'n1', key = 'cart:alice'): ScriptStep => ({ put: [key, value], client: via, via });
const wait = { runFor: 500 };
const split = [{ partition: [['n1', 'n2']] }, put('ink'), put('cup', 'n3'), wait];
const heal = [{ heal: [] }, { runFor: 30_000 }] as ScriptStep[];
const traffic = { perSecond: 50, durationMs: 1000, keys: 3 };

it.each<[string, SettingsInput, ScriptStep[]]>([
  ['No node has stored a key.', {}, [{ get: 'cart:alice' }]],
  ['All three replicas hold “pen”. No write was lost.', {}, [put('pen'), wait]],
  ['The only replica holds “pen”. No write was lost.', { n: 1, r: 1, w: 1 }, [put('pen')]],
  ['All three replicas hold the siblings “ink” and “cup”. No write was lost.', {}, [...split, ...heal]],
  [
    'All three replicas hold “cup”. 1 acknowledged write was lost.',
    { conflicts: 'last-write-wins' },
    [...split, ...heal],
  ],
  [
    'The replicas still differ: n1 holds “ink”; n3 and n4 hold “cup”. 2 hints are still waiting. No write was lost.',
    {},
    split,
  ],
  [
    'The replicas still differ: n1 holds “ink”; n3 and n4 hold “cup”. 2 hints are still waiting.',
    { conflicts: 'last-write-wins' },
    split,
  ],
  [
    'The replicas still differ: n1 and n4 hold “pen”; n3 holds nothing. n3 is down. 1 hint is still waiting. No write was lost.',
    {},
    [{ kill: 'n3' }, put('pen'), wait],
  ],
  [
    'All three replicas hold a tombstone. No write was lost.',
    {},
    [put('pen'), { delete: 'cart:alice', client: 'n1' }, wait],
  ],
  [
    'No replica holds the key. 1 acknowledged write was lost.',
    {},
    [put('pen'), wait, { wipe: 'n1' }, { wipe: 'n3' }, { wipe: 'n4' }, wait],
  ],
  [
    'The replicas of both keys agree. Only cart:alice has siblings. No write was lost.',
    {},
    [put('pen'), put('ink', 'n3'), put('cup', 'n1', 'cart:bob'), wait],
  ],
  ['This is the end of the run.', {}, [put('pen'), wait, { flipBit: ['n1', 'log'] }]],
  ['This is the end of the run.', {}, [put('pen'), { load: { ...traffic, trace: 'counts' } }]],
])('%s %j', async (text, settings, steps) => {
  const lab = await open(settings);
  await runScript(lab, { steps });
  expect(runSummaryText(summariseRun(lab.trace))).toBe(text);
});

it('is the same after the trace has dropped the writes’ events', async () => {
  const lab = await open({ conflicts: 'last-write-wins' });
  await runScript(lab, { steps: [...split, ...heal] });
  const whole = new TraceLog();
  whole.append(lab.events());
  const { head, events } = whole.split(200);
  const short = new TraceLog(TRACE_LIMITS, { ...head, thinned: undefined });
  short.append(events);

  expect(short.firstIndex).toBeGreaterThan(0);
  expect(summariseRun(short)).toEqual(summariseRun(lab.trace));
});

const idsOf = ({ siblings }: VersionSet = EMPTY_SET) => siblings.map(({ dot }) => versionId(dot)).sort();

async function readRecords(lab: ObservableLab, key: string) {
  const records = (await lab.inspect({ kind: 'Records', key, nodes: [...lab.view('nodes').keys()] })).result.nodes;
  const sets = records.flatMap(({ replica = EMPTY_SET, hints }) => [replica, ...hints.map(({ set }) => set)]);
  const home = preferenceListOf(lab.config, key, lab.view('ring').changes);
  return {
    key,
    home: new Map(home.map((node) => [node, idsOf(records.find((each) => each.node === node)?.replica)])),
    hints: records.flatMap(({ hints }) => hints).length,
    survivors: idsOf(sets.reduce(versioningOf(lab.config).merge, EMPTY_SET)),
  };
}

/** Reads every disk, and takes the writes from the raw events, so that it shares no projection with the summary. */
async function compareWithRecords(lab: ObservableLab, { holdings, hints, losses }: RunSummary): Promise<void> {
  const events = lab.events();
  const minted = events.filter((event) => event.kind === 'VersionMinted');
  const answers = events.filter((event) => event.kind === 'RequestAnswered');
  const acknowledged = new Set(answers.filter(({ outcome }) => outcome === 'ok').map(({ request }) => request));
  const keys = await Promise.all([...new Set(minted.map(({ key }) => key))].map((key) => readRecords(lab, key)));

  if (hints !== undefined) expect(hints).toBe(keys.reduce((sum, key) => sum + key.hints, 0));
  if (holdings?.kind === 'no-keys') expect(keys).toEqual([]);
  if (holdings?.kind === 'one-key') {
    const said = holdings.groups.flatMap(({ nodes, versions }) =>
      nodes.map((node) => [node, versions.map(({ id }) => id).sort()] as const),
    );
    expect([new Map(said)]).toEqual(keys.map(({ home }) => home));
  }
  if (holdings?.kind === 'keys')
    expect({ ...holdings, withSiblings: holdings.withSiblings.toSorted() }).toMatchObject({
      keys: keys.length,
      differing: keys.filter(({ home }) => new Set([...home.values()].map(String)).size > 1).length,
      withSiblings: keys
        .filter(({ home }) => [...home.values()].some((ids) => ids.length > 1))
        .map(({ key }) => key)
        .sort(),
    });

  const survives = (write: (typeof minted)[number]) =>
    keys.some(({ key, survivors }) => key === write.key && survivors.includes(versionId(write.dot)));
  const isReplaced = (write: (typeof minted)[number]) =>
    minted.some(
      ({ key, at, context, replaced }) =>
        key === write.key &&
        at >= write.at &&
        (covers(context, write.dot) || replaced.map(versionId).includes(versionId(write.dot))),
    );
  if (losses?.kind === 'none') {
    const writes = minted.filter(({ request }) => losses.wereAllAcknowledged || acknowledged.has(request));
    // A tombstone may have been purged, and `cp` orders writes without contexts.
    const missing = writes.filter((write) => write.value !== undefined && !survives(write) && !isReplaced(write));
    if (lab.config.consistency !== 'cp') expect(missing).toEqual([]);
    expect(writes.filter(({ request }) => !acknowledged.has(request))).toEqual([]);
  }
  for (const { request, id } of losses?.kind === 'lost' ? losses.versions : []) {
    const write = minted.find((each) => each.request === request && versionId(each.dot) === id);
    expect(write !== undefined && acknowledged.has(write.request) && !survives(write), `${id} is lost`).toBe(true);
  }
}

const MODES: readonly SettingsInput[] = [
  {},
  { conflicts: 'last-write-wins' },
  { r: 1, w: 1, hintedHandoff: false, antiEntropy: false },
  { consistency: 'cp' },
];

it.each(sweep({ whole: 40, sample: 2 }))(
  'agrees with the nodes’ records under random faults: seed %i',
  async (seed) => {
    const lab = await open(MODES[seed % MODES.length] ?? {}, seed);
    const { chaos } = PRESETS;
    const keys = chaos.keys.slice(0, seed % 3 === 0 ? 3 : 1);

    await lab.put('cart:alice', 'pen'); // a history may have no write of its own
    const kinds: unknown[] = [];
    for (let round = 0; round < 15; round++) {
      const weights = { ...chaos.weights, flipBit: 0, wipe: 8 }; // after a bit flip, the summary claims nothing
      await playRandomHistory(lab, 100 * seed + round, { ...chaos, keys, weights, steps: 4 });
      const summary = summariseRun(lab.trace);
      await compareWithRecords(lab, summary);
      kinds.push(summary.holdings?.kind);
    }
    expect(kinds).toContainEqual(expect.stringMatching(/^(one-key|keys)$/));
  },
);
