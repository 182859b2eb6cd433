import { describe, expect, it } from 'vitest';
import { labTime, messageId, nodeId, requestId } from '../../../base/ids';
import type { LabEvent } from '../../../trace/events/event';
import { TimelineTracks } from '../../../trace/log/timeline-tracks';
import { initialState } from '../../../trace/projections/cluster-fold';
import { sampleSettings } from '../../../trace/testing/sample-settings';
import { cutIntervals, cutText } from './cut-intervals';
import { timelineTargetAt } from './timeline-hits';
import { laneY, layoutTimeline } from './timeline-layout';
import { buildTimelineScene } from './timeline-scene';
import { timelineTooltipText } from './tooltip-text';

const n1 = nodeId('n1');
const n2 = nodeId('n2');
const n3 = nodeId('n3');
let seq = 0;
const event = <Body extends object>(at: number, node: string, body: Body) =>
  ({ at: labTime(at), node: nodeId(node), seq: seq++, ...body }) as unknown as LabEvent;
const sent = (at: number, from: string, to: string, number: number, due: number, type = 'ReplicatePut') =>
  event(at, from, {
    kind: 'MessageSent',
    id: messageId(`${from}>${to}#${number}`),
    to: nodeId(to),
    type,
    due: labTime(due),
    key: 'k',
    request: requestId('r1'),
    copyOf: undefined,
  });
const delivered = (at: number, from: string, to: string, number: number) =>
  event(at, to, {
    kind: 'MessageDelivered',
    id: messageId(`${from}>${to}#${number}`),
    from: nodeId(from),
    type: 'ReplicatePut',
  });

const earliestView = initialState;
const started = (at: number, subject: string) =>
  event(at, 'lab', { kind: 'NodeStarted', subject, incarnation: 1, freshDisk: false });

function tracksOf(events: readonly LabEvent[]): TimelineTracks {
  const tracks = new TimelineTracks();
  tracks.catchUp({
    length: events.length,
    firstIndex: 0,
    beginsAt: 0,
    nextIndex: (i: number) => i + 1,
    eventAt: (i) => events[i],
    earliestView,
  });
  return tracks;
}

