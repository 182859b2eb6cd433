// Plays a lesson in its own run. The run advances only to the current step, so no panel can reveal a later outcome.
import { create } from 'zustand';
import { addTime, type LabTime, labTime } from '../../base/ids';
import { type PreparedLesson, prepareLesson } from '../../course/lessons/narration-client';
import type { ObservableLab } from '../../lab/api/lab-api';
import { lessonTempo } from '../../lab/playback/lesson-tempo';
import type { Run } from '../../lab/runs/run-file';
import { withChunkRetry } from '../browser/chunk-retry';
import { toast, withErrorToast } from '../browser/toast';
import { markLessonDone } from './course-progress';
import { type Scene, sceneOf, showScene } from './lesson-scene';
import { closeRun, labOf, MAIN_RUN, openRuns, setRunRoute, showRun, useRuns } from './runs';
import { useUiStore, type ViewPosition } from './ui-store';

/** `asking`: waiting for the user's prediction. `playing`: animating the step. `finished`: at the end of the step. */
type Phase = 'asking' | 'playing' | 'finished';

export interface ActiveLesson {
  readonly story: PreparedLesson;
  /** Id of the lesson's run. `beside` holds the ids of its comparison runs. */
  readonly run: string;
  readonly beside: readonly string[];
  /** Index of the current step. Equals the step count once the lesson has finished. */
  readonly step: number;
  readonly phase: Phase;
  /** Index of the chosen answer, by step. */
  readonly answers: ReadonlyMap<number, number>;
  /** The URL hash that opens the lesson; empty if it came from a file. */
  readonly hash: string;
  /** Whether steps play faster and advance without a click. */
  readonly autoplay: boolean;
}

interface LessonPlayerState {
  readonly active: ActiveLesson | undefined;
  readonly slow: boolean;
  readonly isPresenting: boolean;
  /** Id of the branch in which the user is experimenting mid-lesson. */
  readonly experimentRun: string | undefined;
}

export const useLessonPlayer = create<LessonPlayerState>()(() => ({
  active: undefined,
  slow: false,
  isPresenting: false,
  experimentRun: undefined,
}));

const SLOW_FACTOR = 2;
const AUTOPLAY_FACTOR = 0.55;

function updateActiveLesson(changes: Partial<ActiveLesson>): void {
  const { active } = useLessonPlayer.getState();
  if (active === undefined) return;
  const changed = { ...active, ...changes };
  useLessonPlayer.setState({ active: changed });
  if (changed.step !== active.step) setRunRoute(active.run, stepRoute(changed));
}

/** Tests the URL hash rather than the name, because a custom lesson may reuse a built-in lesson's name. */
export const isBuiltInLesson = ({ hash }: Pick<ActiveLesson, 'hash'>): boolean => hash.startsWith('#lesson=');

/** Returns the URL hash for the lesson's current step. Only built-in lessons have the step number in their URL. */
export const stepRoute = ({ step, hash }: Pick<ActiveLesson, 'step' | 'hash'>): string =>
  isBuiltInLesson({ hash }) ? `${hash}/${step + 1}` : hash;

export const useIsLessonLoading = (): boolean => useRuns(({ opening }) => opening?.activity === 'lesson');

/** Returns the active lesson if its run is displayed. */
export const useShownLesson = (): ActiveLesson | undefined => {
  const shown = useRuns((runs) => runs.shown);
  const active = useLessonPlayer((player) => player.active);
  return active?.run === shown ? active : undefined;
};

export const shownLesson = (): ActiveLesson | undefined => {
  const { active } = useLessonPlayer.getState();
  return active?.run === useRuns.getState().shown ? active : undefined;
};

/** Returns the displayed lesson if it controls the page layout: it is unfinished, or presentation mode is on. */
export function useGuidedLesson(): ActiveLesson | undefined {
  const lesson = useShownLesson();
  const isPresenting = useLessonPlayer((player) => player.isPresenting);
  return lesson !== undefined && (isPresenting || !isLessonFinished(lesson)) ? lesson : undefined;
}

