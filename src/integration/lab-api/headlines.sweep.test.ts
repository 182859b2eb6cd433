// Checks the headlines of the views, and the Overview's rows and figures, under random requests and faults.
// @module-tag long
import { expect, it } from 'vitest';
import { type NodeId, nodeId } from '#base/ids.ts';
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import { sweep } from '#base/testing/sweep.ts';
import { toneOf } from '#laboratory/views/gossip/belief-squares.tsx';
import { replicasOfRange } from '#laboratory/views/merkle/merkle-text.ts';
import { keyModelOf } from '#laboratory/views/versions/key-model.ts';
import type { ObservableLab, OperationResult } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { fallbacksOf, homeReplicasOf } from '#simulator/trace/facts/home-replicas.ts';
import { keyStateOf } from '#simulator/trace/facts/replicas.ts';
import { gossipFinding } from '#simulator/trace/headlines/gossip-finding.ts';
import { resolveFocus } from '#simulator/trace/headlines/gossip-focus.ts';
import { gossipHeadline } from '#simulator/trace/headlines/gossip-headline.ts';
import { comparisonHeadline, roundHeadline } from '#simulator/trace/headlines/merkle-headline.ts';
import { simulateRead } from '#simulator/trace/headlines/read-steps.ts';
import { replicaDifferences } from '#simulator/trace/headlines/replica-differences.ts';
import { type RequestHeadline, requestHeadline } from '#simulator/trace/headlines/request-headline.ts';
import { spreadHeadline } from '#simulator/trace/headlines/spread-headline.ts';
import { type Engine, storageHeadline } from '#simulator/trace/headlines/storage-headline.ts';
import { versionsHeadline } from '#simulator/trace/headlines/versions-headline.ts';
import { versionsNote } from '#simulator/trace/headlines/versions-note.ts';
import { NewsHistory } from '#simulator/trace/log/news-history.ts';
import { FINDING_CHECKS, GOSSIP_CHECKS, SPREAD_CHECKS } from '../testing/gossip-checks';
import {
  type Checks,
  type Claims,
  COMPARISON_CHECKS,
  type EngineTruth,
  type KeyTruth,
  REQUEST_CHECKS,
  ROUND_CHECKS,
  type SentRequest,
  STORAGE_CHECKS,
  VERSIONS_CHECKS,
  type Witness,
} from '../testing/headline-checks';
import { DIFFERENCE_CHECKS, HEARTBEAT_CHECKS, NOTE_CHECKS, PLACEMENT_CHECKS } from '../testing/row-checks';

const KEYS = ['a', 'b', 'c'];
const STEPS = 70;
const TICK_MS = 40;
const MAX_TABLES = 4;

const CHECKS = {
  messages: REQUEST_CHECKS,
  versions: VERSIONS_CHECKS,
  merkle: COMPARISON_CHECKS,
  round: ROUND_CHECKS,
  storage: STORAGE_CHECKS,
  gossip: GOSSIP_CHECKS,
  finding: FINDING_CHECKS,
  spread: SPREAD_CHECKS,
  placement: PLACEMENT_CHECKS,
  differences: DIFFERENCE_CHECKS,
  note: NOTE_CHECKS,
  heartbeat: HEARTBEAT_CHECKS,
};

/** The first headline of each view and kind, and the kinds whose check has rejected it at some other moment. */
const samples = new Map<string, { readonly kind: string }>();
const rejected = new Set<string>();

class CheckedRun implements Witness {
  readonly states = new Map<NodeId, 'running' | 'paused' | 'down'>();
  side: readonly NodeId[] = [];
  readonly requests: SentRequest[] = [];
  readonly keepsSiblings: boolean;
  readonly findings = new Set<string>();
  readonly checked = new Set<string>();
  private readonly news = new Map<NodeId, NewsHistory>();
  private readonly nodes: readonly NodeId[];
  private readonly all: LabEvent[] = [];
  private readonly byKind = new Map<string, LabEvent[]>();

  constructor(
    readonly lab: ObservableLab,
    private readonly random: RandomStream,
  ) {
    this.nodes = lab.config.nodes.map(({ id }) => id);
    this.keepsSiblings = lab.config.conflicts !== 'last-write-wins';
    for (const node of this.nodes) this.states.set(node, 'running');
  }

  get now(): number {
    return this.lab.now();
  }

