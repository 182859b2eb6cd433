// Banner shown while viewing history. Lessons omit it, because their steps always play from history.

import { useEffect } from 'react';
import { HISTORY_TOAST, REQUEST_TOAST } from '../actions/actions';
import { toast } from '../browser/toast';
import { Button } from '../components/button';
import { useActions, useLab, useStatus, useView, useViewSelector } from '../context/lab-context';
import { clockText } from '../format/numbers';
import { useReplay } from '../playback/rerun-playback';
import { useShows } from '../screen/use-screen';

export function HistoryBanner() {
  const isShown = useShows('history-banner');
  const live = useViewSelector((shown) => shown.live);
  const isReplay = useReplay() !== undefined; // the run strip describes it
  return live || isReplay || !isShown ? null : <HistoryBannerContent />;
}

function HistoryBannerContent() {
  const { at } = useView();
  const { trace } = useLab();
  const { beginsAt, firstIndex } = trace;
  const isFirst = at <= beginsAt && (beginsAt > 0 || firstIndex > 0);
  const isTruncated = trace.eventAt(firstIndex)?.kind !== 'LabOpened';
  const { now } = useStatus();
  const { backToNow, branchHere } = useActions();
  const canBranch = useShows('operator-commands');
  useEffect(() => {
    toast.dismiss(REQUEST_TOAST); // on a phone the toast would cover this banner
    return () => void toast.dismiss(HISTORY_TOAST);
  }, []);
  return (
    <aside className="flex shrink-0 flex-wrap items-center gap-x-2 gap-y-1.5 border-y border-warn bg-warn-soft px-3.5 py-1.5 max-sm:gap-x-1 max-sm:px-2 max-sm:py-1 max-sm:text-xs">
      <p className="min-w-0 flex-1 basis-56 max-sm:basis-24" title="Actions are disabled in the past">
        <strong className="font-semibold">You are viewing the past</strong>
        <span className="max-sm:hidden">
          {' '}
          · <span className="whitespace-nowrap">now is {clockText(now)}</span>
        </span>
        {isFirst && <> · earlier history is not retained{isTruncated && ', but branching from here replays it'}</>}
      </p>
      <Button size="small" look="primary" onClick={backToNow}>
        Back to now
      </Button>
      {canBranch && (
        <Button size="small" title="Continue from this moment in a separate run (b)" onClick={() => void branchHere()}>
          Branch from here
        </Button>
      )}
    </aside>
  );
}
