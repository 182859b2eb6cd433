// The one definition of a write that is still on its way to a replica.
import type { FactView, MessageView } from '../views/views';
import { isDown } from './faults';

/** Returns each `ReplicatePut` that is not lost, and to which its replica has not responded. */
export function travellingWrites({ messages, nodes }: Pick<FactView, 'messages' | 'nodes'>): readonly MessageView[] {
  // A write is lost if its replica is down, or has started since it was sent.
  const isAlive = ({ to, sentAt, end }: MessageView) =>
    (end === undefined || end.how === 'delivered') &&
    !isDown({ nodes }, to) &&
    sentAt >= (nodes.get(to)?.startedAt ?? 0);

  // A response ends after the write that it answers, so each write is met before its response.
  const writes = new Map<string, MessageView>();
  for (const message of [...messages.ended, ...messages.inFlight.values()]) {
    const { type, request, from, to } = message;
    if (type === 'ReplicatePut' && isAlive(message)) writes.set(`${request} ${to}`, message);
    else if (request !== undefined && type !== 'ExtendTimeout') writes.delete(`${request} ${from}`);
  }
  return [...writes.values()];
}
