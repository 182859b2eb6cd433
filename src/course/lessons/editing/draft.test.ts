import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { captureRun, type Run } from '#simulator/lab/runs/run-file.ts';
import { decodeLessonLink, encodeLessonLink } from '#simulator/lab/runs/run-link.ts';
import { DEMO, LESSONS } from '../../content/lessons';
import { parseLesson } from '../lesson';
import type { Recording } from '../lesson-from-run';
import { LESSON_VERSION, type LessonFile, type StepFile } from '../lesson-schema';
import { narrateLesson } from '../narrate-lesson';
import { rehearse } from '../rehearsal';
import { draftFromFile, draftFromRun, draftSchema, withNewActions, withSource } from './draft';
import { findMistakes } from './mistakes';
import {
  deleteStep,
  insertTextStep,
  joinWithPrevious,
  splitStep,
  swapWithNext,
  withoutUnsentSelections,
} from './step-edits';
import { EMPTY_QUESTION, withLessonText, withRightAnswer, withStepTexts } from './text-edits';

const lessonOf = (...steps: StepFile[]): LessonFile => ({
  format: 'ringside-lesson',
  version: LESSON_VERSION,
  name: 'mine',
  title: 'Mine',
  about: 'Mine',
  part: 'Mine',
  minutes: 1,
  config: { nodes: 3 },
  steps,
});

async function openLab(run?: Run): Promise<ObservableLab> {
  const lab = await (run === undefined ? create({ nodes: 3 }) : replay(run));
  onTestFinished(() => lab.close());
  return lab;
}

const record = async (lab: ObservableLab): Promise<Recording> => ({
  run: await captureRun(lab),
  requests: lab.view('requests').recent,
  stage: 'ring',
});

async function responsesOf(lesson: LessonFile): Promise<string[]> {
  const { steps, mistakes } = await rehearse(lesson);
  expect(mistakes).toEqual([]);
  return steps.map(({ responses, hints }) => [...responses, ...hints].join(' '));
}

it('whatever is typed comes back verbatim in the student’s lesson', { tags: 'long' }, async () => {
  const markup = fc.constantFrom(
    '{',
    '}',
    '{{',
    '}}',
    '{n1, n2}',
    '{1 + 1}',
    '[[quorum]]',
    '[[a|b]]',
    '$&',
    '\\',
    '"',
    '<b>',
    '\n',
    ' ',
    'yes',
  );
  const unit = fc.oneof(markup, fc.string({ unit: 'binary', minLength: 1, maxLength: 2 }));
  const text = fc.string({ unit, minLength: 1, maxLength: 8 });
  const texts = fc.record({
    title: text,
    about: text,
    takeaway: text,
    try: text,
    more: text,
    question: text,
    because: text,
    why: text,
    say: fc.oneof(text, fc.constant('{'.repeat(400))),
    answers: fc.uniqueArray(text, { minLength: 2, maxLength: 5 }),
    right: fc.nat(1),
  });

  const property = fc.property(texts, async (typed) => {
    const { say, more, question, because, why, answers, right } = typed;
    const ask = withRightAnswer(
      { question, because, answers: answers.map((answer) => ({ answer, why, if: '' })) },
      right,
    );
    const step = withStepTexts(withStepTexts({ say: 'From a file.' }, { say }), { more, ask });
    let draft = lessonOf(step, { say: 'A [[quorum]] of {1 + 1}.' });
    for (const field of ['title', 'about', 'takeaway', 'try', 'try'] as const)
      draft = withLessonText(draft, field, typed[field]);

    const shared = decodeLessonLink(encodeLessonLink(JSON.stringify(draft))) ?? '';
    const { lesson } = parseLesson(shared);
    const story = await narrateLesson(lesson);

    expect(findMistakes(draft)).toEqual([]);
    expect(draftFromFile(shared).lesson).toEqual(draft);
    expect([lesson.title, lesson.about, lesson.takeaway, story.try]).toEqual([
      typed.title,
      typed.about,
      typed.takeaway,
      typed.try,
    ]);
    expect(story.steps).toMatchObject([
      { say, more, spans: undefined, ask: { question, because, answers, right, whys: answers.map(() => why) } },
      { say: 'A quorum of 2.' },
    ]);
  });
  await fc.assert(property, { seed: 1, numRuns: 60 });
});

