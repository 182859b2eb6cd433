// Plays random lectures. The picture of each caption has what the caption names, and is the same live, after a jump and
// from the saved run. What a model says about a moment, and each version's name, stay the same as the run goes on.

import { assert, expect, it } from 'vitest';
import { addTime, type LabTime, labTime, nodeId } from '#base/ids.ts';
import { pick, randomStream } from '#base/random.ts';
import { sweep } from '#base/testing/sweep.ts';
import { parseStage, STAGES, type Stage } from '#base/view-names.ts';
import { nodesInView } from '#laboratory/context/nodes.ts';
import { keyAtPlayhead, narrated } from '#laboratory/playback/narrated.ts';
import { type Choice, type Following, NO_CAPTION } from '#laboratory/playback/playback.ts';
import { VISIBLE_PAGE } from '#laboratory/playback/testing/simulated-page.ts';
import { storageNode } from '#laboratory/selectors/subject.ts';
import { eventsBefore, viewAt } from '#laboratory/state/view-at.ts';
import { Narrator } from '#laboratory/story/narrator.ts';
import type { OpenView } from '#laboratory/story/open-view.ts';
import type { Recording } from '#laboratory/story/recorded-views.ts';
import { storyModel } from '#laboratory/story/story-model.ts';
import type { Moment } from '#laboratory/views/common/moment.ts';
import { gossipModel } from '#laboratory/views/gossip/gossip-model.ts';
import { layOutGossip } from '#laboratory/views/gossip/network-layout.ts';
import { layOutMerkle } from '#laboratory/views/merkle/merkle-layout.ts';
import { headlineOf, merkleModel, merkleSubject } from '#laboratory/views/merkle/merkle-model.ts';
import { levelOf, shownInChain } from '#laboratory/views/merkle/merkle-scene.ts';
import { messagesModel } from '#laboratory/views/messages/messages-model.ts';
import { networkModel } from '#laboratory/views/network/scene/network-model.ts';
import { CompactionLoader } from '#laboratory/views/storage/compaction-loader.ts';
import { layOutEngine } from '#laboratory/views/storage/storage-layout.ts';
import { engineQuery, storageModel, storageStep, storageSubject } from '#laboratory/views/storage/storage-model.ts';
import { entriesOf, withCompaction } from '#laboratory/views/storage/storage-picture.ts';
import { trafficModel } from '#laboratory/views/traffic/traffic-model.ts';
import { layoutGraph } from '#laboratory/views/versions/version-layout.ts';
import { versionsModel } from '#laboratory/views/versions/versions-model.ts';
import { rulesOf, subjectOfCaption } from '#laboratory/views/view-table.ts';
import { realClock } from '#simulator/cluster/wall-clock.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { Query, ResultOf } from '#simulator/lab/inspection/queries.ts';
import { ReplayInspector } from '#simulator/lab/inspection/replay-inspector.ts';
import { replayWithHistory } from '#simulator/lab/node-lab.ts';
import { branchOf } from '#simulator/lab/runs/branch.ts';
import { captureRun, parseRun, serialiseRun, type ViewChange } from '#simulator/lab/runs/run-file.ts';
import { homeReplicasOf } from '#simulator/trace/facts/home-replicas.ts';
import { TraceLog } from '#simulator/trace/log/trace-log.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { Sessions } from '../testing/sessions';

const ROOM = { width: 1000, height: 480 };
const KEYS = ['user:42', 'price:tea', 'seat:12A'];
const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'].map(nodeId);

interface Page {
  readonly lab: ObservableLab;
  readonly trace: TraceLog;
  readonly narrator: Narrator;
  /** Narrates other views than the open one. */
  readonly onlooker: Narrator;
  readonly recording: Recording | undefined;
  readonly compactions: CompactionLoader;
  /** Inspects the nodes as they were at `at`. The same query always gets the same data. */
  inspect<Q extends Query>(query: Q, at: LabTime): Promise<ResultOf<Q> | undefined>;
}

