// One request in the operation list: operation, key, outcome, replica responses and quorum progress.
import { memo } from 'react';
import type { RequestView } from '../../../trace/views/views';
import { IS_EMBED } from '../../browser/embedding';
import { Button } from '../../components/button';
import { GlossaryText } from '../../components/glossary-text';
import { useActions, useLab, useViewSelector } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import { clockText } from '../../format/numbers';
import { valuePreviewText, vectorClockText } from '../../format/values';
import { diagnoseMissedQuorum } from '../../selectors/quorum-shortfall';
import { type Anomaly, anomalyOf } from '../../selectors/request-anomalies';
import { countReturnedValues, hasDeletion, type Tone, verdictOf } from '../../selectors/request-summary';
import { staleReadBeginsAt } from '../../selectors/stale-read-start';
import { playRerun } from '../../state/rerun-playback';
import { useInCourse } from '../../state/runs';
import { useUiStore } from '../../state/ui-store';
import { ReplicaTable } from '../request-details/replica-table';
import { TONE_CLASSES } from '../request-details/tone-classes';
import { WaterfallButton } from '../request-details/waterfall-button';

/** Memoised: the trace replaces a request object only when the request changes. */
export const OperationRow = memo(UnmemoisedOperationRow);

function UnmemoisedOperationRow({ request }: { readonly request: RequestView }) {
  const selected = useUiStore((ui) => ui.selectedRequest === request.request);
  const { select, goTo, choose } = useUiStore.getState();
  const anomaly = useAnomaly(request);
  const verdict =
    anomaly === undefined ? verdictOf(request) : { text: anomaly.label, tone: ANOMALY_TONES[anomaly.kind] };
  const at = request.answeredAt ?? request.startedAt;
  const selectRequest = () => select({ selectedRequest: request.request, selectedKey: request.key });
  const { client } = request;
  const toggleSelection = () => (selected ? select({ selectedRequest: undefined }) : selectRequest());
  return (
    <li className={`relative -mx-3.5 border-b border-line px-3.5 py-2 last:border-b-0 ${selected ? 'bg-raised' : ''}`}>
      <button
        type="button"
        aria-pressed={selected}
        onClick={toggleSelection}
        className="flex min-h-0! w-full items-baseline gap-2 text-left after:absolute after:inset-0"
      >
        <span className="font-semibold">{request.op}</span>
        <span className="min-w-0 flex-1 truncate font-mono text-xs" title={request.key}>
          {request.key}
        </span>
        <span className={TONE_CLASSES[verdict.tone]}>{verdict.text}</span>
      </button>
      {request.outcome !== 'ok' && request.reason !== undefined && (
        <p className="mt-0.5 break-words text-ink-2">
          <GlossaryText skipTabStops text={request.reason} />
        </p>
      )}
      {anomaly?.kind === 'stale' && <RerunButton request={request} />}
      <ReplicaTable request={request} />
      {(request.outcome === 'failed' || request.outcome === 'unknown') && <AdviceLine request={request} />}
      {anomaly !== undefined && (
        <p className="mt-0.5 break-words in-data-projector:text-xs">
          <GlossaryText skipTabStops text={`${anomaly.explanation}.`} />
        </p>
      )}
      <OutcomeLine request={request} />
      <div className="mt-1.5 flex items-center gap-2">
        <QuorumBar request={request} />
        <WaterfallButton request={request.request} />
        {client !== undefined && (
          <span className="max-w-24 truncate text-xs" title={`Sent by ${client}`}>
            {client}
          </span>
        )}
        <Button
          look="link"
          className="relative z-10 font-mono text-xs"
          title="Go to this moment"
          onClick={() => {
            selectRequest();
            goTo({ at });
            choose({ phoneTab: 'ring' }); // on phones, only this tab shows the history banner
          }}
        >
          {clockText(at)}
        </Button>
      </div>
    </li>
  );
}

const ANOMALY_TONES: Readonly<Record<Anomaly['kind'], Tone>> = {
  stale: 'warn',
  lost: 'bad',
  siblings: 'warn',
  undeleted: 'warn',
};

