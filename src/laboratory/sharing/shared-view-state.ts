// Restores the view state stored with a shared run: playhead, selection, view and side tab.

import { parseMechanism, parseStage } from '#base/view-names.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { presentRecording } from '../playback/rerun-playback';
import { holdClock } from '../playback/store';
import { type OpenRunOptions, openRun } from '../state/open-run';
import { labOf, useRuns } from '../state/runs';
import { setKey } from '../state/selected-key';
import { parseSideTab, type UiState, useUiStore } from '../state/ui-store';

/** Replays a run and restores its view state. Resolves and rejects like `openRun`. */
export async function openSharedRun(run: Run, options: OpenRunOptions = {}): Promise<boolean> {
  const { at, index, key, node, request, tab, stage, figure, fromStart } = run.shown ?? {};

  // A view that the user chooses while the run is being replayed is meant for that run.
  const previousRun = useRuns.getState().shown;
  let chosenStage: UiState['stage'] | undefined;
  const unsubscribe = useUiStore.subscribe((now, before) => {
    if (now.stage !== before.stage && useRuns.getState().shown === previousRun) chosenStage = now.stage;
  });
  const opening = { opensEarly: fromStart, ...(at === undefined ? {} : { at }), ...options };
  const previousLab = fromStart ? undefined : labOf(previousRun);
  const release = previousLab && holdClock(previousLab, 'opening'); // playing on would slow the whole replay down
  const isOpen = await openRun(run, opening).finally(unsubscribe).finally(release);
  if (!isOpen) return false;

  const { viewPosition, goTo, select, choose } = useUiStore.getState();
  const lab = labOf(useRuns.getState().shown);
  if (viewPosition !== 'live' && index !== undefined && lab !== undefined) {
    const inTrace = lab.trace.sessionStart + index; // a run counts from the start of its last session
    if (lab.trace.eventAt(inTrace - 1)?.at === viewPosition.at) goTo({ at: viewPosition.at, index: inTrace });
  }
  if (key !== undefined) setKey(key);
  select({ selectedNode: node, selectedRequest: request });
  const sideTab = parseSideTab(tab);
  choose({
    stage: chosenStage ?? parseStage(stage) ?? 'ring',
    keptFigure: parseMechanism(figure),
    ...(sideTab === undefined ? {} : { sideTab }),
  });
  if (fromStart && lab !== undefined) presentRecording(lab);
  return true;
}
