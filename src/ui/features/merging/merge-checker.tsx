// The button that starts or cancels a check of the merge function, with the check's progress and verdict.
import { useEffect, useRef, useState } from 'react';
import type { MergeReport, Suggestion } from '../../../analysis/merging/checker/report';
import { checkInWorker } from '../../../analysis/merging/checker-client';
import type { Preview } from '../../../analysis/merging/preview';
import { thrownMessage } from '../../../base/lab-error';
import { withSignature } from '../../../base/text/merge-signature';
import { Button } from '../../components/button';
import { MergeVerdict } from './merge-verdict';
import type { ModelState } from './model-editor';

interface MergeCheckerProps {
  readonly text: string;
  readonly state: ModelState;
  readonly preview: Preview | undefined;
  /** Receives the new source when the user accepts the checker's suggested function signature. */
  readonly onChange: (text: string) => void;
}

type Status = { readonly progress: number } | { readonly report: MergeReport } | { readonly error: string };

export function MergeChecker({
  text,
  state: { conflict, model, error, setText },
  preview,
  onChange,
}: MergeCheckerProps) {
  const [status, setStatus] = useState<Status>();
  const running = useRef<AbortController>(undefined);
  const cancel = () => {
    running.current?.abort();
    setStatus(undefined);
  };
  const isAccepted = useRef(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a verdict applies only to the inputs that were checked
  useEffect(() => {
    if (isAccepted.current) startCheck();
    isAccepted.current = false;
    return cancel;
  }, [text, conflict, model]);

  const acceptSuggestion = ({ model: suggested, signature }: Suggestion) => {
    isAccepted.current = true;
    setText(Object.keys(suggested).length === 0 ? '' : JSON.stringify(suggested, undefined, 2));
    if (signature !== undefined) onChange(withSignature(text, signature));
  };
  const startCheck = () => {
    running.current = new AbortController();
    const { signal } = running.current;
    const setStatusUnlessAborted = (next: Status) => !signal.aborted && setStatus(next);
    setStatusUnlessAborted({ progress: 0 });
    checkInWorker({ ...conflict, model, mergeFunction: text }, signal, (progress) => {
      if (!signal.aborted) setStatus((current) => (current && 'progress' in current ? { progress } : current));
    }).then(
      (report) => setStatusUnlessAborted({ report }),
      (thrown: unknown) => setStatusUnlessAborted({ error: thrownMessage(thrown) }),
    );
  };
  const isRunning = status !== undefined && 'progress' in status;
  return (
    <div className="space-y-2">
      <div className="flex items-center gap-2">
        <Button disabled={error !== undefined} onClick={isRunning ? cancel : startCheck}>
          {isRunning ? 'Cancel' : 'Check the function'}
        </Button>
        {isRunning && <progress aria-label="Conflicts checked" value={status.progress} className="h-1.5 flex-1" />}
      </div>
      <div role="status" aria-label="Verdict">
        {status && 'error' in status && <p className="break-words text-bad">{status.error}</p>}
        {status && 'report' in status && (
          <MergeVerdict
            report={reconcileWithPreview(status.report, preview)}
            model={model}
            source={text}
            onAccept={acceptSuggestion}
          />
        )}
      </div>
    </div>
  );
}

/**
 * Downgrades a 'passed' verdict to 'inconclusive' if the preview failed. The preview uses one ancestor per pair of
 * siblings, so it can find violations that the checker misses.
 */
function reconcileWithPreview(report: MergeReport, preview: Preview | undefined): MergeReport {
  if (
    report.verdict !== 'passed' ||
    preview === undefined ||
    (preview.result.ok ? preview.violation === undefined : report.conflict.error !== undefined)
  )
    return report;
  return {
    ...report,
    verdict: 'inconclusive',
    questions: ['The generated conflicts passed, but your own siblings fail as shown above. Fix that first.'],
  };
}
