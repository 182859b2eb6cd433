// The beats for a request's response: its outcome, and why it was stale, made siblings or did not succeed.
import type { NodeId } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import type { UnmetCondition } from '#base/reasons.ts';
import { covers, versionId } from '../events/causality';
import { LAB, type SiblingSummary } from '../events/event';
import { isResponsive, obstacleBetween } from '../facts/faults';
import { forgottenAncestors, isSameWrite } from '../facts/overwrite';
import { keyStateOf } from '../facts/replicas';
import {
  findBackwardRead,
  missedVersionOf,
  quorumGaps,
  readersOf,
  returnsLaterWrite,
  revealsUnknownWrite,
} from '../facts/stale-reads';
import { deleteUndoneBy, fateOfVersion, sawOnlyDuplicate, survivesDelete } from '../facts/write-fate';
import type { RequestView } from '../views/views';
import type { Draft } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import { findDroppedChanges } from './dropped-beats';
import { tombstoneFate } from './fate-text';
import type { ReadResult } from './statements/response-statements';
import type { Statement, StatementOfKind } from './statements/statement';
import { MAX_NAMED_VERSIONS, quorumOf } from './statements/terms';
import { failureOf } from './statements/wording';
import { entryNodes, operationOf, responseTexts, type StoryRequest } from './story-request';

type Response = NodeEvent<'RequestAnswered'>;

export type Sentence = Pick<Draft, 'statement' | 'details' | 'tone' | 'nodes'>;

/** Returns the response's sentence, followed by those that explain it. */
export function describeResponse(
  request: StoryRequest,
  response: Response,
  facts: ClusterFacts,
): readonly [Sentence, ...Sentence[]] {
  if (response.outcome !== 'ok')
    return [describeFailure(request, response, facts), ...explainFailure(request, response)];
  if (response.op !== 'get') return describeWrite(request, response, facts);
  return [...describeRead(request, response, facts), ...explainBackwardRead(response, facts)];
}

export function describeRoutineRequest(request: StoryRequest, response: Response, facts: ClusterFacts): Sentence {
  const responses = { by: request.responders, quorum: quorumOf(request.received, response.needed) };
  const step = request.forwarding?.statement;
  const forwarding = step?.kind === 'request-forwarded' ? { node: step.node, to: step.to } : undefined;
  const statement: Statement =
    response.op === 'get'
      ? { kind: 'routine-read', ...resultOf(request, response, facts), key: facts.keyName(response.key), ...responses }
      : { kind: 'routine-write', ...operationOf(request, facts), ...responses, forwarding };
  return { statement, tone: 'success', nodes: nodesOf(request) };
}

const nodesOf = ({ received, responders }: StoryRequest): readonly NodeId[] => [
  ...new Set([received.node, ...responders]),
];

const valuesOf = ({ siblings = [] }: Pick<Response, 'siblings'>): readonly SiblingSummary[] =>
  siblings.filter(({ value }) => value !== undefined);

const respondersOf = ({ responders: by }: StoryRequest, { view }: ClusterFacts) => ({
  by,
  stopped: by.filter((node) => !isResponsive(view, node)),
});

/** The replicas that can still respond. Their messages are in the picture while the caption names the others. */
function stragglersOf({ request, node }: Response, { view, settings }: ClusterFacts): readonly NodeId[] {
  const { coordinator, replicas = [] } = view.requests.recent.get(request) ?? {};
  if (coordinator !== node || settings?.consistency !== 'ap') return [];

  const waiting = replicas.flatMap((replica) => (replica.state === 'waiting' ? replica.node : []));
  return waiting.filter((replica) => replica !== node && obstacleBetween(view, node, replica) === undefined);
}

const caution = (statement: Statement, nodes: readonly NodeId[]): Sentence => ({ statement, tone: 'waiting', nodes });

function resultOf({ received: { client } }: StoryRequest, response: Response, facts: ClusterFacts): ReadResult {
  const { node, key, merged } = response;
  if (merged === undefined) {
    const values = valuesOf(response);
    const named = values.length === 1 ? values.map((only) => facts.labelled(key, only)) : facts.names(key, values);
    return { node, client, values: named };
  }

  return {
    node,
    client,
    values: merged.value === undefined ? [] : [facts.nameOfMerge(key, merged.value, valuesOf(response))],
  };
}

