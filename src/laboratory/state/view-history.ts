// Gives each view and dialog that the user opens an entry in the browser's history, so that Back returns to the previous
// one. For the main cluster, the address also names the view (`#stage=…`) or the dialog (`#placement`).

import { z } from 'zod';
import { parseStage } from '#base/view-names.ts';
import { setBounded } from '#simulator/trace/views/bounded.ts';
import { currentHash, entryState, onEntryChange, traverse, writeEntry } from '../browser/address';
import { CLUSTER_ROUTE, dialogRoute, parsePlainRoute, stageRoute } from './routes';
import { MAIN_RUN, rootRunId, shownRun, useRuns } from './runs';
import { type Dialog, type UiState, useUiStore } from './ui-store';

/** History does not reopen these: the palette only leads to other views, and Resolve sends a read when it opens. */
const TRANSIENT_DIALOGS: readonly (Dialog | undefined)[] = ['palette', 'resolve'];

export function dialogFromUrl(): Dialog | undefined {
  const route = parsePlainRoute(currentHash());
  return route.is === 'dialog' ? route.dialog : undefined;
}

const entrySchema = z.object({
  id: z.string(),
  /** The entry that this one was opened from. */
  parent: z.string().optional(),
  run: z.string(),
  stage: z.string(),
  /** Whether the entry was created for a dialog. */
  wasDialog: z.boolean(),
  /** Whether that dialog was closed. It then shows the same as its parent, so the next view reuses it. */
  isClosed: z.boolean(),
});
type Entry = z.output<typeof entrySchema>;

/** The open dialog of each entry. After a reload there is none, because dialogs depend on unsaved state. */
const dialogs = new Map<string, Dialog>();
const MAX_DIALOGS = 100;
let current: Entry | undefined;
let entries = 0;
let isRecording = true;

/** A run and its branches share one view. */
const shownRoot = (): string => rootRunId(useRuns.getState().shown);

const storedEntry = (): Entry | undefined => entrySchema.safeParse(entryState().view).data;

/** Runs `change` for a navigation that has its history entry already. */
export function withoutHistoryEntry(change: () => void): void {
  const was = isRecording;
  isRecording = false;
  try {
    change();
  } finally {
    isRecording = was;
  }
}

function addressOf(): string {
  const { stage, dialog } = useUiStore.getState();
  const hash = currentHash();
  const { is } = parsePlainRoute(hash);
  const isMainAddress = ['', CLUSTER_ROUTE].includes(hash) || is === 'stage' || is === 'dialog';
  if (!isMainAddress) return hash;
  const routed = dialogRoute(dialog);
  if (routed !== undefined) return routed;
  if (useRuns.getState().shown !== MAIN_RUN) return is === 'dialog' ? '' : hash;
  return stage === 'ring' ? (hash === CLUSTER_ROUTE ? hash : '') : stageRoute(stage);
}

/** Writes the displayed view to a new history entry or to the current one. */
function record(how: 'push' | 'replace', change: Partial<Entry>, hash = currentHash()): void {
  const ui = useUiStore.getState();
  const fresh = {
    id: `${performance.timeOrigin} ${++entries}`,
    parent: current?.id,
    wasDialog: false,
    isClosed: false,
  };
  const isOtherRun = current?.run !== shownRoot(); // then the entry no longer repeats its parent
  current = {
    ...fresh,
    ...(how === 'replace' && current),
    ...change,
    ...(how === 'replace' && isOtherRun && { wasDialog: false, isClosed: false }),
    run: shownRoot(),
    stage: ui.stage,
  };
  if (ui.dialog === undefined || TRANSIENT_DIALOGS.includes(ui.dialog)) dialogs.delete(current.id);
  else setBounded(dialogs, current.id, ui.dialog, MAX_DIALOGS);
  writeEntry(how, { hash, state: { view: current } });
}

const refresh = (): void => record('replace', {});

/** Starts recording. Returns a function that stops it. */
export function recordViewHistory(): () => void {
  /** Switching runs, and opening a shared one, also changes the view. That is one navigation. */
  let switching: ReturnType<typeof setTimeout> | undefined;
  const onChoice = ({ stage, dialog }: UiState, before: UiState): void => {
    if (stage === before.stage && dialog === before.dialog) return;
    const isGuidedStep = shownRun(useRuns.getState())?.activity === 'lesson';
    const opensView = stage !== before.stage && !isGuidedStep && switching === undefined;
    const opensDialog = dialog !== before.dialog && dialog !== undefined && dialog !== dialogFromUrl();
    const isReusable = current?.isClosed === true || before.dialog === 'palette';
    if (!isRecording) refresh();
    else if (opensView || opensDialog)
      record(isReusable ? 'replace' : 'push', { isClosed: false, wasDialog: opensDialog }, addressOf());
    else record('replace', { isClosed: dialog === undefined && current?.wasDialog === true }, addressOf());
  };

  const onTraversal = (): void => {
    const left = current;
    current = storedEntry();
    const { stage, dialog, choose } = useUiStore.getState();
    const wanted = {
      stage: (current?.run === shownRoot() ? parseStage(current.stage) : undefined) ?? stage,
      dialog: dialogs.get(current?.id ?? '') ?? dialogFromUrl(),
    };
    const isUnchanged = wanted.stage === stage && wanted.dialog === dialog;
    const repeats = (child?: Entry, parent?: Entry): boolean =>
      isUnchanged && child?.isClosed === true && parent !== undefined && child.parent === parent.id;
    if (repeats(left, current)) traverse(-1);
    else if (repeats(current, left)) traverse(1);
    else if (current === undefined && isUnchanged) refresh();
    else if (!isUnchanged)
      withoutHistoryEntry(() =>
        choose(wanted.stage === stage ? { dialog: wanted.dialog } : { ...wanted, phoneTab: 'ring' }),
      );
  };

  current = storedEntry();
  record('replace', { isClosed: current?.wasDialog === true && dialogFromUrl() === undefined });
  const subscriptions = [
    onEntryChange(onTraversal),
    useUiStore.subscribe(onChoice),
    useRuns.subscribe(({ shown }, before) => {
      if (shown === before.shown) return;
      clearTimeout(switching);
      switching = setTimeout(() => {
        switching = undefined;
        record('replace', {}, dialogFromUrl() === undefined ? addressOf() : undefined);
      });
    }),
  ];

  return () => {
    clearTimeout(switching);
    for (const unsubscribe of subscriptions) unsubscribe();
  };
}
