// Performs the session's effects on the runs, the playhead, the address and the browser's storage.

import { assert } from '#base/assert.ts';
import { labTime } from '#base/ids.ts';
import { thrownMessage } from '#base/lab-error.ts';
import { currentHash, replaceHash } from '#laboratory/browser/address.ts';
import { withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { writeStored } from '#laboratory/browser/local-storage.ts';
import { showError, toast } from '#laboratory/browser/toast.ts';
import { playHistory } from '#laboratory/playback/replay.ts';
import { startPlaying } from '#laboratory/playback/store.ts';
import { openRuns } from '#laboratory/state/open-run.ts';
import { closeRun, labOf, setRunRoute, showRun, useRuns } from '#laboratory/state/runs.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { lessonTempo } from '#simulator/lab/playback/lesson-tempo.ts';
import { type PreparedLesson, prepareLesson } from '../../lessons/narration-client';
import { markLessonDone, markTask, recordPrediction } from '../state/course-progress';
import { showScene } from '../state/lesson-scene';
import { withWork } from '../state/load-work';
import { type ActiveLesson, attemptsId, attemptsKey, progressNameOf, stepRoute } from './active-lesson';
import { advanceRunsTo, keepFromNextCommand, stopNarrator, truncateRun, withMoves } from './lesson-runs';
import { settleLoad } from './loads';
import type { Dispatch, Effect, EffectOf } from './messages';
import { preloadOf } from './preloaded-lesson';

interface ExerciseEffects {
  load(effect: EffectOf<'LoadExercise'>): Promise<boolean>;
  save(effect: EffectOf<'SaveExercise'>): void;
}

let exerciseEffects: ExerciseEffects | undefined;

/** The exercises' code is loaded on demand, but a save cannot wait for an import: its run may close meanwhile. */
export function provideExerciseEffects(effects: ExerciseEffects): void {
  exerciseEffects = effects;
}

function exercises(): ExerciseEffects {
  assert(exerciseEffects !== undefined, 'an exercise is opened through openExercise');
  return exerciseEffects;
}

/** Starts the effect at once, and passes any result to `dispatch`. Never throws. */
export function perform(effect: Effect, dispatch: Dispatch): void {
  const purpose = effect.kind === 'Advance' ? effect.done : effect;

  execute(effect, dispatch).catch((thrown: unknown) => {
    if ('change' in purpose) dispatch({ kind: 'Failed', change: purpose.change, message: thrownMessage(thrown) });
    else if ('load' in purpose) dispatch({ kind: 'LoadEnded', load: purpose.load, result: { error: thrown } });
    else showError(thrown);
  });
}

async function execute(effect: Effect, dispatch: Dispatch): Promise<void> {
  switch (effect.kind) {
    case 'LoadLesson':
    case 'LoadExercise':
      return loadActivity(effect, dispatch);
    case 'CancelRestart':
      return cancelRestart();
    case 'SettleLoad':
      return settleLoad(effect.load, effect.result);

    case 'Narrate':
      return narrate(effect, dispatch);
    case 'StopNarrator':
      return stopNarrator();
    case 'Replay':
      return replayRecording(effect, dispatch);
    case 'CancelReplay':
      return cancelReplay();
    case 'Advance':
      await advanceRunsTo(effect.lesson, effect.to);
      return dispatch(effect.done);
    case 'VerifyTrace':
      await verifyTrace(effect.lesson);
      return dispatch({ kind: 'TraceVerified', run: effect.lesson.run });

    case 'Seek':
      return useUiStore.getState().goTo(effect.position);
    case 'Skip':
      return skip(effect);
    case 'Animate':
      return animate(effect);
    case 'ShowScene':
      return showScene(effect.scene, effect.step.run, effect.step.to);
    case 'ShowError':
      return toast.error(effect.message);

    case 'ShowRun':
      return showRun(effect.run);
    case 'PlayRun':
      return startPlaying(labOf(effect.run));
    case 'KeepRun':
      return keepFromNextCommand(effect);
    case 'CloseRuns':
      return closeRun(...effect.runs);
    case 'SetAddress':
      return setRunRoute(effect.run, effect.route);
    case 'WriteAddress':
      return replaceHash(effect.hash);

    case 'SaveExercise':
      return exercises().save(effect);
    case 'SaveAttempts':
      return saveAttempts(effect.lesson);
    case 'SaveCompletion':
      return saveCompletion(effect.lesson);
    case 'SaveTask':
      return markTask(effect.name, effect.result);
    case 'SavePrediction':
      return recordPrediction(effect.name, effect.step, effect.isCorrect);
  }
}

async function loadActivity(effect: EffectOf<'LoadLesson' | 'LoadExercise'>, dispatch: Dispatch): Promise<void> {
  const loading = effect.kind === 'LoadLesson' ? loadLesson(effect, dispatch) : exercises().load(effect);
  dispatch({ kind: 'LoadEnded', load: effect.load, result: { isShown: await loading } });
}

async function narrate({ change, lesson, step, moves }: EffectOf<'Narrate'>, dispatch: Dispatch): Promise<void> {
  const address = currentHash();
  const story = await withMoves(lesson, step, moves);
  dispatch({ kind: 'Narrated', change, story, hasNavigated: currentHash() !== address });
}

async function replayRecording(effect: EffectOf<'Replay'>, dispatch: Dispatch): Promise<void> {
  const { change, recording, at, name, route } = effect;

  const isShown = await openRuns(name, { activity: 'lesson', isRerun: true }, async (replay) => {
    // The in-process executor starts faster than Web Workers and produces the same trace.
    await replay(truncateRun(recording, at), { name, route, executor: 'in-process' });
    return { at, onShow: (run) => dispatch({ kind: 'Ready', change, run }) };
  });
  if (!isShown) dispatch({ kind: 'Cancelled', change });
}

function cancelRestart(): void {
  const { opening } = useRuns.getState();
  if (opening?.activity === 'exercise') opening.cancel();
}

function cancelReplay(): void {
  const { opening } = useRuns.getState();
  if (opening?.isRerun) opening.cancel();
}

async function verifyTrace({ run, recording }: ActiveLesson): Promise<void> {
  const lab = labOf(run);
  if (lab === undefined || lab.now() !== recording.until) return;

  const { matchesTraceHash } = await withChunkRetry(() => import('#simulator/lab/runs/run-file.ts'));
  if (!matchesTraceHash(recording, await lab.traceHash()))
    toast('A browser storage error changed this run, so it may not match the lesson text.');
}

function skip({ runs, at }: EffectOf<'Skip'>): void {
  const labs = runs.flatMap((run) => labOf(run) ?? []);
  if (labs.every((lab) => lab.now() > at)) useUiStore.getState().goTo({ at });
}

function animate({ run, from, to, slowness, captions }: EffectOf<'Animate'>): void {
  const events = labOf(run)?.events({ from: from + 1, to }) ?? [];
  const tempo = lessonTempo(events, from, to, slowness, captions);
  playHistory(from, { from, to, tempo });
}

function saveAttempts(lesson: ActiveLesson): void {
  writeStored(attemptsKey(lesson), { lesson: attemptsId(lesson), attempts: [...lesson.attempts] }, 'sessionStorage');
}

function saveCompletion(lesson: ActiveLesson): void {
  const name = progressNameOf(lesson);
  if (name !== undefined) markLessonDone(name);
}

/** Resolves and rejects like `openRun`. */
function loadLesson(
  { text, step: wanted = 0, attempts = new Map(), hash = '', autoplay = false }: EffectOf<'LoadLesson'>,
  dispatch: Dispatch,
): Promise<boolean> {
  const preload = wanted === 0 ? preloadOf(text) : undefined;

  return openRuns(
    'lesson',
    { activity: 'lesson', isPreloaded: preload !== undefined },
    async (replay, signal, control) => {
      const preloaded = preload && (await preload);
      const prepare = async () => preloaded?.story ?? prepareLesson(text, control);
      const solved = await withChunkRetry(() => withWork(prepare()), { signal });
      const step = Math.max(0, Math.min(wanted, solved.steps.length - 1));

      let story = solved;
      for (const [i, { task, run }] of solved.steps.slice(0, step + 1).entries()) {
        const moves = i === step ? [] : attempts.get(i)?.wasMet && attempts.get(i)?.moves;
        if (moves && task !== undefined && run === solved.steps[step]?.run)
          story = await withMoves({ text, story }, i, moves);
      }

      const { from: at = labTime(0), run: recording = story.run } = story.steps[step] ?? {};
      await replay(truncateRun(recording, at), {
        name: story.here ?? story.title,
        route: stepRoute({ step, hash }),
        takePreloaded: preloaded?.takeRun,
      });

      // Comparison runs use the in-process executor to save CPU. It produces the same trace as Web Workers do.
      const beside: string[] = [];
      for (const { title, run } of story.beside)
        beside.push((await replay(truncateRun(run, at), { name: title, executor: 'in-process' })).id);

      const onShow = (run: string): void => {
        const lesson = { text, story, run, beside, recording, step, hash, autoplay, attempts };
        dispatch({ kind: 'LessonOpened', lesson });
        reportMistakes(solved);
      };
      return { at, onShow };
    },
  );
}

function reportMistakes({ steps, warnings }: PreparedLesson): void {
  if (warnings.length > 0) toast('This lesson names unknown parts.', { description: warnings.slice(0, 3).join(' ') });

  const wrong = steps.flatMap((step, i) => step.wrong.map((claim) => `Step ${i + 1}: ${claim}`));
  if (wrong.length > 0)
    toast.error('Some claims in this lesson do not match its trace.', { description: wrong.slice(0, 3).join(' ') });
}
