// The objective and the terms of a lesson, shown with its first step.
import type { PreparedLesson } from '../../../../course/lessons/narration-client';
import { LinkedText } from '../../../components/glossary-text';

export function LessonObjective({ story: { about, terms } }: { readonly story: PreparedLesson }) {
  const spans = terms.flatMap((term, i) => [{ text: i === 0 ? ' Terms: ' : ', ' }, { text: term, term }]);
  return (
    <p className="mt-1.5 text-ink-2">
      Objective: {about}
      <LinkedText spans={spans} />
    </p>
  );
}
