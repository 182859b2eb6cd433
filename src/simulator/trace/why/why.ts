// Answers "why?" for a request or a key. It chooses no cause: it lists what happened at each replica.

import { assert } from '#base/assert.ts';
import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import { isLoadRequest, loadOf } from '#base/load-request-ids.ts';
import { isOverload } from '#base/reasons.ts';
import { versionId } from '../events/causality';
import { type EventOf, LAB, type LabEvent, type ResponseEvent, type SiblingSummary } from '../events/event';
import { homeReplicasOf, nextHomeReplicasOf, purgeBlockers } from '../facts/home-replicas';
import { hasUntracedLoad, keyStateOf } from '../facts/replicas';
import { missesOnlyTombstone, quorumGaps } from '../facts/stale-reads';
import { deleteUndoneBy, fateOfVersion, fateOfWrite, isLoss, lostWrites } from '../facts/write-fate';
import type { TraceLog } from '../log/trace-log';
import { endedRecord } from '../projections/records';
import { type Named, quorumOf } from '../story/statements/terms';
import { failureOf } from '../story/statements/wording';
import { labelledName, valueName } from '../text/version-names';
import type { ClusterView, FactView, VersionNode } from '../views/views';
import { type Answer, type Load, type RequestSummary, type Row, type Rules, unawareWrite, type Write } from './answer';
import { Evidence, type Inquiry } from './evidence';
import { lagsOf } from './lag';
import { discardedByRead, hasSiblings, undeletedValues, valueUndoing } from './request-results';
import { restoredItemsOf } from './restored-items';
import { contactsOf, noteStanding, oneWayCutAt, rowsOf } from './rows';
import { overwritesUnread, readBehind, writesOf } from './writes';

const MAX_WRITES = 4;
/** The answer for a key follows this many of its latest writes, besides those that are current or lost. */
const RECENT_WRITES = 3;

type Namer = (version: Partial<SiblingSummary>) => Named;

/**
 * Explains a request as of its response. The events before the index `until` decide what became of a write. Returns
 * undefined if the trace does not have the request's beginning.
 */
