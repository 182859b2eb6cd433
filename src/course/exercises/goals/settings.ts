// Goals that are met by choosing the right settings. The exercise's setup supplies the workload.

import { joinWithAnd } from '#base/text/format-list.ts';
import { preferenceListOf, ringOf } from '#simulator/lab/settings/ring-queries.ts';
import { countText, momentText } from '#simulator/trace/text/units.ts';
import { ownedShares } from '#store/protocol/ring/ring.ts';
import type { Goal } from '../exercise';
import { clientLabel, goalMissed, goalReached } from './helpers';
import { accountOf } from './stale-reads';

export const MAX_IMBALANCE = 1.15;

/**
 * Met when no node owns more than MAX_IMBALANCE times its fair share of the ring. Fair shares follow the true machine
 * `sizes`, not the capacities that the student configured.
 */
export const balancedOwnershipGoal =
  (sizes: Readonly<Record<string, number>>): Goal =>
  ({ settings, view }) => {
    const shares = ownedShares(ringOf(settings, view.ring.changes));
    const nodes = [...view.nodes.values()].filter(({ state }) => state === 'live');
    const sizeOf = (node: string): number => sizes[node] ?? 1;
    const all = nodes.reduce((sum, { node }) => sum + sizeOf(node), 0);
    const loads = nodes
      .map(({ node }) => ({ node, load: ((shares.get(node) ?? 0) * all) / sizeOf(node) }))
      .sort((a, b) => b.load - a.load);
    const [most] = loads;
    if (most === undefined) return goalMissed('No node is running.');
    const share = Math.round((shares.get(most.node) ?? 0) * 100);
    const fair = ((100 * sizeOf(most.node)) / all).toFixed(1);
    const says = `${most.node} owns ${share} % of the ring, which is ${most.load.toFixed(2)} times its fair share of ${fair} %.`;
    return most.load <= MAX_IMBALANCE
      ? goalReached(`${says} That is the highest ratio of any node.`, { node: most.node })
      : goalMissed(`${says} The limit is ${MAX_IMBALANCE}.`, { node: most.node });
  };

/** Met when every request succeeded while each node was down in turn, with no more replicas than necessary. */
export const toleratesOneFailure: Goal = ({ settings, view, trace }) => {
  const requests = [...view.requests.recent.values()];
  const failed = requests.find(({ outcome }) => outcome !== 'ok');
  if (failed !== undefined) {
    const { op, key, startedAt, reason = 'no response', request } = failed;
    const replicas = preferenceListOf(settings, key, view.ring.changes);
    const down = replicas.find((node) => trace.at(startedAt).nodes.get(node)?.state === 'dead');
    const [quorum, needed] = op === 'get' ? ['R', settings.r] : ['W', settings.w];
    const left = replicas.length - 1;
    const says =
      down === undefined || left >= needed
        ? `At ${momentText(startedAt)} a ${op} of ${key} did not succeed: ${reason}.`
        : `${key} is stored only on ${joinWithAnd(replicas)}. With ${down} down, a ${op} could reach ${countText(left, 'replica')}, fewer than ${quorum} = ${needed}.`;
    return goalMissed(says, { at: failed.answeredAt ?? startedAt, request });
  }
  const says = `All ${requests.length} requests succeeded while each node in turn was down.`;
  return settings.n > 3
    ? goalMissed(`${says} However, fewer than ${settings.n} replicas are enough.`)
    : goalReached(says, { at: requests[0]?.answeredAt });
};

/** Met when every get succeeded and returned the latest acknowledged write. */
export const readsOwnWrites: Goal = (attempt) => {
  const gets = [...attempt.view.requests.recent.values()].filter(({ op }) => op === 'get');
  const stale = gets.filter((get) => get.outcome !== 'ok' || get.missed !== undefined);
  const [first] = stale;
  if (first === undefined)
    return goalReached(
      `${gets.length} of ${gets.length} gets returned what ${clientLabel(gets[0] ?? { client: undefined })} had just put.`,
      {
        at: gets.at(-1)?.answeredAt,
        request: gets.at(-1)?.request,
      },
    );
  return goalMissed(`${stale.length} of ${gets.length} gets missed the preceding put. ${accountOf(first, attempt)}`, {
    at: first.answeredAt ?? first.startedAt,
    request: first.request,
  });
};
