// A request's line in the story: its outcome, and when open its beats, offers and replica responses.

import { countOf } from '#base/text/count-of.ts';
import { returnedVersions } from '#simulator/trace/events/response-values.ts';
import { writeOverlapping } from '#simulator/trace/facts/request-progress.ts';
import { fateOfWrite } from '#simulator/trace/facts/write-fate.ts';
import { type Anomaly, anomalyOf } from '#simulator/trace/story/anomaly-text.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import { byName, fateText } from '#simulator/trace/story/fate-text.ts';
import { clientText } from '#simulator/trace/story/statements/wording.ts';
import { quorumOptionsText } from '#simulator/trace/text/shared-text.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { versionLabel } from '#simulator/trace/text/version-label.ts';
import { putName, unquoted } from '#simulator/trace/text/version-names.ts';
import type { FactView, RequestView, VersionsView } from '#simulator/trace/views/views.ts';
import { Button } from '../components/button';
import { GlossaryText } from '../components/glossary-text';
import { WholeValue } from '../components/whole-value';
import { useViewSelector } from '../context/lab-context';
import { clockText, durationText } from '../format/numbers';
import { vectorClockText } from '../format/values';
import { MessagesButton } from '../request-details/messages-button';
import { ReplicaTable } from '../request-details/replica-table';
import { useShows } from '../screen/use-screen';
import { adviceForMissedQuorum } from '../selectors/quorum-shortfall';
import { verdictOf } from '../selectors/request-summary';
import { setKey } from '../state/selected-key';
import { useUiStore } from '../state/ui-store';
import { WhyButton } from '../views/why/why-button';
import { LINE_CLASS, LineHeading, NOTE_CLASS, StepList } from './beats-line';
import { lineMark, versionsOfRequest } from './line-mark';
import type { ShownLine } from './story-model';

/** About this much fits on a line. If a value does not, the name of its version takes its place. */
const LINE_CHARACTERS = 35;

interface RequestLineProps {
  readonly request: RequestView;
  readonly line: Omit<ShownLine, 'id' | 'at'>;
  /** The id of the caption's beat, if it is on this line. */
  readonly currentId?: number | undefined;
  /** The latest request keeps the explanation of a problem in view while later faults and repairs are narrated. */
  readonly isLatest?: boolean;
  /** False if all lines have the same key. */
  readonly namesKey: boolean;
}

export function RequestLine({ request, line, currentId, isLatest = false, namesKey }: RequestLineProps) {
  const { beats, steps, faults = [], mark, isLater } = line;
  const isSelected = useUiStore((ui) => ui.selectedRequest === request.request);
  const anomaly = useAnomaly(request);
  const meanwhile = useViewSelector(({ view }) => meanwhileText(request, faults, view));
  const outcome = outcomeOf(request, anomaly);

  const toggle = () => {
    if (!isSelected) setKey(request.key);
    useUiStore.getState().select({ selectedRequest: isSelected ? undefined : request.request });
  };

  const isNotable =
    request.outcome !== 'ok' ||
    anomaly !== undefined ||
    meanwhile !== '' ||
    request.wentBack !== undefined ||
    (request.op === 'get' && (request.siblings?.length ?? 0) > 1) || // even a merge can bring back a removed item
    beats.some(({ statement }) => statement.kind === 'read-resurrected');
  const isExplained = !isLater && (isSelected || currentId !== undefined || (isLatest && isNotable));

  const flag = (isSet: boolean) => (isSet ? '' : undefined);
  return (
    <li
      data-request={request.request}
      data-current={flag(currentId !== undefined)}
      data-later={flag(isLater)}
      data-latest={flag(isLatest)}
      data-selected={flag(isSelected)}
      className={LINE_CLASS}
    >
      <LineHeading mark={mark} isOpen={isSelected} onClick={toggle}>
        <RequestTitle
          request={request}
          namesKey={namesKey}
          isLater={isLater}
          room={LINE_CHARACTERS - outcome.word.length - outcome.hints.length}
        />
        {!isLater && (
          <span
            className={`shrink-0 text-xs ${outcome.isProblem ? 'font-semibold' : 'font-normal text-ink-2'}`}
            title={outcome.word + outcome.rest}
          >
            {outcome.word}
            <span className="sr-only">{outcome.rest}</span>
            {outcome.hints}
          </span>
        )}
      </LineHeading>
      {isExplained && (
        <div className={`${NOTE_CLASS} space-y-1 empty:hidden`}>
          <Explanation request={request} anomaly={anomaly} />
          {meanwhile !== '' && <p data-meanwhile="">{meanwhile}</p>}
          {(request.outcome === 'failed' || request.outcome === 'unknown') && <AdviceLine request={request} />}
        </div>
      )}
      {isSelected && <StepList steps={steps} currentId={currentId} />}
      {isSelected && !isLater && <RequestDetails request={request} anomaly={anomaly} />}
    </li>
  );
}

/** The lines are in the order of their beginnings, which would hide that something happened in the middle of one. */
function meanwhileText(request: RequestView, faults: readonly Beat[], view: FactView): string {
  const write = writeOverlapping(request, view.requests.recent.values());
  const value = write?.value === undefined ? '' : ` of ${putName(view.versions.get(write.key), write)}`;
  const overlap = write && `Overlapped ${clientText(write.client)}’s ${write.op}${value}.`;
  const interruption = faults.length > 0 && `During this ${request.op}: ${faults.map(({ text }) => text).join(' ')}`;
  return [overlap, interruption].filter(Boolean).join(' ');
}

