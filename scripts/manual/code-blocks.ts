// Reads the fenced code blocks of a manual page. CONTRIBUTING.md, "Examples in the manual", describes their labels.

export interface CodeBlock {
  readonly language: string;
  /** The words after the language, such as `fails`. */
  readonly labels: readonly string[];
  /** The name under which the reader saves the block. */
  readonly file: string | undefined;
  readonly text: string;
}

export function codeBlocksOf(markdown: string): CodeBlock[] {
  return [...markdown.replaceAll('\r\n', '\n').matchAll(/^```([^\n]*)\n(.*?)^```$/gmsu)].map(
    ([, info = '', text = '']) => {
      const [language = '', ...labels] = info.split(' ');
      return { language, labels, file: / file=(\S+)/u.exec(info)?.[1], text };
    },
  );
}

/** Splits a command line into words. It understands only single quotes and a trailing comment. */
export function wordsOf(command: string): string[] {
  return [...command.replace(/(^|\s)#.*/u, '').matchAll(/'([^']*)'|\S+/gu)].map(([word, quoted]) => quoted ?? word);
}

/** Removes indentation, padding and blank lines, which differ between versions of Node. */
export function normaliseOutput(output: string): string {
  return output
    .trim()
    .replace(/\s*\n\s*/gu, '\n')
    .replace(/ +/gu, ' ');
}

/** Returns a pattern for a whole normalised output. In `shown`, an ellipsis stands for any text. */
export function outputPattern(shown: string): RegExp {
  const parts = normaliseOutput(shown).split(/\s*…\s*/u);
  return new RegExp(`^${parts.map((part) => part.replace(/[\\^$.*+?()[\]{}|]/gu, '\\$&')).join('.*')}$`, 'su');
}