export function whyRequest(trace: TraceLog, id: RequestId, until = trace.length): Answer | undefined {
  const found = findRequest(trace, id);
  if (found === undefined) return undefined;

  const { op, key, start, via, response, index } = found;
  const moment = trace.copyAtIndex(index);
  const final = op === 'get' || until <= index ? moment : trace.copyAtIndex(until);
  const ownFate = fateOfWrite(final, key, id);
  const undoing = op === 'delete' && response?.outcome === 'ok' ? valueUndoing(final, key, id) : undefined;
  const followsFate = isLoss(ownFate) || undoing !== undefined || (ownFate !== undefined && response?.outcome !== 'ok');
  const later = followsFate ? final : moment;

  const record = found.end && endedRecord(moment.records);
  const miss = record?.missed ?? record?.wentBack;
  const missed = miss && moment.versions.get(key)?.versions.get(versionId(miss.dot));
  const followed = undoing ? withRivals(later, key, [undoing.version]) : versionsBehind(later, id, found, missed);
  const name = namerOf(later, key);
  const result = op === 'get' && response?.outcome === 'ok' ? response : undefined;

  const { evidence, gap } = gather(trace, later, start, {
    followed,
    key,
    request: id,
    name,
    context: result?.context,
  });
  evidence.readUntil(index);

  const at = trace.eventAt(index - 1)?.at ?? found.at;
  const request = evidence.view.requests.recent.get(id);
  const home = request?.preference.length ? request.preference : homeReplicasOf(moment, key);
  if (via !== undefined && response?.node !== via && !evidence.replies.has(via))
    evidence.replies.set(via, { is: 'silent' });
  const primary = response?.reasonData?.code === 'unavailable-primary' ? home[0] : undefined;
  if (via && primary && !evidence.contactOf(primary)) {
    evidence.skip(via, primary);
    evidence.noteContact(primary, at);
  }
  noteStanding(evidence, home, at);
  if (response?.outcome !== 'ok') {
    for (const node of evidence.newOwners) evidence.note(node, { kind: 'new-owner', at });
    for (const [node, phase] of evidence.phases) evidence.note(node, phase);
  }

  const [holder, ...others] = (missed && fateOfVersion(moment, key, missed.id)?.holders) ?? [];
  if (missed && holder && others.length === 0) evidence.note(holder, { kind: 'only-copy', version: name(missed), at });

  const contacts = contactsOf(evidence, [...home, via, others.length === 0 ? holder : undefined]);
  const lags = missed && record?.missed ? lagsOf(evidence, missed, gap !== undefined) : [];
  if (followsFate) evidence.readUntil(until);
  evidence.noteRecoveries();

  const shown = record?.missed ? undefined : miss;
  const earlier = shown && { request: shown.request, at: shown.at, via: entryOf(moment, shown.request) };
  const siblings = response?.outcome === 'ok' ? (response.siblings ?? []) : [];
  const isOwn = ({ dot }: SiblingSummary) => moment.versions.get(key)?.versions.get(versionId(dot))?.request === id;
  const summary: RequestSummary = {
    request: id,
    op,
    client: request?.client,
    via,
    quorum: request?.needed ? quorumOf(request, request.needed) : undefined,
    outcome: response?.outcome ?? (found.end === undefined ? 'unanswered' : 'abandoned'),
    tookUs: at - found.at,
    reported: response && response.outcome !== 'ok' ? failureOf(response) : undefined,
    believedUp: request?.refusal?.reached,
    newReplicas: response?.outcome === 'ok' ? [] : newReplicasOf(moment, evidence, home),
    hasSiblings: response !== undefined && hasSiblings(response),
    undeleted: result ? undeletedValues(moment, result).map(name) : [],
    survivors: siblings.some(isOwn) ? siblings.filter((each) => !isOwn(each)).map(name) : [],
    missed: missed && {
      version: name(missed),
      earlier,
      isRight: record !== undefined && missesOnlyTombstone(moment, record),
    },
  };
  const values = result ? valuesOf(moment, result, name) : [];
  const replyOf = (node: NodeId) => evidence.replies.get(node) ?? ({ is: 'not-asked' } as const);
  const rows = rowsOf(evidence, home, request, contacts, replyOf).map((row) => ({
    ...row,
    oneWayCut: oneWayCutAt(row, moment, () => trace.events({ from: found.at, to: at })),
  }));
  const isBusy =
    isOverload(summary.reported?.reasonData) ||
    rows.some(({ clauses, reply }) => clauses.some(({ kind }) => kind === 'queued') || isOverloaded(reply));
  const loads = loadsDuring(moment, found.at).filter(
    ({ load, prefix }) => isBusy || load === loadOf(id) || key.startsWith(prefix),
  );
  // A write that was losing at its response is no loss if a client has read and replaced it since.
  const writes = writesOf(later, evidence, missed === undefined, result).map((write) =>
    write.request === id && ownFate !== undefined && !followsFate ? { ...write, fate: undefined } : write,
  );
  const restored = result && restoredOf(moment, result, name);
  const unmerged = result && unmergedOf(evidence);
  const answer = {
    key,
    at,
    request: summary,
    values,
    restored,
    unmerged,
    staleRead: staleReadOf(trace, moment, { request: summary, writes }, siblings),
    lags,
    writes,
    loads,
    rows,
    gap,
    rejected: [],
  };

  const write = missed?.request && evidence.requests.get(missed.request);
  // A read that only counts as going backwards can have missed an acknowledged write too. A load's client may be too far
  // away to know of the acknowledgement yet.
  const isByHand = !isLoadRequest(id) && !(missed?.request && isLoadRequest(missed.request));
  const isAcknowledged = record?.missed || (isByHand && (missed?.acknowledged?.at ?? found.at) < found.at);
  const gaps = request && write && isAcknowledged ? quorumGaps(moment, request, write) : [];
  return { ...answer, unlisted: countUnlisted(siblings, writes), rules: rulesOf(moment), allowedBy: gaps };
}

