// Tests nodes that stay down, pause, crash, are wiped, or get a slower disk.
import { describe, expect, it } from 'vitest';
import { requestId } from '#base/ids.ts';
import {
  crashingBoot,
  expectSync,
  get,
  kill,
  kinds,
  openRun,
  pause,
  put,
  resume,
  runOptions,
  runTo,
  setDisk,
  start,
  wipe,
} from '../../testing/scripts';
import { LAB, type LabEvent } from '../../wire/lab-event';
import { newHostSnapshot } from '../journal/cluster-snapshot';
import { defaultSnapshot } from '../journal/resume';

const SECOND = 1_000_000;

describe('a node that was down in the previous session', () => {
  it('is not started when the run opens, and can be started later', () => {
    const options = runOptions();
    const hosts = options.settings.nodes.map(({ id }) => newHostSnapshot(id));
    const asleep = hosts.map((host) => (host.node === 'n2' ? { ...host, state: 'down' as const } : host));
    const run = openRun({ ...options, standing: { ...defaultSnapshot(options.settings), hosts: asleep } });
    runTo(run, 2 * SECOND);
    const events = run.takeEvents();
    expect(kinds(events, 'NodeStarted').map(({ subject }) => subject)).toEqual(['n1', 'n3', 'n4', 'n5']);
    expect(kinds(events, 'MessageLost').every(({ to, because }) => to === 'n2' && because === 'dead')).toBe(true);
    expectSync(run.apply([start('n2')]));
    expect(kinds(run.takeEvents(), 'NodeStarted')).toMatchObject([{ subject: 'n2', incarnation: 1 }]);
  });
});

describe('a paused node', () => {
  const eventsOfN2 = (events: readonly LabEvent[], from: number, to: number) =>
    events.filter(({ at, node }) => node === 'n2' && at >= from && at < to);

  it('handles nothing until it is resumed, then processes its backlog in order', () => {
    const run = openRun();
    runTo(run, SECOND);
    expectSync(run.apply([pause('n2'), put(1, 'cart', 'milk', 'n2')]));
    runTo(run, 2 * SECOND);
    expectSync(run.apply([get(2, 'cart', 'n2')]));
    runTo(run, 9 * SECOND);
    expect(run.isAnswered(requestId('r1'))).toBe(false);
    expectSync(run.apply([resume('n2')]));
    runTo(run, 12 * SECOND);
    const events = run.takeEvents();
    expect(eventsOfN2(events, SECOND, 9 * SECOND)).toEqual([]);
    const backlog = eventsOfN2(events, 9 * SECOND, 9 * SECOND + 1);
    expect(kinds(backlog, 'RequestReceived').map(({ request }) => request)).toEqual(['r1', 'r2']);
    expect(kinds(backlog, 'HeartbeatRaised')).toHaveLength(1);
    const senders = kinds(backlog, 'MessageDelivered').filter(({ type }) => type === 'Gossip');
    expect(senders.length).toBeGreaterThan(10);
    expect(kinds(events, 'MessageLost')).toEqual([]);
    expect(run.isAnswered(requestId('r1'))).toBe(true);
    expect(run.isAnswered(requestId('r2'))).toBe(true);
  });

  it('is marked down by its peers, and refutes that status when it is resumed (rules 23, 24)', () => {
    const run = openRun();
    runTo(run, SECOND);
    expectSync(run.apply([pause('n2')]));
    runTo(run, 15 * SECOND);
    expect(kinds(run.takeEvents(), 'NodeDeclaredDown').some(({ of }) => of === 'n2')).toBe(true);
    expectSync(run.apply([resume('n2')]));
    runTo(run, 25 * SECOND);
    const events = run.takeEvents();
    expect(kinds(events, 'SuspicionRefuted').map(({ node }) => node)).toContain('n2');
    expect(new Set(kinds(events, 'NodeSeenUp').flatMap(({ of, node }) => (of === 'n2' ? [node] : [])))).toEqual(
      new Set(['n1', 'n3', 'n4', 'n5']),
    );
  });

  it('is no longer paused once killed; pausing a dead node or resuming a running one does nothing', () => {
    const run = openRun();
    expectSync(
      run.apply([pause('n2'), put(1, 'cart', 'milk', 'n2'), kill('n2'), pause('n2'), start('n2'), resume('n2')]),
    );
    runTo(run, SECOND);
    const events = run.takeEvents();
    expect(kinds(events, 'NodePaused')).toHaveLength(1);
    expect(kinds(events, 'NodeResumed')).toEqual([]);
    expect(kinds(events, 'HeartbeatRaised').some(({ node }) => node === 'n2')).toBe(true);
    expect(run.takeReplies()[0]?.reply).toMatchObject({ outcome: 'failed', closed: true });
  });
});

describe('a disk whose latency is changed', () => {
  it('uses the new latency for the next write, and keeps it after a restart', () => {
    const run = openRun();
    const mintedAfter = (number: number): number => {
      const from = run.now;
      expectSync(run.apply([put(number, `key ${number}`, 'milk', 'n1')]));
      runTo(run, from + 2 * SECOND);
      const minted = kinds(run.takeEvents(), 'VersionMinted').find(({ request }) => request === `r${number}`);
      return (minted?.at ?? 0) - from;
    };
    const baseline = mintedAfter(1);
    expectSync(run.apply([...['n1', 'n2', 'n3', 'n4', 'n5'].map((node) => setDisk(node, 30, 30))]));
    expect(mintedAfter(2)).toBeGreaterThanOrEqual(baseline + 2 * 29_000 - 30_000);
    expectSync(run.apply([...['n1', 'n2', 'n3', 'n4', 'n5'].flatMap((node) => [kill(node), start(node)])]));
    expect(mintedAfter(3)).toBeGreaterThanOrEqual(baseline + 2 * 29_000 - 30_000);
  });
});

describe('a node that throws', () => {
  it('crashes with the error message in the trace, and can be restarted', () => {
    const run = openRun(runOptions(), [], crashingBoot(50));
    runTo(run, 300 * SECOND);
    const crashed = kinds(run.takeEvents(), 'NodeCrashed');
    expect(crashed.map(({ subject }) => subject).sort()).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
    expect(crashed[0]).toMatchObject({ node: LAB, code: 'crash', reason: 'a step too many' });
    expectSync(run.apply([start('n4')]));
    runTo(run, run.now + SECOND);
    expect(kinds(run.takeEvents(), 'NodeStarted')).toMatchObject([{ subject: 'n4', incarnation: 2 }]);
  });
});

it('a wiped node restarts with an incarnation number higher than any it used before (rules 24, 31)', () => {
  const run = openRun();
  runTo(run, 3 * SECOND);
  expectSync(run.apply([pause('n2')]));
  runTo(run, 18 * SECOND);
  expectSync(run.apply([resume('n2')]));
  runTo(run, 23 * SECOND);
  const refuted = kinds(run.takeEvents(), 'SuspicionRefuted').filter(({ node }) => node === 'n2');
  const highest = Math.max(...refuted.map(({ incarnation }) => incarnation));
  expect(highest).toBeGreaterThan(1);
  expectSync(run.apply([wipe('n2')]));
  const [started] = kinds(run.takeEvents(), 'NodeStarted');
  expect(started).toMatchObject({ subject: 'n2', freshDisk: true });
  expect(started?.incarnation).toBeGreaterThan(highest);
});
