// Reports a part of the page that threw or failed to load. It is a native dialog, because the dialog and toast libraries
// may be that part.

import { type ReactNode, useEffectEvent, useId, useLayoutEffect, useRef } from 'react';
import { createPortal } from 'react-dom';

interface FailureDialogProps {
  readonly title: string;
  readonly children: ReactNode;
  readonly actions: ReactNode;
  readonly onCancel: () => void;
}

export function FailureDialog({ title, children, actions, onCancel }: FailureDialogProps) {
  const ref = useRef<HTMLDialogElement>(null);
  const titleId = useId();
  const cancel = useEffectEvent(onCancel);

  useLayoutEffect(() => {
    const dialog = ref.current;
    // Stops key presses from reaching the page's shortcuts or a dialog underneath.
    const onKeyDown = (event: KeyboardEvent): void => {
      event.stopPropagation();
      if (event.key !== 'Escape') return;
      event.preventDefault();
      cancel();
    };
    window.addEventListener('keydown', onKeyDown, true);
    dialog?.showModal();
    return () => {
      window.removeEventListener('keydown', onKeyDown, true);
      dialog?.close(); // restores the focus
    };
  }, []);

  return createPortal(
    <dialog
      ref={ref}
      role="alertdialog"
      aria-labelledby={titleId}
      onCancel={onCancel}
      // An open Radix dialog would treat a click here as a click outside itself, and close.
      onPointerDown={(event) => event.stopPropagation()}
      className="pointer-events-auto m-auto w-[calc(100vw-1.5rem)] max-w-md space-y-2 rounded-xl border border-line bg-panel p-5 text-ink shadow-raised backdrop:bg-black/40"
    >
      <h2 id={titleId} className="text-base font-semibold">
        {title}
      </h2>
      {children}
      <div className="flex flex-wrap gap-2 pt-2">{actions}</div>
    </dialog>,
    document.body,
  );
}
