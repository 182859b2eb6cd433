// Displays toasts, including those raised before this chunk loaded.
import { useEffect } from 'react';
import { Toaster as SonnerToaster, type ToasterProps, toast } from 'sonner';
import { connectToaster } from '../browser/toast';

const STYLE = {
  background: 'var(--panel)',
  color: 'var(--ink)',
  borderColor: 'var(--line)',
  fontFamily: 'var(--font-sans)',
  fontSize: '0.8125rem',
};

/** Above dialogs, and below menus, which the user has just opened. */
const LAYER = { zIndex: 60 };

/** Toasts have buttons, so the announcer speaks their text in place of sonner's live region. */
const silence = (region: HTMLElement | null): void => region?.setAttribute('aria-live', 'off');

export function Toaster(props: ToasterProps) {
  useEffect(() => connectToaster(toast), []);
  return <SonnerToaster ref={silence} style={LAYER} toastOptions={{ style: STYLE }} {...props} />;
}
