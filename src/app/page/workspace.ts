// Saves this tab's open runs, playback, selection and undo history when the page is hidden or closed, and restores them
// after a reload. The main cluster itself resumes from its journal.

import { z } from 'zod';
import { labTime, nodeId, requestId } from '#base/ids.ts';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { MECHANISMS, STAGES } from '#base/view-names.ts';
import { currentHash } from '#laboratory/browser/address.ts';
import { readStored, writeStored } from '#laboratory/browser/local-storage.ts';
import { toast } from '#laboratory/browser/toast.ts';
import { parseValueInput, toValueInput } from '#laboratory/format/values.ts';
import { isPausedByUser, isRunning } from '#laboratory/playback/clock.ts';
import { actionText, queuedActions } from '#laboratory/playback/queue.ts';
import { isRecording, presentRecording, useReplay } from '#laboratory/playback/rerun-playback.ts';
import { holdClock, playbackOf } from '#laboratory/playback/store.ts';
import { snapshotRun, startAutosave } from '#laboratory/saved-runs/autosave.ts';
import { offerReopen } from '#laboratory/saved-runs/close-and-reopen.ts';
import { recordViews } from '#laboratory/sharing/view-log.ts';
import { classEndOf, historyOf, latestActions, setHistory } from '#laboratory/state/action-history.ts';
import { changeForm } from '#laboratory/state/clients.ts';
import { openMainLab } from '#laboratory/state/main-lab.ts';
import { onSurplusRun, reopenRun } from '#laboratory/state/open-run.ts';
import { endAwaitingShownRun } from '#laboratory/state/restoring.ts';
import { linkOf, parseRoute, type RouteParsers } from '#laboratory/state/routes.ts';
import { labOf, MAIN_RUN, NOTHING_SAFE, type OpenRun, showRun, useRuns, waitFor } from '#laboratory/state/runs.ts';
import { setKey } from '#laboratory/state/selected-key.ts';
import { chosenNode, useUiStore } from '#laboratory/state/ui-store.ts';
import { withoutHistoryEntry } from '#laboratory/state/view-history.ts';
import { copyLegacyWork } from '#laboratory/state/work-document.ts';
import { playbackSchema, readWorkspace, WORKSPACE_KEY } from '#laboratory/state/workspace-record.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { onPageHidden } from '#simulator/lab/browser-session/page-hidden.ts';
import { isStandIn } from '#simulator/lab/browser-session/page-lab.ts';
import { pendingHistory } from '#simulator/lab/browser-session/restore-history.ts';
import { parseRun, serialiseRun } from '#simulator/lab/runs/run-file.ts';

/** The run files are stored apart, so that the rest is saved even if they exceed the storage quota. */
const RUNS_KEY = 'ringside.workspace-runs';

const time = z.int().min(0).transform(labTime);
const count = z.int().min(0);
const actionSchema = z.object({
  session: count,
  from: count,
  to: count,
  at: time,
  label: z.string(),
  key: z.string().optional(),
});
const labSchema = playbackSchema.extend({
  isAutoPaused: z.boolean(),
  actions: z.array(actionSchema).readonly().default([]),
  classEnd: z.object({ session: count, index: count }).optional(),
});
const valueSchema = z.object({ text: z.string(), type: z.enum(['auto', 'string', 'json', 'bytes']) });
const workspaceSchema = z.object({
  hash: z.string(),
  /** A stand-in has no session: its actions and selection do not belong to the cluster that a reload resumes. */
  main: labSchema.extend({ session: z.int().optional() }),
  runs: z.array(
    labSchema.extend({
      id: z.string(),
      name: z.string(),
      executor: z.enum(['workers', 'in-process']),
      fork: z.object({ run: z.string(), at: time }).optional(),
      route: z.string(),
      isSame: z.boolean(),
      mismatch: z.string().optional(),
      skippedCommands: z.array(z.string()).readonly(),
      origin: z
        .object({ run: z.string(), page: z.object({ hash: z.string(), name: z.string() }).optional() })
        .default({ run: MAIN_RUN }),
      record: z.object({ id: z.int(), savedAt: z.number() }).optional(),
      safeCommands: z.int().default(0),
    }),
  ),
  shown: z.string(),
  own: z.string().optional(),
  /** The names of the queued actions, which a reload discards. */
  queued: z.string().optional(),
  view: z.object({
    at: time.optional(),
    /** Set if a shared run was being watched. It then opens at its title again. */
    isRecording: z.boolean().optional(),
    stage: z.enum(STAGES),
    keptFigure: z.enum(MECHANISMS).optional(),
    phoneTab: z.enum(['ring', 'client', 'inspect']).catch('ring'), // earlier releases also had `timeline`
    selectedKey: z.string().optional(),
    selectedNode: z.string().transform(nodeId).optional(),
    selectedRequest: z.string().transform(requestId).optional(),
    responses: z.array(z.object({ client: z.string(), request: z.string().transform(requestId), value: valueSchema })),
  }),
});
type Workspace = z.output<typeof workspaceSchema>;

