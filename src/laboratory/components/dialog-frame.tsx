// The shared modal dialog. Closes on Escape, the close button or an outside click.
import { X } from 'lucide-react';
import { Dialog } from 'radix-ui';
import { type ReactNode, useRef } from 'react';
import { useCloseWatcher } from '../browser/use-close-watcher';
import { ErrorBoundary } from './error-boundary';
import { IconButton } from './icon-button';

interface DialogFrameProps {
  readonly title: string;
  readonly description?: string;
  /** `full` uses the available window width, for side-by-side diagrams. */
  readonly wide?: boolean | 'full';
  /** For a dialog that is shown to an audience. It has a large title, and fills a small window. */
  readonly isProjected?: boolean;
  /** Focuses the body instead of its first control, so that the keyboard can scroll it. */
  readonly readOnly?: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
  /** Stays visible below the scrolling content. */
  readonly footer?: ReactNode;
}

const WIDTHS = { false: 'max-w-lg', true: 'max-w-3xl', full: 'max-w-[82rem]' } as const;

const PROJECTED = {
  content: 'max-h-[calc(100dvh-0.75rem)]!',
  header: 'items-center! small:px-3 small:py-1.5',
  title: 'text-2xl! small:text-base!',
  description: 'low:sr-only',
  body: 'pb-3! small:px-3 small:pb-2!',
  footer: 'small:px-3 small:py-1.5',
};

/** Keeps the dialog open when Escape is pressed in a `data-own-escape` field or during IME composition. */
function letFieldHandleEscape(event: KeyboardEvent): void {
  const handlesEscape = event.target instanceof Element && event.target.matches('[data-own-escape]');
  if (handlesEscape || event.isComposing) event.preventDefault();
}

export function DialogFrame({
  title,
  description,
  wide = false,
  isProjected = false,
  readOnly = false,
  onClose,
  children,
  footer,
}: DialogFrameProps) {
  const content = useRef<HTMLDivElement>(null);
  const body = useRef<HTMLDivElement>(null);
  useCloseWatcher(onClose);
  const extra = (part: keyof typeof PROJECTED) => (isProjected ? PROJECTED[part] : '');

  const focusInitialElement = (event: Event) => {
    event.preventDefault();
    const first =
      body.current?.querySelector<HTMLElement>('[data-focus-first] button:not(:disabled)') ??
      body.current?.querySelector<HTMLElement>('input, select, textarea, button:not(:disabled)');
    (readOnly ? body.current : (first ?? content.current))?.focus();
  };

  return (
    <Dialog.Root open onOpenChange={(open) => !open && onClose()}>
      <Dialog.Portal>
        <Dialog.Overlay data-dialog-backdrop="" className="fixed inset-0 z-40 bg-black/40" />
        <Dialog.Content
          ref={content}
          onOpenAutoFocus={focusInitialElement}
          onEscapeKeyDown={letFieldHandleEscape}
          {...(description === undefined ? { 'aria-describedby': undefined } : {})}
          className={`outline-none fixed top-1/2 left-1/2 z-50 flex max-h-[min(90dvh,52rem)] w-[calc(100vw-1.5rem)] -translate-x-1/2 -translate-y-1/2 flex-col rounded-xl border border-line bg-panel shadow-raised ${WIDTHS[`${wide}`]} ${extra('content')}`}
        >
          <header className={`flex items-start gap-3 px-5 pt-4 pb-3 ${extra('header')}`}>
            <div className="min-w-0 flex-1">
              <Dialog.Title className={`line-clamp-2 text-base font-semibold break-words ${extra('title')}`}>
                {title}
              </Dialog.Title>
              {description !== undefined && (
                <Dialog.Description className={`mt-0.5 text-ink-2 ${extra('description')}`}>
                  {description}
                </Dialog.Description>
              )}
            </div>
            <Dialog.Close asChild>
              <IconButton icon={X} label="Close" />
            </Dialog.Close>
          </header>
          <div
            ref={body}
            {...(readOnly ? { tabIndex: 0 } : {})}
            className={`min-h-0 flex-1 overflow-auto px-5 pt-1 pb-5 -outline-offset-2 ${extra('body')}`}
          >
            <ErrorBoundary name="This dialog">{children}</ErrorBoundary>
          </div>
          {footer !== undefined && (
            <footer
              className={`flex flex-wrap items-center justify-end gap-2 border-t border-line px-5 py-3 ${extra('footer')}`}
            >
              {footer}
            </footer>
          )}
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
