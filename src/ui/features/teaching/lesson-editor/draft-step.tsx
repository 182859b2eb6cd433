// Editor for one lesson step: its actions, narration and optional question.
import { ArrowDown, ArrowUp, Merge } from 'lucide-react';
import { LESSON_STAGES } from '../../../../course/lessons/lesson-schema';
import { Button } from '../../../components/button';
import { Input, PlainSelect, TextArea } from '../../../components/fields';
import { IconButton } from '../../../components/icon-button';
import { LESSON_STAGE_NAMES } from '../../../state/lesson-scene';
import {
  actionText,
  changeDraft,
  defaultQuestion,
  mergeIntoPreviousStep,
  type QuestionDefinition,
  type StepDefinition,
  swapWithNextStep,
  updateStep,
} from './draft';

interface DraftStepProps {
  readonly step: StepDefinition;
  readonly place: number;
  readonly isLast: boolean;
}

export function DraftStep({ step, place, isLast }: DraftStepProps) {
  const { do: all = [], say, ask, show } = step;
  const actions = all.map(actionText).filter((text) => !/^at [\d.]+$/.test(text)); // hide timing-only actions
  const question = defaultQuestion(step);
  const changeStep = (changes: Partial<StepDefinition>) => changeDraft((draft) => updateStep(draft, place, changes));
  const { ask: _, ...withoutQuestion } = step;
  const removeQuestion = () => changeDraft((draft) => ({ ...draft, steps: draft.steps.with(place, withoutQuestion) }));
  return (
    <li className="rounded-lg border border-line p-3">
      <div className="flex items-start gap-1">
        <strong className="w-6 pt-1 font-semibold text-ink-2">{place + 1}</strong>
        <p className="line-clamp-3 min-w-0 flex-1 pt-1 font-mono text-xs break-words text-ink-2">
          {actions.length === 0 ? 'nothing happens' : actions.join(', ')}
        </p>
        <IconButton
          icon={Merge}
          small
          label={`Join step ${place + 1} with the previous step`}
          disabled={place === 0}
          onClick={() => changeDraft((draft) => mergeIntoPreviousStep(draft, place))}
        />
        <IconButton
          icon={ArrowUp}
          small
          label={`Move step ${place + 1} up`}
          disabled={place === 0}
          onClick={() => changeDraft((draft) => swapWithNextStep(draft, place - 1))}
        />
        <IconButton
          icon={ArrowDown}
          small
          label={`Move step ${place + 1} down`}
          disabled={isLast}
          onClick={() => changeDraft((draft) => swapWithNextStep(draft, place))}
        />
      </div>
      {ask !== undefined && (
        <DraftQuestion ask={ask} onChange={(next) => changeStep({ ask: next })} onRemove={removeQuestion} />
      )}
      <TextArea
        aria-label={`Text of step ${place + 1}`}
        value={say}
        rows={2}
        onChange={(typed) => changeStep({ say: typed })}
        className="mt-2 py-1.5 font-sans"
      />
      <label className="mr-3 text-xs text-ink-2">
        View{' '}
        <PlainSelect
          aria-label={`View of step ${place + 1}`}
          value={show?.stage ?? 'ring'}
          options={LESSON_STAGES.filter(
            (stage) => stage !== 'day' && (!/waterfall|system/.test(stage) || show?.request !== undefined),
          ).map((stage) => [stage, LESSON_STAGE_NAMES[stage]])}
          onChange={(chosen) => changeStep({ show: { ...show, stage: LESSON_STAGES.find((each) => each === chosen) } })}
          className="h-6 rounded-md border border-field-line bg-panel px-1 text-ink"
        />
      </label>
      {ask === undefined && question !== undefined && (
        <Button look="link" className="text-xs" onClick={() => changeStep({ ask: question })}>
          Add question
        </Button>
      )}
    </li>
  );
}

interface DraftQuestionProps {
  readonly ask: QuestionDefinition;
  readonly onChange: (ask: QuestionDefinition) => void;
  readonly onRemove: () => void;
}

const MAX_ANSWERS = 5;

/** Editor for a lesson question. Each answer has a formula; the answer whose formula holds for the trace is correct. */
function DraftQuestion({ ask, onChange, onRemove }: DraftQuestionProps) {
  const { question, answers, because } = ask;
  const changeAnswer = (index: number, changes: Partial<(typeof answers)[number]>) =>
    onChange({ ...ask, answers: answers.map((each, i) => (i === index ? { ...each, ...changes } : each)) });
  return (
    <fieldset className="mt-2 space-y-1.5 border-l-2 border-accent pl-3">
      <legend className="sr-only">Question</legend>
      <Input
        aria-label="Question"
        value={question}
        onChange={(typed) => onChange({ ...ask, question: typed })}
        className="h-8 font-sans"
      />
      {answers.map((answer, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: answers are identified by index, and their inputs are stateless
        <div key={i} className="flex items-center gap-2">
          <Input
            aria-label={`Answer ${i + 1}`}
            value={answer.answer}
            onChange={(typed) => changeAnswer(i, { answer: typed })}
            className="h-7 font-sans"
          />
          <span className="shrink-0 text-ink-2">is correct if</span>
          <Input
            aria-label={`Condition under which answer ${i + 1} is correct`}
            value={answer.if}
            spellCheck={false}
            onChange={(typed) => changeAnswer(i, { if: typed })}
            className="h-7"
          />
        </div>
      ))}
      <Input
        aria-label="Why"
        value={because}
        onChange={(typed) => onChange({ ...ask, because: typed })}
        className="h-8 font-sans"
      />
      <p className="flex gap-3 text-xs">
        {answers.length < MAX_ANSWERS && (
          <Button
            look="link"
            onClick={() => onChange({ ...ask, answers: [...answers, { answer: 'something else', if: '1 = 0' }] })}
          >
            Add answer
          </Button>
        )}
        {answers.length > 2 && (
          <Button look="link" onClick={() => onChange({ ...ask, answers: answers.slice(0, -1) })}>
            Remove answer
          </Button>
        )}
        <Button look="link" onClick={onRemove}>
          Remove question
        </Button>
      </p>
    </fieldset>
  );
}