/** `inspections` holds the results so far. A replay of the same run can share them. */
function openPage(lab: ObservableLab, inspections = new Map<string, unknown>(), recording?: Recording): Page {
  const replayTo = async (query: Query, at: LabTime) => {
    if (at === lab.now()) return (await lab.inspect(query)).result;

    const replay = new ReplayInspector(await branchOf(lab, lab.now()), realClock);
    return (await replay.inspect(query, addTime(at, 1), () => false))?.result;
  };
  const inspect = <Q extends Query>(query: Q, at: LabTime) =>
    inspections.getOrInsertComputed(JSON.stringify([query, at]), () => replayTo(query, at)) as Promise<
      ResultOf<Q> | undefined
    >;

  const compactions = new CompactionLoader(lab.trace, {
    inspect,
    prepareForFuture: () => undefined,
    close: () => undefined,
  });
  const options = { compactions, followsRequests: recording !== undefined };
  const [narrator, onlooker] = [new Narrator(lab.trace, options), new Narrator(lab.trace, options)];
  return { lab, trace: lab.trace, inspect, compactions, narrator, onlooker, recording };
}

async function captionsOf({ narrator, recording, compactions }: Page, key: string | undefined, open: OpenView) {
  narrator.narrate({ key, open, recording });
  await compactions.loaded;
  return narrator.narrate({ key, open, recording }).beats;
}

/** Returns the view and its input for a caption, in the live lab or after a jump to it. */
function showCaption(page: Page, caption: Beat, beats: readonly Beat[], following: Following, choice?: Choice) {
  const { lab, trace } = page;
  const lists = { beats, steps: beats, outline: beats, length: trace.length };
  const views = { rulesOf, subjectOfCaption };
  const position = choice === undefined ? caption : 'live';
  const narrative = {
    story: { ...lists, source: page, framing: page, isWatched: false, views, following },
    page: { ...VISIBLE_PAGE, position },
    caption: { ...NO_CAPTION, current: caption },
    steppedTo: undefined,
    choice: choice ?? { view: 'recorded' },
  } as const;

  // The user steps to each caption, which sets the key.
  const key = keyAtPlayhead({ ...narrative, page: { ...VISIBLE_PAGE, position: caption } }) ?? following.choices.key;
  const { stage, subject } = narrated(narrative, { ...following.choices, key }, viewAt(page, position));
  const playhead = position === 'live' ? { at: lab.now(), index: trace.length } : caption;
  return { stage, moment: momentOf(page, { selection: subject, caption }, playhead) };
}

type Shown = Pick<Moment, 'selection'> & { readonly caption: Beat };

function momentOf(
  { lab, trace }: Page,
  { selection, caption }: Shown,
  { at, index }: Pick<Moment, 'at' | 'index'> = caption,
) {
  const view = index === trace.length ? trace.latest() : trace.copyAtIndex(index);
  return { trace, settings: lab.config, at, index, view, nodes: nodesInView(view, lab), selection, caption };
}

interface Reading {
  readonly shows: readonly unknown[];
  readonly says: unknown;
}

