// Plays a draft to find what its requests return, and the mistakes that only a run shows.

import { LabError, thrownMessage } from '#base/lab-error.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { validateLesson } from './lesson';
import type { LessonFile } from './lesson-schema';
import { type NarratedStep, narrateLesson } from './narrate-lesson';

export interface Mistake {
  /** The field's path, such as `steps.1.say`. Empty for the lesson as a whole. */
  readonly field: string;
  readonly message: string;
  /** The field is only empty so far. */
  readonly isBlank?: boolean;
}

export interface Rehearsal {
  /** The run of the last scene. Undefined if the lesson stops. */
  readonly run: Run | undefined;
  readonly steps: readonly NarratedStep[];
  readonly mistakes: readonly Mistake[];
}

export async function rehearse(lesson: LessonFile): Promise<Rehearsal> {
  let stoppedAt = '';
  const noteStop = (path: readonly PropertyKey[]): string => {
    stoppedAt = path.slice(0, 2).join('.');
    return 'this step';
  };

  try {
    const { run, steps } = await narrateLesson(validateLesson(lesson), noteStop);
    const mistakes = steps.flatMap(({ wrong }, i) =>
      wrong.map((claim) => ({ field: `steps.${i}`, message: `The run does not match this step: ${claim}.` })),
    );
    return { run, steps, mistakes };
  } catch (thrown) {
    if (!(thrown instanceof LabError)) throw thrown;
    return { run: undefined, steps: [], mistakes: [{ field: stoppedAt, message: thrownMessage(thrown) }] };
  }
}