/** The selected request alone, for a lesson that shows no story. */
export function SelectedRequest() {
  const id = useUiStore((ui) => ui.selectedRequest);
  const request = useViewSelector(({ view }) => id && view.requests.recent.get(id));
  const mark = useViewSelector(({ view }) => request && lineMark({ request, beats: [] }, view.versions));
  if (!request || !mark) return null;
  return (
    <ol aria-label="Selected request" className="p-1.5">
      <RequestLine request={request} line={{ mark, beats: [], steps: [], isLater: false }} namesKey />
    </ol>
  );
}

type TitleProps = Pick<RequestLineProps, 'request' | 'namesKey'> & { readonly isLater: boolean; readonly room: number };

/** `laptop put D2` or `phone get cart → pen`. The value is never cut. */
function RequestTitle({ request, namesKey, isLater, room }: TitleProps) {
  const { client, op, quorum } = request;
  const hasQuorums = useShows('quorum-fields');
  const key = useViewSelector(({ view }) => shortKey(request.key, view.versions.keys()).text);
  const value = useViewSelector(({ view }) => (isLater ? '' : valueText(request, view.versions)));
  const name = useViewSelector(({ view }) => ownVersion(request, view.versions)?.label);

  const action = `${client === undefined ? '' : `${client} `}${op}${hasQuorums ? quorumOptionsText(quorum) : ''}`;
  const target = ` ${key}${op === 'put' && value !== '' ? ' =' : ''}`;
  const resultOf = (text = '') => (text === '' ? '' : `${op === 'get' ? ' →' : ''} ${text}`);
  const result = resultOf(value);
  const isShown =
    value.length <= (name?.length ?? 0) + 1 || (action + (namesKey ? target : '') + result).length <= room;

  return (
    <span translate="no" title={action + target + result} className="flex min-w-0 flex-1 whitespace-pre">
      <span className="overflow-hidden text-ellipsis">
        {action}
        <span className={namesKey ? '' : 'sr-only'} title={request.key}>
          {target}
        </span>
      </span>
      <span className={isShown ? '' : 'sr-only'}>{result === '' && !isLater ? ' ' : result}</span>
      {!isShown && <span data-name={resultOf(name)} className="before:content-[attr(data-name)]" />}
    </span>
  );
}

/** The result of a merge is not a version. */
const ownVersion = (request: RequestView, versions: VersionsView) =>
  request.op === 'get' && request.merged !== undefined ? undefined : versionsOfRequest(request, versions)[0];

/** Names what a put wrote or a get returned, as captions do. Siblings are counted in the outcome. */
function valueText(request: RequestView, versions: VersionsView): string {
  const { op, siblings = [] } = request;
  const written = op === 'put' ? [{ dot: request.minted, value: request.value }] : [];
  const [only, ...others] = op === 'get' ? returnedVersions(request) : written;
  if (only?.value === undefined || others.length > 0) return '';

  const version = ownVersion(request, versions);
  if (version !== undefined) return unquoted(version.name);

  const inputs = op === 'get' ? siblings.map(({ value }) => value) : undefined;
  return versionLabel(versions.get(request.key), only, inputs).text;
}

interface NotesProps {
  readonly request: RequestView;
  readonly anomaly: Anomaly | undefined;
}

/** A word or two. The rest, such as the count of responses, is in the request's details, and is read out here. */
function outcomeOf(request: RequestView, anomaly: Anomaly | undefined) {
  const verdict = verdictOf(request);
  const text = anomaly?.label ?? verdict.text;
  const [word = '', rest = ''] = text.split(/(?= · \d| to last-write-wins| for every node)|(?<=merged)/);
  const isProblem = anomaly !== undefined || verdict.tone === 'warn' || verdict.tone === 'bad';
  const hints = request.replicas.filter(
    ({ standsInFor, state }) => standsInFor !== undefined && state === 'acknowledged',
  ).length;

  const hasHints = request.op !== 'get' && request.outcome === 'ok' && !isProblem && hints > 0;
  return { word, rest, isProblem, hints: hasHints ? ` · ${countOf(hints, 'hint')}` : '' };
}

/** The request's problem, if it has one, and Why?. */
function Explanation({ request, anomaly }: NotesProps) {
  if (request.outcome === 'running') return null;

  const problem = request.outcome === 'ok' ? anomaly && `${anomaly.explanation}.` : request.reason;
  return (
    <p>
      <span>{problem !== undefined && <GlossaryText skipTabStops text={problem} />} </span>
      <WhyButton
        request={request.request}
        className={`${problem === undefined ? '' : 'min-h-0!'} pointer-coarse:min-h-11! pointer-coarse:min-w-11`}
      />
    </p>
  );
}

function RequestDetails({ request, anomaly }: NotesProps) {
  const { goTo, choose } = useUiStore.getState();
  const at = request.answeredAt ?? request.startedAt;
  const goToResponse = () => {
    goTo({ at });
    setKey(request.key, 'move');
    choose({ phoneTab: 'ring' });
  };

  return (
    <div className={`${NOTE_CLASS} space-y-1`}>
      {request.op !== 'get' && anomaly?.kind !== 'lost' && <FateLine request={request} />}
      <RequestFacts request={request} />
      <p className="flex flex-wrap gap-x-3">
        <MessagesButton request={request.request} />
        <Button look="link" title="Go to this moment" onClick={goToResponse}>
          go to {clockText(at)}
        </Button>
      </p>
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
