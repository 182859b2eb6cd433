// Lays out the difference between two texts as lines with marked words.
import { terminated } from '../conflicts/model/text-changes';
import { diffText } from '../conflicts/model/text-diff';

export interface Segment {
  /** `new`: none of the inputs has it. */
  readonly kind: 'same' | 'removed' | 'added' | 'new';
  readonly text: string;
}

interface Line {
  /** The line of the reference text, from 1. Undefined for a line that it does not have. */
  number: number | undefined;
  readonly segments: Segment[];
}

function segmentsOf(reference: string, text: string): readonly Segment[] {
  const segments: Segment[] = [];
  let end = 0;
  for (const { from, to, added } of diffText(reference, text)) {
    segments.push(
      { kind: 'same', text: reference.slice(end, from) },
      { kind: 'removed', text: reference.slice(from, to) },
      { kind: 'added', text: added },
    );
    end = to;
  }
  return [...segments, { kind: 'same', text: reference.slice(end) }];
}

/** Splits off the characters that `text` adds to every one of the `inputs`. */
function withNewSegments(segments: readonly Segment[], text: string, inputs: readonly string[]): readonly Segment[] {
  const maskOf = ({ kind, text: { length } }: Segment) =>
    kind === 'removed' ? '' : (kind === 'added' ? 'n' : '-').repeat(length);
  const masks = inputs.map((input) => segmentsOf(terminated(input), text).map(maskOf).join(''));
  const mask = text.replace(/./gs, (_, i) => (masks.every((one) => one[i] === 'n') ? 'n' : '-'));

  let offset = 0;
  return segments.flatMap((segment) => {
    if (segment.kind === 'removed') return segment;
    const runs = mask.slice(offset, offset + segment.text.length).match(/n+|-+/g) ?? [];
    return runs.map((run): Segment => {
      const piece = text.slice(offset, offset + run.length);
      offset += run.length;
      // Where the edits of two sides meet, the space between them belongs to neither.
      const isNew = run[0] === 'n' && piece !== ' ' && segment.kind === 'added';
      return { kind: isNew ? 'new' : segment.kind, text: piece };
    });
  });
}

/**
 * Returns the lines of `text`, with what it lacks of `reference` in its place. A final newline is no difference. Without
 * `inputs`, no segment is `new`.
 */
export function diffLines(reference: string, text: string, inputs?: readonly string[]): readonly Line[] {
  const segments = segmentsOf(terminated(reference), terminated(text));
  const lines: Line[] = [];
  let line: Line = { number: undefined, segments: [] };
  let number = 1;
  for (const segment of inputs ? withNewSegments(segments, terminated(text), inputs) : segments) {
    const isOld = segment.kind === 'same' || segment.kind === 'removed';
    for (const piece of segment.text.match(/[^\n]*\n|[^\n]+/g) ?? []) {
      line.segments.push({ ...segment, text: piece });
      if (isOld) line.number ??= number;
      if (!piece.endsWith('\n')) continue;

      if (isOld) number++;
      // A removed line break joins two lines.
      if (segment.kind === 'removed' && line.segments.length > 1) continue;
      lines.push(line);
      line = { number: undefined, segments: [] };
    }
  }
  return line.segments.length === 0 ? lines : [...lines, line];
}

const SYMBOLS: Readonly<Record<string, string>> = { ' ': '·', '\t': '→', '\r': '␍', '\n': '↵' };

/** Writes all white space as symbols, except single spaces between words. */
export const withVisibleSpace = (text: string): string =>
  text.replace(/[^\S ]|(?<!\S) | (?!\S)/g, (space) => SYMBOLS[space] ?? '⍽');
