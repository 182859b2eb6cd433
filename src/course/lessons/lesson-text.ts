// Labels and search text shared by the lesson card, the course page, the handout and the CLI.
import type { Lesson } from './lesson-schema';

export type LessonSummary = Pick<Lesson, 'terms' | 'takeaway' | 'differences' | 'reading'>;

/** Returns A for the first answer, B for the second, and so on. */
export const answerLetter = (index: number): string => String.fromCharCode(65 + index);

/** Returns the labelled paragraphs that end a lesson. Paragraphs that the lesson does not define are left out. */
export const closingNotes = ({ takeaway, differences, reading }: LessonSummary) =>
  [
    { label: 'Takeaway', text: takeaway },
    { label: 'In other systems', text: differences },
    { label: 'Further reading', text: reading },
  ].filter(({ text }) => text !== undefined);

/** Returns the text that course search matches besides the title. */
export const lessonKeywords = ({ about, terms, keywords }: Lesson): readonly string[] => [about, ...terms, ...keywords];
