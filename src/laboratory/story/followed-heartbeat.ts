// Puts the heartbeat that the user follows in the place of the gossip that the story would narrate by itself.

import { type Beat, trailOf } from '#simulator/trace/story/beat.ts';
import type { GossipChoice } from '../state/view-choices';

/** `followed` are the beats of the chosen heartbeat. They are the only gossip until the next fault. */
export function withFollowedHeartbeat(
  beats: readonly Beat[],
  followed: readonly Beat[] | undefined,
  { since, stoppedAt }: GossipChoice,
): readonly Beat[] {
  if (followed === undefined || since === undefined)
    return beats.filter((beat) => (trailOf(beat)?.raisedAt ?? Number.POSITIVE_INFINITY) > (stoppedAt ?? -1));

  const until = beats.find(({ topic, at }) => topic === 'fault' && at >= since)?.index ?? Number.POSITIVE_INFINITY;
  const kept = beats.filter(({ topic, at, index }) => topic !== 'gossip' || at < since || index > until);
  return [...kept, ...followed].sort((a, b) => a.at - b.at);
}
