// The sentences for a request's response: its outcome, and why it was stale, made siblings or did not succeed.
import type { NodeId } from '../../base/ids';
import { overloadedNodesOf, type UnmetCondition } from '../../base/reasons';
import { joinWithAnd } from '../../base/text/format-list';
import { covers, versionId } from '../events/causality';
import { LAB, type SiblingSummary } from '../events/event';
import { diagnoseRead, findBackwardRead, type ReadDiagnosis, revealsUnknownWrite } from '../facts/read-diagnosis';
import { fateOfVersion, sawOnlyDuplicate, survivesDelete } from '../facts/write-fate';
import type { VersionNode } from '../views/views';
import { forgottenText } from './anomaly-text';
import type { Draft } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import { undoneText } from './fate-text';
import { entryNodes, operationText, quorumText, type StoryRequest } from './story-request';
import { agree, clientText, nodesText, shortReason } from './wording';

/** A merged value gets more room than others, because what it contains is the news. */
const MERGED_CHARACTERS = 48;

type Response = NodeEvent<'RequestAnswered'>;
type Sentence = Pick<Draft, 'kind' | 'text' | 'tone' | 'nodes'>;

/** Returns the response's sentence, followed by those that explain it. */
export function describeResponse(
  request: StoryRequest,
  response: Response,
  facts: ClusterFacts,
): readonly [Sentence, ...Sentence[]] {
  if (response.outcome !== 'ok') return [describeFailure(request, response), ...explainFailure(request, response)];
  if (response.op !== 'get') return describeWrite(request, response, facts);
  return [...describeRead(request, response, facts), ...explainBackwardRead(response, facts)];
}

export function describeRoutineRequest(request: StoryRequest, response: Response, facts: ClusterFacts): Sentence {
  const { client, responders } = request;
  const nodes = nodesOf(request);
  const by = nodesText(responders);
  if (response.op === 'get') {
    const read = `${client} gets ${facts.keyText(response.key)} from ${by}`;
    return {
      kind: 'read-returned',
      tone: 'success',
      nodes,
      text: [`${read}: ${returnedText(response, facts)}.`, `${read}.`],
    };
  }
  const acknowledged = `${by} ${agree(responders, 'acknowledges', 'acknowledge')}`;
  const text = [
    `${acknowledged} ${client}’s ${operationText(request, facts)}.`,
    `${acknowledged} ${client}’s ${response.op}.`,
  ];
  return { kind: 'write-succeeded', tone: 'success', nodes, text };
}

const nodesOf = ({ received, responders }: StoryRequest): readonly NodeId[] => [
  ...new Set([received.node, ...responders]),
];

const valuesOf = ({ siblings = [] }: Response): readonly SiblingSummary[] =>
  siblings.filter(({ value }) => value !== undefined);

const returnsValue = (response: Response): boolean =>
  response.merged === undefined ? valuesOf(response).length > 0 : response.merged.value !== undefined;

function returnedText(response: Response, facts: ClusterFacts): string {
  const { key, merged } = response;
  if (merged?.value !== undefined) return facts.quoted(key, merged.value, MERGED_CHARACTERS);
  return returnsValue(response) ? facts.versionsText(key, valuesOf(response)) : 'no value';
}

