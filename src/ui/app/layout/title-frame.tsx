// The title of a shared run, and the page that stands in for it while the run is replayed.
import type { ReactNode } from 'react';
import { useRemovePlaceholder } from '../../browser/use-remove-shell';
import { useRuns } from '../../state/runs';
import { ReplayProgress } from '../top-bar/replay-progress';

interface TitleFrameProps {
  readonly name: string | undefined;
  readonly note: ReactNode;
  readonly children: ReactNode;
}

export function TitleFrame({ name, note, children }: TitleFrameProps) {
  return (
    <div className="absolute inset-0 z-10 flex flex-col items-center justify-center gap-4 bg-stage p-6">
      {name !== undefined && (
        <h2 className="line-clamp-3 text-center text-3xl font-semibold text-balance wrap-anywhere">{name}</h2>
      )}
      <p className="h-6 text-base text-ink-2">{note}</p>
      {children}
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
        <div className="flex min-h-12 w-full max-w-md">
          <ReplayProgress />
        </div>
      </TitleFrame>
    </main>
  );
}
