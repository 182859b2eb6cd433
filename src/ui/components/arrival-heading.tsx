// A question or goal that takes the focus when it appears, so that it is read first and Tab leads on to its answers.
import { type ComponentProps, useEffect, useRef } from 'react';
import { announce } from '../announcer/announcer';
import { mayFocusOnArrival } from '../browser/embedding';

interface ArrivalHeadingProps extends ComponentProps<'h1'> {
  readonly as?: 'h1' | 'h3';
  /** Whether the focus stays where it is. */
  readonly isQuiet?: boolean;
}

export function ArrivalHeading({ as: Heading = 'h3', isQuiet = false, className = '', ...props }: ArrivalHeadingProps) {
  const heading = useRef<HTMLHeadingElement>(null);

  useEffect(() => {
    if (isQuiet || heading.current === null) return;
    if (mayFocusOnArrival()) heading.current.focus();
    if (document.activeElement !== heading.current && document.hasFocus())
      announce(heading.current.textContent, 'text');
  }, [isQuiet]);

  return <Heading ref={heading} tabIndex={-1} className={`focus-bar scroll-mt-16 ${className}`} {...props} />;
}
