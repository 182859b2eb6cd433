// Printable lesson handout: the scenario, questions with space for answers, and solutions on a separate page.

import { useEffect, useState } from 'react';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { pageUrl } from '#laboratory/browser/address.ts';
import { withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { usePageTitle } from '#laboratory/browser/use-page-title.ts';
import { useRemovePlaceholder } from '#laboratory/browser/use-remove-shell.ts';
import { Button } from '#laboratory/components/button.tsx';
import { findTerm } from '#laboratory/components/glossary/terms.ts';
import { answerLetter } from '../../lessons/answer-letter';
import { solutionText } from '../../lessons/lesson-text';
import { type PreparedLesson, prepareLesson } from '../../lessons/narration-client';
import { ClosingNotes } from '../lessons/closing-notes';
import { loadLessonSource } from '../lessons/lesson-catalogue';
import { COURSE_ROUTE, lessonRoute } from '../state/routes';

export function HandoutPage({ name }: { readonly name: string }) {
  useRemovePlaceholder();
  const loaded = useNarratedLesson(name);
  return (
    <div className="h-full overflow-auto bg-white text-[#151922] print:h-auto print:overflow-visible">
      <header className="flex items-center gap-3 border-b border-black/15 px-5 py-2 print:hidden">
        <a href={COURSE_ROUTE} className="underline underline-offset-2">
          Course
        </a>
        <span className="flex-1" />
        <Button look="primary" disabled={typeof loaded === 'string'} onClick={() => window.print()}>
          Print
        </Button>
      </header>
      <main className="paper mx-auto max-w-2xl px-6 py-8 text-[0.9375rem] leading-relaxed print:max-w-none print:p-0">
        {typeof loaded === 'string' ? <p role="status">{loaded}</p> : <Handout story={loaded} />}
      </main>
    </div>
  );
}

/** Runs the lesson to fill in its narration. Returns a status message instead while loading or on failure. */
function useNarratedLesson(name: string): PreparedLesson | string {
  const [loaded, setLoaded] = useState<PreparedLesson | string>('Running the lesson to prepare the handout…');
  useEffect(() => {
    const load = async (): Promise<PreparedLesson> => {
      const text = await loadLessonSource(name);
      if (text === undefined) throw new LabError('no-such-lesson', `There is no lesson “${name}”.`);
      return withChunkRetry(() => prepareLesson(text));
    };
    load().then(setLoaded, (thrown: unknown) => setLoaded(thrownMessage(thrown)));
  }, [name]);
  return loaded;
}

type Step = PreparedLesson['steps'][number];

function Handout({ story }: { readonly story: PreparedLesson }) {
  const { title, about, steps } = story;
  const firstQuestion = steps.findIndex(({ ask }) => ask !== undefined);
  usePageTitle(`Handout: ${title}`);

  return (
    <>
      <p className="flex gap-6 text-sm">
        <span className="flex-1">Ringside</span>
        <span>Name ______________________</span>
        <span>Date ____________</span>
      </p>
      <h1 className="mt-6 text-2xl font-semibold">{title}</h1>
      <p className="text-black/70">{story.hasObjective ? `Objective: ${about}` : about}</p>
      {story.terms.length > 0 && <p className="text-black/70">Terms: {story.terms.join(', ')}</p>}
      <div className="mt-5 space-y-2">
        {steps.slice(0, Math.max(0, firstQuestion)).map((step) => (
          <p key={step.say}>
            {step.task?.prompt} {step.say} {step.more}
          </p>
        ))}
      </div>
      <ol className="mt-6 space-y-7">
        {steps.flatMap(({ ask }) => (ask === undefined ? [] : [<HandoutQuestion key={ask.question} ask={ask} />]))}
      </ol>
      <p className="mt-8">
        <strong className="font-semibold">Try it:</strong>{' '}
        {story.try ??
          steps.findLast(({ task }) => task?.isChecked)?.task?.prompt ??
          'Solve the problem at the end of the lesson.'}
      </p>
      <p className="mt-1 text-sm break-all text-black/70">{pageUrl(lessonRoute(story.name))}</p>
      <section className="mt-12 border-t border-black/15 pt-6 break-before-page print:border-0 print:pt-0">
        <h2 className="text-xl font-semibold">{title}: solution</h2>
        <ol className="mt-4 list-decimal space-y-3 pl-6">
          {steps.map((step, i) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: a list that never changes
            <StepSolution key={i} step={step} />
          ))}
        </ol>
        <ClosingNotes summary={story} />
        <dl className="mt-4 text-sm">
          {story.terms.map((term) => (
            <div key={term} className="mt-1 break-inside-avoid">
              <dt className="font-semibold">{term}</dt>
              <dd>{findTerm(term)?.definition}</dd>
            </div>
          ))}
        </dl>
      </section>
    </>
  );
}

function HandoutQuestion({ ask }: { readonly ask: NonNullable<Step['ask']> }) {
  return (
    <li className="break-inside-avoid">
      <p className="font-semibold">{ask.question}</p>
      <ul className="mt-2 flex flex-wrap gap-x-8 gap-y-1">
        {ask.answers.map((answer, i) => (
          <li key={answer} className="flex items-center gap-2">
            <span aria-hidden className="size-3.5 shrink-0 border border-black" />
            {answerLetter(i)}. {answer}
          </li>
        ))}
      </ul>
      <p className="mt-3">Explain your answer:</p>
      <div aria-hidden className="h-8 border-b border-black/40" />
      <div aria-hidden className="h-8 border-b border-black/40" />
    </li>
  );
}

function StepSolution({ step: { ask, task, say, more } }: { readonly step: Step }) {
  return (
    <li className="break-inside-avoid">
      {ask !== undefined && (
        <p>
          {ask.question}{' '}
          <strong className="font-semibold">
            {answerLetter(ask.right)}: {ask.answers[ask.right]}.
          </strong>{' '}
          {ask.because}
        </p>
      )}
      {task !== undefined && (
        <p>
          {task.prompt} <strong className="font-semibold">{solutionText(task)}.</strong>
        </p>
      )}
      <p>{say}</p>
      {more !== undefined && <p className="text-black/70">{more}</p>}
    </li>
  );
}
