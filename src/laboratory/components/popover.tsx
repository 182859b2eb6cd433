// A popover anchored to a button. Its popup code loads after the first paint.
import { cloneElement, type ReactNode, useRef, useState } from 'react';
import { prefetchedComponent } from '../browser/lazy-component';
import type { Trigger } from './menu';

const PopoverContent = prefetchedComponent(async () => (await import('./popover-content')).PopoverContent);

interface PopoverProps {
  readonly trigger: Trigger;
  readonly label: string;
  readonly className: string;
  /** Set if something other than the trigger can open the popover too. */
  readonly state?: readonly [isOpen: boolean, setOpen: (isOpen: boolean) => void];
  readonly children: (close: () => void) => ReactNode;
}

export function Popover({ trigger, label, className, state, children }: PopoverProps) {
  const button = useRef<HTMLButtonElement>(null);
  const ownState = useState(false);
  const [isOpen, setOpen] = state ?? ownState;
  const close = () => setOpen(false);
  return (
    <>
      {cloneElement(trigger, {
        ref: button,
        'aria-haspopup': 'dialog',
        'aria-expanded': isOpen,
        onClick: () => setOpen(!isOpen),
      })}
      {isOpen && (
        <PopoverContent button={button} label={label} className={className} onClose={close}>
          {children(close)}
        </PopoverContent>
      )}
    </>
  );
}
