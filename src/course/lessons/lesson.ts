// Parses and validates a lesson before it runs. Errors give the line and the violated rule.

import { thrownMessage } from '#base/lab-error.ts';
import { didYouMean } from '#base/text/did-you-mean.ts';
import { parseJsonFile } from '#base/text/json-text.ts';
import { type PathLocator, pathText } from '#base/text/locator.ts';
import { createErrorThrower, type RejectAt, validate } from '#base/text/parse-file.ts';
import { limitError } from '#simulator/analysis/comparison/limits.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { EXERCISES } from '../content/exercises';
import { escapeTemplate } from '../formulas/template';
import { checkFormulas } from './check-formulas';
import { readActions } from './lesson-actions';
import { lessonProblem } from './lesson-problem';
import { type Lesson, type LessonProblem, type LessonStep, lessonSchema, type ParsedStep } from './lesson-schema';
import { mergedConfig, sceneConfig, sceneRange } from './scene-config';
import { mapStepTexts } from './step-texts';
import { isActionControl, type LessonTask, MAX_PLOTTED_DESIGNS, type ParsedTask } from './task-schema';
import { styleOf, upgradeLesson } from './upgrade-lesson';

export type { Lesson, LessonStep } from './lesson-schema';

/** `where` maps a JSON path to its line and column. Throws LabError `bad-lesson` or `bad-config`. */
export function parseLesson(text: string): { readonly lesson: Lesson; readonly where: PathLocator } {
  const { value, where } = parseJsonFile(text, 'bad-lesson', 'Invalid lesson');
  return { lesson: validateLesson(value, where), where };
}

/** Throws LabError `bad-config`, or whatever `reject` throws: by default, LabError `bad-lesson`. */
export function validateLesson(
  given: unknown,
  where: PathLocator = pathText,
  reject = createErrorThrower('bad-lesson', 'Invalid lesson', where),
): Lesson {
  const file = validate(lessonSchema, given, (path, message, field = path.length === 0 ? 'a lesson' : undefined) => {
    const isMissing = path.length > 0 && path.reduce((value, name) => Object(value)[name], given) === undefined;
    return reject(path, field === undefined ? message : `${field} ${isMissing ? 'is missing. It ' : ''}${message}`);
  });
  const written = upgradeLesson(file);

  settingsFrom(written.config, 'in-process', (path) => where(['config', ...path]));
  written.beside.forEach(({ config }, i) => {
    settingsFrom(mergedConfig(written.config, config), 'in-process', (path) => where(['beside', i, 'config', ...path]));
  });

  const steps = written.steps.map((step, i) => {
    const rejectInStep: RejectAt = (path, message) => reject(['steps', i, ...path], message);
    if ((step.scene ?? step.act ?? step.task) !== undefined && written.beside.length > 0)
      rejectInStep([], 'a lesson with comparison clusters (beside) cannot have scene, act or task');

    const escaped = step.literal ? mapStepTexts(step, escapeTemplate) : step;
    return readLessonStep({ ...escaped, captions: { ...written.captions, ...step.captions } }, rejectInStep);
  });

  const lesson = { ...written, ...styleOf(file), steps };
  if (lesson.literal && lesson.try !== undefined) lesson.try = escapeTemplate(lesson.try);
  checkFormulas(lesson, reject);
  steps.forEach(({ scene, task }, i) => {
    if (scene === undefined) return;
    for (const moves of [[], task?.solution ?? []])
      settingsFrom(sceneConfig(lesson, i, moves), 'in-process', (path) =>
        where(['steps', i, 'scene', 'config', ...path]),
      );
  });
  for (const i of steps.keys()) {
    checkTokenControl(lesson, i, reject);
    checkBriefLimits(lesson, i, reject);
  }
  return lesson;
}

