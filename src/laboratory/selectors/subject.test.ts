// What the views single out, above all in the course: the node and the key that each step's text names.
import { describe, expect, it } from 'vitest';
import { type LabTime, type NodeId, nodeId } from '#base/ids.ts';
import { CHAPTERS } from '#course/content/lessons/chapters.ts';
import { LESSONS } from '#course/content/lessons/index.ts';
import { validateLesson } from '#course/lessons/lesson.ts';
import { narrateLesson } from '#course/lessons/narrate-lesson.ts';
import { currentScene, stepChoiceOf } from '#course/page/session/active-lesson.ts';
import { showScene } from '#course/page/state/lesson-scene.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { nodesInView } from '../context/nodes';
import { currentChoices } from '../context/use-narration';
import { narrated } from '../playback/narrated';
import { NO_CAPTION, type Subject } from '../playback/playback';
import { VISIBLE_PAGE } from '../playback/testing/simulated-page';
import type { Moment } from '../views/common/moment';
import { gossipModel } from '../views/gossip/gossip-model';
import { storageSubject } from '../views/storage/storage-model';
import { gossipSender, gossipSubject } from './gossip-subject';
import { latestRepair, storageNode } from './subject';

const stateOf = (lab: ObservableLab, view: ClusterView, at: LabTime) => ({
  view,
  at,
  settings: lab.config,
  nodes: nodesInView(view, lab),
});

/** Opens a step as the page does, and returns the input of its view's model. */
function momentOfStep(lab: ObservableLab, lesson: Parameters<typeof currentScene>[0], run: Run, at: LabTime): Moment {
  showScene(currentScene(lesson), run, at);

  const state = stateOf(lab, lab.trace.at(at), at);
  const page = { ...VISIBLE_PAGE, position: { at } };
  const narrative = {
    story: undefined,
    page,
    caption: NO_CAPTION,
    steppedTo: undefined,
    choice: { view: 'chosen' },
  } as const;
  const { subject } = narrated(narrative, { ...currentChoices(), step: stepChoiceOf(lesson) }, state.view);
  return { ...state, trace: lab.trace, index: lab.trace.indexAfter(at), selection: subject, caption: undefined };
}

/** Returns the node and the key that the view's own model draws. */
function drawnIn(stage: string, moment: Moment): Subject {
  const { selection } = moment;
  if (stage === 'gossip') return { ...selection, node: gossipModel(moment)?.focus.subject };

  const node = stage === 'storage' ? storageNode(moment, selection, true) : undefined;
  return node === undefined
    ? selection
    : { node, key: storageSubject(moment, node, { followsGets: true }).key || undefined };
}

/** The node that each step follows, where its text names several. */
const FOLLOWED: Readonly<Record<string, readonly string[]>> = {
  'failure-detection': ['n2', 'n3', 'n3', 'n2', 'n4'],
};

const LISTED = CHAPTERS.flatMap(({ name, topics }) => [name, ...topics]);

it.each(LISTED)('each picture of %s singles out what its step names', { tags: 'long' }, async (name) => {
  const story = await narrateLesson(validateLesson(LESSONS.find((lesson) => Object(lesson).name === name)));
  const labs = new Map<unknown, ObservableLab>();
  const followed: (NodeId | undefined)[] = [];

  for (const [i, { run, from, to, say, ask, task, problem }] of story.steps.entries()) {
    if (problem !== undefined) continue; // a problem has a figure of its own

    const lab = labs.get(run) ?? (await replay(run));
    labs.set(run, lab);
    const opening = `${task?.prompt ?? ''} ${ask?.question ?? ''}`;
    const phases = [
      { at: from, text: opening, phase: ask === undefined ? 'playing' : 'asking' },
      { at: to, text: `${opening} ${say}`, phase: 'finished' },
    ] as const;

    for (const { at, text, phase } of phases) {
      const lesson = { story, step: i, phase };
      const { stage, highlight } = currentScene(lesson);
      const moment = momentOfStep(lab, lesson, run, at);
      const { node, key } = drawnIn(stage, moment);
      const nodes = highlight.flatMap((part) => /^node:(.*)/.exec(part)?.[1] ?? []).concat(node ?? []);

      const words = text.split(/[^\w-]+/);
      const namedNodes = moment.nodes.filter((each) => words.includes(each));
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
