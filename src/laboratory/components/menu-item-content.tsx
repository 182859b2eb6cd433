// Implements MenuItem. `hint` appears on the right, e.g. a shortcut or the reason the item is disabled.
import { Check } from 'lucide-react';
import { Menu } from 'radix-ui/internal';
import type { ReactNode } from 'react';

export interface MenuItemContentProps {
  readonly onSelect: () => void;
  readonly disabled?: boolean;
  readonly checked?: boolean;
  readonly hint?: string;
  readonly children: ReactNode;
}

const ITEM_CLASS =
  'flex min-h-8 items-center gap-2 rounded-md px-2 outline-none data-disabled:opacity-45 data-highlighted:bg-raised';

export function MenuItemContent({ onSelect, disabled = false, checked, hint, children }: MenuItemContentProps) {
  const content = (
    <>
      <span className="min-w-0 flex-1">{children}</span>
      {hint !== undefined && <span className="text-ink-2">{hint}</span>}
      {checked === true && <Check aria-hidden size="0.875rem" />}
    </>
  );
  if (checked === undefined) {
    return (
      <Menu.Item className={ITEM_CLASS} disabled={disabled} onSelect={onSelect}>
        {content}
      </Menu.Item>
    );
  }
  return (
    <Menu.CheckboxItem className={ITEM_CLASS} disabled={disabled} checked={checked} onSelect={onSelect}>
      {content}
    </Menu.CheckboxItem>
  );
}
