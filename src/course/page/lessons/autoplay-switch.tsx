// The demo's autoplay.
import { useEffect } from 'react';
import { announce } from '#laboratory/announcer/announcer.ts';
import { mayFocusOnArrival } from '#laboratory/browser/embedding.ts';
import { Checkbox } from '#laboratory/components/fields.tsx';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import type { ActiveLesson } from '../session/active-lesson';
import { continueLesson, setAutoplay, shownLesson } from '../session/commands';

/** How long the result of a step stays on screen. */
const HOLD_MS = 3500;

/** Automatically advances the demo after each step. A checkbox turns this off. */
export function AutoplaySwitch({ lesson: { autoplay, phase, step, story } }: { readonly lesson: ActiveLesson }) {
  // Autoplay advances only while no dialog is open and the playhead is at the end of the step.
  const isAtRest = useUiStore(
    ({ dialog, viewPosition }) =>
      dialog === undefined && viewPosition !== 'live' && viewPosition.at === story.steps[step]?.to,
  );
  const advances = autoplay && phase === 'finished' && isAtRest;
  useEffect(() => {
    if (!advances) return;
    const timer = setTimeout(continueLesson, HOLD_MS);
    return () => clearTimeout(timer);
  }, [advances]);
  useEffect(offerSteps, []);

  return (
    <Checkbox className="gap-1.5 text-xs text-ink-2" checked={autoplay} onChange={setAutoplay}>
      Advance automatically
    </Checkbox>
  );
}

/** As in a carousel, the first Tab stops autoplay: a listener could not find the checkbox in time. */
function offerSteps(): (() => void) | undefined {
  const main = document.querySelector('main');
  if (main === null || !shownLesson()?.autoplay || !mayFocusOnArrival()) return undefined;

  // This element outlasts the demo, so no later change of focus interrupts the speech.
  main.focus({ preventScroll: true, focusVisible: false });
  announce('The demo advances by itself. Press Tab to take it step by step.', 'verdict');

  const listening = new AbortController();
  const onKeyDown = ({ key }: KeyboardEvent): void => {
    if (key !== 'Tab' || !shownLesson()?.autoplay) return;
    listening.abort();
    setAutoplay(false);
    announce('The demo now waits for the Next button.', 'verdict');
  };
  main.addEventListener('keydown', onKeyDown, { signal: listening.signal });
  return () => listening.abort();
}
