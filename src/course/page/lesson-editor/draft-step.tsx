// Editor for one lesson step: its place, prediction, text, view and length.

import { ArrowDown, ArrowUp, type LucideIcon, Merge, Play, Trash2 } from 'lucide-react';
import { useState } from 'react';
import { STAGES } from '#base/view-names.ts';
import { Button } from '#laboratory/components/button.tsx';
import { Checkbox, PlainSelect } from '#laboratory/components/fields.tsx';
import { IconButton } from '#laboratory/components/icon-button.tsx';
import { ManualSection } from '#laboratory/components/manual-section.tsx';
import {
  deleteStep,
  endsEarly,
  hasTask,
  insertTextStep,
  joinWithPrevious,
  swapWithNext,
  waitMsOf,
  withWait,
} from '../../lessons/editing/step-edits';
import { EMPTY_QUESTION, usesFormulas, withRightAnswer, withStepTexts } from '../../lessons/editing/text-edits';
import type { LessonStage, StepFile } from '../../lessons/lesson-schema';
import type { NarratedStep } from '../../lessons/narrate-lesson';
import { LESSON_STAGE_NAMES } from '../state/lesson-scene';
import { addField, DraftField, MistakeAt, useMistakeAt } from './draft-field';
import { DraftQuestion } from './draft-question';
import { editButton, setStep } from './draft-store';
import { StepActions } from './step-actions';

const CLUSTER_STAGES: readonly LessonStage[] = [...STAGES, 'history', 'keys', 'shares'];
const REQUEST_STAGES: readonly LessonStage[] = ['waterfall', 'system'];
const MAX_WAIT_SECONDS = 3600;
const SMALL_CONTROL = 'h-6 rounded-md border border-field-line bg-panel px-1 text-ink';

interface StepProps {
  readonly step: StepFile;
  readonly index: number;
}

interface DraftStepProps extends StepProps {
  readonly steps: readonly StepFile[];
  /** The step as students get it, once the draft has been played. */
  readonly played: NarratedStep | undefined;
  /** Undefined while the lesson has mistakes. */
  readonly onPreview: ((step: number) => void) | undefined;
}

export function DraftStep({ steps, step, index, played, onPreview }: DraftStepProps) {
  const name = `step ${index + 1}`;
  const field = `steps.${index}`;
  const hasFormulas = usesFormulas(step);
  const hasMistake = useMistakeAt(field) !== undefined;
  const [hasEditedMore, setEditedMore] = useState(false);

  const setTexts = (texts: Parameters<typeof withStepTexts>[1], what?: string) =>
    setStep(index, withStepTexts(step, texts), what);
  const setMore = (text: string) => {
    setEditedMore(true); // keeps the field while it is empty
    setTexts({ more: text || undefined });
  };
  const setFormulas = (isOn: boolean) => {
    if (isOn) setStep(index, { ...step, literal: false });
    else setStep(index, withoutFormulas(step, played), `Turned off the formulas of ${name}.`);
  };

  return (
    <li aria-label={`Step ${index + 1}`} className="space-y-2 rounded-lg border border-line p-3 pt-2">
      <div className="flex items-start gap-x-1 max-sm:flex-wrap">
        <strong className="w-6 pt-1 font-semibold max-sm:flex-1">{index + 1}</strong>
        <StepActions steps={steps} step={step} index={index} />
        <IconButton
          icon={Play}
          small
          label={`Play from ${name}`}
          disabled={!onPreview}
          onClick={() => onPreview?.(index)}
        />
        {renderEdit(Merge, `Join ${name} with the previous step`, joinWithPrevious(steps, index), 'Joined two steps.')}
        {renderEdit(ArrowUp, `Move ${name} up`, swapWithNext(steps, index - 1), `Moved ${name} up.`)}
        {renderEdit(ArrowDown, `Move ${name} down`, swapWithNext(steps, index), `Moved ${name} down.`)}
        {renderEdit(Trash2, `Delete ${name}`, deleteStep(steps, index), `Deleted ${name}.`)}
      </div>
      {/* The line is reserved, so that the fields stay in place while the draft is played again. */}
      <p className="-mt-2 min-h-4 text-xs wrap-anywhere text-ink-2 max-sm:mt-0 sm:pl-7">
        {played?.responses.concat(played.hints).join(' ')}{' '}
        {endsEarly(step) && Boolean(played?.responses.length) && (
          <Button
            look="link"
            className="text-accent!"
            onClick={() => setStep(index, withWait(step, waitMsOf(step) ?? 0), 'The step now waits.')}
          >
            Wait for the response
          </Button>
        )}
      </p>
      <MistakeAt place={field} />
      {hasMistake && Boolean(step.confirm?.length) && (
        <Button size="small" onClick={() => setStep(index, { ...step, confirm: undefined }, 'Removed the claims.')}>
          Stop checking this step’s claims
        </Button>
      )}

      {step.ask !== undefined && (
        <DraftQuestion
          field={`${field}.ask`}
          ask={step.ask}
          confirmed={played?.ask?.right}
          offersConditions={hasFormulas}
          onChange={(ask, what) => setTexts({ ask }, what)}
        />
      )}
      <DraftField
        isLong
        isCompact={step.ask === undefined && !hasTask(step)}
        field={`${field}.say`}
        label={step.ask || hasTask(step) ? `Text of ${name}, shown afterwards` : `Text of ${name}`}
        value={step.say}
        onChange={(say) => setTexts({ say })}
      />
      {(step.more !== undefined || hasEditedMore) && (
        <DraftField
          isLong
          field={`${field}.more`}
          label="Detail, shown on request"
          value={step.more}
          onChange={setMore}
        />
      )}
      {hasFormulas && (
        <p className="text-xs wrap-anywhere text-ink-2">
          The run fills in formulas such as <code>{"{owners('cart')}"}</code>.{' '}
          {played && `Students read: “${played.say}”`}
        </p>
      )}

      <div className="flex flex-wrap items-center gap-x-4 gap-y-2 text-xs text-ink-2">
        <ViewSelect step={step} index={index} />
        <PartsHelp />
        <WaitField step={step} index={index} />
        <Checkbox
          className="mr-auto gap-1"
          title="Fill in values and the right answer from the run"
          checked={hasFormulas}
          onChange={setFormulas}
        >
          Formulas in text
        </Checkbox>
        {step.ask === undefined && !hasTask(step) && (
          <Button
            look="link"
            onClick={() => addField(`${field}.ask.question`, () => setTexts({ ask: EMPTY_QUESTION }))}
          >
            Add a prediction
          </Button>
        )}
        <Button look="link" {...textStepButton(steps, index + 1)}>
          Add a text step below
        </Button>
      </div>
    </li>
  );
}

