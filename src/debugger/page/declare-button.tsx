// Answers a question about a field by declaring its type in the data model.
import { tryParseJson } from '#base/text/json-text.ts';
import { Button } from '#laboratory/components/button.tsx';
import type { ModelSpec } from '../conflicts/model/model-spec';
import { editForm, modelText, useConflictForm } from './conflict-form';

const ANSWERS = {
  writer: 'Declare it a writer field',
  counter: 'Declare it a counter',
  register: 'Declare it a plain value',
};

interface DeclareButtonProps {
  readonly path: string;
  readonly type: keyof typeof ANSWERS;
  readonly disabled?: boolean;
}

export function DeclareButton({ path, type, disabled = false }: DeclareButtonProps) {
  const declare = () => {
    const model: ModelSpec = Object(tryParseJson(useConflictForm.getState().model));
    editForm({ model: modelText({ ...model, fields: { ...model.fields, [path]: type } }) });
  };
  return (
    <Button size="tiny" {...(type !== 'register' && { look: 'primary' })} disabled={disabled} onClick={declare}>
      {ANSWERS[type]}
    </Button>
  );
}
