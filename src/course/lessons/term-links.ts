// Parses explicit glossary links in lesson text: `[[quorum]]`, or `[[displayed text|term]]`.

import type { TextSpan } from '#base/text/text-span.ts';

/** Also matches placeholders, so that `[[` inside a formula is not mistaken for a link. */
const PLACEHOLDER_OR_LINK = /\{\{|\{[^{}]*\}|\[\[([\p{L}][^[\]{}|]*)(?:\|([^[\]{}|]+))?\]\]/gu;

/** Call this before filling in placeholders, so that a stored value that contains `[[` is never parsed as a link. */
export function splitTermLinks(template: string): readonly TextSpan[] {
  const spans: TextSpan[] = [];
  let end = 0;
  for (const match of template.matchAll(PLACEHOLDER_OR_LINK)) {
    const [whole, text, term] = match;
    if (text === undefined) continue;
    spans.push({ text: template.slice(end, match.index) }, { text, term: term ?? text });
    end = match.index + whole.length;
  }
  return [...spans, { text: template.slice(end) }].filter(({ text }) => text !== '');
}
