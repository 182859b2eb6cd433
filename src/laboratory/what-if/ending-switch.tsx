// The header's switch between the two endings.

import { X } from 'lucide-react';
import { ToggleGroup } from 'radix-ui';
import { IconButton } from '../components/icon-button';
import { useWhatIf, WHAT_IF_BUTTON_ID } from '../state/what-if';
import { closeWhatIf, returnToMine, showOther } from './flip';

const ITEM_CLASS =
  'h-8 px-2 font-medium whitespace-nowrap -outline-offset-2 data-[state=on]:bg-ink data-[state=on]:font-bold data-[state=on]:text-bg max-sm:text-xs';

export function EndingSwitch() {
  const shown = useWhatIf(({ mode }) => mode.is);
  const isReplaying = useWhatIf(({ replay }) => replay !== undefined);
  const close = (): void => {
    closeWhatIf();
    document.getElementById(WHAT_IF_BUTTON_ID)?.focus();
  };

  return (
    <div className="flex shrink-0 items-center">
      <ToggleGroup.Root
        type="single"
        aria-label="Shown ending"
        aria-busy={isReplaying}
        title="Flip between the two endings (i)"
        value={shown}
        onValueChange={(to) => (to === 'other' ? void showOther() : to === 'mine' && returnToMine())}
        className="flex overflow-hidden rounded-md border border-ink bg-panel"
      >
        <ToggleGroup.Item value="mine" className={ITEM_CLASS}>
          My cluster
        </ToggleGroup.Item>
        <ToggleGroup.Item value="other" className={`${ITEM_CLASS} ${isReplaying ? 'motion-safe:animate-pulse' : ''}`}>
          What if
        </ToggleGroup.Item>
      </ToggleGroup.Root>
      <IconButton small icon={X} label="Close What if" onClick={close} />
    </div>
  );
}
