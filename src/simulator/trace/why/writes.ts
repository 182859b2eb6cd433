// Describes the writes that an answer to "why?" refers to.
import { firstAttemptOf } from '#base/attempts.ts';
import type { NodeId } from '#base/ids.ts';
import { isLoadRequest, loadOf } from '#base/load-request-ids.ts';
import { covers } from '../events/causality';
import type { Clock, ResponseEvent } from '../events/event';
import { isGone } from '../facts/faults';
import { ancestorsOf, isSameWrite } from '../facts/overwrite';
import { hasUntracedLoad, responseStatus } from '../facts/replicas';
import { fateOfVersion, isLoss } from '../facts/write-fate';
import { quorumOf } from '../story/statements/terms';
import { failureOf } from '../story/statements/wording';
import type { ClusterView, FactView, RequestView, VersionNode } from '../views/views';
import type { Write } from './answer';
import type { Evidence } from './evidence';
import { discardedByRead, hadReadNothing } from './request-results';

/** Whether `write` replaced the acknowledged `previous` without a context or, in `cp`, overlapped it. */
export function overwritesUnread({ cluster }: FactView, write: VersionNode, previous: VersionNode): boolean {
  if (previous.acknowledged === undefined || write.acknowledged === undefined) return false;
  if (cluster.settings?.consistency === 'cp') return write.acknowledged.startedAt < previous.acknowledged.at;
  return write.overwrote?.includes(previous.id) === true;
}

/** With `showsOverwrites`, a write that replaced another without a context says so even under last-write-wins. */
export function writesOf(
  view: ClusterView,
  evidence: Evidence,
  showsOverwrites: boolean,
  read?: ResponseEvent,
): readonly Write[] {
  const { key, followed, name } = evidence.inquiry;
  const { conflicts, consistency } = view.cluster.settings ?? {};
  const fates = followed.map(({ id }) => fateOfVersion(view, key, id));
  const leftOut = read ? discardedByRead(view, read).map(({ version }) => version) : [];
  const all = [...(view.versions.get(key)?.versions.values() ?? [])];
  const isOutranked = ({ mintedAt, writtenMs = 0 }: VersionNode) =>
    followed.some((other) => other.mintedAt < mintedAt && (other.writtenMs ?? 0) > writtenMs);
  const doStampsDecide =
    conflicts === 'last-write-wins' &&
    (leftOut.length > 0 || fates.some((fate) => fate?.kind === 'discarded') || followed.some(isOutranked));

  return followed.flatMap((version, i): Write | [] => {
    const { request, coordinator, mintedAt: at, acknowledged, writtenMs = 0, skewMs = 0 } = version;
    if (request === undefined) return [];

    const fate = fates[i];
    const isBack = fate !== undefined && 'undoes' in fate && fate.undoes !== undefined;
    const loss = isLoss(fate) ? fate.kind : leftOut.includes(version) && 'discarded';
    const holders = isLoss(fate) || hasUntracedLoad(view, key) ? [] : (fate?.holders ?? []);
    const sent = evidence.requests.get(request);
    const response = evidence.responses.get(request);
    const readsFirst = isLoadRequest(request) && view.loads.all.get(loadOf(request))?.plan.blind === false;
    const isCorrected = skewMs !== 0 && view.nodes.get(coordinator)?.clock === undefined;

    // In `cp`, a version's context is what its coordinator knew, and a client's context names only the newest version.
    const context = consistency === 'cp' && sent ? (sent.given ?? []) : version.context;
    const isRival = (other: VersionNode) =>
      consistency === 'cp'
        ? overwritesUnread(view, version, other)
        : conflicts !== 'last-write-wins' ||
          doStampsDecide ||
          (showsOverwrites && overwritesUnread(view, version, other));
    const base = all.find(({ id, dot }) => version.parents.join() === id && covers(context, dot));
    const unseen = followed
      .slice(0, i)
      .filter((other) => sent !== undefined && isRival(other) && !covers(context, other.dot));
    return {
      version: name(version),
      base: base && name(base),
      request,
      client: version.client,
      coordinator,
      at,
      quorum: sent?.needed ? quorumOf(sent, sent.needed) : undefined,
      reported: response && response.outcome !== 'ok' ? failureOf(response) : undefined,
      acknowledgedBy: acknowledged?.by,
      storedOn: response && response.outcome !== 'ok' ? holders.toSorted() : [],
      unseen: unseen.map(name),
      omitsAncestor: unseen.some((other) => ancestorsOf(context, all).includes(other)),
      isBlind: context.length === 0,
      hadReadNothing:
        context.length === 0 && (isLoadRequest(request) ? readsFirst : hadReadNothing(view, key, version)),
      isLate: version.late !== undefined,
      isDuplicate: !acknowledged && all.some((twin) => twin.acknowledged && isSameWrite(twin, version)),
      isRepeated: response?.outcome === 'unknown' && followed.slice(i + 1).some((later) => repeats(later, version)),
      stamp: doStampsDecide ? { ms: writtenMs, skewMs, isCorrected } : undefined,
      fate: loss || (isBack ? 'resurrected' : undefined),
      strandedOn: fate?.kind === 'lost' ? strandedHolders(view, key, version, fate.loss?.nodes) : [],
    };
  });
}

const isSameContext = (one: Clock, other: Clock): boolean =>
  one.every((entry) => covers(other, entry)) && other.every((entry) => covers(one, entry));

/**
 * Returns the last get of the write's client that returned its context. A load's client reads just before it writes,
 * through the same node. Undefined if there was no such get, or the view has evicted it.
 */
export function readBehind({ requests }: FactView, write: Write): RequestView | undefined {
  const sent = requests.recent.get(firstAttemptOf(write.request));
  if (sent === undefined || (write.isBlind && !write.hadReadNothing)) return undefined;

  const isOfClient = ({ request, client, via }: RequestView) =>
    isLoadRequest(sent.request)
      ? isLoadRequest(request) && loadOf(request) === loadOf(sent.request) && via === sent.via
      : !isLoadRequest(request) && client === sent.client;
  const reads = [...requests.recent.values()]
    .filter((each) => each.op === 'get' && each.outcome === 'ok' && each.key === sent.key && isOfClient(each))
    .filter(({ answeredAt = 0, context }) => answeredAt <= sent.startedAt && isSameContext(context, sent.given ?? []));
  return reads.sort((a, b) => (a.answeredAt ?? 0) - (b.answeredAt ?? 0)).at(-1);
}

/** Whether a client sent the same put again, without having seen the first. */
const repeats = (later: VersionNode, first: VersionNode): boolean =>
  later.client === first.client &&
  first.value !== undefined &&
  later.value?.digest === first.value.digest &&
  JSON.stringify(later.context) === JSON.stringify(first.context);

const strandedHolders = (view: FactView, key: string, { id }: VersionNode, nodes: readonly NodeId[] = []) =>
  nodes
    .filter((node) => isGone(view, node) && !view.ring.discarding.has(node))
    .filter((node) => responseStatus(view, key, node).holds.includes(id))
    .sort();
