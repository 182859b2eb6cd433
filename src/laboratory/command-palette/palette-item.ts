// The command palette's context and search ranking.

import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import type { Actions } from '../actions/actions';
import type { PaletteItem } from '../context/products';

export interface PaletteGroup {
  readonly title: string;
  readonly items: readonly PaletteItem[];
}

export interface PaletteContext {
  readonly lab: ObservableLab;
  readonly view: ClusterView;
  readonly actions: Actions;
  readonly canAct: boolean;
  readonly playing: boolean;
  readonly search: string;
  /** What the products add: their `paletteTools`, `paletteLinks` and `paletteGroups`. */
  readonly tools: readonly PaletteItem[];
  readonly links: readonly PaletteItem[];
  readonly groups: readonly PaletteGroup[];
}

/**
 * Scores an item from 0 to 1 for cmdk. The item must contain every search term, because fuzzy matching would match
 * almost anything among hundreds of items. Matches at the start of a word rank higher.
 */
export function paletteMatchScore(line: string, query: string, words: readonly string[] = []): number {
  const text = ` ${[line, ...words]
    .join(' ')
    .toLowerCase()
    .replace(/[\u2066-\u2069]/g, '')}`; // ignore bidi isolates
  const terms = query.toLowerCase().split(/\s+/).filter(Boolean);
  if (!terms.every((word) => text.includes(word))) return 0;
  const prefixMatches = terms.filter((word) => text.includes(` ${word}`)).length;
  // Whole words rank above prefixes, so that "CAP" lists the theorem before "capacity".
  const whole = terms.filter((word) => `${text} `.includes(` ${word} `)).length;
  return (1 + prefixMatches + whole) / (1 + 2 * terms.length);
}

const MAX_KEYS = 50;

/** Returns up to MAX_KEYS keys: those that match the search, shortest first, then the newest ones. */
export function keysForSearch(keys: readonly string[], search: string): readonly string[] {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean);
  const matching = keys.filter((key) => words.some((word) => key.toLowerCase().includes(word)));
  matching.sort((a, b) => a.length - b.length);
  return [...new Set([...matching.slice(0, MAX_KEYS), ...keys.slice(-MAX_KEYS)])].slice(0, MAX_KEYS);
}
