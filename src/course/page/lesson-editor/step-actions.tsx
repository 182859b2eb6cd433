// Lists what a draft step does, and lets the teacher correct an action or split the step before it.

import { type FormEvent, useRef, useState } from 'react';
import { Button } from '#laboratory/components/button.tsx';
import { Input, Labelled } from '#laboratory/components/fields.tsx';
import { parseValueInput } from '#laboratory/format/values.ts';
import { type ActionFields, actionFields, withActionFields } from '../../lessons/editing/action-edits';
import { isPassive, splitStep, waitMsOf } from '../../lessons/editing/step-edits';
import { usesFormulas } from '../../lessons/editing/text-edits';
import type { StepFile } from '../../lessons/lesson-schema';
import { editButton, setStep } from './draft-store';

const FOLDED_COUNT = 6;
const UNFOLDED_COUNT = 200;

interface StepActionsProps {
  readonly steps: readonly StepFile[];
  readonly step: StepFile;
  readonly index: number;
}

export function StepActions({ steps, step, index }: StepActionsProps) {
  const [limit, setLimit] = useState(FOLDED_COUNT);
  const actions = [...(step.do ?? []).entries()].filter(([, action]) => !isPassive(action));
  const task = step.task ?? step.act;

  return (
    <div className="min-w-0 flex-1 pt-1.5 text-xs text-ink-2 max-sm:order-last max-sm:basis-full">
      {step.scene !== undefined && <p>Starts a new cluster.</p>}
      {task !== undefined && <p className="line-clamp-2">Task, kept as it is: {task.prompt}</p>}
      {step.problem !== undefined && <p>Problem, kept as it is: {step.problem.kind}</p>}
      {actions.length === 0 && (task ?? step.problem) === undefined && (
        <p>{waitMsOf(step) === 0 ? 'Text only' : 'Time passes'}</p>
      )}
      {actions.slice(0, limit).map(([at]) => (
        <ActionRow key={at} {...{ steps, step, index, at }} />
      ))}
      {actions.length > limit && (
        <Button look="link" onClick={() => setLimit(limit + UNFOLDED_COUNT)}>
          and {actions.length - limit} more
        </Button>
      )}
    </div>
  );
}

function ActionRow({ steps, step, index, at }: StepActionsProps & { readonly at: number }) {
  const action = step.do?.[at];
  const text = actionText(action, usesFormulas(step));
  const fields = actionFields(action);
  const split = splitStep(steps, index, at);
  /** The text of the action whose form is open, so that the form closes if a move puts another action here. */
  const [edited, setEdited] = useState<string>();
  const opener = useRef<HTMLButtonElement>(null);

  const closeForm = () => {
    setEdited(undefined);
    opener.current?.focus();
  };

  return (
    <>
      <p className="flex min-h-6 items-start gap-2">
        <span className="truncate font-mono text-ink">{text}</span>
        {fields !== undefined && (
          <Button
            ref={opener}
            look="link"
            className="shrink-0"
            aria-label={`Change ${text}`}
            aria-expanded={edited === text}
            onClick={() => setEdited(edited === text ? undefined : text)}
          >
            Change
          </Button>
        )}
        {split !== undefined && (
          <Button look="link" className="shrink-0" {...editButton(split, `Split step ${index + 1}.`)}>
            Split before this
          </Button>
        )}
      </p>
      {fields !== undefined && edited === text && (
        <ActionForm
          fields={fields}
          onApply={(changed) => setStep(index, withActionFields(step, at, changed), 'Changed the action.')}
          onClose={closeForm}
        />
      )}
    </>
  );
}

/** Summarises an action, e.g. `put cart pen · client phone`. Only formulas need a request's name. */
function actionText(action: unknown, showsName: boolean): string {
  const fields = Object(action);

  return Object.entries(fields.begin ?? fields)
    .filter(([name]) => showsName || name !== 'as')
    .map(([name, given]) => (given === true ? name : `${name} ${[given].flat().map(argumentText).join(' ')}`))
    .join(' · ');
}

const argumentText = (part: unknown): string => (typeof part === 'string' ? part : JSON.stringify(part));

interface ActionFormProps {
  readonly fields: ActionFields;
  readonly onApply: (fields: ActionFields) => void;
  readonly onClose: () => void;
}

/** Changes the key, the value or the node of one of a step's actions. */
function ActionForm({ fields, onApply, onClose }: ActionFormProps) {
  const isRequest = fields.key !== undefined;
  const isText = typeof fields.value === 'string';
  const [key, setKey] = useState(fields.key ?? '');
  const [node, setNode] = useState(fields.node ?? '');
  const [typed, setTyped] = useState(isText ? String(fields.value) : (JSON.stringify(fields.value) ?? ''));

  // A value keeps its type, so that a typing mistake cannot turn JSON into text.
  const parsed = fields.value === undefined ? undefined : parseValueInput(typed, isText ? 'string' : 'json');
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (parsed?.ok === false) return;

    const value = parsed && (parsed.value as ActionFields['value']);
    onApply({ node: node.trim(), ...(isRequest && { key }), ...(value !== undefined && { value }) });
    onClose();
  };

  return (
    <form aria-label="Action" onSubmit={submit} className="my-1 flex flex-wrap items-end gap-2">
      {isRequest && (
        <Labelled small label="Key" className="min-w-24 flex-1">
          <Input autoFocus required value={key} onChange={setKey} />
        </Labelled>
      )}
      {parsed !== undefined && (
        <Labelled small label={isText ? 'Value' : 'Value (JSON)'} className="min-w-32 flex-2">
          <Input aria-invalid={!parsed.ok} value={typed} onChange={setTyped} />
        </Labelled>
      )}
      <Labelled small label={isRequest ? 'Via node' : 'Node'} className="w-20">
        <Input autoFocus={!isRequest} required={!isRequest} placeholder="any" value={node} onChange={setNode} />
      </Labelled>
      <Button type="submit">Apply</Button>
      <Button onClick={onClose}>Cancel</Button>
      <p role="alert" className="basis-full text-bad empty:hidden">
        {parsed?.ok === false && parsed.problem}
      </p>
    </form>
  );
}
