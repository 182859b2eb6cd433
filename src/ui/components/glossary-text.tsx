// Renders text in which each glossary term opens a popover with its definition.

import { useMemo } from 'react';
import type { TextSpan } from '../../course/lessons/term-links';
import { useUiStore } from '../state/ui-store';
import { Button } from './button';
import { findTerms, type TextPart } from './glossary/find-terms';
import { findTerm, type Term } from './glossary/terms';
import { Popover } from './popover';

interface GlossaryTextProps {
  readonly text: string;
  /** Removes the terms from the tab order, for long lists. Keyboard users can still open the glossary. */
  readonly skipTabStops?: boolean;
}

/** Each term becomes a button, so do not nest this component in a button. */
export function GlossaryText({ text, skipTabStops = false }: GlossaryTextProps) {
  const parts = useMemo(() => findTerms(text), [text]);
  return renderParts(parts, skipTabStops);
}

/** Like GlossaryText, but links only the spans that explicitly name a glossary term. */
export function LinkedText({ spans }: { readonly spans: readonly TextSpan[] }) {
  const parts = spans.map(({ text, term }) => ({ text, term: term === undefined ? undefined : findTerm(term) }));
  return renderParts(parts, false);
}

function renderParts(parts: readonly TextPart[], skipTabStops: boolean) {
  let at = 0;
  // Browsers may break a line after a button, so keep each term together with the punctuation that follows it.
  const leadingPunctuation = (part: TextPart | undefined): string =>
    part === undefined || part.term !== undefined ? '' : (/^[,.:;”]+/.exec(part.text)?.[0] ?? '');
  return parts.map((part, i) => {
    const key = at;
    at += part.text.length;
    if (part.term === undefined)
      return parts[i - 1]?.term ? part.text.slice(leadingPunctuation(part).length) : part.text;
    return (
      <span key={key} className="whitespace-nowrap">
        <TermPopover text={part.text} term={part.term} skipTabStops={skipTabStops} />
        {leadingPunctuation(parts[i + 1])}
      </span>
    );
  });
}

function TermPopover({ text, term, skipTabStops }: Required<GlossaryTextProps> & { readonly term: Term }) {
  return (
    <Popover
      label={term.name}
      className="w-72 max-w-[calc(100vw-1rem)] p-3 text-sm font-normal tracking-normal text-ink normal-case"
      trigger={
        <button
          type="button"
          data-term={term.name}
          {...(skipTabStops ? { tabIndex: -1 } : {})}
          className="inline relative z-10 cursor-help rounded-sm [font:inherit] [letter-spacing:inherit] [text-transform:inherit] underline decoration-line-strong decoration-dotted underline-offset-3 hover:decoration-current"
        >
          {text}
        </button>
      }
    >
      {(close) => (
        <>
          <p>
            <strong className="font-semibold">{term.name}</strong>: {term.definition}
          </p>
          <Button
            look="link"
            className="mt-1.5"
            onClick={() => {
              close();
              useUiStore.getState().choose({ dialog: 'glossary', term: term.name });
            }}
          >
            All terms
          </Button>
        </>
      )}
    </Popover>
  );
}
