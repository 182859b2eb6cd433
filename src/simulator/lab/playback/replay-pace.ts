// Computes the speed for playing back recorded history, using the same rules as the live clock's `auto` speed.

import { defaultLink } from '#base/default-link.ts';
import {
  autoPlaybackSpeed,
  isAutoSpeed,
  MESSAGE_SECONDS,
  messageSecondsOf,
  pacedLatencyMs,
} from '../../cluster/wire/auto-speed';
import { countsAsPendingWork, slowsPlayback } from '../../cluster/wire/envelope';
import { meanLatencyMs } from '../../cluster/wire/link';
import type { ClusterView, MessageView } from '../../trace/views/views';
import type { Speed } from '../api/lab-api';

export { isAutoSpeed, MESSAGE_SECONDS, messageSecondsOf };

/** Lab seconds per wall second; infinite for `max`. */
export function replayPace(speed: Speed, view: ClusterView): number {
  if (typeof speed === 'number') return speed;
  if (speed === 'max') return Number.POSITIVE_INFINITY;
  const { messages, nodes, links, requests, cluster } = view;
  const hasActiveReceiver = ({ to }: MessageView): boolean => nodes.get(to)?.paused !== true;
  const flying = [...messages.inFlight.values()].filter(hasActiveReceiver);
  const latencies = flying
    .filter(({ type }) => slowsPlayback(type))
    .flatMap(({ from, to }) => {
      const [fromDc, toDc] = [nodes.get(from)?.dc, nodes.get(to)?.dc];
      const link =
        links.changed.get(`${from}>${to}`)?.link ?? (cluster.settings && defaultLink(cluster.settings, fromDc, toDc));
      return link === undefined ? [] : pacedLatencyMs(meanLatencyMs(link), fromDc !== toDc);
    });
  const scene = {
    followedMs: latencies.length === 0 ? undefined : Math.min(...latencies),
    busy:
      flying.some(({ type }) => countsAsPendingWork(type)) ||
      [...requests.recent.values()].some(({ closedAt }) => closedAt === undefined),
    unsettled: links.cut.size > 0 || [...nodes.values()].some(({ state, paused }) => paused || state !== 'live'),
  };
  return autoPlaybackSpeed(scene, messageSecondsOf(speed));
}
