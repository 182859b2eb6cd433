// Shows a value in full, including what lies beyond its preview in the trace.
import { type ReactNode, useMemo } from 'react';
import { findWholeValue } from '#simulator/lab/inspection/whole-values.ts';
import type { ValueSummary } from '#simulator/trace/events/event.ts';
import { useLab } from '../context/lab-context';
import { useKeyRecords } from '../context/use-key-records';
import { bytesText } from '../format/numbers';

interface WholeValueProps {
  /** The value's key. */
  readonly name: string;
  /** Undefined for a tombstone. */
  readonly value: ValueSummary | undefined;
  /** Follows the value once the whole of it is known. */
  readonly children?: (whole: ValueSummary) => ReactNode;
}

/** A longer value scrolls, so it needs the keyboard focus. */
const MAX_UNSCROLLED_CHARACTERS = 80;

/** JSON has no spaces, so its lines would otherwise break within words. */
const breakableAtCommas = (json: string): ReactNode =>
  [...json.split(/(?<=,)/).entries()].flatMap(([place, part]) => [part, <wbr key={place} />]);

export function WholeValue({ name, value, children }: WholeValueProps) {
  const lab = useLab();
  const logged = useMemo(() => value && findWholeValue(lab, name, value), [lab, name, value]);
  const { result, problem } = useKeyRecords(name, value !== undefined && logged === undefined);
  if (value === undefined) return <p className="text-xs">✝ deleted</p>;
  const whole = logged ?? findWholeValue(lab, name, value, result?.nodes);
  const { preview, type, sizeBytes } = whole ?? value;
  const isLong = preview.length > MAX_UNSCROLLED_CHARACTERS || preview.includes('\n');
  const text = type === 'string' ? `"${preview}"` : type === 'bytes' ? `0x${preview}` : preview;

  return (
    <div className="min-w-0 text-xs">
      <p
        translate="no"
        {...(isLong && { tabIndex: 0 })}
        className="max-h-40 overflow-y-auto font-mono whitespace-pre-wrap wrap-anywhere"
      >
        {type === 'json' && !isLong ? breakableAtCommas(text) : text}
      </p>
      {whole !== undefined && children?.(whole)}
      {whole === undefined && (
        <p className="text-ink-2">
          The start of {bytesText(sizeBytes)}.{' '}
          {problem ??
            (result === undefined ? 'Reading the rest from the nodes…' : 'The rest was not found on any node.')}
        </p>
      )}
    </div>
  );
}
