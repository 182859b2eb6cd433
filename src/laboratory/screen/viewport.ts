// Reads the viewport from the window and the page's stores.

import { IS_EMBED } from '../browser/embedding';
import { isRecording, useReplay } from '../playback/rerun-playback';
import { shownView, watchRecordedView } from '../playback/store';
import { datacenterNames } from '../selectors/datacenters';
import { labOf, MAIN_RUN, useRuns } from '../state/runs';
import { showsTask } from '../state/task-runs';
import { useUiStore } from '../state/ui-store';
import { useWhatIf } from '../state/what-if';
import type { ScreenSize, Viewport } from './screen';

/** Undefined in Node, where tests import the views. */
const atLeast = (width: number, height: number): MediaQueryList | undefined =>
  globalThis.matchMedia?.(`(min-width: ${width}px) and (min-height: ${height}px)`);

/** Short or zoomed windows also get the phone layout. */
const DEFAULT_BREAKPOINTS = { desk: atLeast(1200, 560), tablet: atLeast(640, 560) };
/** Projector mode needs more room for its larger text, but keeps the desktop layout in a laptop's window. */
const PROJECTOR_BREAKPOINTS = { desk: atLeast(1280, 600), tablet: atLeast(760, 600) };

/** The variant `low` of theme.css. */
const LOW = globalThis.matchMedia?.('(max-height: 559px) and (min-width: 600px)');

function sizeOf({ desk, tablet }: typeof DEFAULT_BREAKPOINTS): ScreenSize {
  if (desk?.matches) return 'desk';
  return tablet?.matches ? 'tablet' : 'phone';
}

export function readViewport(): Viewport {
  const ui = useUiStore.getState();
  const runs = useRuns.getState();
  const breakpoints = ui.projector ? PROJECTOR_BREAKPOINTS : DEFAULT_BREAKPOINTS;
  const selection = ui.selectedNode ?? ui.selectedMessage ?? ui.explained;

  return {
    size: sizeOf(breakpoints),
    isLow: LOW?.matches === true && !IS_EMBED, // an embed has its own layout
    isEmbed: IS_EMBED,
    isMainRun: runs.shown === MAIN_RUN,
    canReplay: labOf(runs.shown)?.narrate !== undefined && !showsTask(runs),
    ending: useWhatIf.getState().mode.is,
    hasRegions: datacenterNames(labOf(runs.shown)?.config ?? {}).length > 1,
    stage: shownView().stage,
    isStageTab: ui.phoneTab === 'ring',
    isWatching: ui.watched !== undefined,
    isRecording: isRecording(useReplay.getState()),
    hasSelectedRequest: ui.selectedRequest !== undefined,
    isUntouched: !ui.promptDismissed && selection === undefined,
    opening: runs.opening?.isQuiet === false ? (runs.opening.activity ?? 'laboratory') : undefined,
  };
}

/** Calls `listener` whenever the viewport may have changed, until the page closes. */
export function watchViewport(listener: () => void): void {
  for (const store of [useUiStore, useRuns, useReplay, useWhatIf]) store.subscribe(listener);
  watchRecordedView(listener);
  for (const query of [LOW, ...Object.values(DEFAULT_BREAKPOINTS), ...Object.values(PROJECTOR_BREAKPOINTS)])
    query?.addEventListener('change', listener);
}