  /** Filters the trace once for each moment and list of kinds. */
  readonly events = ((...kinds: readonly string[]) =>
    this.byKind.getOrInsertComputed(`${kinds}`, () =>
      this.all.filter(({ kind }) => kinds.includes(kind)),
    )) as Witness['events'];

  async step(): Promise<void> {
    const { random } = this;
    if (random.chance(0.3)) await this.injectFault();
    await this.sendRequest();

    const [ticks, tickMs] = random.chance(0.5) ? [4, 8] : [5, 250];
    for (let i = 0; i < ticks; i++) await this.advance(tickMs);
    await this.checkStoredData();
  }

  private judge<Headline extends { kind: string }, Truth>(
    view: keyof typeof CHECKS,
    checks: Checks<Headline, Truth>,
    headline: { readonly kind: string },
    truth: Truth,
  ): void {
    const falseClaims = (said: { kind: string }) => {
      const check = checks[said.kind as Headline['kind']] as (said: unknown, truth: Truth) => Claims;
      return Object.entries(check(said, truth)).flatMap(([claim, isTrue]) => (isTrue === true ? [] : claim));
    };

    this.checked.add(view);
    for (const claim of falseClaims(headline))
      if (this.findings.size < 5)
        this.findings.add(`${view} ${claim} at ${this.now}: ${JSON.stringify(headline).slice(0, 240)}`);

    samples.getOrInsertComputed(`${view} ${headline.kind}`, () => headline);
    for (const [name, sample] of samples)
      if (name.startsWith(view) && !rejected.has(name) && falseClaims(sample).length > 0) rejected.add(name);
  }

  private witness(): Witness {
    const { now, states, side, requests, keepsSiblings, events } = this;
    return { now, states, side, requests, keepsSiblings, events };
  }

  private async injectFault(): Promise<void> {
    const { lab, random, states } = this;
    const [stopped, state] = [...states].find(([, each]) => each !== 'running') ?? [];
    if (stopped !== undefined && random.chance(0.7)) {
      await (state === 'down' ? lab.start(stopped) : lab.resumeNode(stopped));
      states.set(stopped, 'running');
      return;
    }

    const node = pick(random, this.runningNodes());
    const fault = pick(random, ['down', 'paused', 'partition', 'partition', 'wipe'] as const);
    if (fault === 'partition') {
      const isHealing = this.side.length > 0;
      this.side = isHealing ? [] : [...new Set([node, pick(random, this.nodes)])];
      await (isHealing ? lab.heal() : lab.partition([this.side]));
    } else if (fault === 'wipe') await lab.wipe(node);
    else if (this.runningNodes().length > 2) {
      await (fault === 'down' ? lab.kill(node) : lab.pauseNode(node));
      states.set(node, fault);
    }
  }

  private runningNodes(): readonly NodeId[] {
    return this.nodes.filter((node) => this.states.get(node) === 'running');
  }

  private async sendRequest(): Promise<void> {
    const { lab, random } = this;
    const op = pick(random, ['get', 'get', 'put', 'put', 'put', 'delete'] as const);
    const key = pick(random, KEYS);
    const value = op === 'put' ? `${this.requests.length} `.repeat(30) : undefined;
    const client = lab.client(pick(random, ['phone', 'laptop']));
    const options = { via: pick(random, this.runningNodes()) };
    const sentAt = this.now;

    const responses: OperationResult[] = [];
    const sending = op === 'put' ? client.put(key, value ?? '', options) : client[op](key, options);
    // A delete without a context is rejected before it is sent.
    const sent = sending.then(
      (result) => responses.push(result),
      () => 0,
    );
    let isOver = false;
    void sent.then(() => {
      isOver = true;
    });

    const said: { headline: RequestHeadline; now: number }[] = [];
    do {
      await this.advance(TICK_MS);
      const view = lab.trace.latest();
      const request = [...view.requests.recent.values()].findLast(({ startedAt }) => startedAt >= sentAt);
      if (request !== undefined) said.push({ headline: requestHeadline(request, view), now: this.now });
    } while (!isOver);

    const [result] = responses;
    if (result === undefined) return;
    const request = { op, key, value, sentAt, result };
    for (const { headline, now } of said)
      this.judge('messages', REQUEST_CHECKS, headline, { ...this.witness(), ...request, now });
    this.requests.push(request);
  }

