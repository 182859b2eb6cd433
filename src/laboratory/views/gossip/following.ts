// Starts and stops following a heartbeat.

import { type LabTime, labTime, type NodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { changesFaults } from '#simulator/trace/facts/faults.ts';
import { trailOf } from '#simulator/trace/story/beat.ts';
import { playbackActions } from '../../actions/playback-actions';
import { isRunning } from '../../playback/clock';
import type { PlaybackRunner } from '../../playback/effects';
import { isReplaying } from '../../playback/playback';
import { playHistory } from '../../playback/replay';
import { playbackOf } from '../../playback/store';
import { useUiStore } from '../../state/ui-store';
import type { Moment } from '../common/moment';

/** Returns when the heartbeat in this entry was raised, unless the faults have changed since or the trace lacks it. */
function raiseTimeOf({ trace, view, index }: Moment, node: NodeId, peer: NodeId): LabTime | undefined {
  const entry = view.membership.get(peer)?.get(node);
  if (!entry?.heartbeat || entry.status !== 'up') return undefined;

  for (let i = index - 1; ; i--) {
    const event = trace.eventAt(i);
    if (event === undefined || changesFaults(event)) return undefined;
    if (event.kind === 'HeartbeatRaised' && event.node === node && event.heartbeat === entry.heartbeat) return event.at;
  }
}

/**
 * Follows the heartbeat of `node` that is in the table of `peer`, from the moment at which it was raised. An older one
 * than the last fault would cross links that are now cut, so the node's next heartbeat takes its place.
 */
export function followHeartbeat(lab: ObservableLab, moment: Moment, node: NodeId, peer: NodeId): void {
  const { viewPosition, choose, select } = useUiStore.getState();
  const playback = playbackOf(lab);
  const isPlaying = viewPosition === 'live' ? isRunning(playback.state.clock) : isReplaying(viewPosition);
  const since = raiseTimeOf(moment, node, peer) ?? labTime(moment.at + 1);
  select({ selectedNode: node });
  choose({ gossip: { node, peer, since, stoppedAt: lab.now() } });

  const actions = playbackActions(lab);
  const first = playback.state.story?.beats.find((beat) => beat.at >= since && trailOf(beat)?.node === node);
  if (first === undefined) {
    if (!isPlaying) void actions.nextBeat();
    return;
  }

  actions.goToBeat(first);
  if (isPlaying) replayOnceStopped(playback, first.at);
}

/** A replay is timed up to the lab's present, and would never get there if the clock were still running on. */
function replayOnceStopped(playback: PlaybackRunner, from: LabTime): void {
  const { viewPosition } = useUiStore.getState();
  const replay = () => {
    if (playback.state.clock.pendingCalls > 0) return;
    unsubscribe();
    if (useUiStore.getState().viewPosition === viewPosition) playHistory(from);
  };
  const unsubscribe = playback.store.subscribe(replay);
  replay();
}

/** Also dismisses the heartbeat that the story follows after a cut, and returns to the present. */
export function stopFollowing(lab: ObservableLab): void {
  const { gossip, choose, goTo } = useUiStore.getState();
  choose({ gossip: { ...gossip, since: undefined, stoppedAt: lab.now() } });
  goTo('live');
}
