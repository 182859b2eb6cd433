// A lesson's prediction question: the answer choices, then feedback based on the trace.

import { Check, X } from 'lucide-react';
import { RadioGroup } from 'radix-ui';
import { Announced } from '#laboratory/announcer/announced.tsx';
import { answerLetter } from '../../lessons/answer-letter';
import type { NarratedQuestion } from '../../lessons/narrate-lesson';

interface AnswersProps {
  readonly ask: NarratedQuestion;
  readonly chosen: number | undefined;
  /** Disables the choices once the step is playing. */
  readonly isOver: boolean;
  readonly onChoose: (answer: number) => void;
}

/** The lines to announce with the question. `go` is the label of the button that submits the choice, if there is one. */
export function spokenChoices({ answers }: NarratedQuestion, go?: string): string {
  const choices = answers.map((answer, i) => `${answerLetter(i)}: ${answer}`);
  return [...choices, go === undefined ? '' : `Choose one, then press “${go}”`].join('\n');
}

/**
 * Orca stays in browse mode on a radio button, where Down goes to the next line of the screen. So each answer has its own
 * line where there is room, and is a Tab stop until one is chosen.
 */
export function AnswerChoices({ ask: { answers, dataWords }, chosen, isOver, onChoose }: AnswersProps) {
  return (
    <RadioGroup.Root
      aria-label="Answers"
      disabled={isOver}
      value={chosen === undefined ? '' : String(chosen)}
      onValueChange={(value) => onChoose(Number(value))}
      className="flex min-w-0 flex-1 flex-wrap items-start gap-2 low:gap-1 flex-col small:flex-row in-[.embed]:flex-row"
    >
      {answers.map((each, i) => (
        <RadioGroup.Item
          key={each}
          value={String(i)}
          {...(chosen === undefined && { tabIndex: 0 })}
          title={`Press ${answerLetter(i)} or ${i + 1}`}
          aria-description={`${i + 1} of ${answers.length}`} // in place of the title, whose keys a screen reader takes
          className="min-h-8 rounded-full border border-field-line px-3 py-1 text-left font-medium hover:bg-raised data-disabled:cursor-default data-[state=checked]:border-accent data-[state=checked]:bg-raised data-[state=checked]:ring-1 data-[state=checked]:ring-accent max-sm:min-h-11 max-sm:px-4 low:min-h-9!"
        >
          <AnswerText text={`${answerLetter(i)}. ${each}`} dataWords={dataWords} />
        </RadioGroup.Item>
      ))}
    </RadioGroup.Root>
  );
}

/** The other words are in elements too, because Firefox translates a marked word that has bare text beside it. */
function AnswerText({ text, dataWords }: { readonly text: string; readonly dataWords: readonly string[] }) {
  const words = text.split(/( )/);
  const index = words.findIndex((word) => dataWords.includes(word));
  if (index < 0) return <span>{text}</span>;

  return (
    <>
      <span>{words.slice(0, index).join('')}</span>
      <span translate="no">{words[index]}</span>
      <AnswerText text={words.slice(index + 1).join('')} dataWords={dataWords} />
    </>
  );
}

/** Shows the correct answer and its explanation, and grades the user's choice if there was one. */
export function AnswerFeedback({ ask, chosen }: Pick<AnswersProps, 'ask' | 'chosen'>) {
  const { answers, right, because, whys } = ask;
  const isRight = chosen === right;
  const Mark = isRight ? Check : X;
  return (
    <Announced kind="verdict" className="mb-2 text-[0.875em]">
      {chosen !== undefined && (
        <strong className={`font-semibold ${isRight ? 'text-ok' : 'text-bad'}`}>
          <Mark aria-hidden size="1em" className="mr-1 inline" />
          {isRight ? 'Correct.' : 'Incorrect.'}{' '}
        </strong>
      )}
      {!isRight && chosen !== undefined && whys[chosen] !== undefined && `${whys[chosen]} `}
      {!isRight && (
        <strong className="font-semibold">
          The answer is {answerLetter(right)}: {answers[right]}.{' '}
        </strong>
      )}
      <span className="text-ink-2">{because}</span>
    </Announced>
  );
}
