// Searches in the background for a seed that produces a chosen anomaly, then opens a minimised run that shows it.

import { useEffect, useRef, useState } from 'react';
import type { Anomaly } from '../../../../analysis/seed-search/anomalies';
import { findSeed } from '../../../../analysis/seed-search/find-seed';
import { thrownMessage } from '../../../../base/lab-error';
import type { Run } from '../../../../lab/runs/run-file';
import { withChunkRetry } from '../../../browser/chunk-retry';
import { Button } from '../../../components/button';
import { DialogFrame } from '../../../components/dialog-frame';
import { SegmentedControl } from '../../../components/segmented-control';
import { useLab } from '../../../context/lab-context';
import { openRun } from '../../../state/runs';
import { useUiStore } from '../../../state/ui-store';

interface GoalText {
  /** Completes the title "Find a seed in which …". */
  readonly clause: string;
  readonly description: string;
  readonly name: string;
  /** Shown if no seed produces the anomaly. */
  readonly notFound: string;
}

const GOAL_TEXT: Readonly<Record<Anomaly, GoalText>> = {
  'stale-read': {
    clause: 'a read is stale',
    description: 'The read misses a previously acknowledged write.',
    name: 'A stale read',
    notFound:
      'In a linearizable store, or with R + W > N and no fallbacks, every read sees the last acknowledged write.',
  },
  siblings: {
    clause: 'siblings appear',
    description: 'Two clients write the same key concurrently.',
    name: 'Siblings',
    notFound: 'A linearizable store and last-write-wins keep one value.',
  },
  'lost-write': {
    clause: 'a write is lost to last-write-wins',
    description: 'An acknowledged write is discarded for one with a later timestamp.',
    name: 'A lost write',
    notFound: 'Only last-write-wins resolves conflicts by timestamp.',
  },
  refusal: {
    clause: 'a request is rejected',
    description: 'Too few replicas respond to reach a quorum.',
    name: 'A rejected request',
    notFound: 'Rejections are more likely with higher R and W, or without fallbacks.',
  },
  'broken-promise': {
    clause: 'a guarantee of these settings is violated',
    description: 'This should never happen: a matching run would reveal a bug in the store itself.',
    name: 'A violated guarantee',
    notFound: 'This is the expected result.',
  },
};

const MAX_SEEDS = 2000;

export function FindSeedDialog({ onClose }: { readonly onClose: () => void }) {
  const { config } = useLab();
  const [anomaly, setAnomaly] = useState<Anomaly>('stale-read');
  const [r, setR] = useState(String(config.r));
  const [w, setW] = useState(String(config.w));
  const [tried, setTried] = useState<number>();
  const [message, setMessage] = useState<string>();
  const search = useRef<AbortController>(undefined);
  useEffect(() => () => search.current?.abort(), []);

  const stop = () => {
    search.current?.abort();
    setTried(undefined);
  };
  const openFoundRun = async (run: Run) => {
    const name = `${GOAL_TEXT[anomaly].name}, seed ${run.seed}`;
    if (await openRun({ ...run, name }))
      useUiStore.getState().select({ selectedKey: run.shown?.key, selectedRequest: run.shown?.request });
  };
  const startSearch = async () => {
    const searching = new AbortController();
    search.current = searching;
    setMessage(undefined);
    setTried(0);
    try {
      const found = await withChunkRetry(() =>
        findSeed({
          anomaly,
          config: { ...config, nodes: [...config.nodes], r: Number(r), w: Number(w) },
          seeds: MAX_SEEDS,
          signal: searching.signal,
          onProgress: (count) => !searching.signal.aborted && setTried(count),
        }),
      );
      if (searching.signal.aborted) return;
      if (found === undefined) setMessage(`No match in ${MAX_SEEDS} seeds. ${GOAL_TEXT[anomaly].notFound}`);
      else await openFoundRun(found);
    } catch (thrown) {
      setMessage(thrownMessage(thrown));
    }
    setTried(undefined);
  };

  const isSearching = tried !== undefined;
  const counts = Array.from({ length: config.n }, (_, i) => ({ value: String(i + 1), label: String(i + 1) }));
  return (
    <DialogFrame
      title="Find a seed in which …"
      description="Simulates short runs with two clients and random faults in the background. The first matching run is reduced to the commands needed to reproduce it, then opened."
      onClose={onClose}
      footer={
        isSearching ? (
          <>
            <progress aria-label="Seeds tried" max={MAX_SEEDS} value={tried} className="h-1.5 flex-1" />
            <span className="text-ink-2">{tried} tried</span>
            <Button onClick={stop}>Cancel</Button>
          </>
        ) : (
          <Button look="primary" onClick={() => void startSearch()}>
            Search
          </Button>
        )
      }
    >
      <fieldset disabled={isSearching} className="space-y-1.5">
        <legend className="sr-only">What to look for</legend>
        {(Object.keys(GOAL_TEXT) as Anomaly[]).map((each) => (
          <label key={each} className="flex items-baseline gap-2">
            <input type="radio" name="anomaly" checked={anomaly === each} onChange={() => setAnomaly(each)} />
            <span>
              <span className="font-medium">{GOAL_TEXT[each].clause}</span>{' '}
              <span className="text-ink-2">{GOAL_TEXT[each].description}</span>
            </span>
          </label>
        ))}
      </fieldset>
      <div className="mt-4 flex flex-wrap items-center gap-x-4 gap-y-2">
        <span className="flex items-center gap-2">
          R <SegmentedControl label="R" small value={r} options={counts} onChange={setR} />
        </span>
        <span className="flex items-center gap-2">
          W <SegmentedControl label="W" small value={w} options={counts} onChange={setW} />
        </span>
        <span className="text-ink-2">N = {config.n}; other settings are taken from this cluster</span>
      </div>
      <p role="status" className="mt-3 min-h-5">
        {message}
      </p>
    </DialogFrame>
  );
}
