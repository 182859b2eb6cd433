// Reads a text line by line. Unlike `split`, a reader can stop early, so millions of lines cost it no memory.

export interface Line {
  /** Without its line break. */
  readonly text: string;
  /** Starts at 1. */
  readonly number: number;
  /** The offset of the line's first character in the whole text. */
  readonly start: number;
}

/** Yields the lines that are not blank. A line ends with CR LF, CR or LF. */
export function* filledLines(text: string): Generator<Line> {
  const lineEnd = /\r\n?|\n|$/g;
  for (let start = 0, number = 1; start < text.length; number++) {
    const line = text.slice(start, lineEnd.exec(text)?.index);
    if (line.trim() !== '') yield { text: line, number, start };
    start = lineEnd.lastIndex;
  }
}
