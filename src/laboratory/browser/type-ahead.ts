// Buffers keyboard input while the dialog or menu it is meant for is loading, and replays it in order afterwards.
import { useEffectEvent, useLayoutEffect } from 'react';
import { type BufferedInput, isReplayable, replayInput } from './replay-input';

interface Hold {
  readonly blocks: (input: BufferedInput) => boolean;
  readonly cancel: () => void;
}

const MAX_BUFFERED = 1000;

const holds = new Set<Hold>();
const buffer: BufferedInput[] = [];
let replayTimer: ReturnType<typeof setTimeout> | undefined;

/**
 * Buffers keyboard input while `isLoading`, starting with the first input for which `blocks` returns true. Escape, or a
 * click outside any dialog or menu, discards the buffer and calls `onCancel`.
 */
export function useTypeAhead(isLoading: boolean, onCancel: () => void, blocks: Hold['blocks'] = always): void {
  const cancel = useEffectEvent(onCancel);
  useLayoutEffect(() => {
    if (!isLoading) return undefined;
    const hold = { blocks, cancel: () => cancel() };
    holds.add(hold);
    // The listeners are never removed, so later input queues behind the replay. Adding them again has no effect.
    window.addEventListener('keydown', onKeyDown, true);
    window.addEventListener('paste', onPaste, true);
    window.addEventListener('pointerdown', onPointerDown, true);
    return () => {
      holds.delete(hold);
      // Replay only if a dialog or menu is open or loading. Otherwise the keys would trigger the page's shortcuts.
      scheduleReplay(() => document.querySelector(OVERLAY) !== null || holds.size > 0);
    };
  }, [isLoading, blocks]);
}

const OVERLAY = '[role=dialog],[role=menu]';
const always = (): boolean => true;
const shouldBufferInput = (input: BufferedInput): boolean => [...holds].some((hold) => hold.blocks(input));
const isChunkErrorDialogOpen = (): boolean => document.querySelector('dialog[open]') !== null;

function onKeyDown(event: KeyboardEvent): void {
  if (!event.isTrusted || isChunkErrorDialogOpen() || !isReplayable(event)) return;
  if (event.key === 'Escape' && holds.size > 0) {
    consumeEvent(event);
    cancelBuffering();
  } else bufferInput(event, event);
}

function onPaste(event: ClipboardEvent): void {
  bufferInput(event, event.clipboardData?.getData('text/plain') ?? '');
}

function onPointerDown({ target }: PointerEvent): void {
  if (holds.size > 0 && !isChunkErrorDialogOpen() && target instanceof Element && target.closest(OVERLAY) === null)
    cancelBuffering();
}

function bufferInput(event: Event, input: BufferedInput): void {
  if (buffer.length === 0 && !shouldBufferInput(input)) return;
  consumeEvent(event);
  if (buffer.length < MAX_BUFFERED) buffer.push(input);
}

function consumeEvent(event: Event): void {
  event.preventDefault();
  event.stopImmediatePropagation();
}

function cancelBuffering(): void {
  buffer.length = 0;
  for (const hold of holds) hold.cancel();
}

/** Replays one input per task, so that React can render and the focus can move between keys, as in real typing. */
function scheduleReplay(hasTarget = always): void {
  clearTimeout(replayTimer);
  replayTimer = setTimeout(() => {
    if (!hasTarget() || isChunkErrorDialogOpen()) buffer.length = 0;
    const [input] = buffer;
    if (input === undefined || shouldBufferInput(input)) return;
    buffer.shift();
    replayInput(input);
    scheduleReplay();
  });
}
