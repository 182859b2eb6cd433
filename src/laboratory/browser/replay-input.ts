// Delivers buffered input to the focused element. Synthetic key events trigger no default action, so this module edits
// text, clicks buttons and handles Tab itself.

/** A key press, or pasted text. */
export type BufferedInput = KeyboardEvent | string;

const NAMED_KEYS = /^(Enter|Escape|Tab|Backspace|Delete|Home|End|Arrow\w+)$/;
const TEXT_FIELD = ':read-write';
const TABBABLE = ':is(a[href],button,input,select,textarea,summary,[tabindex]):not(:disabled,[tabindex="-1"])';
const CARET_MOVES: Readonly<Record<string, readonly [direction: string, granularity: string]>> = {
  ArrowLeft: ['left', 'character'],
  ArrowRight: ['right', 'character'],
  Home: ['backward', 'lineboundary'],
  End: ['forward', 'lineboundary'],
};

const isPrintableKey = (key: string): boolean => [...key].length === 1;
/** Whether Ctrl or Meta is held. Ctrl+Alt does not count, because that is how Windows reports AltGr. */
const hasCtrlOrMeta = ({ ctrlKey, metaKey, altKey }: KeyboardEvent): boolean => metaKey || (ctrlKey && !altKey);

/** False for the browser's own shortcuts, such as reload and paste, and during IME composition. */
export function isReplayable(event: KeyboardEvent): boolean {
  if (event.isComposing) return false;
  if (hasCtrlOrMeta(event)) return event.key === 'a' || event.key === 'k';
  return isPrintableKey(event.key) || (NAMED_KEYS.test(event.key) && !event.altKey);
}

export function replayInput(input: BufferedInput): void {
  if (typeof input === 'string') {
    document.execCommand('insertText', false, input);
    return;
  }
  const target = document.activeElement ?? document.body;
  if (target.dispatchEvent(new KeyboardEvent('keydown', input)) && target instanceof HTMLElement)
    runDefaultAction(input, target);
  target.dispatchEvent(new KeyboardEvent('keyup', input));
}

function runDefaultAction(event: KeyboardEvent, target: HTMLElement): void {
  const { key, shiftKey } = event;
  if (key === 'Tab') moveFocus(target, shiftKey ? -1 : 1);
  else if (key === 'Enter' && target instanceof HTMLInputElement) target.form?.requestSubmit();
  else if (target.matches(TEXT_FIELD)) editText(event);
  else if (key === 'Enter' || key === ' ') target.click();
}

function editText(event: KeyboardEvent): void {
  const { key, shiftKey } = event;
  const move = CARET_MOVES[key];
  if (move !== undefined) getSelection()?.modify(shiftKey ? 'extend' : 'move', ...move);
  else if (key === 'Backspace') document.execCommand('delete');
  else if (key === 'Delete') document.execCommand('forwardDelete');
  else if (key === 'Enter') document.execCommand('insertLineBreak');
  else if (hasCtrlOrMeta(event) && key === 'a') document.execCommand('selectAll');
  else if (isPrintableKey(key)) document.execCommand('insertText', false, key);
}

function moveFocus(from: HTMLElement, step: number): void {
  const scope = from.closest('[role=dialog]') ?? document.body;
  const stops = [...scope.querySelectorAll<HTMLElement>(TABBABLE)].filter((stop) => stop.getClientRects().length > 0);
  const next = stops.at((stops.indexOf(from) + step) % stops.length);
  next?.focus();
  if (next instanceof HTMLInputElement) next.select();
}
