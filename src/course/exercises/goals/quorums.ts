// Goals about quorums: rejections by a minority and per-request quorums.

import { joinWithAnd } from '#base/text/format-list.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { siblingValues } from '#simulator/trace/events/response-values.ts';
import { valueText } from '#simulator/trace/text/shared-text.ts';
import { momentText } from '#simulator/trace/text/units.ts';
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
import { replicasAfter } from './stale-reads';

const successfulGets = (attempt: Attempt): readonly SuccessfulRequest[] =>
  successfulRequests(studentRequests(attempt)).filter(({ op }) => op === 'get');

/** Met when one side of a partition rejects a put for lack of a quorum, while the other side can read the key. */
export const isRejectedByMinority: Goal = (attempt) => {
  const { settings, view } = attempt;
  const requests = studentRequests(attempt);
  const rejected = requests.filter(({ op, outcome }) => op === 'put' && outcome === 'failed');
  const gets = successfulGets(attempt).filter(({ siblings = [] }) => siblings.length > 0);
  for (const put of rejected) {
    const get = gets.find(
      (one) => one.key === put.key && wasLinkCut(attempt, put.via, one.via, put.startedAt, one.startedAt),
    );
    if (get === undefined) continue;
    return goalReached(
      `${put.via} rejected ${valueText(put.value)} at ${momentText(put.answeredAt ?? put.startedAt)} (${put.reason ?? 'no quorum'}), and ${get.via} returned ${valueText(get.siblings?.[0]?.value)} at ${momentText(get.answeredAt)}.`,
      responsePosition(put),
    );
  }

  const last = rejected.at(-1);
  if (last !== undefined) {
    const where = responsePosition(last);
    const get = requests.filter(({ op, key }) => op === 'get' && key === last.key).at(-1);
    if (get === undefined)
      return goalMissed(
        `${valueText(last.value)} was rejected by ${last.via}. No client has read ${last.key} on the other side yet.`,
        where,
      );
    return goalMissed(
      get.outcome === 'ok'
        ? `The get via ${get.via} must return a value, and ${get.via} must be partitioned from ${last.via} during both requests.`
        : `The get through ${get.via} did not succeed either: ${get.reason ?? 'no response yet'}.`,
      { at: get.answeredAt ?? get.startedAt, request: get.request },
    );
  }

  const put = requests.filter(({ op }) => op === 'put').at(-1);
  if (put === undefined) return goalMissed('You have not sent a put yet.');
  const where = { at: put.answeredAt ?? put.startedAt, request: put.request };
  if (put.outcome !== 'ok')
    return goalMissed(
      put.outcome === 'running'
        ? `The put through ${put.via} is still in progress.`
        : `The put through ${put.via} was not rejected. Its outcome is ${put.outcome}: ${put.reason ?? 'it may have taken effect'}.`,
      where,
    );

  const homeReplicas = preferenceListOf(settings, put.key, view.ring.changes);
  const reachable = put.replicas.filter(({ state }) => state === 'acknowledged').map(({ node }) => node);
  return goalMissed(
    `${put.via} reached ${joinWithAnd(reachable)} of ${joinWithAnd(homeReplicas)}. That is a write quorum, so the put by ${clientLabel(put)} succeeded at ${momentText(where.at)}.`,
    where,
  );
};

const valuesText = (get: SuccessfulRequest): string => joinWithAnd(siblingValues(get).map(valueText)) || 'nothing';

/** Met when a get with R = 2 is stale and the same client's next get, with R = 3, is not. */
export const isStaleOnlyWithSmallerQuorum: Goal = (attempt) => {
  const gets = successfulGets(attempt);
  const results = gets.flatMap((get, i) => {
    const next = gets.slice(i + 1).find(({ client, key }) => client === get.client && key === get.key);
    return get.needed === 2 && get.missed !== undefined && next?.needed === 3
      ? [checkStaleThenFreshRead(attempt, get, next)]
      : [];
  });
  const latest = studentRequests(attempt).at(-1)?.request;
  return (
    results.find(({ holds }) => holds) ??
    results.find(({ request }) => request === latest) ??
    goalMissed(nextQuorumStep(attempt))
  );
};

