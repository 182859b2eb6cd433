// Formats a lesson for the terminal: its text, its questions and answers, and any claims that the trace contradicts.

import type { EventRecorder } from '#simulator/cli/event-recorder.ts';
import type { PlayResult } from '#simulator/cli/playable-format.ts';
import { printWarning } from '#simulator/cli/terminal.ts';
import { replay } from '#simulator/lab/node-lab.ts';
import { longWorkWarning } from '#simulator/lab/runs/replay-work.ts';
import { answerLetter } from '../lessons/answer-letter';
import { parseLesson } from '../lessons/lesson';
import { lessonProblem } from '../lessons/lesson-problem';
import { closingNotes, solutionText } from '../lessons/lesson-text';
import { workOfLesson } from '../lessons/lesson-work';
import { type NarratedStep, narrateLesson } from '../lessons/narrate-lesson';
import { unknownPartWarnings } from '../lessons/unknown-parts';
import { answerKey } from '../problems/marking';
import type { Problem } from '../problems/problem';

/**
 * Sets `hasFailed` if the trace contradicts a lesson claim. Throws a LabError if the lesson is invalid or cannot run.
 */
export async function playLesson(
  text: string,
  givenSeed: number | undefined,
  recorder: EventRecorder,
): Promise<PlayResult> {
  const { lesson, where } = parseLesson(text);
  printWarning(longWorkWarning('lesson', workOfLesson(lesson)));
  const { run, steps, try: last } = await narrateLesson({ ...lesson, seed: givenSeed ?? lesson.seed }, where);
  const { title, about, terms, takeaway, differences, reading } = lesson;
  const warnings = unknownPartWarnings(steps);

  return {
    lab: await replay(run, { onOpen: ({ trace }) => recorder.follow(trace) }),
    data: {
      title,
      about,
      steps: steps.map(({ run: _run, moves: _moves, ...step }) => step),
      try: last,
      terms,
      takeaway,
      differences,
      reading,
      ...(warnings.length > 0 && { warnings }),
    },
    lines: [
      title,
      lesson.hasObjective ? `Objective: ${about}` : about,
      ...(terms.length === 0 ? [] : [`Terms: ${terms.join(', ')}`]),
      ...steps.flatMap((step, i) => stepLines(step, `${i + 1} of ${steps.length}`)),
      '',
      ...closingNotes(lesson).map(({ label, text }) => `${label}: ${text}`),
      ...(last === undefined ? [] : [`Try: ${last}`]),
      ...warnings.map((warning) => `Warning: ${warning}`),
    ],
    hasFailed: steps.some(({ wrong }) => wrong.length > 0),
  };
}

const problemLines = (problem: Problem): readonly string[] => [
  problem.question,
  ...answerKey(problem).map((answer, i) => `  ✓ ${problem.parts[i]?.label}: ${answer}`),
];

const stepLines = ({ to, ask, task, problem, say, more, wrong }: NarratedStep, place: string): readonly string[] => [
  '',
  `${place}, to ${(to / 1_000_000).toFixed(3)} s`,
  ...(ask === undefined
    ? []
    : [
        ask.question,
        ...ask.answers.map((answer, i) => `  ${i === ask.right ? '✓' : '·'} ${answerLetter(i)}. ${answer}`),
        ask.because,
      ]),
  ...(task === undefined ? [] : [task.prompt, `  ✓ ${solutionText(task)}`]),
  ...(problem === undefined ? [] : problemLines(lessonProblem(problem, 0))),
  say,
  ...(more === undefined ? [] : [more]),
  ...wrong.map((claim) => `✗ ${claim}`),
];
