// @module-tag long
// An Undo replaces the lab. These features held the old one, or a position in its log.

import { assert, describe, expect, it } from 'vitest';
import { page, userEvent } from 'vitest/browser';
import { nodeId } from '#base/ids.ts';
import { requireTask } from '#course/grading/task.ts';
import { draftFromFile } from '#course/lessons/editing/draft.ts';
import { LESSON_FORMAT, LESSON_VERSION } from '#course/lessons/lesson-schema.ts';
import { COURSE_SLOTS } from '#course/page/course-slots.tsx';
import { ExerciseCard } from '#course/page/exercises/exercise-card.tsx';
import { openExercise } from '#course/page/exercises/open-exercise.ts';
import { setDraft, useDraft } from '#course/page/lesson-editor/draft-store.ts';
import { branchFromLesson, startLesson } from '#course/page/session/commands.ts';
import { LESSON_EDITOR } from '#course/page/state/routes.ts';
import { mountWithCourse } from '#course/page/testing/mount-course.tsx';
import { debuggedResult, setClusterConflict, useClusterConflict } from '#debugger/page/cluster-conflict.ts';
import { createActions } from '#laboratory/actions/actions.ts';
import { openInLaboratory } from '#laboratory/compare/open-design.ts';
import { useReplay } from '#laboratory/playback/rerun-playback.ts';
import { snapshotRun } from '#laboratory/saved-runs/autosave.ts';
import { openSharedRun } from '#laboratory/sharing/shared-view-state.ts';
import { recordViews, viewsOf } from '#laboratory/sharing/view-log.ts';
import { openRun } from '#laboratory/state/open-run.ts';
import { setRequestLevel } from '#laboratory/state/request-quorum.ts';
import { labOf, MAIN_RUN, shownRun, showRun, useRuns } from '#laboratory/state/runs.ts';
import { askWhy, openDialog, useUiStore } from '#laboratory/state/ui-store.ts';
import { useWorkload } from '#laboratory/state/workload.ts';
import { button } from '#laboratory/testing/controls.ts';
import { createLab, mount } from '#laboratory/testing/mount.tsx';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { captureRun, endOfRun, type Run } from '#simulator/lab/runs/run-file.ts';

function shownLab(): ObservableLab {
  const lab = labOf(useRuns.getState().shown);
  assert(lab !== undefined);
  return lab;
}

const undo = () => createActions(shownLab(), COURSE_SLOTS).undoLastAction();
const redo = () => createActions(shownLab(), COURSE_SLOTS).redoLastAction();
const put = (value: string) => shownLab().put('cart', value);
const mountSmallCluster = async () => mountWithCourse({ lab: await createLab({ nodes: 3 }) });
/** Draws nothing, which is much faster. */
const openSmallCluster = async () => mount(null, { lab: await createLab({ nodes: 3 }) });

function lessonWith(action: object): string {
  const about = { name: 'mine', title: 'Mine', about: 'Mine', part: 'Mine', minutes: 1, config: { nodes: 3 } };
  const steps = [{ do: [action], say: 'A node crashes.' }];
  return JSON.stringify({ format: LESSON_FORMAT, version: LESSON_VERSION, ...about, steps });
}

describe('a lesson that is being recorded', () => {
  const texts = () => useDraft.getState().draft?.lesson.steps.map(({ say }) => say);
  const puts = (...values: string[]) => values.map((value) => `A client puts cart ${value}.`);

  async function openEditor(): Promise<void> {
    openDialog(LESSON_EDITOR);
    await expect.element(button('Add actions')).toBeEnabled();
  }

  async function addActions(): Promise<void> {
    const { shown } = useRuns.getState();
    await openEditor();
    await button('Add actions').click();
    await expect.poll(() => useRuns.getState().shown).not.toBe(shown);
  }

  it('loses the undone step, and gets the next one', async () => {
    await mountSmallCluster();
    await addActions();
    await put('tpyo');
    await addActions();
    expect(texts()).toEqual(puts('tpyo'));

    await undo();
    await put('fixed');
    await openEditor();
    expect(texts()).toEqual(puts('fixed'));
  });

  it('follows several Undos and Redos in the main cluster, and keeps the teacher’s text', async () => {
    await mountSmallCluster();
    for (const value of ['pen', 'ink', 'pad']) await put(value);
    await openEditor();
    await page.getByRole('textbox', { name: 'Text of step 2' }).fill('Mine.');
    await userEvent.keyboard('{Escape}');
    const written = useDraft.getState().draft;

    await undo();
    await undo();
    expect(texts()).toEqual([...puts('pen'), 'Mine.']);
    expect(JSON.stringify(useDraft.getState().draft?.lesson)).not.toContain('"ink"');

    await redo();
    await redo();
    expect(useDraft.getState().draft).toEqual(written);
  });

  it('refuses an Undo that the draft cannot follow', async () => {
    await mountSmallCluster();
    setDraft(draftFromFile(lessonWith({ kill: 'n{1 + 1}' })));
    await addActions();

    await undo();
    await expect.element(page.getByText(/Change that step in the editor/).first()).toBeVisible();
    expect(shownLab().commandLog()).toHaveLength(1);
  });
});

