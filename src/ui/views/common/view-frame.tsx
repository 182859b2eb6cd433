// The frame shared by the Traffic, Versions, Gossip, Merkle and Storage views.

import { Loader } from 'lucide-react';
import type { ReactNode } from 'react';
import { Button } from '../../components/button';
import { useCanAct } from '../../context/page-context';
import { useShows } from '../../session/use-screen';
import type { Stage } from '../../state/ui-store';

interface ViewFrameProps {
  /** Identifies the view for image export. */
  readonly name: Stage;
  /** One sentence that describes the state at the playhead. */
  readonly headline: ReactNode;
  /** Secondary text below the headline: its cause, or how to read the diagram. */
  readonly detail?: ReactNode;
  /** Pickers and menus, beside the headline where there is room. Left out of exported images. */
  readonly controls?: ReactNode;
  /** A button that creates sample data, shown when the view is empty. */
  readonly action?: { readonly label: string; readonly run: () => void } | undefined;
  /** Whether the first picture is still being prepared. */
  readonly isLoading?: boolean;
  /** The diagram. Its parent is a flex column that takes the remaining height. */
  readonly children?: ReactNode;
}

/** The frame is a CSS query container. It scrolls if the diagram is too tall. */
export function ViewFrame({ name, headline, detail, controls, action, isLoading, children }: ViewFrameProps) {
  const canAct = useCanAct();
  const hasActions = useShows('view-actions');
  return (
    <div className="@container flex min-h-0 flex-1 flex-col overflow-y-auto" data-view={name}>
      <div data-diagram={name} className="flex shrink-0 grow flex-col gap-3 px-3.5 pt-2.5 pb-3 @2xl:px-6">
        <header className="flex flex-wrap items-start justify-between gap-x-6 gap-y-2">
          <div data-part="headline" className="min-w-0 flex-1 basis-72">
            <h2 data-headline="" className="text-sm font-semibold wrap-anywhere @2xl:text-lg">
              {headline}
            </h2>
            {detail !== undefined && <p className="text-ink-2 wrap-anywhere @2xl:text-sm">{detail}</p>}
          </div>
          {controls !== undefined && (
            <div data-controls="" className="flex max-w-full flex-wrap items-center gap-2">
              {controls}
            </div>
          )}
        </header>
        {action !== undefined && hasActions && (
          <div data-controls="">
            <Button look="primary" disabled={!canAct} onClick={action.run}>
              {action.label}
            </Button>
          </div>
        )}
        <div className="relative flex min-h-0 grow flex-col">
          {children}
          {isLoading && (
            <p role="status" className="absolute inset-0 flex items-center justify-center gap-2 text-base text-ink-2">
              <Loader aria-hidden size="1.25rem" className="motion-safe:animate-spin" /> Loading the diagram…
            </p>
          )}
        </div>
      </div>
    </div>
  );
}
