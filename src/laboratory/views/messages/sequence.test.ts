// Checks the content and layout of sequence diagrams against real clusters.
import { describe, expect, it } from 'vitest';
import type { ObservableLab, OperationResult } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { MAX_EVENTS_READ, MAX_STORY_EVENTS, type StoryEvent, StoryEvents } from '#simulator/trace/log/story-events.ts';
import { describeItem, type Sequence } from './sequence';
import { type LayoutOptions, layOutSequence } from './sequence-layout';
import { MAX_REQUESTS, requestSequence, storySequence } from './sequence-scope';

/** In the default cluster, its replicas are n1, n3 and n4, and its first fallback is n2. */
const KEY = 'cart:alice';
const VIA_N1 = { via: 'n1' };

const eventsOf = ({ trace }: ObservableLab, index = trace.length) => new StoryEvents(trace, [KEY]).before(index);
const storyOf = (lab: ObservableLab) => storySequence(eventsOf(lab), lab.trace.latest());

function diagramOf(lab: ObservableLab, { request }: OperationResult, omitsLate = false): Sequence {
  const view = lab.view('requests').recent.get(request);
  if (view === undefined) throw new Error('the request is not in the trace');
  return requestSequence(eventsOf(lab), lab.trace.latest(), view, omitsLate);
}

/** The arrows, notes and banners, without the response times. */
const linesOf = ({ items }: Sequence) =>
  items
    .filter(({ kind }) => kind === 'arrow' || kind === 'note' || kind === 'banner')
    .map((item) => describeItem(item).replace(/ · [\d.]+ m?s$/, ''));

const outagesOf = ({ items }: Sequence) =>
  items.flatMap((item) =>
    item.kind === 'down' || item.kind === 'paused' ? `${item.lane} ${item.end ? 'was' : 'is'} ${item.kind}` : [],
  );

const layOut = (sequence: Sequence, options: Partial<LayoutOptions> = {}) =>
  layOutSequence(sequence, {
    ...{ spacing: 'order', showsDisk: false, width: 900, height: 400 },
    ...options,
  });

async function handoff(): Promise<ObservableLab> {
  const lab = await create({ w: 3, antiEntropy: false }, { seed: 1 });
  await lab.client('phone').put(KEY, 'pen', VIA_N1);
  await lab.kill('n3');
  await lab.client('phone').put(KEY, ['pen', 'cup'], VIA_N1);
  await lab.put('another key', 1);
  await lab.runFor(3000);
  await lab.start('n3');
  await lab.runFor(3000);
  return lab;
}

