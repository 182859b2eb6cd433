// Normalises key events so that shortcuts work on any layout. Non-Latin characters fall back to the physical key.

/** Returns a value like `event.key`. Letters typed without Shift are lower-cased, even with Caps Lock on. */
export function normalizedKey({ key, code, shiftKey }: Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey'>): string {
  if (shiftKey || key.length !== 1) return key;
  if (/[a-z\d]/i.test(key)) return key.toLowerCase();
  const [, letter, digit] = /^(?:Key([A-Z])|Digit(\d))$/.exec(code) ?? [];
  return letter?.toLowerCase() ?? digit ?? key;
}
