import { assert, expect, it, onTestFinished } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { stateBefore } from '#simulator/lab/browser-session/lab-state.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { captureRun, type Run } from '#simulator/lab/runs/run-file.ts';
import type { Recording } from '../lesson-from-run';
import type { StepFile } from '../lesson-schema';
import { rehearse } from '../rehearsal';
import { withActionFields } from './action-edits';
import { type Draft, draftFromRun, withNewActions, withSource } from './draft';
import { deleteStep, joinWithPrevious, swapWithNext } from './step-edits';
import { withoutUndoneActions } from './undone-actions';

async function openLab(run?: Run): Promise<ObservableLab> {
  const lab = await (run === undefined ? create({ nodes: 3 }) : replay(run));
  onTestFinished(() => lab.close());
  return lab;
}

const record = async (lab: ObservableLab): Promise<Recording> => ({
  run: await captureRun(lab),
  requests: lab.view('requests').recent,
  stage: 'ring',
});

const textsOf = (draft: Draft | undefined) => draft?.lesson.steps.map(({ say }) => say);

const withSteps = (draft: Draft, steps: readonly StepFile[] = []): Draft => ({
  ...draft,
  lesson: { ...draft.lesson, steps: [...steps] },
});

it.each([
  ['with', false],
  ['after', true],
])('the lesson replays the run exactly, if the undone step was recorded %s the others', async (_, isApart) => {
  const lab = await openLab();
  await lab.runFor(10);
  await lab.put('cart', 'pen');
  await lab.runFor(50);
  const first = await record(lab);
  await lab.runFor(200);
  await lab.put('cart', 'tpyo');
  const mistaken = await record(lab);
  const draft = isApart ? withNewActions(draftFromRun(first), mistaken) : draftFromRun(mistaken);

  const { at } = mistaken.run.commands[1] ?? assert.fail();
  const undone = await openLab(stateBefore(mistaken, { session: 1, from: 1, to: 2, at }).run);
  await undone.runFor(70);
  await undone.put('cart', 'fixed');
  await undone.runFor(30);
  const fixed = await record(undone);

  const shortened = withoutUndoneActions(draft, mistaken.run, 1) ?? assert.fail();
  const final = withNewActions(shortened.draft, fixed);
  expect(textsOf(final)).toEqual(['A client puts cart pen.', 'A client puts cart fixed.']);
  expect((await rehearse(final.lesson)).run?.trace).toBe(fixed.run.trace);
});

it('the undone action is found in steps that were edited, and no other is taken for it', async () => {
  const lab = await openLab();
  await lab.get('cart');
  await lab.put('cart', 'pen');
  await lab.get('cart');
  const recording = await record(lab);
  const draft = draftFromRun(recording);
  const { steps } = draft.lesson;
  const undo = (edited: readonly StepFile[] | undefined, count = 1) => {
    const shortened = withoutUndoneActions(withSteps(draft, edited), recording.run, count) ?? assert.fail();
    const actions = JSON.stringify(shortened.draft.lesson.steps.map((step) => step.do));
    return [actions.match(/put|get/g)?.join(' '), shortened.isComplete];
  };

  expect(undo(swapWithNext(steps, 1))).toEqual(['get put', true]);
  expect(undo(joinWithPrevious(steps, 2))).toEqual(['get put', true]);
  expect(undo(deleteStep(steps, 2))).toEqual(['get put', false]);
  expect(undo(steps, 3)).toEqual([undefined, true]);

  const corrected = withActionFields(steps[1] ?? assert.fail(), 0, { key: 'cart', value: 'ink', node: '' });
  expect(undo(steps.with(1, corrected), 2)).toEqual(['get put', false]);
});

it('an action that the draft has not recorded changes nothing', async () => {
  const lab = await openLab();
  await lab.get('cart');
  const draft = draftFromRun(await record(lab));
  await lab.get('cart');

  expect(withoutUndoneActions(draft, await captureRun(lab), 1)).toBeUndefined();
});

it('each kind of action can be undone in the lesson’s own cluster', { tags: 'long' }, async () => {
  const lab = await openLab();
  const actions = [
    () => lab.client('phone').put('{cart}', { b: 1, a: ['{x}'] }),
    () => lab.client('phone').delete('{cart}'),
    () => lab.partition([['n1']]),
    () => lab.heal(),
    () => lab.cut('n1', 'n2'),
    () => lab.heal('n1', 'n2'),
    () => lab.setLink('n1', 'n2', { loss: 0.1 }),
    () => lab.setClock('n2', { offsetMs: 5 }),
    () => lab.kill('n3'),
    () => lab.start('n3'),
    () => lab.addNode(),
    () => lab.startLoad({ perSecond: 5, durationMs: 200 }),
  ];
  for (const act of actions) {
    await act();
    await lab.runFor(20);
  }

  const recorded = draftFromRun(await record(lab));
  const run = (await rehearse(recorded.lesson)).run ?? assert.fail();
  for (let count = 1; count <= run.commands.length; count++) {
    const { draft, isComplete } = withoutUndoneActions(withSource(recorded, run), run, count) ?? assert.fail();
    const played = draft.lesson.steps.length === 0 ? [] : (await rehearse(draft.lesson)).run?.commands;

    expect([isComplete, played], `${count} undone`).toEqual([true, run.commands.slice(0, -count)]);
    expect(textsOf(draft)).toHaveLength(draft.lesson.steps.filter((step) => step.do).length);
  }
});
