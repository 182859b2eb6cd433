// A request's line in the story: its outcome, and when open its beats, offers and replica responses.

import { useState } from 'react';
import { countOf } from '../../../../base/text/count-of';
import { returnedValues, returnedVersions } from '../../../../trace/events/response-values';
import { writeOverlapping } from '../../../../trace/facts/request-progress';
import { fateOfWrite } from '../../../../trace/facts/write-fate';
import { type Anomaly, anomalyOf } from '../../../../trace/story/anomaly-text';
import type { Beat } from '../../../../trace/story/beat';
import { byName, fateText } from '../../../../trace/story/fate-text';
import { clientText } from '../../../../trace/story/statements/wording';
import { quorumOptionsText } from '../../../../trace/text/shared-text';
import { shortKey } from '../../../../trace/text/short-value';
import { putName, unquoted, valueName, versionName } from '../../../../trace/text/version-names';
import type { RequestView } from '../../../../trace/views/views';
import { ignoreDoubleClick } from '../../../browser/single-click';
import { Button } from '../../../components/button';
import { GlossaryText } from '../../../components/glossary-text';
import { WholeValue } from '../../../components/whole-value';
import { useQuietView, useViewSelector } from '../../../context/lab-context';
import { useCanAct } from '../../../context/page-context';
import { clockText, durationText } from '../../../format/numbers';
import { valuePreviewText, vectorClockText } from '../../../format/values';
import { adviceForMissedQuorum } from '../../../selectors/quorum-shortfall';
import { type Tone, verdictOf } from '../../../selectors/request-summary';
import { useShows } from '../../../session/use-screen';
import { useUiStore } from '../../../state/ui-store';
import { WhyButton } from '../../../views/why/why-button';
import { MessagesButton } from '../request-details/messages-button';
import { ReplicaTable } from '../request-details/replica-table';
import { TONE_CLASSES } from '../request-details/tone-classes';
import { BeatList, Disclosure, HEADING_CLASS, LINE_CLASS } from './beats-line';

interface RequestLineProps {
  readonly request: RequestView;
  readonly beats: readonly Beat[];
  /** The faults that came in the middle of the request. */
  readonly faults?: readonly Beat[] | undefined;
  /** The id of the caption's beat, if it is on this line. */
  readonly currentId?: number | undefined;
  /** The request lies after the playhead. */
  readonly isLater?: boolean;
  /** The latest request keeps its explanation and offers in view while later faults and repairs are narrated. */
  readonly isLatest?: boolean;
  /** False if the line above has the same key, which is then not repeated. */
  readonly hasNewKey: boolean;
}

export function RequestLine(props: RequestLineProps) {
  const { request, beats, faults = [], currentId, isLater, isLatest, hasNewKey } = props;
  const isSelected = useUiStore((ui) => ui.selectedRequest === request.request);
  const [isClosed, setClosed] = useState(false);
  const isOpen = isSelected || (currentId !== undefined && !isClosed);
  const anomaly = useAnomaly(request);
  const hasQuorums = useShows('quorum-fields');
  const key = useViewSelector(({ view }) => shortKey(request.key, view.versions.keys(), 28).text);

  const toggle = () => {
    const { select } = useUiStore.getState();
    // A first click on the current line selects it, which adds its details. The next closes it.
    setClosed(isSelected);
    select(
      isSelected ? { selectedRequest: undefined } : { selectedRequest: request.request, selectedKey: request.key },
    );
  };

  const { outcome, wentBack } = request;
  const isNotable =
    outcome !== 'ok' ||
    anomaly !== undefined ||
    wentBack !== undefined ||
    (request.op === 'get' && request.merged !== undefined) || // a merge can bring back a removed item
    beats.some(({ statement }) => statement.kind === 'read-resurrected');
  const hasWhy = !isLater && outcome !== 'running' && (isNotable || isSelected);

  const flag = (isSet: boolean | undefined) => (isSet ? '' : undefined);
  return (
    <li
      data-request={request.request}
      data-current={flag(currentId !== undefined)}
      data-later={flag(isLater)}
      data-latest={flag(isLatest)}
      data-selected={flag(isSelected)}
      className={`${LINE_CLASS} grid grid-cols-[minmax(0,1fr)_auto] items-baseline [&>:not(button,span)]:col-span-2 not-data-current:data-selected:bg-raised`}
    >
      <button type="button" aria-expanded={isOpen} onClick={ignoreDoubleClick(toggle)} className={HEADING_CLASS}>
        <Disclosure isOpen={isOpen} />
        <span translate="no" className={`line-clamp-2 min-w-0 flex-1 ${isOpen ? 'font-semibold' : ''}`}>
          {request.client !== undefined && `${request.client} `}
          {request.op}
          {hasQuorums && quorumOptionsText(request.quorum)}{' '}
          <span className={hasNewKey ? '' : 'sr-only'} title={request.key}>
            {key}{' '}
          </span>
          {!isLater && <RequestValue request={request} hasKey={hasNewKey} />}
        </span>
        {!isLater && <Outcome request={request} anomaly={anomaly} />}
      </button>
      {hasWhy && (
        <span className="pr-2 text-xs">
          <WhyButton request={request.request} className="pointer-coarse:min-h-11 pointer-coarse:min-w-11" />
        </span>
      )}
      {!isLater && <Meanwhile request={request} faults={faults} />}
      {isOpen && beats.length > 0 && <BeatList beats={beats} currentId={currentId} isChosen={isSelected} />}
      {(isOpen || (isLatest && !isClosed)) && !isLater && (
        <RequestNotes request={request} anomaly={anomaly} isSelected={isSelected} />
      )}
    </li>
  );
}

