// Finds the few events that led to two siblings, an overwritten write or a stale read.

import type { LabTime, NodeId, RequestId } from '../../../base/ids';
import { joinWithAnd } from '../../../base/text/format-list';
import { covers, versionId } from '../../../trace/events/causality';
import { type Clue, countBefore, type Frame, laneId } from '../../../trace/log/key-trace';
import { byLabel, fateText } from '../../../trace/story/fate-text';
import type { VersionNode } from '../../../trace/views/views';
import { durationText } from '../../format/numbers';
import { vectorClockText } from '../../format/values';
import type { KeyModel, Read } from './key-model';
import type { Pair, Relation } from './relation';
import { shortLabels } from './version-text';

export interface Cause {
  readonly at: LabTime;
  readonly text: string;
  readonly request?: RequestId | undefined;
}

export interface Explanation {
  readonly title: string;
  /** In time order. */
  readonly causes: readonly Cause[];
}

/** The maximum number of entries in the key's history that one search for a cause examines. */
const MAX_SEARCH = 500;

/** Explains how two versions became siblings or why one was discarded. Undefined if one simply replaced the other. */
export function explainPair([a, b]: Pair, { kind, loser }: Relation, model: KeyModel): Explanation | undefined {
  if (kind === 'descends') return undefined;
  const writes = [a, b].map((version) =>
    describeWriteAsCause(version, model, loser === undefined && kind !== 'truncated' && version === b ? a : undefined),
  );
  if (kind === 'truncated')
    return buildExplanation(`Why ${a.label} is a false sibling`, [
      ...writes,
      findClockTruncation(a, model),
      findSiblingCreation(a, b, model),
    ]);
  const separation = findSeparatingFault(a, b, model);
  if (loser === undefined)
    return buildExplanation(`Why ${b.label} did not replace ${a.label}`, [
      findContextSource(b, model),
      separation,
      ...writes,
      findSiblingCreation(a, b, model),
    ]);
  const winner = loser === a ? b : a;
  return buildExplanation(`Why ${winner.label} overwrote ${loser.label}`, [
    ...(kind === 'timestamps' ? [a, b].map((version) => findClockSkew(version, model)) : []),
    separation,
    ...writes,
    findDiscardEvent(loser, winner),
  ]);
}

export function explainStaleRead(read: Read, model: KeyModel): Explanation | undefined {
  const { key } = model;
  const { missed, request, responders } = read;
  if (missed === undefined) return undefined;
  const version = key.versions.get(missed.id);
  const label = version?.label ?? missed.id;
  const visible =
    missed.request?.op === 'get'
      ? `${missed.request.client ?? 'A client'} read ${label}.`
      : `The write of ${label} was acknowledged${missed.request === undefined ? '' : ` with W=${missed.request.needed}`}.`;
  const quorum = `${request.client ?? 'A client'} read with R=${request.needed} from ${nodesText(responders)}`;
  const { lost } = missed;
  const reasons =
    lost === undefined
      ? responders.slice(0, 3).map((node) => version && findWhyReplicaLackedVersion(version, node, read, model))
      : [lost.kind === 'lost' && lost.loss ? { at: lost.loss.at, text: fateText(lost, byLabel) } : undefined];
  return buildExplanation(request.missed === undefined ? 'Why the read went backwards' : 'Why the read was stale', [
    version && describeWriteAsCause(version, model, undefined),
    ...reasons,
    { at: missed.at, text: visible, request: missed.request?.request },
    { at: read.at, text: `${quorum} and got ${shortLabels(key, read.returned)}.`, request: request.request },
  ]);
}

function buildExplanation(title: string, found: readonly (Cause | undefined)[]): Explanation {
  const unique = new Map(found.flatMap((cause) => (cause === undefined ? [] : [[cause.text, cause] as const])));
  return { title, causes: [...unique.values()].sort((a, b) => a.at - b.at) };
}

const nodesText = (nodes: readonly NodeId[]): string =>
  nodes.length > 4 || nodes.length === 0 ? `${nodes.length} replicas` : joinWithAnd(nodes);

function describeWriteAsCause(version: VersionNode, { key }: KeyModel, unseen: VersionNode | undefined): Cause {
  const { label, client, coordinator, mintedAt: at, request, context, parents } = version;
  if (request === undefined) return { at, text: `${label} was first seen; its write is not in the trace.` };
  const wrote = `${client ?? 'A client'} wrote ${label} via ${coordinator}`;
  if (unseen === undefined) return { at, request, text: `${wrote}.` };
  if (context.length === 0) return { at, request, text: `${wrote} without a context.` };
  const known = parents.length === 0 ? vectorClockText(context) : `of ${shortLabels(key, parents)}`;
  return { at, request, text: `${wrote} with the context ${known}, which lacks ${unseen.label}.` };
}

/** Finds the response that gave the writing client its context. */
function findContextSource({ client, mintedAt, context, parents }: VersionNode, model: KeyModel): Cause | undefined {
  if (context.length === 0) return undefined;
  const response = cluesBefore(mintedAt, model).findLast(
    (clue) => clue.kind === 'response' && clue.client === client && parents.every((id) => clue.ids.includes(id)),
  );
  if (response?.kind !== 'response') return undefined;
  const labels = shortLabels(model.key, response.ids);
  return {
    at: response.at,
    text: response.isRead ? `${client} read ${labels}.` : `${client}’s put returned ${labels}.`,
  };
}

