// Holds the timeline's panel. In projector mode it starts collapsed, which leaves its height to the diagram.
import { ChevronDown, ChevronUp } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { useUiStore } from '../../state/ui-store';

export function TimelineArea({ children }: { readonly children: ReactNode }) {
  const isProjector = useUiStore((ui) => ui.projector);
  const [isOpen, setOpen] = useState(false);
  if (!isProjector) return children;
  const Chevron = isOpen ? ChevronDown : ChevronUp;
  return (
    <>
      {isOpen && children}
      <button
        type="button"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
        className="flex h-[24px] min-h-0! shrink-0 items-center justify-center gap-1 border-t border-line text-xs text-ink-2 -outline-offset-2 hover:text-ink"
      >
        <Chevron aria-hidden size="0.75rem" />
        {isOpen ? 'Hide' : 'Show'} the timeline
      </button>
    </>
  );
}
