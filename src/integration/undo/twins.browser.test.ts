// Mixes every kind of action with Undo, Redo and reloads, on Web Workers and IndexedDB. The cluster must always equal its
// twin: an in-process replay of the actions that the test believes to remain.
// @module-tag long
import { unzipSync } from 'fflate';
import { afterEach, expect, it } from 'vitest';
import { assert } from '#base/assert.ts';
import { labTime } from '#base/ids.ts';
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import { sweep, sweepSize } from '#base/testing/sweep.ts';
import type { LoggedCommand } from '#simulator/cluster/conductor/commands/command.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import {
  type CommandRange,
  captureLabState,
  type LabState,
  stateBefore,
} from '#simulator/lab/browser-session/lab-state.ts';
import { createPageLab, openPageLab } from '#simulator/lab/browser-session/page-lab.ts';
import { pendingHistory } from '#simulator/lab/browser-session/restore-history.ts';
import { rewindPageLab } from '#simulator/lab/browser-session/rewind-page-lab.ts';
import { replay } from '#simulator/lab/node-lab.ts';
import { captureStoppedRun } from '#simulator/lab/runs/run-file.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';

const NAME = 'undo';
const CONFIG = { nodes: 3, n: 2, r: 1, w: 2, memtableBytes: 4096 };
const KEYS = ['a', 'b', 'c'];

let lab: ObservableLab;
afterEach(() => lab.close());

async function open(config: SettingsInput, seed = 1): Promise<void> {
  lab = await createPageLab(config, { name: NAME, seed });
  await lab.pause();
}

async function reload(): Promise<void> {
  await lab.close();
  const opened = await openPageLab(NAME, undefined, { speed: 'auto', isPaused: true });
  assert(opened.state === 'open', 'the cluster must reopen');
  lab = opened.lab;
  await pendingHistory(lab);
}

async function goTo(state: LabState, beforeCommit = async () => {}): Promise<void> {
  const control = { signal: new AbortController().signal, onProgress: () => {}, beforeCommit };
  const rewound = await rewindPageLab(lab, state, control);
  lab = rewound.lab;
  expect(rewound.failure).toBeUndefined();
  await pendingHistory(lab);
}

const send = (request: Promise<unknown>): void => void request.catch(() => undefined);
const nodesOf = (each: ObservableLab) => [...each.view('nodes').keys()];

/** Runs `act`, and returns its commands. A rejected action has none. */
async function perform(act: () => unknown): Promise<CommandRange | undefined> {
  const from = lab.commandLog().length;
  await (async () => act())().catch(() => undefined);
  await lab.traceHash();

  const { session } = lab.view('cluster');
  const first = lab.commandLog()[from];
  return first && { session, from, to: lab.commandLog().length, at: first.at };
}

async function undo(action: CommandRange | undefined): Promise<LabState> {
  assert(action !== undefined, 'the action must have commands');
  const present = await captureLabState(lab, true);
  await goTo(stateBefore(present, action));
  return present;
}

async function disksOf(each: ObservableLab) {
  const filesOf = async (node: string) => {
    const files = await each.exportDisk(node).then(unzipSync, (thrown) => ({ unreadable: [thrown.code] }));
    return [node, Object.entries(files).map(([name, bytes]) => `${name} ${bytes.join()}`)];
  };
  return Object.fromEntries(await Promise.all(nodesOf(each).map(filesOf)));
}

/** `expected` has the commands of each session. The journal supplies only the moments of the reloads. */
async function expectTwin(expected: readonly (readonly LoggedCommand[])[]): Promise<void> {
  const run = await captureStoppedRun(lab);
  expect(run.sessions?.slice(0, -1).map(({ commands }) => commands) ?? []).toEqual(expected.slice(0, -1));

  const twin = await replay({ ...run, commands: expected.at(-1) ?? [] });
  expect(await twin.traceHash()).toBe(run.trace);
  // A replay does not keep the disks that were set aside before a reload.
  const own = (disks: Record<string, string[]>) =>
    Object.values(disks).map((files) => files.filter((file) => expected.length === 1 || !file.startsWith('damaged/')));
  expect(own(await disksOf(lab))).toEqual(own(await disksOf(twin)));
  await twin.close();
}

