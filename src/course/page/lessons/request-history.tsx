// The latest requests as their clients saw them, oldest first.

import { useView } from '#laboratory/context/lab-context.tsx';
import { durationText } from '#laboratory/format/numbers.ts';
import { valuePreviewText } from '#laboratory/format/values.ts';
import { TONE_CLASSES } from '#laboratory/request-details/tone-classes.ts';
import { quorumName, type Verdict, verdictOf } from '#laboratory/selectors/request-summary.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { anomalyOf } from '#simulator/trace/story/anomaly-text.ts';
import { quorumOptionsText } from '#simulator/trace/text/shared-text.ts';
import type { ClusterView, RequestView } from '#simulator/trace/views/views.ts';
import { currentScene } from '../session/active-lesson';
import { shownLessonOf } from '../session/session';
import { useSession } from '../session/store';

const MAX_LANES = 4;
const MAX_VALUES = 3;
const MIN_BARS = 3;

/** Outcomes for a lesson that has not introduced quorums. */
const PLAIN_VERDICTS: Readonly<Record<RequestView['outcome'], Verdict>> = {
  running: { text: 'waiting', tone: 'warn' },
  ok: { text: 'ok', tone: 'ok' },
  failed: { text: 'failed', tone: 'bad' },
  unknown: { text: 'no response', tone: 'bad' },
};

const clientNameOf = ({ client }: RequestView): string => client ?? 'client';

/** Returns the largest CSS font size at which this many rows and lanes fit the container. */
const fontSizeFor = (rows: number, lanes: number): string =>
  `clamp(0.8125rem, min(${100 / (4.3 * rows + 7)}cqh, ${100 / (8 + 15 * Math.max(1, lanes))}cqw), 2rem)`;

interface RequestHistoryProps {
  readonly limit: number;
  /** 'lanes' gives each client its own column. 'panel' lists only the current step's requests, if there are any. */
  readonly look?: 'panel' | 'list' | 'lanes';
}

export function RequestHistory({ limit: given, look = 'panel' }: RequestHistoryProps) {
  const { view } = useView();
  const selected = useUiStore((ui) => ui.selectedRequest);
  const lesson = useSession(shownLessonOf);
  const step = lesson?.story.steps[lesson.step] ?? lesson?.story.steps.at(-1);
  const from = step?.task?.playFrom ?? step?.from ?? 0;

  const { highlight = [], hide = [] } = lesson ? currentScene(lesson) : {};
  const isPlain = hide.includes('quorum');
  const hasBars = highlight.includes('latency');
  const most = hasBars ? Math.max(given, MIN_BARS) : given;
  const hidesEarlier = hide.includes('earlier');

  const hasOutcomes = !hide.includes('outcome');

  const all = [...view.requests.recent.values()];
  const inStep = all.filter(({ startedAt }) => startedAt >= from).length + Number(highlight.includes('earlier'));
  const limit = (look !== 'panel' && !hidesEarlier) || inStep === 0 ? most : Math.min(most, inStep);
  // Keep the selected request in the list, even if newer requests would exceed the limit.
  const index = all.findIndex(({ request }) => request === selected);
  const shown = index !== -1 && index < all.length - limit ? all.slice(index, index + limit) : all.slice(-limit);
  const clients = [...new Set(all.map(clientNameOf))].filter((client) =>
    shown.some((each) => clientNameOf(each) === client),
  );
  if (look === 'panel' && hidesEarlier && inStep === 0) return null;

  const lanes = look === 'lanes' && clients.length <= MAX_LANES ? clients : [];
  return (
    <section
      aria-label="Requests"
      className={look === 'panel' ? 'px-3.5 py-2.5' : 'flex min-h-0 flex-1 flex-col overflow-y-auto p-3.5'}
      style={look === 'panel' ? {} : { fontSize: fontSizeFor(shown.length, lanes.length) }}
    >
      {shown.length === 0 && <p className="text-ink-2">No requests yet.</p>}
      <div
        className="m-auto grid w-full max-w-5xl gap-x-[0.75em] gap-y-[0.5em]"
        style={{ gridTemplateColumns: `repeat(${Math.max(1, lanes.length)}, minmax(0, 1fr))` }}
      >
        {lanes.map((client, i) => (
          <div
            key={client}
            aria-hidden
            className="flex flex-col items-center"
            style={{ gridArea: `1 / ${i + 1} / span ${shown.length + 2}` }}
          >
            <span className="max-w-full truncate font-semibold">{client}</span>
            <span className="w-0.5 flex-1 bg-line-strong" />
            <span className="text-[max(0.75rem,0.65em)] text-ink-2">↓ time</span>
          </div>
        ))}
        {lanes.length > 0 && <span className="h-[1.5em]" style={{ gridArea: '1 / 1' }} />}
        {lanes.length > 0 && <span className="h-[1.5em]" style={{ gridArea: `${shown.length + 2} / 1` }} />}
        <ol className="contents">
          {shown.map((request, i) => {
            const verdict = isPlain ? PLAIN_VERDICTS[request.outcome] : outcomeLabel(request, all, view);
            const ms = request.answeredAt === undefined ? undefined : (request.answeredAt - request.startedAt) / 1000;
            const [verb, ...value] = (hasOutcomes || request.op !== 'get' ? requestValueText(request) : '').split(' ');
            const isEarlier = !hasBars && inStep > 0 && all.indexOf(request) < all.length - inStep;
            return (
              <li
                key={request.request}
                data-part={request.op === 'get' ? 'read' : 'write'}
                style={lanes.length > 0 ? { gridArea: `${i + 2} / ${lanes.indexOf(clientNameOf(request)) + 1}` } : {}}
                className={`mx-auto w-full max-w-[28em] rounded-lg border px-[0.7em] py-[0.4em] wrap-anywhere ${isEarlier ? 'bg-stage text-[max(0.75rem,0.8em)] text-ink-2' : 'bg-panel'} ${request.request === selected ? 'border-accent ring-1 ring-accent' : 'border-line'}`}
              >
                <p>
                  <span className={lanes.length > 0 ? 'sr-only' : ''}>{clientNameOf(request)}: </span>
                  {request.op}{' '}
                  <span translate="no" className="inline-block font-mono">
                    {request.key}
                  </span>
                  {quorumOptionsText(request.quorum)}{' '}
                  <strong translate="no" className="inline-block font-mono font-semibold">
                    {verb} <span className="inline-block">{value.join(' ')}</span>
                  </strong>
                </p>
                {hasOutcomes && (
                  <p data-part="outcome" className="text-[max(0.75rem,0.8em)] text-ink-2">
                    <span className={`font-medium ${TONE_CLASSES[verdict.tone]}`}>{verdict.text}</span>
                    {!isPlain && ` · via ${request.via}`}
                    {ms !== undefined && !hasBars && ` · ${durationText(ms)}`}
                  </p>
                )}
                {ms !== undefined && hasBars && (
                  <LatencyBar ms={ms} fullMs={view.cluster.settings?.replicaTimeoutMs ?? ms} />
                )}
              </li>
            );
          })}
        </ol>
      </div>
    </section>
  );
}

