// Finds the first occurrence of each glossary term in a text.
import { TERMS, type Term } from './terms';

export interface TextPart {
  readonly text: string;
  readonly term: Term | undefined;
}

/** Terms of one or two letters, such as the W in `W=2`, match case-sensitively. */
const isCaseSensitive = (form: string): boolean => form.length <= 2;

const byForm = new Map<string, Term>();
for (const term of TERMS.filter(({ isAmbiguous }) => !isAmbiguous)) {
  for (const form of [term.name, ...(term.forms ?? [])])
    byForm.set(isCaseSensitive(form) ? form : form.toLowerCase(), term);
}

const FORMS = [...byForm.keys()].sort((a, b) => b.length - a.length);
const ANY_TERM = new RegExp(`(?<![\\p{L}\\p{N}:_-])(${FORMS.join('|')})(s?)(?![\\p{L}\\p{N}_-]|:\\S)`, 'giu');

export function findTerms(text: string): readonly TextPart[] {
  const parts: TextPart[] = [];
  const seen = new Set<Term>();
  let end = 0;
  for (const match of text.matchAll(ANY_TERM)) {
    const [whole, form = '', plural] = match;
    const term = byForm.get(isCaseSensitive(form) ? form : form.toLowerCase());
    if (term === undefined || seen.has(term) || (isCaseSensitive(form) && plural !== '')) continue;
    seen.add(term);
    if (match.index > end) parts.push({ text: text.slice(end, match.index), term: undefined });
    parts.push({ text: whole, term });
    end = match.index + whole.length;
  }
  return end === text.length ? parts : [...parts, { text: text.slice(end), term: undefined }];
}
