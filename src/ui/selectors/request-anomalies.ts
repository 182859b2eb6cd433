// Detects anomalies in successful requests: stale reads, lost writes, new siblings and ineffective deletes.
import type { ClusterView, ReplicaView, RequestView } from '../../trace/views/views';
import { clockText } from '../format/numbers';
import { needSameDatacenterQuorum } from './quorum-conditions';

export interface Anomaly {
  readonly kind: 'stale' | 'lost' | 'siblings' | 'undeleted';
  /** Short label shown in place of the outcome, e.g. `stale`. */
  readonly label: string;
  readonly explanation: string;
}

/** Returns undefined if the request did not succeed or has no anomaly. */
export function anomalyOf(request: RequestView, view: ClusterView): Anomaly | undefined {
  if (request.outcome !== 'ok') return undefined;
  if (request.missed !== undefined)
    return { kind: 'stale', label: 'stale', explanation: explainStaleRead(request, view) };
  if (request.overruledBy !== undefined)
    return { kind: 'lost', label: 'ok, but lost to last-write-wins', explanation: explainLostWrite(request, view) };
  const values = request.siblings?.filter(({ value }) => value !== undefined).length ?? 0;
  if (request.op === 'delete' && values > 0) {
    const explanation =
      request.given === undefined
        ? 'The delete was sent without a context, so it removed nothing. Get the key, then delete it'
        : CONCURRENT_WRITE;
    return { kind: 'undeleted', label: values === 1 ? 'not deleted' : `${values} not deleted`, explanation };
  }
  if (request.op !== 'put' || values < 2 || request.merged !== undefined) return undefined;
  const explanation =
    request.given === undefined
      ? 'The put was sent without a context, so it did not replace the existing versions'
      : CONCURRENT_WRITE;
  return { kind: 'siblings', label: `now ${values} siblings`, explanation };
}

const CONCURRENT_WRITE = 'This write was concurrent with another';

const versionLabel = (view: ClusterView, key: string, id: string): string =>
  view.versions.get(key)?.versions.get(id)?.label ?? id;

function explainStaleRead(request: RequestView, view: ClusterView): string {
  const { missed, key, needed } = request;
  if (missed === undefined) return '';
  const version = versionLabel(view, key, `${missed.dot.actor}:${missed.dot.counter}`);
  const answered = request.replicas.filter((replica) => answeredInTime(request, replica));
  const names = answered.map(({ node }) => node).join(' and ');
  const notHeard = `${names === '' ? 'the responding replicas' : names} had not received ${version}, acknowledged at ${clockText(missed.at)}`;
  const silent = request.replicas.filter(({ state }) => state !== 'acknowledged').map(({ node }) => node);
  if (request.all) return `${notHeard}, and ${silent.join(' and ')} could not be reached`;
  const { settings } = view.cluster;
  const write = view.requests.recent.get(missed.request);
  if (settings === undefined || write === undefined) return notHeard; // the write's quorum is no longer known
  if (needed + write.needed <= settings.n && !needSameDatacenterQuorum(request, write, view))
    return request.quorum === undefined && write.quorum === undefined
      ? `R + W ≤ N: ${notHeard}`
      : `With per-request quorums, the read waited for ${needed} and the write for ${write.needed} of ${settings.n} replicas, so the two need not overlap: ${notHeard}`;
  const fallbackReplica = answered.find(({ role }) => role === 'fallback');
  if (fallbackReplica !== undefined)
    return `${notHeard}: ${fallbackReplica.node} responded as a fallback for ${fallbackReplica.standsInFor ?? 'a home replica'}, so the read quorum of ${needed} need not overlap the write quorum`;
  return `${notHeard}: that write was stored on fallbacks`;
}

export const answeredInTime = ({ answeredAt, startedAt }: RequestView, { state, ms }: ReplicaView): boolean =>
  state === 'acknowledged' && ms !== undefined && answeredAt !== undefined && ms <= (answeredAt - startedAt) / 1000;

function explainLostWrite({ overruledBy, minted, key }: RequestView, view: ClusterView): string {
  if (overruledBy === undefined || minted === undefined) return '';
  const winner = versionLabel(view, key, `${overruledBy.dot.actor}:${overruledBy.dot.counter}`);
  return `${winner} was concurrent with this write and replaced it because it has the later timestamp (${clockText(Math.round(overruledBy.writtenMs * 1000))})`;
}
