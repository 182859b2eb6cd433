// The card shown on a first visit: what Ringside is, and the products' other ways to start than Put.

import { useEffect } from 'react';
import { mayFocusOnArrival } from '../browser/embedding';
import { Button } from '../components/button';
import { useProductList, type WelcomeLink } from '../context/products';
import { useUiStore } from '../state/ui-store';

/** `compact` is for small screens, where the card goes above or beside the ring. */
export function WelcomeCard({ compact = false }: { readonly compact?: boolean }) {
  const choose = useUiStore((ui) => ui.choose);
  const uses = useProductList('welcomeLinks');
  useEffect(() => {
    const releases = uses.map(({ preload }) => preload?.());
    return () => {
      for (const release of releases) release?.();
    };
  }, [uses]);

  return (
    <aside
      aria-label="Welcome"
      className={`flex flex-col bg-panel ${compact ? 'max-h-[45%] shrink-0 gap-1.5 border-b border-line px-2 py-1.5 low:max-h-none low:flex-1 low:border-b-0' : 'gap-3 p-3.5'} overflow-y-auto`}
    >
      <h2 ref={takeUnusedFocus} tabIndex={-1} className={`font-semibold outline-none ${compact ? '' : 'text-sm'}`}>
        Ringside runs a Dynamo-style database in your browser. Break it, and watch it recover.
      </h2>
      <div className={compact ? 'flex flex-wrap gap-1' : 'grid gap-2'}>
        {uses.map((use) =>
          compact ? (
            <Button key={use.label} size="tiny" className="h-8 grow text-xs" onClick={use.open}>
              {use.label}
            </Button>
          ) : (
            <UseCaseButton key={use.label} {...use} />
          ),
        )}
      </div>
      <p className="text-xs">
        <Button look="link" onClick={() => choose({ promptDismissed: true })}>
          Show all controls
        </Button>
      </p>
    </aside>
  );
}

/** A first visit begins at this card, so that the first presses of Tab reach the ways to start. */
function takeUnusedFocus(heading: HTMLElement | null): void {
  if (document.activeElement === document.body && mayFocusOnArrival()) heading?.focus({ preventScroll: true });
}

function UseCaseButton({ label, detail, open }: WelcomeLink) {
  return (
    <button
      type="button"
      onClick={open}
      className="rounded-xl border border-line px-3 py-2 text-left hover:border-accent hover:bg-raised"
    >
      <span className="block text-sm font-semibold">{label}</span>
      <span className="text-xs text-ink-2">{detail}</span>
    </button>
  );
}
