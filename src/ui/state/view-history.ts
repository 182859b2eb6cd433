// Gives each view and dialog that the user opens an entry in the browser's history, so that Back returns to the previous
// one. For the main cluster, the address also names the view (`#stage=…`) or the dialog (`#placement`).
import { z } from 'zod';
import { setBounded } from '../../trace/views/bounded';
import { MAIN_RUN, rootRunId, shownRun, useRuns } from './runs';
import { type Dialog, parseStage, type Stage, type UiState, useUiStore } from './ui-store';

const ROUTED_DIALOGS: readonly Dialog[] = ['placement', 'what-if', 'glossary', 'debug-conflict'];
/** History does not reopen these: the palette only leads to other views, and Resolve sends a read when it opens. */
const TRANSIENT_DIALOGS: readonly (Dialog | undefined)[] = ['palette', 'resolve'];

export const stageFromUrl = (): Stage | undefined =>
  parseStage(/^#stage=(\w+)$/.exec(window.location.hash)?.[1]?.toLowerCase());

export const dialogFromUrl = (): Dialog | undefined =>
  ROUTED_DIALOGS.find((dialog) => window.location.hash === `#${dialog}`);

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

const storedEntry = (): Entry | undefined => entrySchema.safeParse(window.history.state?.view).data;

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
  const { hash, pathname, search } = window.location;
  const isMainAddress = ['', '#cluster'].includes(hash) || (stageFromUrl() ?? dialogFromUrl()) !== undefined;
  if (!isMainAddress) return pathname + search + hash;
  if (ROUTED_DIALOGS.some((routed) => routed === dialog)) return `${pathname}${search}#${dialog}`;
  if (useRuns.getState().shown !== MAIN_RUN) return pathname + search + (dialogFromUrl() === undefined ? hash : '');
  return pathname + search + (stage === 'ring' ? (hash === '#cluster' ? hash : '') : `#stage=${stage}`);
}

/** Writes the displayed view to a new history entry or to the current one. */
function record(how: 'push' | 'replace', change: Partial<Entry>, address?: string): void {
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
  window.history[`${how}State`]({ ...window.history.state, view: current }, '', address);
}

const refresh = (): void => record('replace', {});

/** Starts recording. Returns a function that stops it. */
export function recordViewHistory(): () => void {
  /** Switching runs, and opening a shared one, also changes the view. That is one navigation. */
  let switching: ReturnType<typeof setTimeout> | undefined;
  const onChoice = ({ stage, dialog }: UiState, before: UiState): void => {
    if (stage === before.stage && dialog === before.dialog) return;
    const isLessonStep = shownRun(useRuns.getState())?.activity === 'lesson';
    const opensView = stage !== before.stage && !isLessonStep && switching === undefined;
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
    if (repeats(left, current)) window.history.back();
    else if (repeats(current, left)) window.history.forward();
    else if (current === undefined && isUnchanged) refresh();
    else if (!isUnchanged)
      withoutHistoryEntry(() => choose({ ...wanted, ...(wanted.stage !== stage && { phoneTab: 'ring' }) }));
  };
  current = storedEntry();
  record('replace', { isClosed: current?.wasDialog === true && dialogFromUrl() === undefined });
  window.addEventListener('popstate', onTraversal);
  const subscriptions = [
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
    window.removeEventListener('popstate', onTraversal);
    clearTimeout(switching);
    for (const unsubscribe of subscriptions) unsubscribe();
  };
}
