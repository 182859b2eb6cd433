// How a run ended, as plain data: what its clients got, what its keys hold, and what its mechanisms did.
import type { NodeId, RequestId } from '#base/ids.ts';
import type { EventOf, LabEvent, Operation } from '../../trace/events/event';
import { returnedVersions } from '../../trace/events/response-values';
import { homeReplicasOf } from '../../trace/facts/home-replicas';
import { keyStateOf, replicaStatus } from '../../trace/facts/replicas';
import type { TraceLog } from '../../trace/log/trace-log';
import { type Anomaly, anomalyOf } from '../../trace/story/anomaly-text';
import { labelledName, putName } from '../../trace/text/version-names';
import { type Figures, figuresOf } from '../../trace/traffic/figures';
import type { ClusterView, RequestView, VersionNumbers } from '../../trace/views/views';
import { signatureOf } from '../comparison/outcomes';
import { versionNumbersOf } from './original-labels';

/** One value, several siblings or none. */
export interface Values {
  /** As captions name them. Empty if there is no value. */
  readonly names: readonly string[];
  /** Equal for the same values, whatever their names. */
  readonly signature: string;
}

export type Result =
  | { readonly kind: 'unanswered' | 'failed' | 'unknown' }
  | { readonly kind: 'written'; readonly anomaly: Anomaly['kind'] | undefined }
  | { readonly kind: 'read'; readonly anomaly: Anomaly['kind'] | undefined; readonly values: Values };

export interface RequestEnd {
  readonly client: string | undefined;
  readonly op: Operation;
  readonly key: string;
  /** The name of a put's value. */
  readonly written: string | undefined;
  readonly result: Result;
  /** The number of responses that it waited for. */
  readonly needed: number;
  /** The replicas for which a fallback kept this write as a hint. */
  readonly hintsFor: readonly NodeId[];
}

export const REPAIRS = ['hint-delivery', 'read-repair', 'anti-entropy'] as const;
export type Repair = (typeof REPAIRS)[number];

export interface KeyEnd {
  readonly values: Values;
  readonly replicas: readonly NodeId[];
  /** The replicas that lack a current version. */
  readonly stale: readonly NodeId[];
}

export type Suspicion = Pick<EventOf<'NodeSuspected'>, 'at' | 'node' | 'of'>;

export interface Ending {
  /** The user's latest requests, oldest first. */
  readonly requests: ReadonlyMap<RequestId, RequestEnd>;
  /** The keys of those requests. */
  readonly keys: ReadonlyMap<string, KeyEnd>;
  /** The replicas for which any hint was kept, and those that each kind of repair updated. */
  readonly hintsFor: readonly NodeId[];
  readonly repaired: Readonly<Record<Repair, readonly NodeId[]>>;
  /** The suspicions of nodes that had been running throughout their silence, oldest first. */
  readonly falseSuspicions: readonly Suspicion[];
  /** Undefined without generated traffic. */
  readonly figures: Figures | undefined;
  readonly versionNumbers: VersionNumbers;
}

const distinct = (nodes: readonly NodeId[]): readonly NodeId[] =>
  [...new Set(nodes)].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));

export function endingOf(trace: TraceLog): Ending {
  const view = trace.latest();
  const events = trace.events({ from: 0 });
  const requests = [...view.requests.recent.values()].filter(({ request }) => view.requests.own.has(request));
  const keys = new Set(requests.map(({ key }) => key));

  return {
    requests: new Map(requests.map((request) => [request.request, requestEnd(request, view)])),
    keys: new Map([...keys].map((key) => [key, keyEnd(key, view)])),
    hintsFor: distinct(events.flatMap((event) => (event.kind === 'HintStored' ? event.owner : []))),
    repaired: repairedNodes(events.filter((event) => event.kind === 'VersionStored')),
    falseSuspicions: falseSuspicionsIn(events),
    figures: view.loads.all.size > 0 ? figuresOf(view, { request: 0, repair: 0 }) : undefined,
    versionNumbers: versionNumbersOf(view.versions),
  };
}

function requestEnd(request: RequestView, view: ClusterView): RequestEnd {
  const { client, op, key, needed, replicas } = request;
  const written = op === 'put' ? putName(view.versions.get(key), request) : undefined;
  const stored = op === 'get' ? [] : replicas.filter(({ state }) => state === 'acknowledged');
  const hintsFor = distinct(stored.flatMap(({ standsInFor }) => standsInFor ?? []));
  return { client, op, key, written, result: resultOf(request, view), needed, hintsFor };
}

function resultOf(request: RequestView, view: ClusterView): Result {
  const { outcome, op, key } = request;
  if (outcome !== 'ok') return { kind: outcome === 'running' ? 'unanswered' : outcome };

  const anomaly = anomalyOf(request, view)?.kind;
  if (op !== 'get') return { kind: 'written', anomaly };
  return { kind: 'read', anomaly, values: valuesOf(returnedVersions(request), key, view) };
}

function valuesOf(versions: ReturnType<typeof returnedVersions>, key: string, view: ClusterView): Values {
  const signature = signatureOf(versions.map(({ value }) => value));
  const names = signature === '' ? [] : versions.map((version) => labelledName(view.versions.get(key), version));
  return { names, signature };
}

function keyEnd(key: string, view: ClusterView): KeyEnd {
  const state = keyStateOf(view, key);
  const replicas = distinct(homeReplicasOf(view, key));
  const stale = replicas.filter((node) => replicaStatus(state, node).lacks.length > 0);
  return { values: valuesOf(state.siblings, key, view), replicas, stale };
}

/** A repair that left a replica's versions as they were does not count. */
function repairedNodes(stores: readonly EventOf<'VersionStored'>[]): Ending['repaired'] {
  const held = new Map<string, string>();
  const changes = stores.filter(({ node, key, siblings }) => {
    const before = held.get(`${node} ${key}`);
    const after = JSON.stringify(siblings.map(({ dot }) => dot));
    held.set(`${node} ${key}`, after);
    return before !== after;
  });

  const by = (repair: Repair) =>
    distinct(changes.flatMap(({ node, cause }) => (cause === repair && node !== 'lab' ? node : [])));
  return { 'hint-delivery': by('hint-delivery'), 'read-repair': by('read-repair'), 'anti-entropy': by('anti-entropy') };
}

function falseSuspicionsIn(events: readonly LabEvent[]): readonly Suspicion[] {
  const stoppedUntil = new Map<NodeId, number>();
  const suspicions: Suspicion[] = [];
  for (const event of events) {
    if (event.kind === 'NodeKilled' || event.kind === 'NodeCrashed' || event.kind === 'NodePaused')
      stoppedUntil.set(event.subject, Number.POSITIVE_INFINITY);
    else if (event.kind === 'NodeStarted' || event.kind === 'NodeResumed') stoppedUntil.set(event.subject, event.at);
    else if (event.kind === 'NodeSuspected' && (stoppedUntil.get(event.of) ?? 0) <= event.lastRoseAt)
      suspicions.push(event);
  }
  return suspicions;
}
