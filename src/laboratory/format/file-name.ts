// Sanitises user-supplied names into portable file names.

const MAX_CHARACTERS = 80;
/** Device names that Windows reserves regardless of extension. */
const WINDOWS_RESERVED = /^(con|prn|aux|nul|com\d|lpt\d)$/i;

/** Returns `name` with unsafe characters replaced, or `fallback` if nothing usable remains. Adds no extension. */
export function toFileName(name: string, fallback: string): string {
  const plain = name
    .replace(/[\p{Cc}\p{Cs}\u200e\u200f\u202a-\u202e\u2066-\u2069]/gu, ' ') // control characters, lone surrogates and bidi marks
    .replace(/[/\\:*?"<>|%#]/g, '-')
    .replace(/\s+/g, ' ');
  const short = [...plain]
    .slice(0, MAX_CHARACTERS)
    .join('')
    .replace(/^[ .-]+|[ .-]+$/g, '');
  if (short === '') return fallback;
  return WINDOWS_RESERVED.test(short) ? `${short}-` : short;
}
