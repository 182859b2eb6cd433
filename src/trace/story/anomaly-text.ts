// Words the anomalies of successful requests: stale reads, lost writes, new siblings and ineffective deletes.

import { assertUnreachable } from '../../base/assert';
import { firstAttemptOf } from '../../base/attempts';
import type { RequestId } from '../../base/ids';
import { versionId } from '../events/causality';
import { diagnoseRead, type ReadDiagnosis, respondersOf } from '../facts/read-diagnosis';
import { fateOfWrite, isLoss } from '../facts/write-fate';
import type { FactView, RequestRecord, RequestView } from '../views/views';
import { byValue, fateText, lossText, type Namer } from './fate-text';
import { agree } from './wording';

export interface Anomaly {
  readonly kind: 'stale' | 'lost' | 'siblings' | 'undeleted';
  /** Short label shown in place of the outcome, e.g. `stale`. */
  readonly label: string;
  readonly explanation: string;
}

/** Returns undefined if the request did not succeed or has no anomaly. By default, versions are named by value. */
export function anomalyOf(request: RequestView, view: FactView, name?: Namer): Anomaly | undefined {
  if (request.outcome !== 'ok') return undefined;
  const diagnosis = diagnoseRead(view, request);
  if (diagnosis !== undefined) {
    const explanation = explainMiss(request, diagnosis, name ?? byValue(view, request.key));
    return diagnosis.cause?.kind === 'lost'
      ? { kind: 'lost', label: 'misses a lost write', explanation }
      : { kind: 'stale', label: 'stale', explanation };
  }
  const fate = request.op === 'get' ? undefined : fateOfWrite(view, request.key, request.request);
  if (isLoss(fate)) {
    const isLww = fate.kind === 'discarded' && view.cluster.settings?.conflicts === 'last-write-wins';
    const explanation = fateText(fate, name ?? byValue(view, request.key)).slice(0, -1);
    return { kind: 'lost', label: isLww ? 'ok, but lost to last-write-wins' : 'ok, but lost', explanation };
  }
  const values = request.siblings?.filter(({ value }) => value !== undefined).length ?? 0;
  if (request.op === 'delete' && values > 0) {
    const explanation =
      request.given === undefined
        ? 'The delete was sent without a context, so it removed nothing. Get the key, then delete it'
        : CONCURRENT_WRITE;
    return { kind: 'undeleted', label: values === 1 ? 'not deleted' : `${values} not deleted`, explanation };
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

export const forgottenText = ({ nodes, isWithDisk }: { nodes: readonly string[]; isWithDisk: boolean }): string =>
  isWithDisk ? `lost it with ${agree(nodes, 'its disk', 'their disks')}` : 'no longer had it';

function explainMiss(read: RequestView, { missed, cause }: ReadDiagnosis, name: Namer): string {
  const version = missed === undefined ? 'a write' : name(missed);
  const acknowledged = `${version}, acknowledged at ${(Math.floor((read.missed?.at ?? 0) / 1000) / 1000).toFixed(3)} s`;
  const names = respondersOf(read).map(({ node }) => node);
  const notReceived = `${names.join(' and ') || 'the responding replicas'} had not received ${acknowledged}`;
  switch (cause?.kind) {
    case undefined:
      return `The response lacks ${acknowledged}`;
    case 'lost':
      return `${acknowledged.replace(/^the /, 'The ')}, is lost: ${lossText(cause.fate.kind === 'lost' ? cause.fate.loss : undefined)}`;
    case 'forgotten':
      return `${cause.nodes.join(' and ')} had stored ${acknowledged}, but ${forgottenText(cause)}`;
    case 'hints-delivered':
      return `${cause.nodes.join(' and ')} had stored ${acknowledged}, only as a hint, and had already handed it over`;
    case 'silent':
      return `${notReceived}, and ${cause.nodes.join(' and ')} could not be reached`;
    case 'ring-changed':
      return `${notReceived}: the key's home replicas have changed since`;
    case 'small-quorums':
      return cause.isPerRequest
        ? `With per-request quorums, the read waited for ${read.needed} and the write for ${cause.w} of ${cause.n} replicas, so the two need not overlap: ${notReceived}`
        : `R + W ≤ N: ${notReceived}`;
    case 'read-fallback':
      return `${notReceived}: ${cause.fallbacks[0]?.node} responded as a fallback for ${cause.fallbacks[0]?.standsInFor ?? 'a home replica'}, so the read quorum of ${read.needed} need not overlap the write quorum`;
    case 'write-fallback':
      return `${notReceived}: that write’s quorum included a fallback`;
    default:
      return assertUnreachable(cause);
  }
}
