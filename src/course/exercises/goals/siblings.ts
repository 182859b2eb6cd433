// Goals about creating, resolving and merging siblings.

import { joinWithAnd } from '#base/text/format-list.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { covers, versionId } from '#simulator/trace/events/causality.ts';
import { returnedValues, siblingValues } from '#simulator/trace/events/response-values.ts';
import { valueText } from '#simulator/trace/text/shared-text.ts';
import { momentText } from '#simulator/trace/text/units.ts';
import type { KeyView, VersionNode } from '#simulator/trace/views/views.ts';
import type { Attempt, Goal, GoalResult } from '../exercise';
import {
  clientLabel,
  goalMissed,
  goalReached,
  responsePosition,
  type SuccessfulRequest,
  studentRequests,
  successfulRequests,
  wasLinkCut,
} from './helpers';

export const hasReadSiblings: Goal = (attempt) => {
  const requests = successfulRequests(studentRequests(attempt));
  const both = requests.find((request) => request.op === 'get' && siblingValues(request).length > 1);
  if (both !== undefined)
    return goalReached(
      `At ${momentText(both.answeredAt)} ${clientLabel(both)} read the siblings ${joinWithAnd(siblingValues(both).map(valueText))}.`,
      responsePosition(both),
    );
  return whyNoSiblings(attempt, requests);
};

function whyNoSiblings({ view }: Attempt, requests: readonly SuccessfulRequest[]): GoalResult {
  const puts = requests.filter(({ op }) => op === 'put');
  const [first] = puts;
  const last = puts.at(-1);
  if (first === undefined || last === undefined)
    return goalMissed('No write has succeeded yet. A conflict needs two writes of one key.');
  if (puts.length === 1)
    return goalMissed(
      `Only ${valueText(first.value)} was written: a conflict needs a second write of ${first.key}.`,
      responsePosition(first),
    );
  const where = responsePosition(last);
  if (puts.every(({ key }, i) => puts.findIndex((put) => put.key === key) === i))
    return goalMissed(
      `You have written different keys, ${joinWithAnd(puts.map(({ key }) => key))}: each has one value.`,
      where,
    );
  const concurrent = [...view.versions.values()].flatMap((key) => concurrentPairs(key))[0];
  if (concurrent === undefined) return goalMissed(whySuperseded(puts, view.versions.get(last.key)), where);
  const [a, b] = concurrent;
  const since = Math.max(a.mintedAt, b.mintedAt);
  const get = requests.findLast(({ op, startedAt }) => op === 'get' && startedAt >= since);
  if (get === undefined)
    return goalMissed(
      `${valueText(a.value)} and ${valueText(b.value)} have been siblings since ${momentText(since)}, and no client has read them yet.`,
      where,
    );
  return goalMissed(
    `${valueText(a.value)} and ${valueText(b.value)} are siblings, but the get at ${momentText(get.answeredAt)} returned ${joinWithAnd(siblingValues(get).map(valueText)) || 'nothing'}.`,
    responsePosition(get),
  );
}

function concurrentPairs({ versions }: KeyView): readonly [VersionNode, VersionNode][] {
  const written = [...versions.values()].filter(({ value }) => value !== undefined);
  return written.flatMap((a, i) =>
    written
      .slice(i + 1)
      .filter((b) => !covers(a.context, b.dot) && !covers(b.context, a.dot))
      .map((b): [VersionNode, VersionNode] => [a, b]),
  );
}

function whySuperseded(puts: readonly SuccessfulRequest[], key: KeyView | undefined): string {
  const last = puts.at(-1) as SuccessfulRequest;
  const versions = [...(key?.versions.values() ?? [])];
  const replaced = versions.findLast(({ dot, request }) => request !== last.request && covers(last.given ?? [], dot));
  return `${clientLabel(last)} put ${valueText(last.value)} at ${momentText(last.startedAt)} with a context that covered ${valueText(replaced?.value)}, so it replaced that value.`;
}

