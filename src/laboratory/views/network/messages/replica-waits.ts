// The responses that a request is waiting for. Each is drawn as a timer that runs out after `replicaTimeoutMs`.
import type { NodeId } from '#base/ids.ts';
import type { ClusterView, MessageView, RequestView } from '#simulator/trace/views/views.ts';

export interface ReplicaWait {
  /** The message that has had no response. Its timer started when it was sent. */
  readonly message: MessageView;
  readonly hasTimedOut: boolean;
  /** The request has failed without this response, so the expired timer is the evidence. */
  readonly isCause: boolean;
}

export function replicaWaits({ messages, nodes, links }: ClusterView, request: RequestView): readonly ReplicaWait[] {
  const { via, coordinator, handedTo, silent, replicas, startedAt, closedAt, outcome } = request;
  const sent = [...messages.inFlight.values()];
  for (let i = messages.ended.length - 1; (messages.ended[i]?.end?.at ?? -1) >= startedAt; i--)
    sent.push(messages.ended[i] as MessageView);
  const own = sent.filter((each) => each.request === request.request && !each.copy).sort((a, b) => b.sentAt - a.sentAt);
  const waitFor = (from: string | undefined, to: NodeId, types: readonly string[], hasTimedOut: boolean) => {
    const message = own.find((each) => each.from === from && each.to === to && types.includes(each.type));
    // A sender that has stopped or restarted since then has lost its timer.
    const sender = message && nodes.get(message.from);
    const isOver = message === undefined || sender?.state !== 'live' || sender.since > message.sentAt;
    const isCause = hasTimedOut && (outcome === 'failed' || outcome === 'unknown');
    const isHealed = message?.end?.how === 'cut' && !links.cut.has(`${from}>${to}`); // its cross would show a cut
    return isOver || isHealed || (closedAt !== undefined && !isCause) ? [] : { message, hasTimedOut, isCause };
  };
  const isAccepted = own.some(({ type, from }) => type === 'AcceptWrite' && from === handedTo);
  const awaited = handedTo === undefined || isAccepted || silent.includes(handedTo) ? [] : [handedTo];
  return [
    ...[...silent, ...awaited].flatMap((node) => waitFor(via, node, ['CoordinateWrite'], silent.includes(node))),
    ...replicas
      .filter(({ state }) => state === 'waiting' || state === 'timed-out')
      .flatMap(({ node, state }) => waitFor(coordinator, node, ['ReplicatePut', 'ReadReplica'], state !== 'waiting')),
  ];
}
