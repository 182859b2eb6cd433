// Notices about generated load.
import { useEffect, useState } from 'react';
import { isLoadRunning } from '#simulator/trace/views/load-views.ts';
import { ignoreDoubleClick } from '../browser/single-click';
import { Button } from '../components/button';
import { useActions, useLab, useViewSelector } from '../context/lab-context';
import { useCanAct } from '../context/page-context';
import { showTab } from '../state/ui-store';

const SAMPLE_MS = 5000;
/** A load counts as falling behind when it runs at less than this fraction of the playback speed. */
const BEHIND_SHARE = 0.8;

/** Offers to switch to an in-process simulation when the workers cannot run a load at the playback speed. */
export function SlowLoadNotice() {
  const isLoading = useViewSelector(
    ({ view }, { executor, transport }) =>
      executor === 'workers' && transport === 'playing' && [...view.loads.all.values()].some(isLoadRunning),
  );
  return useCanAct() && isLoading ? <SlowLoadNoticeBody /> : null;
}

function SlowLoadNoticeBody() {
  const lab = useLab();
  const { continueAsSimulation } = useActions();
  const [share, setShare] = useState(1);
  useEffect(() => {
    const sampleStatus = () => ({ ...lab.status(), wallMs: performance.now() });
    let before = sampleStatus();
    const timer = setInterval(() => {
      const after = sampleStatus();
      const reached = (after.now - before.now) / 1000 / (after.wallMs - before.wallMs);
      if (after.speed === before.speed) setShare(reached / (after.speed === 'max' ? 1 : after.pace));
      before = after;
    }, SAMPLE_MS);
    return () => clearInterval(timer);
  }, [lab]);
  if (!(share < BEHIND_SHARE)) return null;
  return (
    <aside
      aria-label="Slow load"
      className="flex flex-wrap items-center gap-x-3 gap-y-1 rounded-lg border border-warn bg-panel px-3 py-1"
    >
      <p className="min-w-0 flex-1 basis-40">
        The workers cannot keep up, so lab time runs slowly.
        <span className="small:hidden"> The results are the same, and a Simulation gives them faster.</span>
      </p>
      <Button onClick={ignoreDoubleClick(() => void continueAsSimulation())}>Run as a Simulation</Button>
    </aside>
  );
}

/** Warns that the diagrams omit keys written by a load that is not fully traced. */
export function UntracedLoadNotice() {
  const names = useViewSelector(({ view }) =>
    [...view.loads.all.values()].flatMap(({ plan }) => (plan.trace === 'all' ? [] : plan.load)).join(', '),
  );
  if (names === '') return null;
  return (
    <p className="px-2 text-center text-xs text-ink-2">
      Keys and versions written by{' '}
      <Button look="link" onClick={() => showTab('traffic')}>
        {names}
      </Button>{' '}
      are not shown, because only metrics were recorded for those requests.
    </p>
  );
}