describe('timeline tracks', () => {
  it('have one arrow per message, with its arrival time once known', () => {
    const events = [sent(0, 'n1', 'n2', 1, 10_000), sent(0, 'n1', 'n3', 1, 12_000), delivered(10_000, 'n1', 'n2', 1)];
    const tracks = tracksOf(events);
    expect(tracks.arrows.map(({ to, endedAt }) => [to, endedAt])).toEqual([
      ['n2', 10_000],
      ['n3', undefined],
    ]);
    expect(tracks.longestFlightUs).toBe(12_000);
  });

  it('end pending requests at a page reload, but continue the link cuts that survive it', () => {
    const opened = (at: number, session: number) =>
      event(at, 'lab', { kind: 'LabOpened', settings: sampleSettings(3), seed: 1, session });
    const cut = (at: number, to: string) => event(at, 'lab', { kind: 'LinkCut', from: n1, to: nodeId(to) });
    const tracks = tracksOf([
      opened(0, 1),
      cut(10, 'n2'),
      cut(10, 'n3'),
      event(20, 'n1', { kind: 'RequestReceived', request: requestId('r1'), op: 'put', key: 'k' }),
      sent(30, 'n1', 'n2', 1, 9000),
      opened(5000, 2),
      cut(5000, 'n2'),
      cut(5000, 'n3'),
      event(5500, 'lab', { kind: 'LinkHealed', from: n1, to: n2 }),
      sent(6000, 'n1', 'n2', 1, 9000),
    ]);
    expect(tracks.reloads).toEqual([5000]);
    expect(tracks.cuts.map(({ to, since, until }) => [to, since, until])).toEqual([
      ['n2', 10, 5500],
      ['n3', 10, undefined],
    ]);
    expect(tracks.spans.map(({ to, outcome }) => [to, outcome])).toEqual([[5000, 'unknown']]);
    expect(tracks.arrows.map(({ endedAt }) => endedAt)).toEqual([5000, undefined]);
  });

  it('mark a full disk from node start until space is freed', () => {
    const tracks = tracksOf([
      event(0, 'lab', { kind: 'NodeCrashed', subject: n2, code: 'disk-quota', reason: 'full' }),
      event(5000, 'lab', { kind: 'NodeStarted', subject: n2, incarnation: 2, freshDisk: false }),
      event(5000, 'n2', { kind: 'DiskFull', reason: 'full' }),
      event(9000, 'n2', { kind: 'DiskHasRoom', attempts: 2 }),
    ]);
    expect(tracks.downtimes.map(({ why, from, to }) => [why, from, to])).toEqual([
      ['crashed', 0, 5000],
      ['full', 5000, 9000],
    ]);
    const [, downtime] = tracks.downtimes;
    if (downtime === undefined) throw new Error('broken test');
    expect(timelineTooltipText({ kind: 'downtime', downtime }, [])).toBe('n2 read-only (disk full) for 4 ms');
  });

  it('show a “rebuilding” bar for a replaced disk, and a later rebuild event does not end a “disk full” bar', () => {
    const tracks = tracksOf([
      event(0, 'lab', {
        kind: 'LabOpened',
        settings: { ...sampleSettings(3), antiEntropy: true },
        seed: 7,
        session: 1,
      }),
      event(0, 'lab', { kind: 'NodeStarted', subject: n2, incarnation: 1, freshDisk: true }),
      event(1000, 'lab', { kind: 'DiskPutAside', subject: n2, damage: 'log 3 has a hole', files: 3, bytes: 90 }),
      event(1000, 'lab', { kind: 'NodeStarted', subject: n2, incarnation: 2, freshDisk: true }),
      event(5000, 'lab', { kind: 'DiskRebuilt', subject: n2 }),
      event(6000, 'n2', { kind: 'DiskFull', reason: 'full' }),
      event(7000, 'lab', { kind: 'DiskRebuilt', subject: n2 }),
    ]);
    expect(tracks.downtimes.filter(({ node }) => node === n2).map(({ why, from, to }) => [why, from, to])).toEqual([
      ['rebuilding', 1000, 5000],
      ['full', 6000, undefined],
    ]);
  });

  it('show a bar for a paused node, even during a rebuild, and keep drawing the messages that the pause delays', () => {
    const tracks = tracksOf([
      started(0, 'n2'),
      event(0, 'n2', { kind: 'CopiesForgotten', because: 'disk-lost' }),
      sent(500, 'n1', 'n2', 1, 1500),
      event(1000, 'lab', { kind: 'NodePaused', subject: n2 }),
      event(900_000, 'lab', { kind: 'NodeResumed', subject: n2 }),
      delivered(900_000, 'n1', 'n2', 1),
      event(950_000, 'n2', { kind: 'CopiesRebuilt', sources: [n1], keys: 1 }),
    ]);
    expect(tracks.downtimes.map(({ why, from, to }) => [why, from, to])).toEqual([
      ['rebuilding', 0, 950_000],
      ['paused', 1000, 900_000],
    ]);
    const layout = layoutTimeline(1000, 160, [n1, n2, n3], false, 1);
    const window = { from: 800_000, to: 1_000_000 };
    expect(buildTimelineScene(tracks, { window, layout, scroll: 0, knownUntil: 1_000_000 }).arrows).toHaveLength(1);
  });

  it('drop requests and messages that ended before the oldest event still in the trace', () => {
    const events = [
      event(0, 'n1', { kind: 'RequestReceived', request: requestId('r1'), op: 'put', key: 'k' }),
      sent(0, 'n1', 'n2', 1, 1000),
      delivered(1000, 'n1', 'n2', 1),
      event(2000, 'n1', { kind: 'RequestAnswered', request: requestId('r1'), op: 'put', key: 'k', outcome: 'ok' }),
      event(8000, 'n1', { kind: 'RequestReceived', request: requestId('r2'), op: 'put', key: 'k' }),
      sent(8000, 'n1', 'n2', 2, 9000),
    ];
    const tracks = tracksOf(events);
    const trace = {
      length: events.length,
      firstIndex: 4,
      beginsAt: 0,
      nextIndex: (i: number) => i + 1,
      eventAt: (i: number) => events[i],
      earliestView,
    };
    tracks.catchUp({ ...trace, beginsAt: 1500 });
    expect([tracks.spans.length, tracks.arrows.length]).toEqual([2, 1]);
    tracks.catchUp({ ...trace, beginsAt: 2500 });
    expect([tracks.spans.length, tracks.arrows.length]).toEqual([1, 1]);
  });

  it('process each event only once when catching up with the trace', () => {
    const events = [sent(0, 'n1', 'n2', 1, 10_000)];
    const tracks = new TimelineTracks();
    const trace = {
      get length() {
        return events.length;
      },
      firstIndex: 0,
      beginsAt: 0,
      nextIndex: (i: number) => i + 1,
      eventAt: (i: number) => events[i],
      earliestView,
    };
    tracks.catchUp(trace);
    events.push(delivered(10_000, 'n1', 'n2', 1));
    tracks.catchUp(trace);
    tracks.catchUp(trace);
    expect(tracks.arrows).toHaveLength(1);
    expect(tracks.arrows[0]?.endedAt).toBe(10_000);
  });

  it('show a downtime bar only for nodes that do not start when the lab reopens', () => {
    const tracks = tracksOf([
      event(7, 'lab', { kind: 'LabOpened', settings: { nodes: [{ id: n1 }, { id: n2 }] }, seed: 1, session: 2 }),
      event(7, 'lab', { kind: 'NodeStarted', subject: n1 }),
    ]);
    expect(tracks.downtimes).toEqual([{ node: 'n2', from: 7, to: undefined, why: 'down' }]);
  });

  it('show a request on its coordinator’s lane from call to response', () => {
    const request = requestId('r1');
    const tracks = tracksOf([
      event(100, 'n3', { kind: 'RequestReceived', request, op: 'put', key: 'k' }),
      event(8000, 'n1', { kind: 'CoordinationStarted', request, op: 'put', key: 'k' }),
      event(20_000, 'n3', { kind: 'RequestAnswered', request, op: 'put', key: 'k', outcome: 'ok' }),
    ]);
    expect(tracks.spans).toEqual([{ request, op: 'put', key: 'k', node: 'n1', from: 100, to: 20_000, outcome: 'ok' }]);
    expect(tracks.busy).toBe(false);
  });

  it('show a request that the lab rejected because no node was available', () => {
    const tracks = tracksOf([
      event(5, 'lab', { kind: 'RequestAnswered', request: requestId('r9'), op: 'get', key: 'k', outcome: 'failed' }),
    ]);
    expect(tracks.spans).toMatchObject([{ node: 'lab', from: 5, to: 5, outcome: 'failed' }]);
  });

  it('have bars for node downtime and link cuts', () => {
    const tracks = tracksOf([
      event(1, 'lab', { kind: 'NodeKilled', subject: n3 }),
      event(2, 'lab', { kind: 'LinkCut', from: n1, to: n2 }),
      event(5, 'lab', { kind: 'NodeStarted', subject: n3, incarnation: 1, freshDisk: false }),
      event(9, 'lab', { kind: 'LinkHealed', from: n1, to: n2 }),
    ]);
    expect(tracks.downtimes).toEqual([{ node: 'n3', from: 1, to: 5, why: 'down' }]);
    expect(tracks.cuts).toEqual([{ from: 'n1', to: 'n2', since: 2, until: 9 }]);
  });
});

