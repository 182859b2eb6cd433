// Renders text in which each glossary term opens a popover with its definition.

import { useMemo } from 'react';
import type { TextSpan } from '#base/text/text-span.ts';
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

const punctuationIn = (part: TextPart | undefined, pattern: RegExp): string =>
  part === undefined || part.term !== undefined ? '' : (pattern.exec(part.text)?.[0] ?? '');
const opening = (part: TextPart | undefined): string => punctuationIn(part, /[(“]+$/);
const closing = (part: TextPart | undefined): string => punctuationIn(part, /^[,.:;”)]+/);

/** Browsers may break a line on either side of a button, so each term is kept together with its punctuation. */
function renderParts(parts: readonly TextPart[], skipTabStops: boolean) {
  let at = 0;
  return parts.map((part, i) => {
    const key = at;
    at += part.text.length;
    const [before, after] = [parts[i - 1], parts[i + 1]];
    if (part.term === undefined) {
      const end = part.text.length - (after?.term ? opening(part).length : 0);
      return part.text.slice(before?.term ? closing(part).length : 0, end);
    }
    return (
      <span key={key} className="whitespace-nowrap">
        {opening(before)}
        <TermPopover text={part.text} term={part.term} skipTabStops={skipTabStops} />
        {closing(after)}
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