/** The lines are in the order of their beginnings, which would hide that something happened in the middle of one. */
function Meanwhile({ request, faults }: { readonly request: RequestView; readonly faults: readonly Beat[] }) {
  const overlap = useViewSelector(({ view }) => {
    const write = writeOverlapping(request, view.requests.recent.values());
    if (write === undefined) return undefined;

    const value = write.value === undefined ? '' : ` of ${putName(view.versions.get(write.key), write)}`;
    return `Overlapped ${clientText(write.client)}’s ${write.op}${value}.`;
  });
  if (overlap === undefined && faults.length === 0) return null;

  return (
    <p data-meanwhile="" className="pr-2 pb-1 pl-5 text-xs wrap-anywhere text-warn">
      {overlap} {faults.length > 0 && `During this ${request.op}: ${faults.map(({ text }) => text).join(' ')}`}
    </p>
  );
}

/** The selected request alone, for a lesson that shows no story. */
export function SelectedRequest() {
  const id = useUiStore((ui) => ui.selectedRequest);
  const request = useViewSelector(({ view }) => id && view.requests.recent.get(id));
  if (!request) return null;
  return (
    <ol aria-label="Selected request" className="p-1.5">
      <RequestLine request={request} beats={[]} hasNewKey />
    </ol>
  );
}

/** The value that a put wrote, or the one value that a get returned. */
function RequestValue({ request, hasKey }: { readonly request: RequestView; readonly hasKey: boolean }) {
  const { op, siblings = [], merged } = request;
  const key = useQuietView().view.versions.get(request.key);
  const value = op === 'get' ? (merged ?? (siblings.length === 1 ? siblings[0] : undefined))?.value : request.value;
  if (value === undefined) return null;

  const parents = siblings.map((sibling) => sibling.value);
  const returned = merged ? valueName(key, value, parents, 'a merged value') : versionName(key, siblings[0] ?? {});
  const name = op === 'get' ? returned : putName(key, request);
  return (
    <span className="font-normal text-ink-2" title={valuePreviewText(value)}>
      {op === 'get' ? '→ ' : hasKey && '= '}
      {unquoted(name)}
    </span>
  );
}

interface NotesProps {
  readonly request: RequestView;
  readonly anomaly: Anomaly | undefined;
}

/** A word or two. The count of responses is in the request's details, and is read out here. */
function Outcome({ request, anomaly }: NotesProps) {
  const { text, tone } =
    anomaly === undefined ? verdictOf(request) : { text: anomaly.label, tone: ANOMALY_TONES[anomaly.kind] };
  const [word, count] = text.split(/(?= · \d)/);
  const { op, outcome, replicas } = request;
  const hints = replicas.filter(
    ({ standsInFor, state }) => standsInFor !== undefined && state === 'acknowledged',
  ).length;
  return (
    <span className={`max-w-[55%] shrink-0 pl-1 text-right text-xs ${TONE_CLASSES[tone]}`} title={text}>
      {word}
      <span className="sr-only">{count}</span>
      {op !== 'get' && outcome === 'ok' && hints > 0 && ` · ${countOf(hints, 'hint')}`}
    </span>
  );
}

