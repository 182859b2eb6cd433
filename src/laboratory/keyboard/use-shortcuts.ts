// Global keyboard shortcuts. Plain keys are ignored while the user types or when the focused widget handles them.

import { useEffect } from 'react';
import { leavePresentation, lessonShortcutHandler } from '#course/page/lessons/lesson-shortcuts.ts';
import { isLessonFinished } from '#course/page/session/active-lesson.ts';
import { shownLesson } from '#course/page/session/commands.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { Actions } from '../actions/actions';
import { toast } from '../browser/toast';
import { useActions, useLab } from '../context/lab-context';
import { currentNodes } from '../context/nodes';
import { shownView } from '../playback/store';
import { focusClientForm } from '../state/clients';
import { openDialog, useUiStore } from '../state/ui-store';
import { leaveField, shouldSpaceActivate } from './focus';
import { normalizedKey } from './pressed-key';

const WIDGETS_WITH_ARROWS =
  '[role=tab],[role=slider],[type=range],[role=separator],[role=radio],[role=menuitem],[role=menuitemcheckbox],[role=option],[role=treeitem]';

export function useShortcuts(): void {
  const lab = useLab();
  const actions = useActions();
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.defaultPrevented || event.isComposing) return;
      const act = shortcutAction(event, lab, actions);
      if (act === undefined) return;
      event.preventDefault();
      if (!event.repeat || allowsRepeat(event.key)) act();
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, [lab, actions]);
}

/** Whether holding the key down repeats its shortcut: only for the arrow keys, and not during a lesson. */
function allowsRepeat(key: string): boolean {
  const lesson = shownLesson();
  return /^Arrow/.test(key) && (lesson === undefined || isLessonFinished(lesson));
}

function shortcutAction(event: KeyboardEvent, lab: ObservableLab, actions: Actions): (() => void) | undefined {
  const { dialog, hasCharacterShortcuts, choose } = useUiStore.getState();
  const key = normalizedKey(event);
  if ((event.ctrlKey || event.metaKey) && key === 'k') {
    return () => choose({ dialog: dialog === 'palette' ? undefined : 'palette' });
  }
  const target = event.target instanceof Element ? event.target : undefined;
  if ((event.ctrlKey || event.metaKey) && key === 'z' && dialog === undefined && !isTyping(target))
    return () => void (event.shiftKey ? actions.redoLastAction() : actions.undoLastAction());
  if (event.ctrlKey || event.metaKey || event.altKey || dialog !== undefined) return undefined;
  if (key === 'Escape') return escapeAction(target, actions);
  if (isTyping(target) || target?.closest('[role=dialog],[role=menu]')) return undefined;
  // Speech input and a slipping hand both type characters, so these shortcuts can be turned off (WCAG 2.1.4).
  if (key.length === 1 && !hasCharacterShortcuts) return undefined;
  return plainKeyAction(key, target, lab, actions);
}

function plainKeyAction(
  key: string,
  target: Element | undefined,
  lab: ObservableLab,
  actions: Actions,
): (() => void) | undefined {
  const { select, selectedNode } = useUiStore.getState();
  const hasArrows = target?.closest(WIDGETS_WITH_ARROWS) != null;
  const hasPaging = target?.closest('[role=slider],[type=range],[role=option]') != null;
  const isWidgetKey = key === ' ' ? shouldSpaceActivate(target) : hasArrows && /^(Arrow|Page)/.test(key);
  const lessonAction = isWidgetKey ? undefined : lessonShortcutHandler(key);
  if (lessonAction !== undefined) return lessonAction;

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
    case '?':
      return () => openDialog('help');
    default: {
      const node = /^[1-9]$/.test(key) ? currentNodes(lab)[Number(key) - 1] : undefined;
      return node === undefined ? undefined : () => select({ selectedNode: node });
    }
  }
}

/** Escape exits the first of these that is active: a text field, presentation mode, Why?, the enlarged ring, history, the selection. */
function escapeAction(target: Element | undefined, actions: Actions): () => void {
  return () => {
    const { viewPosition, question, isRingEnlarged, choose, clearSelection } = useUiStore.getState();
    const { stage } = shownView();
    if (target instanceof HTMLElement && isTyping(target)) leaveField(target);
    else if (leavePresentation()) return;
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
