// Checks a draft as it is edited: its fields at once, and its run in a worker.

import { useEffect, useMemo, useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { findMistakes } from '../../lessons/editing/mistakes';
import { hasConditions, usesFormulas } from '../../lessons/editing/text-edits';
import { changedResults } from '../../lessons/editing/ticked-answers';
import type { LessonFile, StepFile } from '../../lessons/lesson-schema';
import { startNarrator } from '../../lessons/narration-client';
import type { Mistake, Rehearsal } from '../../lessons/rehearsal';
import { mapStepTexts } from '../../lessons/step-texts';

const TYPING_PAUSE_MS = 250;

export interface DraftCheck {
  readonly mistakes: readonly Mistake[];
  /** Undefined while the current draft is being played. */
  readonly rehearsal: Rehearsal | undefined;
  readonly isValid: boolean;
}

export function useDraftCheck(lesson: LessonFile): DraftCheck {
  const inFields = useMemo(() => findMistakes(lesson), [lesson]);
  const text = useMemo(() => JSON.stringify(withoutPlainTexts(lesson)), [lesson]);
  const [played, setPlayed] = useState<{ text: string; rehearsal: Rehearsal }>();

  useEffect(() => {
    let isCurrent = true;
    let narrator: ReturnType<typeof startNarrator> | undefined;

    const timer = setTimeout(async () => {
      narrator = startNarrator();
      const rehearsal = await narrator.call('rehearse', JSON.parse(text)).catch(failedRehearsal);
      narrator.terminate();
      if (isCurrent) setPlayed({ text, rehearsal });
    }, TYPING_PAUSE_MS);

    return () => {
      isCurrent = false;
      clearTimeout(timer);
      narrator?.terminate();
    };
  }, [text]);

  const rehearsal = played?.text === text ? played.rehearsal : undefined;
  // A rehearsal that could not read the lesson only repeats a mistake in a field.
  const inRun = rehearsal?.mistakes.filter(({ field }) => field !== '' || inFields.length === 0) ?? [];
  const mistakes = [...inFields, ...inRun, ...changedResults(lesson, rehearsal?.steps ?? [])];
  return { mistakes, rehearsal, isValid: rehearsal !== undefined && mistakes.length === 0 };
}

const failedRehearsal = (thrown: unknown): Rehearsal => ({
  run: undefined,
  steps: [],
  mistakes: [{ field: '', message: `The lesson could not be checked. ${thrownMessage(thrown)}` }],
});

/** Blanks what cannot affect the run, so that typing does not play it again and an empty field does not stop it. */
function withoutPlainTexts({ literal, takeaway: _, ...lesson }: LessonFile): LessonFile {
  const steps = lesson.steps.map((step): StepFile => {
    const question = step.ask && { ...step.ask, result: undefined }; // `changedResults` checks it
    if (usesFormulas(step)) return { ...step, ask: question };

    const ask = question && hasConditions(question) ? question : undefined;
    return mapStepTexts({ ...step, ask, more: undefined }, () => '…');
  });
  if (steps.length === 0) steps.push({ say: '…' });

  return {
    ...lesson,
    name: 'draft',
    title: '…',
    about: '…',
    try: literal ? undefined : lesson.try,
    steps,
  };
}
