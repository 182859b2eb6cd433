// Words the anomalies of successful requests: stale reads, lost writes, new siblings and ineffective deletes.

import { firstAttemptOf } from '../../base/attempts';
import type { RequestId } from '../../base/ids';
import { versionId } from '../events/causality';
import { siblingValues } from '../events/response-values';
import { missedVersionOf } from '../facts/stale-reads';
import { fateOfWrite, isLoss } from '../facts/write-fate';
import type { FactView, RequestRecord, RequestView } from '../views/views';
import { byName, fateText, type Namer } from './fate-text';

export interface Anomaly {
  readonly kind: 'stale' | 'lost' | 'siblings' | 'undeleted';
  /** Short label shown in place of the outcome, e.g. `stale`. */
  readonly label: string;
  readonly explanation: string;
}

/** Returns undefined if the request did not succeed or has no anomaly. */
export function anomalyOf(request: RequestView, view: FactView, name: Namer = byName): Anomaly | undefined {
  if (request.outcome !== 'ok') return undefined;

  if (request.missed !== undefined) {
    const missed = missedVersionOf(view, request);
    const explanation = `The read missed ${missed ? name(missed) : 'a write'}, which had been acknowledged`;
    return request.missesLostWrite
      ? { kind: 'lost', label: 'misses a lost write', explanation }
      : { kind: 'stale', label: 'stale', explanation };
  }
  const fate = request.op === 'get' ? undefined : fateOfWrite(view, request.key, request.request);
  if (isLoss(fate)) {
    const isLww = fate.kind === 'discarded' && view.cluster.settings?.conflicts === 'last-write-wins';
    const explanation = fateText(fate, name).slice(0, -1);
    return { kind: 'lost', label: isLww ? 'ok, but lost to last-write-wins' : 'ok, but lost', explanation };
  }
  const values = siblingValues(request).length;
  if (request.op === 'delete' && values > 0) {
    const explanation =
      request.given === undefined
        ? 'The delete was sent without a context, so it removed nothing. Get the key, then delete it'
        : CONCURRENT_WRITE;
    return { kind: 'undeleted', label: values === 1 ? 'a value survives' : `${values} values survive`, explanation };
  }
  if (request.op !== 'put' || values < 2 || request.merged !== undefined) return undefined;
  const isDuplicate = writersOf(view, request).every((writer) => writer === firstAttemptOf(request.request));
  const explanation = isDuplicate
    ? 'A retry stored this put twice'
    : request.given === undefined
      ? 'The put was sent without a context, so it did not replace the existing versions'
      : CONCURRENT_WRITE;
  return { kind: 'siblings', label: `now ${values} siblings`, explanation };
}

/** Returns the request that wrote each version of a response. All attempts of a request count as its first. */
export function writersOf(
  { versions }: FactView,
  { key, siblings = [] }: Pick<RequestView, 'key' | 'siblings'>,
): readonly (RequestId | undefined)[] {
  return siblings.map(({ dot }) => {
    const request = versions.get(key)?.versions.get(versionId(dot))?.request;
    return request && firstAttemptOf(request);
  });
}

/** Says why a request is unanswered: `n2 was paused`. */
export const obstacleText = ({ via, obstacle }: Pick<RequestRecord, 'via' | 'obstacle'>): string =>
  obstacle === 'reload' ? 'the page was reloaded' : `${via} was ${obstacle}`;

const CONCURRENT_WRITE = 'This write was concurrent with another';
