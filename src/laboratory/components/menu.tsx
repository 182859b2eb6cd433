// A dropdown menu. Its popup code loads after the first paint.
import {
  type ButtonHTMLAttributes,
  cloneElement,
  type ReactElement,
  type ReactNode,
  type Ref,
  useId,
  useRef,
  useState,
} from 'react';
import { prefetchedComponent } from '../browser/lazy-component';

const MenuContent = prefetchedComponent(async () => (await import('./menu-content')).MenuContent);

export type Trigger = ReactElement<ButtonHTMLAttributes<HTMLButtonElement> & { readonly ref?: Ref<HTMLButtonElement> }>;

interface MenuProps {
  readonly trigger: Trigger;
  readonly align?: 'start' | 'end';
  readonly children: ReactNode;
}

const OPENING_KEYS = ['Enter', ' ', 'ArrowDown'];

export function Menu({ trigger, align = 'end', children }: MenuProps) {
  const id = useId();
  const button = useRef<HTMLButtonElement>(null);
  const [opened, setOpened] = useState<'by pointer' | 'by key'>();
  const isOpen = opened !== undefined;
  /** On touch screens the menu toggles on click, because a pointer-down may start a scroll. Holds that toggle. */
  const onTap = useRef<() => void>(undefined);
  return (
    <>
      {cloneElement(trigger, {
        id,
        ref: button,
        'aria-haspopup': 'menu',
        'aria-expanded': isOpen,
        onPointerDown: (event) => {
          const toggle = () => setOpened(isOpen ? undefined : 'by pointer');
          onTap.current = event.pointerType === 'touch' ? toggle : undefined;
          if (event.button !== 0 || event.ctrlKey || onTap.current !== undefined) return;
          if (!isOpen) event.preventDefault(); // let the menu take the focus instead of the button
          toggle();
        },
        onClick: () => onTap.current?.(),
        onKeyDown: (event) => {
          if (!OPENING_KEYS.includes(event.key)) return;
          event.preventDefault();
          setOpened(isOpen ? undefined : 'by key');
        },
      })}
      {isOpen && (
        <MenuContent button={button} align={align} byKey={opened === 'by key'} onClose={() => setOpened(undefined)}>
          {children}
        </MenuContent>
      )}
    </>
  );
}
