// Undo, and Redo while there is something to bring back.

import { Redo2, Undo2 } from 'lucide-react';
import { type ComponentProps, useLayoutEffect, useRef } from 'react';
import { chooseUndo, queuedActionText, redoLabel } from '#laboratory/actions/undo-choice.ts';
import { Button } from '#laboratory/components/button.tsx';
import { useActions, useLab, useViewSelector } from '#laboratory/context/lab-context.tsx';
import { useCanAct, usePage } from '#laboratory/context/page-context.tsx';
import { useGuidance } from '#laboratory/guidance/guidance.ts';
import { usePlayback } from '#laboratory/playback/store.ts';
import { useUndoState } from '#laboratory/state/action-history.ts';

type ButtonLook = Pick<ComponentProps<typeof Button>, 'size' | 'className'>;

/** A new lab mounts the page again. This says whether one of the buttons had the focus then. */
let hadFocus = false;

/** Returns what Undo would take back, or else why it cannot. */
export function useUndo(): { readonly label?: string; readonly whyNot?: string } {
  const lab = useLab();
  const canAct = useCanAct();
  const { watching } = usePage();
  const { isRewinding } = useUndoState();
  const queued = usePlayback(lab, (playback) => queuedActionText(lab, playback));
  const isLive = useViewSelector(({ live }) => live);
  useGuidance((guidance) => guidance.hasGuests);
  // A command can reach the log after its events have been drawn, and the history before a reload arrives later still.
  useViewSelector(() => `${lab.commandLog().length} ${lab.trace.firstIndex}`);

  if (watching) return { whyNot: 'This tab only watches the cluster. Take it over to act on it.' };
  if (!isLive) return { whyNot: 'You are viewing the past. Go back to now to undo.' };
  if (queued !== undefined && canAct) return { label: queued };

  const choice = chooseUndo(lab, isRewinding);
  return 'action' in choice ? { label: choice.action.label } : choice;
}

export function UndoButton(look: ButtonLook) {
  const { undoLastAction } = useActions();
  const { label, whyNot } = useUndo();
  const button = useRef<HTMLButtonElement>(null);
  useLayoutEffect(() => {
    if (hadFocus) button.current?.focus();
    hadFocus = false;
    return () => {
      hadFocus = useUndoState.getState().isRewinding && document.activeElement?.matches('[data-undo]') === true;
    };
  }, []);

  // It is never `disabled`, so that a touch or the keyboard can get the reason too.
  const state = label === undefined ? { 'aria-disabled': true } : { 'aria-label': `Undo ${label}` };
  return (
    <Button
      {...look}
      {...state}
      data-undo=""
      ref={button}
      title={whyNot ?? `Undo ${label}`}
      onClick={() => void undoLastAction()}
    >
      {look.size !== 'small' && <Undo2 aria-hidden size="0.875rem" />}
      Undo
    </Button>
  );
}

export function RedoButton(look: ButtonLook) {
  const lab = useLab();
  const { redoLastAction } = useActions();
  const { watching } = usePage();
  useUndo(); // it changes whenever this does

  const label = redoLabel(lab);
  if (label === undefined || watching) return null;
  return (
    <Button
      {...look}
      data-undo=""
      title={`Redo ${label}`}
      aria-label={`Redo ${label}`}
      onClick={() => void redoLastAction()}
    >
      {look.size !== 'small' && <Redo2 aria-hidden size="0.875rem" />}
      Redo
    </Button>
  );
}
