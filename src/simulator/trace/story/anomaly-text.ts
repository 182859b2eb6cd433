// Words the anomalies of successful requests: stale reads, lost writes, new siblings and ineffective deletes.

import { firstAttemptOf } from '#base/attempts.ts';
import type { RequestId } from '#base/ids.ts';
import { versionId } from '../events/causality';
import { siblingValues } from '../events/response-values';
import { missedVersionOf } from '../facts/stale-reads';
import { fateOfWrite, isLoss, KeyFates } from '../facts/write-fate';
import type { FactView, RequestRecord, RequestView, VersionNode } from '../views/views';
import { byName, fateText, type Namer } from './fate-text';

export interface Anomaly {
  readonly kind: 'stale' | 'backward' | 'resurrected' | 'lost' | 'siblings' | 'undeleted';
  /** Short label shown in place of the outcome, e.g. `stale`. */
  readonly label: string;
  readonly explanation: string;
}

/** Returns undefined if the request did not succeed or has no anomaly. */
export function anomalyOf(request: RequestView, view: FactView, name: Namer = byName): Anomaly | undefined {
  if (request.outcome !== 'ok') return undefined;

  const deleted = request.op === 'get' ? deletedValueOf(request, view) : undefined;
  if (deleted !== undefined)
    return {
      kind: 'resurrected',
      label: 'resurrected',
      explanation: `The read returned ${name(deleted)}, which had been deleted`,
    };

  if (request.missed !== undefined) {
    const missed = missedVersionOf(view, request);
    const explanation = `The read missed ${missed ? name(missed) : 'a write'}, which had been acknowledged`;
    return request.missesLostWrite
      ? { kind: 'lost', label: 'misses a lost write', explanation }
      : { kind: 'stale', label: 'stale', explanation };
  }
  if (request.wentBack !== undefined) {
    const id = versionId(request.wentBack.dot);
    const seen = view.versions.get(request.key)?.versions.get(id);
    const explanation = `An earlier read had already returned ${seen ? name(seen) : id}, so the reads are not linearizable`;
    return { kind: 'backward', label: 'goes backwards', explanation };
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

/** Returns a value that a read returned although the tombstone of its delete had been purged by then. */
function deletedValueOf({ key, siblings = [], startedAt }: RequestView, view: FactView): VersionNode | undefined {
  const versions = view.versions.get(key)?.versions;
  const isPurged = (version: VersionNode | undefined) => version?.purge !== undefined && version.purge.at < startedAt;
  if (versions === undefined || ![...versions.values()].some(isPurged)) return undefined;

  const fates = new KeyFates(view, key);
  return siblings
    .flatMap(({ dot }) => versions.get(versionId(dot)) ?? [])
    .find((version) => fates.deleteUndoneBy(version, isPurged));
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
