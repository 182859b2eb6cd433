// Checks the headlines of Messages, Versions, Merkle, Storage and Gossip under random requests and faults.
// @module-tag long
import { expect, it } from 'vitest';
import { getOrInsert } from '../../base/collections';
import type { NodeId } from '../../base/ids';
import { pick, type RandomStream, randomStream } from '../../base/random';
import { sweep } from '../../base/testing/sweep';
import type { ObservableLab, OperationResult } from '../../lab/api/lab-api';
import { create } from '../../lab/node-lab';
import { preferenceListOf } from '../../lab/settings/ring-queries';
import type { LabEvent } from '../../trace/events/event';
import { resolveFocus } from '../../trace/headlines/gossip-focus';
import { gossipHeadline } from '../../trace/headlines/gossip-headline';
import { comparisonHeadline, roundHeadline } from '../../trace/headlines/merkle-headline';
import { simulateRead } from '../../trace/headlines/read-steps';
import { type RequestHeadline, requestHeadline } from '../../trace/headlines/request-headline';
import { storageHeadline } from '../../trace/headlines/storage-headline';
import { versionsHeadline } from '../../trace/headlines/versions-headline';
import { replicasOfRange } from '../../ui/views/merkle/merkle-text';
import { createModelSelector } from '../../ui/views/versions/key-model';
import {
  type Checks,
  type Claims,
  COMPARISON_CHECKS,
  GOSSIP_CHECKS,
  type KeyTruth,
  REQUEST_CHECKS,
  ROUND_CHECKS,
  type SentRequest,
  STORAGE_CHECKS,
  VERSIONS_CHECKS,
  type Witness,
} from '../testing/headline-checks';

const KEYS = ['a', 'b', 'c'];
const STEPS = 70;
const TICK_MS = 40;

class CheckedRun implements Witness {
  readonly states = new Map<NodeId, 'running' | 'paused' | 'down'>();
  side: readonly NodeId[] = [];
  readonly requests: SentRequest[] = [];
  readonly keepsSiblings: boolean;
  readonly findings = new Set<string>();
  readonly checked = new Set<string>();
  private readonly nodes: readonly NodeId[];
  private readonly all: LabEvent[] = [];
  private readonly byKind = new Map<string, LabEvent[]>();

  constructor(
    private readonly lab: ObservableLab,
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
    getOrInsert(this.byKind, `${kinds}`, () =>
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
    view: string,
    checks: Checks<Headline, Truth>,
    headline: Headline,
    truth: Truth,
  ): void {
    const check = checks[headline.kind as Headline['kind']] as ((said: Headline, truth: Truth) => Claims) | undefined;
    this.checked.add(`${view} ${headline.kind}`);
    for (const [claim, isTrue] of Object.entries(check?.(headline, truth) ?? { hasACheck: false }))
      if (isTrue !== true && this.findings.size < 5)
        this.findings.add(`${view} ${claim} at ${this.now}: ${JSON.stringify(headline).slice(0, 240)}`);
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
  private async advance(ms: number): Promise<void> {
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
    for (const round of view.merkle.latest.values())
      if ((round.endedAt ?? this.now) >= this.now - 1000 * ms)
        this.judge('round', ROUND_CHECKS, roundHeadline(round), { ...this.witness(), round: round.round });
  }

  private async checkStoredData(): Promise<void> {
    const { lab, nodes, random } = this;
    const view = lab.trace.latest();
    const stored: Pick<KeyTruth, 'key' | 'records' | 'home'>[] = [];
    for (const key of KEYS) {
      const { result } = await lab.inspect({ kind: 'Records', key, nodes });
      stored.push({ key, records: result.nodes, home: preferenceListOf(lab.config, key, []) });
    }

    for (const truth of stored.filter(({ key }) => view.versions.has(key))) {
      const model = createModelSelector(lab, truth.key)(view, undefined);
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

    const { comparison } = (await lab.inspect({ kind: 'Merkle', changes: [], nodes })).result;
    if (comparison !== undefined) {
      const replicas = replicasOfRange(comparison.range);
      const range = stored.flatMap(({ home, records }) =>
        home.every((node) => replicas.includes(node)) ? [records] : [],
      );
      this.judge('merkle', COMPARISON_CHECKS, comparisonHeadline(comparison, true), range);
    }

    const node = pick(random, nodes);
    const key = pick(random, KEYS);
    const own = stored.map((each) => each.records.find((records) => records.node === node)?.replica);
    const { result: contents } = await lab.inspect({ kind: 'Engine', node, key: `d/${key}` });
    const truth = { ...this.witness(), contents, replica: own[KEYS.indexOf(key)], hasKeys: own.some(Boolean) };
    for (const read of this.states.get(node) === 'down' ? [undefined] : [undefined, simulateRead(contents, undefined)])
      this.judge('storage', STORAGE_CHECKS, storageHeadline({ view, node, contents, read, followsPuts: true }), truth);
  }
}

async function checkRun(seed: number): Promise<CheckedRun> {
  const random = randomStream(seed, 'headlines');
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
  const lab = (await create(settings, { seed })) as ObservableLab;
  await lab.pause();

  const run = new CheckedRun(lab, random);
  for (let step = 0; step < STEPS; step++) await run.step();
  await lab.close();
  return run;
}

it.each(sweep({ whole: 40, sample: 1 }))('every headline is true: seed %i', async (seed) => {
  const { findings, checked } = await checkRun(seed);
  expect([...findings]).toEqual([]);
  expect(new Set([...checked].map((kind) => kind.split(' ')[0])).size).toBe(6);
});

it.each([
  ['a fallback that acknowledges after the response has not helped a put', 3],
  ['a node that a peer hears of again has not always restarted', 6],
])('%s', { tags: 'nightly' }, async (_, seed) => {
  expect([...(await checkRun(seed)).findings]).toEqual([]);
});