  /** Lets time pass, and checks the headlines that need no inspection. */
  async advance(ms: number): Promise<void> {
    const { lab, nodes } = this;
    await lab.runFor(ms);
    this.all.push(...lab.events().slice(this.all.length));
    this.byKind.clear();
    const view = lab.trace.latest();

    const state = { view, at: this.now, nodes, settings: lab.config };
    for (const subject of [undefined, pick(this.random, nodes)]) {
      const focus = resolveFocus(state, subject);
      if (focus !== undefined) this.judge('gossip', GOSSIP_CHECKS, gossipHeadline(state, focus), this);
    }

    this.judge('finding', FINDING_CHECKS, gossipFinding(state), this);
    for (const observer of nodes.slice(0, MAX_TABLES))
      for (const subject of nodes.slice(0, MAX_TABLES)) {
        const cell = { kind: toneOf(state, observer, subject), observer, subject };
        if (cell.kind in HEARTBEAT_CHECKS) this.judge('heartbeat', HEARTBEAT_CHECKS, cell, this);
      }

    const silent = nodes.find((node) => this.states.get(node) !== 'running') ?? this.side[0];
    const subject = silent ?? (nodes[this.all.length % nodes.length] as NodeId);
    const spread = this.news
      .getOrInsertComputed(subject, () => new NewsHistory(lab.trace, subject))
      .seek(lab.trace.length);
    this.judge('spread', SPREAD_CHECKS, spreadHeadline({ ...state, spread, isSilent: silent !== undefined }), this);

    for (const round of view.merkle.latest.values())
      if ((round.endedAt ?? this.now) >= this.now - 1000 * ms)
        this.judge('round', ROUND_CHECKS, roundHeadline(round), { ...this.witness(), round: round.round });
  }

  private checkRows(keys: readonly KeyTruth[]): void {
    const view = this.lab.trace.latest();
    for (const truth of keys) {
      const request = [...view.requests.recent.values()].findLast(({ key }) => key === truth.key);
      const fallbacks = fallbacksOf(view, truth.key, request);
      const kind = fallbacks.length === 0 ? 'replicas' : 'fallbacks';
      const placement = { kind, replicas: homeReplicasOf(view, truth.key), fallbacks, request: request?.request };
      this.judge('placement', PLACEMENT_CHECKS, placement, truth);

      const note = versionsNote(keyStateOf(view, truth.key));
      if (note !== undefined) this.judge('note', NOTE_CHECKS, note, truth);
    }

    // The row counts all keys, and some scenes write others.
    const truth = { ...this.witness(), keys, replicaCount: this.lab.config.n };
    if ([...view.versions.keys()].every((name) => keys.some(({ key }) => key === name)) && keys.length === KEYS.length)
      this.judge('differences', DIFFERENCE_CHECKS, replicaDifferences(view), truth);
  }

  async checkStoredData(node = pick(this.random, this.nodes), key = pick(this.random, KEYS)): Promise<void> {
    const { lab, nodes } = this;
    const view = lab.trace.latest();
    const stored: Pick<KeyTruth, 'key' | 'records' | 'home'>[] = [];
    for (const key of KEYS) {
      const { result } = await lab.inspect({ kind: 'Records', key, nodes });
      stored.push({ key, records: result.nodes, home: preferenceListOf(lab.config, key, []) });
    }

    const readable = stored.filter(({ records }) => records.every(({ problem }) => problem === undefined));
    for (const truth of readable.filter(({ key }) => view.versions.has(key))) {
      const model = keyModelOf({ view, settings: lab.config, selection: {} }, truth.key);
      const { request, missed } = model.staleRead ?? {};
      const staleRead = request &&
        missed && { returned: request.request, missed: missed.id, wentBack: !request.missed };
      const dotOf = (label: string) => [...model.key.versions.values()].find((each) => each.label === label)?.dot;
      this.judge('versions', VERSIONS_CHECKS, versionsHeadline(model, staleRead), {
        ...this.witness(),
        ...truth,
        dotOf,
      });
    }

    this.checkRows(readable.map((truth) => ({ ...this.witness(), ...truth, dotOf: () => undefined })));

    const { comparison } = (await lab.inspect({ kind: 'Merkle', changes: [], nodes })).result;
    if (comparison !== undefined) {
      const replicas = replicasOfRange(comparison.range);
      const range = stored.flatMap(({ home, records }) =>
        home.every((node) => replicas.includes(node)) ? [records] : [],
      );
      // The keys of a very large range are not counted.
      const { counts } = comparison;
      for (const compared of [comparison, { ...comparison, counts: undefined }])
        this.judge('merkle', COMPARISON_CHECKS, comparisonHeadline(compared, true), { range, counts });
    }

    const own = stored.map((each) => each.records.find((records) => records.node === node)?.replica);
    const { result: contents } = await lab.inspect({ kind: 'Engine', node, key: `d/${key}` });
    const truth = {
      ...this.witness(),
      contents,
      replica: own[KEYS.indexOf(key)],
      hasKeys: own.some(Boolean),
      memtableLimitBytes: lab.config.memtableBytes,
    };
    const judgeEngine = (engine: Partial<Engine>, facts: Partial<EngineTruth> = {}) => {
      const headline = storageHeadline({ view, node, contents, read: undefined, followsPuts: true, ...engine });
      this.judge('storage', STORAGE_CHECKS, headline, { ...truth, ...facts });
    };

    judgeEngine({});
    judgeEngine({ followsPuts: false });
    judgeEngine({ view: lab.trace.earliestView() }, { events: () => [] });
    if (this.states.get(node) === 'down') return;

    const read = simulateRead(contents, view.storage.get(node)?.lastRead);
    if (read.tookPlace) judgeEngine({ read });
  }
}

