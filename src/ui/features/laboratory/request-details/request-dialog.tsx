// Dialog with the selected request's timing diagram and protocol events. Clicking an event seeks to its time.
import type { LabEvent } from '../../../../trace/events/event';
import { describeEvent } from '../../../../trace/text/describe-event';
import { shortKey } from '../../../../trace/text/short-value';
import type { RequestView } from '../../../../trace/views/views';
import { DialogFrame } from '../../../components/dialog-frame';
import { useLab, useView } from '../../../context/lab-context';
import { durationText } from '../../../format/numbers';
import { verdictOf } from '../../../selectors/request-summary';
import { useUiStore } from '../../../state/ui-store';
import { SaveImageButtons } from '../image-export/save-image-buttons';
import { READ_REPAIR_MARGIN_US, RequestWaterfall } from './request-waterfall';

export function RequestDialog({ onClose }: { readonly onClose: () => void }) {
  const { view } = useView();
  const id = useUiStore((ui) => ui.selectedRequest);
  const request = id === undefined ? undefined : view.requests.recent.get(id);
  if (request === undefined) {
    return (
      <DialogFrame title="No request" onClose={onClose}>
        <p className="text-ink-2">
          At this point in the run, the request has not started or is too old to be retained.
        </p>
      </DialogFrame>
    );
  }
  return <RequestDetails request={request} onClose={onClose} />;
}

function RequestDetails({ request, onClose }: { readonly request: RequestView; readonly onClose: () => void }) {
  const { op, key, client, via, startedAt, closedAt } = request;
  const { at, view } = useView();
  const decisions = useLab()
    .trace.events({ from: startedAt, to: Math.min(at, (closedAt ?? at) + READ_REPAIR_MARGIN_US) })
    .filter((event) => isProtocolDecision(event, request));
  return (
    <DialogFrame
      wide
      title={`${op} ${shortKey(key, view.versions.keys(), 60).text}: ${verdictOf(request).text}`}
      description={`${client === undefined ? 'Sent to' : `Sent by ${client} to`} ${via}.`}
      onClose={onClose}
      footer={<SaveImageButtons diagram="request" name={`${op} ${key}`} />}
    >
      <RequestWaterfall request={request} />
      <ol aria-label="Decisions" className="mt-3 border-t border-line pt-2">
        {decisions.map((event) => (
          <DecisionRow key={`${event.node} ${event.seq}`} event={event} since={startedAt} onClose={onClose} />
        ))}
      </ol>
    </DialogFrame>
  );
}

const isProtocolDecision = (event: LabEvent, { request }: RequestView): boolean =>
  'request' in event && event.request === request && event.kind !== 'MessageSent' && event.kind !== 'MessageCopied';

function DecisionRow({
  event,
  since,
  onClose,
}: {
  readonly event: LabEvent;
  readonly since: number;
  readonly onClose: () => void;
}) {
  const goTo = useUiStore((ui) => ui.goTo);
  const seek = () => {
    goTo({ at: event.at });
    onClose();
  };
  return (
    <li>
      <button
        type="button"
        title="Go to this moment"
        onClick={seek}
        className="grid w-full grid-cols-[4rem_minmax(0,1fr)] gap-2 rounded-md px-1 py-1 text-left hover:bg-raised"
      >
        <span className="text-right font-mono text-xs text-ink-2">+{durationText((event.at - since) / 1000)}</span>
        <span className="text-xs break-words">{describeEvent(event)}</span>
      </button>
    </li>
  );
}
