// Editor for a step's prediction. The teacher ticks the right answer, or gives each answer a condition.

import { X } from 'lucide-react';
import { useState } from 'react';
import { Button } from '#laboratory/components/button.tsx';
import { IconButton } from '#laboratory/components/icon-button.tsx';
import { answerLetter } from '../../lessons/answer-letter';
import { EMPTY_ANSWER, hasConditions, type Question, withRightAnswer } from '../../lessons/editing/text-edits';
import { MAX_ANSWERS } from '../../lessons/lesson-schema';
import { addField, DraftField, MistakeAt, useMistakeAt } from './draft-field';

interface DraftQuestionProps {
  readonly field: string;
  readonly ask: Question;
  /** The answer whose condition holds in the run. */
  readonly confirmed: number | undefined;
  readonly offersConditions: boolean;
  readonly onChange: (ask: Question | undefined, what?: string) => void;
}

export function DraftQuestion({ field, ask, confirmed, offersConditions, onChange }: DraftQuestionProps) {
  const { answers } = ask;
  const [wantsWhys, setWantsWhys] = useState(false);
  const showsWhys = wantsWhys || answers.some(({ why }) => why !== undefined);
  const hasResultChanged = useMistakeAt(`${field}.result`) !== undefined;
  const isComputed = hasConditions(ask);
  const right = isComputed ? confirmed : answers.findIndex((answer) => answer.if === 'true');

  const renderAnswer = (answer: Question['answers'][number], i: number) => {
    const letter = answerLetter(i);
    const renderField = (name: keyof typeof answer, label: string) => (
      <DraftField
        isCompact
        field={`${field}.answers.${i}.${name}`}
        label={label}
        value={answer[name]}
        onChange={(text) => {
          if (name === 'why') setWantsWhys(true); // keeps the field while it is empty
          onChange({
            ...ask,
            ...(name === 'if' && { result: undefined }), // a condition is checked against the run instead
            answers: answers.with(i, { ...answer, [name]: name === 'why' ? text || undefined : text }),
          });
        }}
      />
    );

    return (
      <div key={letter} className="flex items-start gap-2">
        <label className="flex h-8 w-9 shrink-0 items-center gap-1.5">
          <input
            type="radio"
            name={field}
            aria-label={`${letter} is the right answer`}
            checked={right === i}
            onChange={() => onChange(withRightAnswer(ask, i), isComputed ? 'Removed the conditions.' : undefined)}
            className="size-4 accent-accent"
          />
          {letter}
        </label>
        <div className="grid min-w-0 flex-1 gap-1">
          <div className="flex gap-1 max-sm:flex-col">
            {renderField('answer', `Answer ${letter}`)}
            {(isComputed || offersConditions) && (
              <>
                <span className="px-1 text-xs text-ink-2 sm:pt-2">is right if</span>
                {renderField('if', `Condition for ${letter}`)}
              </>
            )}
          </div>
          {showsWhys &&
            (right !== i || answer.why !== undefined) &&
            renderField('why', `Why ${letter} is wrong (optional)`)}
        </div>
        <IconButton
          icon={X}
          label={`Remove answer ${letter}`}
          disabled={answers.length <= 2}
          onClick={() => onChange({ ...ask, answers: answers.toSpliced(i, 1) }, `Removed answer ${letter}.`)}
        />
      </div>
    );
  };

  return (
    <fieldset aria-label="Prediction" className="min-w-0 space-y-1.5 border-l-2 border-accent pl-3">
      <DraftField
        isLong
        field={`${field}.question`}
        label="Question, asked before the step plays"
        value={ask.question}
        onChange={(question) => onChange({ ...ask, question })}
      />
      {answers.map(renderAnswer)}
      <MistakeAt place={`${field}.answers`} />
      <MistakeAt place={`${field}.result`} />
      {hasResultChanged && (
        <Button size="small" onClick={() => onChange({ ...ask, result: undefined }, 'Confirmed the answer.')}>
          Confirm answer {answerLetter(right ?? 0)}
        </Button>
      )}
      <DraftField
        isLong
        field={`${field}.because`}
        label="Why the right answer is right (optional)"
        value={ask.because}
        onChange={(text) => onChange({ ...ask, because: text || undefined })}
      />
      <p className="flex flex-wrap gap-3 text-xs">
        <Button
          look="link"
          disabled={answers.length >= MAX_ANSWERS}
          onClick={() =>
            addField(`${field}.answers.${answers.length}.answer`, () =>
              onChange({ ...ask, answers: [...answers, EMPTY_ANSWER] }),
            )
          }
        >
          Add an answer
        </Button>
        {!showsWhys && (
          <Button look="link" onClick={() => setWantsWhys(true)}>
            Explain wrong answers
          </Button>
        )}
        <Button look="link" onClick={() => onChange(undefined, 'Removed the prediction.')}>
          Remove the prediction
        </Button>
      </p>
    </fieldset>
  );
}