function actionsOf(random: RandomStream): Record<string, () => unknown> {
  const node = () => pick(random, nodesOf(lab));
  const key = () => pick(random, KEYS);
  const client = () => lab.client(pick(random, ['phone', 'laptop']));
  return {
    put: () => send(client().put(key(), 'x'.repeat(random.integer(1, 3000)))),
    get: () => send(client().get(key())),
    delete: () => send(client().delete(key())),
    import: () => KEYS.map((each) => send(lab.put(each, random.integer(1, 99)))),
    traffic: () => lab.startLoad({ perSecond: 20 }),
    stopTraffic: () => lab.stopLoad(),
    kill: () => lab.kill(node()),
    start: () => Promise.all(nodesOf(lab).map((each) => lab.start(each))),
    pause: () => lab.pauseNode(node()),
    partition: () => lab.partition([[node()]]),
    heal: () => lab.heal(),
    latency: () => lab.setLink('n1', 'n2', { latency: [20, 40] }),
    clock: () => lab.setClock(node(), { offsetMs: 500 }),
    wipe: () => lab.wipe(node()),
    flipBit: () => lab.flipBit(node(), 'log'),
    importDisk: async () => {
      const target = node();
      const zip = await lab.exportDisk(target);
      await lab.kill(target);
      await lab.importDisk(target, zip);
    },
    join: () => lab.addNode(),
    remove: () => nodesOf(lab).length > CONFIG.nodes && lab.removeNode(node()),
  };
}

it.each(sweep({ whole: 12, sample: 1 }))('Undo and Redo leave no trace of an action, seed %i', async (seed) => {
  const random = randomStream(seed, 'undo');
  const actions = actionsOf(random);
  await open(CONFIG, seed);
  let sessions: (readonly LoggedCommand[])[] = [[]];
  const done: CommandRange[] = [];

  const kinds = Object.keys(actions);
  for (const kind of random.sample(kinds, sweepSize({ whole: kinds.length, sample: 5 }))) {
    const action = await perform(() => actions[kind]?.());
    if (action !== undefined) done.push(action);
    sessions = [...sessions.slice(0, -1), [...lab.commandLog()]];
    await lab.runFor(pick(random, [0, 0.5, 8, 40, 400]));

    if (random.chance(0.15)) {
      await reload();
      sessions = [...sessions, []];
    }

    while (done.length > 0 && random.chance(0.4)) {
      const last = done.pop() as CommandRange;
      const present = await undo(last);
      const kept = [...sessions.slice(0, last.session - 1), sessions[last.session - 1]?.slice(0, last.from) ?? []];
      expect(lab.now()).toBe(last.at);
      await expectTwin(kept);

      if (random.chance(0.3)) {
        await goTo(present);
        done.push(last);
        await expectTwin(sessions);
      } else sessions = kept;
    }
  }

  await lab.runFor(500);
  await expectTwin(sessions);
  await reload();
  expect(lab.trace.hasEarlierSessions).toBe(true);
  await expectTwin([...sessions, []]);
});

it('takes back a wipe with the disk that it had set aside, and keeps a merge function working', async () => {
  await open({ ...CONFIG, n: 3, conflicts: 'merge', mergeFunction: '(base, siblings) => siblings.flat().sort()' });
  for (const item of ['pen', 'ink']) send(lab.put('cart', [item], { via: 'n1' }));
  await lab.runFor(100);
  await lab.flipBit('n2', 'manifest');
  await reload();
  const before = await disksOf(lab);
  expect(before.n2).toContainEqual(expect.stringMatching(/^damaged\//));

  await undo(await perform(() => lab.wipe('n2')));
  expect(await disksOf(lab)).toEqual(before);
  const read = lab.get('cart', { r: 2 }); // n2 still has an empty disk
  await lab.runFor(100);
  expect((await read).siblings).toEqual([['ink', 'pen']]);
});

it('takes back a compaction and a repair, and reports one that a reload interrupts', async () => {
  await open(CONFIG);
  for (const key of KEYS) send(lab.put(key, 1));
  await lab.runFor(100);
  const before = await disksOf(lab);

  const compaction = await perform(() => void lab.compact('n1'));
  await lab.runFor(100);
  const repair = await perform(() => void lab.repair('n1', 'n2'));
  await lab.runFor(5);
  await reload();
  expect(lab.events({ kind: 'OperationEnded' })).toMatchObject([{ operation: 'op2', outcome: 'interrupted' }]);
  expect((await disksOf(lab)).n1).not.toEqual(before.n1);

  await undo(repair);
  await undo(compaction);
  expect(await disksOf(lab)).toEqual(before);
  await expectTwin([lab.commandLog()]);
});

it('changes nothing if the replay differs, the earlier state cannot be saved, or a command arrives', async () => {
  await open(CONFIG);
  send(lab.put('a', 1));
  await lab.runFor(100);
  const action = (await perform(() => lab.kill('n1'))) as CommandRange;
  const state = stateBefore(await captureLabState(lab, true), action);

  const otherSeed = { ...state, run: { ...state.run, seed: 2 } };
  await expect(goTo(otherSeed)).rejects.toMatchObject({ code: 'replay-differs' });
  await expect(goTo(state, () => Promise.reject(new Error('no room')))).rejects.toThrow('no room');
  await expect(goTo(state, () => lab.start('n1'))).rejects.toMatchObject({ code: 'busy' });
  expect(() => stateBefore(state, { ...action, at: labTime(1) })).toThrow('no longer the last action');

  expect(lab.commandLog().map(({ command }) => command.kind)).toEqual(['Request', 'Kill', 'Start']);
  await expectTwin([lab.commandLog()]);
});
