// What the views single out, above all in the course: the node and the key that each step's text names.
import { describe, expect, it } from 'vitest';
import { type NodeId, nodeId } from '../../base/ids';
import { CHAPTERS } from '../../course/content/lessons/chapters';
import { LESSONS } from '../../course/content/lessons/index';
import { validateLesson } from '../../course/lessons/lesson';
import { type NarratedShow, narrateLesson } from '../../course/lessons/narrate-lesson';
import type { ObservableLab } from '../../lab/api/lab-api';
import { create, replay } from '../../lab/node-lab';
import { beatsOf } from '../../trace/story/story';
import type { ClusterView } from '../../trace/views/views';
import { storageSubject } from '../views/storage/storage-model';
import { gossipSender, gossipSubject } from './gossip-subject';
import { latestRepair, storageNode } from './subject';

const stateOf = ({ config: settings }: ObservableLab, view: ClusterView, at: number) => ({
  view,
  at,
  settings,
  nodes: view.nodes.size > 0 ? [...view.nodes.keys()] : settings.nodes.map(({ id }) => id),
});

/** Returns the nodes and the key that a step's picture singles out. */
function singledOut(state: ReturnType<typeof stateOf>, show: NarratedShow = {}) {
  const { view } = state;
  const selected = { node: show.node, key: show.key ?? (show.request && view.requests.recent.get(show.request)?.key) };
  const highlighted = (show.highlight ?? []).flatMap((part) => /^node:(.*)/.exec(part)?.[1] ?? []);

  let node = selected.node;
  if (show.stage === 'gossip') node = gossipSubject(state, selected)?.subject;
  if (show.stage === 'storage') node = storageNode(state, selected, true);
  const moment = { view, selection: selected, caption: undefined };
  const key =
    show.stage === 'storage' && node
      ? storageSubject(moment, node, { followsGets: true }).key || undefined
      : selected.key;
  return { node, nodes: [...highlighted, ...(node === undefined ? [] : [node])], key };
}

/** The node that each step follows, where its text names several. */
const FOLLOWED: Readonly<Record<string, readonly string[]>> = {
  'failure-detection': ['n2', 'n3', 'n3', 'n2', 'n4'],
};

const LISTED = CHAPTERS.flatMap(({ name, topics }) => [name, ...topics]);

it.each(LISTED)('each picture of %s singles out what its step names', { tags: 'long' }, async (name) => {
  const { steps } = await narrateLesson(validateLesson(LESSONS.find((lesson) => Object(lesson).name === name)));
  const labs = new Map<unknown, ObservableLab>();
  const followed: (NodeId | undefined)[] = [];

  for (const [i, { run, from, to, say, ask, task, show, problem }] of steps.entries()) {
    if (problem !== undefined) continue; // a problem has a figure of its own

    const lab = labs.get(run) ?? (await replay(run));
    labs.set(run, lab);
    const opening = `${task?.prompt ?? ''} ${ask?.question ?? ''}`;
    const phases = [
      { at: from, text: opening, shown: ask?.show ?? show },
      { at: to, text: `${opening} ${say}`, shown: show },
    ];

    for (const { at, text, shown } of phases) {
      const state = stateOf(lab, lab.trace.at(at), at);
      const { node, nodes, key } = singledOut(state, shown);
      const words = text.split(/[^\w-]+/);
      const namedNodes = state.nodes.filter((each) => words.includes(each));
      const namedKeys = [...lab.view('versions').keys()].filter((each) => text.includes(`“${each}”`));

      const where = `step ${i + 1}: ${text}`;
      if (namedNodes.length > 0) expect.soft(namedNodes, where).toEqual(expect.arrayContaining(nodes));
      if (namedKeys.length > 0 && key !== undefined) expect.soft(text, where).toContain(key);
      followed[i] = node;
    }
  }

  if (name in FOLLOWED) expect(followed).toEqual(FOLLOWED[name]);
  for (const lab of labs.values()) await lab.close();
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
