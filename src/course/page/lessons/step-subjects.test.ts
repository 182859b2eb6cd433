// What the views single out in the course: the node and the key that each step's text names.
import { expect, it } from 'vitest';
import type { LabTime, NodeId } from '#base/ids.ts';
import { nodesInView } from '#laboratory/context/nodes.ts';
import { currentChoices } from '#laboratory/context/use-narration.ts';
import { narrated } from '#laboratory/playback/narrated.ts';
import { NO_CAPTION, type Subject } from '#laboratory/playback/playback.ts';
import { VISIBLE_PAGE } from '#laboratory/playback/testing/simulated-page.ts';
import { storageNode } from '#laboratory/selectors/subject.ts';
import type { Moment } from '#laboratory/views/common/moment.ts';
import { gossipModel } from '#laboratory/views/gossip/gossip-model.ts';
import { storageSubject } from '#laboratory/views/storage/storage-model.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { replay } from '#simulator/lab/node-lab.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { LESSONS } from '../../content/lessons';
import { CHAPTERS } from '../../content/lessons/chapters';
import { validateLesson } from '../../lessons/lesson';
import { narrateLesson } from '../../lessons/narrate-lesson';
import { currentScene, stepChoiceOf } from '../session/active-lesson';
import { showScene } from '../state/lesson-scene';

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
  const { subject } = narrated(narrative, currentChoices(stepChoiceOf(lesson)), state.view);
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
