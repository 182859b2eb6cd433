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

const CARD = 'flex max-w-full min-w-[min(100%,20rem)] items-center rounded-2xl bg-panel shadow-lg ring-1 ring-line';

/** With a picture, the card is one low row, so that it covers no more than the player would. */
const LOOKS = {
  alone: {
    frame: 'items-center p-3',
    card: 'flex-col gap-2 px-6 py-3 text-center small:gap-1 small:py-2',
    name: 'line-clamp-3 text-balance',
  },
  belowPicture: { frame: 'items-end p-1.5', card: 'justify-between gap-6 px-4 py-1.5', name: 'line-clamp-2' },
};

export function TitleFrame({ name, note, hasPicture, children }: TitleFrameProps) {
  const look = LOOKS[hasPicture ? 'belowPicture' : 'alone'];

  return (
    <div className={`absolute inset-0 z-10 flex justify-center ${look.frame}`}>
      <div className={`${CARD} ${look.card}`}>
        <div className="min-w-0">
          {name !== undefined && (
            <h2 className={`text-2xl font-semibold wrap-anywhere small:text-base ${look.name}`}>{name}</h2>
          )}
          <p className="min-h-6 text-base text-ink-2">{note}</p>
        </div>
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
