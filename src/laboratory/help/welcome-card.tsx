// The card shown on a first visit: what Ringside is, and three other ways to start than Put.

import { usePreloadedDemo } from '#course/page/lessons/lesson-catalogue.ts';
import { navigate } from '../browser/address';
import { mayFocusOnArrival } from '../browser/embedding';
import { Button } from '../components/button';
import { COURSE_ROUTE, DEBUG_CONFLICT_ROUTE, DEMO_ROUTE } from '../state/routes';
import { useUiStore } from '../state/ui-store';

/** `compact` is for small screens, where the card goes above or beside the ring. */
export function WelcomeCard({ compact = false }: { readonly compact?: boolean }) {
  usePreloadedDemo();
  const choose = useUiStore((ui) => ui.choose);
  const uses: readonly Use[] = [
    {
      label: 'Watch the demo',
      detail: 'A partition and its repair, in a minute',
      open: () => navigate(DEMO_ROUTE),
    },
    {
      label: 'Take the course',
      detail: 'Thirteen short chapters',
      open: () => navigate(COURSE_ROUTE),
    },
    {
      label: 'Debug a conflict',
      detail: 'Check your own merge function',
      open: () => navigate(DEBUG_CONFLICT_ROUTE),
    },
  ];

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

/** A first visit begins at this card, so that the first three presses of Tab reach the ways to start. */
function takeUnusedFocus(heading: HTMLElement | null): void {
  if (document.activeElement === document.body && mayFocusOnArrival()) heading?.focus({ preventScroll: true });
}

interface Use {
  readonly label: string;
  readonly detail: string;
  readonly open: () => void;
}

function UseCaseButton({ label, detail, open }: Use) {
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
