// A segmented control for choosing one of a few options.
import { ToggleGroup } from 'radix-ui';

interface SegmentedControlProps<Value extends string> {
  readonly label: string;
  readonly value: Value;
  readonly options: readonly { readonly value: Value; readonly label: string; readonly title?: string }[];
  readonly onChange: (value: Value) => void;
  readonly small?: boolean;
}

export function SegmentedControl<Value extends string>({
  label,
  value,
  options,
  onChange,
  small = false,
}: SegmentedControlProps<Value>) {
  const selectOption = (chosen: string) => {
    const option = options.find((each) => each.value === chosen);
    if (option !== undefined && option.value !== value) onChange(option.value);
  };
  return (
    <ToggleGroup.Root
      type="single"
      aria-label={label}
      value={value}
      onValueChange={selectOption}
      className="inline-flex shrink-0 overflow-hidden rounded-md border border-line"
    >
      {options.map((option) => (
        <ToggleGroup.Item
          key={option.value}
          value={option.value}
          title={option.title}
          className={`${small ? 'h-6 px-1.5 text-xs' : `h-7.5 ${options.length > 5 ? 'px-1.5 sm:px-3' : 'px-3'}`} text-ink-2 -outline-offset-2 hover:text-ink data-[state=on]:bg-raised data-[state=on]:font-medium data-[state=on]:text-ink`}
        >
          {option.label}
        </ToggleGroup.Item>
      ))}
    </ToggleGroup.Root>
  );
}