/** Finds the fault that prevented version `a` from reaching the coordinator of `b`. */
function findSeparatingFault(a: VersionNode, b: VersionNode, model: KeyModel): Cause | undefined {
  const hadArrived = framesFrom(a.mintedAt, model).some(
    ({ at, lanes }) => at < b.mintedAt && lanes.get(laneId(b.coordinator))?.holds.includes(a.id),
  );
  const faultAt = ({ mintedAt }: VersionNode) => faultBetween(a.coordinator, b.coordinator, mintedAt, model);
  return hadArrived ? undefined : (faultAt(a) ?? faultAt(b));
}

function faultBetween(from: NodeId, to: NodeId, at: LabTime, { past }: KeyModel): Cause | undefined {
  const frame = past.frames[Math.min(past.end, countBefore(past.frames, 'at', at + 1)) - 1];
  const cut = frame?.cut.get(`${from}>${to}`);
  if (cut !== undefined) return { at: cut.since, text: `${to} was cut off from ${from}.` };
  const node = [to, from].find((each) => frame?.stopped.has(each));
  const stopped = node === undefined ? undefined : frame?.stopped.get(node);
  return stopped && { at: stopped.from, text: `${node} ${stopped.why === 'paused' ? 'was paused' : 'went down'}.` };
}

function findSiblingCreation(a: VersionNode, b: VersionNode, model: KeyModel): Cause | undefined {
  for (const { lanes } of framesFrom(b.mintedAt, model))
    for (const { node, holds, at, owner } of lanes.values())
      if (owner === undefined && holds.includes(a.id) && holds.includes(b.id))
        return { at, text: `${node} received both versions and kept them as siblings.` };
  return undefined;
}

function findClockTruncation({ dot }: VersionNode, { key }: KeyModel): Cause | undefined {
  const note = key.notes.find((each) => each.kind === 'truncated' && covers(each.dropped, dot));
  if (note?.kind !== 'truncated') return undefined;
  return { at: note.at, text: `${note.node} truncated the clock and dropped ${vectorClockText(note.dropped)}.` };
}

function findClockSkew({ coordinator, mintedAt, skewMs }: VersionNode, model: KeyModel): Cause | undefined {
  if (skewMs === undefined) return undefined;
  const skew = cluesBefore(mintedAt, model).findLast((clue) => clue.kind === 'skew' && clue.node === coordinator);
  if (skew?.kind !== 'skew') return undefined;
  const offset = `${durationText(Math.abs(skew.offsetMs))} ${skew.offsetMs < 0 ? 'behind' : 'ahead'}`;
  return { at: skew.at, text: `${coordinator}’s clock was ${skew.offsetMs === 0 ? 'adjusted' : `set ${offset}`}.` };
}

function findDiscardEvent({ label, overruled }: VersionNode, winner: VersionNode): Cause | undefined {
  if (overruled === undefined || versionId(overruled.winner.dot) !== winner.id) return undefined;
  return { at: overruled.at, text: `${overruled.node} kept ${winner.label} and discarded ${label}.` };
}

/** Finds the reason why `node` did not have `version` when it answered the read. */
function findWhyReplicaLackedVersion(
  version: VersionNode,
  node: NodeId,
  read: Read,
  model: KeyModel,
): Cause | undefined {
  const { label, coordinator, mintedAt, request, id } = version;
  const { standsInFor } = read.request.replicas.find((replica) => replica.node === node) ?? {};
  if (standsInFor !== undefined)
    return { at: read.request.startedAt, text: `${node} stood in for ${standsInFor} and did not have ${label}.` };
  const fault = faultBetween(coordinator, node, mintedAt, model);
  if (fault !== undefined) return fault;
  const { clues, cluesEnd } = model.past;
  const from = countBefore(clues, 'at', mintedAt);
  const loss = clues
    .slice(from, Math.min(cluesEnd, from + MAX_SEARCH))
    .find((clue) => clue.kind === 'loss' && clue.request === request && clue.to === node);
  if (loss !== undefined) return { at: loss.at, text: `The message with ${label} for ${node} was lost.` };
  const held = framesFrom(mintedAt, model).flatMap(({ lanes }) => lanes.get(laneId(node)) ?? []);
  const arrival = held.find(({ holds }) => holds.includes(id));
  if (arrival === undefined) return { at: read.request.startedAt, text: `${label} had not reached ${node}.` };
  if (arrival.at >= read.request.startedAt)
    return { at: arrival.at, text: `${label} reached ${node} only after the read began.` };
  const gone = held.find(({ at, holds }) => at > arrival.at && at <= read.at && holds.length === 0);
  return gone && { at: gone.at, text: `${node} lost its replica.` };
}

function framesFrom(at: LabTime, { past: { frames, first, end } }: KeyModel): readonly Frame[] {
  const from = Math.max(first, countBefore(frames, 'at', at));
  return frames.slice(from, Math.min(end, from + MAX_SEARCH));
}

function cluesBefore(at: LabTime, { past: { clues, cluesEnd } }: KeyModel): readonly Clue[] {
  const end = Math.min(cluesEnd, countBefore(clues, 'at', at + 1));
  return clues.slice(Math.max(0, end - MAX_SEARCH), end);
}
