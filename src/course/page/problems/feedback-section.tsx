// What takes the place of a problem's form once it is checked.
import { type ReactNode, useEffect, useRef } from 'react';
import { useAnnouncement } from '#laboratory/announcer/announcer.ts';
import { mayFocusOnArrival } from '#laboratory/browser/embedding.ts';
import type { markAnswers } from '../../problems/marking';

export const verdictOf = ({ mistake }: ReturnType<typeof markAnswers>): string =>
  mistake === undefined ? 'Correct.' : `Incorrect. ${mistake.text}`;

interface FeedbackSectionProps {
  readonly label: string;
  readonly verdict: string;
  readonly children: ReactNode;
}

/** Takes the focus from the form, announces the verdict, and scrolls its child with `data-verdict` into view. */
export function FeedbackSection({ label, verdict, children }: FeedbackSectionProps) {
  const section = useRef<HTMLElement>(null);
  useAnnouncement(verdict, 'verdict');
  useEffect(() => {
    if (!mayFocusOnArrival()) return;
    section.current?.focus();
    section.current?.querySelector('[data-verdict]')?.scrollIntoView({ block: 'nearest' });
  }, []);

  return (
    <section ref={section} aria-label={label} tabIndex={-1} className="focus-bar space-y-3">
      {children}
    </section>
  );
}