function describeRead(request: StoryRequest, response: Response, facts: ClusterFacts): [Sentence, ...Sentence[]] {
  const { client } = request;
  const { node, key, siblings = [], merged, needed } = response;
  const nodes = nodesOf(request);
  const returned = returnedText(response, facts);
  const read = facts.view.requests.recent.get(response.request);
  const diagnosis = read && diagnoseRead(facts.view, read);

  if (diagnosis !== undefined) {
    const { missed, cause, isConcurrent } = diagnosis;
    const newer =
      missed === undefined
        ? 'a newer write'
        : missed.value === undefined
          ? 'a delete'
          : facts.quoted(key, missed.value);
    const isOldValue = !isConcurrent && valuesOf(response).length > 0;
    const misses = `That misses ${newer}, which${isConcurrent ? ' is concurrent and' : ''}`;
    const text =
      cause?.kind === 'lost'
        ? [
            `${node} returns ${returned} to ${client}. No quorum can ${missed?.value === undefined ? 'see the delete' : `return ${newer}`}, which was acknowledged but is lost.`,
            `${node}’s response to ${client} lacks an acknowledged write, which is lost.`,
          ]
        : [
            `With ${quorumText(request, needed)}, ${node} returns ${returned} to ${client}. ${isOldValue ? `That is stale: ${newer}` : misses} was already acknowledged.`,
            `${node}’s response to ${client} ${isOldValue ? 'is stale: it ' : ''}lacks a write that had already been acknowledged.`,
          ];
    const tone = cause?.kind === 'lost' ? 'failure' : 'waiting';
    return [{ kind: 'read-stale', tone, nodes, text }, ...explainStaleRead(request, response, diagnosis)];
  }

  if (merged !== undefined && siblings.length > 1) {
    const merges = `${node} merges ${siblings.length} siblings and returns`;
    const text = [`${merges} ${returned} to ${client}.`, `${merges} the result to ${client}.`];
    return [{ kind: 'read-merged', tone: 'success', nodes, text }, ...explainSiblings(key, siblings, facts, nodes)];
  }

  if (valuesOf(response).length > 1) {
    const count = valuesOf(response).length;
    const short = `${node} returns ${count} siblings to ${client}, which must merge them.`;
    const text =
      count > 2 ? short : [`${node} returns both ${returned} to ${client}, which must merge these siblings.`, short];
    const causes = [...explainSiblings(key, siblings, facts, nodes), ...explainFailedMerge(request)];
    return [{ kind: 'read-siblings', tone: 'waiting', nodes, text }, ...causes];
  }

  const [only] = valuesOf(response);
  const fate = only && fateOfVersion(facts.view, key, versionId(only.dot));
  if ((fate?.kind === 'current' || fate?.kind === 'sibling') && fate.undoes !== undefined) {
    const deleted = (what: string) =>
      `${node} returns ${what} to ${client}, although it was deleted: ${undoneText(fate.undoes as VersionNode)}.`;
    return [{ kind: 'read-returned', tone: 'waiting', nodes, text: [deleted(returned), deleted('a value')] }];
  }

  if (fate !== undefined && siblings.length > 1 && survivesDelete(facts.view, fate)) {
    const text = [returned, 'a value'].map(
      (what) => `${node} returns ${what} to ${client}: it survives a delete that had not seen it.`,
    );
    return [{ kind: 'read-returned', tone: 'waiting', nodes, text }, ...explainSiblings(key, siblings, facts, nodes)];
  }

  if (read !== undefined && fate !== undefined && revealsUnknownWrite(facts.view, read, fate.version)) {
    const text = [returned, 'a value'].map(
      (what) => `${node} returns ${what} to ${client}, so the put whose outcome was unknown did take effect.`,
    );
    return [{ kind: 'read-returned', tone: 'neutral', nodes, text }];
  }

  const differ = new Set(request.responders.flatMap((each) => request.returned.get(each) ?? [])).size > 1;
  const quorum = `${nodesText(request.responders)} ${agree(request.responders, 'has', 'have')} responded (${quorumText(request, needed)}), so ${node} returns`;
  const best =
    facts.settings?.conflicts === 'last-write-wins'
      ? 'the value with the latest timestamp'
      : 'the newest of these values';
  const newest = differ && returnsValue(response) ? [`${node} returns ${best}, ${returned}, to ${client}.`] : [];
  const text = [...newest, `${quorum} ${returned} to ${client}.`, `${node} returns ${returned} to ${client}.`];
  return [{ kind: 'read-returned', tone: 'success', nodes, text }];
}

// A read that missed an acknowledged write is explained as stale instead.
function explainBackwardRead({ request, key }: Response, facts: ClusterFacts): Sentence[] {
  const read = facts.view.requests.recent.get(request);
  const fate = read === undefined || read.missed !== undefined ? undefined : findBackwardRead(facts.view, read);
  if (fate === undefined) return [];

  const { version, holders } = fate;
  const seen = version.value === undefined ? 'saw a delete' : `returned ${facts.quoted(key, version.value)}`;
  const text = [
    `This read went back in time: an earlier one ${seen}, but only ${nodesText(holders)} ${agree(holders, 'has', 'have')} it.`,
    'This read went back in time: an earlier one saw a write that these replicas do not have.',
  ];
  return [{ kind: 'read-went-back', tone: 'waiting', nodes: holders, text }];
}

