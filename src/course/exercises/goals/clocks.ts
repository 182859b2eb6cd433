// Goals about clock skew: the writes that it reorders, and the nodes that have it.

import type { LabEvent } from '../../../trace/events/event';
import type { RequestView } from '../../../trace/views/views';
import type { Attempt, Goal, GoalResult } from '../exercise';
import {
  goalMissed,
  goalReached,
  joinWithAnd,
  quoted,
  requestsOf,
  type SuccessfulRequest,
  successful,
  timeText,
} from './helpers';

/** Met when, under last-write-wins, an acknowledged put loses to one that was acknowledged before it began. */
export const hasWriteLostToSkew: Goal = (attempt) => {
  const puts = successful(requestsOf(attempt)).filter(({ op }) => op === 'put');
  const lost = puts.flatMap((loser) => {
    const winner = puts.find(({ minted }) => isSame(minted, loser.overruledBy?.dot));
    return winner === undefined ? [] : [{ loser, winner }];
  });
  const wrong = lost.find(({ loser, winner }) => winner.answeredAt <= loser.startedAt);
  if (wrong === undefined) return whyNotLost(attempt, puts, lost[0]);
  const { loser, winner } = wrong;
  return goalReached(
    `${quoted(loser.value)} was acknowledged at ${timeText(loser.answeredAt)} and lost to ${quoted(winner.value)}, which had been acknowledged at ${timeText(winner.answeredAt)}.`,
    { at: loser.answeredAt, request: loser.request },
  );
};

const isSame = (a: RequestView['minted'], b: RequestView['minted']): boolean =>
  a !== undefined && b !== undefined && a.actor === b.actor && a.counter === b.counter;

function whyNotLost(
  { view }: Attempt,
  puts: readonly SuccessfulRequest[],
  lost: { readonly loser: SuccessfulRequest; readonly winner: SuccessfulRequest } | undefined,
): GoalResult {
  if (lost !== undefined) {
    const { loser, winner } = lost;
    const because = winner.startedAt >= loser.answeredAt ? 'was written later' : 'overlapped it in time';
    return goalMissed(
      `${quoted(loser.value)} lost to ${quoted(winner.value)}, but the winner ${because}, at ${timeText(winner.startedAt)}. The winner must complete before the loser begins.`,
      { at: winner.startedAt, request: winner.request },
    );
  }
  const last = puts.at(-1);
  if (last === undefined) return goalMissed('No write has succeeded yet.');
  const where = { at: last.answeredAt, request: last.request };
  const ofKey = puts.filter(({ key }) => key === last.key);
  if (ofKey.length === 1) return goalMissed(`${last.key} was written only once. Write it again.`, where);
  const clocks = [...view.nodes.values()].filter(({ clock }) => clock !== undefined);
  if (clocks.length === 0)
    return goalMissed(
      `${quoted(last.value)} was written last and won. No clock is skewed, so the latest write has the highest timestamp.`,
      where,
    );
  const stamps = ofKey.map(({ value, coordinator }) => `${quoted(value)} by ${coordinator}`);
  return goalMissed(
    `The clock of ${joinWithAnd(clocks.map(({ node }) => node))} is skewed. Each write is timestamped by its coordinator: ${joinWithAnd(stamps)}. The later write still got the higher timestamp.`,
    where,
  );
}

/** Met when the student has killed exactly the nodes whose clocks were skewed. */
export const areSkewedNodesKilled: Goal = ({ view, events, begins }) => {
  const before = { from: 0, to: begins };
  const skewedNodes = [...new Set(events({ ...before, kind: 'NodeClockSet' }).flatMap(subjectOf))];
  const killed = events({ from: begins, kind: 'NodeKilled' }).flatMap(subjectOf);
  const [last] = killed;
  if (last === undefined) return goalMissed('You have not killed a node yet.');
  const wrong = killed.find((node) => !skewedNodes.includes(node));
  if (wrong !== undefined) {
    const away = events({ ...before, kind: 'NodeKilled' }).find((event) => subjectOf(event).includes(wrong));
    return goalMissed(
      away === undefined
        ? `The clock of ${wrong} was always correct. Start again to get a new scenario.`
        : `${wrong} crashed at ${timeText(away.at)}, but its clock was correct. Start again to get a new scenario.`,
      { at: away?.at, node: wrong },
    );
  }
  if (!skewedNodes.every((node) => killed.includes(node)))
    return goalMissed(`${joinWithAnd(killed)} had a skewed clock. Find the other node.`, { node: last });
  const lost = [...view.requests.recent.values()].filter(({ overruledBy }) => overruledBy !== undefined);
  return goalReached(
    `The clocks of ${joinWithAnd(skewedNodes)} were slow. Last-write-wins discarded ${joinWithAnd(lost.map(({ value }) => quoted(value)))} in favour of earlier writes.`,
    { at: lost[0]?.answeredAt, request: lost[0]?.request },
  );
};

const subjectOf = (event: LabEvent) => ('subject' in event && event.subject !== undefined ? [event.subject] : []);