/** Names the first thing that is missing since the student's latest put. */
function nextQuorumStep(attempt: Attempt): string {
  const requests = studentRequests(attempt);
  const put = requests.findLast(({ op }) => op === 'put');
  if (put === undefined) return 'You have not put a new value yet. It must not reach every replica.';

  const value = valueText(put.value);
  if (put.outcome !== 'ok')
    return `The put of ${value} did not reach W replicas, so it was not acknowledged. Put again via a replica, with a W that its side of the partition can meet.`;

  const { fresh } = replicasAfter(put, attempt);
  const stored = `${value} is on ${joinWithAnd(fresh) || 'no replica'}`;
  if (fresh.length > 1)
    return `${stored}, so any two replicas include it. Use a partition to keep the next put on one.`;
  if (attempt.view.links.cut.size > 0)
    return `${stored} only. Heal the links before both gets, because R = 3 needs every replica.`;

  const get = requests.at(-1);
  if (get?.op !== 'get' || get.needed !== 2) return `${stored} only. Now get the key with R = 2.`;
  if (get.outcome !== 'ok') return `The get did not succeed: ${get.reason ?? 'no response yet'}.`;
  return get.missed === undefined
    ? `${stored}, which was among the first two to respond to the get. Only the slowest replica may have the value, and the get must go via another node.`
    : `The get with R = 2 missed ${value}. Now repeat it via ${get.via} with R = 3.`;
}

function checkStaleThenFreshRead(attempt: Attempt, first: SuccessfulRequest, second: SuccessfulRequest): GoalResult {
  const responders = joinWithAnd(first.counted);
  if (second.missed !== undefined) return goalMissed('The get with R = 3 was stale too.', responsePosition(second));
  const from = first.startedAt;
  const to = second.answeredAt;
  const hasChanged =
    attempt.events({ from: from + 1, to }).some(({ kind }) => kind === 'LinkCut' || kind === 'LinkHealed') ||
    studentRequests(attempt).some(({ op, startedAt }) => op !== 'get' && startedAt >= from && startedAt < to);
  if (hasChanged || first.via !== second.via)
    return goalMissed(
      'Only R may differ: send both gets via the same node, with no write or link change between them.',
      responsePosition(second),
    );
  return goalReached(
    `With R = 2, ${clientLabel(first)} read ${valuesText(first)} from ${responders}. With R = 3, it read ${valuesText(second)}.`,
    responsePosition(second),
  );
}

/** Met when two disconnected datacenters each accept a `local_quorum` put, and an `each_quorum` get returns both. */
export const writesInBothDatacenters: Goal = (attempt) => {
  const requests = successfulRequests(studentRequests(attempt));
  const local = requests.filter(({ op, quorum }) => op === 'put' && [quorum?.w, quorum?.pw].includes('local_quorum'));
  if (local.length === 0)
    return goalMissed(
      'No put has succeeded with the level for a local majority. Choose it in the list that shows R and W.',
    );
  const { nodes } = attempt.settings;
  const dcOf = ({ via }: SuccessfulRequest) => nodes.find(({ id }) => id === via)?.dc;
  const isolated = local.filter((put) =>
    nodes.every(({ id, dc }) => dc === dcOf(put) || wasLinkCut(attempt, put.via, id, put.startedAt)),
  );
  const datacentersOf = (puts: readonly SuccessfulRequest[]) => [...new Set(puts.flatMap((put) => dcOf(put) ?? []))];
  const [first, second] = datacentersOf(isolated);
  if (first === undefined)
    return goalMissed('The datacenters were still connected during every successful local_quorum put.');
  if (second === undefined) return goalMissed(`Only ${first} has accepted a local_quorum put while isolated.`);

  const gets = requests.filter(({ op, quorum }) => op === 'get' && [quorum?.r, quorum?.pr].includes('each_quorum'));
  const putsReturnedBy = ({ key, siblings = [] }: SuccessfulRequest) =>
    isolated.filter(
      (put) =>
        put.key === key &&
        siblings.some(({ dot }) => dot.actor === put.minted?.actor && dot.counter === put.minted.counter),
    );
  const both = gets.find((get) => datacentersOf(putsReturnedBy(get)).length > 1);
  if (both !== undefined)
    return goalReached(
      `Both datacenters accepted a write while isolated, and ${clientLabel(both)} then read ${valuesText(both)}.`,
      responsePosition(both),
    );
  const last = gets.at(-1);
  return last === undefined
    ? goalMissed('Both datacenters accepted a write, but no get with R = each_quorum has succeeded yet.')
    : goalMissed(
        `The last each_quorum get returned ${valuesText(last)}. It must return a write from each side of the partition.`,
        responsePosition(last),
      );
};