describe('the sequence diagram of a story', () => {
  it('shows a hinted handoff from the crash to the deleted hint, and no other key', { tags: 'long' }, async () => {
    const lab = await handoff();
    const story = storyOf(lab);
    expect(story.lanes.map(({ name }) => name)).toEqual(['phone', 'n1', 'n3', 'n4', 'n2']);
    const lines = linesOf(story);
    const lost = lab.events({ kind: 'MessageLost' }).filter((event) => 'type' in event && event.type === 'DeliverHint');
    expect(lost.length).toBeGreaterThan(1);
    expect(lines.slice(lines.indexOf('n3: crashes'))).toEqual([
      'n3: crashes',
      'phone to n1: put cart:alice = “pen, cup”',
      'n1: “pen, cup” · 1 of 3',
      'n1 to n3: store “pen, cup” (lost)',
      'n1 to n4: store “pen, cup”',
      'n4: “pen, cup”',
      'n4 to n1: ack · 2 of 3',
      'n1: n3 timed out: 100 ms',
      'n1 to n2: hint for n3',
      'n2: hint “pen, cup” for n3',
      'n2 to n1: ack · 3 of 3',
      'n1 to phone: ok',
      expect.stringMatching(/^n2 to n3: deliver the hint \(lost \d times\)$/),
      'n3: restarts',
      'n3: recovers stale “pen”',
      'n2 to n3: deliver the hint',
      'n3: “pen, cup”',
      'n3 to n2: ack',
      'n2: deletes the hint',
    ]);
    await lab.close();
  });

  it('shows a request that waits at a paused node', async () => {
    const lab = await create({});
    await lab.pauseNode('n1');
    const puts = [KEY, 'another key'].map((key) => lab.put(key, 'pen', VIA_N1));
    await lab.runFor(100);
    expect(linesOf(storyOf(lab))).toEqual(['n1: pauses', 'n1: a put is waiting']);

    await lab.resumeNode('n1');
    await Promise.all(puts);
    await lab.close();
  });

  it('folds a quiet period, and counts the gossip that it leaves out', async () => {
    const lab = await create({ antiEntropy: false, w: 3 });
    await lab.put(KEY, 1);
    await lab.whenIdle();
    const from = lab.trace.length;
    await lab.runFor(6000);
    const gossip = lab.events().filter((event, i) => i >= from && event.kind === 'MessageSent').length;
    await lab.get(KEY);
    for (const spacing of ['order', 'time'] as const)
      expect(layOut(storyOf(lab), { spacing }).folds).toMatchObject([
        { text: `6 s later; ${gossip} gossip messages not shown` },
      ]);
    await lab.close();
  });

  it('shows a partition, the siblings that it causes, and the second client on the right', async () => {
    const lab = await create({ nodes: 3, w: 1, r: 3, antiEntropy: false });
    await lab.partition([['n1'], ['n2', 'n3']]);
    await lab.client('phone').put(KEY, 'pen', VIA_N1);
    await lab.client('n2').put(KEY, 'ink', { via: 'n2' });
    await lab.heal();
    await lab.client('phone').get(KEY, VIA_N1);
    const story = storyOf(lab);
    expect(story.lanes.map(({ isClient }) => isClient)).toEqual([true, false, false, false, true]);
    expect(linesOf(story)).toEqual(
      expect.arrayContaining([
        'links cut: n1–n2, n1–n3',
        'n1 to n2: store “pen” (lost: link cut)',
        'links healed: n1–n2, n1–n3',
        expect.stringMatching(/^n1 to phone: siblings “(pen” and “ink|ink” and “pen)”$/),
      ]),
    );
    await lab.close();
  });

  it('shows the anti-entropy message that repairs the key, but no routine one', { tags: 'long' }, async () => {
    const lab = await create({ hintedHandoff: false }, { seed: 1 });
    await lab.cut('n1', 'n3');
    await lab.put(KEY, 'pen', VIA_N1);
    await lab.runFor(30_000);
    const lines = linesOf(storyOf(lab));
    expect(lines.slice(-3)).toEqual(['n1: n3 timed out: 100 ms', 'n4 to n3: anti-entropy', 'n3: “pen”']);
    await lab.close();
  });

  it('starts a few requests back, and keeps a crash that is older', async () => {
    const lab = await create({ antiEntropy: false });
    await lab.kill('n3');
    for (let i = 0; i < MAX_REQUESTS + 2; i++) await lab.get(KEY, VIA_N1);
    const story = storyOf(lab);
    expect(linesOf(story).filter((line) => line.endsWith(`get ${KEY}`))).toHaveLength(MAX_REQUESTS);
    expect(story.items.filter(({ kind }) => kind === 'down')).toMatchObject([{ lane: 'n3', end: undefined }]);
    await lab.close();
  });

  it('shows a crash and a pause that are older than the events that it reads', { tags: 'long' }, async () => {
    const lab = await create({ antiEntropy: false });
    await lab.kill('n3');
    await lab.pauseNode('n4');
    const stoppedAt = lab.trace.length;
    while (lab.trace.length <= stoppedAt + MAX_EVENTS_READ) await lab.runFor(300_000);
    const put = await lab.put(KEY, 1, VIA_N1);
    for (const diagram of [storyOf(lab), diagramOf(lab, put)])
      expect(outagesOf(diagram)).toEqual(['n3 is down', 'n4 is paused']);
    await lab.close();
  });

  it('shows no outage for a node that is about to start, and ends a pause with a crash', async () => {
    const lab = await create({ nodes: 3, antiEntropy: false });
    await lab.addNode();
    expect(outagesOf(storyOf(lab))).toEqual([]);
    await lab.pauseNode('n3');
    await lab.kill('n3');
    await lab.start('n3');
    expect(outagesOf(storyOf(lab))).toEqual(['n3 was paused', 'n3 was down']);
    expect(linesOf(storyOf(lab))).toEqual(['n4: joins', 'n3: pauses', 'n3: crashes', 'n3: restarts']);
    await lab.close();
  });
});

