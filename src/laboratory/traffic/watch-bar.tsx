// The bar above the stage while one request of the traffic is being watched.

import { Button } from '../components/button';
import { useLab } from '../context/lab-context';
import { markTitle } from '../format/traffic-marks';
import { useShows } from '../screen/use-screen';
import { showTab, useUiStore } from '../state/ui-store';
import { Caption } from '../story/caption';
import { Narration } from '../story/narration';
import { replayWatched } from './watch-request';

export function WatchBar() {
  const lab = useLab();
  const mark = useUiStore((ui) => ui.watched?.mark);
  const hasPlayer = useShows('player'); // an embedded lesson has neither a caption nor a narrator
  if (mark === undefined) return null;

  return (
    <aside
      aria-label="Watched request"
      className="flex shrink-0 flex-wrap items-center gap-x-2 border-b border-line bg-accent-soft px-3.5 py-1 max-sm:px-2"
    >
      <Button autoFocus size="small" look="primary" onClick={() => showTab('traffic')}>
        Back to traffic
      </Button>
      <p className="min-w-0 flex-1 max-sm:text-xs">
        <strong className="font-semibold">{markTitle(mark)}</strong>
        <span className="text-ink-2 max-sm:hidden"> · Other requests are hidden.</span>
      </p>
      <Button size="small" onClick={() => replayWatched(lab)}>
        Replay
      </Button>
      {!hasPlayer && (
        <div className="h-12 basis-full">
          <Narration />
          <Caption />
        </div>
      )}
    </aside>
  );
}