function RequestNotes({ request, anomaly, isSelected }: NotesProps & { readonly isSelected: boolean }) {
  const { select, goTo, choose } = useUiStore.getState();
  const at = request.answeredAt ?? request.startedAt;
  const goToResponse = () => {
    select({ selectedRequest: request.request, selectedKey: request.key });
    goTo({ at });
    choose({ phoneTab: 'ring' });
  };
  return (
    <div className="space-y-1 pr-2 pb-1.5 pl-5 text-xs wrap-anywhere">
      {request.outcome !== 'ok' && request.reason !== undefined && (
        <p className="text-ink-2">
          <GlossaryText skipTabStops text={request.reason} />
        </p>
      )}
      {(request.outcome === 'failed' || request.outcome === 'unknown') && <AdviceLine request={request} />}
      {anomaly !== undefined && (
        <p>
          <GlossaryText skipTabStops text={`${anomaly.explanation}.`} />
        </p>
      )}
      {isSelected && request.op !== 'get' && anomaly?.kind !== 'lost' && <FateLine request={request} />}
      <ResolveButton request={request} />
      <details open={isSelected}>
        <summary className="min-h-6 w-fit list-none content-center rounded-sm text-accent hover:underline">
          Details
        </summary>
        <RequestFacts request={request} />
        <p className="flex flex-wrap gap-x-3">
          <MessagesButton request={request.request} />
          <Button look="link" title="Go to this moment" onClick={goToResponse}>
            go to {clockText(at)}
          </Button>
        </p>
      </details>
    </div>
  );
}

/** What has become of a write by the displayed time. */
function FateLine({ request: { key, request } }: { readonly request: RequestView }) {
  const text = useViewSelector(({ view }) => {
    const fate = fateOfWrite(view, key, request);
    return fate && fateText(fate, byName);
  });
  return text === undefined ? null : <p data-fate="">{text}</p>;
}

/** The route, the values or context, and each replica's response. */
function RequestFacts({ request }: { readonly request: RequestView }) {
  const { via, coordinator, startedAt, answeredAt, given } = request;
  const values = request.op === 'get' ? returnedVersions(request) : [request];
  return (
    <div className="text-ink-2">
      {values.map(
        // biome-ignore lint/suspicious/noArrayIndexKey: two siblings can have the same value
        ({ value }, i) => value && <WholeValue key={i} name={request.key} value={value} />,
      )}
      <p>
        {via === 'lab' ? 'Reached no node' : `Sent to ${via}`}
        {coordinator !== undefined && coordinator !== via && `, forwarded to ${coordinator}`}
        {given !== undefined && ` with context ${vectorClockText(given)}`}.
        {answeredAt !== undefined &&
          ` Response after ${durationText((answeredAt - startedAt) / 1000)}: ${verdictOf(request).text}.`}
      </p>
      <ReplicaTable request={request} />
    </div>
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

/** A separate component, so that a change in cluster state re-renders only the advice and not the whole row. */
function AdviceLine({ request }: { readonly request: RequestView }) {
  const advice = useViewSelector(({ view }) => adviceForMissedQuorum(request, view));
  const isWanted = useShows('view-actions'); // an exercise may ask for the failure
  return advice === undefined || !isWanted ? null : <p>{advice}</p>;
}

/** Offered if the request met siblings, or a value that is concurrent with a deletion. */
function ResolveButton({ request }: { readonly request: RequestView }) {
  const canAct = useCanAct();
  const { op, outcome } = request;
  const found = returnedValues(request).length;
  const hasConflict = found > 1 || (op === 'get' && found === 1 && returnedVersions(request).length > 1);
  if (outcome !== 'ok' || op === 'delete' || !hasConflict) return null;
  // Switch to the client that read the siblings, because its causal context covers them all.
  const openResolveDialog = () => {
    const { clients, client, select, choose } = useUiStore.getState();
    select({ selectedKey: request.key, selectedRequest: request.request });
    choose({ dialog: 'resolve', client: clients.find((name) => name === request.client) ?? client });
  };
  return (
    <Button size="small" disabled={!canAct} onClick={openResolveDialog}>
      Resolve…
    </Button>
  );
}
