// Decides whether a coordinator had to find its quorum by searching for fallbacks (rule 48). The numbers repeat those of
// the rule and are not imported from the protocol, so that a mistake there is not excused here.
import { type NodeId, usFromMs } from '#base/ids.ts';
import type { ReceivedEvent } from '../trace-model/requested-quorum';
import type { Run } from '../trace-model/run';
import type { Attempt } from './attempt';

const MAX_NODES_WITHOUT_SEARCH = 12;
const MAX_SILENT_NODES = 8;
const FIRST_WAVE_SIZE = 32;
const WAVE_GROWTH = 8;
/** Besides the waves: one replica timeout for a wave that was already under way, and one for the node that is found. */
const EXTRA_TIMEOUTS = 2;

/** Returns the time of the oldest ping on which the request may rely. */
export const searchResultSince = ({ settings, events }: Run, received: ReceivedEvent): number =>
  Math.max(events[0]?.at ?? 0, received.at - usFromMs(settings.suspectAfterMs + settings.replicaTimeoutMs));

const maySearch = ({ settings }: Run, received: ReceivedEvent, members: readonly NodeId[]): boolean =>
  settings.consistency === 'ap' && settings.hintedHandoff && members.length > MAX_NODES_WITHOUT_SEARCH && !received.all;

/** True if the coordinator suspected so many nodes that it had to try them anyway. */
export function mustTrySuspected(
  run: Run,
  received: ReceivedEvent,
  members: readonly NodeId[],
  suspected: number,
): boolean {
  // No search can replace a suspected primary, or a home replica that PR or PW counts.
  const needsPrimary = run.settings.replication === 'primary-secondary' && received.op !== 'get';
  const needsHomeReplicas = Boolean(received.quorum?.pr || received.quorum?.pw);

  return maySearch(run, received, members) && suspected > MAX_SILENT_NODES && !needsPrimary && !needsHomeReplicas;
}

/** True if the coordinator saw enough timeouts to begin a search, early enough to ping every member and use one. */
export function hadTimeToSearch(run: Run, attempt: Attempt, members: readonly NodeId[], deadline: number): boolean {
  const { received, entry, coordinator, forwardTimeoutsAt, replicaTimeoutsAt } = attempt;
  if (!maySearch(run, received, members)) return false;

  const timeouts = [replicaTimeoutsAt.get(coordinator) ?? [], coordinator === entry ? forwardTimeoutsAt : []];
  const searchFrom = Math.min(...timeouts.map((times) => times[MAX_SILENT_NODES] ?? Number.POSITIVE_INFINITY));
  const neededUs = (countWaves(members.length - 1) + EXTRA_TIMEOUTS) * usFromMs(run.settings.replicaTimeoutMs);

  return searchFrom + neededUs <= deadline;
}

function countWaves(peers: number): number {
  let waves = 0;
  for (let pinged = 0; pinged < peers; waves++) pinged += FIRST_WAVE_SIZE * WAVE_GROWTH ** waves;
  return waves;
}
