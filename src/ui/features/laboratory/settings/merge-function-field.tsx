// Input for a custom merge function, shown only when `conflicts` is `merge`.
import { useId } from 'react';
import { Button } from '../../../components/button';
import { TextArea } from '../../../components/fields';
import { useMergeFunctionDraft } from '../../../state/merge-function-draft';
import type { FormValues } from './cluster-form';

interface MergeFunctionFieldProps {
  readonly values: FormValues;
  readonly onChange: (text: string) => void;
}

export function MergeFunctionField({ values, onChange }: MergeFunctionFieldProps) {
  const id = useId();
  const draft = useMergeFunctionDraft(({ text }) => text);
  const text = String(values.mergeFunction ?? '');
  if (values.conflicts !== 'merge') return null;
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
        onChange={onChange}
        className="block resize-y py-1.5"
      />
      <p id={`${id}description`} className="mt-1 text-xs text-ink-2">
        Replaces the built-in three-way merge. Leave empty to use the built-in merge.{' '}
        {draft !== undefined && draft !== text && (
          <Button look="link" onClick={() => onChange(draft)}>
            Use the function you wrote
          </Button>
        )}
      </p>
    </div>
  );
}
