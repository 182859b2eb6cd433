// Asks again a prediction that the learner got wrong in an earlier lesson.
import { useEffect, useState } from 'react';
import { Announced } from '#laboratory/announcer/announced.tsx';
import { reportUnlessCancelled, withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { Button } from '#laboratory/components/button.tsx';
import type { NarratedQuestion } from '../../lessons/narrate-lesson';
import { prepareLesson } from '../../lessons/narration-client';
import { type MissedPrediction, missedPredictions, recordPrediction, useProgress } from '../state/course-progress';
import { loadLessonSource } from './lesson-catalogue';
import { AnswerChoices, AnswerFeedback, spokenChoices } from './question';

interface ReviewQuestion extends MissedPrediction {
  readonly title: string;
  readonly ask: NarratedQuestion;
}

interface ReviewProps {
  /** A lesson whose questions are left out, because the learner has only just seen their answers. */
  readonly except?: string;
  readonly onClose?: () => void;
}

export function Review({ except, onClose }: ReviewProps) {
  const [queue, setQueue] = useState(() =>
    missedPredictions(useProgress.getState()).filter(({ lesson }) => lesson !== except),
  );
  const [question, setQuestion] = useState<ReviewQuestion>();
  const [chosen, setChosen] = useState<number>();
  const [missed] = queue;

  useEffect(() => {
    if (missed === undefined) return;
    loadQuestion(missed).then((loaded) => {
      setChosen(undefined);
      setQuestion(loaded);
      if (loaded === undefined) setQueue((all) => all.filter((each) => each !== missed));
    }, reportUnlessCancelled);
  }, [missed]);
  if (question === undefined) return null;

  const { lesson, step, title, ask } = question;
  const answer = (choice: number) => {
    setChosen(choice);
    recordPrediction(lesson, step, choice === ask.right);
  };

  return (
    <section aria-label="Review" className="mt-3 space-y-2 rounded-lg border border-line bg-panel p-3 text-[0.9375rem]">
      <header className="flex items-baseline gap-3 text-sm">
        <h3 className="flex-1 font-semibold text-accent">Review: {title}</h3>
        {queue.length > 1 && <span className="text-ink-2">{queue.length - 1} more</span>}
        {onClose !== undefined && (
          <Button look="link" onClick={onClose}>
            Close
          </Button>
        )}
      </header>
      <Announced
        key={ask.question}
        kind="text"
        lead="A question to review."
        tail={spokenChoices(ask)}
        className="leading-snug font-medium"
      >
        {ask.question}
      </Announced>
      <AnswerChoices ask={ask} chosen={chosen} isOver={chosen !== undefined} onChoose={answer} />
      {chosen !== undefined && <AnswerFeedback ask={ask} chosen={chosen} />}
      {chosen !== undefined && queue.length > 1 && (
        <Button onClick={() => setQueue(queue.slice(1))}>Next question</Button>
      )}
    </section>
  );
}

/** Resolves to undefined if the lesson no longer has that question. */
async function loadQuestion(missed: MissedPrediction): Promise<ReviewQuestion | undefined> {
  const text = await loadLessonSource(missed.lesson);
  if (text === undefined) return undefined;
  const { title, steps } = await withChunkRetry(() => prepareLesson(text));
  const ask = steps[missed.step]?.ask;
  return ask && { ...missed, title, ask };
}
