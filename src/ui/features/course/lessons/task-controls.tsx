// The controls of a lesson's task, below its diagram. Nodes and links are tapped on the diagram itself.

import { range } from 'd3';
import { Loader, Minus, Plus } from 'lucide-react';
import { useState } from 'react';
import type { NarratedControl, NarratedTask } from '../../../../course/lessons/narrate-task';
import { type ControlValue, controlValue, type Move } from '../../../../course/lessons/task-schema';
import { announce } from '../../../announcer/announcer';
import { Button } from '../../../components/button';
import { Checkbox, Input, Select } from '../../../components/fields';
import { useLab } from '../../../context/lab-context';
import type { ActiveLesson } from '../../../session/active-lesson';
import { currentAttempt, makeMove, startOver } from '../../../session/lesson-attempt';
import { useDraft, useStageState } from './stage-state';

const BUTTON = 'h-auto! min-h-9 max-w-full py-1 whitespace-normal! max-sm:min-h-11 max-sm:min-w-11 max-sm:px-2!';
/** A focused button fades less, so that its outline keeps a contrast of 3:1. */
const FADED = 'aria-disabled:opacity-45 aria-disabled:focus-visible:opacity-75';
const ROW = 'flex flex-wrap items-center justify-center gap-2';

export const isTapControl = ({ type }: NarratedControl): boolean => ['crash', 'cut', 'node'].includes(type);

/** Whether the run has met the goal, so that continuing it could only undo that. Settings can still change. */
export const isLocked = ({ isAction, type }: NarratedControl, { verdict }: NarratedTask): boolean =>
  (isAction || type === 'node') && verdict?.isMet === true;

export function TaskControls({ lesson, task }: { readonly lesson: ActiveLesson; readonly task: NarratedTask }) {
  const { moves } = currentAttempt(lesson);
  const hasActions = task.controls.some(({ isAction }) => isAction);
  // With `go`, settings run only once the learner commits to them. Any move, such as “Show me”, replaces the draft.
  const draft = useDraft(task) ?? {};

  const edit = (move: Move) => useStageState.setState({ edits: { of: task, draft: { ...draft, ...move } } });
  const onMove = task.go === undefined ? makeMove : edit;
  const commit = () =>
    makeMove(
      task.go === undefined
        ? {}
        : Object.fromEntries(task.controls.map((each) => [each.name, controlValue(each, [...moves, draft])])),
    );

  const needsRunButton =
    task.go !== undefined || (task.controls.every(({ type }) => ['stepper', 'slider'].includes(type)) && !hasActions);
  const isSpent = !hasActions && task.controls.every((control) => isLocked(control, task));

  return (
    <fieldset
      aria-label="Controls"
      aria-busy={lesson.isLoading}
      className={`${ROW} ${isSpent ? 'invisible' : ''} relative mx-auto mb-3 max-w-[calc(100%-1rem)] min-w-0 shrink-0 gap-x-5 rounded-xl border ${moves.length === 0 ? 'border-accent ring-3 ring-accent/20' : 'border-line'} bg-panel px-4 py-2.5 text-[0.9375rem] shadow-sm low:gap-x-3 low:px-2 low:py-1.5 low:text-[0.8125rem] max-sm:mb-2 max-sm:gap-x-2 max-sm:px-2 max-sm:py-1.5 max-sm:text-[0.8125rem]`}
    >
      {task.controls.map((control) => (
        <Control
          key={control.name}
          control={control}
          value={
            control.type === 'choice' && moves.length === 0 && task.controls.length === 1 && !needsRunButton
              ? ''
              : controlValue(control, [...moves, draft])
          }
          disabled={isLocked(control, task)}
          onMove={onMove}
        />
      ))}
      {lesson.isLoading && (
        <Loader
          aria-label="Running"
          size="1.25rem"
          className="absolute -top-2.5 -right-2.5 rounded-full bg-panel text-accent motion-safe:animate-spin"
        />
      )}
      {task.note !== undefined && <strong className="font-semibold tabular-nums">{task.note}</strong>}
      {needsRunButton && (
        <Button
          look={moves.length === 0 || task.go !== undefined ? 'primary' : 'plain'}
          className={BUTTON}
          onClick={commit}
        >
          {task.go ?? 'Run'}
        </Button>
      )}
      {hasActions && (
        <Button look="link" className="min-h-8 text-[0.9em]" disabled={moves.length === 0} onClick={startOver}>
          Start over
        </Button>
      )}
    </fieldset>
  );
}

interface ControlProps {
  readonly control: NarratedControl;
  readonly value: ControlValue;
  readonly disabled: boolean;
  readonly onMove: (move: Move) => void;
}

function Control(props: ControlProps) {
  const { name, label, type, options } = props.control;

  switch (type) {
    case 'button':
      // `aria-disabled` keeps the keyboard focus on the button after it has solved the task.
      return (
        <Button
          look="primary"
          className={`${BUTTON} ${FADED}`}
          aria-disabled={props.disabled}
          onClick={() => !props.disabled && props.onMove({ [name]: true })}
        >
          {label}
        </Button>
      );
    case 'choice':
      return (
        <fieldset aria-label={label} className={ROW}>
          <span className="font-medium">{label}</span>
          {options.map((option) => (
            <Button
              key={option.label}
              className={`${BUTTON} border-field-line! aria-pressed:border-accent! aria-pressed:ring-1 aria-pressed:ring-accent`}
              aria-pressed={option.value === props.value}
              onClick={() => !props.disabled && props.onMove({ [name]: option.value })}
            >
              {option.label}
            </Button>
          ))}
        </fieldset>
      );
    case 'select':
      return (
        <label className="flex items-center gap-1.5 font-semibold">
          {label}
          <Select
            aria-label={label}
            options={options.map((option, i) => [i, option.label] as const)}
            value={positionOf(props)}
            className="h-9 w-auto! font-sans! font-normal max-sm:px-1!"
            onChange={(position) => moveTo(props, Number(position))}
          />
        </label>
      );
    case 'stepper':
      return <Stepper {...props} />;
    case 'slider':
      return <Slider {...props} />;
    case 'text':
    case 'checkboxes':
      return <SubmittedControl {...props} />;
    case 'token':
      return <TokenPosition {...props} />;
    case 'crash':
    case 'cut':
    case 'node':
      return <span className={props.disabled && type !== 'node' ? 'hidden' : 'text-ink-2'}>{label}</span>;
  }
}