function describeRead(request: StoryRequest, response: Response, facts: ClusterFacts): [Sentence, ...Sentence[]] {
  const { key, siblings = [], merged, needed } = response;
  const nodes = nodesOf(request);
  const result = resultOf(request, response, facts);
  const quorum = quorumOf(request.received, needed);
  const read = facts.view.requests.recent.get(response.request);

  if (read?.missed !== undefined) {
    const version = missedVersionOf(facts.view, read);
    const missed = version && facts.name(key, version);
    const isConcurrent = version !== undefined && returnsLaterWrite(facts.view, read, version);
    const isLost = read.missesLostWrite === true;
    const statement = { kind: 'read-stale', ...result, quorum, missed, isConcurrent, isLost } as const;
    if (isLost) return [{ statement, tone: 'failure', nodes }];

    const writers = version?.acknowledged?.by ?? [];
    if (writers.length === 0) return [caution(statement, nodes)];

    const write = facts.view.requests.recent.get(read.missed.request);
    const miss = { missed, readers: readersOf(read), writers, gap: write && quorumGaps(facts.view, read, write)[0] };
    const involved = [...new Set([...request.responders, ...writers])];
    return [caution(statement, nodes), caution({ kind: 'stale-read-explained', ...miss }, involved)];
  }

  if (merged !== undefined && siblings.length > 1) {
    const statement = { kind: 'read-merged', ...result, siblings: siblings.length } as const;
    return [{ statement, tone: 'success', nodes }, ...explainSiblings(key, siblings, facts, nodes)];
  }

  const write = read && findOverlappingWrite(read, facts);
  const overlap = write && ({ kind: 'read-overlaps-write', ...result, write: facts.name(key, write) } as const);
  if (valuesOf(response).length > 1) {
    const causes = [...explainSiblings(key, siblings, facts, nodes), ...explainFailedMerge(request)];
    return [caution(overlap ?? { kind: 'read-siblings', ...result }, nodes), ...causes];
  }

  const [only] = valuesOf(response);
  const fate = only && fateOfVersion(facts.view, key, versionId(only.dot));
  const undone = fate && deleteUndoneBy(facts.view, fate);
  if (undone !== undefined && facts.isFullyTraced)
    return [caution({ kind: 'read-resurrected', ...result, tombstone: tombstoneFate(undone) }, nodes)];

  if (fate !== undefined && siblings.length > 1 && survivesDelete(facts.view, fate))
    return [caution({ kind: 'read-survivor', ...result }, nodes), ...explainSiblings(key, siblings, facts, nodes)];

  if (read !== undefined && fate !== undefined && revealsUnknownWrite(facts.view, read, fate.version))
    return [
      { statement: { kind: 'read-reveals-write', ...result }, tone: 'neutral', nodes },
      ...explainSiblings(key, siblings, facts, nodes),
    ];

  if (overlap !== undefined) return [caution(overlap, nodes)];

  const differ = new Set(responseTexts(request).filter((text) => text !== undefined)).size > 1;
  const best = facts.settings?.conflicts === 'last-write-wins' ? 'latest-timestamp' : 'newest';
  const choice = differ && result.values.length > 0 ? best : undefined;
  const responses = { ...respondersOf(request, facts), stragglers: stragglersOf(response, facts), quorum };
  return [{ statement: { kind: 'read-returned', ...result, ...responses, choice }, tone: 'success', nodes }];
}

/** Returns a write that was in progress when the read began, and that the read did not return. */
function findOverlappingWrite({ key, startedAt, siblings = [] }: RequestView, { view, settings }: ClusterFacts) {
  if (settings?.conflicts === 'last-write-wins') return undefined; // its timestamp may have lost

  return keyStateOf(view, key).siblings.find(({ id, request }) => {
    const write = request && !isLoadRequest(request) && view.requests.recent.get(request);
    const overlaps = write && write.startedAt < startedAt && (write.answeredAt ?? Number.POSITIVE_INFINITY) > startedAt;
    return overlaps && !siblings.some(({ dot }) => versionId(dot) === id);
  });
}

// A read that missed an acknowledged write is explained as stale instead.
function explainBackwardRead({ request, key }: Response, facts: ClusterFacts): Sentence[] {
  const read = facts.view.requests.recent.get(request);
  const fate = read === undefined || read.missed !== undefined ? undefined : findBackwardRead(facts.view, read);
  if (fate === undefined) return [];

  const { version, holders } = fate;
  return [caution({ kind: 'read-went-back', missed: facts.name(key, version), holders }, holders)];
}

function explainFailedMerge({ merge }: StoryRequest): Sentence[] {
  if (merge === undefined || merge.outcome === 'merged') return [];

  const { node, outcome, conflicts } = merge;
  return [caution({ kind: 'merge-failed', node, outcome, paths: conflicts.map(({ path }) => path) }, [node])];
}

