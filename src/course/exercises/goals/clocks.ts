// Goals about clocks: skewed wall clocks, and plain or truncated vector clocks.

import { joinWithAnd } from '#base/text/format-list.ts';
import { covers, versionId } from '#simulator/trace/events/causality.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { siblingValues } from '#simulator/trace/events/response-values.ts';
import { valueText } from '#simulator/trace/text/shared-text.ts';
import { momentText } from '#simulator/trace/text/units.ts';
import type { KeyView, RequestView } from '#simulator/trace/views/views.ts';
import type { Attempt, Goal, GoalResult } from '../exercise';
import {
  clientLabel,
  goalMissed,
  goalReached,
  responsePosition,
  type SuccessfulRequest,
  studentRequests,
  successfulRequests,
} from './helpers';

const TARGET_SIBLINGS = 10;

/** Met when, under last-write-wins, an acknowledged put loses to a put that completed before it was sent. */
export const hasWriteLostToSkew: Goal = (attempt) => {
  const puts = successfulRequests(studentRequests(attempt)).filter(({ op }) => op === 'put');
  const lost = puts.flatMap((loser) => {
    const winner = puts.find(({ minted }) => isSameDot(minted, loser.overruledBy?.dot));
    return winner === undefined ? [] : [{ loser, winner }];
  });
  const wrong = lost.find(({ loser, winner }) => winner.answeredAt <= loser.startedAt);
  const discarded = lost.find(
    ({ loser, winner }) => !loser.isOverwritten && [loser, winner].some((put) => put === puts.at(-1)),
  );
  if (wrong === undefined) return whyNoWriteLost(attempt, puts, discarded);
  const { loser, winner } = wrong;
  return goalReached(
    `${valueText(loser.value)} was acknowledged at ${momentText(loser.answeredAt)} and lost to ${valueText(winner.value)}, which had been acknowledged at ${momentText(winner.answeredAt)}.`,
    responsePosition(loser),
  );
};

const isSameDot = (a: RequestView['minted'], b: RequestView['minted']): boolean =>
  a !== undefined && b !== undefined && a.actor === b.actor && a.counter === b.counter;

function whyNoWriteLost(
  { view }: Attempt,
  puts: readonly SuccessfulRequest[],
  lost: { readonly loser: SuccessfulRequest; readonly winner: SuccessfulRequest } | undefined,
): GoalResult {
  if (lost !== undefined && lost.winner.startedAt < lost.loser.answeredAt) {
    const { loser, winner } = lost;
    return goalMissed(
      `${valueText(loser.value)} lost to ${valueText(winner.value)}, but the two puts overlapped in time. The winner must complete before the loser begins.`,
      { at: winner.startedAt, request: winner.request },
    );
  }

  const last = puts.at(-1);
  if (last === undefined) return goalMissed('No write has succeeded yet.');
  const where = responsePosition(last);
  const previous = puts.filter(({ key }) => key === last.key).at(-2);
  if (previous === undefined)
    return goalMissed(
      `${last.key} was written only once. Write it again, so that the second value gets a lower timestamp.`,
      where,
    );

  const won = `${valueText(last.value)} was written last and won`;
  const skewed = [...view.nodes.values()].flatMap(({ node, clock }) => (clock === undefined ? [] : node));
  if (skewed.length === 0) return goalMissed(`${won}, because all clocks agree. Skew a clock in a node’s menu.`, where);

  const forwarded = [last, previous].find(
    ({ via, coordinator }) => via !== coordinator && skewed.some((node) => node === via),
  );
  if (forwarded !== undefined)
    return goalMissed(
      `${forwarded.via} only forwarded the put, and the replica ${forwarded.coordinator} gave it its timestamp. Skew the clock of a replica.`,
      responsePosition(forwarded),
    );
  if (previous.coordinator === last.coordinator)
    return goalMissed(
      `${won}: ${last.coordinator} timestamped both puts, so use “via” to send them to different replicas.`,
      where,
    );

  const gapMs = Math.floor((last.startedAt - previous.startedAt) / 1000);
  return goalMissed(
    `${won}: to make it lose, ${last.coordinator}’s clock had to be behind ${previous.coordinator}’s by more than the ${(gapMs / 1000).toFixed(3)} s between the puts.`,
    where,
  );
}

/** Met when the student has killed exactly the nodes whose clocks were skewed. */
export const areSkewedNodesKilled: Goal = ({ view, events, begins }) => {
  const before = { from: 0, to: begins };
  const skewedNodes = [...new Set(events({ ...before, kind: 'NodeClockSet' }).flatMap(subjectsOf))];
  const killed = [...new Set(events({ from: begins, kind: 'NodeKilled' }).flatMap(subjectsOf))];
  const [last] = killed;
  if (last === undefined) return goalMissed('You have not crashed a node yet. Look for the lost puts in the Story.');
  const wrong = killed.find((node) => !skewedNodes.includes(node));
  if (wrong !== undefined)
    return goalMissed(
      `You crashed ${wrong}, whose clock was correct, so press “Start over” for a new scenario. Look for the nodes that timestamped the lost puts: their coordinators.`,
      { node: wrong },
    );
  if (!skewedNodes.every((node) => killed.includes(node)))
    return goalMissed(`${joinWithAnd(killed)} had a skewed clock. Find the other node.`, { node: last });
  const lost = [...view.requests.recent.values()].filter(
    ({ overruledBy, isOverwritten }) => overruledBy !== undefined && !isOverwritten,
  );
  return goalReached(
    `The clocks of ${joinWithAnd(skewedNodes)} were slow. Last-write-wins discarded ${joinWithAnd(lost.map(({ value }) => valueText(value)))} in favour of earlier writes.`,
    { at: lost[0]?.answeredAt, request: lost[0]?.request },
  );
};

