// Checks the content of the gossip view against real clusters.
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { resolveFocus } from '#simulator/trace/headlines/gossip-focus.ts';
import {
  gossipDetailText,
  gossipHeadline,
  gossipHeadlineText,
  partitionHeadlineText,
} from '#simulator/trace/headlines/gossip-headline.ts';
import { HeartbeatHistory } from '#simulator/trace/log/heartbeat-history.ts';
import { nodeStatus } from '../network/scene/node-status';
import { toneOf } from './belief-squares';
import { HeartbeatChart } from './heartbeat-chart';
import { suspicionSteps } from './suspicion-path';

const n3 = nodeId('n3');

async function started(): Promise<ObservableLab> {
  const lab = await create({ antiEntropy: false }, { seed: 1 });
  await lab.runFor(3000);
  return lab;
}

function shown(lab: ObservableLab, subject?: string, observer?: string) {
  const view = lab.trace.latest();
  const state = { view, at: lab.now(), nodes: [...view.nodes.keys()], settings: lab.config };
  const [chosen, by] = [subject, observer].map((name) => (name === undefined ? undefined : nodeId(name)));
  const focus = resolveFocus(state, chosen, by);
  if (focus === undefined) throw new Error('the cluster has no nodes');
  const steps = suspicionSteps(state, focus, false);
  const headline = gossipHeadline(state, focus);
  return {
    headline: gossipHeadlineText(headline),
    partition: partitionHeadlineText(state, headline),
    detail: gossipDetailText(headline, state),
    isQuiet: headline.kind === 'quiet',
    done: steps.filter((step) => step.state === 'done').map(({ title }) => title),
    captions: steps.map(({ caption }) => caption),
    listed: nodeStatus(focus.subject, view).text,
  };
}

it('a square has the colour of what its observer believes about its subject', async () => {
  const lab = await started();
  await lab.kill('n3');
  await lab.runFor(25_000);
  const view = lab.trace.latest();
  const state = { view, at: lab.now(), nodes: [...view.nodes.keys()], settings: lab.config };
  await lab.close();

  expect(toneOf(state, nodeId('n1'), n3)).toBe('down');
  expect(toneOf(state, n3, nodeId('n1'))).toBe('stopped');
});

