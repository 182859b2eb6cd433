// Restricts a goal to a student's assigned key or node, by hiding other keys' and nodes' events from the goal.
import type { LabEvent } from '#simulator/trace/events/event.ts';
import type { RequestView } from '#simulator/trace/views/views.ts';
import type { Attempt, Target } from './exercise';

const filterMapEntries = <K, V>(map: ReadonlyMap<K, V>, keep: (value: V, key: K) => boolean): ReadonlyMap<K, V> =>
  new Map([...map].filter(([key, value]) => keep(value, key)));

const keepEvents = (attempt: Attempt, keep: (event: LabEvent) => boolean): Attempt => ({
  ...attempt,
  events: (filter) => attempt.events(filter).filter(keep),
});

const keepRequests = ({ view, ...attempt }: Attempt, keep: (request: RequestView) => boolean): Attempt => ({
  ...attempt,
  view: { ...view, requests: { ...view.requests, recent: filterMapEntries(view.requests.recent, keep) } },
});

export function restrictToKey(attempt: Attempt, key: string): Attempt {
  const { view } = keepRequests(attempt, (request) => request.key === key);
  return {
    ...keepEvents(attempt, (event) => !('key' in event) || event.key === key),
    view: { ...view, versions: filterMapEntries(view.versions, (_, each) => each === key) },
  };
}

export const readViaNodeTarget = (node: string): Target => ({
  node,
  text: `Send the get via ${node}.`,
  restrict: (attempt, own) => keepRequests(attempt, ({ op, via }) => op !== 'get' || via === own),
});

export const requireLosingPutVia = (node: string): Target => ({
  node,
  text: `Send the put that loses via ${node}.`,
  restrict: (attempt, own) => keepRequests(attempt, ({ overruledBy, via }) => overruledBy === undefined || via === own),
});

export const hintTarget = (node: string): Target => ({
  node,
  text: `The hint must be for ${node}.`,
  restrict: (attempt, own) => keepEvents(attempt, (event) => event.kind !== 'HintDeleted' || event.owner === own),
});

export const restartedNodeTarget = (node: string): Target => ({
  node,
  text: `The restarted node must be ${node}.`,
  restrict: (attempt, own) => keepEvents(attempt, (event) => event.kind !== 'EngineRecovered' || event.node === own),
});

export const wipedNodeTarget = (node: string): Target => ({
  node,
  text: `The wiped node must be ${node}.`,
  restrict: (attempt, own) => keepEvents(attempt, (event) => event.kind !== 'DiskWiped' || event.subject === own),
});

export const markedDownTarget = (node: string): Target => ({
  node,
  text: `The node that is marked down must be ${node}.`,
  restrict: ({ view, ...attempt }, own) => {
    const membership = new Map(
      [...view.membership].map(([observer, peers]) => [observer, filterMapEntries(peers, (_, peer) => peer === own)]),
    );
    return { ...attempt, view: { ...view, membership } };
  },
});