const subjectsOf = (event: LabEvent) => ('subject' in event && event.subject !== undefined ? [event.subject] : []);

/** Met when a key has ten siblings, although its two writers always sent their latest context. */
export const hasSiblingExplosion: Goal = (attempt) => {
  const fullest = [...attempt.view.versions.values()]
    .flatMap((key) => [...key.holders].map(([node, { holds, since }]) => ({ key: key.key, node, holds, since })))
    .sort((a, b) => b.holds.length - a.holds.length)[0];
  if (fullest === undefined) return goalMissed('No write has succeeded yet.');
  const { key, node, holds, since } = fullest;
  const puts = successfulRequests(studentRequests(attempt)).filter(
    (request) => request.key === key && request.op === 'put',
  );
  const clients = [...new Set(puts.map(clientLabel))];
  const where = { at: since, node };
  const blind = puts.find(
    (put, i) => put.given === undefined && puts.findIndex((one) => clientLabel(one) === clientLabel(put)) < i,
  );
  if (blind !== undefined)
    return goalMissed(
      `Start over, because ${clientLabel(blind)} put ${valueText(blind.value)} without a context. A blind write creates a sibling with any kind of vector clock.`,
      { at: blind.startedAt, request: blind.request },
    );
  if (clients.length > 2)
    return goalMissed(`${joinWithAnd(clients)} have written ${key}. Start over and use only two clients.`, where);
  if (holds.length < TARGET_SIBLINGS)
    return goalMissed(
      `${node} holds ${holds.length} of ${TARGET_SIBLINGS} siblings of ${key}${whyTooFewSiblings(attempt, puts)}`,
      where,
    );
  return goalReached(
    `${node} has held ${holds.length} siblings of ${key} since ${momentText(since)}, all written by ${joinWithAnd(clients)}.`,
    where,
  );
};

/** Explains only the latest put, because an earlier mistake does not prevent a solution. */
function whyTooFewSiblings(attempt: Attempt, puts: readonly SuccessfulRequest[]): string {
  const last = puts.at(-1);
  const previous = puts.at(-2);
  if (last === undefined || previous === undefined) return '.';
  if (siblingValues(last).length > 1)
    return `: the context of ${clientLabel(last)} missed a write, so its put replaced nothing.`;

  const hasRead = studentRequests(attempt).some(
    ({ op, client, startedAt }) =>
      op === 'get' && client === last.client && startedAt > previous.startedAt && startedAt < last.startedAt,
  );
  if (!hasRead && previous.client !== last.client) return '.';
  return `: ${clientLabel(last)} ${hasRead ? 'read the key first' : 'wrote twice in a row'}, so its context was up to date and its put replaced every value.`;
}

/** Met when clock truncation makes a version a sibling of its own descendant. */
export const hasFalseSiblings: Goal = ({ view, settings }) => {
  for (const { holders, versions } of view.versions.values()) {
    for (const [node, { falseSiblings, holds, since }] of holders) {
      const older = versions.get(falseSiblings[0] ?? '');
      const newer = holds.map((id) => versions.get(id)).find((version) => version?.id !== older?.id);
      if (older === undefined || newer === undefined) continue;
      return goalReached(
        `Since ${momentText(since)} ${node} has held ${valueText(older.value)} as a sibling of its own successor, ${valueText(newer.value)}.`,
        { at: since, node },
      );
    }
  }
  return whyNoFalseSiblings([...view.versions.values()].at(-1), settings.clockLimit);
};

/** Explains only the latest write, which is the student's current try. */
function whyNoFalseSiblings(key: KeyView | undefined, limit: number): GoalResult {
  const last = [...(key?.versions.values() ?? [])].at(-1);
  if (key === undefined || last === undefined) return goalMissed('No write has succeeded yet.');
  const where = { at: last.mintedAt, request: last.request };
  if (last.parents.length === 0)
    return key.versions.size < 2
      ? goalMissed(`${key.key} was written once: it has no successor yet.`, where)
      : goalMissed(
          'Neither writer had seen the other’s value: these are true siblings. Write both values as the same client.',
          where,
        );

  const cut = key.notes.find(({ kind, at }) => kind === 'truncated' && at >= last.mintedAt);
  if (cut?.kind !== 'truncated')
    return goalMissed(
      `The vector clock was not truncated: it has one entry per coordinator, and the limit is ${limit}. Put via a replica other than ${last.coordinator}.`,
      where,
    );

  const dropped = `Truncation dropped ${joinWithAnd(cut.dropped.map(versionId))}`;
  const stale = [...key.holders].filter(([, { holds }]) => holds.length > 0 && !holds.includes(last.id));
  if (stale.length === 0)
    return goalMissed(
      `${dropped}, but no replica kept the old value. Cut off one replica. Then put via another, but not via ${last.coordinator}.`,
      where,
    );

  const [node] = stale.find(([, { clock }]) => clock.some((entry) => !covers(cut.kept, entry))) ?? [];
  return goalMissed(
    node === undefined
      ? `${dropped}, but the rest of the clock still covers the old value. Put via a replica other than ${last.coordinator}.`
      : `${dropped}, and ${node} still holds the old value. Make sure that ${node} is up and connected, and wait for a repair.`,
    where,
  );
}
