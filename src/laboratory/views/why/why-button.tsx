// The Why? link, which opens the answer for a request on the stage.
import { createContext } from 'react';
import type { RequestId } from '#base/ids.ts';
import { useShows } from '../../screen/use-screen';
import { askWhy } from '../../state/ui-store';

/** True inside the stage itself. Slides and the small ring draw the same cards, but offer no Why?. */
export const OnStage = createContext(false);

interface WhyButtonProps {
  readonly request: RequestId;
  /** The trace index up to which a write's fate is followed. By default, the end. */
  readonly until?: number | undefined;
  readonly className?: string;
}

export function WhyButton({ request, until, className = '' }: WhyButtonProps) {
  if (!useShows('request-links')) return null;

  return (
    <button
      type="button"
      data-controls=""
      title="Explain this request"
      className={`min-h-6 min-w-6 shrink-0 rounded-sm font-semibold text-accent hover:underline ${className}`}
      onClick={() => askWhy({ request, until })}
    >
      Why?
    </button>
  );
}