async function openRun(settings: Parameters<typeof create>[0], seed = 1): Promise<CheckedRun> {
  const lab = (await create(settings, { seed })) as ObservableLab;
  await lab.pause();
  return new CheckedRun(lab, randomStream(seed, 'headlines'));
}

async function checkRun(seed: number, steps = STEPS): Promise<CheckedRun> {
  const settings = {
    nodes: 4,
    conflicts: seed % 3 === 0 ? 'last-write-wins' : 'siblings',
    ...(seed % 2 === 0 && { r: 1, w: 1 }),
    memtableBytes: 512,
    merkleBuckets: 8,
    gossipIntervalMs: 250,
    suspectAfterMs: 1250,
    tombstoneGraceMs: 2000,
  } as const;

  const run = await openRun(settings, seed);
  for (let step = 0; step < steps; step++) await run.step();
  await run.lab.close();
  return run;
}

it.each(sweep({ whole: 40, sample: 1 }))('every headline is true: seed %i', async (seed) => {
  const { findings, checked } = await checkRun(seed);
  expect([...findings]).toEqual([]);
  expect(checked.size).toBe(Object.keys(CHECKS).length);
});

it.each([
  ['a fallback that acknowledges after the quorum is complete has not helped a put', 7520039, 20],
  ['a node that resumes after a pause has not restarted', 7520004, 8],
  ['replicas that have purged a tombstone do not hold it', 7520040, 50],
])('%s', async (_, seed, steps) => {
  expect([...(await checkRun(seed, steps)).findings]).toEqual([]);
});

const n1 = nodeId('n1');

it('a fallback beyond a partition is asked in vain, and does not stand in', async () => {
  const run = await openRun({});
  const [first = n1] = preferenceListOf(run.lab.config, 'a', []);
  run.side = [first];
  await run.lab.partition([run.side]);
  await settled(run, run.lab.put('a', 'pen', { via: first }));
  await run.checkStoredData();

  expect(run.events('MessageSent').filter(({ type }) => type === 'ReplicatePut').length).toBeGreaterThan(2);
  expect([...run.findings]).toEqual([]);
  await run.lab.close();
});

it('a crash during a partition is not the cause of earlier verdicts', async () => {
  const run = await openRun({ antiEntropy: false });
  await run.advance(2000);
  run.side = [n1, nodeId('n2')];
  await run.lab.partition([run.side]);
  for (let second = 0; second < 40; second++) {
    if (second === 25) {
      await run.lab.kill('n4');
      run.states.set(nodeId('n4'), 'down');
    }
    await run.advance(1000);
  }

  expect([...run.findings]).toEqual([]);
  await run.lab.close();
});

/** Sends a request, and lets the paused lab run until it has ended. */
async function settled<Result>(run: CheckedRun, request: Promise<Result>): Promise<Result> {
  await run.advance(500);
  return request;
}

