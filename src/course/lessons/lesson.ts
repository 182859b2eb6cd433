// Parses and validates a lesson before it runs. Errors give the line and the violated rule.

import { parseJsonFile } from '../../base/text/json-text';
import { type PathLocator, pathText } from '../../base/text/locator';
import { createErrorThrower, validate } from '../../base/text/parse-file';
import { settingsFrom } from '../../protocol/settings';
import { checkFormulas } from './check-formulas';
import { readActions } from './lesson-actions';
import { type Lesson, lessonSchema } from './lesson-schema';

export type { Lesson, LessonStep } from './lesson-schema';

export const isLessonText = (text: string): boolean => /"format"\s*:\s*"ringside-lesson"/.test(text);

/** `where` maps a JSON path to its line and column. Throws LabError `bad-lesson` or `bad-config`. */
export function parseLesson(text: string): { readonly lesson: Lesson; readonly where: PathLocator } {
  const { value, where } = parseJsonFile(text, 'bad-lesson', 'Invalid lesson');
  return { lesson: validateLesson(value, where), where };
}

/** Throws LabError `bad-lesson` or `bad-config`. */
export function validateLesson(given: unknown, where: PathLocator = pathText): Lesson {
  const reject = createErrorThrower('bad-lesson', 'Invalid lesson', where);
  const written = validate(lessonSchema, given, (path, message, field = path.length === 0 ? 'a lesson' : undefined) =>
    reject(path, field === undefined ? message : `${field} ${message}`),
  );
  settingsFrom(written.config, 'in-process', (path) => where(['config', ...path]));
  written.beside.forEach(({ config }, i) => {
    settingsFrom(mergedConfig(written.config, config), 'in-process', (path) => where(['beside', i, 'config', ...path]));
  });
  written.steps.forEach(({ show, ask }, i) => {
    const path = ask?.show
      ? ['ask', 'show']
      : (show?.stage ?? show?.panels ?? show?.highlight ?? show?.hide) && ['show'];
    if (path !== undefined && written.version < 3)
      reject(
        ['steps', i, ...path],
        'the fields stage, panels, highlight and hide, and show inside a question, need lesson version 3',
      );
  });
  const steps = written.steps.map((step, i) => ({
    ...step,
    do: readActions(step.do, (path, message) => reject(['steps', i, 'do', ...path], message)),
  }));
  const lesson = { ...written, steps };
  checkFormulas(lesson, reject);
  return lesson;
}

/** Returns a comparison cluster's settings: the lesson's config plus its overrides. */
export const mergedConfig = (config: unknown, changes: unknown): unknown => ({
  ...(config as object | undefined),
  ...(changes as object | undefined),
});