describe('the events of a story', () => {
  it('are the same after rewinding as when they were first read', async () => {
    const lab = await handoff();
    const events = new StoryEvents(lab.trace, [KEY]);
    const { length } = lab.trace;
    // A downtime's end is filled in when it is read, so only its kind and start are compared.
    const fixed = (list: readonly StoryEvent[]) =>
      list.map((each) => ({ ...each, stopped: [...each.stopped].map(([node, { why, from }]) => [node, why, from]) }));
    for (const index of [40, length, 60, length - 1])
      expect(fixed(events.before(index))).toEqual(fixed(eventsOf(lab, index)));
    await lab.close();
  });

  it('are bounded, and moving forward reads only the new ones', { tags: 'long' }, async () => {
    const lab = await handoff();
    const [stored] = lab.events({ kind: 'VersionStored' });
    let reads = 0;
    const eventAt = () => {
      reads++;
      return stored;
    };
    const view = () => lab.trace.latest();
    const events = new StoryEvents(
      {
        firstIndex: 0,
        completeFrom: 0,
        length: 1e6,
        beginsAt: 0,
        eventAt,
        nextIndex: (i) => i + 1,
        previousIndex: (i) => i - 1,
        atIndex: view,
        earliestView: view,
      },
      [KEY],
    );
    expect(events.before(900_000).length).toBeLessThanOrEqual(MAX_STORY_EVENTS);
    reads = 0;
    expect(events.before(900_010).at(-1)?.index).toBe(900_009);
    expect(reads).toBe(2 * 10); // to select each event, and for the faults
    await lab.close();
  });
});

describe('the sequence diagram of one request', () => {
  it('gives no number to a response that does not count, such as a joining node’s', async () => {
    const lab = await create({ nodes: 3 }, { seed: 1 });
    await lab.addNode();
    while (lab.events({ kind: 'RingAdopted' }).every(({ node }) => node !== 'n4')) await lab.runFor(1);
    const puts = await Promise.all(Array.from({ length: 20 }, () => lab.put(KEY, 1)));

    const acks = puts.flatMap((put) => diagramOf(lab, put).items.map(({ text }) => text));
    expect(acks).toContain('ack · not counted');
    expect(acks.filter((text) => text.endsWith('1 of 2'))).toHaveLength(puts.length);
    await lab.close();
  });

  it('calls no response late in a get that waits for all nodes', async () => {
    const lab = await create();
    await lab.put(KEY, 1, VIA_N1);
    const { items } = diagramOf(lab, await lab.get(KEY, { all: true }));
    expect(items.filter(({ text }) => text === 'not found')).toHaveLength(2);
    expect(items.filter(({ kind, text }) => kind === 'quorum' || text.includes('late'))).toEqual([]);
    await lab.close();
  });

  it('shows the fan-out, the quorum, a late response and each disk access', async () => {
    const lab = await create();
    const put = await lab.put(KEY, 1, VIA_N1);
    await lab.whenIdle();
    const { items, lanes } = diagramOf(lab, put);
    expect(lanes.map(({ role }) => role)).toEqual(['', 'coordinator', 'replica', 'replica']);
    const texts = items.map(({ text }) => text);
    expect(texts.filter((text) => text.startsWith('ack')).sort()).toEqual(['ack · 2 of 2', 'ack · late']);
    expect(items.filter(({ kind }) => kind === 'quorum')).toMatchObject([
      { text: 'W = 2 reached', start: { at: lab.view('requests').recent.get(put.request)?.answeredAt } },
    ]);
    expect(texts.filter((text) => /^disk write [\d.]+ ms$/.test(text))).toHaveLength(3);
    await lab.close();
  });

  it('starts with the node that received the write and forwarded it to the primary', async () => {
    const lab = await create({ replication: 'primary-secondary' });
    const diagram = diagramOf(lab, await lab.put(KEY, 1, { via: 'n4' }));
    expect(diagram.lanes.slice(1, 3)).toMatchObject([
      { id: 'n4', role: 'secondary' },
      { id: 'n1', role: 'primary' },
    ]);
    expect(linesOf(diagram)[1]).toBe('n4 to n1: forward');
    await lab.close();
  });

  it('groups the nodes by datacenter, starting with the local one', async () => {
    const nodes = ['east', 'west', 'east', 'west'].map((dc, i) => ({ id: `n${i + 1}`, dc }));
    const lab = await create({ nodes, replicasPerDc: { east: 2, west: 2 } });
    const { lanes } = diagramOf(lab, await lab.put(KEY, 1, { via: 'n2', w: 'all' }));
    expect(lanes.slice(1).map(({ role }) => role.split(' ')[0])).toEqual(['west', 'west', 'east', 'east']);
    await lab.close();
  });

  it('spaced by time, extends to the arrival of a slow message that is still in flight', async () => {
    const lab = await create({ link: { latency: { minMs: 10, maxMs: 10 } } });
    await lab.setLink('n1', 'n3', { latency: 80 });
    await lab.put(KEY, 1, VIA_N1);
    const early = storySequence(eventsOf(lab, lab.trace.indexAfter(50_000)), lab.trace.at(50_000));
    const { placed } = layOut(early, { spacing: 'time' });
    const [slow, fast] = ['n3', 'n4'].map((to) => placed.find(({ item }) => item.kind === 'arrow' && item.to === to));
    expect(slow?.item).toMatchObject({ state: 'in-flight' });
    expect(((slow?.y2 ?? 0) - (slow?.y1 ?? 0)) / ((fast?.y2 ?? 0) - (fast?.y1 ?? 0))).toBeCloseTo(8);
    await lab.close();
  });

  it('shows a timeout with its fallback, unless late messages are left out', async () => {
    const lab = await create({ antiEntropy: false });
    await lab.cut('n1', 'n3');
    const put = await lab.put(KEY, 1, VIA_N1);
    await lab.runFor(300);
    const diagram = diagramOf(lab, put);
    expect(diagram.lanes.at(-1)).toMatchObject({ id: 'n2', role: 'fallback for n3' });
    expect(diagram.items.filter(({ kind }) => kind === 'wait')).toHaveLength(1);
    expect(linesOf(diagram)).toContain('n1 to n2: hint for n3');
    expect(linesOf(diagramOf(lab, put, true)).join()).not.toContain('n2');
    await lab.close();
  });

  it('shows a stale read and its repair', async () => {
    const lab = await create({ hintedHandoff: false, antiEntropy: false });
    const phone = lab.client('phone');
    await phone.put(KEY, 'pen', { ...VIA_N1, w: 3 });
    await lab.cut('n1', 'n3');
    await phone.put(KEY, 'ink', VIA_N1);
    await lab.runFor(2000);
    await lab.heal();
    const get = await lab.client('laptop').get(KEY, { via: 'n3', r: 1 });
    await lab.runFor(100);
    expect(linesOf(diagramOf(lab, get))).toEqual(
      expect.arrayContaining([
        'n3: stale “pen” · 1 of 1',
        'n3 to laptop: stale: “pen”',
        'n1 to n3: “ink” · late',
        'n3: read repair: “ink”',
      ]),
    );
    await lab.close();
  });
});