/** States that random faults do not reach. */
const SCENES: readonly (readonly [Parameters<typeof create>[0], (run: CheckedRun) => Promise<void>])[] = [
  [{ nodes: 513, antiEntropy: false }, (run) => run.advance(1)],
  [
    { nodes: 3 },
    async (run) => {
      await run.lab.setLink('n1', 'n3', { latency: 80 });
      void run.lab.put('a', 'pen', { via: 'n1' });
      await run.advance(50);
    },
  ],
  [
    { nodes: 5 },
    async (run) => {
      const home = preferenceListOf(run.lab.config, 'a', []);
      run.side = [...run.states.keys()].filter((node) => !home.includes(node));
      await run.lab.partition([run.side]);
      await run.advance(8000);
      await settled(run, run.lab.put('a', 'pen', { via: run.side[0] ?? '' }));
    },
  ],
  [
    { nodes: 3 },
    async (run) => {
      await run.lab.kill(n1);
      await run.lab.importDisk(n1, await run.lab.exportDisk(n1));
      run.states.set(n1, 'down');
      await run.advance(100);
    },
  ],
  [
    { nodes: 3 },
    async (run) => {
      for (const node of run.states.keys()) {
        await run.lab.pauseNode(node);
        run.states.set(node, 'paused');
      }
      await run.advance(100);
    },
  ],
  [
    { nodes: 1, n: 1, r: 1, w: 1 },
    async (run) => {
      await run.advance(100);
      await run.checkStoredData();
      await run.lab.kill(n1);
      run.states.set(n1, 'down');
      await run.lab.importDisk(n1, await run.lab.exportDisk(n1));
      await run.advance(100);
    },
  ],
  [
    { nodes: 3, r: 3, clockLimit: 1, antiEntropy: false, hintedHandoff: false },
    async (run) => {
      const { lab } = run;
      await settled(run, lab.client('phone').put('a', 'pen', { via: 'n1' }));
      await lab.partition([[n1]]);
      run.side = [n1];
      await settled(run, lab.client('phone').put('a', 'ink', { via: 'n2' }));
      await lab.heal();
      run.side = [];
      await settled(run, lab.get('a'));
    },
  ],
  [
    { nodes: 1, n: 1, r: 1, w: 1, tombstoneGraceMs: 1000 },
    async (run) => {
      const phone = run.lab.client('phone');
      await settled(run, phone.get('a'));
      await run.checkStoredData(n1, 'a');

      await settled(run, phone.put('a', 'pen'));
      await settled(run, run.lab.flush(n1));
      await settled(run, phone.get('a'));
      await run.checkStoredData(n1, 'a');

      await settled(run, phone.delete('a'));
      await run.advance(6000);
    },
  ],
  [
    { nodes: 1, n: 1, r: 1, w: 1, memtableBytes: 32_768, antiEntropy: false },
    async (run) => {
      for (let i = 0; run.events('CompactionStarted').length === 0; i++)
        await settled(run, run.lab.put(`key ${i % 25} ${i}`, 'pen'.repeat(500)));
    },
  ],
  [
    { nodes: 3, tombstoneReap: 'grace-only', tombstoneGraceMs: 1000, antiEntropyIntervalMs: 500, hintedHandoff: false },
    async (run) => {
      const phone = run.lab.client('phone');
      await settled(run, phone.put('a', 'pen', { via: 'n2' }));
      await run.lab.kill(n1);
      run.states.set(n1, 'down');
      const sentAt = run.now;
      const result = await settled(run, phone.delete('a', { via: 'n2' }));
      run.requests.push({ op: 'delete', key: 'a', value: undefined, sentAt, result });
      await run.advance(5000);
      await run.lab.start(n1);
      run.states.set(n1, 'running');
      await run.advance(3000);
    },
  ],
];

it('reaches every kind of headline, and each check rejects its headline at another moment', {
  tags: 'nightly',
  timeout: 300_000,
}, async () => {
  for (const [settings, play] of SCENES) {
    const run = await openRun(settings);
    await play(run);
    await run.checkStoredData(n1, 'a');
    expect([...run.findings]).toEqual([]);
    await run.lab.close();
  }
  for (const seed of [2, 3, 4, 6, 7520040]) expect([...(await checkRun(seed)).findings]).toEqual([]);

  const kinds = Object.entries(CHECKS).flatMap(([view, checks]) =>
    Object.keys(checks).map((kind) => `${view} ${kind}`),
  );
  expect(kinds.filter((kind) => !samples.has(kind))).toEqual([]);
  expect(kinds.filter((kind) => !rejected.has(kind))).toEqual([]);
});