export const isLessonFinished = ({ step, story }: ActiveLesson): boolean => step >= story.steps.length;

interface StartLessonOptions {
  readonly step?: number | undefined;
  readonly hash?: string;
  readonly autoplay?: boolean;
}

/** Opens a lesson from its JSON source at the given step. Resolves and rejects like `openRun`. */
export const startLesson = (
  text: string,
  { step: wanted = 0, hash = '', autoplay = false }: StartLessonOptions = {},
): Promise<boolean> =>
  openRuns('lesson', { activity: 'lesson' }, async (replay, signal) => {
    const story = await withChunkRetry(() => prepareLesson(text), { signal });
    const step = Math.max(0, Math.min(wanted, story.steps.length - 1));
    const at = story.steps[step]?.from ?? labTime(0);
    // Replay only up to the start of the step. The remaining commands execute as the lesson advances.
    const truncateRunAtStep = (run: Run): Run => ({ ...run, until: addTime(at, 1), trace: undefined });
    const route = stepRoute({ step, hash });
    await replay(truncateRunAtStep(story.run), { name: story.here ?? story.title, route, onClose: leaveLesson });
    const beside: string[] = [];
    // Comparison runs use the in-process executor to save CPU. It produces the same trace as Web Workers do.
    for (const { title, run } of story.beside)
      beside.push((await replay(truncateRunAtStep(run), { name: title, executor: 'in-process' })).id);
    const { isPresenting } = useLessonPlayer.getState();
    const onShow = (run: string): void => {
      const phase = story.steps[step]?.ask === undefined ? 'playing' : 'asking';
      const active: ActiveLesson = { story, run, beside, step, phase, answers: new Map(), hash, autoplay };
      useLessonPlayer.setState({ active, isPresenting });
      showSideBySide(run, beside);
      showCurrentScene();
      reportFailedClaims(story);
      void enterStep(step);
    };
    return { at, onShow };
  });

const showSideBySide = (run: string, beside: readonly string[]): void =>
  useRuns.setState({ compares: beside.length > 0 && [run, ...beside] });

function reportFailedClaims({ steps }: PreparedLesson): void {
  const wrong = steps.flatMap((step, i) => step.wrong.map((claim) => `Step ${i + 1}: ${claim}`));
  if (wrong.length > 0)
    toast.error('Some claims in this lesson do not match its trace.', { description: wrong.slice(0, 3).join(' ') });
}

/** Closes the lesson's runs and returns to the main cluster. */
export function leaveLesson(): void {
  const { active, experimentRun } = useLessonPlayer.getState();
  if (active === undefined) return;
  useLessonPlayer.setState({ active: undefined, experimentRun: undefined, isPresenting: false });
  useRuns.setState({ compares: false });
  closeRun(active.run, ...active.beside, ...(experimentRun === undefined ? [] : [experimentRun]));
}

/** Moves the playhead, but only if the lesson is displayed, so that it never disturbs another run. */
function seekIfLessonShown({ run }: ActiveLesson, position: ViewPosition): void {
  if (shownLesson()?.run === run) useUiStore.getState().goTo(position);
}

/** Seeks to the start of a step and plays it, unless it has an unanswered question. */
async function enterStep(step: number): Promise<void> {
  const { active } = useLessonPlayer.getState();
  const next = active?.story.steps[step];
  if (active === undefined) return;
  if (next === undefined) return finishLesson(active);
  const asks = next.ask !== undefined && !active.answers.has(step);
  await advanceRunsTo(active, next.from);
  if (useLessonPlayer.getState().active?.run !== active.run) return;
  updateActiveLesson({ step, phase: asks ? 'asking' : 'playing' });
  seekIfLessonShown(active, { at: next.from });
  if (asks) showCurrentScene();
  else await playStep();
}