/** Selects the anomaly as a JSON string, so that the row re-renders only if the anomaly's content changes. */
function useAnomaly(request: RequestView): Anomaly | undefined {
  const json = useViewSelector(({ view }) => JSON.stringify(anomalyOf(request, view)));
  return json === undefined ? undefined : (JSON.parse(json) as Anomaly);
}

/** If a stale read's quorum need not overlap the write's, offers the same commands again with majorities. */
function RerunButton({ request }: { readonly request: RequestView }) {
  const { needed, missed } = request;
  const { config, trace } = useLab();
  const { n, replicasPerDc } = config;
  const { branchWith } = useActions();
  const canAct = useCanAct();
  const written = useViewSelector(({ view }) => missed && view.requests.recent.get(missed.request)?.needed);
  if (useInCourse() || IS_EMBED || replicasPerDc !== undefined || written === undefined || needed + written > n)
    return null;
  const majority = Math.floor(n / 2) + 1;
  const quorums = `R = W = ${majority}`;
  const rerun = () =>
    branchWith({ r: majority, w: majority }, `rerun with ${quorums}`, {
      quorums: 'cluster',
      onShow: () => playRerun(staleReadBeginsAt(trace, request)),
    });
  return (
    <Button
      size="small"
      className="relative z-10 mt-1"
      title="Repeats the same faults, writes and reads in a separate run, and plays them"
      disabled={!canAct}
      onClick={() => void rerun()}
    >
      Rerun with {quorums}
    </Button>
  );
}

/** A separate component, so that a change in cluster state re-renders only the advice and not the whole row. */
function AdviceLine({ request }: { readonly request: RequestView }) {
  const advice = useViewSelector(({ view }) => diagnoseMissedQuorum(request, view)?.advice);
  return advice === undefined ? null : <p className="mt-0.5 break-words">{advice}</p>;
}

/** Shows the values a get returned or the context a write carried, and a Resolve link if there are siblings. */
function OutcomeLine({ request }: { readonly request: RequestView }) {
  const canAct = useCanAct();
  // Switch to the client that read the siblings, because its causal context covers them all.
  const openResolveDialog = () => {
    const { clients, client, select, choose } = useUiStore.getState();
    select({ selectedKey: request.key, selectedRequest: request.request });
    choose({ dialog: 'resolve', client: clients.find((name) => name === request.client) ?? client });
  };
  const resolveLink = (className: string) => (
    <Button look="link" className={className} disabled={!canAct} onClick={openResolveDialog}>
      Resolve…
    </Button>
  );
  const found = countReturnedValues(request);
  if (request.op !== 'get') {
    if (request.outcome === 'ok' && request.op === 'put' && request.merged === undefined && found > 1)
      return resolveLink('relative z-10 mt-0.5');
    if (request.given === undefined) return null;
    return <p className="mt-0.5 text-xs break-words text-ink-2">with context {vectorClockText(request.given)}</p>;
  }
  if (request.outcome !== 'ok' || found === 0) return null;
  const values = request.siblings?.filter((sibling) => sibling.value !== undefined) ?? [];
  const text =
    request.merged === undefined
      ? values.map((sibling) => valuePreviewText(sibling.value)).join('  |  ')
      : valuePreviewText(request.merged.value);
  return (
    <p className="mt-0.5 flex items-baseline gap-2">
      <span className="min-w-0 flex-1 truncate font-mono text-xs text-ink-2" title={text}>
        {text}
      </span>
      {(found > 1 || hasDeletion(request)) && request.merged === undefined && resolveLink('relative z-10')}
    </p>
  );
}

/** Quorum progress bar with one segment per required response. It turns green only when the request succeeds. */
function QuorumBar({ request }: { readonly request: RequestView }) {
  const { needed, answered, outcome } = request;
  if (needed === 0) return <span className="flex-1" />;
  const filled = outcome === 'ok' ? 'bg-ok' : outcome === 'running' ? 'bg-accent' : 'bg-bad';
  return (
    <span
      role="img"
      aria-label={`${Math.min(answered, needed)} of ${needed} required responses`}
      className="flex h-1 flex-1 gap-0.5"
    >
      {Array.from({ length: needed }, (_, i) => `segment ${i + 1}`).map((segment, i) => (
        <span key={segment} className={`flex-1 rounded-full ${i < answered ? filled : 'bg-line'}`} />
      ))}
    </span>
  );
}
