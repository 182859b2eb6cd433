// Focus management for keyboard and screen-reader users. When the focused element is removed or disabled, the focus
// returns to the last focused element outside dialogs and menus, or to that element's section.
import { mayMoveFocus } from '../browser/embedding';

const OVERLAY = '[role=dialog],[role=menu]';
const CONTAINER = 'li,form,section,aside,nav,[role=tabpanel]';
const SPACE_ACTIVATED = 'button,a,summary,[role=button],[role=separator],[role=slider]';

/** Whether a click or tap set the focus. `:focus-visible` cannot tell, because any key press makes it match. */
let focusedByPointer = false;

/** Space activates a control that was focused by keyboard. After a click, Space toggles playback instead. */
export const shouldSpaceActivate = (target: Element | undefined): boolean =>
  !focusedByPointer && target?.closest(SPACE_ACTIVATED) != null;

interface FocusLocation {
  /** The focused element and its ancestors, innermost first. */
  readonly path: readonly Element[];
  readonly byPointer: boolean;
}

const NO_LOCATION: FocusLocation = { path: [], byPointer: false };

/** The last focus location outside dialogs and menus. */
let lastLocation: FocusLocation | undefined;

/** Blurs a field so that shortcuts work again. Also forgets the field, so that closing a dialog does not refocus it. */
export function leaveField(field: HTMLElement): void {
  lastLocation = undefined;
  field.blur();
}

/** Restores lost focus until the returned function is called. */
export function trackFocus(): () => void {
  const listening = new AbortController();
  const on = { capture: true, signal: listening.signal };
  let pointer = false;
  let last: Element | undefined;
  const onFocus = ({ target }: FocusEvent) => {
    focusedByPointer = pointer;
    if (!(target instanceof Element)) return;
    last = target;
    if (target.closest(OVERLAY) === null) lastLocation = { path: ancestorPath(target), byPointer: pointer };
  };
  const isFocusLost = () =>
    last !== undefined && document.activeElement === document.body && !(last.isConnected && !last.matches(':disabled'));
  const restoreFocus = () => {
    if (!isFocusLost()) return; // other code has already restored focus
    if (!mayMoveFocus()) return;
    const { path, byPointer } = lastLocation ?? NO_LOCATION;
    const target = findFocusTarget(path);
    target?.focus({ preventScroll: byPointer || target.matches('main') });
    focusedByPointer = byPointer;
  };
  const changes = new MutationObserver(() => {
    if (isFocusLost()) setTimeout(restoreFocus, 0);
  });
  changes.observe(document.body, { subtree: true, childList: true, attributeFilter: ['disabled'] });
  document.addEventListener('focusin', onFocus, on);
  document.addEventListener('pointerdown', () => recordInputDevice(true), on);
  document.addEventListener('keydown', () => recordInputDevice(false), on);
  document.addEventListener('click', blurClickedTabOrRadio, { signal: listening.signal });
  return () => {
    changes.disconnect();
    listening.abort();
  };

  function recordInputDevice(isDown: boolean): void {
    pointer = isDown;
    document.documentElement.toggleAttribute('data-keyboard', !isDown);
    if (isDown) focusedByPointer = true;
  }
}

/** Blurs a clicked tab or radio button, which would otherwise capture the arrow keys that step through time. */
function blurClickedTabOrRadio({ target }: MouseEvent): void {
  const focused = document.activeElement;
  if (!focusedByPointer || !(focused instanceof HTMLElement) || !(target instanceof Node)) return;
  if (focused.contains(target) && focused.matches('[role=tab],[role=radio]')) focused.blur();
}

/** Returns the element and its ancestors up to, but excluding, `<main>` or an ancestor of `<main>`. */
function ancestorPath(element: Element): readonly Element[] {
  const main = document.querySelector('main');
  const path: Element[] = [];
  for (let each: Element | null = element; each !== null && !each.contains(main); each = each.parentElement)
    path.push(each);
  return path;
}

/**
 * Returns the element focused last, or else the start of a lesson's step, or else the element's container. Never another
 * button, which a key press could trigger.
 */
function findFocusTarget(path: readonly Element[]): HTMLElement | SVGElement | null {
  const [own] = path;
  const isFocusable = own?.isConnected === true && !own.matches(':disabled') && own.getClientRects().length > 0;
  if (isFocusable && (own instanceof HTMLElement || own instanceof SVGElement)) return own;

  const container = path.find((element) => element.isConnected && element.matches(CONTAINER));
  const found = document.querySelector('[data-step-start]') ?? container ?? document.querySelector('main');
  if (!(found instanceof HTMLElement)) return null;
  if (!found.hasAttribute('tabindex')) found.tabIndex = -1;
  return found;
}
