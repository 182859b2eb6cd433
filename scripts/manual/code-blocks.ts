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

/** Splits a command line into words. It understands only double quotes, which all shells share. */
export function wordsOf(command: string): string[] {
  return [...command.matchAll(/"([^"]*)"|\S+/gu)].map(([word, quoted]) => quoted ?? word);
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
  return new RegExp(`^${parts.map(RegExp.escape).join('.*')}$`, 'su');
}

/** A fragment may use `create` and a default `lab` without declaring them. */
export function completeProgram(fragment: string): string {
  const imports = fragment.includes("from 'ringside-lab'") ? '' : "import { create } from 'ringside-lab';";
  const lab = /\b(const|using) lab\b/u.test(fragment) ? '' : 'const lab = await create({}, { seed: 1 });';
  return [imports, lab, fragment].join('\n');
}
