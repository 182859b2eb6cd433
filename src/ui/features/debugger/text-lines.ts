// Lays out the difference between two texts as lines with marked words, and folds the unchanged stretches.
import { terminated } from '../../../analysis/merging/model/text-changes';
import { diffText } from '../../../analysis/merging/model/text-diff';

export interface Segment {
  readonly kind: 'same' | 'removed' | 'added';
  readonly text: string;
  /** The offset in the reference text at which the segment's change begins. */
  readonly from: number;
}

export interface Line {
  /** The line of the reference text, from 1. Undefined for a line that it does not have. */
  number: number | undefined;
  readonly segments: Segment[];
}

function segmentsOf(reference: string, text: string): readonly Segment[] {
  const segments: Segment[] = [];
  let end = 0;
  for (const { from, to, added } of diffText(reference, text)) {
    segments.push(
      { kind: 'same', text: reference.slice(end, from), from: end },
      { kind: 'removed', text: reference.slice(from, to), from },
      { kind: 'added', text: added, from },
    );
    end = to;
  }
  return [...segments, { kind: 'same', text: reference.slice(end), from: end }];
}

/** Returns the lines of `text`, with what it lacks of `reference` in its place. A final newline is no difference. */
export function diffLines(reference: string, text: string): readonly Line[] {
  const lines: Line[] = [];
  let line: Line = { number: undefined, segments: [] };
  let number = 1;
  for (const segment of segmentsOf(terminated(reference), terminated(text))) {
    for (const piece of segment.text.match(/[^\n]*\n|[^\n]+/g) ?? []) {
      line.segments.push({ ...segment, text: piece });
      if (segment.kind !== 'added') line.number ??= number;
      if (!piece.endsWith('\n')) continue;

      if (segment.kind !== 'added') number++;
      // A removed line break joins two lines.
      if (segment.kind === 'removed' && line.segments.length > 1) continue;
      lines.push(line);
      line = { number: undefined, segments: [] };
    }
  }
  return line.segments.length === 0 ? lines : [...lines, line];
}

/** Groups the lines into runs that are shown, and runs that are folded. A single line is not worth a fold. */
export function foldLines<T>(lines: readonly T[], isShown: (line: T, index: number) => boolean) {
  const runs: { readonly start: number; readonly isFolded: boolean; readonly lines: T[] }[] = [];
  for (const [start, line] of lines.entries()) {
    const isFolded = !isShown(line, start);
    if (runs.at(-1)?.isFolded !== isFolded) runs.push({ start, isFolded, lines: [] });
    runs.at(-1)?.lines.push(line);
  }
  return runs.map((run) => ({ ...run, isFolded: run.isFolded && run.lines.length > 1 }));
}

const SYMBOLS: Readonly<Record<string, string>> = { ' ': '·', '\t': '→', '\r': '␍', '\n': '↵' };

/** Writes all white space as symbols, except single spaces between words. */
export const withVisibleSpace = (text: string): string =>
  text.replace(/[^\S ]|(?<!\S) | (?!\S)/g, (space) => SYMBOLS[space] ?? '⍽');