/** `fullMs` is the latency that fills the bar. Compared clusters use the same setting for it, and so share a scale. */
const LatencyBar = ({ ms, fullMs }: { readonly ms: number; readonly fullMs: number }) => (
  <p className="mt-[0.3em] flex items-center gap-[0.4em] text-[1.3em] font-semibold whitespace-nowrap">
    <span className="h-[1em] rounded-sm bg-accent" style={{ width: `${75 * Math.min(1, ms / fullMs)}%` }} />
    {durationText(ms)}
  </p>
);

/** What a put wrote or a get returned. */
export function requestValueText({ op, value, outcome, siblings = [], merged }: RequestView): string {
  if (op !== 'get') return op === 'put' ? `= ${valuePreviewText(value)}` : '';
  const found = (merged === undefined ? siblings : [merged]).flatMap((sibling) => sibling.value ?? []);
  if (outcome !== 'ok' || found.length === 0) return '';
  return `returns ${found.length > MAX_VALUES ? `${found.length} values` : found.map(valuePreviewText).join(' | ')}`;
}

/**
 * Labels a request's outcome. A read that misses a version that an earlier read returned is labelled "not linearizable", even
 * if the newer write was never acknowledged.
 */
function outcomeLabel(request: RequestView, all: readonly RequestView[], view: ClusterView): Verdict {
  const anomaly = anomalyOf(request, view);
  const missed = all.find(({ request: id }) => id === request.missed?.request);
  if (missed?.op === 'put') return { text: `stale: missed ${valuePreviewText(missed.value)}`, tone: 'warn' };
  if (anomaly !== undefined && anomaly.kind !== 'backward') return { text: anomaly.label, tone: 'warn' };
  if (request.outcome === 'failed' && request.needed > request.answered && request.quorum !== undefined)
    return { text: `${verdictOf(request).text} · ${quorumName(request)}=${request.needed} not reached`, tone: 'bad' };
  if (request.op !== 'get' || request.outcome !== 'ok' || request.siblings?.length === 0) return verdictOf(request);
  const newer = all.find(({ request: id }) => id === request.wentBack?.request);
  if (newer === undefined) return verdictOf(request);
  return { text: `not linearizable: misses what ${clientNameOf(newer)} read earlier`, tone: 'bad' };
}