/** Empty unless the change in progress is the one whose new owners the request met. */
function newReplicasOf(view: FactView, { inquiry, newOwners }: Evidence, home: readonly NodeId[]): readonly NodeId[] {
  if (newOwners.length === 0) return [];

  const next = nextHomeReplicasOf(view, inquiry.key);
  const added = next.filter((node) => !home.includes(node));
  return added.length === newOwners.length && added.every((node) => newOwners.includes(node)) ? next : [];
}

/** Explains the get on which a write was based, if one of the siblings is a version that this get missed. */
function staleReadOf(
  trace: TraceLog,
  view: FactView,
  answer: Pick<Answer, 'request' | 'writes'>,
  siblings: readonly SiblingSummary[],
): Answer | undefined {
  const write = answer.request?.hasSiblings && !answer.request.missed ? unawareWrite(answer) : undefined;
  const read = write && readBehind(view, write);
  const miss = read?.missed ?? read?.wentBack;
  const isSibling = miss && siblings.some(({ dot }) => versionId(dot) === versionId(miss.dot));
  return read && isSibling ? whyRequest(trace, read.request) : undefined;
}

function unmergedOf({ merge }: Evidence): Answer['unmerged'] {
  if (merge === undefined || merge.outcome === 'merged') return undefined;

  const removal = merge.conflicts.find(({ ours, theirs }) => ours === undefined || theirs === undefined);
  return { outcome: merge.outcome, paths: merge.conflicts.map(({ path }) => path), removed: removal?.path };
}

function valuesOf(view: FactView, { key, merged, siblings = [] }: ResponseEvent, name: Namer): readonly Named[] {
  if (merged === undefined) return siblings.filter(({ value }) => value !== undefined).map(name);
  if (merged.value === undefined) return [];

  const inputs = siblings.map(({ value }) => value);
  return [{ ...name(merged), text: valueName(view.versions.get(key), merged.value, inputs, 'a merged value') }];
}

function restoredOf(view: FactView, response: ResponseEvent, name: Namer): Answer['restored'] {
  const found = restoredItemsOf(view, response);
  if (found === undefined) return undefined;

  // A source with several functions does not show which one is called.
  const { mergeFunction, mergeCall } = view.cluster.settings ?? {};
  const [declared, ...others] = mergeFunction?.matchAll(/\bfunction\s+([\w$]+)/g) ?? [];
  const functionName = mergeFunction && (mergeCall ?? (others.length === 0 ? declared?.[1] : undefined) ?? '');
  return {
    items: found.items,
    removedBy: name(found.removedBy),
    siblings: response.siblings?.map(name) ?? [],
    functionName,
  };
}

const countUnlisted = (siblings: readonly SiblingSummary[], writes: readonly Write[]): number =>
  siblings.filter(({ dot }) => !writes.some(({ version }) => version.id === versionId(dot))).length;

function rulesOf({ cluster, ring }: FactView): Rules {
  assert(cluster.settings !== undefined, 'a trace with requests must have settings');
  const { n, consistency, replication, conflicts, versioning, hintedHandoff, tombstoneGraceMs } = cluster.settings;
  return {
    n,
    consistency,
    replication,
    conflicts,
    versioning,
    hintedHandoff,
    tombstoneGraceMs,
    tombstoneReap: cluster.settings.tombstoneReap,
    members: ring.members.length,
  };
}

function entryOf({ requests }: FactView, request: RequestId): NodeId | undefined {
  const via = requests.recent.get(request)?.via;
  return via === LAB ? undefined : via;
}

const isOverloaded = (reply: Row['reply']): boolean => reply.is === 'rejected' && reply.because === 'overloaded';

function loadsDuring(view: ClusterView, since: LabTime): readonly Load[] {
  const running = [...view.loads.all.values()].filter(({ endedAt = since }) => endedAt >= since);
  return running.map(({ plan, startedAt }) => ({ ...plan, at: startedAt }));
}

