// What each version of the lesson format added (docs/formats.md). A file may use only what its version has.
import type { RejectAt } from '../../base/text/parse-file';
import type { LessonStage, ParsedLesson, ParsedStep } from './lesson-schema';

/** `path` locates the feature in its step. */
type Feature = readonly [name: string, isIn: (step: ParsedStep) => unknown, path?: readonly string[]];

const taskOf = ({ act, task }: ParsedStep) => task ?? act;

const field = (name: keyof ParsedStep): Feature => [name, (step) => step[name] !== undefined, [name]];
const showField = (name: string): Feature => [name, ({ show = {} }) => name in show, ['show']];
const stage = (name: LessonStage): Feature => [name, ({ show }) => show?.stage === name];
const control = (name: string): Feature => [name, (step) => taskOf(step)?.controls.some(({ type }) => type === name)];
const problemOption = (name: string): Feature => [`a problem with ${name}`, ({ problem = {} }) => name in problem];

const ADDED_IN_VERSION: Readonly<Record<number, readonly Feature[]>> = {
  3: [
    ...['stage', 'panels', 'highlight', 'hide'].map(showField),
    ['show inside a question', ({ ask }) => ask?.show, ['ask', 'show']],
  ],
  4: [
    ['setup', ({ setup }) => setup.length > 0, ['setup']],
    ['why', ({ ask }) => ask?.answers.some(({ why }) => why !== undefined), ['ask']],
    ...(['scene', 'act', 'task', 'captions'] as const).map(field),
  ],
  5: [field('problem'), stage('system'), stage('day'), control('select'), ['go', (step) => taskOf(step)?.go]],
  6: [
    ...['version', 'parts', 'wording', 'anyOrder'].map(problemOption),
    ...(['replicas', 'traffic', 'designs'] as const).map(stage),
    field('literal'),
    control('token'),
    ['a question without because', ({ ask }) => ask && ask.because === undefined],
    ['advance', (step) => [...step.setup, ...step.do].some((action) => 'advance' in Object(action))],
  ],
  7: [
    stage('design-space'),
    stage('merkle-build'),
    ['briefs', (step) => taskOf(step)?.briefs],
    ['a question with result', ({ ask }) => ask?.result !== undefined],
  ],
  8: [['a brief with limits', (step) => taskOf(step)?.briefs?.some(({ limits }) => limits !== undefined)]],
};

export function checkVersion({ version, steps, ...lesson }: ParsedLesson, reject: RejectAt): void {
  if (version < 4 && lesson.try === undefined) reject(['try'], 'try is missing');
  if (version < 4 && lesson.captions !== undefined) reject(['captions'], 'captions needs lesson version 4');
  if (version < 6 && lesson.literal !== undefined) reject(['literal'], 'literal needs lesson version 6');

  const later = Object.entries(ADDED_IN_VERSION).filter(([added]) => Number(added) > version);
  for (const [i, step] of steps.entries())
    for (const [added, features] of later)
      for (const [name, isIn, path = []] of features)
        if (isIn(step)) reject(['steps', i, ...path], `${name} needs lesson version ${added}`);
}
