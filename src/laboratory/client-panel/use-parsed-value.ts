import { useEffect, useMemo, useState } from 'react';
import { type ParsedValue, parseValueInput } from '../format/values';
import type { ValueInput } from '../state/client-form';

const MAX_SHORT_LENGTH = 10_000;
const TYPING_PAUSE_MS = 500;

/** True if work on the whole text would be noticed at each keystroke. */
export const isLongText = (text: string): boolean => text.length > MAX_SHORT_LENGTH;

/** Parses the value box for the form's notes. The result for a long text follows only when the user pauses typing. */
export function useParsedValue({ text, type }: ValueInput): ParsedValue {
  const [shown, setShown] = useState({ text, type });
  const canWait = isLongText(text) && type === shown.type;
  if (!canWait && (text !== shown.text || type !== shown.type)) setShown({ text, type });

  useEffect(() => {
    if (text === shown.text) return;
    const timer = setTimeout(() => setShown({ text, type }), TYPING_PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text, type, shown]);

  return useMemo(() => parseValueInput(shown.text, shown.type), [shown]);
}
