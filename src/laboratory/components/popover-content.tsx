// The popup of an open popover.
import { Popover } from 'radix-ui';
import { type ReactNode, type RefObject, useRef } from 'react';
import { useCloseWatcher } from '../browser/use-close-watcher';

interface PopoverContentProps {
  readonly button: RefObject<HTMLButtonElement | null>;
  readonly label: string;
  readonly className: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function PopoverContent({ button, label, className, onClose, children }: PopoverContentProps) {
  const interactedOutside = useRef(false);
  useCloseWatcher(onClose);
  return (
    <Popover.Root open onOpenChange={onClose}>
      <Popover.Anchor virtualRef={button as RefObject<HTMLButtonElement>} />
      <Popover.Portal>
        <Popover.Content
          aria-label={label}
          sideOffset={6}
          collisionPadding={8}
          onInteractOutside={(event) => {
            if (event.target instanceof Node && button.current?.contains(event.target))
              event.preventDefault(); // the trigger's click handler closes the popover
            else interactedOutside.current = true;
          }}
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            if (!interactedOutside.current) button.current?.focus();
          }}
          className={`z-50 rounded-lg border border-line bg-panel shadow-raised ${className}`}
        >
          {children}
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
}