/** For each view: what its model shows, in the terms of `named`, and what it says. */
const READERS: Record<Stage, (moment: Moment & Shown, page: Page) => Reading | Promise<Reading>> = {
  ring(moment) {
    return { shows: [`key ${moment.selection.key}`], says: networkModel(moment).request };
  },

  traffic(moment) {
    const { period, data, headline, detail } = trafficModel(moment);
    const visible = data.bands.filter(({ from, to }) => from < to || to === moment.at).map((band) => band.period);
    const counted = data.marks.length + data.aggregates.length > 0 ? visible : [];
    expect([undefined, ...counted].includes(period), `“${headline}” is about a plotted period`).toBe(true);

    const marks = data.marks.map(({ key }) => `key ${key}`);
    return {
      shows: [...marks, `period ${period?.from}`, data.backlog.at(-1)?.hints && 'hints'],
      says: [headline, detail],
    };
  },

  messages(moment, { onlooker, recording }) {
    const { steps } = onlooker.narrate({ open: { stage: 'messages' }, recording });
    const { request, headline, sequence } = messagesModel(moment, { steps, isBrief: true });
    return {
      shows: [`key ${request?.key}`, request?.request],
      says: [headline, sequence.items.map(({ text }) => text)],
    };
  },

  versions(moment) {
    const { model, headline, detail } = versionsModel(moment, moment.selection.key ?? '', {});
    const { cells } = layoutGraph([...model.key.versions.values()], new Set());
    return { shows: [`key ${model.name}`, ...cells.keys()], says: [headline, detail] };
  },

  gossip(moment) {
    const { state, round, headline } = gossipModel(moment) ?? {};
    const { cards } = layOutGossip(state?.nodes ?? [], [], ROOM);
    const flights = round?.flights.filter(({ from, to }) => cards.has(from) && cards.has(to)) ?? [];
    return { shows: flights.map(({ from, to }) => `${from}>${to}`), says: headline };
  },

  async merkle(moment, { inspect }) {
    const { query, round } = merkleSubject(moment, {});
    const survey = await inspect(query, round?.startedAt ?? moment.at);
    const model = merkleModel(moment, {}, { survey });
    const { scene, outline, bucket, repair, isStored } = model;
    assert(survey !== undefined && scene !== undefined, moment.caption.text);

    const request = { scene: outline ?? scene, focus: bucket, hasHashes: true, hasKeys: true };
    const compared = layOutMerkle(request, ROOM).nodes.filter(({ id }) => scene.hashes.has(id));
    const level = Math.max(...compared.map((node) => levelOf(shownInChain(scene, node))));
    return {
      shows: [...scene.pair, `key ${repair?.key ?? query.key}`, `level ${level}`],
      says: [headlineOf(model, true), scene, bucket, repair, isStored],
    };
  },

  async storage(moment, { inspect, compactions }) {
    const node = storageNode(moment, moment.selection, false);
    assert(node !== undefined);
    const choices = { asked: storageSubject(moment, node) };
    const result = await inspect(engineQuery(choices.asked), moment.at);
    const snapshot = storageModel(moment, choices, { result });
    const { headline, compaction, mergeStep = 0, readStep } = storageStep(moment, choices, snapshot, compactions);
    assert(result !== undefined && snapshot.engine !== undefined && headline !== undefined);

    const { picture } = snapshot.engine;
    const says = [headline, picture];
    if (compaction === undefined) {
      const { cards } = layOutEngine(picture, headline, [], ROOM);
      const searched = cards.find(({ place }) => place === picture.read?.steps[readStep?.step ?? -1]?.place);
      return { shows: [headline.node, `key ${choices.asked.key}`, `place ${searched?.place}`], says };
    }

    const inputs = withCompaction(picture, compaction, mergeStep).levels[0]?.tables ?? [];
    const { key, entries } = compaction.keys[mergeStep - 1] ?? {};
    const listed = inputs.flatMap(entriesOf).map(({ sequence }) => sequence);
    const isPlaced = entries?.every(({ entry }) => listed.includes(entry.sequence));
    return { shows: [headline.node, `${inputs.length} inputs`, isPlaced && `key ${key?.slice(2)}`], says };
  },
};

async function expectPicture(page: Page, stage: Stage, moment: Moment & Shown): Promise<string> {
  const { caption } = moment;
  const names = named(page, caption, { stage });
  expect((await READERS[stage](moment, page)).shows, caption.text).toEqual(expect.arrayContaining([...names]));
  return `${stage} ${caption.kind} ${caption.at} ${names}`;
}

/** Returns what Story and a view say with the playhead at the caption. */
async function statementsAt(page: Page, stage: Stage, shown: Shown) {
  const moment = momentOf(page, shown);
  const { lines } = storyModel(moment, { ...page.onlooker.narrate(), isLive: false });
  const requests = lines.flatMap(({ request, isLater, faults = [] }) =>
    request === undefined || isLater ? [] : `${request.request} ${request.outcome} ${faults.map(({ text }) => text)}`,
  );
  return structuredClone({ requests, view: (await READERS[stage](moment, page)).says });
}

const versionsIn = ({ statement }: Beat): readonly string[] =>
  ('versions' in statement ? (statement.versions ?? []) : []).flatMap(({ id }) => id ?? []);

