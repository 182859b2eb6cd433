// One run of a large cluster: what the grid and the story say about it, and what its trace retains.
// @module-tag long

import { beforeAll, describe, expect, it } from 'vitest';
import { type NodeId, nodeId } from '#base/ids.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { isRoutine } from '#simulator/trace/events/routine.ts';
import { EventFeed } from '#simulator/trace/log/event-feed.ts';
import { NewsHistory } from '#simulator/trace/log/news-history.ts';
import { TRACE_LIMITS, TraceLog } from '#simulator/trace/log/trace-log.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import { transferPicture } from './cluster-picture';
import { epidemicPicture, growthText } from './epidemic-picture';

const n7 = nodeId('n7');
let events: readonly LabEvent[];

beforeAll(async () => {
  const lab = await create({ nodes: 70, tokensPerNode: 2, suspectAfterMs: 3000 });
  await lab.put('cart', 'pen');
  await lab.runFor(2000);
  await lab.kill('n7');
  await lab.runFor(9000);
  await Promise.all(['n20', 'n21', 'n22'].map((node) => lab.kill(node)));
  await lab.runFor(8000);
  await Promise.all(['n7', 'n20', 'n21', 'n22'].map((node) => lab.start(node)));
  await lab.runFor(3000);
  await lab.addNode();
  await lab.runFor(6000);
  events = lab.events();
  await lab.close();
}, 120_000);

function traceWithLimit(limit: number): TraceLog {
  const trace = new TraceLog({ ...TRACE_LIMITS, events: limit });
  for (let index = 0; index < events.length; index += 500) trace.append(events.slice(index, index + 500));
  return trace;
}

/** Counts the nodes by the last thing that each did or concluded about n7. */
function countRawEvents(index: number) {
  const last = new Map<string, string>();
  for (const event of events.slice(0, index)) {
    if (event.kind === 'NodeKilled' || event.kind === 'NodeStarted') last.set(event.subject, event.kind);
    else if ('of' in event && event.of === n7 && !event.kind.startsWith('Suspicion')) last.set(event.node, event.kind);
  }

  const count = (...kinds: string[]) => [...last.values()].filter((kind) => kinds.includes(kind)).length;
  return {
    know: count('NodeDeclaredDown', 'VerdictLearned'),
    suspect: count('NodeSuspected'),
    down: count('NodeKilled'),
  };
}

describe('the grid', () => {
  it.each([TRACE_LIMITS.events, 8000])(
    'counts as raw events do, also after rewinding, with a limit of %i events',
    (limit) => {
      const trace = traceWithLimit(limit);
      const history = new NewsHistory(trace, n7);
      const changes = events.flatMap((event, index) => ('of' in event && event.of === n7 ? index + 1 : []));
      const forwards = changes.filter((_, i) => i % 9 === 0);
      expect(forwards.length).toBeGreaterThan(12);

      for (const index of [...forwards, events.length, ...forwards.toReversed()]) {
        const view = trace.atIndex(index);
        const state = {
          view,
          nodes: [...view.nodes.keys()],
          at: events[index - 1]?.at ?? 0,
          spread: history.seek(index),
        };
        const { classes } = epidemicPicture({ ...state, isSilent: true, selected: undefined });
        const count = (...tones: string[]) =>
          classes.flatMap(({ tone, nodes }) => (tones.includes(tone) ? nodes : [])).length;
        expect({ know: count('strong', 'soft'), suspect: count('waiting'), down: count('down') }).toEqual(
          countRawEvents(index),
        );
      }
    },
  );

  it('follows the news back to a monitor, along messages that brought it', () => {
    const trace = traceWithLimit(TRACE_LIMITS.events);
    const spread = new NewsHistory(trace, n7).seek(trace.indexAfter(11e6));
    const path = spread.pathTo([...spread.informed.keys()].at(-1) as NodeId);

    expect(path.length).toBeGreaterThan(1);
    for (const [hop, { node, at }] of path.entries()) {
      const cause = hop === 0 ? { kind: 'NodeDeclaredDown' } : { kind: 'VerdictLearned', from: path[hop - 1]?.node };
      expect(trace.events({ node, from: at, to: at })).toContainEqual(expect.objectContaining({ ...cause, of: n7 }));
    }
  });

  it('circles the monitors before the crash, and draws a path from the one that the story names', () => {
    const trace = traceWithLimit(TRACE_LIMITS.events);
    const pictureAt = (at: number) => {
      const view = trace.at(at);
      const spread = new NewsHistory(trace, n7).seek(trace.indexAfter(at));
      return epidemicPicture({ view, nodes: [...view.nodes.keys()], at, spread, isSilent: true, selected: undefined });
    };

    const followers = trace
      .events({ to: 3e6 })
      .filter((event) => event.kind === 'MembershipMerged' && event.from === n7);
    expect(new Set(pictureAt(1e6).circled?.nodes)).toEqual(new Set(followers.map(({ node }) => node)));
    expect(pictureAt(11e6).arrows[0]?.[0]).toBe(beatsOf(events).find(({ kind }) => kind === 'marked-down')?.nodes[0]);
  });

  it('states the growth of the time from the measured runs', () => {
    const textFor = (completeUs?: number) =>
      growthText({ nodes: 10, points: [], completeUs: 4e5 }, { nodes: 1000, points: [], completeUs });

    expect(textFor(16e5)).toMatch(/Compared with 10 nodes.* 4 times as long.* 0\.6\ss/);
    expect(textFor(3e5)).toContain('no longer');
    expect(textFor()).toBeUndefined();
  });

  it('lights the nodes that stream ranges to a new node', () => {
    const view = traceWithLimit(TRACE_LIMITS.events).latest();
    const senders = events.filter((event) => event.kind === 'MessageSent' && event.type === 'SendRange');
    const picture = view.ring.moves && transferPicture([...view.nodes.keys()], view, view.ring.moves);

    expect(picture?.classes[0]?.nodes).toEqual(['n71']);
    expect(new Set(picture?.classes[1]?.nodes)).toEqual(new Set(senders.map(({ node }) => node)));
  });
});