function explainStaleRead(
  { responders }: StoryRequest,
  { needed }: Response,
  { missed, cause }: ReadDiagnosis,
): Sentence[] {
  if (missed?.acknowledged === undefined || cause === undefined || cause.kind === 'lost') return [];
  const { by, needed: w } = missed.acknowledged;
  const say = (...text: string[]): Sentence[] => [
    { kind: 'stale-read-explained', tone: 'waiting', nodes: [...new Set([...responders, ...by])], text },
  ];
  switch (cause.kind) {
    case 'forgotten':
      return say(`${nodesText(cause.nodes)} had stored that write, but ${forgottenText(cause)}.`);
    case 'hints-delivered': {
      const handedOver = `${nodesText(cause.nodes)} had already handed ${agree(cause.nodes, 'its hint', 'their hints')} over`;
      if (cause.hasOnlyFallbacks) return say(`Only fallbacks responded, and ${handedOver}.`);
      return say(`${handedOver}, and no other node that responded had that write.`);
    }
    case 'silent':
      return say(`The read asked every node, but ${nodesText(cause.nodes)} did not respond.`);
    case 'ring-changed':
      return say(`The key has had other home replicas since ${nodesText(by)} acknowledged that write.`);
    case 'read-fallback':
    case 'write-fallback': {
      const fallbacks = cause.fallbacks.map(({ node }) => node);
      const stood = `${nodesText(fallbacks)} stood in as ${agree(fallbacks, 'a fallback', 'fallbacks')}`;
      const request = cause.kind === 'read-fallback' ? 'this read' : 'that write';
      return say(`${stood} for ${request}, so the quorums (W=${w}, R=${needed}) did not overlap.`);
    }
    default:
      return say(
        `That write waited only for ${nodesText(by)} (W=${w}) and this read only for ${nodesText(responders)} (R=${needed}): no overlap.`,
        `That write (W=${w}) and this read (R=${needed}) waited for different replicas, so they did not overlap.`,
      );
  }
}

function explainFailedMerge({ merge }: StoryRequest): Sentence[] {
  if (merge === undefined || merge.outcome === 'merged') return [];
  const paths = merge.conflicts.slice(0, 3).map(({ path }) => path || 'the whole value');
  const why = {
    conflict: `both changed ${joinWithAnd(paths) || 'the same field'} differently`,
    'no-ancestor': 'their common ancestor is not available',
    'too-many': 'there are too many',
    failed: 'the merge function failed',
  }[merge.outcome];
  const text = [`${merge.node} cannot merge the siblings, because ${why}.`, `${merge.node} cannot merge the siblings.`];
  return [{ kind: 'merge-failed', tone: 'waiting', nodes: [merge.node], text }];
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
  const concurrent = earlier.filter(({ dot }) => later !== undefined && !covers(later.context, dot));
  const ofOthers = concurrent.filter(({ request }) => request !== later?.request);
  const unseen = ofOthers.find(({ value }) => value !== undefined) ?? ofOthers[0] ?? concurrent[0];
  if (later === undefined || unseen === undefined) return [];
  const client = clientText(later.client);
  if (unseen.request === later.request) {
    const text = `These siblings are one write by ${client}, which a retry made ${unseen.coordinator} and ${later.coordinator} both coordinate.`;
    return [{ kind: 'siblings-explained', tone: 'waiting', nodes, text }];
  }
  const nameOf = ({ value }: VersionNode) => (value === undefined ? 'the delete' : facts.quoted(key, value));
  for (const [write, duplicate] of [
    [unseen, later],
    [later, unseen],
  ] as const) {
    if (!sawOnlyDuplicate(facts.view, key, write, duplicate)) continue;
    const text = [
      `A retry stored ${nameOf(duplicate)} twice, and ${nameOf(write)} replaced only one of the two versions.`,
      'A retry stored a write twice, and the next write replaced only one of the two versions.',
    ];
    return [{ kind: 'siblings-explained', tone: 'waiting', nodes, text }];
  }
  const wrote = later.value === undefined ? `deleted ${facts.keyText(key)}` : `wrote ${facts.quoted(key, later.value)}`;
  const other = nameOf(unseen);
  const cause = later.context.length === 0 ? 'without a context' : `without having read ${other}`;
  const result = later.context.length === 0 ? `it does not replace ${other}` : 'neither replaces the other';
  const text = [
    `${client} ${wrote} ${cause}, so ${result}.`,
    `${client}’s write had not seen the other version, so neither replaces the other.`,
  ];
  return [{ kind: 'siblings-explained', tone: 'waiting', nodes, text }];
}

