// The header's button that opens the panel of What if. In the other ending, it also names the change.

import { Button } from '../components/button';
import { openWhatIfPanel, useWhatIf, WHAT_IF_BUTTON_ID } from '../state/what-if';

export function WhatIfButton({ hasName }: { readonly hasName: boolean }) {
  const isOpen = useWhatIf((state) => state.isPanelOpen);
  const name = useWhatIf(({ mode }) => (hasName && mode.is === 'other' ? mode.ending.name : undefined));

  return (
    <Button
      id={WHAT_IF_BUTTON_ID}
      size="narrow"
      aria-label="What if…"
      aria-expanded={isOpen}
      title="Replay your actions with other settings"
      className={`font-medium max-sm:px-1.5 max-sm:text-xs ${name === undefined ? 'text-accent!' : 'max-w-[60%] font-bold!'}`}
      onClick={() => (isOpen ? useWhatIf.setState({ isPanelOpen: false }) : openWhatIfPanel())}
    >
      <span className="truncate">{name === undefined ? 'What if…' : `What if: ${name}`}</span>
    </Button>
  );
}
