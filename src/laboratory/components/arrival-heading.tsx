// A question or goal. When it appears, it is announced and takes the focus, so that Tab leads on to its answers.
import { type ComponentProps, useLayoutEffect, useRef } from 'react';
import { Announced } from '../announcer/announced';
import { mayFocusOnArrival } from '../browser/embedding';

interface ArrivalHeadingProps extends ComponentProps<'h1'> {
  /** A word or two, which a screen reader says when the focus arrives. */
  readonly label: string;
  /** A sentence that is announced before the heading. */
  readonly lead?: string;
  /** Lines that are announced after the heading, such as its answers. */
  readonly tail?: string | undefined;
  readonly as?: 'h1' | 'h2' | 'h3';
  /** Whether the user has met it before, so that it is neither announced nor focused. */
  readonly isKnown?: boolean;
}

/**
 * The focus goes to a group around the heading. Orca reads a focused heading only if the previous focus still exists,
 * so it would be heard twice or not at all.
 */
export function ArrivalHeading({
  label,
  lead,
  tail,
  as: Heading = 'h3',
  isKnown = false,
  ...props
}: ArrivalHeadingProps) {
  const group = useRef<HTMLFieldSetElement>(null);
  useLayoutEffect(() => {
    if (!isKnown && mayFocusOnArrival()) group.current?.focus();
  }, [isKnown]);

  return (
    <fieldset ref={group} aria-label={label} tabIndex={-1} className="focus-bar min-w-0 shrink-0 scroll-mt-16">
      <Announced kind="text" lead={lead} tail={tail} isHeld={isKnown}>
        <Heading {...props} />
      </Announced>
    </fieldset>
  );
}
