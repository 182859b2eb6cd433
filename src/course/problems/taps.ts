// Edits a typed answer when the student taps a name, so that tapping and typing can be mixed.
import { type AnswerFormat, answerText, clockValues, counterIn, readAnswer, sorted } from './answers';

export function tappableNames(format: AnswerFormat): readonly string[] {
  if (format.type === 'number' || format.type === 'range') return [];
  if (format.type === 'clock') return format.entries ?? format.names.map((name) => `${name}+1`);
  return [...new Set([...format.names, ...(format.type === 'pairs' ? format.targets : [])])];
}

/** A tap appends to a list or a pair, toggles a member of a set, and raises or sets a counter. */
export function textAfterTap(format: AnswerFormat, text: string, name: string): string {
  if (!tappableNames(format).includes(name)) return text;
  const reading = readAnswer(format, text);
  const values = 'values' in reading ? reading.values : [];
  if (format.type === 'clock') {
    const counterOf = (each: string): number =>
      counterIn([name], each) || counterIn(values, each) + Number(name === `${each}+1`);
    return clockValues(format.names.map((each) => [each, counterOf(each)])).join(' ');
  }
  if (format.type === 'set')
    return sorted(values.includes(name) ? values.filter((each) => each !== name) : [...values, name]).join(', ');
  if (format.type !== 'pairs') return answerText(format, [...values, name]);
  if (/→\s*$/.test(text)) return format.targets.includes(name) ? `${text.trimEnd()} ${name}` : text;
  return format.names.includes(name) ? `${values.length === 0 ? '' : `${text}, `}${name} → ` : text;
}
