// The goal of a stale read. Its feedback has the cause that Why? gives for a get, and then the student's next step.

import type { NodeId } from '#base/ids.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { versionId } from '#simulator/trace/events/causality.ts';
import { siblingValues } from '#simulator/trace/events/response-values.ts';
import { isDown, obstacleBetween } from '#simulator/trace/facts/faults.ts';
import { keyStateOf } from '#simulator/trace/facts/replicas.ts';
import { valueText } from '#simulator/trace/text/shared-text.ts';
import type { RequestView } from '#simulator/trace/views/views.ts';
import { whyRequest } from '#simulator/trace/why/why.ts';
import { answerText } from '#simulator/trace/why/why-text.ts';
import type { Attempt, Goal, GoalResult } from '../exercise';
import { goalMissed, goalReached, responsePosition, studentRequests, successfulRequests } from './helpers';

/** The goal asks for a stale read that returns an old value, not for one that finds nothing. */
export const hasStaleRead: Goal = (attempt) => {
  const stale = successfulRequests(studentRequests(attempt)).findLast(
    (get) => get.op === 'get' && get.missed !== undefined && siblingValues(get).length > 0,
  );
  return stale ? goalReached(accountOf(stale, attempt), responsePosition(stale)) : whyNotStale(attempt);
};

export function accountOf({ request }: RequestView, { trace }: Attempt): string {
  const answer = whyRequest(trace, request);
  if (answer === undefined) return '';

  const { outcome, opening } = answerText(answer);
  return `${outcome} ${opening}`.trim();
}

function whyNotStale(attempt: Attempt): GoalResult {
  const puts = successfulRequests([...attempt.view.requests.recent.values()]).filter(({ op }) => op === 'put');
  const put = puts.at(-1);
  if (put === undefined)
    return goalMissed('No write has succeeded yet. A stale read needs an old value and a newer one.');

  const get = studentRequests(attempt).findLast(({ op, startedAt }) => op === 'get' && startedAt >= put.startedAt);
  if (get === undefined) return goalMissed(nextStepAfter(put, attempt));

  const advice = get.key === put.key ? adviceAfter(get, put, attempt) : `Your last put was of ${put.key}.`;
  const where = { at: get.answeredAt ?? get.startedAt, request: get.request };
  return goalMissed(`${accountOf(get, attempt)} ${advice}`, where);
}

function adviceAfter(get: RequestView, put: RequestView, attempt: Attempt): string {
  if (get.outcome !== 'ok') return nextStepAfter(put, attempt);
  if (get.missed !== undefined)
    return 'The goal asks for an old value. Let the replica store a first value before it misses a second.';
  if (get.startedAt < (put.answeredAt ?? 0))
    return 'It began before the put was acknowledged, so it could return either value. Let the put finish first.';

  const holders = attempt.view.versions.get(put.key)?.holders;
  const repaired = get.preference.filter((node) => holders?.get(node)?.cause === 'hint-delivery');
  const { behind } = replicasAfter(put, attempt);
  if (repaired.length === 0 || behind.length > 0) return nextStepAfter(put, attempt);

  return `A hint has brought ${valueText(put.value)} to ${joinWithAnd(repaired)}, so a get races with hinted handoff. Cut a replica off with a partition, which no hint can cross, and put again.`;
}

/** Splits the key's home replicas by what they store now, which includes any repair since the put. */
export function replicasAfter({ key, minted }: RequestView, { settings, view }: Attempt) {
  const replicas = preferenceListOf(settings, key, view.ring.changes);
  const heldBy = (node: NodeId) => view.versions.get(key)?.holders.get(node)?.holds ?? [];
  const fresh = replicas.filter((node) => minted !== undefined && heldBy(node).includes(versionId(minted)));
  return { fresh, behind: replicas.filter((node) => !fresh.includes(node) && heldBy(node).length > 0) };
}

/** A stale read needs R responders that all lack the put, and a replica with the old value among them. */
function nextStepAfter(put: RequestView, attempt: Attempt): string {
  const { view, settings } = attempt;
  const { fresh, behind } = replicasAfter(put, attempt);
  const value = valueText(put.value);
  if (behind.length === 0)
    return `${value} is on ${joinWithAnd(fresh) || 'fallbacks'}, and no replica has an older value. Make a replica that has it miss the next put.`;

  const nodes = [...view.nodes.keys()];
  const informed = [...fresh, ...keyStateOf(view, put.key, () => true).hints.map(({ holder }) => holder)];
  const uninformed = nodes.filter((node) => !informed.includes(node));
  const canReadStale = (via: NodeId): boolean => {
    const reached = nodes.filter((node) => obstacleBetween(view, via, node) === undefined);
    return reached.includes(via) && reached.length >= settings.r && reached.every((node) => uninformed.includes(node));
  };

  const lacking = `${value} has not reached ${joinWithAnd(behind)}.`;
  // Without hints, a replica that restarts stays stale, and its own response is the first that it gets.
  if (!settings.hintedHandoff && settings.r === 1) {
    const running = behind.find((node) => !isDown(view, node));
    const restart = running === undefined ? ` Restart ${behind[0]}.` : '';
    return `${lacking}${restart} Use “via” to send a get to ${running ?? behind[0]}.`;
  }

  const ready = behind.find(canReadStale);
  if (ready !== undefined) return `${lacking} Use “via” to send a get to ${ready}.`;

  const side = [...new Set([...behind, ...uninformed])].slice(0, settings.r);
  if (side.length < settings.r)
    return `${lacking} But all ${settings.r} responders must lack it, and the other nodes have it or its hint. Partition the cluster first, and put again.`;

  const down = side.filter((node) => isDown(view, node));
  const restart = down.length === 0 ? '' : ` Only then restart ${joinWithAnd(down)}, or a hint repairs it.`;
  const rule = settings.r === 1 ? 'The responder' : `All ${settings.r} responders`;
  return `${lacking} ${rule} must be up, but cut off from every copy and hint: partition ${joinWithAnd(side)} from the rest.${restart}`;
}
