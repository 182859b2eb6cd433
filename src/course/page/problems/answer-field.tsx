// The input for one part of a problem: radio buttons, or a text field with a button for each name.
import { useId } from 'react';
import { Button } from '#laboratory/components/button.tsx';
import { Input } from '#laboratory/components/fields.tsx';
import { MAX_ANSWER_CHARACTERS } from '../../assignments/assigned-problem';
import { type AnswerFormat, isPhrase } from '../../problems/answers';
import type { Part } from '../../problems/problem';
import { tappableNames, textAfterTap } from '../../problems/taps';

/** More buttons than this get a row of their own. */
const MAX_INLINE_NAMES = 4;
/** On a phone, more buttons than this are laid out in rows of four. */
const MAX_PHONE_ROW = 7;

interface AnswerFieldProps {
  readonly part: Part;
  readonly text: string;
  /** Why the text cannot be read. */
  readonly error: string | undefined;
  /** False if the figure has the buttons. */
  readonly hasButtons: boolean;
  readonly onChange: (text: string) => void;
  readonly onFocus: () => void;
}

function placeholderOf(format: AnswerFormat): string {
  if (format.type === 'clock') return format.names.map((name) => `${name}:?`).join(' ');
  if (format.type === 'pairs')
    return format.targets.includes(format.names[0] ?? '') ? 'node to node, …' : 'key to node, …';
  if (format.type === 'range') return '? to ?';
  return format.type === 'number' ? '' : 'Tap or type';
}

export function AnswerField({ part: { label, format }, text, error, hasButtons, onChange, onFocus }: AnswerFieldProps) {
  const id = useId();
  const errorText = error !== undefined && (
    <p id={`${id}-error`} role="alert" className="mt-1 text-warn">
      {error} This does not count as a try.
    </p>
  );

  if (format.type === 'choice')
    return (
      <fieldset data-answer>
        <legend className="mb-1 font-medium">{label}</legend>
        {/* In Orca's browse mode, Down reaches only one answer of each line. */}
        <div className="flex flex-wrap items-start gap-1.5 in-data-task:flex-col">
          {format.names.map((name) => (
            <label
              key={name}
              className="flex h-9 items-center gap-1.5 pointer-coarse:h-11 rounded-md border border-line px-2.5 has-checked:border-accent has-checked:bg-accent-soft"
            >
              <input
                type="radio"
                name={id}
                checked={text === name}
                onChange={() => onChange(name)}
                className="accent-accent"
              />
              <span translate={isPhrase(format, name) ? undefined : 'no'}>{name}</span>
            </label>
          ))}
        </div>
        {errorText}
      </fieldset>
    );

  const names = tappableNames(format);
  const isWide = names.length + (format.type === 'clock' ? 1 : 2) > MAX_INLINE_NAMES;
  const button = (name: string, changed: string) => (
    <Button key={name} size="narrow" tabIndex={-1} className="min-h-9 min-w-9" onClick={() => onChange(changed)}>
      {name}
    </Button>
  );

  return (
    <div data-answer>
      <label htmlFor={id} className="mb-1 block font-medium">
        {label}
      </label>
      <div className="flex flex-wrap gap-1.5">
        <Input
          id={id}
          value={text}
          placeholder={placeholderOf(format)}
          inputMode={format.type === 'number' ? 'numeric' : 'text'}
          autoComplete="off"
          spellCheck={false}
          maxLength={MAX_ANSWER_CHARACTERS}
          aria-invalid={error !== undefined}
          aria-describedby={error && `${id}-error`}
          onChange={onChange}
          onFocus={onFocus}
          className={`h-9 text-sm! ${format.type === 'number' ? 'max-w-24' : 'min-w-28 flex-1'}`}
        />
        {hasButtons && names.length > 0 && (
          <>
            <div
              translate="no"
              className={`flex flex-wrap gap-1 ${names.length > MAX_INLINE_NAMES ? 'order-last basis-full' : isWide ? 'max-sm:order-last max-sm:basis-full' : ''} ${names.length > MAX_PHONE_ROW ? 'max-sm:*:basis-[23%]' : ''}`}
            >
              {names.map((name) => button(name, textAfterTap(format, text, name)))}
            </div>
            {format.type !== 'clock' && button('none', 'none')}
            {button('Clear', '')}
          </>
        )}
      </div>
      {errorText}
    </div>
  );
}
