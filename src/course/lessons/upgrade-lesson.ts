// All that depends on a lesson file's `version` (docs/formats.md). Other code knows only the newest form.

import { LESSON_VERSION, type LessonFile, type LessonStyle, type StepFile } from './lesson-schema';
import { splitTermLinks } from './term-links';

/** Returns the lesson in the newest version. Call `styleOf` first, because the result does not keep the style. */
export function upgradeLesson<File extends LessonFile>(file: File): File {
  if (file.version === LESSON_VERSION) return file;
  return { ...file, version: LESSON_VERSION, steps: file.version < 3 ? withInheritedViews(file.steps) : file.steps };
}

/** Before version 3, a step showed the ring and a second view, and inherited that view and the selection. */
function withInheritedViews(steps: readonly StepFile[]): StepFile[] {
  let selection: StepFile['show'];
  let tab: NonNullable<StepFile['show']>['tab'] = 'versions';

  return steps.map((step) => {
    const { key, node, request } = step.show ?? {};
    if ((key ?? node ?? request ?? step.scene) !== undefined) selection = { key, node, request };
    tab = step.show?.tab ?? tab;

    return step.show?.stage === undefined ? { ...step, show: { ...step.show, ...selection, tab } } : step;
  });
}

export function styleOf({ version, steps }: LessonFile): LessonStyle {
  const marksTerms = ({ say, more = '', literal }: StepFile): boolean =>
    !literal && splitTermLinks(say + more).some((span) => 'term' in span);

  return {
    hasObjective: version >= 2,
    hasExplicitTermLinks: version === 2 || (version > 2 && steps.some(marksTerms)),
  };
}
