// The controls of a lesson's task, directly after its goal. Nodes and links can also be tapped on the diagram.

import { range } from 'd3';
import { Loader, Minus, Plus } from 'lucide-react';
import { type ReactNode, useId, useState } from 'react';
import { nodeId } from '#base/ids.ts';
import { announce } from '#laboratory/announcer/announcer.ts';
import { Button } from '#laboratory/components/button.tsx';
import { Checkbox, Input, Select } from '#laboratory/components/fields.tsx';
import { useLab, useView } from '#laboratory/context/lab-context.tsx';
import type { NarratedControl, NarratedTask } from '../../lessons/narrate-task';
import { type ControlValue, controlValue, type Move } from '../../lessons/task-schema';
import type { ActiveLesson } from '../session/active-lesson';
import { currentAttempt, makeMove } from '../session/lesson-attempt';
import { confirmAction, isLocked, useDraft, useStageState, useVerdict } from './stage-state';
import { isTapControl, targetsOf } from './tap-targets';

const BUTTON = 'h-auto! min-h-9 max-w-full py-1 whitespace-normal! max-sm:min-h-11 max-sm:min-w-11 max-sm:px-2!';
/** A focused button fades less, so that its outline keeps a contrast of 3:1. */
const FADED = 'aria-disabled:opacity-45 aria-disabled:focus-visible:opacity-75';
const ROW = 'flex flex-wrap min-w-0 items-center gap-1.5';

