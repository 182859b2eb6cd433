// A client's card in a lesson about versions: its request, the context that it sent or received, and what a get lacks.
import { itemsMissingFrom } from '../../../../trace/facts/item-changes';
import { lostWrites } from '../../../../trace/facts/write-fate';
import type { ClusterView } from '../../../../trace/views/views';
import { useHiddenParts } from '../../../session/use-screen';
import { ClockCounters, countersText } from '../../common/clock-counters';
import { SMALL_TEXT } from '../cards/card-text';
import { ValueChip } from '../cards/value-chip';
import type { ClientAnnotation } from '../scene/annotations';
import { onlyValue } from '../scene/value-chips';
import { ClientFrame, type ClientFrameProps, TONE_COLOURS } from './client-frame';

/** A value this short stays whole when its siblings are truncated. */
const SHORT_VALUE_LENGTH = 4;
const CLIENT_LINE = 'flex h-[2.05em] shrink-0 items-center gap-[0.4em]';

interface ContextCardProps extends Omit<ClientFrameProps, 'children'> {
  readonly client: ClientAnnotation;
  readonly view: ClusterView;
}

export function ContextCard({ view, ...placed }: ContextCardProps) {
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

  // Without the context's line, a second sibling has room for a line of its own.
  const showsContext = hasContext && !hidesClocks;
  const verb = isGet ? 'gets context' : 'sends context';
  const context = { nodes: [...view.nodes.keys()], clock: isGet ? request.context : (request.given ?? []) };
  const notes = [
    ...(lostItems.length > 0 ? [`Lost: ${lostItems.join(', ')}.`] : []),
    ...(showsContext ? [`It ${verb} ${countersText(context)}.`] : []),
  ];

  return (
    <ClientFrame {...placed} notes={notes}>
      <div aria-hidden className={CLIENT_LINE}>
        <b translate="no" className="max-w-[60%] shrink-0 truncate text-[1.1em]">
          {client.name}
        </b>{' '}
        <span translate="no" className={`flex-1 truncate text-ink-2 ${SMALL_TEXT}`}>
          {client.request}
        </span>
        {outcome}
      </div>
      <div
        aria-hidden
        className={`${CLIENT_LINE} ${showsContext ? '' : 'h-auto! min-h-[2.05em] flex-wrap gap-y-[0.15em]'}`}
      >
        {chips.map((chip) => (
          <span key={`${chip.colour} ${chip.short.text}`} className="contents">
            {' '}
            <ValueChip
              chip={chip.isWhole ? onlyValue(chip) : chip}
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
      {showsContext && (
        <div aria-hidden data-part="clock" className={`${CLIENT_LINE} justify-between text-ink-2 ${SMALL_TEXT}`}>
          {` ${verb} `}
          <ClockCounters {...context} />
        </div>
      )}
    </ClientFrame>
  );
}