function describeWrite(request: StoryRequest, response: Response, facts: ClusterFacts): [Sentence, ...Sentence[]] {
  const { client, responders } = request;
  const { node, op, key, needed, siblings = [] } = response;
  const nodes = nodesOf(request);
  const reports = `${node} tells ${client} that the ${op} succeeded`;
  const stored = `${nodesText(responders)} ${agree(responders, 'has', 'have')} acknowledged (${quorumText(request, needed)}), so ${reports}.`;
  const text = [...(responders.length === 0 ? [] : [stored]), `${reports}.`];
  const success: Sentence = { kind: 'write-succeeded', tone: 'success', nodes, text };
  const hasSiblings = valuesOf(response).length > (op === 'put' ? 1 : 0) && siblings.length > 1;
  return [success, ...(hasSiblings ? explainSiblings(key, siblings, facts, [node]) : [])];
}

/** The conditions of a per-request quorum that were not met, those on home replicas first. */
function unmetConditionsOf({ reasonData }: Response): readonly UnmetCondition[] {
  const hasConditions = reasonData?.code === 'unavailable-quorum' || reasonData?.code === 'request-quorum-not-met';
  const unmet = (hasConditions ? reasonData.args.at(-1) : []) as readonly UnmetCondition[];
  return unmet.toSorted(
    (a, b) => Number(b.isHomeOnly) - Number(a.isHomeOnly) || a.count - a.needed - (b.count - b.needed),
  );
}

function explainFailure(request: StoryRequest, response: Response): Sentence[] {
  const [unmet] = unmetConditionsOf(response);
  if (unmet?.isHomeOnly !== true) return [];
  const text = `Fallbacks do not count towards ${unmet.option.toUpperCase()}: only the key’s home replicas do.`;
  return [{ kind: 'quorum-explained', tone: 'waiting', nodes: entryNodes(request), text }];
}

function describeFailure(request: StoryRequest, response: Response): Sentence {
  const { client, refusal } = request;
  const { op, outcome, answered, needed, reasonData } = response;
  const nodes =
    response.node === LAB
      ? entryNodes(request)
      : [...new Set([...nodesOf(request), ...(refusal ? [refusal.node] : [])])];
  const own = `${client}’s ${op}`;
  const code = reasonData?.code;
  const result = outcome === 'unknown' ? `${own} may or may not take effect` : `${own} fails`;
  const wordings = [`${result}: ${shortReason(response)}.`, `${result}.`];
  const [unmet] = unmetConditionsOf(response);
  const overloaded = overloadedNodesOf(reasonData) as readonly NodeId[];
  if (overloaded.length > 0)
    wordings.unshift(`${nodesText(overloaded)} ${agree(overloaded, 'is', 'are')} overloaded, so ${result}.`);
  else if (unmet !== undefined) {
    const { dc, count, isHomeOnly, option } = unmet;
    const share = `${count} of the ${unmet.needed} ${isHomeOnly ? 'home ' : ''}replicas`;
    const state = code === 'unavailable-quorum' ? `${count === 1 ? 'is' : 'are'} reachable` : 'responded';
    const lack = dc === null ? `Only ${share} for ${option.toUpperCase()} ${state}` : `${dc} has ${share} needed`;
    wordings.unshift(`${lack}, so ${result}.`);
  } else if (refusal !== undefined && refusal.reached.length < refusal.needed)
    wordings.unshift(
      `${refusal.node} can reach ${refusal.reached.length} of the ${refusal.needed} replicas that it needs, so it rejects ${own}.`,
    );
  else if (code === 'unavailable-majority' && Array.isArray(reasonData?.args[2]))
    wordings.unshift(
      `${own} is rejected: it reached ${reasonData.args[2].length} of the ${reasonData.args[0]} replicas that a majority needs.`,
    );
  else if (code === 'conflict')
    wordings.unshift(`${own} is rejected: it would overwrite a version that ${client} has not read.`);
  else if (code === 'quorum-not-met' && answered < needed)
    wordings.unshift(`Only ${answered} of the ${needed} replicas needed responded in time, so ${result}.`);
  return outcome === 'unknown'
    ? { kind: 'request-unknown', tone: 'waiting', nodes, text: wordings }
    : { kind: 'request-failed', tone: 'failure', nodes, text: wordings };
}
