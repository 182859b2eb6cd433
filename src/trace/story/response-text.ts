// The sentences for a request's response: its outcome, and why it was stale, made siblings or did not succeed.
import type { NodeId } from '../../base/ids';
import { covers, versionId } from '../events/causality';
import { LAB, type SiblingSummary } from '../events/event';

import { newestMissedWrite } from '../views/acknowledged-writes';
import type { Draft } from './beat-list';
import type { ClusterFacts, NodeEvent, Write } from './cluster-facts';
import { entryNodes, operationText, type StoryRequest } from './story-request';
import { agree, keyText, nodesText, quoted, shortReason, versionsText } from './wording';

type Response = NodeEvent<'RequestAnswered'>;
type Sentence = Pick<Draft, 'kind' | 'text' | 'tone' | 'nodes'>;

/** Returns the response's sentence, followed by those that explain it. */
export function describeResponse(
  request: StoryRequest,
  response: Response,
  facts: ClusterFacts,
): readonly [Sentence, ...Sentence[]] {
  if (response.outcome !== 'ok') return [describeFailure(request, response)];
  return response.op === 'get' ? describeRead(request, response, facts) : describeWrite(request, response, facts);
}

export function describeRoutineRequest(request: StoryRequest, response: Response): Sentence {
  const { client, responders } = request;
  const nodes = nodesOf(request);
  const by = nodesText(responders);
  if (response.op === 'get') {
    const read = `${client} gets ${keyText(response.key)} from ${by}`;
    return { kind: 'read-returned', tone: 'success', nodes, text: [`${read}: ${returnedText(response)}.`, `${read}.`] };
  }
  const acknowledged = `${by} ${agree(responders, 'acknowledges', 'acknowledge')}`;
  const text = [
    `${acknowledged} ${client}’s ${operationText(request)}.`,
    `${acknowledged} ${client}’s ${response.op}.`,
  ];
  return { kind: 'write-succeeded', tone: 'success', nodes, text };
}

const nodesOf = ({ received, responders }: StoryRequest): readonly NodeId[] => [
  ...new Set([received.node, ...responders]),
];

const valuesOf = ({ siblings = [] }: Response): readonly SiblingSummary[] =>
  siblings.filter(({ value }) => value !== undefined);

function returnedText(response: Response): string {
  if (response.merged?.value !== undefined) return quoted(response.merged.value);
  const values = response.merged === undefined ? valuesOf(response) : [];
  return values.length === 0 ? 'no value' : versionsText(values);
}

function describeRead(request: StoryRequest, response: Response, facts: ClusterFacts): [Sentence, ...Sentence[]] {
  const { client, expected } = request;
  const { node, key, siblings = [], merged, needed } = response;
  const nodes = nodesOf(request);
  const returned = returnedText(response);
  const missed = newestMissedWrite(response.context, expected);
  if (missed !== undefined) {
    const write = facts.write(key, missed.dot);
    const newer = write === undefined ? 'a newer write' : write.value === undefined ? 'a delete' : quoted(write.value);
    const text = [
      `With R=${needed}, ${node} returns ${returned} to ${client}. That is stale: ${newer} was already acknowledged.`,
      `${node}’s response to ${client} is stale: it lacks a write that had already been acknowledged.`,
    ];
    return [{ kind: 'read-stale', tone: 'waiting', nodes, text }, ...explainStaleRead(request, response, write)];
  }
  if (merged !== undefined && siblings.length > 1) {
    const text = `${node} merges ${siblings.length} siblings and returns ${returned} to ${client}.`;
    return [{ kind: 'read-merged', tone: 'success', nodes, text }, ...explainSiblings(key, siblings, facts, nodes)];
  }
  if (valuesOf(response).length > 1) {
    const count = valuesOf(response).length;
    const short = `${node} returns ${count} siblings to ${client}, which must merge them.`;
    const text =
      count > 2 ? short : [`${node} returns both ${returned} to ${client}, which must merge these siblings.`, short];
    return [{ kind: 'read-siblings', tone: 'waiting', nodes, text }, ...explainSiblings(key, siblings, facts, nodes)];
  }
  const differ = new Set(request.responders.map((each) => request.returned.get(each) ?? '')).size > 1;
  const quorum = `${nodesText(request.responders)} ${agree(request.responders, 'has', 'have')} responded (R=${needed}), so ${node} returns`;
  const newest =
    differ && returned !== 'no value' ? [`${node} returns the newest of these values, ${returned}, to ${client}.`] : [];
  const text = [...newest, `${quorum} ${returned} to ${client}.`, `${node} returns ${returned} to ${client}.`];
  return [{ kind: 'read-returned', tone: 'success', nodes, text }];
}

