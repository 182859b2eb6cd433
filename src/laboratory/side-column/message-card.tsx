// Card for the selected message: type, sender, receiver, and send and delivery times.

import type { MessageId } from '#base/ids.ts';
import { LOSS_REASONS } from '#simulator/trace/text/message-names.ts';
import type { MessageView } from '#simulator/trace/views/views.ts';
import { MESSAGE_ACTIONS } from '../actions/message-actions';
import { Button } from '../components/button';
import { NodeName } from '../components/node-name';
import { useActions, useView } from '../context/lab-context';
import { useCanAct } from '../context/page-context';
import { clockText, durationText } from '../format/numbers';
import { MessagesButton } from '../request-details/messages-button';
import { useShows } from '../screen/use-screen';
import { selectRequest } from '../state/select-request';
import { setKey } from '../state/selected-key';
import { useUiStore } from '../state/ui-store';
import { DetailCard, WrappedText } from './detail-card';

function deliveryStatusText({ end }: MessageView): string {
  if (end === undefined) return 'in flight';
  return `${end.how === 'delivered' ? end.how : `lost, because ${LOSS_REASONS[end.how]},`} at ${clockText(end.at)}`;
}

export function MessageCard() {
  const { view } = useView();
  const id = useUiStore((ui) => ui.selectedMessage);
  const select = useUiStore((ui) => ui.select);
  if (id === undefined) return null;
  const message = view.messages.inFlight.get(id) ?? view.messages.ended.find((each) => each.id === id);
  if (message === undefined) return null; // e.g. not yet sent at the displayed time
  const { key, request } = message;
  return (
    <DetailCard
      label="message"
      title={
        <>
          {message.type} <NodeName node={message.from} /> → <NodeName node={message.to} />
        </>
      }
      onClose={() => select({ selectedMessage: undefined })}
      facts={{
        sent: <span className="font-mono">{clockText(message.sentAt)}</span>,
        due: (
          <span className="font-mono">{`${clockText(message.due)} (${durationText((message.due - message.sentAt) / 1000)})`}</span>
        ),
        state: <WrappedText text={`${deliveryStatusText(message)}${message.copy ? ' · a duplicate' : ''}`} />,
        key: key && <SelectButton text={key} onClick={() => setKey(key)} />,
        request: request && (
          <>
            <SelectButton text={request} onClick={() => selectRequest(request)} /> ·{' '}
            <MessagesButton request={request} />
          </>
        ),
      }}
    >
      {message.end === undefined && <MessageActionButtons id={id} />}
    </DetailCard>
  );
}

function MessageActionButtons({ id }: { readonly id: MessageId }) {
  const { meddle } = useActions();
  const canAct = useCanAct();
  if (!useShows('operator-commands')) return null;

  return (
    <p className="mt-2 flex flex-wrap gap-1.5">
      {MESSAGE_ACTIONS.map(([label, fate]) => (
        <Button key={label} disabled={!canAct} onClick={() => void meddle(id, fate)}>
          {label}
        </Button>
      ))}
    </p>
  );
}

function SelectButton({ text, onClick }: { readonly text: string; readonly onClick: () => void }) {
  return (
    <button
      type="button"
      onClick={onClick}
      className="max-w-full truncate font-mono underline underline-offset-2"
      title={text}
    >
      {text}
    </button>
  );
}