/** Met when all home replicas hold the same single value, written by the student. */
export const areSiblingsResolved: Goal = (attempt) => checkSingleVersion(attempt, latestKey(attempt));

/** Returns the most recently created key. That is the setup's key, unless the student has created another. */
const latestKey = ({ view }: Attempt): string | undefined => [...view.versions.keys()].at(-1);

function checkSingleVersion(attempt: Attempt, key: string | undefined): GoalResult {
  const { view, settings, begins } = attempt;
  const known = key === undefined ? undefined : view.versions.get(key);
  if (key === undefined || known === undefined) return goalMissed('No write has succeeded yet.');
  const homeReplicas = preferenceListOf(settings, key, view.ring.changes);
  const last = successfulRequests(studentRequests(attempt)).findLast(({ op }) => op !== 'get');
  const held = homeReplicas.map((node) => ({ node, holds: known.holders.get(node)?.holds ?? [] }));
  const [only] = held[0]?.holds ?? [];
  const version = only === undefined ? undefined : known.versions.get(only);
  const isSame = held.every(({ holds }) => holds.length === 1 && holds[0] === only);
  const where = last === undefined ? {} : responsePosition(last);
  if (isSame && version?.value !== undefined && version.mintedAt >= begins) {
    const since = Math.max(...homeReplicas.map((node) => known.holders.get(node)?.since ?? 0));
    return goalReached(
      `${joinWithAnd(homeReplicas)} have held ${valueText(version.value)} as the only version since ${momentText(since)}.`,
      { at: since as GoalResult['at'], request: version.request },
    );
  }
  if (last === undefined) {
    const many = held.find(({ holds }) => holds.length > 1);
    return goalMissed(
      `${many?.node ?? joinWithAnd(homeReplicas)} still holds ${joinWithAnd((many?.holds ?? []).map((id) => valueText(known.versions.get(id)?.value)))}, and no write has resolved them.`,
    );
  }
  if (isSame && version?.value === undefined) return goalMissed(`${key} is deleted. Put a value instead.`, where);
  return goalMissed(whyNotSingleVersion(attempt, known, last, held), where);
}

function whyNotSingleVersion(
  { view }: Attempt,
  known: KeyView,
  last: SuccessfulRequest,
  held: readonly { readonly node: string; readonly holds: readonly string[] }[],
): string {
  const many = held.find(({ holds }) => holds.length > 1);
  if (many === undefined) {
    const behind = held.find(({ holds }) => holds[0] !== held[0]?.holds[0]) ?? held[0];
    const isDown = view.nodes.get(behind?.node as never)?.state !== 'live';
    return `${behind?.node} has not received ${valueText(last.value)} yet${isDown ? ', because it is down' : ''}.`;
  }
  const names = many.holds.map((id) => valueText(known.versions.get(id)?.value));
  const left = many.holds
    .map((id) => known.versions.get(id))
    .find((version) => version !== undefined && version.request !== last.request);
  const count = `${many.node} holds ${names.length} siblings, ${joinWithAnd(names)}`;
  return last.given === undefined || last.given.length === 0
    ? `${count}: ${clientLabel(last)} put ${valueText(last.value)} at ${momentText(last.startedAt)} without a context, so the write added a sibling.`
    : `${count}: ${clientLabel(last)} had not read ${valueText(left?.value)} when it put ${valueText(last.value)} at ${momentText(last.startedAt)}.`;
}

/**
 * Met when both sides of a partition accepted a write to one key and, after healing, all home replicas hold one version
 * that supersedes both.
 */
