// Global keyboard shortcuts. Plain keys are ignored while the user types or when the focused widget handles them.

import { useEffect } from 'react';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { Actions } from '../actions/actions';
import { withChunkRetry } from '../browser/chunk-retry';
import { showError, toast } from '../browser/toast';
import { useActions, useLab } from '../context/lab-context';
import { currentNodes } from '../context/nodes';
import { type ScreenSlots, useScreenSlots } from '../context/screen-slots';
import { shownView } from '../playback/store';
import { useScreen } from '../screen/use-screen';
import { focusClientForm } from '../state/clients';
import { openDialog, useUiStore } from '../state/ui-store';
import { openWhatIfPanel, useWhatIf } from '../state/what-if';
import { leaveField, shouldSpaceActivate } from './focus';
import { normalizedKey } from './pressed-key';

const WIDGETS_WITH_ARROWS =
  '[role=tab],[role=slider],[type=range],[role=separator],[role=radio],[role=menuitem],[role=menuitemcheckbox],[role=option],[role=treeitem]';

export function useShortcuts(): void {
  const lab = useLab();
  const actions = useActions();
  const slots = useScreenSlots();
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.defaultPrevented || event.isComposing) return;
      const act = shortcutAction(event, lab, actions, slots);
      if (act === undefined) return;
      event.preventDefault();
      if (!event.repeat || allowsRepeat(event.key)) act();
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, [lab, actions, slots]);
}

/** Whether holding the key down repeats its shortcut: only for the arrow keys, and not during a tour's steps. */
function allowsRepeat(key: string): boolean {
  const { guide } = useScreen.getState();
  return /^Arrow/.test(key) && (guide === undefined || guide.isFinished);
}

function shortcutAction(
  event: KeyboardEvent,
  lab: ObservableLab,
  actions: Actions,
  slots: ScreenSlots,
): (() => void) | undefined {
  const { dialog, hasCharacterShortcuts, choose } = useUiStore.getState();
  const key = normalizedKey(event);
  if ((event.ctrlKey || event.metaKey) && key === 'k') {
    return () => choose({ dialog: dialog === 'palette' ? undefined : 'palette' });
  }
  const target = event.target instanceof Element ? event.target : undefined;
  if ((event.ctrlKey || event.metaKey) && key === 'z' && dialog === undefined && !isTyping(target))
    return () => void (event.shiftKey ? actions.redoLastAction() : actions.undoLastAction());
  if (event.ctrlKey || event.metaKey || event.altKey || dialog !== undefined) return undefined;
  if (key === 'Escape') return escapeAction(target, actions, slots);
  if (isTyping(target) || target?.closest('[role=dialog],[role=menu]')) return undefined;
  // Speech input and a slipping hand both type characters, so these shortcuts can be turned off (WCAG 2.1.4).
  if (key.length === 1 && !hasCharacterShortcuts) return undefined;
  return plainKeyAction(key, target, lab, actions, slots);
}

function plainKeyAction(
  key: string,
  target: Element | undefined,
  lab: ObservableLab,
  actions: Actions,
  slots: ScreenSlots,
): (() => void) | undefined {
  const { select, selectedNode } = useUiStore.getState();
  const hasArrows = target?.closest(WIDGETS_WITH_ARROWS) != null;
  const hasPaging = target?.closest('[role=slider],[type=range],[role=option]') != null;
  const isWidgetKey = key === ' ' ? shouldSpaceActivate(target) : hasArrows && /^(Arrow|Page)/.test(key);
  const slotAction = isWidgetKey ? undefined : slots.shortcutHandler?.(key);
  if (slotAction !== undefined) return slotAction;

  switch (key) {
    case ' ':
      return shouldSpaceActivate(target) ? undefined : () => void actions.togglePlay();
    case 'ArrowRight':
      return hasArrows ? undefined : () => void actions.step();
    case 'ArrowLeft':
      return hasArrows ? undefined : () => void actions.back();
    case 'PageDown':
      return hasPaging ? undefined : () => void actions.nextBeat();
    case 'PageUp':
      return hasPaging ? undefined : () => void actions.previousBeat();
    case 'Home':
      return hasArrows ? undefined : () => void actions.toStart();
    case 'End':
      return hasArrows ? undefined : () => actions.backToNow();

    case 'k':
      return selectedNode === undefined
        ? () => void toast('Select a node first: click it or press 1 to 9.')
        : () => void actions.toggleNode(selectedNode);
    case 'c':
      return () => openDialog('cut');
    case 'p':
      return () => openDialog('partition');
    case 'w':
      return focusClientForm;
    case 'b':
      return () => void actions.branchHere();
    case 'u':
      return () => void actions.undoLastAction();
    case 'i':
      return useScreen.getState().shows['what-if'] ? flipEnding : undefined;
    case '?':
      return () => openDialog('help');
    default: {
      const node = /^[1-9]$/.test(key) ? currentNodes(lab)[Number(key) - 1] : undefined;
      return node === undefined ? undefined : () => select({ selectedNode: node });
    }
  }
}

/** Opens What if, or flips between its endings once it has one. */
function flipEnding(): void {
  if (useWhatIf.getState().mode.is === 'off') openWhatIfPanel();
  else withChunkRetry(() => import('../what-if')).then(({ flip }) => flip(), showError);
}

/** Escape exits the first of these that is active: a text field, a product's own mode, Why?, the enlarged ring, history, the selection. */
function escapeAction(target: Element | undefined, actions: Actions, slots: ScreenSlots): () => void {
  return () => {
    const { viewPosition, question, isRingEnlarged, choose, clearSelection } = useUiStore.getState();
    const { stage } = shownView();
    if (target instanceof HTMLElement && isTyping(target)) leaveField(target);
    else if (slots.onEscape?.()) return;
    else if (question !== undefined) choose({ question: undefined });
    else if (isRingEnlarged && stage === 'ring') choose({ isRingEnlarged: false });
    else if (viewPosition !== 'live') actions.backToNow();
    else clearSelection();
  };
}

const isTyping = (target: Element | undefined): boolean =>
  (target instanceof HTMLInputElement && target.type !== 'range') ||
  target instanceof HTMLTextAreaElement ||
  target instanceof HTMLSelectElement ||
  (target instanceof HTMLElement && target.isContentEditable);
