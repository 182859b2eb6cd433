// Goals about clocks: skewed wall clocks, and plain or truncated vector clocks.

import { joinWithAnd } from '../../../base/text/format-list';
import { versionId } from '../../../trace/events/causality';
import type { LabEvent } from '../../../trace/events/event';
import type { KeyView, RequestView } from '../../../trace/views/views';
import type { Attempt, Goal, GoalResult } from '../exercise';
import {
  clientLabel,
  goalMissed,
  goalReached,
  quotedValue,
  responsePosition,
  type SuccessfulRequest,
  studentRequests,
  successfulRequests,
  timeText,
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
  const discarded = lost.find(({ loser }) => !loser.isOverwritten);
  if (wrong === undefined) return whyNoWriteLost(attempt, puts, discarded);
  const { loser, winner } = wrong;
  return goalReached(
    `${quotedValue(loser.value)} was acknowledged at ${timeText(loser.answeredAt)} and lost to ${quotedValue(winner.value)}, which had been acknowledged at ${timeText(winner.answeredAt)}.`,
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
  if (lost !== undefined) {
    const { loser, winner } = lost;
    const because = winner.startedAt >= loser.answeredAt ? 'was written later' : 'overlapped it in time';
    return goalMissed(
      `${quotedValue(loser.value)} lost to ${quotedValue(winner.value)}, but the winner ${because}, at ${timeText(winner.startedAt)}. The winner must complete before the loser begins.`,
      { at: winner.startedAt, request: winner.request },
    );
  }
  const last = puts.at(-1);
  if (last === undefined) return goalMissed('No write has succeeded yet.');
  const where = responsePosition(last);
  const ofKey = puts.filter(({ key }) => key === last.key);
  if (ofKey.length === 1) return goalMissed(`${last.key} was written only once. Write it again.`, where);
  const clocks = [...view.nodes.values()].filter(({ clock }) => clock !== undefined);
  if (clocks.length === 0)
    return goalMissed(
      `${quotedValue(last.value)} was written last and won. No clock is skewed, so the latest write has the highest timestamp.`,
      where,
    );
  const stamps = ofKey.map(({ value, coordinator }) => `${quotedValue(value)} by ${coordinator}`);
  return goalMissed(
    `The clock of ${joinWithAnd(clocks.map(({ node }) => node))} is skewed. Each write is timestamped by its coordinator: ${joinWithAnd(stamps)}. The later write still got the higher timestamp.`,
    where,
  );
}

/** Met when the student has killed exactly the nodes whose clocks were skewed. */
export const areSkewedNodesKilled: Goal = ({ view, events, begins }) => {
  const before = { from: 0, to: begins };
  const skewedNodes = [...new Set(events({ ...before, kind: 'NodeClockSet' }).flatMap(subjectsOf))];
  const killed = events({ from: begins, kind: 'NodeKilled' }).flatMap(subjectsOf);
  const [last] = killed;
  if (last === undefined) return goalMissed('You have not crashed a node yet.');
  const wrong = killed.find((node) => !skewedNodes.includes(node));
  if (wrong !== undefined) {
    const away = events({ ...before, kind: 'NodeKilled' }).find((event) => subjectsOf(event).includes(wrong));
    return goalMissed(
      away === undefined
        ? `The clock of ${wrong} was always correct. Start over to get a new scenario.`
        : `${wrong} crashed at ${timeText(away.at)}, but its clock was correct. Start over to get a new scenario.`,
      { at: away?.at, node: wrong },
    );
  }
  if (!skewedNodes.every((node) => killed.includes(node)))
    return goalMissed(`${joinWithAnd(killed)} had a skewed clock. Find the other node.`, { node: last });
  const lost = [...view.requests.recent.values()].filter(
    ({ overruledBy, isOverwritten }) => overruledBy !== undefined && !isOverwritten,
  );
  return goalReached(
    `The clocks of ${joinWithAnd(skewedNodes)} were slow. Last-write-wins discarded ${joinWithAnd(lost.map(({ value }) => quotedValue(value)))} in favour of earlier writes.`,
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
      `${clientLabel(blind)} put ${quotedValue(blind.value)} at ${timeText(blind.startedAt)} without a context. A blind write creates a sibling with any kind of vector clock. Start over and send the context with each put.`,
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
    `${node} has held ${holds.length} siblings of ${key} since ${timeText(since)}, all written by ${joinWithAnd(clients)}.`,
    where,
  );
};

function whyTooFewSiblings(attempt: Attempt, puts: readonly SuccessfulRequest[]): string {
  const reader = studentRequests(attempt).find(
    (get) =>
      get.op === 'get' && puts.some((put) => clientLabel(put) === clientLabel(get) && put.startedAt > get.startedAt),
  );
  if (reader !== undefined)
    return `: ${clientLabel(reader)} read the key at ${timeText(reader.startedAt)} before it wrote again, so its write replaced the siblings it had read.`;
  const repeated = puts.find((put, i) => i > 0 && clientLabel(put) === clientLabel(puts[i - 1] as SuccessfulRequest));
  return repeated === undefined
    ? '.'
    : `: ${clientLabel(repeated)} wrote twice in a row, at ${timeText(repeated.startedAt)}. Alternate between the clients.`;
}

/** Met when clock truncation makes a version a sibling of its own descendant. */
export const hasFalseSiblings: Goal = ({ view, settings }) => {
  for (const { holders, versions } of view.versions.values()) {
    for (const [node, { falseSiblings, holds, since }] of holders) {
      const older = versions.get(falseSiblings[0] ?? '');
      const newer = holds.map((id) => versions.get(id)).find((version) => version?.id !== older?.id);
      if (older === undefined || newer === undefined) continue;
      return goalReached(
        `Since ${timeText(since)} ${node} has held ${quotedValue(older.value)} as a sibling of its own successor, ${quotedValue(newer.value)}.`,
        { at: since, node },
      );
    }
  }
  return whyNoFalseSiblings([...view.versions.values()].at(-1), settings.clockLimit);
};

function whyNoFalseSiblings(key: KeyView | undefined, limit: number): GoalResult {
  if (key === undefined) return goalMissed('No write has succeeded yet.');
  const versions = [...key.versions.values()];
  const successor = versions.find(({ parents }) => parents.length > 0);
  const last = versions.at(-1);
  const where = last === undefined ? {} : { at: last.mintedAt, request: last.request };
  if (successor === undefined)
    return versions.length < 2
      ? goalMissed(`${key.key} was written once: it has no successor yet.`, where)
      : goalMissed('Neither writer had seen the other’s value: these are true siblings.', where);
  const cut = key.notes.find((note) => note.kind === 'truncated');
  if (cut?.kind !== 'truncated') {
    const coordinators = [...new Set(versions.map(({ coordinator }) => coordinator))];
    return goalMissed(
      `The vector clock was not truncated: all writes of ${key.key} went through ${joinWithAnd(coordinators)}, so it has ${coordinators.length} of at most ${limit} entries.`,
      where,
    );
  }
  const forgot = `${cut.node} dropped ${joinWithAnd(cut.dropped.map(versionId))} from the vector clock at ${timeText(cut.at)}`;
  const old = [...key.holders].filter(([, { holds }]) => holds.includes(successor.parents[0] ?? ''));
  return goalMissed(
    old.length === 0
      ? `${forgot}, but no replica still stores the old value.`
      : `${forgot}, and ${joinWithAnd(old.map(([node]) => node))} still holds the old value. The replicas have not synchronized yet.`,
    { at: cut.at, node: cut.node },
  );
}
