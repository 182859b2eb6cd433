// Labels and search text shared by the lesson card, the course page, the handout and the CLI.
import type { Lesson } from './lesson-schema';
import type { NarratedTask } from './narrate-task';

export type LessonSummary = Pick<Lesson, 'terms' | 'takeaway' | 'differences' | 'reading'>;

/** Returns the labelled paragraphs that end a lesson. Paragraphs that the lesson does not define are left out. */
export const closingNotes = ({ takeaway, differences, reading }: Partial<LessonSummary>) =>
  [
    { label: 'Takeaway', text: takeaway },
    { label: 'In other systems', text: differences },
    { label: 'Further reading', text: reading },
  ].filter(({ text }) => text !== undefined);

/** Returns the text that course search matches besides the title. */
export const lessonKeywords = ({ about, terms, keywords }: Lesson): readonly string[] => [about, ...terms, ...keywords];

/** Describes a task's solution as a list of moves, such as “R: 2; W: 2”. */
export function solutionText({ solution, controls }: NarratedTask): string {
  const moves = solution.flatMap((move) =>
    controls.flatMap(({ name, type, label, options }) => {
      if (!Object.hasOwn(move, name)) return [];
      const values = [move[name]]
        .flat()
        .map((value) => options.find((option) => option.value === value)?.label ?? value);
      if (type === 'cut') return `Tap the link between ${values.join(' and ')}`;
      if (type === 'crash' || type === 'node') return `Tap ${values.join()}`;
      return type === 'button' ? label : `${label.replace(/:$/, '')}: ${values.join(', ')}`;
    }),
  );
  return moves.join('; ') || 'Run';
}
