// A full-size waterfall diagram of the selected request, and of the previous one if the step highlights 'earlier'.
import { quorumOptionsText } from '../../../../trace/text/shared-text';
import { useSize } from '../../../browser/use-size';
import { useView } from '../../../context/lab-context';
import { verdictOf } from '../../../selectors/request-summary';
import { useUiStore } from '../../../state/ui-store';
import { RequestWaterfall } from '../../laboratory/request-details/request-waterfall';
import { TONE_CLASSES } from '../../laboratory/request-details/tone-classes';
import { requestValueText } from './request-history';

/** The height of the title, legend and padding, in px. */
const TEXT_HEIGHT = 80;

export function LessonWaterfall({ hasEarlier }: { readonly hasEarlier: boolean }) {
  const { recent } = useView().view.requests;
  const [frame, { height } = { height: 0 }] = useSize<HTMLDivElement>();
  const id = useUiStore((ui) => ui.selectedRequest);
  const all = [...recent.values()];
  const shown = all.slice(0, all.findIndex(({ request }) => request === id) + 1).slice(hasEarlier ? -2 : -1);
  const room = height / Math.max(1, shown.length) - TEXT_HEIGHT;
  return (
    <div ref={frame} className="flex min-h-0 flex-1 flex-col overflow-y-auto [--halo:var(--stage)]">
      {shown.length === 0 && <p className="m-auto text-ink-2">The request has not started yet.</p>}
      {shown.map((request) => {
        const { text, tone } = verdictOf(request);
        return (
          <div key={request.request} className="my-auto px-3.5 py-2 @2xl:px-6">
            <h3 className="mb-1 font-semibold wrap-anywhere @2xl:text-xl">
              {request.client ?? 'client'}: {request.op} <span className="font-mono">{request.key}</span>
              {quorumOptionsText(request.quorum)} <span className="font-mono">{requestValueText(request)}</span> ·{' '}
              <span className={TONE_CLASSES[tone]}>{text}</span>
            </h3>
            <RequestWaterfall request={request} room={room} />
          </div>
        );
      })}
    </div>
  );
}
