// Card for the selected request: routing, outcome, and advice if it missed its quorum.
import type { RequestView } from '../../../../trace/views/views';
import { NodeName } from '../../../components/node-name';
import { useView } from '../../../context/lab-context';
import { clockText, durationText } from '../../../format/numbers';
import { diagnoseMissedQuorum, type Shortfall } from '../../../selectors/quorum-shortfall';
import { anomalyOf } from '../../../selectors/request-anomalies';
import { verdictOf } from '../../../selectors/request-summary';
import { useUiStore } from '../../../state/ui-store';
import { ReplicaTable } from '../../request-details/replica-table';
import { WaterfallButton } from '../../request-details/waterfall-button';
import { DetailCard, WrappedText } from './detail-card';

export function RequestCard() {
  const { view } = useView();
  const id = useUiStore((ui) => ui.selectedRequest);
  const select = useUiStore((ui) => ui.select);
  const request = id === undefined ? undefined : view.requests.recent.get(id);
  if (request === undefined) return null; // e.g. not yet started at the displayed time
  const shortfall = diagnoseMissedQuorum(request, view);
  const anomaly = anomalyOf(request, view);
  return (
    <DetailCard
      label="request"
      title={
        <>
          {request.op} <span className="font-mono">{request.key}</span> · {anomaly?.label ?? verdictOf(request).text}
        </>
      }
      onClose={() => select({ selectedRequest: undefined })}
      facts={{
        route: <RequestRoute request={request} />,
        time: (
          <>
            {requestTimingText(request)} · <WaterfallButton request={request.request} />
          </>
        ),
        why: anomaly && <WrappedText text={anomaly.explanation} />,
        because: request.reason && <WrappedText text={request.reason} />,
      }}
    >
      {shortfall === undefined ? <ReplicaTable request={request} /> : <MissedQuorumNote shortfall={shortfall} />}
    </DetailCard>
  );
}

function RequestRoute({ request: { client, via, coordinator } }: { readonly request: RequestView }) {
  return (
    <>
      {client !== undefined && `from ${client} to `}
      <NodeName node={via} />
      {coordinator !== undefined && coordinator !== via && (
        <>
          , forwarded to <NodeName node={coordinator} />
        </>
      )}
    </>
  );
}

const requestTimingText = ({ startedAt, answeredAt }: RequestView): string =>
  answeredAt === undefined
    ? `${clockText(startedAt)}, no response yet`
    : `${clockText(startedAt)}, response after ${durationText((answeredAt - startedAt) / 1000)}`;

function MissedQuorumNote({ shortfall: { nodes, needed, reached, advice } }: { readonly shortfall: Shortfall }) {
  return (
    <div className="mt-1 space-y-0.5 text-xs">
      <table>
        <caption className="text-left whitespace-nowrap text-ink-2">{`needed ${needed}, reached ${reached}: `}</caption>
        <tbody>
          {nodes.map((each) => (
            <tr key={each.node}>
              <th scope="row" className="pr-3 text-left font-normal">
                <span className={each.reached ? 'text-ok' : 'text-bad'}>{each.reached ? '✓' : '✕'}</span>{' '}
                <NodeName node={each.node} />
              </th>
              <td className="text-ink-2"> {each.why}</td>
            </tr>
          ))}
        </tbody>
      </table>
      <p className="break-words">{advice}</p>
    </div>
  );
}