/** Returns the versions that a request wrote, missed or met, and for a read the key's last lost write. */
function versionsBehind(
  view: FactView,
  id: RequestId,
  { op, key, response }: NonNullable<ReturnType<typeof findRequest>>,
  missed: VersionNode | undefined,
): readonly VersionNode[] {
  const versions = [...(view.versions.get(key)?.versions.values() ?? [])];
  const met = response?.reasonData?.code === 'conflict' ? keyStateOf(view, key).siblings : (response?.siblings ?? []);

  const siblings = versions.filter((version) => met.some(({ dot }) => versionId(dot) === version.id)).reverse();
  const isAncestor = ({ id }: VersionNode) => siblings.every(({ parents }) => parents.includes(id));

  const behind = withRivals(view, key, [
    ...(missed ? [missed] : versions.filter(({ request }) => request === id)),
    ...(response ? discardedByRead(view, response).slice(-1) : []).map(({ version }) => version),
    ...(op === 'get' && response?.outcome === 'ok' ? lastLostWrite(view, key) : []),
    ...siblings,
    ...(response?.merged && siblings.length > 1 ? versions.filter(isAncestor) : []),
  ]);

  // One value alone does not show what it overwrote unread.
  const [only, ...others] = behind;
  const previous = only && others.length === 0 ? versions[versions.indexOf(only) - 1] : undefined;
  const isWorthShowing = missed === undefined && (op === 'get' || view.cluster.settings?.consistency === 'cp');
  return isWorthShowing && only && previous && overwritesUnread(view, only, previous) ? [previous, only] : behind;
}

/**
 * Explains a key's replicas after the events before the index `until`. Undefined if the views do not have the key. With
 * `hasLabels`, values are named as in the Versions view: `D2`.
 */
export function whyKey(trace: TraceLog, key: string, until = trace.length, hasLabels = false): Answer | undefined {
  const view = trace.copyAtIndex(until);
  const { key: known, siblings } = keyStateOf(view, key);
  const requests = known === undefined ? [...view.requests.recent.values()].filter((each) => each.key === key) : [];
  // The views may also lack a key because they have evicted it.
  const isEmpty = requests.length > 0 && requests.every((each) => !each.minted && !each.siblings?.length);
  if (known === undefined && !isEmpty) return undefined;

  const recent = [...(known?.versions.values() ?? [])].slice(-RECENT_WRITES).reverse();
  const followed = withRivals(view, key, [...lastLostWrite(view, key), ...siblings.toReversed(), ...recent]);
  const name = namerOf(view, key, hasLabels);
  const { evidence, gap } = gather(trace, view, until, { followed, key, request: undefined, name, context: undefined });
  evidence.readUntil(until);

  const at = trace.eventAt(until - 1)?.at ?? trace.beginsAt;
  const home = homeReplicasOf(view, key);
  noteStanding(evidence, home, at);
  for (const node of purgeBlockers(view, key, at)) {
    evidence.skip(home[0] ?? node, node);
    evidence.noteContact(node, at);
    evidence.note(node, { kind: 'blocks-purge', at });
  }
  evidence.noteRecoveries();

  const rows = rowsOf(evidence, home, undefined, contactsOf(evidence, []), (node) => {
    const held = known?.holders.get(node)?.holds.flatMap((id) => known.versions.get(id) ?? []) ?? [];
    return { is: 'held', versions: held.map(name) };
  });
  const values = siblings.filter(({ value }) => value !== undefined).map(name);
  const writes = writesOf(view, evidence, false);
  const rejected = requests.flatMap(({ op, outcome, request }) =>
    op === 'get' || outcome === 'running' ? [] : request,
  );
  const answer = { key, at, request: undefined, values, lags: [], writes, loads: [], rows, gap, rejected };
  return { ...answer, unlisted: countUnlisted(siblings, writes), rules: rulesOf(view), allowedBy: [] };
}