/** Names the latest sibling whose writer had not seen another one. Empty if the trace lacks such a pair of writes. */
export function explainSiblings(
  key: string,
  siblings: readonly SiblingSummary[],
  facts: ClusterFacts,
  nodes: readonly NodeId[],
): Sentence[] {
  const [later, ...earlier] = siblings
    .flatMap(({ dot }) => facts.write(key, dot) ?? [])
    .sort((a, b) => b.mintedAt - a.mintedAt);
  const forgotten = later ? forgottenAncestors(facts.view, key, later) : [];
  const concurrent = earlier.filter(
    (other) => later !== undefined && !covers(later.context, other.dot) && !forgotten.includes(other),
  );
  const ancestor = earlier.find((other) => forgotten.includes(other));
  if (later && ancestor && concurrent.length === 0) {
    const versions = { later: facts.name(key, later), ancestor: facts.name(key, ancestor) };
    return [caution({ kind: 'siblings-from-truncation', ...versions }, nodes)];
  }

  const ofOthers = concurrent.filter((other) => !isSameWrite(other, later));
  const unanswered = ofOthers.find((other) => later !== undefined && facts.wasUnanswered(other, later));
  const unseen = unanswered ?? ofOthers.find(({ value }) => value !== undefined) ?? ofOthers[0] ?? concurrent[0];
  if (later === undefined || unseen === undefined) return [];

  const { client } = later;
  if (isSameWrite(unseen, later))
    return [
      caution({ kind: 'siblings-from-retry', client, coordinators: [unseen.coordinator, later.coordinator] }, nodes),
    ];

  for (const [write, duplicate] of [
    [unseen, later],
    [later, unseen],
  ] as const) {
    if (!sawOnlyDuplicate(facts.view, key, write, duplicate)) continue;
    return [
      caution(
        { kind: 'duplicate-survives', duplicate: facts.name(key, duplicate), write: facts.name(key, write) },
        nodes,
      ),
    ];
  }

  const conflict = {
    client,
    key: facts.keyName(key),
    later: facts.name(key, later, [unseen]),
    unseen: facts.name(key, unseen, [later]),
  };
  const by = facts.replacementOf(key, unseen.dot);
  const successor = by && by !== later && !covers(later.context, by.dot) ? facts.name(key, by) : undefined;
  const causes = { isBlind: later.context.length === 0, isUnanswered: unanswered !== undefined, successor };
  return [caution({ kind: 'siblings-explained', ...conflict, ...causes }, nodes)];
}

/** Names the values that a write replaces because its client's previous response had them (rule 9). */
export function explainReplacement(
  { received: { client, at } }: StoryRequest,
  minted: NodeEvent<'VersionMinted'>,
  facts: ClusterFacts,
): StatementOfKind<'write-replaces'> | undefined {
  const { key, context } = minted;
  const { consistency, conflicts, versioning } = facts.settings ?? {};
  if (client === undefined || !facts.isFullyTraced) return undefined;
  if (consistency !== 'ap' || conflicts === 'last-write-wins') return undefined;

  // A write with an unknown outcome can return a context too.
  const gaveContext = ({ outcome, siblings }: RequestView) =>
    outcome === 'ok' || siblings?.every(({ dot }) => covers(context, dot));
  // Responses can arrive out of order, and a client can send the context of an earlier one.
  const previous = [...facts.view.requests.recent.values()]
    .filter((other) => other.client === client && other.key === key && (other.answeredAt ?? at) <= at)
    .filter((other) => gaveContext(other) && other.context.every((entry) => covers(context, entry)))
    .sort((a, b) => (a.answeredAt ?? at) - (b.answeredAt ?? at))
    .at(-1);
  if (previous === undefined || previous.merged !== undefined) return undefined;

  const write = facts.write(key, minted.dot);
  const forgotten = write ? forgottenAncestors(facts.view, key, write) : [];
  const others = keyStateOf(facts.view, key).siblings.filter(
    (other) => other.request !== minted.request && !covers(context, other.dot) && !forgotten.includes(other),
  );
  if (write && others.some((other) => facts.wasUnanswered(other, write))) return undefined; // the siblings are explained

  // A value that another write has already replaced is named only if the client has seen nothing newer.
  const all = (previous.siblings ?? []).filter(({ dot }) => covers(context, dot));
  const outdated = all.filter(({ dot }) => others.some((other) => covers(other.context, dot)));
  // A truncated clock can forget a value, although it covers the one that replaced it.
  const successors = [...others, ...outdated.flatMap(({ dot }) => facts.write(key, dot) ?? [])];
  const current = all.filter(({ dot }) => !successors.some((other) => covers(other.context, dot)));
  const isOutdated = current.length === 0;
  const seen = isOutdated ? all : current;
  const unseen = others.length > MAX_NAMED_VERSIONS ? [] : others.filter(({ value }) => value !== undefined);
  if (valuesOf({ siblings: seen }).length === 0 || (isOutdated && unseen.length === 0)) return undefined;

  const [replaced, concurrent] = [facts.names(key, seen, unseen), facts.names(key, unseen, seen)];
  const isOwn = replaced.every(({ id }) => id === (previous.minted && versionId(previous.minted)));
  const value = facts.labelled(key, minted);

  const stored = facts.stored(minted.node, key)?.map(({ dot }) => versionId(dot)) ?? [];
  const areKept =
    versioning === 'plain' && minted.replaced.length === 0 && seen.every(({ dot }) => stored.includes(versionId(dot)));
  return {
    kind: 'write-replaces',
    client,
    value,
    replaced,
    concurrent,
    seenIn: previous.op,
    isOwn,
    isOutdated,
    areKept,
  };
}

