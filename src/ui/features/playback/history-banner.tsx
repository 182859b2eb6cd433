// Banner shown while viewing history. Lessons omit it, because their steps always play from history.
import { History } from 'lucide-react';
import { useEffect } from 'react';
import { HISTORY_TOAST, REQUEST_TOAST } from '../../actions/actions';
import { toast } from '../../browser/toast';
import { Button } from '../../components/button';
import { useActions, useLab, useStatus, useView, useViewSelector } from '../../context/lab-context';
import { clockText } from '../../format/numbers';
import { useShownLesson } from '../../state/lesson-player';
import { useIsPlayingRerun } from '../../state/rerun-playback';

export function HistoryBanner() {
  const lesson = useShownLesson();
  const live = useViewSelector((shown) => shown.live);
  const isRerun = useIsPlayingRerun(); // the run strip describes it
  return live || lesson !== undefined || isRerun ? null : <HistoryBannerContent />;
}

function HistoryBannerContent() {
  const { at } = useView();
  const { trace } = useLab();
  const { beginsAt, firstIndex } = trace;
  const isFirst = at <= beginsAt && (beginsAt > 0 || firstIndex > 0);
  const isTruncated = trace.eventAt(firstIndex)?.kind !== 'LabOpened';
  const { now } = useStatus();
  const { backToNow, branchHere } = useActions();
  useEffect(() => {
    toast.dismiss(REQUEST_TOAST); // on a phone the toast would cover this banner
    return () => void toast.dismiss(HISTORY_TOAST);
  }, []);
  return (
    <aside className="mx-4 mt-3 flex shrink-0 flex-wrap items-center gap-x-3 gap-y-2 rounded-xl border border-warn bg-panel px-4 py-2.5 shadow-raised">
      <History aria-hidden size="1.125rem" className="shrink-0 text-warn" />
      <p className="min-w-0 flex-1 basis-56">
        <strong className="font-semibold">You are viewing the past</strong>{' '}
        <span className="text-ink-2">
          <span className="font-mono">{clockText(at)}</span>
          <span> · now is </span>
          <span className="font-mono">{clockText(now)}</span>
          {isFirst && (
            <span> · earlier history is not retained{isTruncated && ', but branching from here replays it'}</span>
          )}
          <span> · actions are disabled</span>
        </span>
      </p>
      <Button title="Continue from this moment in a separate run (b)" onClick={() => void branchHere()}>
        Branch from here
      </Button>
      <Button look="primary" onClick={backToNow}>
        Back to now
      </Button>
    </aside>
  );
}
