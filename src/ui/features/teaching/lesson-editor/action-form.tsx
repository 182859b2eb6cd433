// Corrects the key, the value or the node of one of a step's actions.

import { type FormEvent, useState } from 'react';
import type { ActionFields } from '../../../../course/lessons/editing/action-edits';
import { Button } from '../../../components/button';
import { Input, Labelled } from '../../../components/fields';
import { parseValueInput } from '../../../format/values';

interface ActionFormProps {
  readonly fields: ActionFields;
  readonly onApply: (fields: ActionFields) => void;
  readonly onClose: () => void;
}

export function ActionForm({ fields, onApply, onClose }: ActionFormProps) {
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
