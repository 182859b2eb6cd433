// Records which view and which key the user had in each run, so that a shared run and its slides can show the same.
import { labTime } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { type KeyChange, keyChangesSchema, type ViewChange, viewChangesSchema } from '#simulator/lab/runs/run-file.ts';
import { recordedViewOf } from '../playback/narrated';
import { playbackOf } from '../playback/store';
import { onProgramKey } from '../state/program-key';
import { labOf, onLabReplacement, replayProgressOf, useRuns } from '../state/runs';
import { chosenKey, isRecordableKey, useUiStore } from '../state/ui-store';
import { openView } from '../story/open-view';
import { ChangeLog } from './change-log';

const VIEW_FIELDS = ['stage', 'figure', 'node', 'key', 'peer', 'range', 'pair'] as const;

const views = new ChangeLog<Omit<ViewChange, 'at' | 'after'>>({
  storageKey: 'ringside.views',
  schema: viewChangesSchema,
  inRun: (shown) => shown.views,
  initial: ({ stage = 'ring', figure }) => [{ at: labTime(0), stage, figure }],
  isSame: (a, b) => VIEW_FIELDS.every((field) => `${a[field]}` === `${b[field]}`),
});

const keys = new ChangeLog<Pick<KeyChange, 'key'>>({
  storageKey: 'ringside.keys',
  schema: keyChangesSchema,
  inRun: (shown) => shown.keys,
  initial: () => [],
  isSame: (a, b) => a.key === b.key,
});

/** Returns the views that were open in the lab, oldest first. There is at least one. */
export const viewsOf = (lab: ObservableLab): readonly ViewChange[] => views.changesOf(lab);

/** Returns the keys that the lab has shown, oldest first, or undefined if nobody has chosen one. */
export function keysOf(lab: ObservableLab): readonly KeyChange[] | undefined {
  const changes = keys.changesOf(lab);
  return changes.length > 0 ? changes : undefined;
}

/** Records the views and keys of the displayed run from now on. */
export function recordViews(): void {
  // Switching runs changes both stores, and only the result counts.
  const recordSoon = () => queueMicrotask(record);
  useUiStore.subscribe(recordSoon);
  useRuns.subscribe(recordSoon);

  // The request that follows a key at once must not count as a command before it.
  useUiStore.subscribe((now, before) => chosenKey(now) !== chosenKey(before) && recordKey(chosenKey(now)));
  onProgramKey(recordKey);

  onLabReplacement((old, lab) => {
    views.continueIn(old, lab);
    keys.continueIn(old, lab);
  });
  record();
}

/** Returns the displayed lab, if the user is looking at its present. */
function labOnDisplay(): ObservableLab | undefined {
  const lab = labOf(useRuns.getState().shown);
  if (lab?.status().phase !== 'open' || useUiStore.getState().viewPosition !== 'live') return undefined;
  // The end of a run that is still being replayed lies in the middle of its recorded views.
  return replayProgressOf(lab) === undefined ? lab : undefined;
}

function recordKey(key: string | undefined): void {
  const lab = labOnDisplay();
  if (lab !== undefined && key !== undefined && isRecordableKey(key)) keys.add(lab, { key });
}

let recorded: ObservableLab | undefined;

function record(): void {
  const lab = labOnDisplay();
  // The key may have changed in history or in another run. Otherwise the log can be ahead of the screen, under a program.
  if (lab !== recorded) recordKey(chosenKey(useUiStore.getState()));
  recorded = lab;
  if (lab === undefined) return;

  keys.save(lab);
  if (recordedViewOf(playbackOf(lab).state) !== undefined) return; // the user has not chosen that view

  const { round: _, ...view } = openView(lab); // a past round is no part of the run's story
  views.add(lab, view);
  views.save(lab);
}
