// Serialises the displayed run when the calling dialog opens, and again after it has been run on.

import { useCallback, useEffect, useState } from 'react';
import { nodeId } from '#base/ids.ts';
import { thrownMessage } from '#base/lab-error.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { Run, ViewChange } from '#simulator/lab/runs/run-file.ts';
import { buildThumbnail, type ThumbnailData } from '#simulator/lab/runs/run-thumbnail.ts';
import type { ClusterView, RequestRecord } from '#simulator/trace/views/views.ts';
import { useLab } from '../context/lab-context';
import { capturePageRun } from '../playback/capture';
import { useScreen } from '../screen/use-screen';
import { captureViewState } from '../state/ui-store';
import { keysOf, viewsOf } from './view-log';

export interface CapturedRun {
  readonly run: Run;
  readonly views: readonly ViewChange[];
  readonly sketch: ThumbnailData;
  /** The requests that have no response when the run ends, without those of generated traffic. */
  readonly unanswered: readonly RequestRecord[];
}

type SharedRun =
  | { readonly is: 'loading' }
  | ({ readonly is: 'ready' } & CapturedRun)
  | { readonly is: 'failed'; readonly message: string };

export function useSharedRun() {
  const lab = useLab();
  const [shared, setShared] = useState<SharedRun>({ is: 'loading' });

  const capture = useCallback(
    async (prepare?: typeof runUntilAnswered) => {
      try {
        await prepare?.(lab);
        const isGuided = useScreen.getState().guide !== undefined; // a lesson's steps are no part of its run
        const shown = { ...captureViewState(lab.trace), ...(!isGuided && { keys: keysOf(lab) }) };
        const run = await capturePageRun(lab, undefined, shown);
        const unanswered = unansweredIn(lab.trace.copyAtIndex(lab.trace.indexAfter(run.until ?? lab.now())));
        setShared({ is: 'ready', run, views: viewsOf(lab), sketch: buildThumbnail(lab, shown.at), unanswered });
      } catch (thrown) {
        setShared({ is: 'failed', message: thrownMessage(thrown) });
      }
    },
    [lab],
  );
  useEffect(() => void capture(), [capture]);

  return { shared, runOn: () => capture(runUntilAnswered) };
}

const unansweredIn = ({ records }: ClusterView): readonly RequestRecord[] =>
  [...records.open.values()].filter(({ request }) => !isLoadRequest(request));

/** A paused node neither responds nor times out. */
export const canEnd = ({ via }: RequestRecord, { nodes }: ClusterView): boolean =>
  nodes.get(nodeId(via))?.paused !== true;

const STEPS_PER_TIMEOUT = 50;
/** Enough for a client's whole queue to time out. */
const MAX_STEPS = 20 * STEPS_PER_TIMEOUT;

async function runUntilAnswered(lab: ObservableLab): Promise<void> {
  const isWaiting = (view: ClusterView) => unansweredIn(view).some((request) => canEnd(request, view));
  for (let step = 0; step < MAX_STEPS && isWaiting(lab.trace.latest()); step++) {
    await lab.runFor(lab.config.requestTimeoutMs / STEPS_PER_TIMEOUT);
    await lab.runFor(0.001); // lets a client that has just got its response send its next request
  }
}