it('a solved exercise can still be handed in', async () => {
  await mount(<ExerciseCard />);
  await openExercise(requireTask('exercise=two-truths'));
  await shownLab().client('phone').put('cart:alice', 'pen');
  await shownLab().client('laptop').put('cart:alice', 'ink');
  await shownLab().client('phone').get('cart:alice');
  await expect.element(button('Save result')).toBeVisible();

  await undo();
  await expect.element(page.getByText(/^2 commands/)).toBeVisible();
  await expect.element(page.getByText('You solved this exercise with 3 commands.')).toBeVisible();
  await expect.element(button('Save result')).toBeVisible();
});

it('the clients and the traffic keep their R and W', async () => {
  await openSmallCluster();
  setRequestLevel('one');
  await put('pen');

  await undo();
  const { forms, client } = useUiStore.getState();
  expect([forms.get(client)?.quorum, useWorkload.getState().quorum]).toEqual(Array(2).fill({ r: 'one', w: 'one' }));
});

it('an experiment in a lesson is saved, even if it begins with an Undo', async () => {
  await openSmallCluster();
  await startLesson(lessonWith({ kill: 'n2' }));
  await expect.poll(() => shownLab().commandLog()).toHaveLength(1);
  useUiStore.getState().goTo({ at: shownLab().now() });
  await branchFromLesson(() => createActions(shownLab(), COURSE_SLOTS).branchHere());

  await undo();
  expect(shownLab().commandLog()).toEqual([]);
  await put('mine');
  expect(shownRun(useRuns.getState())?.isAutosaved).toBe(true);
});

it('the debugger’s result is offered for the same siblings, and for no others', async () => {
  const lab = await openSmallCluster();
  await put('pen');
  const sides = ['a', 'b'].map((id) => ({ id, label: id, name: id }));
  const conflict = { key: 'cart', generation: 1, texts: [], values: ['1', '2'], sides };
  setClusterConflict({ ...conflict, source: { run: MAIN_RUN, lab } });
  useClusterConflict.setState({ result: { value: 3 } });

  await undo();
  expect(debuggedResult(shownLab(), 'cart', ['a', 'b'], [1, 2])).toEqual({ value: 3 });
  expect(debuggedResult(shownLab(), 'cart', ['a', 'b'], [1, 5])).toHaveProperty('problem');
});

describe('an opened run', () => {
  const opened = () => shownRun(useRuns.getState()) ?? assert.fail();

  /** Returns a run with two puts, of which the second was recorded in the Messages view. */
  async function recordRun(): Promise<Run> {
    const lab = await openSmallCluster();
    await put('pen');
    await lab.runFor(100);
    await put('ink');
    const [first, second] = lab.commandLog();
    assert(first && second);

    const views = [{ at: first.at, stage: 'ring' } as const, { at: second.at, stage: 'messages' } as const];
    return captureRun(lab, 'Shared', { views });
  }

  it('forgets the recorded views of the undone action until it is redone', async () => {
    const run = await recordRun();
    recordViews();
    await openRun(run);

    await undo();
    expect(snapshotRun(opened()).shown?.views?.map(({ stage }) => stage)).toEqual(['ring']);
    expect(endOfRun(opened().source)).toBe(run.commands[1]?.at);

    await redo();
    expect(viewsOf(shownLab()).slice(0, 2)).toEqual(run.shown?.views);
    expect(opened().source).toEqual(run);
  });

  it('no longer shows the summary of its recording', async () => {
    await openSharedRun({ ...(await recordRun()), shown: { fromStart: true } });
    await expect.poll(() => shownRun(useRuns.getState())?.rest).toBeUndefined();
    useUiStore.getState().goTo('live');
    expect(useReplay.getState()).toBe('summary');

    await undo();
    expect(shownLab().commandLog()).toHaveLength(1);
    expect(useReplay.getState()).toBeUndefined();
  });

  it('does not lead back to an answer of Why? about the undone action', async () => {
    const run = await recordRun();
    askWhy({ key: 'cart' });
    await openRun(run);
    const { shown } = useRuns.getState();
    expect(opened().origin.answer).toBeDefined();

    showRun(MAIN_RUN);
    await undo();
    showRun(shown);
    expect(opened().origin.answer).toBeUndefined();
  });

  it('from Compare stays open if the user has replaced its last action', async () => {
    const run = await recordRun();
    await openInLaboratory(run);
    const { shown } = useRuns.getState();
    await undo();
    await shownLab().kill(nodeId('n2'));

    await openInLaboratory(run);
    expect(labOf(shown)).toBeDefined();
  });
});
