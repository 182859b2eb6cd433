// Records which view the user had open in each run, and from when, so that a shared run and its slides can show the same.
import { getOrInsert } from '#base/collections.ts';
import { labTime } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { MAX_VIEW_CHANGES, type ViewChange, viewChangesSchema } from '#simulator/lab/runs/run-file.ts';
import { WatchedLab } from '#simulator/lab/tabs/watched-lab.ts';
import { readStored, writeStored } from '../browser/local-storage';
import { recordedViewOf } from '../playback/narrated';
import { playbackOf } from '../playback/store';
import { historyOf } from '../state/action-history';
import { labOf, onLabReplacement, replayProgressOf, useRuns } from '../state/runs';
import { useUiStore } from '../state/ui-store';
import { eventsBefore } from '../state/view-at';
import { type OpenView, openView } from '../story/open-view';

const STORAGE_KEY = 'ringside.views';
/** A view that is left sooner, without a command, was only glanced at. */
const MAX_GLANCE_MS = 10_000;
/** A view in which the user or a program has stepped a paused lab this far was watched, however briefly. */
const MIN_STEPPED_US = 1_000_000;
/** A Redo beyond this many in a row keeps the present views. */
const MAX_REDOS = 50;

interface ViewLog {
  readonly views: readonly ViewChange[];
  /** The wall-clock time and the number of commands when the last view was opened, if that was in this session. */
  readonly opened?: { readonly atMs: number; readonly commands: number };
}

const logs = new WeakMap<ObservableLab, ViewLog>();

const logOf = (lab: ObservableLab): ViewLog => getOrInsert(logs, lab, () => ({ views: earlierViews(lab) }));

/** Returns the views that were open in the lab, oldest first. There is at least one. */
export const viewsOf = (lab: ObservableLab): readonly ViewChange[] => logOf(lab).views;

/** The views from before each of the Undos that led to a lab, oldest first. */
const beforeUndos = new WeakMap<ObservableLab, readonly (readonly ViewChange[])[]>();

/** Gives the lab of an Undo the views that `old` had until then, and the lab of a Redo those from before that Undo. */
function continueViews(old: ObservableLab, lab: ObservableLab): void {
  const earlier = beforeUndos.get(old) ?? [];
  const isRedo = historyOf(lab) === historyOf(old).undone?.before.history;
  beforeUndos.set(lab, isRedo ? earlier.slice(0, -1) : [...earlier, viewsOf(old)].slice(-MAX_REDOS));

  const restored = isRedo ? earlier.at(-1) : undefined;
  const views = restored ?? viewsOf(old).filter(({ at }, i) => i === 0 || at < lab.now());
  logs.set(lab, { views });
  if (old === useRuns.getState().mainLab && lab.executor === 'workers') writeStored(STORAGE_KEY, views);
}

/** A run continues the views of its file or its parent, and the main cluster those from before the reload. */
function earlierViews(lab: ObservableLab): readonly ViewChange[] {
  const { source, fork } = useRuns.getState().runs.find((run) => run.lab === lab) ?? {};
  const parent = fork && labOf(fork.run);
  const isResumed = source === undefined && lab.view('cluster').session > 1;
  const stored = isResumed ? readStored(STORAGE_KEY, viewChangesSchema) : source?.shown?.views;
  if (stored !== undefined) return stored;

  const inherited = parent === undefined ? [] : viewsOf(parent).filter(({ at }) => at <= lab.now());
  return inherited.length > 0
    ? inherited
    : [{ at: labTime(0), stage: source?.shown?.stage ?? 'ring', figure: source?.shown?.figure }];
}

/** Records the views of the displayed run from now on. */
export function recordViews(): void {
  // Switching runs changes both stores, and only the result counts.
  const recordSoon = () => queueMicrotask(record);
  useUiStore.subscribe(recordSoon);
  useRuns.subscribe(recordSoon);
  onLabReplacement(continueViews);
  record();
}

function record(): void {
  const { shown, mainLab } = useRuns.getState();
  const lab = labOf(shown);
  if (lab?.status().phase !== 'open' || useUiStore.getState().viewPosition !== 'live') return;
  // The end of a run that is still being replayed lies in the middle of its recorded views.
  if (replayProgressOf(lab) !== undefined) return;
  if (recordedViewOf(playbackOf(lab).state) !== undefined) return; // the user has not chosen that view

  const before = logs.get(lab);
  const { round: _, ...view } = openView(lab); // a past round is no part of the run's story
  const log = withView(logOf(lab), view, lab);
  logs.set(lab, log);

  const survivesReload = lab === mainLab && lab.executor === 'workers' && !(lab instanceof WatchedLab);
  if (log !== before && survivesReload) writeStored(STORAGE_KEY, log.views);
}

const isSameView = (a: OpenView, b: OpenView | undefined): boolean =>
  (['stage', 'figure', 'node', 'key', 'peer', 'range', 'pair'] as const).every(
    (field) => `${a[field]}` === `${b?.[field]}`,
  );

/** At the limit, the oldest change is dropped. */
function withView(log: ViewLog, view: OpenView, lab: ObservableLab): ViewLog {
  const last = log.views.at(-1);
  if (last === undefined || isSameView(view, last)) return log;

  // A reload can resume the cluster slightly before the last change.
  const at = labTime(Math.max(lab.now(), last.at));
  const opened = { atMs: performance.now(), commands: lab.commandLog().length };
  const wasStepped = lab.status().transport !== 'playing' && at - last.at >= MIN_STEPPED_US;
  const wasGlance =
    log.opened?.commands === opened.commands && opened.atMs - log.opened.atMs < MAX_GLANCE_MS && !wasStepped;
  const kept = wasGlance ? log.views.slice(0, -1) : log.views;
  if (isSameView(view, kept.at(-1))) return { views: kept };

  const after = eventsBefore(lab.trace, at, lab.trace.length) || undefined;
  return { views: [...kept, { at, after, ...view }].slice(-MAX_VIEW_CHANGES), opened };
}