describe('the gossip view’s headline and suspicion timeline', () => {
  it('name the partition, and not a later crash, as the cause of the other side’s verdicts', async () => {
    const lab = await started();
    await lab.partition([['n1', 'n2']]);
    await lab.runFor(25_000);
    await lab.kill('n4');
    const cause = 'n1 and n2 marked n4 down because of the partition';
    expect(shown(lab).headline).toBe(`${cause}; n3 and n5 do not suspect its crash yet`);

    await lab.runFor(25_000);
    expect(shown(lab).headline).toBe(`${cause}; n3 and n5 did so after its crash`);
    await lab.close();
  });

  it('name a suspicion across a partition in one clause', async () => {
    const lab = await started();
    await lab.partition([['n1', 'n2']]);
    await lab.runFor(3000);
    while (lab.events({ kind: 'SuspicionConfirmed' }).length === 0) await lab.runFor(1);

    expect(shown(lab).partition).toMatch(/^A partition separates n1 and n2 from n3, n4 and n5: n\d suspects n\d$/);
    await lab.close();
  });

  it.each([
    ['kill', 'n4 crashed and its heartbeat stopped: 4 nodes have marked it down'],
    ['pauseNode', '4 nodes marked n4 down before it crashed'],
  ] as const)('do not blame a partition that follows %s', async (stop, headline) => {
    const lab = await started();
    await lab[stop]('n4');
    await lab.runFor(1000);
    await lab.partition([['n1', 'n2']]);
    await lab.runFor(25_000);
    if (stop === 'pauseNode') await lab.kill('n4');

    expect(shown(lab, 'n4').headline).toBe(headline);
    await lab.close();
  });

  it('describe each stage of a crash, from the first silence to the restart', async () => {
    const lab = await started();
    expect(shown(lab)).toMatchObject({ headline: 'All 5 nodes are running, and none is suspected', isQuiet: true });
    await lab.kill('n3');
    expect(shown(lab)).toMatchObject({ headline: 'n3 is down, but no peer suspects it yet', isQuiet: false, done: [] });
    await lab.runFor(4000);
    while (lab.events({ kind: 'SuspicionConfirmed' }).length === 0) await lab.runFor(1);
    expect(shown(lab).headline).toMatch(/^n\d suspects n3: no new heartbeat for 5\.\d s$/);
    expect(shown(lab).done).toEqual(['Silent', 'Suspected']);
    expect(shown(lab).captions[2]).toMatch(/^1 of 2: n\d/);
    await lab.runFor(3000);
    expect(shown(lab)).toMatchObject({
      headline: 'n3 crashed and its heartbeat stopped: 4 nodes have marked it down',
      listed: 'down',
    });
    expect(shown(lab).done).toEqual(['Silent', 'Suspected', 'Confirmed', 'Marked down']);
    const learner = lab.events({ kind: 'VerdictLearned' }).at(-1)?.node;
    expect(shown(lab, 'n3', learner).captions[3]).toMatch(/^learned from n\d$/);
    await lab.start('n3');
    await lab.runFor(3000);
    expect(shown(lab).headline).toBe('n3 restarted and is considered up again');
    await lab.close();
  });

  it('show that a partitioned node is running but marked down, until it refutes the suspicion', async () => {
    const lab = await started();
    await lab.partition([['n1', 'n2']]);
    expect(shown(lab).headline).toBe('n1 is cut off from n3, n4 and n5, but no peer suspects it yet');
    await lab.runFor(9000);
    expect(shown(lab, 'n3')).toMatchObject({
      headline: 'n3 is running, but n1 and n2 have marked it down',
      listed: 'up, cut off from 2 nodes',
    });
    await lab.heal();
    expect(shown(lab, 'n3').listed).toBe('up, but marked down by 2');
    await lab.runFor(3000);
    expect(shown(lab, 'n3').headline).toBe('n3 refuted the suspicion and is considered up again');
    expect(shown(lab, 'n3').done.at(-1)).toBe('Refuted');
    await lab.close();
  });

  it('explain a single cut link, and report a node that receives no messages', async () => {
    const lab = await started();
    await lab.cut('n1', 'n5', { oneWay: true });
    expect(shown(lab).detail).toBe('The link from n1 to n5 is cut, but other nodes pass its heartbeats on.');
    for (const from of ['n2', 'n3', 'n4']) await lab.cut(from, 'n5', { oneWay: true });
    await lab.runFor(10_000);
    for (const subject of [undefined, 'n5'])
      expect(shown(lab, subject).headline).toBe('n5 receives no messages and suspects 4 peers');
    await lab.close();
  });
});

it('the plotted heartbeats match the membership tables at any playback position', {
  tags: 'long',
}, async () => {
  const lab = await started();
  await lab.partition([['n1', 'n2']]);
  await lab.runFor(7000);
  await lab.heal();
  await lab.kill('n4');
  await lab.runFor(2000);
  await lab.start('n4');
  await lab.runFor(2000);
  const { trace } = lab;
  const history = new HeartbeatHistory(trace, n3);
  const merges = trace.events().flatMap((event, i) => (event.kind === 'MembershipMerged' ? i : []));
  expect(merges.length).toBeGreaterThan(50);
  for (const i of [...merges, ...merges.toReversed()]) {
    const { membership, nodes } = trace.atIndex(i + 1);
    for (const [node, { state }] of nodes) {
      const known = state === 'live' ? membership.get(node)?.get(n3)?.heartbeat : undefined;
      expect(
        history
          .seek(i + 1)
          .samples.get(node)
          ?.at(-1)?.heartbeat,
      ).toBe(known);
    }
  }
  expect(history.seek(trace.length).periods).toEqual([{ kind: 'cut', from: 3_000_000, to: 10_000_000 }]);
  await lab.close();
});

it('the heartbeat chart draws no rectangle of negative height while a lesson hides it', async () => {
  const lab = await started();
  await lab.kill('n3');
  await lab.runFor(1000);
  const view = lab.trace.latest();
  const props = {
    state: { view, at: lab.now(), nodes: [...view.nodes.keys()], settings: lab.config },
    focus: { subject: n3, observer: nodeId('n1') },
    history: new HeartbeatHistory(lab.trace, n3).seek(lab.trace.length),
    scale: 1,
  };
  const markupAt = (side: number) =>
    renderToStaticMarkup(createElement(HeartbeatChart, { ...props, size: { width: side, height: side } }));
  expect(markupAt(400)).toContain('<rect');
  expect(markupAt(0)).not.toContain('height="-');
  await lab.close();
});
