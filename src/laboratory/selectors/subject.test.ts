// What the views single out: the node, the key and the range that they follow.
import { describe, expect, it } from 'vitest';
import { type LabTime, type NodeId, nodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { nodesInView } from '../context/nodes';
import { gossipSender, gossipSubject } from './gossip-subject';
import { latestRepair } from './subject';

const stateOf = (lab: ObservableLab, view: ClusterView, at: LabTime) => ({
  view,
  at,
  settings: lab.config,
  nodes: nodesInView(view, lab),
});

describe('in the laboratory', () => {
  const [n1, n2, n3, n4] = ['n1', 'n2', 'n3', 'n4'].map(nodeId) as [NodeId, NodeId, NodeId, NodeId];

  it('Gossip follows the selected node, then the caption’s, then the latest fault', async () => {
    const lab = await create({ nodes: 5, antiEntropy: false });
    await lab.kill(n2);
    await lab.runFor(8000);
    const beats = beatsOf(lab.events(), { view: 'gossip' });
    await lab.kill(n4);

    const state = stateOf(lab, lab.trace.latest(), lab.now());
    const verdict = beats.find(({ kind }) => kind === 'marked-down');
    expect(gossipSubject(state, { node: n3 }, verdict)?.subject).toBe(n3);
    expect(gossipSubject(state, {}, verdict)).toEqual({ subject: n2, observer: verdict?.nodes[0] });
    expect(gossipSubject(state, {})?.subject).toBe(n4);

    const sample = beats.find(({ kind }) => kind === 'gossip-sent');
    expect(gossipSender(state.view, { node: n3 })).toBe(n3);
    expect(gossipSender(state.view, { node: n3 }, sample)).toBe(sample?.nodes[0]);
    await lab.close();
  });

  it('Merkle stays with its range while a wiped node’s other ranges are repaired', { tags: 'long' }, async () => {
    const lab = await create();
    await Promise.all(Array.from({ length: 30 }, (_, i) => lab.put(`key ${i}`, i, { via: n1 })));
    await lab.wipe(n3);
    await lab.runFor(30_000);

    const view = lab.trace.latest();
    const [first] = view.merkle.differed.values();
    expect(latestRepair(view)?.range).not.toBe(first?.range);
    expect(latestRepair(view, first?.range)?.range).toBe(first?.range);
    await lab.close();
  });
});
