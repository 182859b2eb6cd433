// Tells a screen reader which page has opened after the learner left a lesson, and puts the focus at its start.

import { create } from 'zustand';
import { STAGE_NAMES } from '#base/view-names.ts';
import { ArrivalHeading } from '#laboratory/components/arrival-heading.tsx';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { shownLessonOf } from '../session/session';
import { useSession } from '../session/store';

const useHasLeft = create(() => false);

/** Call it when the learner leaves a lesson for the laboratory. */
export const announceLaboratory = (): void => useHasLeft.setState(true);

/** The heading stays until the focus moves on. */
export function ArrivalFromLesson() {
  const hasLeft = useHasLeft();
  const isInLesson = useSession((session) => shownLessonOf(session) !== undefined);
  const stage = useUiStore((ui) => ui.stage);
  if (!hasLeft || isInLesson) return null;

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only notices that the focus has left the heading
    <div className="sr-only" onBlur={({ relatedTarget }) => useHasLeft.setState(relatedTarget === null)}>
      <ArrivalHeading as="h2" label="Laboratory" lead="You have left the lesson.">
        {STAGE_NAMES[stage]}
      </ArrivalHeading>
    </div>
  );
}