export const wroteOnBothSides: Goal = (attempt) => {
  const { view } = attempt;
  const puts = successfulRequests(studentRequests(attempt)).filter(({ op }) => op === 'put');
  const [firstCut] = attempt.events({ from: attempt.begins, kind: 'LinkCut' });
  if (firstCut === undefined) return goalMissed('No link has been cut. Partition the cluster first.');
  const pair = puts
    .flatMap((a, i) => puts.slice(i + 1).map((b) => [a, b] as const))
    .find(([a, b]) => a.key === b.key && wereCoordinatorsPartitioned(attempt, a, b));
  if (pair === undefined) return goalMissed(whyNotWrittenOnBothSides(attempt, puts), { at: firstCut.at });
  const [a, b] = pair;
  const known = view.versions.get(a.key);
  const where = responsePosition(b);
  const written = [a, b].map(({ minted }) => known?.versions.get(minted === undefined ? '' : versionId(minted)));
  const [left, right] = written;
  if (left === undefined || right === undefined)
    return goalMissed('The history of that key is too long to check.', where);
  if (covers(right.context, left.dot))
    return goalMissed(
      `${clientLabel(b)} had seen ${valueText(left.value)} when it put ${valueText(right.value)} on the other side, so the writes are not concurrent.`,
      where,
    );
  if (view.links.cut.size > 0)
    return goalMissed(
      `Both sides accepted a write: ${valueText(left.value)} and ${valueText(right.value)}. ${view.links.cut.size === 1 ? 'A link is' : 'Links are'} still cut.`,
      where,
    );
  const one = checkSingleVersion(attempt, a.key);
  if (!one.holds) return one;
  const last = [...(known?.holders.values() ?? [])][0]?.holds[0];
  const end = last === undefined ? undefined : known?.versions.get(last);
  const lost = written.find(
    (version) => version !== undefined && end !== undefined && !covers(end.context, version.dot),
  );
  return lost === undefined
    ? one
    : goalMissed(`${valueText(lost.value)} was overwritten by a client that had not read it.`, where);
};

/** True if the link between the two coordinators was cut when each request began. */
function wereCoordinatorsPartitioned(attempt: Attempt, a: SuccessfulRequest, b: SuccessfulRequest): boolean {
  const from = a.coordinator;
  const to = b.coordinator;
  return from !== undefined && to !== undefined && wasLinkCut(attempt, from, to, a.startedAt, b.startedAt);
}

function whyNotWrittenOnBothSides(attempt: Attempt, puts: readonly SuccessfulRequest[]): string {
  const refused = studentRequests(attempt).find(
    ({ op, outcome }) => op === 'put' && outcome !== 'ok' && outcome !== 'running',
  );
  if (refused !== undefined)
    return `The put of ${valueText(refused.value)} through ${refused.via} was not accepted: ${refused.reason ?? 'no response'}.`;
  const last = puts.at(-1);
  if (last === undefined) return 'Links were cut, but no write has succeeded yet.';
  return `${valueText(last.value)} was coordinated by ${last.coordinator}. Both sides must accept a write of ${last.key} during the partition.`;
}

interface Edited {
  readonly reader: string;
  readonly removed: { readonly item: string; readonly by: string };
  readonly added: { readonly item: string; readonly by: string };
}

/** Met when the first get by `reader` returns a cart that has the added item and lacks the removed one. */
export const bothEditsKeptGoal =
  ({ reader, removed, added }: Edited): Goal =>
  ({ view }) => {
    const get = [...view.requests.recent.values()].find(({ op, client }) => op === 'get' && client === reader);
    const where = { at: get?.answeredAt, request: get?.request };
    const [cart, ...others] = get === undefined ? [] : returnedValues(get);
    if (cart === undefined) return goalMissed(`${reader} read no cart.`, where);
    if (others.length > 0)
      return goalMissed(`${reader} read ${joinWithAnd([cart, ...others].map(valueText))}: they are not merged.`, where);
    const says = `At ${momentText(get?.answeredAt ?? 0)} ${reader} read ${valueText(cart)}.`;
    const hasItem = (item: string): boolean => cart.preview.includes(JSON.stringify(item));
    if (hasItem(removed.item))
      return goalMissed(`${says} “${removed.item}” reappeared although ${removed.by} removed it.`, where);
    if (!hasItem(added.item))
      return goalMissed(`${says} “${added.item}” is missing although ${added.by} added it.`, where);
    return goalReached(
      `${says} The merge preserved the deletion by ${removed.by} and the addition by ${added.by}.`,
      where,
    );
  };
