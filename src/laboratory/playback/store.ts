// Gives each lab its playback, and feeds that with what happens on the page.

import { useEffect } from 'react';
import { useStore } from 'zustand';
import { shallow } from 'zustand/shallow';
import type { ObservableLab, Speed } from '#simulator/lab/api/lab-api.ts';
import { hasProgram, onFirstProgramCall } from '#simulator/lab/browser-session/global-lab.ts';
import { onWatchedElsewhere } from '#simulator/lab/tabs/relay.ts';
import { showError } from '../browser/toast';
import { useGuidance } from '../guidance/guidance';
import { useLoadingPictures } from '../state/loading-pictures';
import { useRuns } from '../state/runs';
import { useUiStore } from '../state/ui-store';
import { displayedLab, endingIn, useWhatIf } from '../state/what-if';
import { PlaybackRunner } from './effects';
import { type OpenStage, recordedViewOf, viewOf } from './narrated';
import type { FeatureHold, Page, Playback } from './playback';
import { setReplay } from './replay';

const INPUT_EVENTS = ['pointerdown', 'pointermove', 'keydown', 'wheel', 'click', 'input', 'focusin'];
/** The pointer reports its movement far more often than playback needs to know. */
const INPUT_INTERVAL_MS = 1000;

/** Tests of actions use this module in Node. */
const HAS_DOCUMENT = typeof document !== 'undefined';

const runners = new WeakMap<ObservableLab, PlaybackRunner>();

/** Returns the view on display. In a shared run, it can differ from the one in the UI store. */
export function shownView(): Required<OpenStage> {
  const lab = displayedLab();
  return viewOf(lab && runners.get(lab)?.state, useUiStore.getState());
}

const viewListeners = new Set([onPageChange]);

/** Calls the listener whenever a shared run gets to another of its views, until the page closes. */
export const watchRecordedView = (listener: () => void): void => void viewListeners.add(listener);

function pageFor(lab: ObservableLab): Page {
  const { viewPosition, dialog, waitsBetweenActions } = useUiStore.getState();
  const isDisplayed = displayedLab() === lab;
  const isInOtherTab = lab.narrate === undefined;

  return {
    isDisplayed,
    position: isDisplayed ? viewPosition : 'live',
    stage: shownView().stage,
    isTabHidden: HAS_DOCUMENT && document.hidden,
    isCovered: dialog === 'resolve',
    isPictureLoading: isDisplayed && useLoadingPictures.getState() > 0,
    waitsBetweenActions,
    hasGuests: useGuidance.getState().hasGuests && lab === useRuns.getState().mainLab,
    hasProgram: hasProgram() || isInOtherTab,
    isInOtherTab,
  };
}

export function playbackOf(lab: ObservableLab): PlaybackRunner {
  const known = runners.get(lab);
  if (known !== undefined) return known;

  const runner = new PlaybackRunner(lab, {
    nowMs: () => performance.now(),
    after: (delayMs, run) => {
      const timer = setTimeout(run, delayMs);
      return () => clearTimeout(timer);
    },
    page: () => pageFor(lab),
    setReplay,
    showError,
  });
  runners.set(lab, runner);
  runner.store.subscribe((now, before) => {
    if (now.story === before.story || shallow(recordedViewOf(now), recordedViewOf(before))) return;
    for (const listener of viewListeners) listener();
  });
  return runner;
}

export const usePlayback = <T>(lab: ObservableLab, select: (playback: Playback) => T): T =>
  useStore(playbackOf(lab).store, select);

/** Plays a lab that is handed to the user. */
export function startPlaying(lab: ObservableLab | undefined, speed: Speed = 'auto'): void {
  if (lab === undefined) return;
  playbackOf(lab).dispatch({ kind: 'SetSpeed', speed });
  playbackOf(lab).dispatch({ kind: 'Play' });
}

/** Stops the lab's clock. Returns a function that withdraws this reason. */
export const holdClock = (lab: ObservableLab, reason: FeatureHold): (() => void) => playbackOf(lab).hold(reason);

/** Stops the lab's clock while the component is mounted and `isHeld` is set. */
export function useHeldClock(lab: ObservableLab | undefined, reason: FeatureHold, isHeld = true): void {
  useEffect(() => (lab !== undefined && isHeld ? holdClock(lab, reason) : undefined), [lab, reason, isHeld]);
}

function onPageChange(): void {
  const { mainLab, runs } = useRuns.getState();
  for (const lab of [mainLab, ...runs.map((run) => run.lab), endingIn(useWhatIf.getState())?.lab])
    if (lab !== undefined && !shallow(playbackOf(lab).state.page, pageFor(lab)))
      playbackOf(lab).dispatch({ kind: 'Tick' });
}

function onInput(): void {
  const lab = displayedLab();
  if (lab !== undefined && performance.now() - playbackOf(lab).state.clock.inputAtMs >= INPUT_INTERVAL_MS)
    playbackOf(lab).dispatch({ kind: 'UserActive' });
}

for (const store of [useRuns, useUiStore, useLoadingPictures, useWhatIf]) store.subscribe(onPageChange);
useGuidance.subscribe((now, before) => now.hasGuests !== before.hasGuests && onPageChange());
onFirstProgramCall(onPageChange);
onWatchedElsewhere((lab) => playbackOf(lab).dispatch({ kind: 'UserActive' }));

if (HAS_DOCUMENT) {
  document.addEventListener('visibilitychange', onPageChange);
  for (const type of INPUT_EVENTS) document.addEventListener(type, onInput, { capture: true, passive: true });
}
