// Displays toasts, including those raised before this chunk loaded.
import { type CSSProperties, useEffect, useRef } from 'react';
import { Toaster as SonnerToaster, type ToasterProps, toast } from 'sonner';
import { connectToaster } from '../browser/toast';

const STYLE = {
  background: 'var(--panel)',
  color: 'var(--ink)',
  borderColor: 'var(--line)',
  fontFamily: 'var(--font-sans)',
};

/** Toasts have little room, so they are compact. A text that is too long for it scrolls. */
const CLASSES = {
  toast: 'flex-wrap px-3! py-1.5! text-[0.8125rem]! small:text-xs!',
  content:
    'max-h-[calc(var(--max-height)-3rem)] basis-40! overflow-y-auto not-has-[~[data-button]]:max-h-[calc(var(--max-height)-1rem)]',
  title: 'leading-snug!',
  closeButton: 'top-1! transform-[translateX(-25%)]!',
};

export interface ToastPlace extends Required<Pick<ToasterProps, 'position' | 'offset'>> {
  readonly width?: string;
  readonly maxHeight?: string;
}

export const TOP_BAR: ToastPlace = { position: 'top-center', offset: 4, width: 'min(44rem, 100vw - 8px)' };

/** Above dialogs, and below menus, which the user has just opened. */
const LAYER = { zIndex: 60 };

export function Toaster({
  theme,
  place = TOP_BAR,
}: Required<Pick<ToasterProps, 'theme'>> & { readonly place?: ToastPlace }) {
  const { position, offset, width = '22.25rem', maxHeight = '100vh' } = place;
  const region = useRef<HTMLElement>(null);

  useEffect(() => {
    // Toasts have buttons, so the announcer speaks their text in place of sonner's live region.
    region.current?.setAttribute('aria-live', 'off');
    connectToaster(toast);
  }, []);

  return (
    <SonnerToaster
      ref={region}
      {...{ theme, position, offset }}
      mobileOffset={offset}
      gap={6}
      style={{ ...LAYER, '--width': width, '--max-height': maxHeight } as CSSProperties}
      toastOptions={{ style: STYLE, classNames: CLASSES }}
    />
  );
}