async function playStep(): Promise<void> {
  const { active, slow } = useLessonPlayer.getState();
  const step = active?.story.steps[active.step];
  if (active === undefined || step === undefined) return;
  const { from, to } = step;
  updateActiveLesson({ phase: 'playing' });
  showCurrentScene();
  seekIfLessonShown(active, { at: from });
  const lab = await advanceRunsTo(active, to);
  const now = useLessonPlayer.getState().active;
  if (lab === undefined || now?.run !== active.run || now.step !== active.step) return;
  if (now.phase !== 'playing') return; // the user skipped the step while the runs were advancing
  const slowness = (slow ? SLOW_FACTOR : 1) * (active.autoplay ? AUTOPLAY_FACTOR : 1);
  const tempo = lessonTempo(lab.events({ from: from + 1, to }), from, to, slowness);
  seekIfLessonShown(active, to > from ? { at: from, playing: true, stretch: { from, to, tempo } } : { at: to });
  completeStepIfAtEnd();
}

let advanceQueue: Promise<unknown> = Promise.resolve();

/** Runs the lesson's labs up to and including time `to`. Calls are queued so that repeated clicks cannot overshoot. */
function advanceRunsTo(
  { run, beside }: Pick<ActiveLesson, 'run' | 'beside'>,
  to: LabTime,
): Promise<ObservableLab | undefined> {
  const reached = advanceQueue.then(async () => {
    const labs = [run, ...beside].flatMap((id) => labOf(id) ?? []);
    await Promise.all(labs.map((lab) => (lab.now() > to ? undefined : lab.runFor((to + 1 - lab.now()) / 1000))));
    return labOf(run);
  });
  advanceQueue = reached.catch(() => undefined);
  // Leaving the lesson closes its labs, which rejects a pending advance.
  return reached.catch((thrown: unknown) => (labOf(run) === undefined ? undefined : Promise.reject(thrown)));
}

export const currentScene = ({ story, step, phase }: ActiveLesson): Scene => sceneOf(story, step, phase === 'asking');

/** Returns the ids of the comparison runs that the current step shows. */
export const visibleComparisonRuns = (active: ActiveLesson): readonly string[] =>
  currentScene(active).hide?.includes('beside') ? [] : active.beside;

function showCurrentScene(): void {
  const active = shownLesson();
  const step = active?.story.steps[active.step];
  if (active !== undefined && step !== undefined) showScene(currentScene(active), active.story.run, step.to);
}

/** Marks the lesson as complete and leaves its cluster running for the user. */
async function finishLesson(active: ActiveLesson): Promise<void> {
  const { story, run } = active;
  const lab = await advanceRunsTo(active, labTime((story.run.until ?? 1) - 1));
  if (lab === undefined || useLessonPlayer.getState().active?.run !== run) return;
  const isEnd = lab.now() === story.run.until;
  updateActiveLesson({ step: story.steps.length, phase: 'finished' });
  if (isBuiltInLesson(active)) markLessonDone(story.name);
  const { matchesTraceHash } = await withChunkRetry(() => import('../../lab/runs/run-file'));
  if (isEnd && !matchesTraceHash(story.run, await lab.traceHash()))
    toast('A browser storage error changed this run, so it may not match the lesson text.');
  if (useRuns.getState().shown !== run || !isLessonFinished(useLessonPlayer.getState().active ?? active)) return;
  useUiStore.getState().goTo('live');
  await lab.speed('auto');
  await lab.play();
}

const withErrorToastHandler = (act: () => Promise<void>) => (): void => void withErrorToast(act);

/** Whether the user must pick an answer to continue. Never in presentation mode, where the audience answers aloud. */
export const mustAnswer = ({ phase, step, answers }: ActiveLesson, isPresenting: boolean): boolean =>
  phase === 'asking' && !answers.has(step) && !isPresenting;

