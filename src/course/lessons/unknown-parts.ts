// Finds misspelt names in `hide` and `highlight`. They are only warnings, because such files have always opened.

import { didYouMean, suggestWord } from '#base/text/did-you-mean.ts';
import { DIAGRAM_PARTS, PART_PREFIXES } from '#laboratory/guidance/parts.ts';
import type { NarratedStep } from './narrate-lesson';

const NAMES: readonly string[] = Object.values(DIAGRAM_PARTS).flat();

/** Takes narrated steps, because a highlight may contain placeholders. */
export function unknownPartWarnings(steps: readonly NarratedStep[]): readonly string[] {
  return steps.flatMap(({ show, ask }, i) =>
    (['hide', 'highlight'] as const).flatMap((field) => {
      const parts = new Set([...(ask?.show?.[field] ?? []), ...(show?.[field] ?? [])]);
      return [...parts]
        .filter((part) => !isKnown(part))
        .map((part) => `Step ${i + 1}: there is no part '${part}' to ${field}${suggestion(part)}.`);
    }),
  );
}

const isKnown = (part: string): boolean =>
  NAMES.includes(part) || PART_PREFIXES.some((prefix) => part.startsWith(`${prefix}:`));

function suggestion(part: string): string {
  const colon = part.indexOf(':');
  if (colon === -1) return didYouMean(part, NAMES);

  const prefix = suggestWord(part.slice(0, colon), PART_PREFIXES);
  return prefix === undefined ? '' : ` (did you mean '${prefix}${part.slice(colon)}'?)`;
}
