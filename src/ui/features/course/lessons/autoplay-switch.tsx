// Automatically advances the demo after each step. A checkbox turns this off.

import { useEffect } from 'react';
import { Checkbox } from '../../../components/fields';
import type { ActiveLesson } from '../../../session/active-lesson';
import { continueLesson, setAutoplay } from '../../../session/commands';
import { useUiStore } from '../../../state/ui-store';

/** How long the result of a step stays on screen. */
const HOLD_MS = 3500;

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
  return (
    <Checkbox className="gap-1.5 text-xs text-ink-2" checked={autoplay} onChange={setAutoplay}>
      Advance automatically
    </Checkbox>
  );
}