describe('on the timeline, a node that has left', () => {
  const tracks = tracksOf([
    sent(0, 'n1', 'n2', 1, 10),
    event(2, 'lab', { kind: 'LinkCut', from: n1, to: n2 }),
    event(2, 'lab', { kind: 'LinkCut', from: n1, to: n3 }),
    event(5, 'lab', { kind: 'NodeLeft', subject: n2 }),
    event(5, 'lab', { kind: 'NodeKilled', subject: n3 }),
  ]);

  it('is marked as gone from the time it left', () => {
    expect(tracks.downtimes).toContainEqual({ node: 'n2', from: 5, to: undefined, why: 'left' });
  });

  it('no longer has cut links', () => {
    expect(tracks.cuts.map(({ to, until }) => [to, until])).toEqual([
      ['n2', 5],
      ['n3', undefined],
    ]);
  });

  it('is distinguished from a dead node', () => {
    expect([n1, n2, n3].map((node) => tracks.hasLeftSince(node, 4))).toEqual([false, true, false]);
    expect(tracks.hasLeftSince(n2, 5)).toBe(false);
  });
});

describe('link cuts on the timeline', () => {
  const bar = (from: string, to: string, since: number, until?: number) => ({
    from: nodeId(from),
    to: nodeId(to),
    since: labTime(since),
    until: until === undefined ? undefined : labTime(until),
  });

  it('are grouped into time intervals, with a new interval whenever the set of cut links changes', () => {
    const stretches = cutIntervals([bar('n1', 'n2', 10), bar('n2', 'n1', 10), bar('n1', 'n3', 20, 30)], 0, 100);
    expect(stretches.map(({ from, to, links }) => [from, to, links.length])).toEqual([
      [10, 20, 2],
      [20, 30, 3],
      [30, 100, 2],
    ]);
  });

  it('are labelled with their nodes when few, and with a count otherwise', () => {
    expect(cutText([bar('n2', 'n1', 0), bar('n1', 'n2', 0)])).toBe('n1 – n2 cut');
    expect(cutText([bar('n2', 'n1', 0)])).toBe('n2 → n1 cut');
    expect(cutText([bar('n2', 'n1', 0), bar('n3', 'n1', 0), bar('n3', 'n2', 0)])).toBe('3 links cut');
  });
});

