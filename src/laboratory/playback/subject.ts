// Completes the subject of the screen: the one key and the one request that every part of it shows. The views' models
// take both as given.

import type { RequestId } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import type { StepChoice } from '../guidance/guidance';
import type { Subject } from './playback';

interface SubjectSources {
  /** Undefined if the key box is empty, or if a lesson's step names no key. */
  readonly key?: string | undefined;
  readonly caption?: Beat | undefined;
  readonly selectedRequest?: RequestId | undefined;
  readonly step?: StepChoice | undefined;
  /** The request of the latest caption that had one. A lesson falls back on it. */
  readonly lastNarrated?: RequestId | undefined;
  /** What was shown last. Under traffic, its request stays. */
  readonly previous?: Subject | undefined;
}

/**
 * The request is the caption's, or else the selected one, or else the latest that was sent by hand. Outside a lesson, it
 * is always one for the key.
 */
export function subjectIn(view: ClusterView, sources: SubjectSources): Pick<Subject, 'key' | 'request'> {
  const { key, caption, selectedRequest, step, lastNarrated, previous } = sources;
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
    key: key ?? named?.key,
    request: (named ?? earlier ?? requests.at(-1))?.request,
  };
}