/** Restores the saved workspace, if any, and saves it from then on. Never rejects. */
export async function resumeWorkspace(products: readonly RouteParsers[]): Promise<void> {
  void copyLegacyWork();
  startAutosave();
  onSurplusRun((run) => offerReopen(run, `Closed “${run.name}” to make room for another run.`));

  const saved = readWorkspace(workspaceSchema);
  if (saved?.queued) toast(`Never sent, because the page was reloaded: ${saved.queued}.`, { duration: 20_000 });
  if (saved !== undefined && (await openMainLab()).state === 'open')
    await restore(saved, await waitFor(useRuns, () => useRuns.getState().mainLab), products);
  // Added only now, so that a reload during the restore keeps the complete record.
  onPageHidden(save);
  recordViews();
  performance.mark('workspace-ready'); // page tests wait for this before they reload
}

function save(): void {
  const { mainLab, runs: all, shown, own } = useRuns.getState();
  if (mainLab === undefined) return;
  // Activities reopen from their address, so their runs and branches are not saved.
  const runs = all.filter(({ isAutosaved }) => isAutosaved);
  const ui = useUiStore.getState();
  const { viewPosition, stage, keptFigure, phoneTab, selectedRequest, forms } = ui;
  const responses = [...forms].flatMap(([client, { given }]) =>
    given?.single === undefined ? [] : { client, request: given.request, value: toValueInput(given.single) },
  );
  // A stopped lab is reloaded to get it running again, which it would not do while its history is displayed.
  const hasStopped = labOf(shown)?.status().phase === 'failed';
  const at = viewPosition === 'live' || hasStopped ? undefined : viewPosition.at;
  const session = isStandIn(mainLab) ? undefined : mainLab.view('cluster').session;
  const workspace: Workspace = {
    hash: currentHash(),
    main: { ...labState(mainLab), ...mainPlayback(mainLab), session },
    runs: runs.map(
      ({ id, name, lab, fork, route, isSame, mismatch, skippedCommands, origin, record, safeCommands }) => ({
        ...{ id, name, fork, route, isSame, mismatch, skippedCommands, record, safeCommands },
        origin: { run: origin.run, page: origin.page },
        ...labState(lab),
        executor: lab.executor,
      }),
    ),
    shown,
    own,
    queued: queuedActions(playbackOf(labOf(shown) ?? mainLab).state.queue)
      .map(actionText)
      .join(', '),
    view: {
      at,
      isRecording: isRecording(useReplay.getState()),
      stage,
      keptFigure,
      phoneTab,
      selectedKey: ui.keyCause === 'default' ? undefined : ui.selectedKey,
      selectedNode: chosenNode(ui),
      selectedRequest,
      responses,
    },
  };
  writeStored(RUNS_KEY, [], 'sessionStorage'); // older runs must not remain if the new ones do not fit
  writeStored(WORKSPACE_KEY, workspace, 'sessionStorage');
  writeStored(
    RUNS_KEY,
    runs.map((run) => serialiseRun(snapshotRun(run))),
    'sessionStorage',
  );
}

const labState = (lab: ObservableLab): z.output<typeof labSchema> => ({
  speed: lab.status().speed,
  isPaused: playbackOf(lab).state.clock.choice === 'paused' || isHeld(lab),
  isAutoPaused: isHeld(lab),
  actions: latestActions(lab),
  classEnd: classEndOf(lab),
});

function isHeld(lab: ObservableLab): boolean {
  const { clock } = playbackOf(lab).state;
  return clock.choice === 'playing' && !isRunning(clock);
}

/** A program's pause and speed are not kept, because it expects the lab to play again after a reload. */
function mainPlayback(lab: ObservableLab) {
  const { clock } = playbackOf(lab).state;
  // A lab that has stopped is reloaded to get it running again.
  const isPaused = lab.status().phase !== 'failed' && (isPausedByUser(clock) || isHeld(lab));
  const isUsersSpeed = JSON.stringify(lab.status().speed) === JSON.stringify(clock.usersSpeed);
  return { speed: isUsersSpeed ? clock.usersSpeed : 'auto', isPaused };
}

