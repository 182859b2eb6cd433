// Which node receives a request, and how the lab responds when no node can.

import { describe, expect, it } from 'vitest';
import { requestId } from '#base/ids.ts';
import { reasonFor } from '#base/reasons.ts';
import { expectSync, get, kill, kinds, openRun, pause, put, putInProgress, runTo } from '../../testing/scripts';
import type { ClusterRun } from '../run/cluster-run';

const SECOND = 1_000_000;

describe('the lab itself responds to a request', () => {
  const onlyReply = (run: ClusterRun) => {
    const replies = run.takeReplies();
    expect(replies).toHaveLength(1);
    return replies[0]?.reply;
  };

  it("with 'failed' if it is sent through a dead node", () => {
    const run = openRun();
    expectSync(run.apply([kill('n3'), put(1, 'cart', 'milk', 'n3')]));
    expect(onlyReply(run)).toMatchObject({
      outcome: 'failed',
      closed: true,
      coordinator: 'lab',
      reason: reasonFor('node-down', 'n3'),
    });
    const mine = run.takeEvents().filter((event) => 'request' in event && event.request === 'r1');
    expect(mine.map(({ kind, node }) => `${node} ${kind}`)).toEqual([
      'lab RequestReceived',
      'lab RequestAnswered',
      'lab RequestClosed',
    ]);
  });

  it("with 'failed' if every node is down", () => {
    const run = openRun();
    expectSync(run.apply([...['n1', 'n2', 'n3', 'n4', 'n5'].map(kill), get(1, 'cart')]));
    expect(onlyReply(run)).toMatchObject({
      outcome: 'failed',
      reason: reasonFor('all-nodes-down'),
    });
  });

  it("if its node is killed, with 'unknown' for a put that the node had received and 'failed' otherwise", () => {
    const run = putInProgress(500);
    expectSync(run.apply([get(2, 'cart', 'n1')]));
    runTo(run, run.now + 10);
    expectSync(run.apply([put(3, 'cart', 'bread', 'n1'), kill('n1')]));
    expect(run.takeReplies().map(({ reply }) => [reply.request, reply.outcome, reply.closed, reply.reason])).toEqual([
      ['r1', 'unknown', true, reasonFor('node-down-during-write', 'n1')],
      ['r2', 'failed', true, reasonFor('node-down-during-read', 'n1')],
      ['r3', 'failed', true, reasonFor('node-down-before-receipt', 'n1')],
    ]);
    expect(run.isOpen(requestId('r1'))).toBe(false);
  });
});

describe('a request without a `via` node', () => {
  it('goes to the first live node in the key’s preference list', () => {
    const run = openRun();
    runTo(run, SECOND);
    expectSync(run.apply([get(1, 'cart')]));
    runTo(run, 2 * SECOND);
    const started = kinds(run.takeEvents(), 'CoordinationStarted')[0];
    expect(started?.node).toBe(started?.preference[0]);
    expectSync(run.apply([kill(started?.preference[0] ?? ''), get(2, 'cart')]));
    runTo(run, 3 * SECOND);
    expect(kinds(run.takeEvents(), 'CoordinationStarted')[0]?.node).toBe(started?.preference[1]);
  });

  it('never goes to a paused node', () => {
    const run = openRun();
    expectSync(run.apply(['n1', 'n2', 'n3', 'n4'].map(pause)));
    expectSync(run.apply([get(1, 'cart')]));
    runTo(run, 10_000);
    expect(kinds(run.takeEvents(), 'RequestReceived')).toMatchObject([{ node: 'n5' }]);
    expectSync(run.apply([pause('n5'), get(2, 'cart')]));
    expect(run.takeReplies().at(-1)?.reply).toMatchObject({ outcome: 'failed' });
  });
});
