// What the Overview is about at one moment: a key, a request and a beat.
import type { RequestId } from '../../../../base/ids';
import { isLoadRequest } from '../../../../base/load-request-ids';
import type { Beat } from '../../../../trace/story/beat';
import type { ClusterView, RequestView } from '../../../../trace/views/views';
import type { Moment } from '../../common/moment';
import { requestInFocus } from './participants';

export interface RingChoices {
  /** A key that has just been typed, which takes the place of the caption's. */
  readonly typedKey?: string | undefined;
  /** The form's key, before the first request. */
  readonly previewedKey?: string | undefined;
  readonly hidesUserText?: boolean;
  readonly isPartitioned?: boolean;
  /** The start of a lesson's step, and the request that it is about. */
  readonly step?: { readonly from: number; readonly request: RequestId | undefined } | undefined;
}

export interface RingModel {
  readonly key: string | undefined;
  /** False if a student may have typed the key's name, and that must stay hidden. */
  readonly isNamed: boolean;
  readonly beat: Beat | undefined;
  readonly request: RequestView | undefined;
  /** That request, while it is open or the caption describes it. */
  readonly followed: RequestView | undefined;
  /** The request whose timers are drawn. A lesson step keeps it after it has finished. */
  readonly timed: RequestView | undefined;
}

export function ringModel(
  { view, selection, caption }: Pick<Moment, 'view' | 'selection' | 'caption'>,
  { typedKey, previewedKey, hidesUserText, isPartitioned, step }: RingChoices = {},
): RingModel {
  const beat = typedKey !== undefined && typedKey !== (caption?.key ?? typedKey) ? undefined : caption;
  const followedKey = typedKey ?? selection.key ?? previewedKey ?? (hidesUserText || step ? undefined : beat?.key);

  // Ignore a request from an earlier lesson step, unless it is selected.
  const inFocus = requestInFocus(view, step?.request ?? beat?.request ?? selection.request, followedKey);
  const isCurrent = inFocus && (inFocus.request === selection.request || inFocus.startedAt >= (step?.from ?? 0));
  const request = isCurrent ? inFocus : undefined;
  const followed = request?.closedAt === undefined || beat?.request === request.request ? request : undefined;

  // Without a selection, the cards keep the last request's key through beats that name none, such as a crash.
  const namedKey = followedKey ?? (hidesUserText ? undefined : request?.key);
  const needsKey = isPartitioned || (beat !== undefined && beat.topic !== 'ring');

  return {
    key: namedKey ?? (needsKey && step === undefined ? lastRequestSince(view, 0)?.key : undefined),
    isNamed: !hidesUserText || namedKey !== undefined,
    beat,
    request,
    followed,
    timed: step === undefined ? followed : (request ?? lastRequestSince(view, step.from)),
  };
}

const lastRequestSince = ({ requests }: ClusterView, from: number): RequestView | undefined =>
  [...requests.recent.values()].findLast(({ request, startedAt }) => startedAt >= from && !isLoadRequest(request));
