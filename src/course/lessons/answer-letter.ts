// Labels a question's answers. It is apart from lesson-text.ts because start-up needs it for the shortcuts.

/** Returns A for the first answer, B for the second, and so on. */
export const answerLetter = (index: number): string => String.fromCharCode(65 + index);