const positionOf = ({ control, value }: ControlProps): number =>
  control.options.findIndex((option) => option.value === value);

function moveTo({ control, disabled, onMove }: ControlProps, position: number): void {
  const option = control.options[position];
  if (option !== undefined && !disabled) onMove({ [control.name]: option.value });
}

const MAX_LISTED_POSITIONS = 256;

/** The token is dragged on the ring. This list moves it without dragging (WCAG 2.5.7). */
function TokenPosition({ control: { name, label, options }, value, onMove }: ControlProps) {
  const { nodes, tokenRange: [low, high] = [0, 0] } = useLab().config;
  const taken = nodes.flatMap(({ id, tokens = [] }) => (id === options[0]?.value ? [] : tokens));
  const gap = Math.ceil((high - low + 1) / MAX_LISTED_POSITIONS);
  const positions = new Set([...range(low, high + 1, gap), Number(value)].sort((a, b) => a - b));

  return (
    <div className={ROW}>
      <span className="text-ink-2">{label}</span>
      <Select
        aria-label="Position of the token"
        className="h-9 w-auto!"
        value={String(value)}
        options={[...positions].filter((position) => !taken.includes(position)).map(String)}
        onChange={(position) => onMove({ [name]: Number(position) })}
      />
    </div>
  );
}

function Stepper(props: ControlProps) {
  const { label, options } = props.control;
  const position = positionOf(props);
  const stepTo = (to: number): void => {
    moveTo(props, to);
    if (options[to] !== undefined && !props.disabled) announce(`${label}: ${options[to].label}.`, 'verdict');
  };
  const stepButton = (verb: string, Icon: typeof Plus, to: number) => (
    <Button
      look="quiet"
      size="square"
      aria-label={`${verb} ${label}`}
      aria-disabled={options[to] === undefined}
      className={`size-9 text-accent! -outline-offset-2 max-sm:size-11 ${FADED}`}
      onClick={() => stepTo(to)}
    >
      <Icon aria-hidden size="1rem" />
    </Button>
  );
  return (
    <fieldset aria-label={label} className="flex items-center gap-2">
      <span className="font-semibold">{label}</span>
      <span className="flex items-center rounded-md border border-field-line">
        {stepButton('Decrease', Minus, position - 1)}
        <span className="min-w-5 text-center font-semibold tabular-nums">{options[position]?.label}</span>
        {stepButton('Increase', Plus, position + 1)}
      </span>
    </fieldset>
  );
}

function Slider(props: ControlProps) {
  const { label, options } = props.control;
  const position = positionOf(props);
  return (
    <label className="flex items-center gap-2 font-semibold">
      {label}
      <input
        type="range"
        min={0}
        max={options.length - 1}
        value={position}
        aria-valuetext={options[position]?.label}
        className="h-9 w-40 accent-accent max-sm:h-11 max-sm:w-32"
        onChange={(event) => moveTo(props, event.target.valueAsNumber)}
      />
      <span aria-hidden className="min-w-8 tabular-nums">
        {options[position]?.label}
      </span>
    </label>
  );
}

/** A control whose value takes several keystrokes or taps, and so is sent with a button. */
function SubmittedControl({ control: { type, name, label, options, go }, value, disabled, onMove }: ControlProps) {
  const [edit, setEdit] = useState<{ readonly of: string; readonly draft: ControlValue }>();
  // A draft belongs to the value that it started from, so “Show me” and “Start over” replace it.
  const draft = edit?.of === JSON.stringify(value) ? edit.draft : value;
  const setDraft = (next: ControlValue) => setEdit({ of: JSON.stringify(value), draft: next });
  const chosen = [draft].flat();
  const toggle = (item: (typeof chosen)[number]) =>
    setDraft(options.map((option) => option.value).filter((each) => chosen.includes(each) !== (each === item)));

  return (
    <form
      aria-label={label}
      className={ROW}
      onSubmit={(event) => {
        event.preventDefault();
        setEdit(undefined);
        if (!disabled) onMove({ [name]: draft });
      }}
    >
      <span className="font-medium">{label}</span>
      {type === 'text' ? (
        <Input
          required
          aria-label={label}
          maxLength={24}
          value={String(draft)}
          onChange={setDraft}
          className="h-9 w-28! max-sm:h-11"
        />
      ) : (
        options.map((option) => (
          <Checkbox
            key={option.label}
            className="min-h-9 gap-1.5 rounded-md border border-field-line px-2.5 max-sm:min-h-11"
            checked={chosen.includes(option.value)}
            onChange={() => toggle(option.value)}
          >
            <span translate={option.label.startsWith(String(option.value)) ? 'no' : undefined}>{option.label}</span>
          </Checkbox>
        ))
      )}
      <Button type="submit" look="primary" aria-disabled={disabled} className={`${BUTTON} ${FADED}`}>
        {go ?? 'Run'}
      </Button>
    </form>
  );
}
