import { describe, expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import type { MessageKind } from '#simulator/trace/events/event.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import { annotationsOf } from '../scene/annotations';
import { movingKeys } from '../scene/moving-keys';
import { type NodeStatus, nodeStatus } from '../scene/node-status';
import { partitionSides } from '../scene/partition-sides';
import { chipsText } from '../scene/value-chips';
import { copyFlows, type Flow, type Followed, isUnawaitedRead, keyFlows, messageFlows, timerFlows } from './flows';
import { spritesAt, stillSprites } from './message-sprites';
import { replicaWaits } from './replica-waits';

/** Its home replicas are n1, n3 and n4, and its first fallback is n2. */
const KEY = 'cart:alice';
const FOLLOWED = { key: KEY, beat: undefined, selected: undefined, hidesValues: false };

const texts = (flows: readonly Flow[]) =>
  flows.map(({ from, to, name, chips }) => `${from}>${to} ${name}${chips.length === 0 ? '' : `: ${chipsText(chips)}`}`);

/** The time just after the first message of this type was sent, to `to` if given. */
const timeOf = (lab: ObservableLab, type: MessageKind, from = 0, to?: string): number =>
  1 +
  (lab.trace
    .events({ from })
    .find((event) => event.kind === 'MessageSent' && event.type === type && (to ?? event.to) === event.to)?.at ??
    Number.NaN);

function shownAt(lab: ObservableLab, at: number, followed: Followed = FOLLOWED) {
  const view = lab.trace.at(at);
  const sprites = spritesAt(view.messages, { at, lingerUs: 1, steps: false, cutSince: () => undefined });
  const request = [...view.requests.recent.values()].at(-1);
  const waits = request === undefined ? [] : replicaWaits(view, request);
  const { clients } = annotationsOf(view, lab.config, { ring: ringOf(lab.config), sides: [] }, KEY);
  return {
    view,
    sprites,
    messages: texts(messageFlows(sprites, view, followed)),
    timers: timerFlows(waits, at, lab.config.replicaTimeoutMs, false),
    client: clients[0],
  };
}

describe('the ring during a request', () => {
  it('keeps the copies and acks that arrived during a lesson step, but not lost or earlier ones', async () => {
    const lab = await create({}, { seed: 1 });
    const copiesSince = (since: number) => texts(copyFlows(lab.trace.latest(), FOLLOWED, since));

    await lab.kill('n3');
    await lab.put(KEY, 'pen', { via: 'n1' });
    await lab.runFor(500);
    expect(copiesSince(0)).toEqual(['n1>n4 write: pen', 'n4>n1 ack', 'n1>n2 hint for n3: pen', 'n2>n1 ack']);

    await lab.start('n3');
    await lab.runFor(5000);
    expect(copiesSince(timeOf(lab, 'DeliverHint'))).toEqual(['n2>n3 hint to n3']);
    await lab.close();
  });

  it('sends a merge under its name, and not with a hash, if its label reads like a sibling’s', async () => {
    await using lab = await create({}, { seed: 1 });
    const seat = { holder: 'ann', price: 80, meal: 'none' };
    const { context = '' } = await lab.put(KEY, seat, { via: 'n1' });
    for (const change of [{ price: 95 }, { meal: 'veg' }]) await lab.put(KEY, { ...seat, ...change }, { context });
    const read = await lab.get(KEY);
    await lab.runFor(500);
    const mergedAt = lab.now();
    await lab.put(KEY, { ...seat, price: 95, meal: 'veg' }, { via: 'n1', context: read.context ?? '' });

    const { messages } = shownAt(lab, timeOf(lab, 'ReplicatePut', mergedAt), { ...FOLLOWED, prefersValues: true });
    expect(messages.toSorted()).toEqual(['n1>n3 write: D4', 'n1>n4 write: D4']);
  });

  it('gives a value one colour at the client, on its way and in a hint, and the next version another', async () => {
    const lab = await create({}, { seed: 1 });
    await lab.kill('n3');
    await lab.put(KEY, 'pen', { via: 'n1' });
    const from = lab.now() + 1;
    await lab.runFor(500);
    await lab.client('phone').put(KEY, 'ink', { via: 'n5' });
    await lab.runFor(500);

    const coloursAt = (at: number) => {
      const { view, sprites, client } = shownAt(lab, at);
      const chips = messageFlows(sprites, view, FOLLOWED).flatMap((flow) => flow.chips);
      return [client?.written, ...chips].map((chip) => `${chip?.text} ${chip?.colour}`);
    };
    expect(coloursAt(timeOf(lab, 'ReplicatePut'))).toEqual(['pen 0', 'pen 0', 'pen 0']);
    expect(coloursAt(timeOf(lab, 'CoordinateWrite'))).toEqual(['ink 1', 'ink 1']);
    expect(coloursAt(timeOf(lab, 'ReplicatePut', from + 500_000, 'n2'))).toEqual(['ink 1', 'ink 1']);
    await lab.close();
  });

  it('names the version on a label that its value would make too long, except in a lesson', async () => {
    const lab = await create({ w: 3 }, { seed: 1 });
    await lab.kill('n3');
    await lab.put(KEY, { status: 'sold', holder: 'ben', price: 95 }, { via: 'n1' });
    const hintAt = timeOf(lab, 'ReplicatePut', 0, 'n2');

    expect(shownAt(lab, timeOf(lab, 'ReplicatePut')).messages).toContain('n1>n4 write: status: sold, …');
    expect(shownAt(lab, hintAt).messages).toEqual(['n1>n2 hint for n3: D1']);
    expect(shownAt(lab, hintAt, { ...FOLLOWED, prefersValues: true }).messages).toEqual([
      'n1>n2 hint for n3: status: sold, …',
    ]);
    await lab.close();
  });

  it('shows no slots for a request that is rejected without asking any replica', async () => {
    const lab = await create({ consistency: 'cp' }, { seed: 1 });
    await lab.partition([['n1']]);
    await lab.runFor(10_000);
    await lab.client('phone').put(KEY, 'pen', { via: 'n1' });
    const inLesson = annotationsOf(lab.trace.latest(), lab.config, { ring: ringOf(lab.config), sides: [] }, KEY, {
      isStill: true,
    });
    expect(inLesson.clients[0]?.response).toBe('unavailable: needs 2 replicas, can reach 1');
    expect(shownAt(lab, lab.now()).client).toMatchObject({ tone: 'bad', quorum: undefined });
  });

  it('follows a hinted handoff: the write, a timer that runs out, the slots, the hint and its delivery', async () => {
    const lab = await create({ w: 3 }, { seed: 1 });
    await lab.kill('n3');
    await lab.client('phone').put(KEY, ['pen', 'cup'], { via: 'n1' });
    await lab.start('n3');
    await lab.runFor(5000);

    const sentAt = timeOf(lab, 'ReplicatePut');
    expect(shownAt(lab, sentAt).messages).toEqual(['n1>n3 write: pen, cup', 'n1>n4 write: pen, cup']);
    expect(shownAt(lab, sentAt).timers).toEqual([]);
    expect(shownAt(lab, sentAt, { ...FOLLOWED, hidesValues: true }).messages).toEqual(['n1>n3 write', 'n1>n4 write']);
    expect(shownAt(lab, sentAt, { ...FOLLOWED, key: 'another key' }).messages).toEqual([]);
    expect(shownAt(lab, timeOf(lab, 'AcknowledgePut')).messages).toContain('n4>n1 ack');

    const waiting = shownAt(lab, sentAt + 60_000);
    expect(texts(waiting.timers)).toEqual(['n1>n3 n3: 40 ms left']);
    expect(waiting.timers[0]?.remaining).toBeCloseTo(0.4);
    expect(waiting.client?.quorum).toEqual({ label: 'W=3', needed: 3, nodes: ['n1', 'n4'] });

    const hinted = shownAt(lab, timeOf(lab, 'ReplicatePut', 0, 'n2'));
    expect(hinted.timers).toMatchObject([{ to: 'n3', name: '', remaining: 0 }]);
    expect(hinted.messages).toEqual(['n1>n2 hint for n3: pen, cup']);

    const delivery = shownAt(lab, timeOf(lab, 'DeliverHint'));
    expect(delivery.client).toMatchObject({ response: 'ok', quorum: { nodes: ['n1', 'n4', 'n2'] } });
    expect([...delivery.view.hints.held.values()]).toMatchObject([{ holder: 'n2', owner: 'n3' }]);
    expect(delivery.messages).toEqual(['n2>n3 hint to n3: pen, cup']);

    const ids = shownAt(lab, sentAt).sprites.flatMap(({ flight }) => (flight.key === KEY ? flight.id : []));
    expect(texts(messageFlows(stillSprites(waiting.view.messages, ids), waiting.view, FOLLOWED))).toHaveLength(2);
    await lab.close();
  });

  it('labels each reply with that replica’s value, and a read repair with the newer one', async () => {
    const lab = await create({ r: 1, w: 1, hintedHandoff: false, antiEntropy: false }, { seed: 1 });
    const phone = lab.client('phone');
    await phone.put(KEY, 'old', { via: 'n1' });
    await lab.runFor(200);
    await lab.cut('n1', 'n3');
    await phone.put(KEY, 'new', { via: 'n1' });
    await lab.runFor(1000);
    await lab.heal();
    const from = lab.now();
    await phone.get(KEY, { via: 'n4' });
    await lab.runFor(200);
    const replies = lab.trace
      .events({ from })
      .flatMap((event) => (event.kind === 'MessageSent' ? shownAt(lab, event.at + 1).messages : []));
    expect(replies).toEqual(
      expect.arrayContaining(['n4>n3 read', 'n1>n4 reply: new', 'n3>n4 reply: old', 'n4>n3 read repair: new']),
    );
    const repaired = lab.trace.latest();
    const repair = repaired.messages.ended.filter(({ type }) => type === 'RepairReplica').map(({ id }) => id);
    expect(texts(messageFlows(stillSprites(repaired.messages, repair), repaired, FOLLOWED))).toEqual([
      'n4>n3 read repair: new',
    ]);
    const untaught = { ...FOLLOWED, hidesRepairName: true };
    expect(texts(messageFlows(stillSprites(repaired.messages, repair), repaired, untaught))).toEqual([
      'n4>n3 update: new',
    ]);
    expect(shownAt(lab, lab.now()).client).toMatchObject({ response: 'got new', quorum: { nodes: ['n4'] } });
    await lab.close();
  });

  it('ends the arrow of a message on a cut link at a cross', async () => {
    const lab = await create({}, { seed: 1 });
    await lab.cut('n1', 'n3');
    await lab.put(KEY, 'pen', { via: 'n1' });
    const view = lab.trace.latest();
    const writes = view.messages.ended.flatMap(({ id, type }) => (type === 'ReplicatePut' ? id : []));
    const flows = messageFlows(stillSprites(view.messages, writes), view, FOLLOWED);
    expect(Object.fromEntries(flows.map(({ to, lostAt }) => [to, lostAt]))).toEqual({ n3: 0.5, n4: undefined });
    const sent = flows.flatMap(({ message }) => (message?.to === 'n3' ? { ...message, end: undefined } : []));
    const flying = sent.map((flight) => ({ flight, along: 0, phase: 'flying', strength: 1 }) as const);
    expect(messageFlows(flying, view, FOLLOWED)).toMatchObject([{ to: 'n3', lostAt: 0.5 }]);
    await lab.close();
  });

  it('keeps the expired timer of a request that failed for want of that response', async () => {
    const lab = await create({ w: 3, hintedHandoff: false }, { seed: 1 });
    await lab.kill('n3');
    await lab.put(KEY, 'pen', { via: 'n1' });
    await lab.runFor(1000);
    expect(shownAt(lab, lab.now()).timers).toMatchObject([{ to: 'n3', name: 'n3: timed out', lostAt: 0.94 }]);
    await lab.put(KEY, 'cup', { via: 'n1', w: 2 });
    await lab.runFor(1000);
    expect(shownAt(lab, lab.now()).timers).toEqual([]);
    await lab.close();
  });

  it('drops the timers of a coordinator that has restarted', async () => {
    const lab = await create({ w: 3 }, { seed: 1 });
    await lab.kill('n3');
    await lab.pause();
    void lab.put(KEY, 'pen', { via: 'n1' });
    await lab.runFor(105);
    expect(shownAt(lab, lab.now()).timers).toHaveLength(1);
    await lab.kill('n1');
    await lab.start('n1');
    expect(shownAt(lab, lab.now()).timers).toEqual([]);
    await lab.close();
  });

  it('times a forwarded write, and fills no PW slot with a fallback', async () => {
    const lab = await create({}, { seed: 1 });
    await lab.kill('n1');
    await lab.put(KEY, 'pen', { via: 'n5', pw: 3 });
    await lab.runFor(2000);
    const forwardedAt = timeOf(lab, 'CoordinateWrite');
    expect(texts(shownAt(lab, forwardedAt + 50_000).timers)).toEqual(['n5>n1 n1: 50 ms left']);
    const { quorum } = shownAt(lab, lab.now()).client ?? {};
    expect(quorum?.label).toBe('PW=3');
    expect(quorum?.nodes.toSorted()).toEqual(['n3', 'n4']);
    await lab.close();
  });

  it('a get that waits for all nodes has a slot for each, and names no R', async () => {
    const lab = await create();
    await lab.put(KEY, 'pen');
    await lab.get(KEY, { all: true });
    const { quorum } = shownAt(lab, lab.now()).client ?? {};
    expect(quorum).toMatchObject({ label: 'all nodes', needed: 5 });
    expect(quorum?.nodes.toSorted()).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
    await lab.close();
  });
});

describe('the ring during a membership change', () => {
  it.each(['ring', 'modulo'] as const)(
    'moves keys that really are copied, and counts the others, with %s placement',
    async (kind) => {
      const lab = await create(kind === 'modulo' ? { placement: kind } : {}, { seed: 1 });
      for (let i = 0; i < 20; i++) await lab.put(`key ${i}`, i);
      await lab.addNode();
      await lab.whenIdle();
      const { view, sprites } = shownAt(lab, timeOf(lab, 'SendRange'));
      const keys = movingKeys(view, lab.config, undefined);
      const copied = lab.trace
        .events()
        .flatMap((event) =>
          event.kind === 'VersionStored' && event.cause === 'streamed' ? `${event.key}>${event.node}` : [],
        );
      expect(keys.length).toBeGreaterThanOrEqual(3);
      if (kind === 'ring')
        expect(keys.reduce((sum, { others }) => sum + 1 + others.length, 0)).toBe(new Set(copied).size);
      expect(copied).toEqual(expect.arrayContaining(keys.map(({ key, to }) => `${key}>${to}`)));
      const asking = shownAt(lab, timeOf(lab, 'StreamRange', 0, keys[0]?.from));
      expect(texts(keyFlows(keys, asking.sprites, asking.view))[0]).toBe(
        `${keys[0]?.to}>${keys[0]?.from} request keys`,
      );
      const arrived = sprites.filter(({ flight }) => flight.type !== 'StreamRange');
      expect(keyFlows(keys, arrived, view).map(({ tone }) => tone)).toEqual(keys.map(() => 'accent'));
      expect(keyFlows(keys, [], lab.trace.latest()).map(({ tone }) => tone)).toEqual(keys.map(() => 'ok'));
      await lab.close();
    },
  );

  it('shows the narrated request on its client’s card, if the client’s last request is for another key', async () => {
    const lab = await create({}, { seed: 1 });
    await Promise.all(['bread', 'kale'].map((key) => lab.put(key, 1)));
    const view = lab.trace.latest();
    const [narrated] = view.requests.recent.values();
    const frame = { ring: ringOf(lab.config, []), sides: [] };
    const cards = [{}, { narrated }].map((options) => annotationsOf(view, lab.config, frame, undefined, options));
    expect(cards.map(({ clients }) => clients[0]?.request)).toEqual(['put kale', 'put bread']);
    await lab.close();
  });

  it('says that the narrated request is an earlier one, if its client has sent another since', async () => {
    const lab = await create({}, { seed: 1 });
    for (const value of ['pen', 'ink']) await lab.put('cart', value);
    const view = lab.trace.latest();
    const frame = { ring: ringOf(lab.config, []), sides: [] };

    const cards = [...view.requests.recent.values()].map((narrated) =>
      annotationsOf(view, lab.config, frame, undefined, { narrated }),
    );

    expect(cards.map(({ clients }) => clients[0]?.request)).toEqual(['earlier put cart', 'put cart']);
    await lab.close();
  });

  it('keeps a card unchanged while the other side of a partition suspects its node and marks it down', async () => {
    const lab = await create({}, { seed: 1 });
    await lab.partition([['n3', 'n4']]);

    const statuses: NodeStatus[] = [];
    for (let ms = 0; ms < 10_000; ms += 10) {
      await lab.runFor(10);
      const view = lab.trace.latest();
      statuses.push(nodeStatus(nodeId('n3'), view, partitionSides([...view.nodes.keys()], view)));
    }

    expect(new Set(statuses.map(({ text, suspicion }) => `${text}, ${suspicion}`))).toEqual(new Set(['0 keys, none']));
    expect(statuses.map(({ description }) => description).join()).toMatch(/suspected by.*marked down by/);
    await lab.close();
  });

  it('calls a node restarted until its peers hear from it, but not one that they marked down while it ran', async () => {
    const lab = await create({}, { seed: 1 });
    const n3 = nodeId('n3');
    const labels = () => [nodeStatus(n3, lab.trace.latest()).label, nodeStatus(n3, lab.trace.latest()).text];
    await lab.kill('n3');
    await lab.runFor(15_000);
    await lab.start('n3');
    expect(labels()).toEqual(['restarted', 'restarted, not yet seen by 4']);
    await lab.runFor(5000);
    expect(labels()).toEqual([undefined, '0 keys']);
    await lab.partition([['n3']]);
    await lab.runFor(15_000);
    await lab.heal();
    expect(nodeStatus(n3, lab.trace.latest()).label).not.toBe('restarted');
    await lab.close();
  });

  it('does not call a node restarted that has only resumed', async () => {
    const lab = await create({}, { seed: 1 });
    await lab.pauseNode('n3');
    await lab.runFor(10_000);
    await lab.resumeNode('n3');

    const labels = new Set();
    for (let step = 0; step < 40; step++) {
      await lab.runFor(5);
      labels.add(nodeStatus(nodeId('n3'), lab.trace.latest()).label);
    }
    expect(labels).toContain('marked down');
    expect(labels).not.toContain('restarted');
    await lab.close();
  });

  it('does not call a node restarted if a partition made its peers mark it down after the restart', async () => {
    const lab = await create({}, { seed: 1 });
    await lab.runFor(3000);
    await lab.partition([['n3', 'n4']]);
    await lab.kill('n3');
    await lab.start('n3');
    await lab.runFor(15_000);
    await lab.heal();

    expect(nodeStatus(nodeId('n3'), lab.trace.latest()).label).toBe('marked down');
    await lab.close();
  });

  it('says that a disk is full even if its node is cut off', async () => {
    const lab = await create({}, { seed: 1 });
    const n3 = nodeId('n3');
    await lab.partition([['n3', 'n4']]);
    await lab.runFor(15_000);
    const view = lab.trace.latest();
    const full = { since: lab.now(), reason: 'No space is left.' };
    const nodes = new Map([...view.nodes].map(([id, node]) => [id, id === n3 ? { ...node, full } : node]));
    expect(nodeStatus(n3, { ...view, nodes }).text).toBe('up, cut off from 3 nodes · disk full');
    const sides = partitionSides([...nodes.keys()], view);
    expect(nodeStatus(n3, { ...view, nodes }, sides)).toMatchObject({ label: 'disk full', text: 'disk full' });
    await lab.close();
  });
});

describe('a stale get in a lesson', () => {
  async function staleGet(r: number) {
    const lab = await create({ nodes: 3, r, w: 2, hintedHandoff: false, readRepair: false });
    await lab.setLink('n1', 'n2', { latency: { minMs: 70, maxMs: 70 } });
    await lab.pause();
    const put = lab.put('price', 12, { via: 'n1' });
    await lab.runFor(20);
    const get = lab.get('price', { via: 'n2' });
    await lab.runFor(300);
    await Promise.all([put, get]);
    return lab;
  }

  it.each([
    [1, ['n1', 'n3']],
    [2, ['n1']],
    [3, []],
  ])('with R = %i does not wait for the reads from %j', async (r, nodes) => {
    const lab = await staleGet(r);
    const view = lab.trace.latest();
    const late = [...view.messages.ended, ...view.messages.inFlight.values()].filter((each) =>
      isUnawaitedRead(each, view),
    );
    expect(late.map(({ from, to }) => `${from}>${to}`).sort()).toEqual(
      nodes.flatMap((node) => [`n2>${node}`, `${node}>n2`]).sort(),
    );
    await lab.close();
  });

  it('leaves the delayed write its value', async () => {
    const lab = await staleGet(1);
    const beat = beatsOf(lab.events()).findLast(({ request }) => request === 'r2');
    expect(beat).toBeDefined();
    const { messages } = shownAt(lab, timeOf(lab, 'ReadReplica') + 10_000, {
      ...FOLLOWED,
      key: 'price',
      beat,
      prefersValues: true,
    });
    expect(messages).toContainEqual(expect.stringMatching(/^n1>n2 write: .*12/));
    await lab.close();
  });
});
