// Projects network messages. A message is in flight until the trace records its delivery or loss.
import type { LabTime, MessageId } from '#base/ids.ts';
import type { LabEvent } from '../events/event';
import { pushBounded, setBounded } from '../views/bounded';
import type { MessageView } from '../views/views';
import type { Projection } from './projection';

/** Beyond this limit the oldest in-flight message is evicted. */
export const MAX_IN_FLIGHT = 50_000;
export const MAX_ENDED = 4_000;

export interface MessagesState {
  readonly inFlight: Map<MessageId, MessageView>;
  readonly ended: MessageView[];
}

type Ending = NonNullable<MessageView['end']>['how'];

export const messagesProjection: Projection<MessagesState> = {
  initial: () => ({ inFlight: new Map(), ended: [] }),
  copy: (state) => ({ inFlight: new Map(state.inFlight), ended: state.ended.slice() }),
  weight: (state) => state.inFlight.size + state.ended.length,
  apply(state: MessagesState, event: LabEvent): void {
    switch (event.kind) {
      case 'LabOpened':
        state.inFlight.clear();
        state.ended.length = 0; // each session numbers its messages from the start
        return;
      case 'MessageSent':
        // This test only narrows the type: the sender is always a node.
        if (event.node !== 'lab') setBounded(state.inFlight, event.id, messageViewOf(event, event.node), MAX_IN_FLIGHT);
        return;
      case 'MessageDelivered':
        endMessage(state, event.id, event.at, 'delivered');
        return;
      case 'MessageLost':
        endMessage(state, event.id, event.at, event.because);
        return;
      case 'MessageCopied':
        setBounded(state.inFlight, event.id, messageViewOf(event, event.from), MAX_IN_FLIGHT);
        return;
      case 'MessageRetimed': {
        const message = state.inFlight.get(event.id);
        if (message !== undefined) state.inFlight.set(event.id, { ...message, due: event.due });
        return;
      }
      default:
    }
  },
};

const messageViewOf = (
  event: LabEvent & { readonly kind: 'MessageSent' | 'MessageCopied' },
  from: MessageView['from'],
): MessageView => ({
  id: event.id,
  from,
  to: event.to,
  type: event.type,
  sentAt: event.at,
  due: event.due,
  key: event.key,
  request: event.request,
  copy: event.copyOf !== undefined,
  end: undefined,
});

// Records a message's delivery or loss. Does nothing if the message was already evicted from `inFlight`.
function endMessage(state: MessagesState, id: MessageId, at: LabTime, how: Ending): void {
  const message = state.inFlight.get(id);
  if (message === undefined) return;
  state.inFlight.delete(id);
  pushBounded(state.ended, { ...message, end: { at, how } }, MAX_ENDED);
}