/** `start` is the index of the attempt's first event, and `index` follows its last: its end, a reload or the trace's. */
function findRequest(trace: TraceLog, id: RequestId) {
  let first: Pick<EventOf<'RequestReceived'>, 'op' | 'key'> | undefined;
  let opening: { readonly start: number; readonly at: LabTime } | undefined;
  let via: NodeId | undefined;
  let end: EventOf<'RequestAnswered' | 'ClientTimedOut'> | undefined;

  let index = trace.nextIndex(trace.firstIndex - 1);
  for (; index < trace.length && end === undefined; index = trace.nextIndex(index)) {
    const event = trace.eventAt(index) as LabEvent;
    if (event.kind === 'LabOpened' && opening !== undefined) break;
    if (!('request' in event) || event.request !== id) continue;

    if (event.kind === 'RequestStalled' || event.kind === 'ClientFailedOver' || event.kind === 'RequestReceived') {
      opening ??= { start: index, at: event.at };
      via ??= event.via ?? (event.node === LAB ? undefined : event.node);
      if (event.op && event.key !== undefined) first ??= { op: event.op, key: event.key };
    } else if (event.kind === 'ClientTimedOut' || event.kind === 'RequestAnswered') {
      if (opening === undefined || (event.node !== via && event.node !== LAB)) continue;
      end = event;
      first ??= { op: event.op, key: event.key };
    }
  }
  const response = end?.kind === 'RequestAnswered' ? end : undefined;
  return first && opening && { ...first, ...opening, via, end, response, index };
}

/** Begins a replay early enough to see the followed versions being written, and no later than the index `latest`. */
function gather(
  trace: TraceLog,
  view: FactView,
  latest: number,
  inquiry: Omit<Inquiry, 'ids' | 'writes'>,
): { readonly evidence: Evidence; readonly gap: Answer['gap'] } {
  const { followed } = inquiry;
  const writes = new Set(followed.flatMap(({ request }) => request ?? []));
  const unseen = new Set(writes);
  const minted = followed.map(({ mintedAt }) => trace.indexAfter(mintedAt));

  let start = Math.max(latest, ...minted);
  while (unseen.size > 0 && start > trace.firstIndex) {
    start = trace.previousIndex(start);
    const event = trace.eventAt(start);
    if (event?.kind === 'RequestReceived') unseen.delete(event.request);
  }

  const from = Math.max(
    trace.firstIndex,
    Math.min(start, latest, ...followed.map(({ mintedAt }) => trace.indexAfter(mintedAt - 1))),
  );
  const evidence = new Evidence(trace, from, { ...inquiry, writes, ids: new Set(followed.map(({ id }) => id)) });
  if (hasUntracedLoad(view, inquiry.key)) return { evidence, gap: 'untraced' };
  return { evidence, gap: unseen.size > 0 || followed.some(({ request }) => !request) ? 'dropped' : undefined };
}

function namerOf(view: FactView, key: string, hasLabels = false): Namer {
  const known = view.versions.get(key);
  return ({ dot, value }) => {
    const id = dot && versionId(dot);
    const label = hasLabels ? known?.versions.get(id ?? '')?.label : undefined;
    return { id, digest: value?.digest, text: (value && label) ?? labelledName(known, { ...(dot && { dot }), value }) };
  };
}

const lastLostWrite = (view: FactView, key: string): readonly VersionNode[] =>
  lostWrites(view, [key])
    .slice(-1)
    .map(({ version }) => version);

/** Adds the write that discarded each version, or the delete that it undid. Returns the first few, oldest first. */
function withRivals(view: FactView, key: string, versions: readonly VersionNode[]): readonly VersionNode[] {
  const all = versions.slice(0, MAX_WRITES).flatMap((version) => {
    const fate = fateOfVersion(view, key, version.id);
    const rival = fate?.kind === 'discarded' ? fate.by : fate && deleteUndoneBy(view, fate);
    return rival === undefined ? [version] : [version, rival];
  });
  const chosen = [...new Set(all)].slice(0, MAX_WRITES);
  return [...(view.versions.get(key)?.versions.values() ?? [])].filter((version) => chosen.includes(version));
}
