// Displays the run that the URL names: a lesson, an exercise, a shared run or the main cluster.

import { useEffect, useState } from 'react';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { startBuiltInLesson } from '#course/page/lessons/lesson-catalogue.ts';
import { isBuiltInLesson, isLessonFinished } from '#course/page/session/active-lesson.ts';
import { activeLesson, leaveLesson, returnToLesson, startLesson } from '#course/page/session/commands.ts';
import { type Session, shownLessonOf } from '#course/page/session/session.ts';
import { useSession } from '#course/page/session/store.ts';
import { isOtherStudentsEntry } from '#course/page/state/history-student.ts';
import { loadWork, withWork } from '#course/page/state/load-work.ts';
import {
  currentHash,
  entryState,
  onEntryChange,
  onHashChange,
  redirect,
  writeEntry,
} from '#laboratory/browser/address.ts';
import { withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { firstPaint } from '#laboratory/browser/lazy-component.ts';
import { toast } from '#laboratory/browser/toast.ts';
import { stopAwaitingRun } from '#laboratory/playback/rerun-playback.ts';
import { openSharedRun } from '#laboratory/sharing/shared-view-state.ts';
import { endAwaitingShownRun } from '#laboratory/state/restoring.ts';
import {
  CLUSTER_ROUTE,
  COURSE_ROUTE,
  isPageRoute,
  parseLessonRoute,
  parseStageRoute,
} from '#laboratory/state/routes.ts';
import {
  MAIN_RUN,
  ownRun,
  restoreRunUrl,
  shownRun,
  showRun,
  useRuns,
  waitUntilNoRunOpening,
} from '#laboratory/state/runs.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { recordViewHistory, withoutHistoryEntry } from '#laboratory/state/view-history.ts';
import { readMainPlayback } from '#laboratory/state/workspace-record.ts';

const OPENS_A_RUN = /[#&](own-lesson|lesson|exercise|code|run)=/;
const OPENS_AN_EXERCISE = /[#&]exercise=/;

/** The workspace is restored only once, even if the app mounts again after an exception. */
let resumed: Promise<void> | undefined;

/** Returns whether the address names an exercise that has not opened yet. */
export function useRunRoute(): boolean {
  const [awaitsExercise, setAwaitsExercise] = useState(false);

  useEffect(() => {
    const { choose } = useUiStore.getState();
    let navigation = new AbortController();
    const openCurrentUrl = (): void => {
      navigation.abort();
      navigation = new AbortController();
      const latest = navigation;
      const hash = currentHash();
      // `hashchange` fires in a later task, and a link that finished loading before it would cover the next page.
      const stopWatching = onEntryChange(() => currentHash() !== hash && latest.abort());
      setAwaitsExercise(OPENS_AN_EXERCISE.test(hash));
      void openLinkOrRestoreUrl(hash, latest.signal).then(() => {
        stopWatching();
        stopAwaitingRun();
        if (latest === navigation) setAwaitsExercise(false);
      });
    };
    const onNavigation = (previousHash: string): void => {
      stopAwaitingRun();
      const hash = currentHash();
      const leavesRun = OPENS_A_RUN.test(previousHash) || (shownRun(useRuns.getState())?.route ?? '') !== '';
      const stage = parseStageRoute(hash) ?? (hash === '' && previousHash.startsWith('#stage=') ? 'ring' : undefined);
      withoutHistoryEntry(() => {
        if (stage !== undefined || hash === CLUSTER_ROUTE || (hash === '' && leavesRun)) returnToOwnRun();
        if (stage !== undefined) choose({ stage, phoneTab: 'ring' });
      });
      openCurrentUrl();
    };
    const linked = parseStageRoute(currentHash());
    if (linked !== undefined) choose({ stage: linked });
    // A shared run is restored with the commands given since it was opened, so its link must not open it a second time.
    const { signal } = navigation;
    resumed ??= resumeWorkspace();
    if (!currentHash().startsWith('#run=') || readMainPlayback() === undefined) openCurrentUrl();
    else void resumed.then(() => signal.aborted || openCurrentUrl());
    const stopListening = onHashChange(onNavigation);
    const stopRecording = recordViewHistory();
    const stopNotingSteps = useSession.subscribe(noteLessonStep);
    return () => {
      stopListening();
      stopNotingSteps();
      stopRecording();
    };
  }, []);
  return awaitsExercise;
}

/** The address of a teacher's own lesson has no step, so its history entry keeps that for a reload. */
function noteLessonStep(session: Session): void {
  const lesson = shownLessonOf(session);
  if (lesson === undefined || isBuiltInLesson(lesson) || lesson.hash !== currentHash()) return;
  if (entryState().lessonStep !== lesson.step) writeEntry('replace', { state: { lessonStep: lesson.step } });
}

/** Never rejects: if the chunk fails to load, the cluster runs without the rest of the workspace. */
async function resumeWorkspace(): Promise<void> {
  if (readMainPlayback() === undefined) await firstPaint;
  const workspace = await import('./workspace').catch(() => undefined);
  await workspace?.resumeWorkspace();
  endAwaitingShownRun();
}

/** Each error has its own toast, because one that is closing would take a new text with it. */
let failedLinks = 0;

/** Opens the link. If that fails or is cancelled, resets the URL. The next navigation aborts `signal`, and closes the error. */
async function openLinkOrRestoreUrl(hash: string, signal: AbortSignal): Promise<void> {
  try {
    if (await openLink(hash, signal)) return;
  } catch (thrown) {
    if (signal.aborted) return;
    if (parseLessonRoute(hash) !== undefined) {
      toast.error(thrownMessage(thrown));
      redirect(COURSE_ROUTE);
      return;
    }
    const id = `link ${++failedLinks}`;
    toast.error(thrownMessage(thrown), { id, duration: Number.POSITIVE_INFINITY, closeButton: true });
    signal.addEventListener('abort', () => toast.dismiss(id));
  }
  await waitUntilNoRunOpening();
  if (!signal.aborted && currentHash() === hash) restoreRunUrl();
}

/** Resolves to false if the user cancels loading the linked run. Rejects with a LabError. */
async function openLink(hash: string, signal: AbortSignal): Promise<boolean> {
  const builtIn = parseLessonRoute(hash);
  if (isActiveLessonLink(hash)) returnToLesson();
  else if (builtIn !== undefined) {
    const step = (await isOtherStudentsEntry()) ? undefined : builtIn.step;
    return !signal.aborted && startBuiltInLesson({ ...builtIn, step });
  } else if (OPENS_AN_EXERCISE.test(hash)) {
    const [{ parseTaskLink }, { openExercise }] = await withChunkRetry(
      () =>
        Promise.all([import('#course/grading/task.ts'), import('#course/page/exercises/open-exercise.ts'), loadWork()]),
      { signal },
    );
    const task = parseTaskLink(hash);
    if (task !== undefined && !signal.aborted) return openExercise(task);
  } else if (/own|run/.test(hash)) return openEncodedLink(hash, signal);
  else checkPageRoute(hash);
  return true;
}

const MAX_QUOTED_CHARACTERS = 60;

function checkPageRoute(hash: string): void {
  if (isPageRoute(hash)) return;

  const quoted = hash.length > MAX_QUOTED_CHARACTERS ? `${hash.slice(0, MAX_QUOTED_CHARACTERS)}…` : hash;
  throw new LabError('bad-link', `The address “${quoted}” was not understood. Copy the whole link again.`);
}

/** Whether the URL hash names the lesson step that is already open, as it does after the browser's Back button. */
function isActiveLessonLink(hash: string): boolean {
  const active = activeLesson();
  if (active === undefined || hash === '') return false;
  const { name, step } = parseLessonRoute(hash) ?? {};
  if (step !== undefined) return isBuiltInLesson(active) && name === active.story.name && step === active.step;
  return hash === active.hash && !isLessonFinished(active);
}

/** Opens a lesson or a run that is encoded entirely in the link. */
async function openEncodedLink(hash: string, signal: AbortSignal): Promise<boolean> {
  const open = useRuns.getState().runs.find(({ route, activity }) => route === hash && activity === undefined);
  // A saved copy of a lesson's cluster has the lesson's address.
  if (open !== undefined && !/[#&]own-lesson=/.test(hash)) {
    showRun(open.id);
    return true;
  }
  const { decodeLessonLink, decodeRunLink } = await withChunkRetry(() => import('#simulator/lab/runs/run-link.ts'), {
    signal,
  });
  if (signal.aborted) return false;
  const lesson = decodeLessonLink(hash);
  if (lesson !== undefined) return openOwnLesson(lesson, hash, signal);
  const run = decodeRunLink(hash);
  if (run === undefined) checkPageRoute(hash);
  return run === undefined || openSharedRun(run, { route: hash });
}

/** Resumes the lesson if the same student has been at this history entry before. */
async function openOwnLesson(text: string, hash: string, signal: AbortSignal): Promise<boolean> {
  const { lessonStep } = entryState();
  if (!Number.isInteger(lessonStep)) return startLesson(text, { hash });

  const { readAttempts } = await withChunkRetry(() => withWork(import('#course/page/session/lesson-work.ts')), {
    signal,
  });
  const isResumed = !(await isOtherStudentsEntry());
  if (signal.aborted) return false;

  const place = { step: Number(lessonStep), attempts: readAttempts({ hash, text }) };
  return startLesson(text, { hash, ...(isResumed && place) });
}

/** Shows the live view of the user's own run. A finished lesson is closed; an unfinished one stays open in the background. */
function returnToOwnRun(): void {
  const { dialog, choose, goTo } = useUiStore.getState();
  const active = activeLesson();
  if (active !== undefined && isLessonFinished(active)) leaveLesson();
  const id = ownRun(useRuns.getState())?.id ?? MAIN_RUN;
  if (useRuns.getState().shown !== id) {
    showRun(id);
    goTo('live');
  }
  choose({ dialog }); // switching runs closed the dialog, so reopen it
}
