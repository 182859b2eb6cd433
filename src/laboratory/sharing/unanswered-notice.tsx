// Warns that a shared run ends before a request does, and offers to run on.
import { useState } from 'react';
import type { RequestRecord } from '#simulator/trace/views/views.ts';
import { Button } from '../components/button';
import { useLab } from '../context/lab-context';
import { usePage } from '../context/page-context';
import { canEnd } from './use-shared-run';

interface UnansweredNoticeProps {
  readonly requests: readonly RequestRecord[];
  readonly onRunOn: () => Promise<void>;
}

export function UnansweredNotice({ requests, onRunOn }: UnansweredNoticeProps) {
  const view = useLab().trace.latest();
  const { watching } = usePage();
  const [isRunning, setRunning] = useState(false);
  const [first] = requests;
  if (first === undefined) return null;

  const client = view.requests.recent.get(first.request)?.client ?? first.client;
  const one = `${client === undefined ? 'A' : `${client}’s`} ${first.op ?? 'request'} has`;
  const canRunOn = requests.some((request) => canEnd(request, view));
  const runOn = () => {
    setRunning(true);
    void onRunOn().then(() => setRunning(false));
  };

  return (
    <div role="note" className="flex items-center gap-3 rounded-lg border border-warn bg-warn-soft px-3 py-2">
      <p className="min-w-0 flex-1 wrap-anywhere">
        {requests.length === 1 ? one : `${requests.length} requests have`} no response yet, so the run ends before the
        outcome is known.{!canRunOn && ` Resume ${first.via}, which is paused, to get one.`}
      </p>
      {canRunOn && (
        <Button disabled={isRunning || watching} title="Runs until the response or the timeout" onClick={runOn}>
          Run on
        </Button>
      )}
    </div>
  );
}
