// Form controls in the page's style. `onChange` receives the new value.
import { type ChangeEvent, type ComponentProps, type ReactNode, useRef } from 'react';
import { Button } from './button';

const INPUT_CLASS =
  'w-full rounded-md border border-field-line bg-panel px-2.5 font-mono text-xs text-ink placeholder:text-ink-2 focus:border-accent aria-invalid:border-bad';

type ControlProps<Tag extends 'input' | 'select' | 'textarea', Value = string> = Omit<
  ComponentProps<Tag>,
  'onChange'
> & {
  readonly onChange?: (value: Value) => void;
};

export const Input = ({ onChange, className = 'h-8', ...rest }: ControlProps<'input'>) => (
  <input {...rest} onChange={({ target }) => onChange?.(target.value)} className={`${INPUT_CLASS} ${className}`} />
);

export const TextArea = ({ onChange, className = 'block py-1.5', ...rest }: ControlProps<'textarea'>) => (
  <textarea {...rest} onChange={({ target }) => onChange?.(target.value)} className={`${INPUT_CLASS} ${className}`} />
);

interface SelectProps extends ControlProps<'select'> {
  /** Rendered after any `children`. A plain string serves as both value and label. */
  readonly options: readonly (string | readonly [value: string | number, label: string])[];
}

/** An unstyled select, for toolbars. Forms use `Select`. */
export const PlainSelect = ({ options, children, onChange, ...rest }: SelectProps) => (
  <select {...rest} onChange={({ target }) => onChange?.(target.value)}>
    {children}
    {options.map((option) => {
      const [value, label] = typeof option === 'string' ? [option, option] : option;
      return (
        <option key={value} value={value}>
          {label}
        </option>
      );
    })}
  </select>
);

export const Select = ({ className = 'h-8', ...rest }: SelectProps) => (
  <PlainSelect {...rest} className={`${INPUT_CLASS} ${className}`} />
);

interface LabelledProps {
  readonly label: string;
  readonly small?: boolean;
  readonly className?: string;
  readonly children: ReactNode;
}

export const Labelled = ({ label, small = false, className = 'block', children }: LabelledProps) => (
  // biome-ignore lint/a11y/noLabelWithoutControl: the control is the child
  <label className={className}>
    <span className={`mb-1 block ${small ? 'text-xs text-ink-2' : ''}`}>{label}</span>
    {children}
  </label>
);

type CheckboxProps = ControlProps<'input', boolean>;

/** `children`, `title` and `className` apply to the label around the checkbox. */
export const Checkbox = ({ children, title, className = 'gap-2', onChange, ...rest }: CheckboxProps) => (
  <label className={`flex items-center ${className}`} title={title}>
    <input {...rest} type="checkbox" onChange={({ target }) => onChange?.(target.checked)} className="accent-accent" />
    {children}
  </label>
);

interface CheckboxGroupProps<Word extends string> {
  readonly title: string;
  readonly all: readonly Word[];
  readonly labels: Readonly<Record<Word, string>>;
  readonly chosen: readonly Word[];
  readonly onChange: (chosen: readonly Word[]) => void;
}

export function CheckboxGroup<Word extends string>({ title, all, labels, chosen, onChange }: CheckboxGroupProps<Word>) {
  const createToggleHandler = (word: Word) => (isOn: boolean) =>
    onChange(all.filter((each) => (each === word ? isOn : chosen.includes(each))));
  return (
    <fieldset className="mt-4 first:mt-0">
      <legend className="mb-1 font-medium">{title}</legend>
      {all.map((word) => (
        <Checkbox
          key={word}
          className="gap-2 py-0.5"
          checked={chosen.includes(word)}
          onChange={createToggleHandler(word)}
        >
          {labels[word]}
        </Checkbox>
      ))}
    </fieldset>
  );
}

interface FileInputProps extends Pick<ComponentProps<'input'>, 'ref' | 'accept' | 'multiple'> {
  readonly label: string;
  /** Chooses a folder, and passes all of its files. */
  readonly isFolder?: boolean | undefined;
  readonly onFiles: (files: readonly [File, ...File[]]) => void;
}

/** A hidden file input, which another control opens with `click()`. */
export function FileInput({ label, isFolder, onFiles, ...rest }: FileInputProps) {
  const onChange = ({ target }: ChangeEvent<HTMLInputElement>) => {
    const [first, ...others] = target.files ?? [];
    target.value = ''; // so that choosing the same file again fires another event
    if (first !== undefined) onFiles([first, ...others]);
  };
  return (
    <input
      {...rest}
      {...(isFolder && { webkitdirectory: '' })}
      type="file"
      aria-label={label}
      className="hidden"
      onChange={onChange}
    />
  );
}

type FileButtonProps = ComponentProps<typeof Button> & Omit<FileInputProps, 'ref'>;

/** A button that opens the file chooser. Its text defaults to `label`. */
export function FileButton({ label, accept, multiple, isFolder, onFiles, children, ...rest }: FileButtonProps) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <Button {...rest} onClick={() => input.current?.click()}>
        {children ?? `${label}…`}
      </Button>
      <FileInput ref={input} label={label} accept={accept} multiple={multiple} isFolder={isFolder} onFiles={onFiles} />
    </>
  );
}