const renderEdit = (icon: LucideIcon, label: string, edited: readonly StepFile[] | undefined, what: string) => (
  <IconButton icon={icon} small label={label} {...editButton(edited, what)} />
);

/** Returns the props of a button that inserts a text step at `index`. */
export function textStepButton(steps: readonly StepFile[], index: number) {
  const { disabled, onClick } = editButton(insertTextStep(steps, index), 'Added a step.');
  return { disabled, onClick: () => addField(`steps.${index}.say`, onClick) };
}

/** Replaces the formulas with their values. If the draft cannot be played, the texts stay as typed. */
function withoutFormulas(step: StepFile, played: NarratedStep | undefined): StepFile {
  if (played === undefined) return { ...step, literal: true };

  const plain = { ...step, literal: true, say: played.say, more: played.more };
  if (played.ask === undefined) return plain;

  const { question, because, go, whys, right } = played.ask;
  const answers = played.ask.answers.map((answer, i) => ({ answer, why: whys[i], if: 'false' }));
  return {
    ...plain,
    ask: withRightAnswer({ ...step.ask, question, answers, because: because || undefined, go }, right),
  };
}

function ViewSelect({ step, index }: StepProps) {
  const { stage = 'ring', request } = step.show ?? {};
  const stages = [...new Set([...CLUSTER_STAGES, ...(request === undefined ? [] : REQUEST_STAGES), stage])];

  const choose = (chosen: string) => {
    // The highlighted and hidden parts belong to the previous view.
    const show = { ...step.show, stage: stages.find((each) => each === chosen), highlight: undefined, hide: undefined };
    setStep(index, { ...step, show }, 'Changed the view.');
  };

  return (
    <label>
      View{' '}
      <PlainSelect
        aria-label={`View of step ${index + 1}`}
        value={stage}
        options={stages.map((each) => [each, LESSON_STAGE_NAMES[each]])}
        onChange={choose}
        className={`${SMALL_CONTROL} w-32`}
      />
    </label>
  );
}

function PartsHelp() {
  const [isOpen, setOpen] = useState(false);

  return (
    <>
      <Button look="link" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
        Hide parts…
      </Button>
      {isOpen && (
        <section aria-label="Hiding parts of a view" className="order-last basis-full space-y-2 text-ink">
          <p>
            To hide a part of the view, download the lesson, add the part’s name to the step’s <code>show.hide</code>,
            and open the file again.
          </p>
          <ManualSection page="lessons" anchor="parts-of-a-diagram" />
        </section>
      )}
    </>
  );
}

function WaitField({ step, index }: StepProps) {
  const [typed, setTyped] = useState<string>();
  const waitMs = waitMsOf(step);
  if (waitMs === undefined) return null;

  const change = (text: string) => {
    setTyped(text);
    setStep(index, withWait(step, Math.min(Math.max(0, Number(text)), MAX_WAIT_SECONDS) * 1000));
  };

  return (
    <label title="Time on the cluster’s clock after the step’s actions. Students see it in slow motion.">
      Cluster runs{' '}
      <input
        type="number"
        min={0}
        max={MAX_WAIT_SECONDS}
        step="any"
        value={typed ?? Number((waitMs / 1000).toFixed(2))}
        onChange={({ target }) => change(target.value)}
        onBlur={() => setTyped(undefined)}
        className={`${SMALL_CONTROL} w-16`}
      />{' '}
      s
    </label>
  );
}