function explainStaleRead({ responders }: StoryRequest, { needed }: Response, write: Write | undefined): Sentence[] {
  if (write?.acknowledged === undefined) return [];
  const { by, needed: w } = write.acknowledged;
  const shared = responders.filter((node) => by.includes(node));
  const text =
    shared.length > 0
      ? `${nodesText(shared)} had acknowledged that write, but did not return it.`
      : [
          `That write waited only for ${nodesText(by)} (W=${w}) and this read only for ${nodesText(responders)} (R=${needed}): no overlap.`,
          `That write (W=${w}) and this read (R=${needed}) waited for different replicas, so they did not overlap.`,
        ];
  return [{ kind: 'stale-read-explained', tone: 'waiting', nodes: [...new Set([...responders, ...by])], text }];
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
    .sort((a, b) => b.order - a.order);
  const unseen = later && earlier.find(({ dot }) => !covers(later.context, dot));
  if (later === undefined || unseen === undefined) return [];
  const wrote = later.value === undefined ? `deleted ${keyText(key)}` : `wrote ${quoted(later.value)}`;
  const other = unseen.value === undefined ? 'the delete' : quoted(unseen.value);
  const cause = later.context.length === 0 ? 'without a context' : `without having read ${other}`;
  const result = later.context.length === 0 ? `it does not replace ${other}` : 'neither replaces the other';
  const text = [
    `${later.client} ${wrote} ${cause}, so ${result}.`,
    `${later.client}’s write had not seen the other version, so neither replaces the other.`,
  ];
  return [{ kind: 'siblings-explained', tone: 'waiting', nodes, text }];
}

function describeWrite(request: StoryRequest, response: Response, facts: ClusterFacts): [Sentence, ...Sentence[]] {
  const { client, responders, write } = request;
  const { node, op, key, needed, siblings = [] } = response;
  const nodes = nodesOf(request);
  const reports = `${node} tells ${client} that the ${op} succeeded`;
  const stored = `${nodesText(responders)} ${agree(responders, 'has', 'have')} acknowledged (W=${needed}), so ${reports}.`;
  const text = [...(responders.length === 0 ? [] : [stored]), `${reports}.`];
  const success: Sentence = { kind: 'write-succeeded', tone: 'success', nodes, text };
  const isKept = write === undefined || siblings.some(({ dot }) => versionId(dot) === versionId(write.dot));
  if (!isKept && facts.settings?.conflicts === 'last-write-wins' && siblings.length > 0) {
    const lost = `Last-write-wins has already discarded this ${op}: ${versionsText(siblings)} has a later timestamp.`;
    return [success, { kind: 'write-discarded', tone: 'failure', nodes: [node], text: lost }];
  }
  const hasSiblings = valuesOf(response).length > (op === 'put' ? 1 : 0) && siblings.length > 1;
  return [success, ...(hasSiblings ? explainSiblings(key, siblings, facts, [node]) : [])];
}

function describeFailure(request: StoryRequest, response: Response): Sentence {
  const { client, refusal } = request;
  const { op, outcome, answered, needed, reason = 'no reason is given', reasonData } = response;
  const nodes =
    response.node === LAB
      ? entryNodes(request)
      : [...new Set([...nodesOf(request), ...(refusal ? [refusal.node] : [])])];
  const own = `${client}’s ${op}`;
  const code = reasonData?.code;
  const result = outcome === 'unknown' ? `${own} may or may not take effect` : `${own} fails`;
  const wordings = [`${result}: ${shortReason(reason)}.`, `${result}.`];
  if (refusal !== undefined && refusal.reached.length < refusal.needed)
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