it('every built-in lesson opens without mistakes, and is saved whole', { tags: 'long' }, () => {
  for (const file of [DEMO, ...LESSONS]) {
    const { lesson } = draftSchema.parse(draftFromFile(JSON.stringify(file)));

    expect(findMistakes(lesson), lesson.name).toEqual([]);
    expect({ ...lesson, steps: withoutUnsentSelections(lesson.steps) }).toEqual({
      ...Object(file),
      version: LESSON_VERSION,
    });
  }
});

it('an unfinished draft reopens, and a file that the editor cannot show is rejected', () => {
  const unfinished = lessonOf({ say: 'x'.repeat(401), ask: EMPTY_QUESTION });

  expect(draftFromFile(JSON.stringify(unfinished)).lesson).toEqual(unfinished);
  expect(() => draftFromFile(JSON.stringify({ ...unfinished, version: 99 }))).toThrow('reads no other version');
  expect(() => draftFromFile(JSON.stringify({ ...unfinished, steps: 'none' }))).toThrow('steps must be an array');
});

describe('new actions', () => {
  it('are appended once, with the timing of the run', async () => {
    const lab = await openLab();
    await lab.runFor(10);
    await lab.client('phone').put('cart', 'pen');
    const draft = draftFromRun(await record(lab));
    await lab.runFor(500);
    await lab.client('phone').get('cart');
    await lab.runFor(50);
    const recording = await record(lab);

    const longer = withNewActions(draft, recording);
    expect(longer.lesson.steps).toEqual([...draft.lesson.steps, expect.objectContaining({ say: 'phone gets cart.' })]);
    expect((await rehearse(longer.lesson)).run?.trace).toBe(recording.run.trace);
    expect(withNewActions(longer, recording)).toBe(longer);
  });

  it('of a new cluster follow the text that was written first', async () => {
    const lab = await openLab();
    await lab.kill('n1');
    const draft = { lesson: { ...lessonOf({ say: 'One.' }), config: { nodes: 9 } }, sources: [], isEdited: true };

    const { run, steps } = await rehearse(withNewActions(draft, await record(lab)).lesson);
    expect(steps.map(({ say }) => say)).toEqual(['One.', 'n1 crashes.']);
    expect(run?.settings.nodes).toHaveLength(3);
  });

  it('continue an opened lesson, but only from its own cluster', async () => {
    const opened = draftFromFile(JSON.stringify(lessonOf({ do: [{ put: ['cart', 'pen'] }], say: 'One.' })));
    const { run } = await narrateLesson(parseLesson(JSON.stringify(opened.lesson)).lesson);
    const draft = withSource(opened, run);

    const other = await openLab();
    await other.kill('n1');
    await other.kill('n2');
    expect(withNewActions(draft, await record(other))).toBe(draft);

    const lab = await openLab(run);
    const { context = '' } = await lab.get('cart');
    const afterGet = withNewActions(draft, await record(lab));
    await lab.put('cart', 'ink', { context });
    await lab.get('cart');
    const { lesson } = withNewActions(afterGet, await record(lab));
    expect(await responsesOf(lesson)).toEqual([
      'The put succeeds.',
      'The get returns pen.',
      'The put succeeds.',
      'The get returns ink.',
    ]);
  });
});

