// Announces a part of the page in the words that it shows.
import { type ComponentProps, useEffect, useRef } from 'react';
import type { AnnouncementKind } from './announcement-queue';
import { announce } from './announcer';

/** A glossary term is a button, but also a word of its sentence. */
const UNSPOKEN = '[aria-hidden=true], button:not([data-term]), summary';
const BLOCKS = 'p, li, div, details, h1, h2, h3';

interface AnnouncedProps extends ComponentProps<'div'> {
  readonly kind: AnnouncementKind;
  /** A sentence that is spoken first. */
  readonly lead?: string | undefined;
  /** Lines that are spoken last, with no pause before them. */
  readonly tail?: string | undefined;
  /** Postpones the announcement. */
  readonly isHeld?: boolean;
}

/** Announces its text, without its buttons, once when it appears. Give it a new `key` to announce another text. */
export function Announced({ kind, lead = '', tail = '', isHeld = false, ...props }: AnnouncedProps) {
  const element = useRef<HTMLDivElement>(null);
  const isDone = useRef(false);

  useEffect(() => {
    if (isHeld || isDone.current || element.current === null) return;
    isDone.current = true;
    announce(sentences(`${lead}\n${linesOf(element.current)}\n${tail}`), kind);
  }, [isHeld, lead, tail, kind]);

  return <div ref={element} {...props} />;
}

/** Ends each line with a full stop if it has none, so that the voice pauses there. */
export const sentences = (lines: string): string =>
  lines
    .split('\n')
    .map((line) => line.replace(/\s+/g, ' ').trim())
    .filter((line) => line !== '')
    .map((line) => (/[.?!:…]”?$/.test(line) ? line : `${line}.`))
    .join(' ');

function linesOf(node: Node): string {
  if (!(node instanceof Element)) return node.textContent ?? '';
  if (node.matches(UNSPOKEN)) return '';
  if (node.matches('[role=img]')) return ` ${node.getAttribute('aria-label') ?? ''} `;

  const text = [...node.childNodes].map(linesOf).join('');
  return node.matches(BLOCKS) ? `\n${text}\n` : text;
}