/** REQUIRES: the step's scene has a valid config. */
function checkTokenControl(lesson: Lesson, index: number, reject: RejectAt): void {
  const { scene, task } = lesson.steps[index] ?? {};
  const [control, second] = task?.controls.filter(({ type }) => type === 'token') ?? [];
  if (control === undefined) return;
  if (second !== undefined) reject(['steps', index], 'a step can have only one token control');

  const nodes = scene === undefined ? [] : settingsFrom(sceneConfig(lesson, index, [])).nodes;
  const tokens = nodes.find(({ id }) => id === control.options[0]?.value)?.tokens;
  if (tokens?.length !== 1 || tokens[0] !== control.value)
    reject(
      ['steps', index],
      `a token control needs a value, and as its option a node that the step's scene gives "tokens": ["{${control.name}}"]`,
    );
}

/** REQUIRES: the step's scene has a valid config. */
function checkBriefLimits(lesson: Lesson, index: number, reject: RejectAt): void {
  for (const limit of lesson.steps[index]?.task?.briefs?.flatMap(({ limits = [] }) => limits) ?? []) {
    const { replicasPerDc = {} } = settingsFrom(sceneConfig(lesson, sceneRange(lesson, index)[0], []), 'in-process');
    const error = limitError(limit, Object.keys(replicasPerDc));
    if (error !== undefined) reject(['steps', index], error);
  }
}

function checkProblem(problem: LessonProblem, reject: RejectAt): void {
  try {
    // Any seed generates a valid problem, but the author's numbers may contradict those of some seeds.
    for (const round of problem.numbers === undefined ? [0] : problem.seeds.keys()) lessonProblem(problem, round);
  } catch (thrown) {
    reject([], thrownMessage(thrown).replace(/\.$/, ''));
  }
}

function readLessonStep({ act, task, ...step }: ParsedStep, reject: RejectAt): LessonStep {
  if ([step.ask, act, task, step.problem].filter((each) => each !== undefined).length > 1)
    reject([], 'a step can have only one of ask, act, task and problem');
  if (step.problem !== undefined && step.do.length > 0)
    reject(['do'], 'a step with a problem cannot have do: use setup');
  const within =
    (field: string): RejectAt =>
    (path, message) =>
      reject([field, ...path], message);
  if (step.problem !== undefined) checkProblem(step.problem, within('problem'));
  return {
    ...step,
    setup: readActions(step.setup, within('setup')),
    do: readActions(step.do, within('do')),
    task: task ? readTask(task, true, within('task')) : act && readTask(act, false, within('act')),
  };
}

const SELF_SUBMITTING = ['button', 'node', 'token', 'text', 'checkboxes'];

function readTask(task: ParsedTask, isChecked: boolean, reject: RejectAt): LessonTask {
  if (isChecked && (task.goal ?? task.exercise) === undefined) reject([], 'a task needs a goal or an exercise');
  const exercises = EXERCISES.map(({ name }) => name);
  if (task.exercise !== undefined && !exercises.includes(task.exercise))
    reject(['exercise'], `there is no exercise '${task.exercise}'${didYouMean(task.exercise, exercises)}`);
  const names = task.controls.map(({ name }) => name);
  task.solution.forEach((move, i) => {
    const unknown = Object.keys(move).find((name) => !names.includes(name));
    if (unknown !== undefined) reject(['solution', i], `there is no control '${unknown}'${didYouMean(unknown, names)}`);
  });
  const controls = task.controls.map((control, i) => {
    if (names.indexOf(control.name) < i) reject(['controls', i, 'name'], `two controls are named '${control.name}'`);
    if (['stepper', 'slider', 'choice', 'select', 'checkboxes'].includes(control.type) && control.options.length < 2)
      reject(['controls', i], `a ${control.type} control needs at least two options`);
    return {
      ...control,
      do: readActions(control.do, (path, message) => reject(['controls', i, 'do', ...path], message)),
    };
  });
  if (
    task.go !== undefined &&
    controls.some((control) => isActionControl(control) || SELF_SUBMITTING.includes(control.type))
  )
    reject(['go'], 'a task with go can have only settings, and no button, node, token, text or checkboxes control');
  const designs = controls.reduce((product, { options }) => product * options.length, 1);
  if (task.briefs !== undefined && (task.go === undefined || designs > MAX_PLOTTED_DESIGNS))
    reject(['briefs'], `a task with briefs needs go, and at most ${MAX_PLOTTED_DESIGNS} combinations of settings`);
  return { ...task, controls, isChecked };
}