/** Lists what the caption names. A level's sentence has no nodes, so they come from the event that it describes. */
function named({ trace }: Page, caption: Beat, { stage }: OpenView): readonly string[] {
  const { statement, kind, key, text, events } = caption;
  const event = trace.eventAt(events[0] ?? -1);
  if (stage === 'merkle' && event?.kind === 'MerkleLevelCompared' && kind !== 'merkle-roots-agree')
    return [event.node, event.peer, `level ${event.level}`];
  if (stage === 'merkle' && 'peer' in statement && !('action' in statement))
    return [statement.node, statement.peer, ...('example' in statement ? [`key ${statement.example.name}`] : [])];

  if (statement.kind === 'traffic-period') return [`period ${statement.period.from}`];
  if (statement.kind === 'traffic-hints') return ['hints'];
  if (stage === 'messages' && caption.request !== undefined) return [caption.request];

  if (statement.kind === 'gossip-sent') return statement.to.map((to) => `${statement.node}>${to}`);
  if (statement.kind === 'gossip-merged' && kind === statement.kind) return [`${statement.from}>${statement.node}`];
  if (statement.kind === 'place-searched')
    return [statement.node, `key ${statement.key.name}`, `place ${statement.place}`];
  if (statement.kind === 'compaction-ended' && caption.subject !== undefined)
    return [
      statement.node,
      `${statement.inputs} inputs`,
      ...(kind === 'key-merged' ? [`key ${text.split(/[“”]/)[1]}`] : []),
    ];
  return key === undefined ? [] : [`key ${key}`, ...(stage === 'versions' ? versionsIn(caption) : [])];
}

/** Fails if a version has another name than before, or shares it with another value of its key. */
function checkNames({ versions }: ClusterView, known: Map<string, string>): void {
  for (const [key, history] of versions) {
    const digests = new Map<string, string | undefined>();
    for (const { id, name, value } of history.versions.values()) {
      expect(name, `${id} of ${key}`).toBe(known.get(`${id} ${key}`) ?? name);
      expect(value?.digest, `${name} of ${key}`).toBe(digests.get(name) ?? value?.digest);
      known.set(`${id} ${key}`, name);
      digests.set(name, value?.digest);
    }
  }
}

async function giveLecture(lab: ObservableLab, seed: number, names: Map<string, string>) {
  const inspections = new Map<string, unknown>();
  const random = randomStream(seed, 'lecture');
  const page = openPage(lab, inspections);
  const views: ViewChange[] = [{ at: labTime(0), stage: 'ring' }];
  const seen: string[] = [];
  const said: { stage: Stage; shown: Shown; statements: unknown }[] = [];
  let key: string | undefined;

  /** Plays one action in one view, which stays open until the action's effects are over. */
  const scene = async (view: OpenView, action: () => Promise<unknown>, waitMs = 300) => {
    const from = lab.trace.length;
    const open = view.stage === 'merkle' ? { ...view, key } : view;
    views.push({ ...open, at: lab.now(), after: eventsBefore(lab.trace, lab.now(), from) });
    await captionsOf(page, key, open);
    const acting = action();
    const choices = { key, node: open.node, stage: parseStage(open.stage) ?? 'ring' };
    const following = { choices };
    // Traffic does not wait for its captions, so its live plot is ahead of them.
    const choice = open.stage === 'traffic' ? undefined : ({ view: 'chosen' } as const);
    await acting;
    await lab.runFor(waitMs);

    const captions = await captionsOf(page, key, open);
    for (const caption of captions.filter(({ index }) => index > from)) {
      const { stage, moment } = showCaption(page, caption, captions, following, choice);
      seen.push(await expectPicture(page, stage, moment));
      said.push({ stage, shown: moment, statements: await statementsAt(page, stage, moment) });
    }
    checkNames(lab.trace.latest(), names);
    return captions.filter(({ index }) => index > from);
  };

  const put = async (name: string) => {
    const person = {
      name: 'Ada',
      city: pick(random, ['London', 'Paris', 'Oslo']),
      plan: pick(random, ['free', 'pro']),
    };
    const value = pick(random, [person, person, 1, '1', ['pen', 'ink'], 'pen, ink']);
    key = name;
    await lab.client(pick(random, ['phone', 'laptop'])).put(name, value);
  };
  const replicaOf = (name = '') => pick(random, homeReplicasOf(lab.trace.latest(), name));

  const scenes = {
    puts: async () => {
      for (let i = 0; i < 3; i++)
        await scene({ stage: pick(random, ['ring', 'versions', 'messages']) }, () => put(pick(random, KEYS)));
    },
    gossip: async () => {
      const node = pick(random, NODES);
      await scene({ stage: 'ring' }, () => put(pick(random, KEYS)));
      const [sent] = await scene({ stage: 'gossip', node }, async () => undefined, 2000);
      expect(sent?.statement).toMatchObject({ kind: 'gossip-sent', node });
    },
    handoff: async () => {
      const node = replicaOf(key);
      await scene({ stage: 'ring' }, () => lab.kill(node));
      await scene({ stage: 'messages' }, () => put(key ?? ''));
      await scene({ stage: 'versions' }, () => lab.start(node), 3000);
    },
    wipe: async () => {
      const chosen = random.chance(0.5) ? pick(random, KEYS) : undefined;
      const home = homeReplicasOf(lab.trace.latest(), chosen ?? key ?? '');
      const range = chosen && home.toSorted().join();
      const captions = await scene({ stage: 'merkle', range }, () => lab.wipe(replicaOf(chosen ?? key)), 3000);

      // The selected range, or else the selected key, decides which of the rebuild's rounds is narrated.
      const narrated = captions.find(({ kind }) => kind === 'merkle-roots-differ')?.subject;
      expect(narrated).toMatchObject({ range: home.toSorted().join() });
    },
    storage: async () => {
      const node = replicaOf(key);
      const writer = lab.client('shop');
      for (const value of ['old', 'new']) {
        await scene({ stage: 'storage', node }, () => writer.put(key ?? '', value, { via: node }));
        await scene({ stage: 'storage', node }, () => lab.flush(node));
      }
      await scene({ stage: 'storage', node }, () => lab.compact(node));
      await scene({ stage: 'storage', node }, () => lab.client('phone').get(key ?? '', { via: node }));
    },
  };

  for (const name of KEYS) await scene({ stage: 'ring' }, () => put(name));
  await scene({ stage: 'ring' }, () => put('usre:42'));
  for (const play of random.sample(Object.values(scenes), 5)) await play();

  await scene({ stage: 'traffic' }, () => lab.startLoad({ perSecond: 200, keys: 40, durationMs: 2200 }), 1800);
  await scene({ stage: 'traffic' }, () => lab.partition([['n1', 'n2']]), 2500);
  await scene({ stage: 'traffic' }, () => lab.heal(), 3000);
  expect(lab.view('requests').recent.size).toBe(500);

  expect(new Set(said.map(({ stage }) => stage))).toEqual(new Set(STAGES));
  for (const { stage, shown, statements } of said)
    expect(await statementsAt(page, stage, shown), shown.caption.text).toEqual(statements);
  return { views, seen, inspections };
}