describe('what a sequence diagram says about a replica', () => {
  const tonesOf = ({ items }: Sequence, text: RegExp) =>
    items.flatMap((item) => (text.test(item.text) ? item.tone : []));

  it.each(['siblings', 'last-write-wins'] as const)(
    'never calls a concurrent version stale (%s)',
    async (conflicts) => {
      const lab = await create({ nodes: 3, r: 1, w: 1, conflicts, hintedHandoff: false, antiEntropy: false });
      await lab.partition([['n3']]);
      await lab.put(KEY, 'pen', VIA_N1);
      await lab.runFor(10);
      await lab.put(KEY, 'ink', { via: 'n3' });
      await lab.get(KEY, VIA_N1);
      await lab.whenIdle();
      const lines = linesOf(storyOf(lab));
      expect(lines).toContain(`n1: “pen”${conflicts === 'siblings' ? '' : ', which will lose'} · 1 of 1`);
      expect(lines.join('\n')).not.toContain('stale “');
      await lab.close();
    },
  );

  it('does not warn of a “not found” after the tombstone is purged', async () => {
    const lab = await create({ nodes: 3, tombstoneGraceMs: 1000, antiEntropyIntervalMs: 500 });
    await lab.client('phone').put(KEY, 'pen');
    await lab.client('phone').delete(KEY);
    while (lab.events({ kind: 'TombstoneReaped' }).length < 3) await lab.runFor(500);
    const tones = tonesOf(diagramOf(lab, await lab.get(KEY, { r: 3 })), /^not found/);
    expect(tones).toEqual(['plain', 'plain', 'plain', 'ok']);
    await lab.close();
  });

  it('tells a lost write from a stale read', async () => {
    const lab = await create({ nodes: 3 });
    await lab.put(KEY, 'pen', { w: 3 });
    for (const node of ['n1', 'n2', 'n3']) await lab.wipe(node);
    const diagram = diagramOf(lab, await lab.get(KEY, VIA_N1));
    expect(linesOf(diagram)).toContain('n1 to client: misses a lost write: not found');
    await lab.close();
  });
});
