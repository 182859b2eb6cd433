// Input for a custom merge function, shown only when `conflicts` is `merge`.
import { useId } from 'react';
import { Button } from '../../../components/button';
import { TextArea } from '../../../components/fields';
import { useMergeFunctionDraft } from '../../../state/merge-function-draft';
import { type FormValues, mergeCodeFormValues } from './cluster-form';

interface MergeFunctionFieldProps {
  readonly values: FormValues;
  readonly onChange: (changed: FormValues) => void;
}

export function MergeFunctionField({ values, onChange }: MergeFunctionFieldProps) {
  const id = useId();
  const { text: draft, options } = useMergeFunctionDraft();
  const text = String(values.mergeFunction ?? '');
  if (values.conflicts !== 'merge') return null;

  const applyDraft = () => onChange(mergeCodeFormValues({ mergeFunction: draft, ...options }));
  return (
    <div className="col-span-full">
      <label htmlFor={id} className="mb-1 block">
        Merge function
      </label>
      <TextArea
        id={id}
        rows={text === '' ? 1 : 6}
        value={text}
        placeholder="(base, siblings) => …"
        spellCheck={false}
        aria-describedby={`${id}description`}
        onChange={(mergeFunction) => onChange({ mergeFunction })}
        className="block resize-y py-1.5"
      />
      <p id={`${id}description`} className="mt-1 text-xs text-ink-2">
        Replaces the built-in three-way merge. Leave empty to use the built-in merge.{' '}
        {draft !== undefined && draft !== text && (
          <Button look="link" onClick={applyDraft}>
            Use the function you wrote
          </Button>
        )}
      </p>
      {text.trim() !== '' && (
        <label className="mt-2 block">
          Call
          <TextArea
            rows={1}
            value={String(values.mergeCall ?? '')}
            placeholder="Optional, such as merge(local, remote).value"
            spellCheck={false}
            onChange={(mergeCall) => onChange({ mergeCall })}
            className="mt-1 block resize-y py-1.5"
          />
        </label>
      )}
    </div>
  );
}