export function TaskControls({ lesson, task }: { readonly lesson: ActiveLesson; readonly task: NarratedTask }) {
  const { moves } = currentAttempt(lesson);
  const hasActions = task.controls.some(({ isAction }) => isAction);
  // With `go`, settings run only once the learner commits to them. Any move, such as “Show me”, replaces the draft.
  const draft = useDraft(task) ?? {};

  const edit = (move: Move) => useStageState.setState({ edits: { of: task, draft: { ...draft, ...move } } });
  const onMove = task.go === undefined ? makeMove : edit;
  const runLabel = task.go ?? 'Run';
  const commit = () => {
    confirmAction(runLabel);
    makeMove(
      task.go === undefined
        ? {}
        : Object.fromEntries(task.controls.map((each) => [each.name, controlValue(each, [...moves, draft])])),
    );
  };

  const needsRunButton =
    task.go !== undefined || (task.controls.every(({ type }) => ['stepper', 'slider'].includes(type)) && !hasActions);
  // Controls that can do no more make room for the explanation, unless they show the learner's answer.
  const isSpent =
    useVerdict(lesson, task)?.isMet &&
    task.note === undefined &&
    task.controls.every((control) => isLocked(control, task));
  const showsAnswer = task.controls.some((control) => !isTapControl(control) && control.type !== 'button');
  // Orca does not name the next focus if the previous one has left the page.
  const spentClass = showsAnswer ? 'small:not-focus-within:sr-only' : 'not-focus-within:sr-only';

  return (
    <fieldset
      aria-label="Controls"
      aria-busy={lesson.isLoading}
      className={`${ROW} ${isSpent ? spentClass : ''} relative gap-x-3 text-[0.9375rem] small:gap-x-2 small:text-[0.8125rem]`}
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
          {runLabel}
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

/** Makes the move of a button with this label. */
function press({ control, disabled, onMove }: ControlProps, value: ControlValue, label: string): void {
  if (disabled) return;

  if (onMove === makeMove) confirmAction(label); // otherwise the move only changes the draft
  onMove({ [control.name]: value });
}

function Control(props: ControlProps) {
  const { label, type, options } = props.control;

  switch (type) {
    case 'button':
      // `aria-disabled` keeps the keyboard focus on the button while its solution plays.
      return (
        <Button
          look="primary"
          className={`${BUTTON} ${FADED}`}
          aria-disabled={props.disabled}
          onClick={() => press(props, true, label)}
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
              onClick={() => press(props, option.value, option.label)}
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
      return <TargetButtons {...props} onMove={makeMove} />;
  }
}

function TargetButtons(props: ControlProps) {
  const { control, disabled } = props;
  const { view } = useView();
  const instructionId = useId();

  return (
    <fieldset aria-label={control.type === 'cut' ? 'Links' : 'Nodes'} aria-describedby={instructionId} className={ROW}>
      <span id={instructionId} className="basis-full text-[0.9em] text-ink-2">
        {control.label}
      </span>
      {targetsOf(control, view).map(({ value, label, isCut }) => {
        const isBroken = isCut || (control.type === 'crash' && view.nodes.get(nodeId(String(value)))?.state !== 'live');
        return (
          <Button
            key={String(value)}
            size="narrow"
            aria-label={label}
            aria-disabled={disabled}
            className={`${FADED} small:px-1.5! ${isBroken ? 'border-dashed border-bad! text-bad!' : 'border-accent!'}`}
            onClick={() => press(props, value, label)}
          >
            <span translate="no">{[value].flat().join('–')}</span>
          </Button>
        );
      })}
    </fieldset>
  );
}

const positionOf = ({ control, value }: ControlProps): number =>
  control.options.findIndex((option) => option.value === value);

function moveTo({ control, disabled, onMove }: ControlProps, position: number): void {
  const option = control.options[position];
  if (option !== undefined && !disabled) onMove({ [control.name]: option.value });
}

const MAX_LISTED_POSITIONS = 256;

/** The token is dragged on the ring. This list moves it without dragging (WCAG 2.5.7). */
function TokenPosition(props: ControlProps) {
  const { control, value, onMove } = props;
  const { name, label, options } = control;
  const { nodes, tokenRange: [low, high] = [0, 0] } = useLab().config;
  const taken = nodes.flatMap(({ id, tokens = [] }) => (id === options[0]?.value ? [] : tokens));
  const gap = Math.ceil((high - low + 1) / MAX_LISTED_POSITIONS);
  const positions = new Set([...range(low, high + 1, gap), Number(value)].sort((a, b) => a - b));
  const free = [...positions].filter((position) => !taken.includes(position));
  const stepped = {
    ...control,
    label: 'Position',
    options: free.map((each) => ({ value: each, label: String(each) })),
  };

  return (
    <div className={ROW}>
      <span className="text-[0.9em] text-ink-2">{label}</span>
      <Stepper {...props} control={stepped} value={Number(value)}>
        <Select
          aria-label="Position of the token"
          className="h-9 w-auto!"
          value={String(value)}
          options={free.map(String)}
          onChange={(position) => onMove({ [name]: Number(position) })}
        />
      </Stepper>
    </div>
  );
}

/** `children` replace the value. A screen reader in browse mode keeps the arrow keys, so a slider needs the buttons too. */
function Stepper({ children, ...props }: ControlProps & { readonly children?: ReactNode }) {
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
      aria-description={`Now ${options[position]?.label}`}
      aria-disabled={options[to] === undefined}
      className={`size-9 text-accent! -outline-offset-2 max-sm:size-11 ${FADED}`}
      onClick={() => stepTo(to)}
    >
      <Icon aria-hidden size="1rem" />
    </Button>
  );
  return (
    <fieldset aria-label={label} className={ROW}>
      <span className="font-semibold">{label}</span>
      <span className="flex items-center rounded-md border border-field-line">
        {stepButton('Decrease', Minus, position - 1)}
        {children ?? <span className="min-w-5 text-center font-semibold tabular-nums">{options[position]?.label}</span>}
        {stepButton('Increase', Plus, position + 1)}
      </span>
    </fieldset>
  );
}

function Slider(props: ControlProps) {
  const { label, options } = props.control;
  const position = positionOf(props);
  return (
    <Stepper {...props}>
      <input
        aria-label={label}
        type="range"
        min={0}
        max={options.length - 1}
        value={position}
        aria-valuetext={options[position]?.label}
        className="h-9 w-28 accent-accent max-sm:h-11 small:w-16"
        onChange={(event) => moveTo(props, event.target.valueAsNumber)}
      />
      <span aria-hidden className="min-w-8 text-center font-semibold tabular-nums">
        {options[position]?.label}
      </span>
    </Stepper>
  );
}

/** A control whose value takes several keystrokes or taps, and so is sent with a button. */
function SubmittedControl(props: ControlProps) {
  const { control, value, disabled } = props;
  const { type, label, options, go = 'Run' } = control;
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
        press(props, draft, go);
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
        {go}
      </Button>
    </form>
  );
}
