// Connects a task's `token` control to the ring. Releasing the token is a move.
import { useState } from 'react';
import { controlValue } from '../../../../course/lessons/task-schema';
import type { ActiveLesson } from '../../../session/active-lesson';
import { currentAttempt, makeMove } from '../../../session/lesson-attempt';
import type { MovableToken } from '../../../views/ring/scene/movable-token';

/** Undefined if the current step has no such control. */
export function useMovableToken(lesson: ActiveLesson): MovableToken | undefined {
  const [held, setHeld] = useState<{ readonly step: number; readonly position: number }>();
  const { step, story } = lesson;
  const control = story.steps[step]?.task?.controls.find(({ type }) => type === 'token');
  if (control === undefined) return undefined;

  const heldAt = held?.step === step ? held.position : undefined;
  return {
    node: String(control.options[0]?.value),
    position: heldAt ?? Number(controlValue(control, currentAttempt(lesson).moves)),
    onMove: (position) => setHeld({ step, position }),
    onRelease() {
      if (heldAt !== undefined) makeMove({ [control.name]: heldAt });
      setHeld(undefined);
    },
  };
}
