// A value in its short form. A click opens the whole value.
import type { ValueSummary } from '../../trace/events/event';
import { type OtherValues, shortValue } from '../../trace/text/short-value';
import { useViewSelector } from '../context/lab-context';
import { MarkedText } from './marked-text';
import { Popover } from './popover';
import { WholeValue } from './whole-value';

interface ValueButtonProps {
  /** The value's key. */
  readonly name: string;
  readonly value: ValueSummary | undefined;
  /** The key's values that are shown nearby. The trace may lack them. */
  readonly others: OtherValues;
  readonly characters: number;
  readonly tabIndex?: number;
}

export function ValueButton({ name, value, others, characters, tabIndex }: ValueButtonProps) {
  const history = useViewSelector(({ view }) => view.versions.get(name));
  const traced = Array.from(history?.versions.values() ?? [], (version) => version.value);
  const short = shortValue(value, [...traced, ...others], characters);
  if (value === undefined) return short.text;
  return (
    <Popover
      label="Whole value"
      className="max-w-[min(28rem,calc(100vw-1rem))] p-2.5"
      trigger={
        <button
          type="button"
          title="Show the whole value"
          tabIndex={tabIndex}
          className="min-h-0! max-w-full min-w-0! truncate rounded-sm text-left align-bottom [text-decoration:inherit] hover:bg-raised"
        >
          <MarkedText short={short} />
        </button>
      }
    >
      {() => <WholeValue name={name} value={value} />}
    </Popover>
  );
}
