// The popup of an open menu.
import { Menu } from 'radix-ui/internal';
import { type ReactNode, type RefObject, useRef } from 'react';
import { useCloseWatcher } from '../browser/use-close-watcher';

interface MenuContentProps {
  readonly button: RefObject<HTMLElement | null>;
  /** The menu's name, if not that of its button. */
  readonly label?: string;
  readonly side?: 'bottom' | 'right';
  readonly align: 'start' | 'end';
  /** Whether the menu was opened by keyboard, in which case its first item gets focus. */
  readonly byKey: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

const ENABLED = '[role^=menuitem]:not([data-disabled])';
/** A low window has room for five rows, and a touch screen shows no scrollbar to say that there are more. */
const COLUMNS =
  'grid-cols-[auto_auto] gap-x-3 *:not-[[role^=menuitem]]:col-span-full low:max-w-(--radix-popper-available-width) low:has-[>:nth-child(6)]:grid';

export function MenuContent({ button, label, side = 'bottom', align, byKey, onClose, children }: MenuContentProps) {
  const interactedOutside = useRef(false);
  const isNew = useRef(true);
  useCloseWatcher(onClose);
  // Radix cannot tell that the menu was opened by keyboard, because the popup mounts after the key press.
  const focusFirstItem = (event: Event) => {
    if (!byKey || !isNew.current || !(event.currentTarget instanceof Element)) return;
    isNew.current = false;
    event.preventDefault();
    event.currentTarget.querySelector<HTMLElement>(ENABLED)?.focus({ preventScroll: true });
  };
  return (
    <Menu.Root open modal={false} onOpenChange={onClose}>
      <Menu.Anchor virtualRef={button as RefObject<HTMLElement>} />
      <Menu.Portal>
        <Menu.Content
          aria-label={label}
          aria-labelledby={label === undefined ? button.current?.id : undefined}
          side={side}
          align={align}
          sideOffset={4}
          collisionPadding={8}
          onEntryFocus={focusFirstItem}
          onInteractOutside={() => {
            interactedOutside.current = true;
          }}
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            if (!interactedOutside.current) button.current?.focus();
          }}
          className={`z-70 max-h-(--radix-popper-available-height) min-w-44 overflow-auto rounded-lg border border-line bg-panel p-1 shadow-raised ${COLUMNS}`}
        >
          {children}
        </Menu.Content>
      </Menu.Portal>
    </Menu.Root>
  );
}
