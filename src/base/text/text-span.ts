// A piece of text that may link to the glossary. Parsers produce these outside the page, which draws them.

export interface TextSpan {
  readonly text: string;
  /** Name of the glossary entry that the text links to. */
  readonly term?: string;
}