it.each(sweep({ whole: 20, sample: 2 }))(
  'lecture %i has the pictures of its captions',
  { tags: 'long' },
  async (seed) => {
    const sessions = new Sessions();
    const lab = await sessions.create({ merkleBuckets: [64, 8][seed % 2] }, seed);
    const names = new Map<string, string>();
    const { views, seen, inspections } = await giveLecture(lab, seed, names);
    for (const kind of ['merkle-level', 'gossip-merged', 'place-searched', 'key-merged'])
      expect(seen.join()).toContain(kind);

    const run = parseRun(serialiseRun(await captureRun(lab, 'Lecture', { fromStart: true, views })));
    const saved = await replayWithHistory(run);
    const page = openPage(saved, inspections, { views: run.shown?.views ?? [], until: saved.now() });
    const captions = await captionsOf(page, undefined, { stage: 'ring' });

    const recordedView = (caption: Beat) => page.narrator.recordedView(page.recording, caption);
    const following = {
      choices: { stage: 'ring' },
      shared: {},
      recordedView,
    } as const;
    const jumps: string[] = [];
    for (const caption of captions.filter(({ kind }) => kind !== 'view-opened')) {
      const { stage, moment } = showCaption(page, caption, captions, following);
      jumps.push(await expectPicture(page, stage, moment));
    }
    expect(jumps).toEqual(seen);
    checkNames(saved.trace.latest(), names);

    sessions.crash();
    const reloaded = await sessions.resume(undefined, { created: lab.opened.created, at: lab.resumeAt });
    const history = new TraceLog();
    history.append(lab.events());
    reloaded.prependHistory(history);
    await reloaded.runFor(100);
    checkNames(reloaded.trace.latest(), names);
    await Promise.all([saved.close(), reloaded.close()]);
  },
);
