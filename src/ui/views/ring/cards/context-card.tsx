// A client's card in a lesson about versions: its request, the context that it sent or received, and what a get lacks.
import { itemsMissingFrom } from '../../../../trace/facts/item-changes';
import { lostWrites } from '../../../../trace/facts/write-fate';
import type { ClusterView } from '../../../../trace/views/views';
import { useHiddenParts } from '../../../session/use-screen';
import { ClockCounters, countersText } from '../../common/clock-counters';
import { SMALL_TEXT } from './card-text';
import { CLIENT_LINE, ClientFrame, type PlacedClient, TONE_COLOURS } from './client-card';
import { ValueChip } from './value-chip';

/** A value this short stays whole when its siblings are truncated. */
const SHORT_VALUE_LENGTH = 4;

export function ContextCard({ view, ...placed }: PlacedClient & { readonly view: ClusterView }) {
  const { client } = placed;
  const { written, returned } = client;
  const hidesClocks = useHiddenParts().includes('clock');
  const request = view.requests.recent.get(client.id);
  if (request === undefined) return null;

  const isGet = request.op === 'get';
  const hasRead = isGet && request.outcome === 'ok';
  const hasContext = view.cluster.settings?.conflicts !== 'last-write-wins' && (hasRead || !isGet);

  const losses = hasRead ? lostWrites(view, [request.key]) : [];
  const missed = losses.map(({ version }) => version).filter(({ mintedAt }) => mintedAt < request.startedAt);
  const lostItems = itemsMissingFrom(request.siblings ?? [], missed);

  const chips = written === undefined ? (returned?.chips ?? []) : [written];
  const tone = `shrink-0 font-semibold ${SMALL_TEXT} ${TONE_COLOURS[lostItems.length > 0 ? 'bad' : client.tone]}`;
  const outcome = <span className={tone}> {returned === undefined ? client.response : 'got'}</span>;

  const verb = isGet ? 'gets context' : 'sends context';
  const context = { nodes: [...view.nodes.keys()], clock: isGet ? request.context : (request.given ?? []) };
  const notes = [
    ...(lostItems.length > 0 ? [`Lost: ${lostItems.join(', ')}.`] : []),
    ...(hasContext && !hidesClocks ? [`It ${verb} ${countersText(context)}.`] : []),
  ];

  return (
    <ClientFrame {...placed} notes={notes} suffix={outcome}>
      <div className={CLIENT_LINE}>
        {chips.map((chip) => (
          <span key={`${chip.colour} ${chip.short.text}`} className="contents">
            {' '}
            <ValueChip
              chip={chip}
              className={chip.short.text.length > SHORT_VALUE_LENGTH ? 'flex-auto' : 'shrink-0 grow'}
            />
          </span>
        ))}
        {lostItems.length > 0 && (
          <span className="flex shrink-0 gap-[0.3em] font-semibold text-bad">
            {' '}
            <s translate="no" className="rounded-md border bg-bad-soft px-[0.3em]">
              {lostItems.join(', ')}
            </s>{' '}
            lost
          </span>
        )}
      </div>
      {hasContext && (
        <div data-part="clock" className={`${CLIENT_LINE} justify-between text-ink-2 ${SMALL_TEXT}`}>
          {` ${verb} `}
          <ClockCounters {...context} />
        </div>
      )}
    </ClientFrame>
  );
}