it('the story of a large cluster counts nodes, and follows one of several failures', () => {
  const beats = beatsOf(events, { view: 'gossip' });
  const texts = (kind: string) => beats.filter((beat) => beat.kind === kind).map(({ text }) => text);

  expect(texts('gossip-sent')).toEqual([]);
  expect(texts('marked-down')).toHaveLength(2);
  expect(texts('news-spreading')[1]).toContain('Most nodes already know about n7');
  expect(texts('news-complete')).toEqual([expect.stringContaining('All 69 '), expect.stringContaining('All 66 ')]);
});

describe('the full trace of a large cluster', () => {
  it('drops only routine events, and the others keep their indexes and views', () => {
    const trace = traceWithLimit(8000);
    expect([trace.firstIndex, trace.beginsAt]).toEqual([0, 0]);
    expect(trace.events().length).toBeLessThan(events.length / 2);
    expect(events.filter((event, index) => !isRoutine(event) && trace.eventAt(index) !== event)).toEqual([]);

    const whole = traceWithLimit(TRACE_LIMITS.events);
    for (const time of [3e6, 1e6, 12e6]) {
      const { nodes, requests, versions } = whole.at(time);
      expect(trace.at(time)).toMatchObject({ nodes, requests, versions, counts: { events: trace.indexAfter(time) } });
    }
  });

  it('still lists old requests and faults in the event feed, also after rewinding', () => {
    const feed = new EventFeed(traceWithLimit(8000), ['gossip', 'network', 'storage', 'failure', 'ring'], 70);
    const isOwn = ({ kind }: LabEvent) => kind === 'RequestAnswered' || kind === 'NodeKilled';

    for (const end of [5000, events.length, 20_000, 1000, 20_000]) {
      const listed = feed.before(end).map(({ event }) => event);
      expect(listed.filter(isOwn)).toEqual(events.slice(0, end).filter(isOwn));
    }
  });

  it('has a limit for the other events too', () => {
    const trace = traceWithLimit(200);
    const read: LabEvent[] = [];
    for (let index = trace.firstIndex; index < trace.length; index = trace.nextIndex(index))
      if (trace.eventAt(index) !== undefined) read.push(events[index] as LabEvent);

    expect(read).toEqual(trace.events());
    expect(read.length).toBeLessThanOrEqual(400);
    expect(trace.beginsAt).toBe(events[trace.firstIndex - 1]?.at);
  });
});