async function restore(saved: Workspace, mainLab: ObservableLab, products: readonly RouteParsers[]): Promise<void> {
  // An address that names an activity opens it, even if it had not yet replaced the displayed run.
  const opensActivity = linkOf(parseRoute(saved.hash, products))?.isActivity === true;
  // Displaying a run writes its address, which would leave a page such as Compare.
  const isBehindPage = saved.runs.some(({ id, route }) => id === saved.shown && route !== '' && route !== saved.hash);
  const isSamePage = saved.hash === currentHash() && !opensActivity && !isBehindPage;

  const isResumed = saved.main.session !== undefined && mainLab.view('cluster').session > saved.main.session;
  /** The runs' new ids. The main cluster has none if it was reset, as a Simulation is. */
  const ids = new Map(isResumed ? [[MAIN_RUN, MAIN_RUN]] : []);
  const showsMain = isSamePage && ids.has(saved.shown);
  const showsOther = isSamePage && saved.runs.some(({ id }) => id === saved.shown);
  const releaseMain = showsOther ? holdClock(mainLab, 'restoring') : undefined;
  if (showsMain) restoreView(saved.view, mainLab);
  if (ids.has(MAIN_RUN)) restoreLabState(mainLab, saved.main);
  if (!showsOther) endAwaitingShownRun();

  const commands = mainLab.commandLog().length;
  const texts = readStored(RUNS_KEY, z.array(z.string()), 'sessionStorage') ?? [];
  for (const [i, run] of saved.runs.entries()) {
    const isShown = isSamePage && run.id === saved.shown;
    try {
      const { id, lab } = await restoreRun(run, texts[i], ids, isShown, isShown && saved.view.isRecording);
      ids.set(run.id, id);
      if (run.id === saved.own) restoreOwnRun(id, mainLab.commandLog().length === commands);
      if (isShown) restoreView(saved.view, lab);
      playbackOf(lab).dispatch({ kind: 'SetSpeed', speed: run.speed });
      restoreLabState(lab, { ...run, isPaused: true, isAutoPaused: run.isAutoPaused || !run.isPaused }); // it opens paused
    } catch (thrown) {
      if (!(thrown instanceof LabError && thrown.code === 'cancelled'))
        toast.error(`The run “${run.name}” could not be reopened after the reload. ${thrownMessage(thrown)}`);
    }
    if (isShown) {
      releaseMain?.();
      endAwaitingShownRun();
    }
  }
}

/** A user who has left their activity before this run was ready gets it now, unless they have begun other work. */
function restoreOwnRun(id: string, isMainUntouched: boolean): void {
  const { own, shown } = useRuns.getState();
  if (own !== undefined && !(own === MAIN_RUN && isMainUntouched)) return;

  useRuns.setState({ own: id });
  if (shown === own) showRun(id);
}

async function restoreRun(
  saved: Workspace['runs'][number],
  text: string | undefined,
  ids: ReadonlyMap<string, string>,
  isShown: boolean,
  opensEarly: boolean | undefined,
): Promise<OpenRun> {
  if (text === undefined)
    throw new LabError('no-room', 'It was too large to keep in the tab. If you had acted in it, it is under Runs.');
  const { name, route, isSame, mismatch, skippedCommands, executor, record } = saved;
  const origin = { ...saved.origin, run: ids.get(saved.origin.run) ?? MAIN_RUN };
  const parent = saved.fork && ids.get(saved.fork.run);
  const fork = saved.fork === undefined || parent === undefined ? undefined : { ...saved.fork, run: parent };
  const isOrphan = saved.fork !== undefined && fork === undefined && record === undefined;
  const safeCommands = isOrphan ? NOTHING_SAFE : saved.safeCommands;
  return reopenRun(
    parseRun(text),
    { executor, opensEarly },
    { name, fork, route, isSame, mismatch, skippedCommands, origin, record, safeCommands },
    isShown,
  );
}

function restoreLabState(lab: ObservableLab, saved: z.output<typeof labSchema>): void {
  playbackOf(lab).dispatch({ kind: 'Restore', saved });
  const history = historyOf(lab); // the user may have acted already
  setHistory(lab, { ...history, actions: [...saved.actions, ...history.actions], classEnd: saved.classEnd });
}

function restoreView({ at, responses, ...view }: Workspace['view'], lab: ObservableLab): void {
  const { stage, keptFigure, phoneTab, selectedKey, selectedNode, selectedRequest } = view;
  const { choose, select } = useUiStore.getState();
  withoutHistoryEntry(() => choose({ stage, keptFigure, phoneTab }));
  if (selectedKey !== undefined) setKey(selectedKey);
  select({ selectedNode, selectedRequest });
  for (const { client, request, value } of responses) {
    const read = parseValueInput(value.text, value.type);
    if (read.ok) changeForm(client, (form) => ({ ...form, given: { request, single: read.value } }));
  }
  if (at === undefined && !view.isRecording) return;
  const commands = lab.commandLog().length;
  const release = holdClock(lab, 'restoring');
  void Promise.resolve(pendingHistory(lab)).then(() => {
    const isUntouched = labOf(useRuns.getState().shown) === lab && lab.commandLog().length === commands;
    if (isUntouched && view.isRecording) presentRecording(lab);
    else if (isUntouched && at !== undefined && at >= lab.trace.beginsAt) useUiStore.getState().goTo({ at });
    release();
  });
}