function describeWrite(request: StoryRequest, response: Response, facts: ClusterFacts): [Sentence, ...Sentence[]] {
  const { node, op, key, needed, siblings = [] } = response;
  const write = {
    node,
    client: request.received.client,
    op,
    ...respondersOf(request, facts),
    stragglers: request.coordinations.length < 2 ? stragglersOf(response, facts) : [],
    quorum: quorumOf(request.received, needed),
  };
  const success: Sentence = {
    statement: { kind: 'write-succeeded', ...write, value: request.write?.created.version },
    tone: 'success',
    nodes: nodesOf(request),
  };

  const hasSiblings = valuesOf(response).length > (op === 'put' ? 1 : 0) && siblings.length > 1;
  const conflict = hasSiblings ? explainSiblings(key, siblings, facts, [node]) : explainConflict(request, facts);
  const dropped = findDroppedChanges(request, facts);
  return [success, ...(dropped ? [caution(dropped, [node])] : []), ...conflict];
}

/** The coordinator cannot know that the other side of a partition has acknowledged a concurrent write. */
function explainConflict({ received: { key, request } }: StoryRequest, facts: ClusterFacts): Sentence[] {
  const { view, settings } = facts;
  if (view.links.cut.size === 0 || settings?.consistency !== 'ap' || !facts.isFullyTraced) return [];

  const { siblings } = keyStateOf(view, key);
  const own = siblings.find((version) => version.request === request);
  if (own === undefined) return [];

  const other = siblings.findLast((version) => {
    const cut = view.links.cut.get(`${version.coordinator}>${own.coordinator}`);
    const wereSeparated = cut !== undefined && cut.since <= Math.min(version.mintedAt, own.mintedAt);
    return wereSeparated && version.acknowledged !== undefined && version.value?.digest !== own.value?.digest;
  });
  if (other === undefined || facts.sidesSeparating(own.coordinator, other.coordinator) !== 2) return [];

  const conflict = {
    key: facts.keyName(key),
    write: facts.name(key, own, [other]),
    other: facts.name(key, other, [own]),
  };
  return [caution({ kind: 'conflict-accepted', ...conflict }, [own.coordinator, other.coordinator])];
}

function explainFailure(request: StoryRequest, { reasonData }: Response): Sentence[] {
  const hasConditions = reasonData?.code === 'unavailable-quorum' || reasonData?.code === 'request-quorum-not-met';
  const conditions = (hasConditions ? reasonData.args.at(-1) : []) as readonly UnmetCondition[];
  const unmet = conditions.find(({ isHomeOnly }) => isHomeOnly);
  return unmet ? [caution({ kind: 'quorum-explained', option: unmet.option }, entryNodes(request))] : [];
}

function describeFailure(request: StoryRequest, response: Response, facts: ClusterFacts): Sentence {
  const { received, refusal } = request;
  const nodes =
    response.node === LAB
      ? entryNodes(request)
      : [...new Set([...nodesOf(request), ...(refusal ? [refusal.node] : [])])];

  const { client, op } = received;
  const failure = { client, op, reported: failureOf(response) };
  const isUnconfirmed = facts.settings?.consistency === 'cp' && response.reasonData?.code === 'coordinator-timeout';
  const silent = isUnconfirmed ? facts.view.requests.recent.get(received.request)?.handedTo : undefined;
  return response.outcome === 'unknown'
    ? caution({ kind: 'request-unknown', ...failure, silent }, nodes)
    : { statement: { kind: 'request-failed', ...failure }, tone: 'failure', nodes };
}