/** Handles the lesson's main button: plays the step after a question, skips its animation, or goes to the next step. */
export const continueLesson = withErrorToastHandler(async () => {
  const active = shownLesson();
  if (active === undefined || isLessonFinished(active)) return;
  if (active.phase === 'asking')
    return mustAnswer(active, useLessonPlayer.getState().isPresenting) ? undefined : playStep();
  if (active.phase === 'finished') return enterStep(active.step + 1);
  const { to } = active.story.steps[active.step] ?? {};
  const hasPassedStepEnd = (id: string): boolean =>
    to !== undefined && (labOf(id)?.now() ?? Number.POSITIVE_INFINITY) > to;
  if (to !== undefined && [active.run, ...active.beside].every(hasPassedStepEnd))
    useUiStore.getState().goTo({ at: to });
});

/** Seeks to the end of the previous step. */
export function goToPreviousStep(): void {
  const active = shownLesson();
  const before = active?.story.steps[active.step - 1];
  if (active === undefined || before === undefined) return;
  updateActiveLesson({ step: active.step - 1, phase: 'finished', autoplay: false });
  useUiStore.getState().goTo({ at: before.to });
  showCurrentScene();
}

export const setAutoplay = (autoplay: boolean): void => updateActiveLesson({ autoplay });

export const replayStep = withErrorToastHandler(playStep);

export const toggleSlowPlayback = withErrorToastHandler(async () => {
  useLessonPlayer.setState(({ slow }) => ({ slow: !slow }));
  await playStep();
});

export function selectAnswer(choice: number): void {
  const active = shownLesson();
  const answers = active?.story.steps[active.step]?.ask?.answers ?? [];
  if (active?.phase === 'asking' && choice < answers.length)
    updateActiveLesson({ answers: new Map(active.answers).set(active.step, choice) });
}

/** Calls `branch` to fork the lesson's run at the displayed time, then plays the fork for the user to experiment in. */
export async function branchFromLesson(branch: () => Promise<void>): Promise<void> {
  const active = shownLesson();
  if (active === undefined) return;
  useRuns.setState({ compares: false });
  await branch();
  const { shown } = useRuns.getState();
  if (shown === active.run) showSideBySide(active.run, active.beside); // branching was cancelled or failed
  if (shown === active.run || shown === MAIN_RUN) return;
  useLessonPlayer.setState({ experimentRun: shown });
  setRunRoute(shown, stepRoute(active)); // so that reloading the page returns to this lesson step
  const lab = labOf(shown);
  await lab?.speed('auto');
  await lab?.play();
}

/** Shows the lesson again at its current step and closes the experiment branch. */
export function returnToLesson(): void {
  const { active, experimentRun } = useLessonPlayer.getState();
  if (active === undefined) return;
  showRun(active.run);
  showSideBySide(active.run, active.beside);
  useLessonPlayer.setState({ experimentRun: undefined });
  if (experimentRun !== undefined) closeRun(experimentRun);
  showCurrentScene();
  const step = active.story.steps[active.step];
  // Replace the playhead position that was carried over from the other run.
  if (step !== undefined) seekIfLessonShown(active, { at: active.phase === 'asking' ? step.from : step.to });
}

/** Moves the playhead from the live view back to the current step. An unfinished lesson has no live view. */
function preventLiveView(): void {
  const active = shownLesson();
  const step = active?.story.steps[active.step];
  if (active === undefined || step === undefined || useUiStore.getState().viewPosition !== 'live') return;
  useUiStore.getState().goTo({ at: active.phase === 'asking' ? step.from : step.to });
}

function completeStepIfAtEnd(): void {
  const active = shownLesson();
  const { viewPosition } = useUiStore.getState();
  const step = active?.story.steps[active.step];
  if (active?.phase !== 'playing' || step === undefined || viewPosition === 'live' || viewPosition.playing) return;
  if (viewPosition.at >= step.to) updateActiveLesson({ phase: 'finished' });
}

useUiStore.subscribe((now, before) => {
  if (now.viewPosition === before.viewPosition) return;
  preventLiveView();
  completeStepIfAtEnd();
});

useRuns.subscribe(({ runs }) => {
  const { experimentRun } = useLessonPlayer.getState();
  if (experimentRun !== undefined && !runs.some(({ id }) => id === experimentRun))
    useLessonPlayer.setState({ experimentRun: undefined });
});
