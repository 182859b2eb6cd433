// Collapsible form section for per-request quorum levels. Its heading shows the chosen levels even when collapsed.

import { ChevronDown, ChevronRight } from 'lucide-react';
import { useState } from 'react';
import { quorumOptionsText } from '#simulator/trace/text/shared-text.ts';
import { lazyComponent } from '../browser/lazy-component';
import { useAllows } from '../screen/use-screen';
import type { LevelFieldsProps } from './level-fields';

const QuorumLevelFields = lazyComponent(async () => (await import('./level-fields')).QuorumLevelFields);

export function QuorumDisclosure({ quorum, onChange }: LevelFieldsProps) {
  const [isOpen, setOpen] = useState(false);
  const levels = quorumOptionsText(quorum);
  const isAllowed = useAllows('quorum');
  if (!isAllowed && levels === '') return null;
  const Chevron = isOpen ? ChevronDown : ChevronRight;
  return (
    <div className="text-xs">
      <button
        type="button"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
        className={`-my-1 flex min-h-6 items-center gap-1 text-left hover:text-ink ${levels === '' ? 'text-ink-2' : ''}`}
      >
        <Chevron aria-hidden size="0.75rem" className="shrink-0" />
        Request quorum{levels}
      </button>
      {isOpen && <QuorumLevelFields quorum={quorum} onChange={onChange} />}
    </div>
  );
}
