// A text field of the lesson editor, and the mistakes that are shown beside fields and steps.

import { createContext, useContext, useId } from 'react';
import { flushSync } from 'react-dom';
import { Input, TextArea } from '#laboratory/components/fields.tsx';
import type { Mistake } from '../../lessons/rehearsal';

export const Mistakes = createContext<readonly Mistake[]>([]);

const EDITED_FIELD =
  /^(title|about|takeaway|try|steps\.\d+\.(say|more|ask\.(question|because|result|answers(\.\d+\.\w+)?)))$/;

/** A mistake in a field that the editor does not show appears at its step, or else under the lesson. */
const placeOf = ({ field }: Mistake): string =>
  EDITED_FIELD.test(field) ? field : (/^steps\.\d+/.exec(field)?.[0] ?? '');

export function useMistakeAt(place: string): Mistake | undefined {
  const mistake = useContext(Mistakes).find((each) => placeOf(each) === place);
  if (mistake === undefined || mistake.field === place || mistake.field === 'steps') return mistake;
  return { ...mistake, message: `In the file’s “${mistake.field.replace(/^steps\.\d+\./, '')}”: ${mistake.message}` };
}

export function MistakeAt({ place, id }: { readonly place: string; readonly id?: string }) {
  const mistake = useMistakeAt(place);
  if (mistake === undefined) return null;

  return (
    <p id={id} data-mistake className={`mt-0.5 text-xs wrap-anywhere ${mistake.isBlank ? 'text-ink-2' : 'text-bad'}`}>
      {mistake.message}
    </p>
  );
}

/** Makes an edit that adds `field`, and moves the cursor there. */
export function addField(field: string, edit: () => void): void {
  flushSync(edit);

  const control = document.querySelector<HTMLElement>(`[data-field="${field}"]`);
  control?.closest('li')?.scrollIntoView({ block: 'nearest' });
  control?.focus();
}

interface DraftFieldProps {
  /** See `Mistake.field`. */
  readonly field: string;
  readonly label: string;
  /** Shows the label only as a placeholder. */
  readonly isCompact?: boolean;
  readonly isLong?: boolean;
  readonly value: string | undefined;
  readonly onChange: (text: string) => void;
}

export function DraftField({ field, label, isCompact, isLong, value = '', onChange }: DraftFieldProps) {
  const id = useId();
  const mistake = useMistakeAt(field);
  const control = {
    id,
    value,
    onChange,
    placeholder: isCompact ? label : undefined,
    'data-field': field,
    'aria-invalid': mistake !== undefined && !mistake.isBlank,
    'aria-describedby': mistake && `${id}-mistake`,
  };

  return (
    <div className="relative min-w-0 flex-1">
      <label htmlFor={id} className={isCompact ? 'sr-only' : 'mb-0.5 block text-xs text-ink-2'}>
        {label}
      </label>
      {isLong ? (
        <TextArea {...control} rows={2} className="field-sizing-content block py-1.5 font-sans text-sm!" />
      ) : (
        <Input {...control} className="h-8 font-sans text-sm!" />
      )}
      <MistakeAt place={field} id={`${id}-mistake`} />
    </div>
  );
}
