import { useEffect, useMemo, useState } from 'react';
import { type ParsedValue, parseValueInput } from '../format/values';
import type { ValueInput } from '../state/client-form';

/** Parsing a longer text would be noticed at each keystroke. */
const MAX_SHORT_LENGTH = 10_000;
/** Longer than a slow browser takes to lay out a keystroke in the longest value. */
const TYPING_PAUSE_MS = 1000;

/** Parses the value box for the form's notes. The result for a long text follows only when the user pauses typing. */
export function useParsedValue({ text, type }: ValueInput): ParsedValue {
  const [shown, setShown] = useState({ text, type });
  const canWait = text.length > MAX_SHORT_LENGTH && type === shown.type;
  if (!canWait && (text !== shown.text || type !== shown.type)) setShown({ text, type });

  useEffect(() => {
    if (text === shown.text) return;
    const timer = setTimeout(() => setShown({ text, type }), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text, type, shown]);

  return useMemo(() => parseValueInput(shown.text, shown.type), [shown]);
}
