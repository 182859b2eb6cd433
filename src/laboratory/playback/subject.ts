// Completes the subject of the screen: the one key and the one request that every part of it shows. The views' models
// take both as given.

import type { RequestId } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { ClusterView, KeyView } from '#simulator/trace/views/views.ts';
import type { StepChoice } from '../guidance/guidance';
import { isLoaded } from '../selectors/running-load';
import type { Subject } from './playback';

/** Above this many events, a key is not switched automatically, because each switch rescans the trace. */
const LONG_TRACE = 20_000;
const CANDIDATES = { recent: 30, oldest: 100 } as const;

interface SubjectSources {
  /** The key that the caption or the user has named. */
  readonly key?: string | undefined;
  readonly caption?: Beat | undefined;
  readonly selectedRequest?: RequestId | undefined;
  /** The key in the client's form, which an unused cluster shows. */
  readonly formKey?: string | undefined;
  readonly step?: StepChoice | undefined;
  /** The request of the latest caption that had one. A lesson falls back on it. */
  readonly lastNarrated?: RequestId | undefined;
  /** What was shown last. Under traffic it stays. */
  readonly previous?: Subject | undefined;
}

/**
 * The request is the caption's, or else the selected one, or else the latest that was sent by hand. Outside a lesson, it
 * is always one for the key.
 */
export function subjectIn(view: ClusterView, sources: SubjectSources): Pick<Subject, 'key' | 'request'> {
  const { caption, selectedRequest, step, lastNarrated, previous } = sources;
  const key = sources.key ?? (step === undefined ? defaultKey(view, sources) : undefined);
  const requests = [...view.requests.recent.values()].filter((request) => step !== undefined || request.key === key);
  const withId = (id: RequestId | undefined) => requests.find(({ request }) => request === id);

  // A read repair names no request, but belongs to the get that caused it.
  const narrated =
    caption?.topic === 'read-repair' && caption.request === undefined && step === undefined
      ? requests.findLast(({ op, startedAt }) => op === 'get' && startedAt <= caption.at)
      : withId(caption?.request);
  const selected = withId(selectedRequest);
  const named = step?.isPlaying === false ? (selected ?? narrated) : (narrated ?? selected);
  const byHand = requests.findLast(({ request }) => !isLoadRequest(request));
  const earlier = step === undefined ? (byHand ?? withId(previous?.request)) : withId(lastNarrated);

  return {
    key: key ?? named?.key ?? (step?.needsKey ? defaultKey(view, {}) : undefined),
    request: (named ?? earlier ?? requests.at(-1))?.request,
  };
}

function defaultKey(view: ClusterView, { caption, formKey, previous }: SubjectSources): string | undefined {
  const { requests, records, versions, loads, ring, counts } = view;
  if ([requests.recent, records.open, versions, loads.all].every(({ size }) => size === 0))
    return ring.change === undefined && caption?.topic !== 'ring' ? formKey || undefined : undefined;

  const latest = [...requests.recent.values()].at(-1);
  const isLong = counts.events > LONG_TRACE;
  const isBusy = isLoaded(view) || (isLong && latest?.outcome === 'running');
  if (isBusy && versions.has(previous?.key ?? '')) return previous?.key;

  const untraced = [...loads.all.values()].find(({ plan }) => plan.trace !== 'all');
  const notable = notableKey(view, isLong ? previous?.key : undefined);
  return notable ?? (untraced && `${untraced.plan.prefix}1`) ?? (isBusy ? previous?.key : latest?.key);
}

/** Picks a key with siblings, else one whose replicas differ, else the latest. `preferred` wins ties. */
function notableKey({ versions, requests }: ClusterView, preferred: string | undefined): string | undefined {
  const names = [...requests.recent.values()]
    .slice(-CANDIDATES.recent)
    .map(({ key }) => key)
    .concat(preferred ?? [])
    .reverse();
  for (const name of versions.keys()) if (names.push(name) >= CANDIDATES.recent + CANDIDATES.oldest) break;

  const keys = names.flatMap((name) => versions.get(name) ?? []);
  const hasSiblings = ({ holders }: KeyView) => [...holders.values()].some(({ holds }) => holds.length > 1);
  const replicasDiffer = ({ holders }: KeyView) => new Set([...holders.values()].map(({ holds }) => holds[0])).size > 1;
  return (keys.find(hasSiblings) ?? keys.find(replicasDiffer) ?? keys[0])?.key;
}
