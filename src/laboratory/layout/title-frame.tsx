// The title of a shared run, and the page that stands in for it while the run is replayed.
import type { ReactNode } from 'react';
import { useRemovePlaceholder } from '../browser/use-remove-shell';
import { useRuns } from '../state/runs';
import { ReplayProgress } from '../top-bar/replay-progress';

interface TitleFrameProps {
  readonly name: string | undefined;
  readonly note: ReactNode;
  /** Whether the run's first picture is behind it. The title then takes the player's place. */
  readonly hasPicture?: boolean;
  readonly children: ReactNode;
}

export function TitleFrame({ name, note, hasPicture, children }: TitleFrameProps) {
  return (
    <div className={`absolute inset-0 z-10 flex justify-center p-3 ${hasPicture ? 'items-end' : 'items-center'}`}>
      <div className="flex max-w-full min-w-[min(100%,20rem)] flex-col items-center gap-2 rounded-2xl bg-panel px-6 py-3 shadow-lg ring-1 ring-line small:gap-1 small:py-2">
        {name !== undefined && (
          <h2 className="line-clamp-3 text-center text-2xl font-semibold small:text-base text-balance wrap-anywhere">
            {name}
          </h2>
        )}
        <p className="h-6 text-base text-ink-2">{note}</p>
        {children}
      </div>
    </div>
  );
}

/** Continues the placeholder in index.html, so that the recipient of a link never sees their own cluster first. */
export function LinkedRunPage() {
  useRemovePlaceholder();
  const name = useRuns(({ opening }) => opening?.name);

  return (
    <main className="relative h-full bg-stage">
      <TitleFrame name={name} note={<span role="status">Loading the shared run…</span>}>
        <div className="flex min-h-12 w-md max-w-full">
          <ReplayProgress />
        </div>
      </TitleFrame>
    </main>
  );
}