describe('the timeline scene', () => {
  const layout = layoutTimeline(1000, 160, [n1, n2, n3], false, 1);
  const tracks = tracksOf([
    sent(0, 'n1', 'n2', 1, 10_000),
    sent(50_000, 'n1', 'n2', 2, 60_000),
    delivered(10_000, 'n1', 'n2', 1),
    delivered(60_000, 'n1', 'n2', 2),
  ]);
  const moment = { window: { from: 40_000, to: 80_000 }, layout, scroll: 0, knownUntil: 80_000 };

  it('omits messages that ended before the visible window, and draws in-flight messages part of the way', () => {
    expect(buildTimelineScene(tracks, moment).arrows.map(({ arrow }) => arrow.id)).toEqual(['n1>n2#2']);
    const [half] = buildTimelineScene(tracks, { ...moment, knownUntil: 55_000 }).arrows;
    expect(half?.flying).toBe(true);
    expect(half?.y2).toBeCloseTo(((laneY(layout, 'n1', 0) ?? 0) + (laneY(layout, 'n2', 0) ?? 0)) / 2);
  });

  it('finds the arrow near the pointer, and none farther away', () => {
    const scene = buildTimelineScene(tracks, moment);
    const arrow = scene.arrows[0];
    if (arrow === undefined) throw new Error('no arrow');
    const middle = { x: (arrow.x1 + arrow.x2) / 2, y: (arrow.y1 + arrow.y2) / 2 };
    expect(timelineTargetAt(scene, middle.x + 3, middle.y, 6)).toMatchObject({ kind: 'arrow' });
    expect(timelineTargetAt(scene, middle.x + 60, middle.y, 6)).toBeUndefined();
  });

  it('fits all lanes, or scrolls when there are too many', () => {
    expect(layout.contentHeight).toBeLessThanOrEqual(160);
    const many = layoutTimeline(
      1000,
      160,
      Array.from({ length: 32 }, (_, i) => nodeId(`n${i}`)),
      true,
      1,
    );
    expect(many.laneHeight).toBeGreaterThanOrEqual(12);
    expect(many.contentHeight).toBeGreaterThan(160);
    expect(laneY(many, 'faults', 0)).toBeLessThan(160);
    expect(laneY(many, 'faults', 100)).toBe(laneY(many, 'faults', 0));
  });
});