it('recorded steps still play after they are moved, joined, split, added and deleted', async () => {
  const lab = await openLab();
  await lab.put('cart', 'pen');
  await lab.get('cart');
  const { lesson } = draftFromRun(await record(lab));
  const play = (steps: readonly StepFile[] = []) =>
    responsesOf({ ...lesson, steps: withoutUnsentSelections(steps).map((step) => ({ ...step, say: 'Text.' })) });

  const joined = joinWithPrevious(lesson.steps, 1) ?? [];
  expect(joined[0]?.say).toBe('A client puts cart pen. A client gets cart.');
  expect(await play(joined)).toEqual(['The put succeeds. The get returns pen.']);
  expect(await play(splitStep(joined, 0, 2))).toEqual(['The put succeeds.', 'The get returns pen.']);
  expect(await play(swapWithNext(lesson.steps, 0))).toEqual(['The get finds no value.', 'The put succeeds.']);
  expect(await play(deleteStep(insertTextStep(lesson.steps, 1) ?? [], 0))).toEqual(['', 'The get finds no value.']);
});

it('recorded steps keep one layout, and report when a hint is delivered', async () => {
  const lab = await create({ nodes: 5 });
  onTestFinished(() => lab.close());
  await lab.kill('n3');
  await lab.put('cart:alice', 'pen', { via: 'n1' });
  await lab.runFor(300);
  await lab.start('n3');
  const early = draftFromRun(await record(lab)).lesson;
  await lab.runFor(3000);
  const late = draftFromRun(await record(lab)).lesson;

  expect(await responsesOf(early)).toEqual(['', 'The put succeeds. 1 hint is waiting.', '1 hint is waiting.']);
  expect((await responsesOf(late)).at(-1)).toBe('1 hint is handed off.');
  expect(late.steps.flatMap(({ show }) => show?.panels ?? [])).toEqual([]);
});

it('two puts in one step are told apart', async () => {
  const puts = [{ put: ['cart', 'pen'], client: 'phone' }, { put: ['cart', 'ink'] }];

  expect(await responsesOf(lessonOf({ do: puts, say: 'Two.' }))).toEqual([
    'The put of cart = pen by phone succeeds. The put of cart = ink succeeds.',
  ]);
});

it('edits keep a scene in front of its steps, and typed braces out of formulas', async () => {
  const steps = [{ say: 'One.' }, { scene: { seed: 2 }, say: '{1 + 1}' }, { literal: true, say: '{n1, n2}' }];

  expect([swapWithNext(steps, 0), joinWithPrevious(steps, 1)]).toEqual([undefined, undefined]);
  for (const edited of [deleteStep(steps, 1), swapWithNext(steps, 1)])
    expect(edited?.[1]).toMatchObject({ scene: { seed: 2 }, say: '{n1, n2}' });
  expect((await rehearse(lessonOf(...(joinWithPrevious(steps, 2) ?? [])))).steps[1]?.say).toBe('2 {n1, n2}');
});

const asking = (answer: string, condition: string): StepFile => ({
  say: 'Text.',
  ask: {
    question: 'Why?',
    answers: [
      { answer: 'No', if: 'false' },
      { answer, if: condition },
    ],
  },
});

it.each([
  [{ say: '' }, 'steps.1.say', 'Fill in'],
  [{ say: 'x'.repeat(401) }, 'steps.1.say', 'Shorten this text to 400'],
  [{ say: '{n1, n2}', literal: false }, 'steps.1.say', 'write {{ and }}'],
  [asking('Yes', 'yes'), 'steps.1.ask.answers.1.if', 'tick the right answer'],
  [asking('Yes', 'false'), 'steps.1.ask.answers', 'Tick the right answer'],
  [asking('No', 'true'), 'steps.1.ask.answers.1.answer', 'same text'],
  [asking('Yes', '1 = 2'), 'steps.1', '0 correct answers'],
  [{ say: 'Text.', do: [{ kill: 'n9' }] }, 'steps.1', 'stops at this step'],
])('mistake %# names its field', async (step, field, message) => {
  const lesson = lessonOf({ say: 'One.' }, step);
  const mistake = findMistakes(lesson)[0] ?? (await rehearse(lesson)).mistakes[0];

  const isBlank = /^(Fill|Tick)/.test(message) || undefined;
  expect(mistake).toEqual({ field, message: expect.stringContaining(message), isBlank });
});
