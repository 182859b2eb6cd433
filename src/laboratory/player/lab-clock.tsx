// Shows the displayed lab time, highlighted while viewing history.

import { History } from 'lucide-react';
import { useView } from '../context/lab-context';
import { clockText } from '../format/numbers';
import { useShows } from '../screen/use-screen';

export function LabClock({ compact }: { readonly compact: boolean }) {
  const view = useView();
  const hasLabel = useShows('history-label');
  const { at } = view;
  const live = view.live || !hasLabel;
  return (
    <span
      className={`flex items-center ${compact ? 'gap-0.5' : 'gap-[1ch]'} font-mono text-xs whitespace-nowrap ${live ? 'text-ink-2' : 'text-warn'}`}
    >
      {!compact && <span>{live ? 'lab' : 'past'}</span>}
      {compact && !live && <History role="img" aria-label="past" size="0.625rem" />}
      <time translate="no" data-testid="lab-clock">
        {clockText(at)}
      </time>
    </span>
  );
}
